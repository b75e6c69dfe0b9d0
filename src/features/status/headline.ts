/** Sums up the status in one sentence, with which both the dashboard and `template-hub status` begin. */
import type { ProblemCode } from '../../domain/problem-codes.ts';
import { needsAction, type Problem } from '../../domain/problem.ts';
import { actsAsOriginal } from '../../domain/template-role.ts';
import { getProxmoxName } from '../../inventory/assigned-name.ts';
import { estimateRunEnd, measureRun, type RunRow, type RunWait } from '../../jobs/index.ts';
import type {
  ClusterEvaluation,
  EvaluatedBase,
  EvaluatedOriginal,
  Evaluation,
  NodePlacement,
} from '../placements/index.ts';
import { isClusterCause } from './causes.ts';

export interface Headline {
  /** `OK` means that nothing is lacking. `INFO` means that something is, but that nobody has to act. */
  readonly state: 'ERROR' | 'WARNING' | 'COPYING' | 'PLANNED' | 'INFO' | 'OK';
  /** One sentence without a final period. It may contain names from Proxmox. */
  readonly text: string;
  /** The progress from 0 to 100, in the state `COPYING`. */
  readonly percent?: number;
  /** When the copies should end, in epoch milliseconds. Only in the state `COPYING`, once there is an estimate. */
  readonly estimatedEndAt?: number;
  /** When the first copy starts, in epoch milliseconds. Only in the state `PLANNED`, if the time is known. */
  readonly startsAt?: number;
}

/** A replication run in the status `RUNNING`, with the reason why it is not progressing, if any. */
type StartedRun = Parameters<typeof estimateRunEnd>[0] &
  Pick<RunRow, 'clusterId'> & { readonly wait: Pick<RunWait, 'reason'> | null };

/** A template that replication copies to other nodes. */
type Source = EvaluatedOriginal | EvaluatedBase;

export interface HeadlineFacts {
  /** Most severe first, as `listProblems` returns them. */
  readonly problems: readonly Problem[];
  readonly clusters: readonly ClusterEvaluation[];
  readonly links?: Evaluation['links'];
  readonly runs: readonly StartedRun[];
  /** The time in epoch milliseconds. */
  readonly now: number;
}

/**
 * Returns the first of these that applies:
 * 1. The worst problem that needs action: `Storage full (pve3)` or `Original deleted (noble)`.
 * 2. The copies in progress: `Copying debian-13 to pve2, pve3`.
 * 3. The planned copies: `debian-13 is waiting to be copied to pve2, pve3`.
 * 4. The inventory, and whatever is lacking: `32 templates on 7 nodes; pve7 is off`. Replicas in their waiting period
 *    take the inventory's place: `noble was deleted; its 2 replicas are kept`.
 */
export function computeHeadline(facts: HeadlineFacts): Headline {
  return (
    describeWorstProblem(facts) ??
    describeCopying(facts) ??
    describePlanned(facts) ??
    describeInventory(facts)
  );
}

function describeWorstProblem({ problems, clusters }: HeadlineFacts): Headline | undefined {
  const worst = problems.find(needsAction);
  if (!worst) return undefined;
  const { severity, code, title, templateName, failedNode, nodes, clusterId } = worst;
  const subject = templateName ?? failedNode ?? (!isClusterCause(code) && formatNodes(nodes));
  const family = /^family (.+)/.exec(worst.subject)?.[1];
  const location = [subject || family, clusters.length > 1 && clusterId].filter(Boolean).join(' in ');
  return {
    state: severity === 'ERROR' ? 'ERROR' : 'WARNING',
    text: location === '' ? title : `${title} (${location})`,
  };
}

/** A run that waits for one of these reasons copies nothing, although it has started. */
const haltReasons: ReadonlySet<RunWait['reason']> = new Set(['PAUSED', 'QUIET_HOURS', 'NO_SERVER']);

function describeCopying({ clusters, links, runs, now }: HeadlineFacts): Headline | undefined {
  const working = runs.filter(({ wait }) => wait === null || !haltReasons.has(wait.reason));
  const busyClusters = clusters.filter(({ id }) => working.some(({ clusterId }) => clusterId === id));
  // A copy whose start is unknown or lies in the future belongs to a later run.
  const copies = busyClusters
    .flatMap((cluster) => listPendingCopies(cluster, links))
    .filter(({ hasStep, startsAt }) => hasStep || (startsAt ?? Infinity) <= now);
  if (copies.length === 0) return undefined;
  const [templates, targets] = [formatTemplates(copies), formatTargets(copies)];
  const text = copies.every(({ isUpdate }) => isUpdate)
    ? `Updating ${templates} on ${targets}`
    : `Copying ${templates} to ${targets}`;
  const copying = working.filter((run) =>
    copies.some(({ original }) => original.clusterId === run.clusterId),
  );
  // Clusters work in parallel, so the slowest run determines the progress.
  const ends = copying.flatMap((run) => estimateRunEnd(run, now) ?? []);
  return {
    state: 'COPYING',
    text,
    percent: Math.min(...copying.map(measureRun)),
    estimatedEndAt: ends.length === copying.length ? Math.max(...ends) : undefined,
  };
}

function describePlanned({ clusters, links }: HeadlineFacts): Headline | undefined {
  const copies = clusters.flatMap((cluster) => listPendingCopies(cluster, links));
  if (copies.length === 0) return undefined;
  const verb = listOriginals(copies).length === 1 ? 'is' : 'are';
  const action = copies.every(({ isUpdate }) => isUpdate) ? 'updated on' : 'copied to';
  const [firstStart] = copies.flatMap(({ startsAt }) => startsAt ?? []).sort((a, b) => a - b);
  return {
    state: 'PLANNED',
    text: `${formatTemplates(copies)} ${verb} waiting to be ${action} ${formatTargets(copies)}`,
    startsAt: firstStart,
  };
}

/** While one of these problems exists, even if it is acknowledged, the inventory describes the past. */
const staleDataCodes: ReadonlySet<ProblemCode> = new Set([
  'SCAN_OVERDUE',
  'SCANS_BEHIND',
  'DATABASE_NOT_WRITABLE',
]);

function describeInventory({ clusters, problems }: HeadlineFacts): Headline {
  const originals = clusters.flatMap((cluster) => cluster.originals.filter(actsAsOriginal));
  const nodes = clusters.flatMap((cluster) => cluster.nodes);
  const offline = nodes.flatMap(({ name, state }) => (state === 'OFFLINE' ? name : []));
  const unknown = nodes.flatMap(({ name, state }) => (state === 'UNKNOWN' ? name : []));
  const inventory =
    originals.length === 0
      ? 'No templates found yet'
      : `${pluralize(originals.length, 'template')} on ${pluralize(nodes.length - offline.length, 'node')}`;
  const exceptions = [
    offline.length > 0 && `${formatNodes(offline)} ${offline.length === 1 ? 'is' : 'are'} off`,
    unknown.length > 0 && `the state of ${formatNodes(unknown)} is unknown`,
    describeUncloneable([...originals, ...clusters.flatMap(({ bases }) => bases)]),
    problems.some(({ code, severity }) => code === 'NEVER_SCANNED' && severity === 'INFO') &&
      'a first scan is under way',
    problems.some(({ kind, subject }) => kind === 'PENDING' && subject === 'link') &&
      'a transfer waits for a later run',
    problems.some(({ code }) => staleDataCodes.has(code)) && 'this may be out of date',
  ].filter((clause) => typeof clause === 'string');
  const isComplete =
    originals.length > 0 &&
    exceptions.length === 0 &&
    problems.every(({ severity, waiting }) => severity === 'INFO' && !waiting);
  return {
    state: isComplete ? 'OK' : 'INFO',
    text: [describeWaiting(problems) ?? inventory, ...exceptions].join('; '),
  };
}

/** Names the deleted templates whose replicas are in their waiting period. */
function describeWaiting(problems: readonly Problem[]): string | undefined {
  const notes = problems.filter(({ waiting, acknowledged }) => waiting && !acknowledged);
  if (notes.length === 0) return undefined;
  const names = [...new Set(notes.map(({ templateName }) => templateName ?? 'A template'))];
  const count = notes.reduce((sum, { waiting }) => sum + (waiting?.replicaCount ?? 0), 0);
  const kept = count === 1 ? 'replica is kept' : `${count} replicas are kept`;
  return names.length === 1
    ? `${names[0]} was deleted; its ${kept}`
    : `${names.length} templates were deleted; their ${kept}`;
}

/** Names the templates that an online node needs but cannot clone, for example because no server is running. */
function describeUncloneable(originals: readonly Source[]): string | undefined {
  const copies = originals.flatMap((original) =>
    original.placements
      .filter(({ required, cloneable, nodeState }) => required && !cloneable && nodeState === 'ONLINE')
      .map((placement) => toCopy(original, placement)),
  );
  if (copies.length === 0) return undefined;
  // Several templates may each be lacking on different nodes.
  const targets = listOriginals(copies).length === 1 ? formatTargets(copies) : 'some nodes';
  return `${formatTemplates(copies)} cannot be cloned on ${targets}`;
}

/** A copy of an original that a node or a linked cluster lacks. */
interface Copy {
  readonly original: Source;
  /** Null for a transfer over a link. */
  readonly node: string | null;
  /** Whether the node already has an outdated replica. */
  readonly isUpdate: boolean;
  /** Whether a run has a step for it. */
  readonly hasStep: boolean;
  /** When the server will start the copy, in epoch milliseconds. Null if that is unknown or a run has the step. */
  readonly startsAt: number | null;
}

function toCopy(original: Source, { node, missingReplica, startsAt }: NodePlacement): Copy {
  const hasStep = missingReplica?.status === 'WAITING' || missingReplica?.status === 'IN_PROGRESS';
  return { original, node, isUpdate: missingReplica?.unusable !== undefined, hasStep, startsAt };
}

/** Lists the copies and transfers that are in a run, or for which the server will start a run by itself. */
function listPendingCopies(
  { id, originals, bases }: ClusterEvaluation,
  links: Evaluation['links'] = [],
): Copy[] {
  const outgoing = links.flatMap(({ fromId, transfers = [] }) => (fromId === id ? transfers : []));
  const planned = new Map(outgoing.map((work) => [work.vmid, work]));
  const ofOriginals = originals.filter(actsAsOriginal).flatMap((original) => {
    const replicas = listPendingPlacements(original);
    const hasStep = original.transfersTo.length > 0;
    const due = planned.get(original.vmid);
    const transfer = { original, node: null, isUpdate: false, hasStep, startsAt: due?.startsAt ?? null };
    return hasStep || due ? [...replicas, transfer] : replicas;
  });
  return [...ofOriginals, ...bases.flatMap(listPendingPlacements)];
}

function listPendingPlacements(source: Source): Copy[] {
  return source.placements
    .filter(({ status, isImminent }) => isImminent || status === 'WAITING')
    .map((placement) => toCopy(source, placement));
}

function listOriginals(copies: readonly Copy[]): Source[] {
  return [...new Set(copies.map(({ original }) => original))];
}

function formatTemplates(copies: readonly Copy[]): string {
  const originals = listOriginals(copies);
  const [first] = originals;
  return first && originals.length === 1 ? getProxmoxName(first) : pluralize(originals.length, 'template');
}

/** Names the nodes of some copies. A link's target is not named, because the reader may have no access to it. */
function formatTargets(copies: readonly Copy[]): string {
  // Nodes in different clusters can have the same name.
  const nodes = new Map(copies.map(({ original, node }) => [`${original.clusterId} ${node}`, node]));
  const names = [...nodes.values()].filter((node) => node !== null);
  const usesLink = copies.some(({ node }) => node === null);
  return [formatNodes(names), usesLink && 'linked clusters'].filter(Boolean).join(' and ');
}

const maxListedNodes = 3;

/** Returns `pve2, pve3`, or a count such as `7 nodes` if the list would be long or would repeat a name. */
function formatNodes(names: readonly string[]): string {
  const isReadable = names.length <= maxListedNodes && new Set(names).size === names.length;
  return isReadable ? names.toSorted().join(', ') : pluralize(names.length, 'node');
}

function pluralize(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
