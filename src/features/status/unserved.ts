/**
 * The rule that keeps a green status true, whatever the cause: a required copy that is uncloneable or outdated is a
 * problem, unless work is due, another problem explains it, or someone chose that.
 *
 * These are choices: an excluded node or template, a copy that no user has requested under `ON_DEMAND`, a retired or
 * revoked version, a pause, a schedule, and runs that only people start. `link-names.ts` applies the rule across links.
 */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { actsAsOriginal } from '../../domain/template-role.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import {
  isOverdue,
  type ClusterEvaluation,
  type EvaluatedBase,
  type EvaluatedOriginal,
  type Evaluation,
  type NodePlacement,
} from '../placements/index.ts';
import { createRunRemedy } from './causes.ts';
import { addCause, requireFix } from './explanations.ts';
import { addSentence } from './problem.ts';

type Source = EvaluatedOriginal | EvaluatedBase;

export interface ServiceFacts {
  readonly evaluation: Evaluation;
  /** The clusters to report on. */
  readonly clusterIds: readonly string[];
  /** The clusters with a queued or running replication run. Their missing copies count as in progress. */
  readonly replicating?: ReadonlySet<string>;
}

/** A required placement that cannot be cloned, although its node is available and no copy is in progress. */
interface Unserved {
  readonly placement: NodePlacement;
  /** The problems of the template, or of its copy, on that node. */
  readonly named: readonly Problem[];
}

/**
 * Returns a function that lists the unserved placements of an original, a link copy or a class base.
 *
 * @param problems - Problems that have not been grouped yet.
 */
export function createUnservedFinder({ replicating }: ServiceFacts, problems: readonly Problem[]) {
  const byTemplate = Map.groupBy(
    problems.filter(({ subject }) => subject === 'templates' || subject === 'replicas'),
    ({ clusterId, vmid }) => `${clusterId} ${vmid}`,
  );
  return ({ id, updating }: ClusterEvaluation, source: Source): Unserved[] =>
    source.placements.flatMap((placement) => {
      const { node, nodeState, status, vmid, required, cloneable, cloneBlocker, missingReplica } = placement;
      // Like an offline node, these outages have a problem of their own.
      if (cloneBlocker?.code === 'NO_QUORUM' || cloneBlocker?.code === 'STORAGE_INACTIVE') return [];
      const isAvailable = nodeState === 'ONLINE' && missingReplica?.reasonCode !== 'NODE_IN_MAINTENANCE';
      if (cloneable || !required || !isAvailable || status === 'UNKNOWN') return [];
      if (placement.isImminent || updating.has(placement.templateId ?? 0)) return [];
      if (missingReplica?.status === 'MISSING' && replicating?.has(id)) return [];
      const concerning = [source.vmid, vmid].flatMap((other) => byTemplate.get(`${id} ${other}`) ?? []);
      return { placement, named: concerning.filter(({ nodes }) => nodes.includes(node)) };
    });
}

/**
 * Adds a warning for each required copy that is uncloneable or outdated without a reason.
 *
 * @param problems - Problems that have not been grouped yet. An acknowledged one still explains.
 */
export function addUnservedProblems(facts: ServiceFacts, problems: readonly Problem[]): Problem[] {
  const findUnserved = createUnservedFinder(facts, problems);
  const clusters = facts.evaluation.clusters.filter(({ id }) => facts.clusterIds.includes(id));
  const overdue = new Set<Problem>();
  const added = clusters.flatMap((cluster) =>
    [...cluster.originals.filter(actsAsOriginal), ...cluster.bases].flatMap((source) =>
      findUnserved(cluster, source).flatMap(({ placement, named }) => {
        const note = named.find(({ code, severity }) => code === 'REPLICA_MISSING' && severity === 'INFO');
        if (note && isNeglected(cluster, source, placement)) overdue.add(note);
        const isExplained = named.length > 0 || isExplainedElsewhere(source, placement, problems);
        return isExplained || isChosen(cluster, placement)
          ? []
          : describeUncloneable(cluster, source, placement);
      }),
    ),
  );
  return [...problems.map((problem) => (overdue.has(problem) ? raise(problem) : problem)), ...added];
}

/**
 * Returns whether a pause or an exclusion explains why a node cannot clone a template. An excluded template still counts
 * as required on a node that has it. The exclusion SHARED_STORAGE explains nothing, because that node needs the template.
 */
function isChosen({ isPaused }: ClusterEvaluation, { exclusion }: NodePlacement): boolean {
  return isPaused || (exclusion !== undefined && exclusion.code !== 'SHARED_STORAGE');
}

/** Returns whether a node lacks a copy that no run makes. A failed one has a problem of its own. */
function isNeglected(
  cluster: ClusterEvaluation,
  { vmid, failures }: Source,
  { node }: NodePlacement,
): boolean {
  const hasFailed = failures.some((failure) => failure.node === node);
  return !cluster.isPaused && !hasFailed && isOverdue(cluster, { vmid, node });
}

function raise(note: Problem): Problem {
  const finding = 'Several runs have not changed that';
  const texts = { summary: addSentence(note.summary, finding), message: addSentence(note.message, finding) };
  return { ...note, ...texts, severity: 'WARNING' };
}

/** Returns whether the problem of a channel, or of a template that the node uses instead of a copy, covers it. */
function isExplainedElsewhere(
  source: Source,
  { node, original, exclusion, status }: NodePlacement,
  problems: readonly Problem[],
): boolean {
  const isShared = exclusion?.code === 'SHARED_STORAGE';
  if (isShared && status === 'WAITING') return true;
  const holders = isShared || original ? [source, ...('copies' in source ? source.copies : [])] : [];
  return problems.some(({ clusterId, code, subject, severity, nodes, vmid }) => {
    if (clusterId !== source.clusterId) return false;
    if (code === 'CHANNEL_UNAVAILABLE') return source.versionId !== null && nodes.includes(node);
    if (subject === 'cluster')
      return severity !== 'INFO' && holders.some((row) => nodes.includes(row.node ?? ''));
    return (subject === 'templates' || subject === 'replicas') && holders.some((row) => row.vmid === vmid);
  });
}

function describeUncloneable(cluster: ClusterEvaluation, source: Source, placement: NodePlacement): Problem {
  const { id: clusterId, nodes } = cluster;
  const { vmid } = source;
  const isOwnerOff = nodes.some(({ name, state }) => name === source.node && state !== 'ONLINE');
  const outage = { code: 'SOURCE_UNAVAILABLE', message: `Node ${source.node} is not online` } as const;
  const reason = placement.cloneBlocker ?? (isOwnerOff ? outage : undefined);
  const why = { code: reason?.code ?? null };
  const statement = `${formatTemplate(source)} cannot be cloned on a node that needs it`;
  return createProblem(
    { clusterId, node: placement.node, vmid },
    {
      kind: 'BLOCKED',
      code: 'REPLICA_BLOCKED',
      subject: 'replicas',
      title: 'Template cannot be cloned',
      summary: addCause(statement, why),
      message: addSentence(statement, reason?.message ?? placement.reason ?? undefined),
      remedies: [requireFix(createRunRemedy(clusterId, 'Retry', vmid), why, clusterId)],
    },
  );
}
