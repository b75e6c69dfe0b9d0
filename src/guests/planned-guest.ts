/**
 * Checks whether the guest at a VMID is still the guest that a step was planned for. A plan may be hours old, and in
 * the meantime people can delete, rebuild or replace a guest under the same VMID.
 */
import { fingerprintGeneration, fingerprintIdentity } from '../inventory/lineage/generation.ts';
import { hasGeneration, type LiveGuest, type MoveContext } from '../inventory/moves/evidence.ts';
import { StepFailure } from '../jobs/index.ts';
import type { GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';

/** What a step knows about a guest. A property that is omitted is not compared. */
export interface PlannedGuest {
  /** A result of `fingerprintIdentity`, for a guest whose disks may still change. */
  readonly identity?: string;
  /** A result of `fingerprintGeneration`, which covers the identity and the disks. */
  readonly generation?: string | null;
  /**
   * Whether the guest must be a template. A matching generation is not enough for a regular guest, because the data on
   * its disks can change without changing the generation.
   */
  readonly isTemplate?: true;
}

export interface FoundGuest {
  readonly address: Pick<GuestAddress, 'kind'>;
  readonly config: Pick<GuestConfig, 'options' | 'disks' | 'template'>;
}

/** Returns whether the guest that a step has found at a VMID is the planned guest. */
export function isPlannedGuest({ address, config }: FoundGuest, planned: PlannedGuest): boolean {
  const { identity, generation, isTemplate } = planned;
  if (isTemplate && !config.template) return false;
  if (identity && identity !== fingerprintIdentity(config.options)) return false;
  return !generation || generation === fingerprintGeneration(address.kind, config, generation);
}

/**
 * Returns whether a guest is the template that was planned with this generation. The disks of a copy or a class base
 * may have been moved since. Without a generation, any template matches.
 *
 * @throws {StepFailure} `LOCKED` if a move cannot be judged yet. The step then tries again.
 */
export async function isPlannedTemplate(
  context: MoveContext,
  guest: LiveGuest,
  generation: string | null | undefined,
): Promise<boolean> {
  if (isPlannedGuest(guest, { generation, isTemplate: true })) return true;
  if (!guest.config.template || !generation) return false;
  const isPlanned = await hasGeneration(context, guest, generation);
  if (isPlanned !== undefined) return isPlanned;
  const message = `A disk of template ${guest.address.vmid} is being moved, or its task history cannot be read.`;
  throw new StepFailure('retry', { code: 'LOCKED', message });
}
