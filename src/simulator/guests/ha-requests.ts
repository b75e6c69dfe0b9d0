import type { Cluster } from '../engine/cluster.ts';
import type { Guest } from '../engine/guests.ts';
import { startTask } from '../engine/start-task.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

/** Milliseconds before the HA manager acts on a request. */
const managerTime = 10_000;

/** A task that the HA manager runs on the guest's node. */
export interface HaAction {
  readonly type: string;
  run(call: StorageCall): Promise<void>;
}

/** Schedules an HA action. It is skipped if the guest is removed or its node goes down first. */
export function requestLater(cluster: Cluster, guest: Guest, action: HaAction): void {
  void execute(cluster, guest, action);
}

async function execute(cluster: Cluster, guest: Guest, { type, run }: HaAction): Promise<void> {
  await cluster.clock.sleep(managerTime);
  if (cluster.guests.get(guest.vmid) !== guest || !cluster.isUp(guest.node)) return;
  const { node } = guest;
  await startTask(cluster, {
    node,
    type,
    id: String(guest.vmid),
    identity: { user: 'root@pam' },
    run: (worker) => run({ cluster, worker, node }),
  });
}
