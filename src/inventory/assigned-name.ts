/**
 * Template Hub sometimes renames a template in Proxmox: to give it an alias, or to withdraw it so that nobody clones it
 * by name. The new name is its "assigned name". Its "regular name", which Template Hub continues to work with, is then
 * kept in a line of its notes.
 *
 * That line includes the VMID and the assigned name, so it does not apply to a clone that inherits the notes, or after
 * a manual rename. Any guest owner can write such a line, so `proveObservation` discards it unless the guest's origin
 * is proven.
 */
import type { Template } from '../../prisma/types.ts';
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
  // Accept only a valid host name, because the notes are untrusted. Proxmox allows no other guest names (the `dns-name`
  // format in pve-common), so scripts that use our results may not quote them.
  const isValid = regular.split('.').every((label) => hostNameLabel.test(label));
  return isValid && Number(owner) === vmid && assigned === name ? regular : undefined;
}

/** Returns the name that a guest has when Template Hub assigns it no other. */
export function readRegularName(vmid: number, config: NamedConfig): string | undefined {
  return readNameNote(vmid, config) ?? config.name;
}

/**
 * Returns the name that Proxmox shows, which is the name to show to users. The column `Template.proxmoxName` holds the
 * same value for use in queries.
 */
export function getProxmoxName(template: { name: string; assignedName?: string | null }): string {
  return template.assignedName ?? template.name;
}

/** The pattern for the regular name of a replica that yields to a namesake (see `placements/shared-names.ts`). */
export const namesakePattern = 'namesake-<vmid>-<name>';

/** Returns whether a copy's name is what `namesakePattern` makes of `name`, which may have been truncated. */
export function hasYieldedName(copyName: string, name: string): boolean {
  const rest = /^namesake-\d+-(.+)/.exec(copyName)?.[1];
  return rest !== undefined && name.startsWith(rest);
}

/** Names a template in a message, such as `debian-12 (9000)`. */
export function formatTemplate(template: {
  name: string;
  assignedName?: string | null;
  vmid: number;
}): string {
  return `${getProxmoxName(template)} (${template.vmid})`;
}

/** Returns whether a template's origin is too doubtful for Template Hub to change its name or tags. */
export function hasUnknownOrigin({
  integrity,
  integrityCode,
}: Pick<Template, 'integrity' | 'integrityCode'>): boolean {
  return integrity === 'UNVERIFIED' && integrityCode !== 'RESTORED';
}

/** Discards the regular name that a template's notes claim, so that the name in Proxmox counts as its regular name. */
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

/**
 * Removes the name notes, even malformed ones, from the notes that a copy inherits. The copy's origin will be proven and
 * its VMID can be guessed, so the owner of its source could otherwise choose its regular name.
 */
export function stripNameNotes(description = ''): string {
  return description.replaceAll(/\n*template-hub-name:.*/g, '');
}

/**
 * Restores the regular names that a scan did not find. A template that could not be read keeps its recorded name, because
 * Proxmox lists no names for a node that is off. One whose notes were overwritten must still have its assigned name.
 */
export async function keepRegularNames(
  database: Pick<Database, 'template'>,
  observation: ClusterObservation,
): Promise<ClusterObservation> {
  const assignedName = observation.templates.every(({ isRead }) => isRead) ? { not: null } : undefined;
  const rows = await database.template.findMany({
    where: { clusterId: observation.clusterId, assignedName, state: { not: 'MISSING' } },
    select: { vmid: true, name: true, assignedName: true, generation: true },
  });
  const recorded = new Map(rows.map((row) => [row.vmid, row]));
  const templates = observation.templates.map((template) => {
    const { vmid, name, isRead, details } = template;
    const row = recorded.get(vmid);
    if (row === undefined) return template;
    if (!isRead) return { ...template, name: row.name };
    if (row.assignedName !== name) return template;
    if (!details || details.assignedName !== undefined || details.generation !== row.generation)
      return template;
    return { ...template, name: row.name, details: { ...details, assignedName: name } };
  });
  return { ...observation, templates };
}
