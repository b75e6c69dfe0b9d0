import { describeError } from '../../lib/hub-error.ts';
import { describeVolume } from '../engine/volumes.ts';
import { WorkerKilled } from '../errors.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import { removeGuest } from '../guests/remove-guest.ts';
import { cleanUp } from '../storage/clean-up.ts';
import type { Line } from './line.ts';

/** Has the target remove what has arrived, and hangs up. What is over there stays when the line is dead. */
export async function takeBack(line: Line, log: MigrationLog): Promise<void> {
  const { tunnel } = line;
  try {
    await line.quit(async (call) => {
      const { cluster, worker, node } = call;
      for (const volume of tunnel.volumes) {
        worker.log(`freeing volume '${describeVolume(volume)}' as part of cleanup`);
        await cleanUp(call, [volume]);
      }
      removeGuest(cluster, requireGuest(cluster, tunnel.guest.type, { node, vmid: tunnel.guest.vmid }));
    });
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    log.fail(describeError(error));
  }
  await line.close();
}
