import { expect, test } from 'vitest';
import { storages, type StorageKind } from '../../campaigns/fault/sweep/world.ts';
import { openAfterBadBuild } from '../../features/replication/support/recovery-lab.ts';
import { moveDisks } from '../../support/storage-maintenance.ts';

async function open(options?: Parameters<typeof openAfterBadBuild>[0], target: StorageKind = 'directory') {
  const lab = await openAfterBadBuild(options, { disks: 2 });
  await lab.apply({ do: 'set-storage', cluster: 'lab', storage: { id: 'new', ...storages[target] } });
  await lab.advance(20_000);
  return { ...lab, replica: (await lab.resolve('noble', 'pve2')) ?? 0 };
}

test.each([
  ['qemu', 'lvmthin', 'directory'],
  ['lxc', 'directory', 'lvmthin'],
] as const)('%s copies stay in service on their way from %s to %s and back', async (type, from, to) => {
  const lab = await open({ type, storage: from }, to);
  // The first move leaves its source behind, so the second one gives the volumes other numbers.
  for (const storage of ['new', 'data']) {
    for (const vmid of [lab.replica, lab.kept])
      await moveDisks(lab, { vmid, storage, deleteSource: storage === 'data' });
    await lab.run();
    expect(await lab.resolve('noble', 'pve2')).toBe(lab.replica);
    expect(await lab.listProblems()).toEqual([]);
  }
  await lab.destroy();
  await lab.recover(...lab.from);
  await lab.expectSettled('good');
});
