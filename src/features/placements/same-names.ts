/** Decides which existing originals count as one template under `sameName: merge`. Everything here is pure. */

import type { Integrity } from '../../../prisma/types.ts';
import type { SelectableTemplate } from '../../domain/template-selector.ts';
import {
  getHomePool,
  getOwnInheritedPool,
  toCandidateFacts,
  type TemplateProfile,
} from '../../inventory/lineage/profile.ts';
import { findStandInBlocker, type StandInCandidate } from '../../inventory/lineage/successors.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Standing } from './current-original.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { isSelectedTemplate } from './policy/selection.ts';
import type { SnapshotTemplate } from './snapshot.ts';

/** An original or a link copy, from a scan or from the database. */
export interface ProfiledOriginal extends SelectableTemplate {
  readonly node: string | null;
  readonly integrity: Integrity;
  readonly versionId?: number | null;
  /** Whether its linked clones get an earlier state of its disks, so that its own node needs a replica too. */
  readonly hasStaleBase?: boolean;
  /** For a link copy, the profile of its original. */
  readonly profile: TemplateProfile;
  /** Undefined unless it shares its name with another original. */
  readonly standing?: Standing;
}

/**
 * Returns whether an original can be used instead of `other`, which also exists. If `other` belongs to a family's
 * version, only an original of the same version can.
 *
 * @param policy - The policy of the cluster that has `original`.
 */
export function canStandIn(
  original: ProfiledOriginal,
  other: ProfiledOriginal,
  policy: ReplicationPolicy,
): boolean {
  const { profile, integrity, versionId } = original;
  if (integrity !== 'VERIFIED' || (other.versionId && other.versionId !== versionId)) return false;
  const candidate = {
    ...profile,
    ...toCandidateFacts(integrity),
    isSelected: isSelectedTemplate(policy, original),
  };
  return findStandInBlocker(candidate, other.profile, Boolean(other.versionId)) === undefined;
}

/** Describes a recorded original or link copy for `findStandInBlocker`, under the policy of its cluster. */
export function toCandidate(row: ProfiledRow, policy: ReplicationPolicy): StandInCandidate {
  const isSelected = isSelectedTemplate(policy, toSelectable(row));
  return { ...row.profile, ...toCandidateFacts(row.integrity), isSelected };
}

type ProfiledRow = SnapshotTemplate & Pick<ProfiledOriginal, 'profile'>;

/** Gives a recorded original or link copy the fields that selectors match. */
export function toSelectable<Row extends ProfiledRow>(row: Row) {
  const { tags, pool, ...others } = row;
  return {
    ...others,
    tags: splitNames(tags),
    pool: pool ?? undefined,
    inheritedPool: getOwnInheritedPool(row.profile),
  };
}

/**
 * Returns a function that lists the other originals that can be used instead of a given original. They have its
 * name and standing, can stand in for it, and are not all on its node. Nothing is used instead of a displaced original.
 *
 * @param originals - Sorted by VMID, without class base templates.
 */
export function groupSameNames<Item extends ProfiledOriginal>(
  originals: readonly Item[],
  policy: ReplicationPolicy,
): (original: Item) => readonly Item[] {
  const verified = originals.filter(
    ({ integrity, standing }) => integrity === 'VERIFIED' && standing !== 'DISPLACED',
  );
  const toKey = ({ name, standing }: Item) => `${standing} ${name}`;
  const groups = Map.groupBy(verified, toKey);
  return (original) => {
    const group = groups.get(toKey(original)) ?? [];
    const others = group.filter((other) => other !== original && canStandIn(other, original, policy));
    return group.includes(original) && others.some(({ node }) => node !== original.node) ? others : [];
  };
}

/** Groups merged originals by the template that they represent, for the status and for plans. */
export function groupMergedOriginals<Item extends Pick<ProfiledOriginal, 'name' | 'versionId' | 'profile'>>(
  merged: readonly Item[],
): Item[][] {
  // Originals in different pools are merged only if they belong to the same family version.
  const toKey = ({ name, versionId, profile }: Item) =>
    JSON.stringify([profile.kind, name, versionId ?? getHomePool(profile)]);
  return [...Map.groupBy(merged, toKey).values()];
}
