import { describeError } from '../../lib/hub-error.ts';
import { refuse, WorkerKilled, WorkerStopped } from '../errors.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { breakTransfer } from './break-transfer.ts';
import type { Line } from './line.ts';
import type { RemoteMigration } from './migration.ts';
import { removeSource } from './remove-source.ts';

/** The guest is over there now: what fails from here on leaves it there, and the source locked. */
export async function finishRemotely(
  call: StorageCall,
  { guest, deletes }: RemoteMigration,
  { line, log }: { readonly line: Line; readonly log: MigrationLog },
): Promise<void> {
  try {
    breakTransfer(call, line, 'configured');
    if (guest.type === 'lxc') log.write('start final cleanup');
    await line.send('unlock', {}, (target) => unlock(target, line));
    breakTransfer(call, line, 'unlocked');
    if (guest.type === 'qemu') await leave(line);
    if (deletes) await removeSource(call, guest, { line, log });
    if (guest.type === 'lxc') await leave(line);
  } catch (error) {
    void line.close();
    if (error instanceof WorkerKilled) throw error;
    if (error instanceof WorkerStopped)
      log.fail('received interrupt - delayed\nwriting to tunnel failed: broken pipe');
    else log.fail(describeError(line.explain(error)));
    log.fail(`migration finished with problems (duration ${log.duration()})`);
    throw refuse('migration problems');
  }
  call.cluster.counts.migrations += 1;
  log.write(`migration finished successfully (duration ${log.duration()})`);
}

async function leave(line: Line): Promise<void> {
  await line.quit();
  await line.close();
}

function unlock({ cluster, node }: StorageCall, { tunnel }: Line): void {
  const guest = requireGuest(cluster, tunnel.guest.type, { node, vmid: tunnel.guest.vmid });
  cluster.guests.change(guest, ({ config }) => config.delete('lock'));
  tunnel.lock = undefined;
  cluster.counts.arrivals += 1;
}
