import { LRUCache } from 'lru-cache';
import { isUnchanged, type Revision, type TableVersions } from '../../store/revision.ts';
import type { Store } from '../../store/store.ts';
import { lockEventTables, readLatestChangeId } from '../../webhooks/fan-out.ts';

const maxCachedReads = 1_000;

/** A database query, pending or completed, whose result is shared between subscribers. */
export interface SharedRead<Value> {
  /** The table versions captured before the read started. */
  readonly versions: TableVersions;
  readonly value: Promise<Value>;
}

/**
 * Lets callers with the same key share one database read until one of the tables changes. Failed reads are
 * not cached.
 *
 * Calls in the same event loop tick always share a read, because a busy process is slow to notice writes by
 * other processes. The value may therefore be stale; use its `versions` to detect later writes.
 */
export function shareReads<Key extends string | number, Value>(
  { revision }: { readonly revision: Pick<Revision, 'current'> },
  tables: readonly string[],
  read: (key: Key) => Promise<Value>,
): (key: Key) => SharedRead<Value> {
  const latest = new LRUCache<Key, SharedRead<Value>>({ max: maxCachedReads });
  /** Reads started in the current event loop tick. */
  const startedThisTick = new WeakSet<SharedRead<Value>>();
  return (key) => {
    // Capture the versions before querying, so that a concurrent write invalidates the entry.
    const versions = revision.current();
    const cached = latest.get(key);
    if (cached && (startedThisTick.has(cached) || isUnchanged(tables, cached.versions, versions)))
      return cached;
    const entry = { versions, value: read(key) };
    latest.set(key, entry);
    startedThisTick.add(entry);
    setImmediate(() => startedThisTick.delete(entry));
    entry.value.catch(() => latest.delete(key));
    return entry;
  };
}

/** The tables that determine the state of a run. */
export const runTables = ['replication_runs', 'replication_steps'];

/** A snapshot of a run. The fingerprint changes whenever the run or one of its steps changes. */
export interface RunState {
  readonly fingerprint: string;
  /** Whether no more updates will follow, because the run has finished or does not exist. */
  readonly final: boolean;
}

/** Shares run state queries among all subscribers to a run. */
export function shareRunStates(store: Store): (runId: number) => SharedRead<RunState> {
  return shareReads(store, runTables, (runId: number) => readState(store, runId));
}

async function readState({ prisma }: Store, runId: number): Promise<RunState> {
  const run = await prisma.replicationRun.findUnique({ where: { id: runId } });
  if (!run) return { fingerprint: 'none', final: true };
  const steps = await prisma.replicationStep.aggregate({
    where: { runId },
    _max: { updatedAt: true },
    _sum: { bytesDone: true },
  });
  const { updatedAt, status, outcome, stepsDone, stepsFailed } = run;
  const fingerprint = JSON.stringify(
    [updatedAt, status, outcome, stepsDone, stepsFailed, steps._max, steps._sum],
    writeBigInt,
  );
  return { fingerprint, final: status === 'FINISHED' };
}

function writeBigInt(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}

/**
 * Shares the query for the highest change ID below which no change is still uncommitted. A subscriber can
 * read up to this ID without skipping a change.
 */
export function shareLastChange(store: Store): () => SharedRead<number> {
  const read = shareReads(store, ['template_changes'], () => findLast(store));
  return () => read('last');
}

async function findLast({ prisma, provider, transaction }: Store): Promise<number> {
  if (provider === 'sqlite') return readLatestChangeId(prisma);
  return transaction(async (database) => {
    await lockEventTables(database, provider);
    return readLatestChangeId(database);
  });
}
