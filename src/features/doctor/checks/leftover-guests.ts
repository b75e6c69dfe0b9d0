import type { DoctorCheck } from '../types.ts';

/** A guest created by Template Hub that is untracked or pending removal. */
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

/** Returns a warning for each leftover guest, with the reason and the suggested fix. */
export function checkLeftoverGuests(
  clusterId: string,
  guests: readonly LeftoverGuestSummary[],
): DoctorCheck[] {
  return guests.map((guest) => {
    const { vmid, name, node, state, reason, reasonCode } = guest;
    const label = `${vmid} ${name} on ${node}${describeOwner(guest)}`;
    const warning = { level: 'warn', subject: 'leftovers' } as const;
    if (state === 'UNKNOWN')
      return { ...warning, message: `${label}: ${reason ?? `Guest ${vmid} on ${node} is not tracked`}` };
    const detail = reason === null ? 'in progress' : `${reasonCode ?? 'FAILED'}: ${reason}`;
    // A replication run removes the guest once its blocker has cleared.
    const commands = [`hub replicate run --cluster ${clusterId}`];
    return { ...warning, message: `${label} is pending removal: ${detail}`, commands };
  });
}

function describeOwner({ classId, number }: LeftoverGuestSummary): string {
  if (classId === null) return '';
  return number === null ? ` (class ${classId})` : ` (student ${number} of class ${classId})`;
}
