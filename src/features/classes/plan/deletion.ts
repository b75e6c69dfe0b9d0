import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { ClassGuestInspection } from '../guest-inspection.ts';
import type { GuestPlan, GuestRole, PlannedGuestRemoval, RetainedGuest, RetainReason } from './types.ts';

/** A class guest that is a candidate for removal. */
export interface ClassGuest extends ClassGuestInspection {
  role: GuestRole;
  number?: number;
  vmid: number;
  node: string;
  name: string;
  /** Whether Template Hub created the guest for the class. */
  managed: boolean;
  /** VMID of the base template, if the guest is a linked clone. */
  baseVmid?: number;
  /** Whether the guest was only partially created. */
  halfMade?: boolean;
  /** Identifiers of the planned guests that must be created before this guest is removed. */
  after?: readonly string[];
}

export interface DeletionFacts {
  guestKind: GuestKind;
  guests: readonly ClassGuest[];
}

export type Removals = Pick<GuestPlan, 'remove' | 'attempt' | 'keep'>;

const messages: Readonly<Partial<Record<RetainReason, string>>> = {
  NOT_MANAGED: 'Template Hub did not create the guest for this class',
  NO_LONGER_MANAGED:
    'its notes no longer say that Template Hub created it, or it was converted to or from a template',
  STILL_IN_USE: 'linked clones still depend on this base template',
  ALREADY_GONE: 'the guest no longer exists',
  NODE_OFFLINE: 'the node is unreachable; the guest will be removed when the node is back online',
};

/** If a guest is kept for one of these reasons, its removal is never attempted. */
const finalReasons: ReadonlySet<RetainReason> = new Set(['NOT_MANAGED', 'NO_LONGER_MANAGED', 'ALREADY_GONE']);

/** A class is not gone while it has a guest that is no longer managed, so its run must fail for that guest. */
const finalReasonsOfClass = finalReasons.difference(new Set(['NO_LONGER_MANAGED']));

/** What becomes of the bases that outlast their class. */
const keptBaseMessages: Readonly<Partial<Record<RetainReason, string>>> = {
  NOT_MANAGED:
    'it stays a class base, but no lookup will return it and nothing will copy it. You can delete it in Proxmox, adopt it as an original, or register it for another class',
  STILL_IN_USE:
    'linked clones still depend on this base template. No lookup will return it, and it is removed automatically after its last linked clone',
};

/**
 * Plans the deletion of a class. The run does not try to remove a base that has linked clones which the run leaves
 * alone, such as a portal's student VMs. See `listHeldBases`.
 */
export function planClassDeletion(facts: DeletionFacts): GuestPlan {
  const plan = planDeletion(facts, finalReasonsOfClass);
  const plannedVmids = new Set([...plan.remove, ...plan.attempt].map(({ vmid }) => vmid));
  const held = facts.guests.filter(
    ({ blocker, children = [] }) => !blocker && children.some((child) => !plannedVmids.has(child)),
  );
  return {
    ...plan,
    attempt: plan.attempt.filter(({ vmid }) => !held.some((base) => base.vmid === vmid)),
    keep: plan.keep.map((kept) =>
      kept.role === 'BASE' ? { ...kept, message: keptBaseMessages[kept.reason] ?? kept.message } : kept,
    ),
  };
}

/** Lists the bases that a deletion leaves pending until their linked clones are gone. */
export function listHeldBases({ keep, attempt }: Removals): RetainedGuest[] {
  return keep.filter(
    ({ vmid, reason }) => reason === 'STILL_IN_USE' && !attempt.some((removal) => removal.vmid === vmid),
  );
}

/** Plans the removal of guests that a class no longer needs. */
export function planDeletion({ guestKind, guests }: DeletionFacts, final = finalReasons): GuestPlan {
  const removals = planRemovals(guests, final);
  const released = removals.keep.filter(
    ({ role, reason }) => role === 'STUDENT' && reason === 'NO_LONGER_MANAGED' && final.has(reason),
  );
  const warnings = released.map(
    ({ name, vmid }) =>
      `${name} (${vmid}) is not deleted, and whoever has access to it keeps that. The class will no longer list it, so delete it in Proxmox if it is not needed.`,
  );
  return { guestKind, detach: [], storages: [], create: [], ...removals, warnings };
}

/**
 * Plans the removal of guests, followed by their bases. A guest is removed only if it was created for the
 * class, still carries its lineage marker and has no blocker. A base is kept while a remaining guest depends
 * on it.
 *
 * @param final - The reasons for which a removal is not even attempted.
 */
export function planRemovals(guests: readonly ClassGuest[], final = finalReasons): Removals {
  const machines = guests.filter(({ role }) => role !== 'BASE').map(decideRemoval);
  const removable = machines.filter(({ reason }) => reason === undefined).map(({ guest }) => guest);
  const use = {
    vmids: new Set(removable.map(({ vmid }) => vmid)),
    retained: machines.filter(({ reason, guest }) => reason !== undefined && guest.status !== 'GONE'),
  };
  const bases = guests
    .filter(({ role }) => role === 'BASE')
    .map(decideRemoval)
    .map(({ guest, reason }) => ({
      guest,
      reason: reason ?? (isInUse(guest, use) ? ('STILL_IN_USE' as const) : undefined),
    }));
  const all = [...machines, ...bases];
  const candidates = all.filter(({ reason }) => reason === undefined || !final.has(reason));
  const blocked = candidates.filter(({ reason }) => reason !== undefined);
  const unblocked = candidates.filter(({ reason }) => reason === undefined);
  const candidateMachines = candidates.map(({ guest }) => guest).filter(({ role }) => role !== 'BASE');
  return {
    remove: unblocked.map(({ guest }) => planRemoval(guest, removable)),
    attempt: blocked.map(({ guest }) => planRemoval(guest, candidateMachines)),
    keep: all.flatMap(toRetainedGuest),
  };
}

/** Plans the removal of one guest. A base template is removed after any guests that may depend on it. */
function planRemoval(guest: ClassGuest, machines: readonly ClassGuest[]): PlannedGuestRemoval {
  const { role, number, vmid, node, name, halfMade = false, after = [], fingerprint } = guest;
  const children = role === 'BASE' ? listChildKeys(guest, machines) : [];
  return {
    key: `remove-${vmid}`,
    role,
    number,
    vmid,
    node,
    name,
    halfMade,
    fingerprint,
    after: [...after, ...children],
  };
}

interface RemovalDecision {
  guest: ClassGuest;
  reason: RetainReason | undefined;
}

function decideRemoval(guest: ClassGuest): RemovalDecision {
  return { guest, reason: findRetainReason(guest) };
}

function findRetainReason({ managed, status, blocker }: ClassGuest): RetainReason | undefined {
  if (status === 'GONE') return 'ALREADY_GONE';
  if (!managed) return 'NOT_MANAGED';
  if (status === 'OTHER') return 'NO_LONGER_MANAGED';
  return blocker?.code ?? (status === 'UNSEEN' ? 'NODE_OFFLINE' : undefined);
}

function isInUse(
  base: ClassGuest,
  { vmids, retained }: { vmids: ReadonlySet<number>; retained: readonly RemovalDecision[] },
): boolean {
  if (retained.some(({ guest }) => guest.baseVmid === base.vmid)) return true;
  return (base.children ?? []).some((child) => !vmids.has(child));
}

/**
 * Returns the plan keys of the guest removals that must finish before a base template is removed. A student
 * guest whose base template is unknown is assumed to depend on this one.
 */
function listChildKeys(base: ClassGuest, machines: readonly ClassGuest[]): string[] {
  const mayDepend = ({ role, baseVmid }: ClassGuest) =>
    role === 'STUDENT' && (baseVmid === undefined || baseVmid === base.vmid);
  return machines
    .filter((machine) => mayDepend(machine) || (base.children ?? []).includes(machine.vmid))
    .map(({ vmid }) => `remove-${vmid}`);
}

function toRetainedGuest({ guest, reason }: RemovalDecision): RetainedGuest[] {
  if (reason === undefined) return [];
  const { role, vmid, node, name, blocker } = guest;
  const message = messages[reason] ?? blocker?.message ?? reason;
  return [{ role, vmid, node, name, reason, message }];
}

/**
 * Extends a plan with the removals that earlier runs left pending. Blocked removals are reported but not
 * attempted, because they are not part of this request and every later run checks them again.
 */
export function addPendingRemovals(plan: GuestPlan, pendingRemovals: readonly ClassGuest[]): GuestPlan {
  const plannedVmids = new Set([...plan.remove, ...plan.attempt].map(({ vmid }) => vmid));
  const { remove, keep } = planRemovals(pendingRemovals.filter(({ vmid }) => !plannedVmids.has(vmid)));
  return { ...plan, remove: [...plan.remove, ...remove], keep: [...plan.keep, ...keep] };
}
