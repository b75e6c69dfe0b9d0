/** A template's old volume outlives a move for as long as linked clones use it, and even outlives the template. */
import { expect, test } from 'vitest';
import { moveDisks } from '../../support/storage-maintenance.ts';
import { findPlace } from '../../workflows/support/clones.ts';
import type { SimulatedLab } from '../../workflows/support/simulated-lab.ts';
import { listLinkedClones, openSite, settleMs } from './support.ts';

async function move(lab: SimulatedLab, { vmid }: { vmid: number }, deleteSource: boolean): Promise<void> {
  const { simulator } = lab;
  await simulator.control({ do: 'set-storage', storage: { id: 'new', type: 'zfspool' } });
  await moveDisks({ simulator, control: () => lab.sleep(10_000) }, { vmid, storage: 'new', deleteSource });
}

test.each([
  { kind: 'qemu', deleteSource: true },
  { kind: 'qemu', deleteSource: false },
  { kind: 'lxc', deleteSource: true },
] as const)('linked clones stay with a moved template: %o', async ({ kind, deleteSource }) => {
  const { lab, admin, original, findReplica, rebuild, ask } = await openSite({ storage: 'zfs', kind });
  const replica = await findReplica();
  const ofOriginal = await admin.makeLinkedClone(original, 'first');
  const ofReplica = await admin.makeLinkedClone(replica, 'second');
  await move(lab, replica, deleteSource);
  await move(lab, original, deleteSource);
  await lab.skip(3_600_000);
  await lab.sleep(settleMs);

  const answer = await ask();
  expect(listLinkedClones(answer)).toEqual([
    { vmid: ofOriginal.vmid, baseVmid: original.vmid },
    { vmid: ofReplica.vmid, baseVmid: replica.vmid },
  ]);
  expect(answer.possiblyRelated).toEqual([]);
  expect(findPlace(answer, ofOriginal)).toBe('CURRENT');
  // Proxmox refuses to delete a template that has the old volume as `unusedN`, which a container keeps in any case.
  if (!deleteSource || kind === 'lxc') return;

  await rebuild();
  await lab.sleep(settleMs);
  expect(listLinkedClones(await ask())).toEqual([{ vmid: ofReplica.vmid, baseVmid: replica.vmid }]);
});
