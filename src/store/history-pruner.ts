import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { raw, sqltag as sql } from '@prisma/client/runtime/client';
import type { Prisma } from '../../prisma/types.ts';
import { sleepUnlessAborted, type Clock } from '../lib/clock.ts';
import { chunk } from './chunk.ts';
import type { Database } from './database.ts';
import type { Store } from './store.ts';

/** How long history records are kept, in milliseconds. A value of 0 keeps the records forever. */
export interface HistoryRetention {
  /** The retention period for finished runs (including their steps) and for template changes. */
  readonly historyMs: number;
  readonly auditMs: number;
}

export interface HistoryPrunerOptions extends HistoryRetention {
  readonly store: Pick<Store, 'prisma'>;
  readonly clock: Clock;
  readonly logger: { warn(fields: object, message: string): void };
}

/** Deletes expired history records at startup and then hourly. Safe to run on several servers at once. */
export interface HistoryPruner {
  start(): void;
  /** Stops pruning. Resolves once the current batch of deletions has finished. */
  stop(): Promise<void>;
}

const intervalMs = 3_600_000;

/** Creates a history pruner. If pruning fails, the error is logged and pruning is retried hourly. */
export function createHistoryPruner({
  store,
  clock,
  logger,
  ...retention
}: HistoryPrunerOptions): HistoryPruner {
  const stopping = new AbortController();
  const { signal } = stopping;
  let running: Promise<void> | undefined;
  const run = async () => {
    while (!signal.aborted) {
      await pruneHistory(store.prisma, { ...retention, now: clock.now(), signal }).catch((error: unknown) => {
        if (!signal.aborted) logger.warn({ err: error }, 'Failed to prune history; retrying in an hour');
      });
      await sleepUnlessAborted(clock, intervalMs, signal);
    }
  };
  return {
    start: () => {
      if (retention.historyMs > 0 || retention.auditMs > 0) running ??= run();
    },
    stop: async () => {
      stopping.abort();
      await running;
    },
  };
}

/** Deletes rows that have expired at `now` (epoch milliseconds) and are no longer needed. */
export async function pruneHistory(
  database: Database,
  { historyMs, auditMs, now, signal }: HistoryRetention & { now: number; signal?: AbortSignal },
): Promise<void> {
  if (auditMs > 0) await database.auditEvent.deleteMany({ where: { at: { lt: new Date(now - auditMs) } } });
  if (historyMs === 0) return;
  const cutoff = new Date(now - historyMs);
  // Short statements with pauses between them let the server handle requests meanwhile.
  const pause = () => yieldToEventLoop(undefined, { signal });
  for (const cluster of await database.cluster.findMany({ select: { id: true } })) {
    await pause();
    for (const ids of chunk(await findPrunableRuns(database, cluster.id, cutoff))) {
      // Steps are deleted with their run.
      await database.replicationRun.deleteMany({ where: { id: { in: ids } } });
      await pause();
    }
  }
  while ((await pruneChangeBatch(database, cutoff)) > 0) await pause();
  await pruneChangeFeed(database);
}

const stepFields = {
  id: true,
  runId: true,
  kind: true,
  phase: true,
  clusterId: true,
  vmid: true,
  remoteClusterId: true,
  remoteVmid: true,
  sourceVmid: true,
  targetNode: true,
  rejectedAt: true,
} as const;
type Step = Prisma.ReplicationStepGetPayload<{ select: typeof stepFields }>;

async function findPrunableRuns(database: Database, clusterId: string, cutoff: Date): Promise<number[]> {
  const expired = await database.replicationRun.findMany({
    where: {
      clusterId,
      status: 'FINISHED',
      finishedAt: { lt: cutoff },
      steps: { none: { hasLeftVolumes: true } },
      // A class derives its state and the ownership of its guests from its runs.
      OR: [{ classId: null }, { class: { state: 'DELETED', leftoverGuests: { none: {} } } }],
    },
    select: { id: true },
    orderBy: { id: 'asc' },
  });
  if (expired.length === 0) return [];
  const steps = await database.replicationStep.findMany({
    where: { clusterId },
    select: stepFields,
    // A retried step keeps its ID but moves to a later run.
    orderBy: [{ runId: 'asc' }, { id: 'asc' }],
  });
  const clusterIds = new Set([clusterId, ...steps.flatMap((step) => step.remoteClusterId ?? [])]);
  const guests = await readRecordedGuests(database, [...clusterIds]);
  const needed = new Set(selectNeededSteps(steps, guests).map(({ runId }) => runId));
  // Keep the latest replication run and the latest build run of each family, because schedules count from them.
  const latest = await database.replicationRun.groupBy({
    by: ['family'],
    where: { clusterId, OR: [{ kind: 'REPLICATION' }, { family: { not: null } }] },
    _max: { id: true },
  });
  return expired
    .map(({ id }) => id)
    .filter((id) => !needed.has(id) && !latest.some(({ _max }) => _max.id === id));
}

/** Returns the keys of all recorded guests, including templates that are currently missing from Proxmox. */
async function readRecordedGuests(database: Database, clusterIds: string[]): Promise<Set<string>> {
  const query = {
    where: { clusterId: { in: clusterIds } },
    select: { clusterId: true, vmid: true },
  } as const;
  const guests = await Promise.all([
    database.template.findMany(query),
    database.classMachine.findMany(query),
    database.leftoverGuest.findMany(query),
  ]);
  return new Set(
    guests.flat().flatMap(({ clusterId, vmid }) => (vmid === null ? [] : guestKey(clusterId, vmid))),
  );
}

/** Selects the replication steps that must not be pruned. `steps` must be ordered oldest first. */
function selectNeededSteps(steps: readonly Step[], guests: ReadonlySet<string>): Step[] {
  // The latest step that created a guest proves that Template Hub owns it. The latest removal step shows that
  // ownership has ended or, if the step failed, that the removal is still pending.
  const ownership = Map.groupBy(
    steps.filter((step) => guests.has(targetKey(step))),
    (step) => `${targetKey(step)}/${step.kind}/${step.phase}`,
  );
  // The latest attempt at work that has failed holds the count of failures, or shows that the failures have ended.
  const attempts = Map.groupBy(
    steps.filter((step) => step.kind !== 'REMOVE' && guests.has(guestKey(step.clusterId, step.sourceVmid))),
    (step) => `${step.kind}/${step.sourceVmid}/${step.remoteClusterId ?? step.targetNode}`,
  );
  const failures = [...attempts.values()]
    .filter((group) => group.some(hasFailed))
    .map((group) => group.toSorted((a, b) => a.id - b.id));
  const latest = [...ownership.values(), ...failures].flatMap((group) => group.slice(-1));
  return [...steps.filter(hasPendingWork), ...latest];
}

function hasPendingWork({ kind, phase, vmid }: Step): boolean {
  // A failed creation keeps its VMID until the incomplete guest has been cleaned up.
  if (phase === 'FAILED' || phase === 'CANCELLED') return kind !== 'REMOVE' && vmid !== null;
  return phase !== 'DONE';
}

function hasFailed({ phase, rejectedAt }: Step): boolean {
  return phase === 'FAILED' || rejectedAt !== null;
}

/** Identifies the guest that a step creates or removes. */
function targetKey({ clusterId, vmid, remoteClusterId, remoteVmid }: Step): string {
  return remoteClusterId === null ? guestKey(clusterId, vmid) : guestKey(remoteClusterId, remoteVmid);
}

function guestKey(clusterId: string | null, vmid: number | null): string {
  return `${clusterId}/${vmid}`;
}

/** Deletes a batch of expired template changes and returns the number of deleted rows. */
async function pruneChangeBatch(database: Database, cutoff: Date): Promise<number> {
  // Webhooks and subscriptions use the newest ID as their cursor, and `db copy` restarts the sequence from it.
  const newest = await database.templateChange.aggregate({ _max: { id: true } });
  // Cursors are read before deliveries: a change that is queued in between is then covered by both.
  const queued = await database.webhook.aggregate({ where: { active: true }, _min: { cursor: true } });
  const undelivered = await database.webhookDelivery.aggregate({
    where: { deliveredAt: null, changeId: { gt: 0 } },
    _min: { changeId: true },
  });
  const firstNeeded = Math.min(
    newest._max.id ?? 0,
    (queued._min.cursor ?? Infinity) + 1,
    undelivered._min.changeId ?? Infinity,
  );
  const changes = await database.templateChange.findMany({
    // Keep the changes from which the metrics calculate how long a replica has been outdated.
    where: {
      id: { lt: firstNeeded },
      at: { lt: cutoff },
      NOT: { kind: 'OUTDATED', template: { state: 'OUTDATED' } },
    },
    select: { id: true },
    take: 500,
  });
  if (changes.length > 0)
    await database.templateChange.deleteMany({ where: { id: { in: changes.map(({ id }) => id) } } });
  return changes.length;
}

const historyTables = {
  ReplicationRun: 'replication_runs',
  ReplicationStep: 'replication_steps',
  RunState: 'replication_runs',
  StepState: 'replication_steps',
  TemplateChange: 'template_changes',
};

/**
 * Deletes the change feed entries of pruned rows. Keeps the newest entry, because the next feed position is
 * calculated from it.
 */
async function pruneChangeFeed(database: Database): Promise<void> {
  for (const [kind, table] of Object.entries(historyTables)) {
    // CASE keeps PostgreSQL from casting the non-numeric keys of other kinds.
    await database.$executeRaw(sql`DELETE FROM changed_rows WHERE kind = ${kind}
      AND position < (SELECT position FROM changed_rows ORDER BY position DESC LIMIT 1)
      AND NOT EXISTS (SELECT 1 FROM ${raw(table)}
        WHERE id = CASE WHEN changed_rows.kind = ${kind} THEN CAST(row_key AS INTEGER) END)`);
  }
}
