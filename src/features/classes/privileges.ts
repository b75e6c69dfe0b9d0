/** Checks the Proxmox privileges that student guests need, before any guest is created or deleted. */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import {
  findMissingGuestPrivileges,
  listPools,
  readPrivileges,
  type GuestNeeds,
} from '../../proxmox/endpoints/access.ts';
import { requiredTo, studentRole } from '../../proxmox/privileges.ts';
import { hasBehavior } from '../../proxmox/versions.ts';
import { readGrant } from '../doctor/index.ts';
import { getRetryingClient, type ClassContext, type DeployableClass, type LocatedClass } from './context.ts';
import { ClassError } from './errors.ts';
import { parseClassSettings } from './model.ts';
import type { ClassFacts } from './plan/facts.ts';
import type { GuestPlan } from './plan/types.ts';
import { parsePreservedSettings, type PreservedSettings } from './preserved-settings.ts';

type PlannedStudents = Pick<ClassFacts, 'roster'> &
  Partial<Pick<GuestPlan, 'guestKind'>> & {
    readonly create: readonly Partial<GuestPlan['create'][number]>[];
  };

/** Returns the privileges and roles required to create a guest with these settings. */
export function toGuestNeeds({ macAddresses, acl, pool, isRunning }: PreservedSettings): GuestNeeds {
  const network = Object.keys(macAddresses).length > 0 ? [requiredTo.setMacAddresses] : [];
  const power = isRunning ? [requiredTo.startGuests] : [];
  return {
    pool,
    privileges: [requiredTo.createGuests, requiredTo.readGuests, ...network, ...power],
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
  const missing = [];
  for (const [pool, group] of Map.groupBy(needs, (need) => need.pool ?? classRow.pool ?? undefined)) {
    const privileges = await findMissingGuestPrivileges(client, {
      vmid: group[0]?.vmid,
      pool,
      privileges: group.flatMap((need) => need.privileges),
      roles: group.flatMap((need) => need.roles),
    });
    missing.push({ path: pool === undefined ? '/vms' : `/pool/${pool}`, privileges });
  }
  await assertNoneMissing(client, missing);
}

/** @throws {ClassError} `PRIVILEGE_MISSING`, with the commands that grant the privileges. */
export async function assertNoneMissing(
  client: ProxmoxClient,
  needs: readonly { path: string; privileges: string[] }[],
): Promise<void> {
  const missing = needs.flatMap((need) =>
    need.privileges.length > 0 ? { ...need, feature: 'classes' as const } : [],
  );
  if (missing.length === 0) return;
  const { commands, cause } = await readGrant(client, missing);
  const list = missing.map(({ privileges, path }) => `${privileges.join(', ')} on ${path}`).join(' and ');
  const message = `For classes, the Proxmox account needs ${list}${cause}.`;
  throw Object.assign(new ClassError('PRIVILEGE_MISSING', message), { commands });
}

/**
 * Checks that the class's pool exists. Proxmox lists only the pools on which the account has Pool.Audit, so an
 * account that sees none may try any pool in which it could create guests.
 *
 * @throws {ClassError} `POOL_NOT_FOUND`
 */
export async function assertPoolUsable(context: ClassContext, classRow: LocatedClass): Promise<void> {
  const { pool, clusterId, vmidFirst: vmid } = classRow;
  if (pool === null) return;
  const client = getRetryingClient(context, clusterId);
  const pools = await listPools(client);
  if (pools.includes(pool)) return;
  const isAbsent = (await readPrivileges(client, [`/pool/${pool}`])).has(requiredTo.readPools);
  const needs = { vmid, pool, privileges: [requiredTo.createGuests], roles: [] };
  if (!isAbsent && pools.length === 0 && (await findMissingGuestPrivileges(client, needs)).length === 0)
    return;
  const [doubt, fix] = isAbsent
    ? ['', 'create']
    : [', or the Proxmox account has no role on it', 'grant access to'];
  const available = pools.length > 0 && !context.isTeacher ? ` Available pools: ${pools.join(', ')}.` : '';
  const message = `Pool "${pool}" does not exist in cluster "${clusterId}"${doubt}.${available} Create the class with another pool, or ask an administrator to ${fix} this one.`;
  throw new ClassError('POOL_NOT_FOUND', message, { field: ['pool'] });
}

async function listNeeds(
  { store }: ClassContext,
  classRow: DeployableClass,
  { create, roster = [], guestKind }: PlannedStudents,
): Promise<GuestNeeds[]> {
  const students = create.filter(({ role }) => role !== 'BASE');
  if (students.length === 0) return [];
  const rows = await store.prisma.classMachine.findMany({ where: { classId: classRow.id } });
  const isPlanned = (row: { number: number | null }) =>
    students.some(({ number }) => (number ?? null) === row.number);
  const { snapshot, dhcp, teacherAccess } = parseClassSettings(classRow);
  const hasUser = roster.filter(isPlanned).some(({ proxmoxUser }) => proxmoxUser !== null);
  return [
    {
      vmid: students.find(({ vmid }) => vmid)?.vmid,
      privileges: [
        ...(snapshot ? [requiredTo.takeSnapshots] : []),
        ...(dhcp ? [requiredTo.setMacAddresses] : []),
        ...(dhcp && guestKind === 'qemu' && (await guardsCloudInit(store, classRow))
          ? [requiredTo.editCloudInit]
          : []),
      ],
      roles: hasUser || teacherAccess ? [studentRole] : [],
    },
    ...rows
      .filter(isPlanned)
      .flatMap((row) => parsePreservedSettings(row) ?? [])
      .map(toGuestNeeds),
  ];
}

/** Returns whether a node of the cluster requires `VM.Config.Cloudinit` for setting `ipconfigN`. */
async function guardsCloudInit(
  { prisma }: ClassContext['store'],
  { clusterId }: DeployableClass,
): Promise<boolean> {
  const nodes = await prisma.node.findMany({ where: { clusterId }, select: { version: true } });
  return nodes.some(({ version }) => version !== null && hasBehavior(version, 'cloudInitEditCheck'));
}
