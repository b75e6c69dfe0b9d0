/** Actions that move disks between the stock storage and a second one, as during storage maintenance. */
import { listDrives } from '../../../../src/simulator/engine/drives.ts';
import { moveDisks } from '../../../support/storage-maintenance.ts';
import { isPeoples } from './model.ts';
import type { Session } from './session.ts';
import { choose, listOriginals, type Action } from './targets.ts';
import { describeGuest, locations, type Guest } from './world.ts';

const secondStorage = 'second';

/** Even choices delete the source volumes, and odd ones leave them as `unusedN`. */
export const diskMoveActions = {
  /** No scan follows, so the next action meets a move that Template Hub has not seen. */
  'move-disks': choose(
    (session) => withAndWithoutDeletion(listMovableCopies(session)),
    (session, { target, deleteSource }) => move(session, target, deleteSource),
  ),
  'move-original-disks': choose(
    (session) => withAndWithoutDeletion(listOriginals(session)),
    (session, { target, deleteSource }) => {
      target.build.hasMovedDisks = true;
      return move(session, target.guest, deleteSource);
    },
  ),
  /** Moves every copy on a node. Each lookup that worked before must then still give the same guest. */
  'move-node-disks': choose(
    () => withAndWithoutDeletion(locations),
    async (session, { target, deleteSource }) => {
      const { oracle } = session;
      await session.run();
      const before = await oracle.checkLookups();
      for (const guest of listMovableCopies(session))
        if (guest.node === target.node) await move(session, guest, deleteSource);
      await session.scan();
      const after = await oracle.checkLookups();
      for (const { name, node, served } of before) {
        if (served && !after.some((lookup) => lookup.name === name && lookup.served?.id === served.id))
          oracle.report('lost', `after a move, ${name} on ${node} is no longer ${describeGuest(served)}`);
      }
    },
  ),
} satisfies Record<string, Action>;

function withAndWithoutDeletion<Target>(targets: readonly Target[]) {
  return targets.flatMap((target) => [true, false].map((deleteSource) => ({ target, deleteSource })));
}

/** Lists the replicas, link copies, class bases and previous images that have a disk, including edited ones. */
function listMovableCopies({ guests, model }: Session): Guest[] {
  return guests.filter((guest) => guest.template && guest.image !== undefined && !isPeoples(model, guest));
}

/** Moves all disks of a guest to the storage that it is not on. Proxmox would refuse a locked guest. */
async function move(session: Session, guest: Guest, deleteSource: boolean): Promise<void> {
  const { simulator } = session;
  const { clusterId: cluster, vmid, config, lock } = guest;
  if (lock !== undefined) return;
  await addSecondStorage(session);
  const storage = config['scsi0']?.startsWith(`${secondStorage}:`) ? session.storage : secondStorage;
  session.log?.(
    `  move ${describeGuest(guest)} to ${storage}${deleteSource ? ' and delete the source' : ''}`,
  );
  await moveDisks(
    { simulator, control: (step) => session.change(cluster, step) },
    { cluster, vmid, storage, deleteSource },
  );
  // The sources that people keep, or that linked clones hold, are not Template Hub's leftovers.
  const sources = listDrives(new Map(Object.entries(config))).map(({ volume }) => volume);
  for (const { volid, node } of simulator.state().clusters.flatMap(({ volumes }) => volumes))
    if (node === guest.node && sources.includes(volid)) session.detached.add(volid);
}

/** The storage has the type of the stock one, because Proxmox cannot migrate between ZFS and LVM-thin. */
async function addSecondStorage(session: Session): Promise<void> {
  const type = session.storage === 'local-zfs' ? 'zfspool' : 'lvmthin';
  const options: Record<string, string> =
    type === 'zfspool' ? { pool: 'tank', sparse: '1' } : { vgname: 'tank', thinpool: 'data' };
  // The link sends a disk to the storage of the same name.
  for (const cluster of ['lab', 'edge'])
    await session.change(cluster, { do: 'set-storage', storage: { id: secondStorage, type, options } });
}
