/** Reads the class that each release deployed. `record.ts` shows what it had done. */
import { expect, onTestFinished, test } from 'vitest';
import { readImageSummaries } from '../../src/features/classes/index.ts';
import { listStudents, readMachines } from '../../src/features/classes/machines.ts';
import { isRegisteredBase } from '../../src/inventory/lost-bases.ts';
import { readTemplateRows } from '../../src/inventory/template-rows.ts';
import { resumableReleases } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each(resumableReleases)(
  'the students of %s have a known image, which nobody registered',
  async (release) => {
    const store = await openTestStore({ url: (await loadRelease(release)).url, upgrade: true });
    onTestFinished(() => store.close());
    const { prisma } = store;

    const isImageStored = release.localeCompare('0.15.0', 'en', { numeric: true }) >= 0;
    const student = { image: { kind: 'ORIGINAL', ...(!isImageStored && { isInferred: true }) } };
    expect(listStudents(await readMachines(prisma, 1))).toMatchObject([student, student]);
    expect((await readImageSummaries(prisma, [1])).get(1)).toMatchObject({
      others: new Map(),
      warning: undefined,
    });

    const rows = await readTemplateRows(prisma, { id: 'lab', host: '127.0.1.1' });
    expect(rows.filter(({ isClassTemplate }) => isClassTemplate).map(isRegisteredBase)).toEqual([
      false,
      false,
    ]);
  },
);
