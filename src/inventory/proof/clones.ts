/**
 * Distinguishes a user's clone from a restored backup. Both have the notes of another guest, and with them its lineage
 * marker. A clone is an ordinary original, whichever copy it was cloned from. A backup stays unverified.
 */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listNodeTasks, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { isPublished } from '../lineage/publication.ts';
import type { LineageProof, ObservedTemplate } from '../observation.ts';
import type { Claim, EvidenceRow } from './rules.ts';

/**
 * Returns whether a template with an inherited marker looks like a clone rather than a restored backup. Cloning gives a
 * guest a new UUID or new MAC addresses (`clone_vm` in qemu-server and pve-container), whereas a restore keeps them.
 * Always false for a clone of content that a teacher has published, because that content may become an original only
 * with an administrator's consent.
 *
 * @param isShared - Returns whether another template has, or once had, the given machine ID.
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

/**
 * Returns whether the last of a VMID's restore, conversion and destroy tasks is a restore. If so, the template came
 * straight from a backup. A guest that was restored and converted afterwards does not count.
 */
export function endsWithRestore(tasks: readonly Pick<TaskStatus, 'type' | 'startTime'>[]): boolean {
  return findLastLifecycleTask(tasks)?.type.endsWith('restore') ?? false;
}

/** Returns the last of a VMID's restore, conversion and destroy tasks. */
export function findLastLifecycleTask(tasks: readonly Pick<TaskStatus, 'type' | 'startTime'>[]) {
  // Times are in seconds. Proxmox lists the latest task first, and the stable sort keeps that order within a second.
  return tasks
    .filter(({ type }) => /^(?:qm|vz)(?:restore|template|destroy)$/.test(type))
    .toSorted((a, b) => b.startTime - a.startTime)
    .at(0);
}

export type GuestOrigin = 'clone' | 'backup';

/**
 * Checks the task history of a template's node to find out whether the template is a clone or a restored backup. This
 * recognizes two cases that the machine ID cannot: the backup of a copy that has no row any more, and a backup that got
 * a new UUID from `qmrestore --unique` (`restore_update_config_line` in qemu-server). Returns undefined if the request
 * fails.
 */
export async function findOrigin(
  client: ProxmoxClient,
  { node, vmid }: Pick<ObservedTemplate, 'node' | 'vmid'>,
  signal?: AbortSignal,
): Promise<GuestOrigin | undefined> {
  const tasks = await ignoreProxmoxError(listNodeTasks(client, node, { source: 'all', vmid, signal }));
  return tasks && (endsWithRestore(tasks) ? 'backup' : 'clone');
}

/**
 * The proof for a backup that only the task history reveals. The guest may be a user's own template, so Template Hub
 * does not rename it, as it does a template with `restoredProof`.
 */
export const backupProof: LineageProof = {
  basis: 'none',
  problem: 'It was restored from the backup of a copy, or of a guest that was cloned from one',
  problemCode: 'RESTORE_LOGGED',
};

/**
 * Returns whether an earlier scan has recognized a backup. The stored result is needed because old tasks expire from
 * the history, and because the history stays on the old node when a guest migrates.
 */
export function isKnownBackup({ generation }: Claim, row: EvidenceRow | undefined): boolean {
  return row?.generation === generation && row.integrityCode === 'RESTORE_LOGGED';
}
