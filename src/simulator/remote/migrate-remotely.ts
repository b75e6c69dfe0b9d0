import { describeError } from '../../lib/hub-error.ts';
import type { Guest } from '../engine/guests.ts';
import { refuse, WorkerKilled } from '../errors.ts';
import { usualLockWait, withFileLock, withGuestLock } from '../guests/guest-lock.ts';
import { MigrationLog } from '../guests/migration-log.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { breakTransfer } from './break-transfer.ts';
import { finishRemotely } from './finish-remotely.ts';
import type { Line } from './line.ts';
import type { RemoteMigration } from './migration.ts';
import { openLine } from './open-line.ts';
import { type Sending, sendGuest } from './send-guest.ts';
import { takeBack } from './take-back.ts';

/** The work of a `qmigrate` or `vzmigrate` task whose guest goes to another cluster. */
export async function migrateRemotely(call: StorageCall, migration: RemoteMigration): Promise<void> {
  const { vmid, type } = migration.guest;
  const path = `/var/lock/pve-manager/pve-migrate-${vmid}`;
  await withFileLock(call, { path, mode: 'exclusive', timeout: usualLockWait }, () =>
    withGuestLock(call, { type, vmid }, () => run(call, migration)),
  );
}

async function run(call: StorageCall, migration: RemoteMigration): Promise<void> {
  const log = new MigrationLog(call);
  let line: Line | undefined;
  try {
    line = await openLine(call, migration, log);
    await sendOrUndo(call, migration, { line, log, sent: [] });
  } catch (error) {
    if (error instanceof WorkerKilled) {
      void line?.close();
      throw error;
    }
    log.fail(`migration aborted (duration ${log.duration()}): ${describeError(error)}`);
    throw refuse('migration aborted');
  }
  await finishRemotely(call, migration, { line, log });
}

/** Sends everything; when that fails the source is unlocked, and what has arrived is taken back as far as possible. */
async function sendOrUndo(call: StorageCall, migration: RemoteMigration, way: Sending): Promise<void> {
  const { guest } = migration;
  const { line, log } = way;
  try {
    const kind = guest.type === 'qemu' ? 'VM' : 'CT';
    const { host } = migration.client.endpoint;
    log.write(`starting migration of ${kind} ${guest.vmid} to node '${migration.target}' (${host})`);
    setLock(call, guest, 'migrate');
    breakTransfer(call, line, 'opened');
    await sendGuest(call, migration, way);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    const reason = line.explain(error);
    log.fail(describeError(reason));
    log.write('aborting phase 1 - cleanup resources');
    if (guest.type === 'lxc')
      for (const volume of way.sent)
        log.fail(`found stale volume copy '${volume}' on node '${migration.target}'`);
    setLock(call, guest, undefined);
    await takeBack(line, log);
    if (guest.type === 'lxc') log.write('start final cleanup');
    throw reason;
  }
}

function setLock({ cluster }: StorageCall, guest: Guest, lock: string | undefined): void {
  cluster.guests.change(guest, ({ config }) => {
    if (lock === undefined) config.delete('lock');
    else config.set('lock', lock);
  });
}
