import { fingerprintGeneration, isCopied } from '../../../inventory/lineage/generation.ts';
import type { GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { hasOwnBase } from '../../../proxmox/guests/disks.ts';
import type { StepRow } from '../rows.ts';
import type { PresentGuest, Sight } from './look.ts';
import { readMakeState } from '../step-state.ts';

/** What the guest under a step's vmid is to the step. */
export type Judgement = 'ABSENT' | 'HIDDEN' | 'FOREIGN' | 'STUB' | 'LOCKED' | 'OURS';

/**
 * - HIDDEN: something is there that we may not see: whose it is, is not known.
 * - STUB: a clone has begun, and does not say yet whose it is.
 * - LOCKED and OURS: it carries the marker with this step's own token, or it is the very guest that the step's task
 *   made, and has no marker any more.
 * - FOREIGN: anything else, other steps' guests included; it is not touched. So is what we made and a person has taken.
 */
export function judge(sight: Sight, step: JudgedStep): Judgement {
  if (sight.state === 'absent') return 'ABSENT';
  if (sight.state === 'hidden') return 'HIDDEN';
  if (isOwn(sight, step)) {
    if (sight.config.lock !== undefined) return 'LOCKED';
    return isTaken(sight, step) ? 'FOREIGN' : 'OURS';
  }
  return isBeginning(sight) ? 'STUB' : 'FOREIGN';
}

/** What is known of the step's own guest. */
export type JudgedStep = Pick<StepRow, 'kind' | 'token' | 'parameters'>;

function isOwn({ marker, address, config }: PresentGuest, step: JudgedStep): boolean {
  if (marker !== undefined) return marker.token === step.token;
  return step.kind !== 'REMOVE' && readMakeState(step).made === fingerprintGuest({ address, config });
}

/**
 * What is to be a template, and is none, is a person's with a snapshot, and with base volumes of its own: Proxmox makes a VM a
 * template before it makes the first, so it was one, and a database that knows it as half made is an old one. (A
 * container may have them from a conversion that broke off.)
 */
function isTaken({ address: { kind, vmid }, config }: PresentGuest, step: JudgedStep): boolean {
  if (config.template || step.kind === 'REMOVE' || !readMakeState(step).recipe.convert) return false;
  return config.parent !== undefined || (kind === 'qemu' && hasOwnBase(config.disks, vmid));
}

/** Tells a guest from whatever else may come under its id: what it is made of, and its name. */
export function fingerprintGuest({ address, config }: Pick<PresentGuest, 'address' | 'config'>): string {
  return `${fingerprintGeneration(address.kind, config)} ${config.name ?? ''}`;
}

/** Containers' stubs have no text of their own, only the lock. */
function isBeginning({ stub, config, marker }: PresentGuest): boolean {
  const beingCloned = config.lock === 'clone' || config.lock === 'create' || config.lock === 'disk';
  return beingCloned && marker === undefined && (stub || config.disks.length === 0);
}

/** Whether a copy that nobody saw to its end has every drive of its source: drives are entered as they are copied. */
export function isComplete(copy: GuestConfig, source: GuestConfig): boolean {
  // A drive that still names its source's volume was not copied yet.
  const originals = new Set(source.disks.map(({ volume }) => volume));
  const copied = copy.disks.filter((disk) => isCopied(disk) && !originals.has(disk.volume));
  const sizes = new Map(copied.map((disk) => [disk.drive, disk.size]));
  return source.disks
    .filter(isCopied)
    .every(({ drive, size }) => sizes.has(drive) && (size === undefined || sizes.get(drive) === size));
}
