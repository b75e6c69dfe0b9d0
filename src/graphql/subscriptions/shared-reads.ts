import { LRUCache } from 'lru-cache';
import { isUnchanged, type TableVersions } from '../../store/revision.ts';
import type { Store } from '../../store/store.ts';
import { lockEventTables, readLatestChangeId } from '../../webhooks/fan-out.ts';

/** Keys whose values are known at the same time. */
const maxCachedReads = 1_000;

/** What was read, or is being read. */
export interface SharedRead<Value> {
  /** As of when it is true at least. */
  readonly versions: TableVersions;
  readonly value: Promise<Value>;
}

/**
 * Reads once for all who ask for a key, until one of these tables is written. Who ask in the same turn of the event loop share a
 * read in any case: a busy process does not know for a while what others have written. So it may be older than the present
 * moment: who wants to know of later writes compares with its own versions. What failed is read anew.
 */
export function shareReads<Key extends string | number, Value>(
  { revision }: Pick<Store, 'revision'>,
  tables: readonly string[],
  read: (key: Key) => Promise<Value>,
): (key: Key) => SharedRead<Value> {
  const latest = new LRUCache<Key, SharedRead<Value>>({ max: maxCachedReads });
  /** What was begun in this turn of the event loop. */
  const begun = new WeakSet<SharedRead<Value>>();
  return (key) => {
    // Before the statement: what is written meanwhile makes it old at once.
    const versions = revision.current();
    const known = latest.get(key);
    if (known && (begun.has(known) || isUnchanged(tables, known.versions, versions))) return known;
    const reading = { versions, value: read(key) };
    latest.set(key, reading);
    begun.add(reading);
    setImmediate(() => begun.delete(reading));
    reading.value.catch(() => latest.delete(key));
    return reading;
  };
}

/** What the state of a run depends on. */
export const runTables = ['replication_runs', 'replication_steps'];

/** A run at a moment, told by a text that is another whenever the run or one of its steps changed. */
export interface RunState {
  readonly fingerprint: string;
  /** No further state will come: it is finished, or not there. */
  readonly final: boolean;
}

/** The states of runs, read once for all who watch the same run. */
export interface RunStates {
  /** Without a change of `runTables` no run has another state. */
  readonly revision: Store['revision'];
  read(runId: number): SharedRead<RunState>;
}

/** Makes the states that the subscriptions of a server share. */
export function createRunStates(store: Store): RunStates {
  return {
    revision: store.revision,
    read: shareReads(store, runTables, (runId: number) => readState(store, runId)),
  };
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

/** JSON knows no big integers. */
function writeBigInt(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}

/** How far the changes of templates may be told. */
export interface CommittedChanges {
  /** Id of the newest change that none with a lower one can follow any more; found once for all who watch. */
  findLast(): SharedRead<number>;
}

/** Makes what the subscriptions of a server share. */
export function createCommittedChanges(store: Store): CommittedChanges {
  const read = shareReads(store, ['template_changes'], () => findLast(store));
  return { findLast: () => read('last') };
}

async function findLast({ prisma, provider, transaction }: Store): Promise<number> {
  if (provider === 'sqlite') return readLatestChangeId(prisma);
  return transaction(async (database) => {
    await lockEventTables(database, provider);
    return readLatestChangeId(database);
  });
}
