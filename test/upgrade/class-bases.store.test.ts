/** Reads the class that each release deployed. `record.ts` shows what it had done. */
import { expect, onTestFinished, test } from 'vitest';
import { listStudents, readMachines } from '../../src/features/classes/machines.ts';
import { readStudentBases } from '../../src/features/classes/student-bases.ts';
import { isRegisteredBase } from '../../src/inventory/lost-bases.ts';
import { readTemplateRows } from '../../src/inventory/template-rows.ts';
import { resumableReleases } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each(resumableReleases)(
  'the students of %s have a known base, which nobody registered',
  async (release) => {
    const store = await openTestStore({ url: (await loadRelease(release)).url, upgrade: true });
    onTestFinished(() => store.close());
    const { prisma } = store;

    const { students } = await readStudentBases(prisma, 1, listStudents(await readMachines(prisma, 1)));
    expect(students.map(({ baseName }) => baseName)).toEqual(['Linux-base-lab1', 'Linux-base-lab2']);
    expect(students.map(({ isBaseManaged }) => isBaseManaged)).toEqual([true, true]);

    const rows = await readTemplateRows(prisma, { id: 'lab', host: '127.0.1.1' });
    expect(rows.filter(({ isClassTemplate }) => isClassTemplate).map(isRegisteredBase)).toEqual([
      false,
      false,
    ]);
  },
);
