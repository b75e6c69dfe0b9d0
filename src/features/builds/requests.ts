/** Queues BUILD runs, on request and on each source's schedule. */
import { z } from 'zod';
import { announceRuns, getCluster, type RunRow, type RunTrigger } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';
import { readSpecsWithSource, type ImageSource } from '../families/index.ts';
import { computeRetryDelay, findNextRunTime } from '../placements/index.ts';
import { readPolicy, type ReplicationRuntime } from '../replication/index.ts';
import { assessFailures, readBuildFailures } from './failures.ts';
import { findLostVersion } from './history.ts';
import { hashSettings } from './recipe.ts';

const requestSchema = z.object({
  /** The hash of the source when the run was queued. A changed source is checked again immediately. */
  sourceHash: z.string().optional(),
  force: z.boolean().default(false),
  retry: z.boolean().default(false),
  isAdmin: z.boolean().optional(),
  /** The version in use that was lost when the run was queued, and how many others were lost just before it. */
  lost: z.object({ version: z.string(), repetitions: z.int() }).optional(),
});

/** Parses the `request` column of a BUILD run. */
export function parseBuildRequest({ request }: Pick<RunRow, 'request'>): z.output<typeof requestSchema> {
  return requestSchema.parse(JSON.parse(request));
}

export interface BuildRequest {
  readonly family: string;
  readonly source: ImageSource;
  readonly trigger: RunTrigger;
  readonly force?: boolean;
  readonly retry?: boolean;
  readonly isAdmin?: boolean;
}

function findLastRun(
  database: Database,
  { family, source }: Pick<BuildRequest, 'family' | 'source'>,
): Promise<RunRow | null> {
  return database.replicationRun.findFirst({
    where: { family, clusterId: source.cluster },
    orderBy: { id: 'desc' },
  });
}

/**
 * Queues a BUILD run. If the family already has an unfinished run, returns that run instead, unless it has started
 * with other settings.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`
 */
export async function queueBuild(engine: ReplicationRuntime, request: BuildRequest): Promise<RunRow> {
  const { family, source, trigger, force = false, retry = false, isAdmin } = request;
  const { id: clusterId } = getCluster(engine, source.cluster);
  const lostVersion = await findLostVersion(engine, family, clusterId);
  const run = await engine.store.transaction(async (database) => {
    const last = await findLastRun(database, request);
    const sourceHash = hashSettings(source);
    const lost = lostVersion === undefined ? undefined : countLoss(lostVersion, last);
    const data = { request: JSON.stringify({ sourceHash, force, retry, isAdmin, lost }) };
    const isOutdated = last?.startedAt && parseBuildRequest(last).sourceHash !== sourceHash;
    if (last === null || last.status === 'FINISHED' || last.cancelRequestedAt !== null || isOutdated) {
      const createdAt = new Date(engine.clock.now());
      return database.replicationRun.create({
        data: { ...data, kind: 'BUILD', family, clusterId, trigger, createdAt },
      });
    }
    if (force || retry)
      await database.replicationRun.updateMany({ where: { id: last.id, startedAt: null }, data });
    return last;
  });
  announceRuns(engine, [run]);
  return run;
}

function countLoss(version: string, last: RunRow | null) {
  const previous = last === null ? undefined : parseBuildRequest(last).lost;
  if (previous === undefined) return { version, repetitions: 0 };
  return previous.version === version ? previous : { version, repetitions: previous.repetitions + 1 };
}

/**
 * Returns when a lost version makes a check due, in epoch milliseconds. It does so once. If its replacement is lost too,
 * the next one waits as it would after a failure.
 */
function findReplacementTime(version: string, last: Pick<RunRow, 'request' | 'finishedAt'>): number {
  const { lost } = parseBuildRequest(last);
  if (lost?.version === version) return Infinity;
  return Number(last.finishedAt) + (lost ? computeRetryDelay(lost.repetitions + 1) : 0);
}

const defaultIntervalMs = 86_400_000;

/** Lists the sources that a cluster builds. */
export async function listSources(
  database: Database,
  clusterId: string,
): Promise<Pick<BuildRequest, 'family' | 'source'>[]> {
  const specs = await readSpecsWithSource(database);
  return specs.flatMap(({ name: family, source }) =>
    source?.cluster === clusterId ? { family, source } : [],
  );
}

/** Returns when a source must be checked next, in epoch milliseconds, or Infinity while a check is unfinished. */
export async function findNextCheck(
  engine: ReplicationRuntime,
  request: Pick<BuildRequest, 'family' | 'source'>,
): Promise<number> {
  const { source } = request;
  const now = engine.clock.now();
  const last = await findLastRun(engine.store.prisma, request);
  if (last !== null && last.status !== 'FINISHED') return Infinity;
  if (last === null || parseBuildRequest(last).sourceHash !== hashSettings(source)) return now;
  const { timezone } = await readPolicy(engine, source.cluster);
  // Counting from the end keeps a slow or long-paused run from being followed by another immediately.
  const timing = { lastStartedAt: last.finishedAt?.getTime(), now, intervalMs: defaultIntervalMs };
  const scheduledAt = findNextRunTime({ schedule: source.schedule, timezone }, timing) ?? Infinity;
  const isAutomatic = source.schedule === undefined && engine.intervals.runMs > 0;
  const lostVersion = isAutomatic ? await findLostVersion(engine, request.family, source.cluster) : undefined;
  const dueAt = Math.min(
    scheduledAt,
    lostVersion === undefined ? Infinity : findReplacementTime(lostVersion, last),
  );
  if (last.outcome === 'SUCCEEDED') return dueAt;
  const { retryDelayMs } = assessFailures(await readBuildFailures(engine.store.prisma, last));
  return Math.min(dueAt, (timing.lastStartedAt ?? now) + retryDelayMs);
}
