/**
 * Proxmox moves no VM that has a local ISO image, so a copy travels with an empty drive. If that drive is in the boot
 * order, and the target has an image with the same ID and size, the image is inserted again.
 */
import type { Reason } from '../domain/reason.ts';
import { listBootIsos, type ClusterFacts, type GuestRequirements } from '../inventory/cluster-facts.ts';
import { isLastAttempt, toFailure, type StepContext, type StepRow } from '../jobs/index.ts';
import { getGuestConfig, updateGuestConfig } from '../proxmox/endpoints/guest-config.ts';
import { listStorageContent, type StorageVolume } from '../proxmox/endpoints/storages.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import { parseHostRequirements } from '../proxmox/guests/host-requirements.ts';
import type { PresentGuest } from './inspection.ts';
import type { StorageMap } from './preconditions/storage.ts';
import { readCloneState, type BootIso } from './step-state.ts';

/** A node, and the facts of its cluster. */
export interface IsoLocation {
  node: string;
  facts: Pick<ClusterFacts, 'isos'>;
}

interface BootIsoInput extends IsoLocation {
  /** How warnings name the template, such as `talos (9000)`. */
  template: string;
  guest: GuestRequirements;
  /** Where that guest is. */
  origin: IsoLocation;
  /** The drives that the copy ejects. */
  detach: readonly string[];
  /** The storages of the target's cluster. */
  storages: StorageMap;
}

/**
 * Decides which ejected images a copy on `input.node` gets back. Warns of a drive that stays empty only if it boots
 * first, because forgotten installer ISOs are common.
 */
export function planBootIsos(input: BootIsoInput): { insert?: BootIso[]; warnings: Reason[] } {
  const { template, guest, node, detach } = input;
  const insert: BootIso[] = [];
  const warnings: Reason[] = [];
  for (const { isFirst, ...iso } of listBootIsos(guest).filter(({ drive }) => detach.includes(drive))) {
    // The size in the configuration dates from the insertion, and the file may have been replaced since.
    const size =
      getListing(input.origin, iso.storage)?.find(({ volume }) => volume === iso.volume)?.size ?? iso.size;
    if (size !== undefined && mayBeOnTarget({ ...iso, size }, input)) insert.push({ ...iso, size });
    else if (isFirst)
      warnings.push({
        code: 'ISO_EJECTED',
        message: `Copies of ${template} on node ${node} may not boot: CD drive ${iso.drive} will be empty, because that node has no ${iso.volume} of the same size`,
      });
  }
  return { insert: insert.length > 0 ? insert : undefined, warnings };
}

function getListing({ node, facts }: IsoLocation, storage: string): readonly StorageVolume[] | undefined {
  return facts.isos.get(`${node}/${storage}`);
}

/** If the storage could not be listed, the step decides. */
function mayBeOnTarget(iso: BootIso, target: BootIsoInput): boolean {
  if (!target.storages.find(target.node, iso.storage)?.active) return false;
  const listing = getListing(target, iso.storage);
  return listing === undefined || includesIso(listing, iso);
}

function includesIso(listing: readonly StorageVolume[], iso: BootIso): boolean {
  return listing.some(({ volume, size }) => volume === iso.volume && size === iso.size);
}

/**
 * Inserts the planned images into the step's guest, which must be on its target node, and returns the guest as it then
 * is. After a lasting failure the drives stay empty, because a rollback would delete a complete copy.
 *
 * @throws {ProxmoxError} If the step will try again.
 */
export async function insertBootIsos(
  context: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<PresentGuest> {
  const { client, logger, signal } = context;
  const { address, config } = guest;
  const { insert = [] } = readCloneState(step).recipe;
  try {
    const set: Record<string, string> = {};
    for (const iso of insert.filter(({ drive }) => isEmptyBootDrive(guest, drive))) {
      const location = { node: address.node, storage: iso.storage };
      if (includesIso(await listStorageContent(client, location, { content: 'iso', signal }), iso))
        set[iso.drive] = `${iso.volume},media=cdrom`;
    }
    if (Object.keys(set).length === 0) return guest;
    await updateGuestConfig(client, address, { set, digest: config.digest, signal });
  } catch (error) {
    if (signal.aborted || !isProxmoxError(error)) throw error;
    const failure = toFailure(error);
    if (failure.action === 'retry' && !isLastAttempt(context, step, { failure, attempts: step.attempts + 1 }))
      throw error;
    logger.warn({ vmid: address.vmid }, `A copy keeps an empty CD drive: ${error.message}`);
  }
  return { ...guest, config: await getGuestConfig(client, address, { signal }) };
}

/** The source may have been edited since the plan, and Proxmox would add any other drive to the boot order. */
function isEmptyBootDrive({ address, config: { options } }: PresentGuest, drive: string): boolean {
  const { bootCds = [] } = parseHostRequirements(address.kind, options);
  return bootCds.some((cd) => cd.drive === drive) && options[drive]?.startsWith('none,') === true;
}
