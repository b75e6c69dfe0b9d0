/**
 * Tells a user's clone from a restored backup. Both have the notes of another guest, and with them its lineage marker.
 * A clone is an ordinary original, whichever copy it was cloned from. A backup stays unverified.
 */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listNodeTasks, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { isPublished } from '../lineage/publication.ts';
import type { LineageProof, ObservedTemplate } from '../observation.ts';
import type { Claim, EvidenceRow } from './rules.ts';

/**
 * Returns whether a template has inherited its marker, and has an identity of its own. Cloning gives a guest a new UUID
 * or new MAC addresses, which a restore keeps. Content that a teacher has published needs an administrator's consent.
 *
 * @param isShared - Returns whether another template has, or had, a machine ID.
 */
export function hasOwnIdentity(
  { marker, inherited, identity }: Claim,
  machineId: string | undefined,
  isShared: (machineId: string) => boolean,
): boolean {
  if (marker !== undefined || inherited === undefined || machineId === undefined) return false;
  return (
    inherited.guest !== identity &&
    !isShared(machineId) &&
    !isPublished({ sourceGeneration: inherited.generation })
  );
}

/** Returns whether a template came out of a backup as it is, rather than being converted afterwards. */
export function endsWithRestore(tasks: readonly Pick<TaskStatus, 'type' | 'startTime'>[]): boolean {
  const last = tasks
    .filter(({ type }) => /^(?:qm|vz)(?:restore|template|destroy)$/.test(type))
    .toSorted((a, b) => a.startTime - b.startTime)
    .at(-1);
  return last?.type.endsWith('restore') ?? false;
}

export type GuestOrigin = 'clone' | 'backup';

/**
 * Asks a template's node whether it was restored. This recognizes the backup of a copy that no row remembers, and one
 * that `qmrestore --unique` has given a new UUID. Returns undefined if the node does not answer.
 */
export async function findOrigin(
  client: ProxmoxClient,
  { node, vmid }: Pick<ObservedTemplate, 'node' | 'vmid'>,
  signal?: AbortSignal,
): Promise<GuestOrigin | undefined> {
  const tasks = await ignoreProxmoxError(listNodeTasks(client, node, { source: 'all', vmid, signal }));
  return tasks && (endsWithRestore(tasks) ? 'backup' : 'clone');
}

/** The guest may be a user's own template, so unlike one with `restoredProof`, it keeps its name. */
export const backupProof: LineageProof = {
  basis: 'none',
  problem: 'It was restored from the backup of a guest with a lineage marker',
  problemCode: 'RESTORE_LOGGED',
};

/** Returns whether an earlier scan has recognized a backup. The task log forgets, and stays behind in a migration. */
export function isKnownBackup({ generation }: Claim, row: EvidenceRow | undefined): boolean {
  return row?.generation === generation && row.integrityCode === 'RESTORE_LOGGED';
}
