/**
 * While a template has an alias or is withdrawn, its notes keep its regular name, which is the name that Template
 * Hub works with. The note names the VMID and the assigned name, so it applies neither to a clone nor after a manual
 * rename. Any owner can write such a note, so `proveObservation` discards it unless the guest's origin is proven.
 */
import type { Template } from '../../prisma/generated/sqlite/client.ts';
import type { Database } from '../store/database.ts';
import type { ClusterObservation, ObservedTemplate } from './observation.ts';

const nameLine = /\n*^template-hub-name: vmid=(\d+) regular=(\S+) assigned=(\S+)$/m;

const hostNameLabel = /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/i;

interface NamedConfig {
  readonly name?: string;
  readonly description?: string;
}

/** Returns the regular name in a guest's notes, if Template Hub has assigned the guest's current name. */
export function readNameNote(vmid: number, { name, description = '' }: NamedConfig): string | undefined {
  const [, owner, regular = '', assigned] = nameLine.exec(description) ?? [];
  // Proxmox allows only host names, so scripts do not expect to have to quote a guest's name.
  const isValid = regular.split('.').every((label) => hostNameLabel.test(label));
  return isValid && Number(owner) === vmid && assigned === name ? regular : undefined;
}

/** Returns the name that a guest has when Template Hub assigns it no other. */
export function readRegularName(vmid: number, config: NamedConfig): string | undefined {
  return readNameNote(vmid, config) ?? config.name;
}

/** Returns the name that Proxmox shows, and that users must therefore see. `Template.proxmoxName` is its SQL form. */
export function getProxmoxName(template: { name: string; assignedName?: string | null }): string {
  return template.assignedName ?? template.name;
}

/** Returns whether a template's origin is too doubtful for Template Hub to change its name or tags. */
export function hasUnknownOrigin({
  integrity,
  integrityCode,
}: Pick<Template, 'integrity' | 'integrityCode'>): boolean {
  return integrity === 'UNVERIFIED' && integrityCode !== 'RESTORED';
}

/** Returns a template under the name that Proxmox shows. */
export function ignoreNameNote(template: ObservedTemplate): ObservedTemplate {
  const { details } = template;
  if (details?.assignedName === undefined) return template;
  return { ...template, name: details.assignedName, details: { ...details, assignedName: undefined } };
}

/** Records the regular name in a guest's notes, or removes the record if no other name is assigned. */
export function writeNameNote(
  description: string,
  { vmid, regular, assigned }: { vmid: number; regular: string; assigned: string | null },
): string {
  const line =
    assigned === null ? '' : `template-hub-name: vmid=${vmid} regular=${regular} assigned=${assigned}`;
  return `${description.replace(nameLine, '').trimEnd()}\n\n${line}`.trim();
}

/** Restores the regular names of the templates whose notes a scan could not read, such as those on offline nodes. */
export async function keepRegularNames(
  database: Pick<Database, 'template'>,
  observation: ClusterObservation,
): Promise<ClusterObservation> {
  if (observation.templates.every(({ isRead }) => isRead)) return observation;
  const rows = await database.template.findMany({
    where: { clusterId: observation.clusterId, assignedName: { not: null }, state: { not: 'MISSING' } },
    select: { vmid: true, name: true, assignedName: true },
  });
  const names = new Map(rows.map(({ vmid, assignedName, name }) => [`${vmid} ${assignedName}`, name]));
  const templates = observation.templates.map((template) =>
    template.isRead
      ? template
      : { ...template, name: names.get(`${template.vmid} ${template.name}`) ?? template.name },
  );
  return { ...observation, templates };
}
