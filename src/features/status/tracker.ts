import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { ProblemRecord } from '../../../prisma/types.ts';
import { parseProblemCode } from '../../domain/problem-codes.ts';
import type { Problem } from '../../domain/problem.ts';
import { isWaitingUntil, type Clock } from '../../lib/clock.ts';
import { createWakeSignal, type PassRunner } from '../../lib/concurrency.ts';
import { scanTimeColumns } from '../../store/clusters.ts';
import { isUnchanged, type TableVersions } from '../../store/revision.ts';
import type { Store } from '../../store/store.ts';
import { createChangeDetector } from '../families/index.ts';
import { readEvaluation } from '../placements/index.ts';
import { describeResolution, type Resolution } from './resolutions.ts';
import { listProblems } from './summary.ts';
import {
  createRecord,
  decideTransition,
  isConsequence,
  listNodes,
  type Transition,
  type ClusterActivity,
} from './transitions.ts';

/** The maximum time between updates, so that problems that depend on the time or on usage are noticed. */
const maxIdleMs = 5 * 60_000;

/** Tables that are written all the time. Clusters and templates are checked separately, and the rest can wait for `maxIdleMs`. */
const busyModels = /^(Cluster|Template|Lease|Server|ApiToken|AuditEvent|HubEvent|Webhook.*)$/;

interface TrackerOptions {
  readonly store: Store;
  readonly clock: Clock;
  /** Resolves when the data that problems are derived from is consistent. */
  readonly settled: () => Promise<void>;
}

/** Calls `trackProblems` after each trigger and whenever a delay ends. While no data changes, a trigger costs only a few queries. */
export function createProblemTracker(
  { store, clock, settled }: TrackerOptions,
  attempt: PassRunner = (work) => work(),
) {
  const wakeSignal = createWakeSignal(clock);
  const tables = [...store.tables.values()].flatMap(({ model, name }) =>
    busyModels.test(model) ? [] : name,
  );
  let last: { versions: TableVersions; clusters: unknown } | undefined;
  let dueAt = 0;
  const haveTemplatesChanged = createChangeDetector({ store, clock });
  const update = async () => {
    await settled();
    const versions = store.revision.current();
    const clusters = await store.prisma.cluster.findMany({ omit: scanTimeColumns });
    const isSame =
      last && isUnchanged(tables, last.versions, versions) && isDeepStrictEqual(last.clusters, clusters);
    if (!(await haveTemplatesChanged()) && isSame && isWaitingUntil(new Date(dueAt), clock.now(), maxIdleMs))
      return;
    dueAt = Math.min(await trackProblems(store, clock), clock.now() + maxIdleMs);
    last = { versions, clusters };
  };
  return {
    trigger: wakeSignal.notify,
    /** Tracks problems until `signal` aborts. */
    run: async (signal: AbortSignal): Promise<void> => {
      while (!signal.aborted) {
        await attempt(() =>
          update().catch((error: unknown) => {
            [last, dueAt] = [undefined, clock.now() + maxIdleMs];
            throw error;
          }),
        );
        await wakeSignal.wait(Math.max(0, dueAt - clock.now()), signal).catch((error: unknown) => {
          if (!signal.aborted) throw error;
        });
      }
    },
  };
}

/**
 * Records which problems have started and ended, and creates their events. Writes nothing if nothing changed, and
 * may run on several servers at once.
 *
 * @returns When the next delay, waiting period or acknowledgement ends, in epoch milliseconds, or Infinity.
 */
export async function trackProblems(store: Store, clock: Pick<Clock, 'now'>): Promise<number> {
  // The records are read first, so that a write based on an outdated list fails its condition.
  const stored = new Map((await store.prisma.problemRecord.findMany()).map((row) => [row.key, row]));
  const before = await readClusterActivity(store);
  const listed = await listProblems(store, clock);
  const problems = new Map(listed.map((problem) => [problem.key, problem]));
  // A run that started or finished in the meantime has left the list inconsistent.
  if (!isDeepStrictEqual(before, await readClusterActivity(store))) return clock.now() + 1000;
  const now = clock.now();
  const added = listed.flatMap((problem) =>
    stored.has(problem.key) ? [] : createRecord(problem, new Date(now)),
  );
  const transitions = [...stored.values(), ...added].map((record) => {
    const { isUnreachable = false, isBusy = false, offlineNodes = [] } = before.get(record.clusterId) ?? {};
    const problem = problems.get(record.key);
    const isAvailability = parseDetails(record).subject === 'cluster';
    const next = decideTransition(record, problem, {
      now,
      isUnreachable,
      isAvailability,
      // Neither a run nor an outage can hide that a cluster or node is unavailable.
      isBusy: isBusy && !isAvailability,
      offlineNodes: isAvailability ? [] : offlineNodes,
      isCovered: problem && problem.severity !== 'INFO' && isConsequence(problem, listed),
    });
    return { ...next, previous: stored.get(record.key) };
  });
  for (const transition of transitions) {
    const { record, previous, event } = transition;
    if (isDeepStrictEqual(record, previous)) continue;
    const ended = event === 'PROBLEM_RESOLVED' ? previous : undefined;
    const resolution = ended && (await readResolution(store, clock, ended, listed));
    await write(store, transition, new Date(now), resolution);
  }
  const firstWarningAt = Math.min(...listed.flatMap(({ waiting }) => waiting?.until ?? []));
  return transitions
    .flatMap(({ record }) => [record?.announceAt, record?.acknowledgedUntil])
    .reduce(
      (next, time) => (time && time.getTime() > now ? Math.min(next, time.getTime()) : next),
      firstWarningAt,
    );
}

async function readClusterActivity({ prisma }: Store): Promise<Map<string | null, ClusterActivity>> {
  const clusters = await prisma.cluster.findMany({
    where: { configured: true },
    select: {
      id: true,
      status: true,
      paused: true,
      nodes: { where: { state: { not: 'ONLINE' } }, select: { name: true }, orderBy: { name: 'asc' } },
      runs: { where: { status: { in: ['QUEUED', 'RUNNING'] } }, select: { id: true } },
    },
  });
  return new Map(
    clusters.map(({ id, status, paused, nodes, runs }) => [
      id,
      {
        isUnreachable: status === 'UNREACHABLE',
        isBusy: runs.length > 0 && !paused,
        offlineNodes: nodes.map(({ name }) => name),
      },
    ]),
  );
}

async function readResolution(
  store: Store,
  clock: Pick<Clock, 'now'>,
  record: ProblemRecord,
  problems: readonly Problem[],
): Promise<Resolution> {
  const details = parseDetails(record);
  const ended = { ...record, ...details, code: parseProblemCode(details.code), nodes: listNodes(record) };
  const clusterId = ended.clusterId ?? '';
  const { clusters, families } = await readEvaluation({ store, clock });
  const address = { clusterId, vmid: ended.vmid ?? 0 };
  const template = await store.prisma.template.findFirst({
    where: { ...address, state: { not: 'MISSING' } },
  });
  // The name of a removed copy remains only in the history.
  const lastChange = await store.prisma.templateChange.findFirst({ where: address, orderBy: { id: 'desc' } });
  const configured = await store.prisma.cluster.findUnique({
    where: { id: clusterId, configured: true },
    select: { id: true, storages: true },
  });
  return describeResolution(ended, {
    problems,
    cluster: clusters.find(({ id }) => id === configured?.id),
    storages: configured?.storages ?? [],
    families: families.flatMap(({ name, dormant }) => (dormant ? [] : name)),
    hasTemplate: template !== null,
    templateName: template?.proxmoxName ?? lastChange?.name,
  });
}

/** Applies a transition together with its event, unless another server or a user has changed the record. */
async function write(
  store: Store,
  { previous, record, event }: Transition & { previous: ProblemRecord | undefined },
  at: Date,
  resolution: Resolution | undefined,
): Promise<void> {
  await store.transaction(async ({ problemRecord, hubEvent }) => {
    if (previous === undefined) {
      // Updating the key makes this one atomic statement that leaves an existing record unchanged.
      if (record)
        await problemRecord.upsert({
          where: { key: record.key },
          create: record,
          update: { key: record.key },
        });
      return;
    }
    const { count } = await (record
      ? problemRecord.updateMany({ where: previous, data: record })
      : problemRecord.deleteMany({ where: previous }));
    if (count === 0 || event === undefined) return;
    const subject = event === 'PROBLEM_OPENED' && record ? record : previous;
    const { key, clusterId, severity, since } = subject;
    const { code, message, ...details } = { ...parseDetails(subject), ...resolution };
    const problem = JSON.stringify({ key, severity, since, nodes: listNodes(subject), ...details });
    await hubEvent.create({ data: { at, kind: event, clusterId, code, message, problem } });
  });
}

const detailsSchema = z.looseObject({
  kind: z.string(),
  code: z.string(),
  subject: z.string(),
  vmid: z.number().nullable(),
  message: z.string(),
});

function parseDetails({ details }: ProblemRecord) {
  return detailsSchema.parse(JSON.parse(details));
}
