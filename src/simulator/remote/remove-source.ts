import { describeError } from '../../lib/hub-error.ts';
import type { Fault } from '../control/fault.ts';
import type { Guest } from '../engine/guests.ts';
import { WorkerKilled, WorkerStopped } from '../errors.ts';
import { eraseGuest } from '../guests/destroy-guest.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { breakTransfer } from './break-transfer.ts';
import type { Line } from './line.ts';

/**
 * Removes what has been sent. Whoever wants to stop the task comes too late: that is noted, and it goes on. A guest that
 * cannot be removed stays as it is, locked, and the task ends well all the same.
 */
export async function removeSource(
  call: StorageCall,
  guest: Guest,
  { line, log }: { readonly line: Line; readonly log: MigrationLog },
): Promise<void> {
  const { clock } = call.cluster;
  const { worker } = call;
  let isNoted = false;
  breakLate('deleting');
  try {
    await eraseGuest({ ...call, worker: { ...worker, signal: undefined, sleep } }, guest);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    worker.log(`Failed to remove source VM - ${describeError(error)}`);
  }
  breakLate('deleted');

  async function sleep(ms: number): Promise<void> {
    const end = clock.now() + ms;
    await worker.sleep(ms).catch(note);
    await clock.sleep(Math.max(0, end - clock.now()));
  }

  function breakLate(place: Extract<Fault, { kind: 'transfer-breaks' }>['at']): void {
    try {
      breakTransfer(call, line, place);
    } catch (error) {
      note(error);
    }
  }

  function note(error: unknown): void {
    if (!(error instanceof WorkerStopped)) throw error;
    if (!isNoted) log.fail('received interrupt - delayed');
    isNoted = true;
  }
}
