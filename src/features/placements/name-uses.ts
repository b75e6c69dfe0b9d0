/** Indexes what has each name in a cluster, for the rules in `link-names.ts`. Everything here is pure. */
import { getTemplateRole } from '../../domain/template-role.ts';
import { getProxmoxName, hasYieldedName } from '../../inventory/assigned-name.ts';
import { readProfile, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import type { DesiredName } from './names.ts';
import type { SharedName } from './shared-names.ts';
import type { SnapshotTemplate } from './snapshot.ts';

/** An original, a link copy or a class base that has a name, or that was deleted and may get it back. */
export interface NameUse {
  /** For a link copy, the profile of its original, whose `clusterId` is the link's source. */
  readonly profile: TemplateProfile;
  /** Undefined if it was deleted. */
  readonly row?: SnapshotTemplate;
  readonly replicas: readonly SnapshotTemplate[];
  /**
   * Whether a lookup of the name gives this template's image. Also true if its standing is CONTESTED, and for a deleted
   * original during the waiting period.
   */
  readonly holdsName: boolean;
}

/** Returns whether no guest is left of a use, so that only the waiting period for a rebuild keeps its name. */
export function isJustDeleted({ row, replicas }: NameUse): boolean {
  return !row && replicas.length === 0;
}

/**
 * Indexes the uses by their name, and by the names that their replicas have in Proxmox.
 *
 * @param names - All results of `groupNamesakes`.
 * @param desired - The names that templates are about to get, by template ID.
 */
export function indexNameUses(
  names: readonly SharedName[],
  templates: readonly SnapshotTemplate[],
  desired: ReadonlyMap<number, DesiredName>,
): Map<string, NameUse[]> {
  const index = new Map<string, NameUse[]>();
  const add = (name: string, use: NameUse) => index.set(name, [...(index.get(name) ?? []), use]);
  for (const namesake of names.flatMap(({ namesakes }) => namesakes)) {
    const { name, row, replicas, nameHolders, standing } = namesake;
    const use = { profile: namesake, row, replicas, holdsName: true };
    for (const key of new Set(replicas.map(getProxmoxName))) if (hasYieldedName(key, name)) add(key, use);
    // The replicas of a deleted original hold its name while they have it, or are about to get it back.
    const isReturning = replicas.some(({ id }) => desired.get(id)?.role === 'regular');
    if (!row && replicas.length > 0 && !namesake.holdsName && !isReturning) continue;
    const regularUse = { ...use, holdsName: standing !== 'DISPLACED' && standing !== 'OTHER_POOL' };
    for (const key of new Set([name, ...nameHolders.map(getProxmoxName)])) add(key, regularUse);
  }
  for (const row of templates) {
    const isBase = getTemplateRole(row) === 'class-base';
    const isDoubtful = !row.isReplica && (row.integrity === 'UNVERIFIED' || row.integrity === 'UNTRUSTED');
    // Lookups prefer an original to a base with the same name.
    const holdsName = isBase && !isDoubtful && !index.has(row.name);
    if (isBase || isDoubtful) add(row.name, { profile: readProfile(row), row, replicas: [], holdsName });
  }
  return index;
}
