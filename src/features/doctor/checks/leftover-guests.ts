import type { DoctorCheck } from '../types.ts';

/** A guest that Template Hub made and that nothing stands for any more. */
export interface LeftoverGuestSummary {
  readonly vmid: number;
  readonly name: string;
  readonly node: string;
  readonly state: string;
  readonly classId: number | null;
  readonly number: number | null;
  readonly reasonCode: string | null;
  readonly reason: string | null;
}

/** Guests that Template Hub made and that nothing stands for any more: what hangs, why, and what is to be done. Pure. */
export function checkLeftoverGuests(
  clusterId: string,
  guests: readonly LeftoverGuestSummary[],
): DoctorCheck[] {
  return guests.map((guest) => {
    const { vmid, name, node, state } = guest;
    const what = `${vmid} ${name} on ${node}${describeOwner(guest)}`;
    return state === 'UNKNOWN' ? reportUntracked(what, guest) : reportPendingRemoval(what, guest, clusterId);
  });
}

function reportUntracked(what: string, { reason, vmid, node }: LeftoverGuestSummary): DoctorCheck {
  const message = `${what}: ${reason ?? `Guest ${vmid} on ${node} is not known`}`;
  return { level: 'warn', subject: 'leftovers', message };
}

/** It goes with the next pass, whatever the reason was, once that is gone. */
function reportPendingRemoval(
  what: string,
  { reasonCode, reason }: LeftoverGuestSummary,
  clusterId: string,
): DoctorCheck {
  const why = reason === null ? 'its removal is under way' : `${reasonCode ?? 'FAILED'}: ${reason}`;
  const commands = [`hub replicate run --cluster ${clusterId}`];
  return { level: 'warn', subject: 'leftovers', message: `${what} is to go: ${why}`, commands };
}

function describeOwner({ classId, number }: LeftoverGuestSummary): string {
  if (classId === null) return '';
  return number === null ? ` (of class ${classId})` : ` (student ${number} of class ${classId})`;
}
