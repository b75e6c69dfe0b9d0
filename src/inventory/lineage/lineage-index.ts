/** The facts from which `lineage.ts` and `orphans.ts` work out where each template came from. */
import type { SelectableTemplate } from '../../domain/template-selector.ts';
import type { TrustRule } from '../../domain/trust.ts';
import type { ObservedAccess, LinkedOriginals, ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';
import { passesTrust } from '../trust/verdict.ts';
import type { RemoteOrigin } from './marker.ts';
import {
  getOwnInheritedPool,
  readProfile,
  toCandidateFacts,
  toProfile,
  type ProfiledTemplate,
  type ProfileRow,
  type TemplateProfile,
} from './profile.ts';
import type { StandInCandidate, FamilyLookup, TemplateIdentity } from './successors.ts';

/** The lineage columns of a `Template` row. */
export type LineageRow = Pick<TemplateRow, 'vmid' | 'name' | 'isReplica' | 'isClassTemplate' | 'classId'> &
  Pick<TemplateRow, 'sourceVmid' | 'sourceGeneration' | 'copiedAt'> &
  Partial<
    Pick<TemplateRow, 'state' | 'buildId' | 'integrity' | 'previousProfile' | 'mayBeNewer' | 'reopenedAt'>
  > &
  Partial<Pick<TemplateRow, 'isBaseCopy' | 'replicate' | 'node' | 'replacedAt' | 'onSharedStorage'>> &
  ProfileRow;

/** A template's role and its relationship to its source. */
export interface Lineage {
  /**
   * The template's role. Replicas of a class base belong to that base, not to the original from which the
   * base was cloned.
   */
  role: 'original' | 'replica' | 'class-base';
  /** VMID of the original or class base that this template was ultimately copied from, or of a rebuild of it. */
  sourceVmid?: number;
  /** The generation hash that the source template had when it was copied, if known. */
  sourceGeneration?: string;
  /**
   * Set for a class's templates, even if the database no longer has the class. Do not look up the class by this ID
   * alone, because a new database can reuse it. Use `classKey` or the template's row.
   */
  classId?: number;
  classKey?: string;
  /** Whether a class base is a copy of another base, which is then its source (see `base-copies.ts`). */
  isBaseCopy?: boolean;
  /** The state of such a copy (see `base-copy-states.ts`). */
  baseCopy?: {
    state: 'PRESENT' | 'OUTDATED' | 'ORPHANED';
    /** The base whose standing order covers the copy, if any. */
    baseVmid?: number;
    /** Whether the copy has disks that the same machine had earlier, of which one copy must stay. */
    hasEarlierDisks?: boolean;
  };
  /** Whether the guest has a lineage marker that was written for it rather than inherited by cloning. */
  marked: boolean;
  /** Whether the marker was added to an existing guest that Template Hub did not create. */
  registered?: boolean;
  /**
   * The template's source, if it was transferred from another cluster. A transferred template acts as an
   * original in this cluster.
   */
  origin?: RemoteOrigin;
  /** Whether a newer transferred copy exists. If so, this copy is treated as a replica of the newer copy. */
  isSuperseded?: boolean;
  /** Whether the replica is a previous image, which has no `sourceVmid`. */
  isPrevious?: boolean;
  /** Whether `sourceVmid` belongs to an unrelated template. This makes a copy an orphan, unless it is published. */
  sourceReused?: boolean;
  /** The original of a link copy, or the former source of a copy whose source was deleted or changed. */
  sourceProfile?: TemplateProfile;
  /** Whether the copy may be newer than the rebuild that it follows, so that its removal needs approval. */
  mayBeNewer?: boolean;
}

export type LineageTemplate = ProfiledTemplate &
  Partial<Pick<ObservedTemplate, 'node' | 'proof' | 'verdict'>>;

/** What decides whether a misplaced replica is replaced, and whether it serves meanwhile (see `exposure.ts`). */
interface PlacementRules {
  readonly keepsOutdated: boolean;
  /** Whether a pause or a schedule holds back new copies. */
  readonly isDeferred: boolean;
  /** The VMIDs of the replicas that the last evaluation found replaced. If unknown, the rows stay as they are. */
  readonly unneeded?: ReadonlySet<number>;
  /** Returns where a new replica would be, or undefined if it would be exposed everywhere. */
  findSafePlace(
    access: ObservedAccess,
    original: { vmid: number; name: string; pool?: string },
  ): { pool?: string } | undefined;
}

/** What lineage needs to know about the replication policy. */
export interface PolicyRules {
  readonly keepPreviousDays?: number;
  readonly pool?: string;
  readonly placement?: PlacementRules;
  /** Returns whether the policy replicates an original, at least on request. */
  isSelected(original: SelectableTemplate): boolean;
  /** Returns the name that the policy gives to an original's replica on a node. */
  nameReplica(original: Pick<TemplateIdentity, 'vmid' | 'name'>, node: string): string;
}

/** The input of `resolveLineage`, indexed by VMID. */
export interface LineageIndex {
  /** The start of the scan, in epoch milliseconds. */
  at: number;
  templates: ReadonlyMap<number, LineageTemplate>;
  rows: ReadonlyMap<number, LineageRow>;
  lineages: ReadonlyMap<number, Lineage>;
  findFamily: FamilyLookup | undefined;
  trust: TrustRule | undefined;
  originals: LinkedOriginals | undefined;
  policyRules: PolicyRules;
  /** The VMIDs that are known to have no template any more. */
  gone: ReadonlySet<number>;
}

/** Returns a template's profile from the scan or, failing that, from its row. A link copy has that of its original. */
export function describeTemplate(
  vmid: number,
  { at, templates, rows, lineages }: Pick<LineageIndex, 'at' | 'templates' | 'rows' | 'lineages'>,
): TemplateProfile {
  const { origin, sourceProfile } = lineages.get(vmid) ?? {};
  if (origin && sourceProfile) return sourceProfile;
  const template = templates.get(vmid);
  const row = rows.get(vmid);
  return template ? toProfile(template, row, at) : readProfile(row ?? { vmid, name: '' });
}

export interface LocalCandidate extends StandInCandidate {
  /** The VMID in the scanned cluster. For a link copy, `vmid` is that of its original. */
  readonly localVmid: number;
}

/** Describes an original or link copy that might take the place of another. */
export function describeCandidate(vmid: number, index: LineageIndex): LocalCandidate {
  const { templates, rows, lineages, trust, policyRules } = index;
  const profile = describeTemplate(vmid, index);
  const template: LineageTemplate = templates.get(vmid) ?? { vmid, name: profile.name };
  const { details, proof } = template;
  const { marked, origin } = lineages.get(vmid) ?? {};
  const row = rows.get(vmid);
  const recorded = toCandidateFacts(row?.integrity ?? 'UNVERIFIED');
  // A link copy is subject to the trust rule of its source cluster, and the result is stored in its row's `integrity`.
  const passesTrustRule = origin ? row?.integrity !== 'UNTRUSTED' : marked || passesTrust(trust, template);
  const isUnchanged = details === undefined || details.generation === row?.generation;
  return {
    ...profile,
    localVmid: vmid,
    isTrusted: passesTrustRule && (details ? !proof?.problem : recorded.isTrusted),
    isSelected: policyRules.isSelected({
      tags: [],
      ...template,
      inheritedPool: getOwnInheritedPool(profile),
    }),
    hasMissingDisk: details?.missingDisks
      ? details.missingDisks.length > 0
      : isUnchanged && recorded.hasMissingDisk,
  };
}
