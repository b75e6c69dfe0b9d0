import type { ProblemRecord } from '../../../prisma/types.ts';
import { needsAction, type Problem } from '../../domain/problem.ts';
import { endSentence } from '../../domain/sentence.ts';
import type { Clock } from '../../lib/clock.ts';
import { compareStrings } from '../../lib/compare.ts';
import { inTurns } from '../../lib/concurrency.ts';
import type { Store } from '../../store/store.ts';
import { readEvaluation, type Evaluation } from '../placements/index.ts';
import { reviewRemedies } from './advice.ts';
import { aliasTopic } from './aliases.ts';
import { buildTopic } from './builds.ts';
import { attributeToCauses, groupProblems, omitFutileRuns, omitSupersededDrift } from './causes.ts';
import { addChannelProblems } from './channels.ts';
import { readExpiryProblems } from './expiry.ts';
import { addRetries } from './failures.ts';
import { readForeignHosts } from './hosts.ts';
import { readHubProblems } from './hub.ts';
import { readLinkNameProblems } from './link-names.ts';
import { addMissingSpace } from './missing-space.ts';
import { operationTopic } from './operations.ts';
import { placementTopic } from './placements.ts';
import type { Topic } from './problem.ts';
import { describeUnconfirmedPromotions } from './promotions.ts';
import { rebuildTopic } from './rebuilds.ts';
import { readScanFindings } from './scan-findings.ts';
import { readStalledRuns } from './stalls.ts';
import { listReplicasElsewhere, listStorageProblems } from './storages.ts';
import { addTemplateNames } from './template-names.ts';
import { templateTopic } from './templates.ts';
import { listLinkProblems } from './transfers.ts';
import { isAcknowledged, severityRanks } from './transitions.ts';
import { addUnservedProblems } from './unserved.ts';
import { readVolumeProblems } from './volumes.ts';

const topics: readonly Topic[] = [
  placementTopic,
  aliasTopic,
  templateTopic,
  rebuildTopic,
  buildTopic,
  operationTopic,
  {
    sources: [readHubProblems, readForeignHosts, readExpiryProblems, readVolumeProblems, readStalledRuns],
  },
];
const rules = topics.flatMap((topic) => topic.rules ?? []);
const sources = topics.flatMap((topic) => topic.sources ?? []);

/**
 * Lists the problems of the configured clusters in the store's access scope, most severe first.
 *
 * @param clusterId - Omits the problems of other clusters, unless they concern a link from this one.
 */
export async function listProblems(
  store: Store,
  clock: Pick<Clock, 'now'>,
  clusterId?: string,
): Promise<Problem[]> {
  return (await readStatus(store, clock, clusterId)).problems;
}

/** The problems, and the evaluation from which they were derived. */
export interface Status {
  readonly problems: Problem[];
  readonly evaluation: Evaluation;
}

/** A server whose templates change all the time must still answer. */
const maxReadings = 3;

/**
 * Like `listProblems`, but also returns the evaluation.
 *
 * The status takes many queries. If a template changes between two of them, they can show a problem that neither state
 * has, such as an outdated copy without its planned update. A warning from such a reading is therefore read again.
 */
export async function readStatus(
  store: Store,
  clock: Pick<Clock, 'now'>,
  clusterId?: string,
): Promise<Status> {
  const { changes } = store;
  for (let reading = 1; ; reading += 1) {
    const cursor = await changes.findEnd();
    const evaluation = await readEvaluation({ store, clock });
    const problems = await readProblems({ store, clock }, evaluation, clusterId);
    const isDoubtful = problems.some(needsAction) && (await haveTemplatesChanged(changes, cursor));
    if (!isDoubtful || reading === maxReadings) return { problems, evaluation };
  }
}

async function haveTemplatesChanged(changes: Store['changes'], after: string): Promise<boolean> {
  const until = await changes.findEnd(after);
  if (until === after) return false;
  const entries = await changes.read({ after, until, limit: 1000 });
  return entries?.some(({ kind }) => kind === 'Template' || kind === 'Family') ?? true;
}

async function readProblems(
  { store, clock }: { store: Store; clock: Pick<Clock, 'now'> },
  evaluation: Evaluation,
  clusterId: string | undefined,
): Promise<Problem[]> {
  const { prisma, scope } = store;
  const configured = (
    await prisma.cluster.findMany({ where: { configured: true }, select: { id: true } })
  ).map(({ id }) => id);
  const clusterIds = configured.filter((id) => id === (clusterId ?? id));
  if (clusterIds.length === 0) {
    const own = await Promise.all([readHubProblems(store, [], clock), readExpiryProblems(store, [], clock)]);
    return addStates(store, own.flat(), clock.now());
  }
  const [scanFindings, moves, ...recorded] = await Promise.all([
    readScanFindings(store, configured, clock),
    prisma.channelMove.findMany({
      select: { familyId: true, channel: true, toVersion: true },
      orderBy: { id: 'asc' },
    }),
    ...sources.map((read) => read(store, clusterIds, clock)),
  ]);
  const findings = [...scanFindings, ...evaluation.clusters.flatMap(listStorageProblems)];
  const clusters = evaluation.clusters.filter(({ id }) => clusterIds.includes(id));
  const replicating = await readReplicatingClusters(store, configured);
  const derived: Problem[][] = [];
  for await (const cluster of inTurns(clusters))
    derived.push([
      ...rules.flatMap((list) => list(cluster)),
      ...listReplicasElsewhere(cluster),
      ...listLinkProblems(cluster, evaluation, findings),
    ]);
  const facts = { evaluation, clusterIds, moves, isRestricted: Boolean(scope?.clusters), replicating };
  const specific = addChannelProblems(facts, [
    ...findings.filter((finding) => clusterIds.includes(finding.clusterId ?? '')),
    ...derived.flat(),
    ...describeUnconfirmedPromotions(clusters.flatMap(({ unconfirmed }) => unconfirmed)),
    ...recorded.flat(),
  ]);
  const all = [
    ...addUnservedProblems(facts, specific),
    ...(await readLinkNameProblems(prisma, facts, specific)),
  ];
  const causes = attributeToCauses(
    omitFutileRuns(omitSupersededDrift(addRetries(all, clusters, clock.now()))),
  );
  const named = await addTemplateNames(store, evaluation, causes);
  const grouped = groupProblems(named.sort(compareProblems));
  const advised = await reviewRemedies(prisma, await addMissingSpace(prisma, grouped, evaluation, all));
  return addStates(store, advised, clock.now());
}

/** Returns the IDs of the clusters that are not paused and have a queued or running replication run. */
async function readReplicatingClusters({ prisma }: Store, clusterIds: string[]): Promise<Set<string>> {
  const runs = await prisma.replicationRun.findMany({
    where: {
      clusterId: { in: clusterIds },
      kind: 'REPLICATION',
      status: { in: ['QUEUED', 'RUNNING'] },
      cluster: { paused: false },
    },
    select: { clusterId: true },
  });
  return new Set(runs.map(({ clusterId }) => clusterId));
}

async function addStates({ prisma }: Store, problems: readonly Problem[], now: number): Promise<Problem[]> {
  const records = new Map((await prisma.problemRecord.findMany()).map((row) => [row.key, row]));
  return problems
    .map((problem) => addState(endSentences(problem), records.get(problem.key), now))
    .sort((a, b) => severityRanks[a.severity] - severityRanks[b.severity]);
}

function endSentences({ summary, message, remedies, ...problem }: Problem): Problem {
  return {
    ...problem,
    summary: endSentence(summary),
    message: endSentence(message),
    remedies: remedies.map((remedy) =>
      remedy.caution ? { ...remedy, caution: endSentence(remedy.caution) } : remedy,
    ),
  };
}

function addState(found: Problem, record: ProblemRecord | undefined, now: number): Problem {
  if (record === undefined) return found;
  const { since, cleared, acknowledgedUntil } = record;
  const hasLasted = !cleared && now - since.getTime() >= (found.warnsAfterMs ?? Infinity);
  const problem: Problem = hasLasted ? { ...found, severity: 'WARNING' } : found;
  const acknowledged = isAcknowledged(problem, record, now);
  return { ...problem, since, acknowledged, ...(acknowledged && { acknowledgedUntil }) };
}

/**
 * Returns whether another problem may have the cause. A family's warning only refers to its details, and an outdated
 * copy stays so only while something blocks its repair.
 */
function isUnspecific({ code }: Problem): boolean {
  return code === 'FAMILY_WARNING' || code === 'OUTDATED';
}

/** The first problem becomes the headline: the most severe one, and among equals, one that says what is wrong. */
function compareProblems(a: Problem, b: Problem): number {
  return (
    severityRanks[a.severity] - severityRanks[b.severity] ||
    Number(isUnspecific(a)) - Number(isUnspecific(b)) ||
    compareStrings(a.clusterId ?? '', b.clusterId ?? '') ||
    (a.vmid ?? 0) - (b.vmid ?? 0) ||
    compareStrings(a.message, b.message)
  );
}
