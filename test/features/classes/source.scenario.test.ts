import { expect, onTestFinished, test } from 'vitest';
import { openNamesakeSite } from '../placements/support/namesake-site.ts';

test.each([
  { successor: 'a rebuild', pool: 'ours', error: undefined },
  { successor: 'a rebuild that was not added to the pool again', error: undefined },
  { successor: "another pool's template", pool: 'tenant', error: 'SOURCE_NOT_FOUND' },
  { successor: 'a build without a disk', pool: 'ours', guest: { disks: [] }, error: 'SOURCE_NOT_FOUND' },
  { successor: 'another name', pool: 'ours', guest: { name: 'shop' }, error: 'SOURCE_NOT_FOUND' },
])("deploying after $successor has taken the source's VMID", async ({ pool, guest, error }) => {
  const site = await openNamesakeSite();
  onTestFinished(() => site.hub.close());
  await site.make(500, 'old');
  await site.setPool('ours', [500]);
  await site.settle();
  await site.hub.mutate('createClass', { name: 'linux', clusterId: 'lab', sourceVmid: 500, students: 1 });
  await site.delete(500);
  await site.make(500, 'new', guest);
  if (pool) await site.setPool(pool, [500]);
  await site.settle();

  expect(await site.hub.mutate('deployClass', { classId: 1 })).toBe(error);
  const deployed = site.listGuests().filter(({ name }) => name?.startsWith('linux'));
  expect(new Set(deployed.map(({ image }) => image))).toEqual(new Set(error ? [] : ['new']));
});
