/**
 * A reset deletes a guest and clones a new guest with the same VMID. Unlike a snapshot rollback, this
 * works on every storage and relies on nothing that the student can edit. Proxmox deletes a guest's permissions
 * with the guest, so they are stored in the guest's row until the new guest has them.
 */
import { z } from 'zod';
import { hasFingerprint, readCloneState, type PresentGuest } from '../../guests/index.ts';
import { fingerprintMachine } from '../../inventory/lineage/generation.ts';
import { macAddress } from '../../inventory/settings.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { aclEntrySchema, listAcl, listRoles } from '../../proxmox/endpoints/access.ts';
import { listClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestStatus } from '../../proxmox/endpoints/guests.ts';
import { allowsAgentFiles, chooseStudentRole, formerStudentRole } from '../../proxmox/privileges.ts';
import type { Database } from '../../store/database.ts';
import type { MachineRow } from './model.ts';

const identitySchema = z.object({
  /** MAC addresses by network device, such as `net0`. */
  macAddresses: z.record(z.string(), z.string()),
  acl: z.array(aclEntrySchema),
  pool: z.string().optional(),
  isRunning: z.boolean().optional(),
});

/** The properties, other than the VMID, that a reset preserves. */
export type GuestIdentity = z.output<typeof identitySchema>;

/** Returns the identity that an unfinished reset has saved, if any. */
export function parseSavedIdentity({ savedIdentity }: MachineRow): GuestIdentity | undefined {
  return savedIdentity === null ? undefined : identitySchema.parse(JSON.parse(savedIdentity));
}

const macProperty = new RegExp(`(?<==)${macAddress.source}(?=,|$)`, 'i');

/**
 * Reads the identities of guests. An account that may delete a guest may also read that guest's ACL entries.
 */
export async function readIdentities(
  client: ProxmoxClient,
  guests: readonly PresentGuest[],
  signal?: AbortSignal,
): Promise<GuestIdentity[]> {
  const entries = await listAcl(client, { signal });
  const roles = entries.some(({ role }) => role === formerStudentRole)
    ? await listRoles(client, { signal })
    : [];
  // To restore this role, the account would itself need the guest agent's file privileges.
  const replacement = allowsAgentFiles(roles, formerStudentRole)
    ? chooseStudentRole(roles)
    : formerStudentRole;
  const acl = entries.map((entry) =>
    entry.role === formerStudentRole ? { ...entry, role: replacement } : entry,
  );
  const resources = await listClusterResources(client, { type: 'vm', signal });
  const statuses = await Promise.all(
    guests.map(({ address }) => getGuestStatus(client, address, { signal })),
  );
  return guests.map(({ address: { vmid }, config }, index) => ({
    macAddresses: Object.fromEntries(
      Object.entries(config.options).flatMap(([key, value]) => {
        const address = /^net\d+$/.test(key) ? macProperty.exec(value)?.[0] : undefined;
        return address === undefined ? [] : [[key, address] as const];
      }),
    ),
    acl: acl.filter(({ path }) => path === `/vms/${vmid}`),
    pool: resources.guests.find((guest) => guest.vmid === vmid)?.pool,
    isRunning: statuses[index]?.status === 'running',
  }));
}

/** Returns the network devices that do not have their saved MAC address yet, with that address applied. */
export function applyMacAddresses(
  options: Readonly<Record<string, string>>,
  { macAddresses }: GuestIdentity,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(macAddresses).flatMap(([key, address]) => {
      const device = options[key]?.replace(macProperty, address);
      return device === undefined || device === options[key] ? [] : [[key, device] as const];
    }),
  );
}

/** Returns whether the class created this student or teacher guest, without relying on the guest's notes. */
export async function matchesCreatedGuest(
  database: Pick<Database, 'replicationStep'>,
  classId: number,
  guest: PresentGuest,
): Promise<boolean> {
  const step = await database.replicationStep.findFirst({
    where: {
      classId,
      kind: { in: ['CLASS_STUDENT', 'CLASS_TEACHER'] },
      phase: 'DONE',
      vmid: guest.address.vmid,
    },
    orderBy: { finishedAt: 'desc' },
  });
  if (step === null) return false;
  const { made, machine } = readCloneState(step);
  if (machine === undefined) return hasFingerprint(guest, made);
  return machine === fingerprintMachine(guest.config.options);
}

/** Returns whether a guest is the teacher VM that the class created and still uses. */
export async function isOwnTeacher(
  database: Pick<Database, 'classMachine' | 'replicationStep'>,
  classId: number,
  guest: PresentGuest,
): Promise<boolean> {
  const where = { classId, vmid: guest.address.vmid };
  const rows = await database.classMachine.count({ where: { ...where, role: 'TEACHER', managed: true } });
  const step = await database.replicationStep.findFirst({
    where: { ...where, kind: 'CLASS_TEACHER', phase: 'DONE' },
    orderBy: { finishedAt: 'desc' },
  });
  return rows > 0 && step !== null && isSameMachine({ ...step, ...readCloneState(step) }, guest);
}

/**
 * Compares a guest with the token and machine fingerprint of the step that created it. Notes, names, disks,
 * snapshots and added network devices do not count. Only a container without a network depends on its marker.
 */
export function isSameMachine(
  { token, machine }: { token: string; machine?: string },
  {
    config,
    marker,
  }: { config: Pick<PresentGuest['config'], 'options' | 'template'>; marker?: { token: string } },
): boolean {
  if (config.template) return false;
  if (machine === undefined) return marker?.token === token;
  const options = Object.entries(config.options);
  // A guest has at most 32 network devices.
  return Array.from({ length: 32 }, (_, last) =>
    Object.fromEntries(options.filter(([key]) => Number(/^net(\d+)$/.exec(key)?.[1] ?? 0) <= last)),
  ).some((earlier) => fingerprintMachine(earlier) === machine);
}
