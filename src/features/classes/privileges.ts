/** Checks the Proxmox privileges that student guests need, before any guest is created or deleted. */
import { findMissingGuestPrivileges, type GuestNeeds } from '../../proxmox/endpoints/access.ts';
import { requiredTo, studentRole } from '../../proxmox/privileges.ts';
import { readGrantCommands } from '../doctor/index.ts';
import { getRetryingClient, type ClassContext, type DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import { parseSavedIdentity, type GuestIdentity } from './identity.ts';
import { parseClassSettings } from './model.ts';
import type { ClassFacts } from './plan/facts.ts';
import type { GuestPlan } from './plan/types.ts';

type PlannedStudents = Pick<GuestPlan, 'create'> & Pick<ClassFacts, 'roster'>;

/** Returns the privileges and roles required to create a guest with this identity. */
export function toGuestNeeds({ macAddresses, acl, pool }: GuestIdentity): GuestNeeds {
  const network = Object.keys(macAddresses).length > 0 ? [requiredTo.setMacAddresses] : [];
  return {
    pool,
    privileges: [requiredTo.createGuests, requiredTo.readGuests, ...network],
    roles: acl.map(({ role }) => role),
  };
}

/**
 * Checks the privileges for the snapshots, MAC addresses and permissions of the planned student guests.
 *
 * @param resetNeeds - The additional needs of the guests that the plan resets.
 * @throws {ClassError} `PRIVILEGE_MISSING`, with the commands that grant the privileges.
 */
export async function assertStudentPrivileges(
  context: ClassContext,
  classRow: DeployableClass,
  plan: PlannedStudents,
  resetNeeds: readonly GuestNeeds[] = [],
): Promise<void> {
  const client = getRetryingClient(context, classRow.clusterId);
  const needs = [...resetNeeds, ...(await listNeeds(context, classRow, plan))];
  for (const [pool, group] of Map.groupBy(needs, (need) => need.pool ?? classRow.pool ?? undefined)) {
    const privileges = await findMissingGuestPrivileges(client, {
      vmid: group[0]?.vmid,
      pool,
      privileges: group.flatMap((need) => need.privileges),
      roles: group.flatMap((need) => need.roles),
    });
    if (privileges.length === 0) continue;
    const path = pool === undefined ? '/vms' : `/pool/${pool}`;
    const purpose =
      resetNeeds.length > 0
        ? 'reset the VMs and keep their MAC addresses and permissions'
        : 'set up the student VMs and their permissions';
    const commands = await readGrantCommands(client, { path, privileges, purpose, below: !pool });
    const message = `Cannot ${purpose}: the Proxmox account lacks ${privileges.join(', ')} on ${path}. Ask a Proxmox administrator to run:`;
    throw new ClassError('PRIVILEGE_MISSING', [message, ...commands].join('\n'));
  }
}

async function listNeeds(
  { store }: ClassContext,
  classRow: DeployableClass,
  { create, roster = [] }: PlannedStudents,
): Promise<GuestNeeds[]> {
  const students = create.filter(({ role }) => role === 'STUDENT');
  if (students.length === 0) return [];
  const rows = await store.prisma.classMachine.findMany({ where: { classId: classRow.id, role: 'STUDENT' } });
  const isPlanned = (row: { number: number | null }) => students.some(({ number }) => number === row.number);
  return [
    {
      vmid: students[0]?.vmid,
      privileges: parseClassSettings(classRow).snapshot === undefined ? [] : [requiredTo.takeSnapshots],
      roles: roster.filter(isPlanned).some(({ proxmoxUser }) => proxmoxUser !== null) ? [studentRole] : [],
    },
    ...rows
      .filter(isPlanned)
      .flatMap((row) => parseSavedIdentity(row) ?? [])
      .map(toGuestNeeds),
  ];
}
