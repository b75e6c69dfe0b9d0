import { fingerprintIdentity } from '../../inventory/lineage/generation.ts';
import { StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { getClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { getGuestConfig, updateGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { deleteGuest, stopGuest } from '../../proxmox/endpoints/guest-tasks.ts';
import { getGuestStatus } from '../../proxmox/endpoints/guests.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { parseUpid } from '../../proxmox/tasks/upid.ts';
import type { PresentGuest } from '../inspection.ts';
import { isPlannedGuest } from '../planned-guest.ts';
import { checkOriginalRemoval, checkRemoval } from './blockers.ts';
import type { RetiredOriginal } from './remove-state.ts';

export interface Deletion {
  guest: PresentGuest;
  /** Whether to stop the guest if it is running. */
  stop: boolean;
  /** Whether the guest was only partially created. If so, its inherited protection flag is cleared. */
  halfMade: boolean;
  /**
   * The expected identity of an original to delete. Originals have no lineage marker to check. `authorize`
   * runs after all other checks and returns the guest's current address.
   */
  original?: RetiredOriginal & { authorize(): Promise<GuestAddress> };
  /** Runs before the stop request and before the delete request, and throws if the guest must be kept. */
  assertRemovable?(): Promise<void>;
}

/**
 * Starts a task that stops or deletes a guest, and records its UPID. This is the only function that deletes guests. The
 * caller must have verified the lineage marker.
 *
 * All blockers are checked first, so a guest is stopped only if it can also be deleted. Quorum is required, because
 * without it Proxmox would delete the disks but keep the configuration (`destroy_vm` in qemu-server deletes the disks
 * first).
 *
 * @throws {StepFailure} `NO_QUORUM`, `NO_EFFECT`, `STATE_CHANGED`, or the code of the blocker.
 */
export async function beginDeletion(
  context: StepContext,
  step: StepRow,
  deletion: Deletion,
): Promise<StepRow> {
  const { client, journal, signal } = context;
  const { guest, stop, halfMade, original } = deletion;
  await checkQuorum(context, guest.address);
  const blocker = original
    ? await checkOriginalRemoval({ client, signal, guest, original })
    : await checkRemoval({ client, signal, guest, stop, halfMade });
  if (blocker !== undefined) throw new StepFailure('leave', blocker);
  if (!original && (await getGuestStatus(client, guest.address, { signal })).status === 'running') {
    checkStopped(step, guest);
    await deletion.assertRemovable?.();
    await assertNotReplaced(context, guest);
    return journal.writeStep(step, { upid: await stopGuest(client, guest.address, { signal }) });
  }
  if (guest.config.protection)
    await updateGuestConfig(client, guest.address, {
      remove: ['protection'],
      digest: guest.config.digest,
      signal,
    });
  await deletion.assertRemovable?.();
  // For an original, `authorize` below checks that the VMID still holds the same guest.
  if (!original) await assertNotReplaced(context, guest);
  const address = original ? await original.authorize() : guest.address;
  return journal.writeStep(step, { upid: await deleteGuest(client, address, { signal }) });
}

/**
 * Checks once more that the VMID still belongs to the inspected guest. The checks before a deletion can take many
 * requests, and the guest could be replaced during that time. Proxmox cannot guard against this, because stop and
 * delete requests accept no configuration digest (`vm_stop` and `destroy_vm` in qemu-server). After a failure, the next
 * attempt inspects the VMID again.
 */
async function assertNotReplaced(
  { client, signal }: StepContext,
  { address, config }: PresentGuest,
): Promise<void> {
  const current = await getGuestConfig(client, address, { signal });
  if (isPlannedGuest({ address, config: current }, { identity: fingerprintIdentity(config.options) })) return;
  const message = `Guest ${address.vmid} was replaced while its removal was being checked.`;
  throw new StepFailure('retry', { code: 'STATE_CHANGED', message });
}

/**
 * Checks that the cluster has quorum and that the guest's node is an online member. A node that has lost contact with
 * the others still responds, but from its own copy of the configuration, which may be outdated (pmxcfs in pve-cluster
 * stays readable without quorum).
 */
async function checkQuorum({ client, signal }: StepContext, { node }: GuestAddress): Promise<void> {
  const { quorate, members } = await getClusterStatus(client, { signal });
  if (quorate && !members.some(({ name, online }) => name === node && !online)) return;
  const message = `Cannot remove guests until ${quorate ? `node ${node}` : 'the cluster'} regains quorum.`;
  throw new StepFailure('retry', { code: 'NO_QUORUM', message });
}

/** Fails the attempt if the guest is still running after a task that should have stopped it. */
function checkStopped({ upid }: StepRow, { address }: PresentGuest): void {
  if (upid === null || !parseUpid(upid).type.endsWith('stop')) return;
  const message = `Cannot remove guest ${address.vmid}: it is still running after a stop request.`;
  throw new StepFailure('retry', { code: 'NO_EFFECT', message });
}
