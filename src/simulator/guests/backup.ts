import type { Cluster } from '../engine/cluster.ts';
import { spawnOnNode } from '../engine/start-task.ts';
import type { Task } from '../engine/tasks.ts';

/** Starts `vzdump --all`: one task without a VMID that locks each guest of a node in turn. It writes no archives. */
export function startBackup(
  cluster: Cluster,
  { node, msPerGuest }: { node: string; msPerGuest: number },
): Task {
  return spawnOnNode(cluster, { node, type: 'vzdump', id: '', user: 'root@pam' }, async (worker) => {
    for (const { vmid } of cluster.guests.list().toSorted((a, b) => a.vmid - b.vmid)) {
      const guest = cluster.guests.get(vmid);
      if (guest?.node !== node || guest.config.has('lock')) continue;
      cluster.guests.setLock(guest, 'backup');
      await worker.sleep(msPerGuest);
      cluster.guests.setLock(guest, undefined);
    }
  });
}
