/** Tests concurrent changes to the settings of a class. Only PostgreSQL runs transactions side by side. */
import { expect, it, onTestFinished } from 'vitest';
import { updateClassSettings } from '../../../src/features/classes/model.ts';
import { saveLostBase } from '../../../src/inventory/lost-bases.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

const lostBase = { clusterId: 'lab', vmid: 500, name: 'week-1', sourceVmid: 9000, replicate: true, at: 1000 };

it('keeps both a change to the settings and the lost base that a scan records at the same time', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  for (let students = 1; students <= 10; students += 1) {
    const { id } = await store.prisma.class.create({ data: { name: `Linux ${students}` } });
    await Promise.all([
      store.transaction((database) => saveLostBase(database, id, lostBase)),
      store.transaction((database) => updateClassSettings(database, id, { students })),
    ]);
    const { settings } = await store.prisma.class.findUniqueOrThrow({ where: { id } });
    expect(JSON.parse(settings)).toEqual({ lostBase, students });
  }
});
