/**
 * A reset deletes a guest and clones a new guest in its place. Unlike a snapshot rollback, this
 * works on every storage and relies on nothing that the student can edit. Proxmox deletes a guest's permissions
 * with the guest, so they are stored in the guest's row until the new guest has them.
 */
import { z } from 'zod';
import type { PresentGuest } from '../../guests/index.ts';
import { macAddress } from '../../inventory/settings.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { aclEntrySchema, listAcl, listRoles } from '../../proxmox/endpoints/access.ts';
import { listClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestStatus } from '../../proxmox/endpoints/guests.ts';
import { allowsAgentFiles, chooseStudentRole, formerStudentRole } from '../../proxmox/privileges.ts';
import type { MachineRow } from './model.ts';

const preservedSettingsSchema = z.object({
  /** MAC addresses by network device, such as `net0`. */
  macAddresses: z.record(z.string(), z.string()),
  acl: z.array(aclEntrySchema),
  pool: z.string().optional(),
  isRunning: z.boolean().optional(),
});

/** The properties, other than the VMID, that a reset preserves. */
export type PreservedSettings = z.output<typeof preservedSettingsSchema>;

/** Returns the settings that an unfinished reset has saved, if any. */
export function parsePreservedSettings({ savedIdentity }: MachineRow): PreservedSettings | undefined {
  return savedIdentity === null ? undefined : preservedSettingsSchema.parse(JSON.parse(savedIdentity));
}

const macProperty = new RegExp(`(?<==)${macAddress.source}(?=,|$)`, 'i');

/**
 * Reads the settings that a reset preserves. An account that may delete a guest may also read its ACL entries.
 */
export async function readPreservedSettings(
  client: ProxmoxClient,
  guests: readonly PresentGuest[],
  signal?: AbortSignal,
): Promise<PreservedSettings[]> {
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
  { macAddresses }: PreservedSettings,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(macAddresses).flatMap(([key, address]) => {
      const device = options[key]?.replace(macProperty, address);
      return device === undefined || device === options[key] ? [] : [[key, device] as const];
    }),
  );
}
