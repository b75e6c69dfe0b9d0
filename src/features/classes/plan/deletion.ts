import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { ClassGuestInspection } from '../guest-inspection.ts';
import type { GuestPlan, GuestRole, PlannedGuestRemoval, RetainedGuest, RetainReason } from './types.ts';

/** A guest that the store books for a class and that is to go. */
export interface ClassGuest extends ClassGuestInspection {
  role: GuestRole;
  number?: number;
  vmid: number;
  node: string;
  name: string;
  /** Template Hub made it for the class. */
  madeHere: boolean;
  /** Of machines: the base it is a linked clone of. */
  baseVmid?: number;
  /** It was never finished. */
  halfMade?: boolean;
  /** Keys of what must be made before it goes. */
  after?: readonly string[];
}

export interface DeletionFacts {
  guestKind: GuestKind;
  guests: readonly ClassGuest[];
}

/** What goes and what stays of guests that are asked to go. */
export type Removals = Pick<GuestPlan, 'remove' | 'attempt' | 'keep'>;

const messages: Readonly<Partial<Record<RetainReason, string>>> = {
  NOT_MADE_HERE: 'Template Hub did not make it for the class',
  NOT_OURS_ANY_MORE: "the guest with this id is somebody else's by now",
  STILL_IN_USE: 'guests that stay hang on it',
  ALREADY_GONE: 'it is gone already',
  NODE_OFFLINE: 'its node does not answer; it goes when it does',
};

/** What is never asked to go, and what is gone: nothing is tried. */
const finalReasons: ReadonlySet<RetainReason> = new Set([
  'NOT_MADE_HERE',
  'NOT_OURS_ANY_MORE',
  'ALREADY_GONE',
]);

/** What is to be removed of a class that is deleted. */
export function planDeletion({ guestKind, guests }: DeletionFacts): GuestPlan {
  return { guestKind, detach: [], storages: [], make: [], ...planRemovals(guests), warnings: [] };
}

/**
 * Machines first, then the bases they hang on. Only what was made for the class and still carries its marker, and nothing
 * that something stands in the way of; a base stays while a guest hangs on it that is not removed, too.
 */
export function planRemovals(guests: readonly ClassGuest[]): Removals {
  const machines = guests.filter(({ role }) => role !== 'BASE').map(decideRemoval);
  const going = machines.filter(({ reason }) => reason === undefined).map(({ guest }) => guest);
  const use = {
    vmids: new Set(going.map(({ vmid }) => vmid)),
    staying: machines.filter(({ reason, guest }) => reason !== undefined && guest.status !== 'GONE'),
  };
  const bases = guests
    .filter(({ role }) => role === 'BASE')
    .map(decideRemoval)
    .map(({ guest, reason }) => ({
      guest,
      reason: reason ?? (isInUse(guest, use) ? ('STILL_IN_USE' as const) : undefined),
    }));
  const all = [...machines, ...bases];
  const asked = all.filter(({ reason }) => reason === undefined || !finalReasons.has(reason));
  const machinesOf = (some: readonly RemovalDecision[]) =>
    some.flatMap(({ guest }) => (guest.role === 'BASE' ? [] : [guest]));
  const pick = (some: readonly RemovalDecision[], children: readonly ClassGuest[]) =>
    some.map(({ guest }) =>
      planRemoval(guest, [
        ...(guest.after ?? []),
        ...(guest.role === 'BASE' ? listChildKeys(guest, children) : []),
      ]),
    );
  return {
    remove: pick(
      asked.filter(({ reason }) => reason === undefined),
      going,
    ),
    attempt: pick(
      asked.filter(({ reason }) => reason !== undefined),
      machinesOf(asked),
    ),
    keep: all.flatMap(toRetainedGuest),
  };
}

/** The removal of one guest, once everything named in `after` is done. */
function planRemoval(guest: ClassGuest, after: readonly string[]): PlannedGuestRemoval {
  const { role, number, vmid, node, name, halfMade = false } = guest;
  return { key: `remove-${vmid}`, role, number, vmid, node, name, halfMade, after: [...after] };
}

interface RemovalDecision {
  guest: ClassGuest;
  reason: RetainReason | undefined;
}

function decideRemoval(guest: ClassGuest): RemovalDecision {
  return { guest, reason: findRetainReason(guest) };
}

function findRetainReason({ madeHere, status, blocker }: ClassGuest): RetainReason | undefined {
  if (status === 'GONE') return 'ALREADY_GONE';
  if (!madeHere) return 'NOT_MADE_HERE';
  if (status === 'OTHER') return 'NOT_OURS_ANY_MORE';
  return blocker?.code ?? (status === 'UNSEEN' ? 'NODE_OFFLINE' : undefined);
}

function isInUse(
  base: ClassGuest,
  { vmids, staying }: { vmids: ReadonlySet<number>; staying: readonly RemovalDecision[] },
): boolean {
  if (staying.some(({ guest }) => guest.baseVmid === base.vmid)) return true;
  return (base.children ?? []).some((child) => !vmids.has(child));
}

/** A student's machine whose base is not known may hang on any; a teacher's is a full copy. */
function listChildKeys(base: ClassGuest, machines: readonly ClassGuest[]): string[] {
  const mayHang = ({ role, baseVmid }: ClassGuest) =>
    role === 'STUDENT' && (baseVmid === undefined || baseVmid === base.vmid);
  return machines
    .filter((machine) => mayHang(machine) || (base.children ?? []).includes(machine.vmid))
    .map(({ vmid }) => `remove-${vmid}`);
}

function toRetainedGuest({ guest, reason }: RemovalDecision): RetainedGuest[] {
  if (reason === undefined) return [];
  const { role, vmid, node, name, blocker } = guest;
  const message = messages[reason] ?? blocker?.message ?? reason;
  return [{ role, vmid, node, name, reason, message }];
}

/**
 * A plan that also takes up what is to go of the class since earlier. What something stands in the way of is only named:
 * nobody asked for it now, and it is looked at again by every later plan and pass.
 */
export function addPendingRemovals(plan: GuestPlan, leaving: readonly ClassGuest[]): GuestPlan {
  const doomed = new Set([...plan.remove, ...plan.attempt].map(({ vmid }) => vmid));
  const { remove, keep } = planRemovals(leaving.filter(({ vmid }) => !doomed.has(vmid)));
  return { ...plan, remove: [...plan.remove, ...remove], keep: [...plan.keep, ...keep] };
}
