/** Decides whether a lookup that found no template is worth repeating, and what it waits for. */
import { actsAsOriginal } from '../../../domain/template-role.ts';
import { readLostProfile } from '../../../inventory/lineage/adoption.ts';
import type { FamilyLookup } from '../../../inventory/lineage/successors.ts';
import { getBuildKey } from '../../../inventory/revocations.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { isInWaitingPeriod } from '../../../inventory/waiting-period.ts';
import {
  findNodeExclusion,
  isSourceDelay,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type Evaluation,
  type SnapshotTemplate,
} from '../../placements/index.ts';

/** What a lookup asks for: a template name, or any of some versions of a family. */
export type LookupSubject =
  | { readonly name: string }
  | {
      readonly family: string;
      readonly versionIds: readonly number[];
      /** The builds of those versions. Most orphans have no version of their own. */
      readonly buildIds: readonly string[];
      /** Whether the version must also reach all other locations, because `latest` is empty until then. */
      readonly needsReadiness: boolean;
    };

interface WaitFacts {
  /** Limited to the caller's scope, so that no result reveals another cluster's templates. */
  readonly evaluation: Evaluation;
  readonly cluster: ClusterEvaluation;
  /** Undefined if any node of the cluster will do. */
  readonly node: string | undefined;
  /** The cluster's replicas that are orphaned or have the requested name. */
  readonly replicas: readonly (SnapshotTemplate &
    Pick<TemplateRow, 'orphanedAt' | 'sourceProfile' | 'sourceNode'>)[];
  readonly findFamily?: FamilyLookup;
  /** The current time in epoch milliseconds. */
  readonly now: number;
}

/** Returns a sentence that says what a failed lookup waits for, or undefined if waiting would not help. */
export function explainWait(subject: LookupSubject, facts: WaitFacts): string | undefined {
  return (
    explainWork(subject, facts) ?? explainReadiness(subject, facts) ?? explainMissingOriginal(subject, facts)
  );
}

/** Describes a copy that is planned or in progress on the node, or on any node if `node` is undefined. */
export function explainPendingCopy(
  placements: EvaluatedOriginal['placements'],
  node: string | undefined,
): string | undefined {
  const copy = placements
    .filter((placement) => node === undefined || placement.node === node)
    .find(({ status }) => status === 'WAITING' || status === 'IN_PROGRESS');
  return copy && `Its copy on ${copy.node} is ${copy.status === 'WAITING' ? 'planned' : 'in progress'}.`;
}

/** Like `explainPendingCopy`, for a class base. Its copy is also on its way while it only waits for the base itself. */
export function explainPendingBaseCopy(
  placements: EvaluatedOriginal['placements'],
  node: string | undefined,
): string | undefined {
  const delayed = placements
    .filter((placement) => node === undefined || placement.node === node)
    .find(({ reasonCode }) => reasonCode !== null && isSourceDelay(reasonCode));
  if (!delayed) return explainPendingCopy(placements, node);
  return `Its copy on ${delayed.node} waits for the base, which is locked or unavailable.`;
}

function explainWork(subject: LookupSubject, facts: WaitFacts): string | undefined {
  const { cluster, node } = facts;
  const copy = explainPendingCopy(listPlacements(subject, facts), node);
  if (copy) return copy;
  if (node !== undefined && findNodeExclusion(cluster.policy, node)) return undefined;
  return hasTransfer(subject, facts)
    ? `Its transfer to cluster ${cluster.id} is planned or in progress.`
    : undefined;
}

function hasTransfer(subject: LookupSubject, facts: WaitFacts): boolean {
  const { evaluation, cluster } = facts;
  // The update of a link copy is known even to a caller who cannot see the source cluster.
  if (listOriginals(subject, facts).some(({ id }) => cluster.updating.has(id))) return true;
  return evaluation.links.some(({ fromId, toId, transfers = [] }) => {
    const source = evaluation.clusters.find(({ id }) => id === fromId);
    if (toId !== cluster.id || !source) return false;
    const originals = listOriginals(subject, { ...facts, cluster: source });
    return originals.some(({ vmid }) => transfers.some((transfer) => transfer.vmid === vmid));
  });
}

/**
 * Describes the work in other locations that keeps a version from being ready, if the requested location has it
 * already.
 */
function explainReadiness(subject: LookupSubject, facts: WaitFacts): string | undefined {
  if ('name' in subject || !subject.needsReadiness) return undefined;
  if (!listPlacements(subject, facts).some(({ isUsable }) => isUsable)) return undefined;
  return facts.evaluation.clusters
    .map((cluster) => explainWork(subject, { ...facts, cluster, node: undefined }))
    .find((sentence) => sentence !== undefined);
}

function explainMissingOriginal(subject: LookupSubject, facts: WaitFacts): string | undefined {
  const { evaluation, cluster, node, replicas, findFamily, now } = facts;
  const orphan = replicas
    .filter((row) => isInWaitingPeriod(row, now))
    // A rebuild reaches an excluded node only if it is made there.
    .filter((row) => !node || !findNodeExclusion(cluster.policy, node) || row.sourceNode === node)
    .filter((row) => !evaluation.revoked.has(getBuildKey(row)) && !cluster.retiredOrphans.has(row.vmid))
    .find((row) => {
      const lost = readLostProfile(row);
      if ('name' in subject) return lost.name === subject.name;
      // An empty `latest` can move to any version, including one whose record was deleted with its original.
      if (subject.needsReadiness && findFamily?.(lost)?.family === subject.family) return true;
      return subject.buildIds.includes(getBuildKey(row));
    });
  return orphan && 'Its original was deleted less than two hours ago, and a rebuild may be under way.';
}

function listPlacements(subject: LookupSubject, facts: WaitFacts) {
  return listOriginals(subject, facts)
    .flatMap(({ placements }) => placements)
    .filter(({ node }) => facts.node === undefined || node === facts.node);
}

/** Lists the originals and link copies that are asked for, either directly or by the name of a replica. */
function listOriginals(subject: LookupSubject, { cluster, replicas }: WaitFacts): EvaluatedOriginal[] {
  const sourceVmids = new Set(
    replicas
      .filter((row) => row.clusterId === cluster.id && row.state !== 'ORPHANED')
      .flatMap((row) => ('name' in subject && row.name === subject.name ? row.sourceVmid : [])),
  );
  return cluster.originals.filter(
    (row) =>
      actsAsOriginal(row) &&
      !row.isRevoked &&
      row.standing !== 'OTHER_POOL' &&
      (matches(subject, row) || sourceVmids.has(row.vmid)),
  );
}

function matches(subject: LookupSubject, { name, versionId }: Pick<TemplateRow, 'name' | 'versionId'>) {
  return 'name' in subject ? name === subject.name : subject.versionIds.some((id) => id === versionId);
}
