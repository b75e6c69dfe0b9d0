import { getTemplateRole } from '../../domain/template-role.ts';
import type { ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';

/**
 * Normalizes a name as the legacy application did: converts it to lowercase, replaces each sequence of
 * non-alphanumeric characters with a hyphen, and truncates it to 63 characters.
 */
export function sanitizeLegacyName(name: string): string {
  const cleaned = name
    .toLowerCase()
    .replace(/[^a-z0-9-]/g, '-')
    .replace(/-+/g, '-')
    .replace(/^-|-$/g, '');
  return cleaned.slice(0, 63).replace(/-+$/, '');
}

export interface NamedTemplate {
  vmid: number;
  name: string;
}

/**
 * Recognizes legacy replicas by name. The legacy application named them `<name>-replica-<node>` and also
 * replicated its own replicas, producing `<name>-replica-pve2-replica-pve3`. An original called `<name>` must
 * exist; if several do, the lowest VMID wins.
 *
 * @returns A map from replica VMID to original VMID.
 */
export function findLegacyReplicas(
  templates: readonly NamedTemplate[],
  nodes: readonly string[],
): Map<number, number> {
  const originals = new Map<string, number>();
  for (const { vmid, name } of [...templates].sort((a, b) => b.vmid - a.vmid)) {
    originals.set(sanitizeLegacyName(name), vmid);
  }
  const suffixes = nodes.map((node) => `-replica-${sanitizeLegacyName(node)}`);
  const found = new Map<number, number>();
  for (const { vmid, name } of templates) {
    const baseName = stripSuffixes(name, suffixes);
    const original = baseName === name ? undefined : originals.get(baseName);
    if (original !== undefined && original !== vmid) found.set(vmid, original);
  }
  return found;
}

/** Removes all trailing `-replica-<node>` suffixes. */
function stripSuffixes(name: string, suffixes: readonly string[]): string {
  const suffix = suffixes.find((candidate) => name.length > candidate.length && name.endsWith(candidate));
  return suffix === undefined ? name : stripSuffixes(name.slice(0, -suffix.length), suffixes);
}

/** A template row imported from the legacy application, which tracked guests by VMID and kept stale rows. */
export interface ImportedRow {
  readonly isReplica: boolean;
  readonly name: string;
  readonly createdAt: Date;
}

/** The guest that currently uses the VMID of an imported row. */
interface PresentGuest {
  readonly name: string;
  /** Creation time of the guest or its clone source, in epoch milliseconds, if Proxmox reports it. */
  readonly builtAt?: number | undefined;
}

/**
 * Returns whether an imported row's VMID now belongs to a different guest. A guest is considered different if
 * it is newer than the row, or if the row describes a replica with another name. A renamed clone of the row's
 * source still counts as the same replica.
 *
 * @param sourceBuiltAt - Creation time of the row's source, in epoch milliseconds.
 */
export function isImportedVmidReused(
  { isReplica, name, createdAt }: ImportedRow,
  guest: PresentGuest,
  sourceBuiltAt?: number,
): boolean {
  const { builtAt } = guest;
  if (builtAt !== undefined && builtAt > createdAt.getTime()) return true;
  const isClone = builtAt !== undefined && builtAt === sourceBuiltAt;
  return isReplica && guest.name !== name && !isClone;
}

/**
 * Returns whether an original with legacy replicas has got a new generation since its row was written. They have no
 * generation to compare, so only the time of the change can show that they are outdated (`mayHaveChangedSinceCopy`).
 *
 * @param rows - All rows of the cluster.
 */
export function outdatesLegacyReplicas(
  { details }: Pick<ObservedTemplate, 'details'>,
  { vmid, sourceVmid, generation }: TemplateRow,
  rows: readonly TemplateRow[],
): boolean {
  if (sourceVmid !== null || generation === null || !details || details.generation === generation)
    return false;
  return rows
    .filter((row) => row.sourceVmid === vmid && row.state === 'PRESENT')
    .some((row) => getTemplateRole(row) === 'replica' && row.sourceGeneration === null);
}
