/** Problems of Template Hub itself. The health routes report them too. */
import prettyMs from 'pretty-ms';
import type { Cluster } from '../../../prisma/types.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, localStep, shellStep } from '../../domain/remedy.ts';
import { hasRejectedReload, readExpectedServers, readServers } from '../../jobs/index.ts';
import type { Store } from '../../store/store.ts';
import { listLastFailures } from '../../webhooks/failures.ts';
import { advise, type ProblemSource } from './problem.ts';
import { readFailingStages } from './stages.ts';
import { readUnmatchedRecordProblems } from './unmatched-records.ts';

const maxMissedScans = 3;

/** With a short interval, one slow scan or a restart is not yet a problem. */
const minOverdueMs = 15 * 60_000;

/** Until a server records its interval, commands are expected to scan daily. */
const defaultIntervalSeconds = 24 * 60 * 60;

/** A scan is late after a further interval, but not before this time. */
const minDelayMs = 5 * 60_000;

const scanColumns = {
  id: true,
  lastScanStartedAt: true,
  lastScanAt: true,
  lastErrorAt: true,
  scanIntervalSeconds: true,
} as const;

type ScanTimes = Pick<Cluster, keyof typeof scanColumns>;

/** Returns whether scans have stopped. A failed scan counts as a scan, because it is a problem of its own. */
export function isScanOverdue(
  { lastScanAt, lastErrorAt, scanIntervalSeconds }: Omit<ScanTimes, 'id' | 'lastScanStartedAt'>,
  now: number,
): boolean {
  if (lastScanAt === null || scanIntervalSeconds === 0) return false;
  const limitMs = maxMissedScans * (scanIntervalSeconds ?? defaultIntervalSeconds) * 1000;
  return now - Math.max(lastScanAt.getTime(), Number(lastErrorAt)) > Math.max(limitMs, minOverdueMs);
}

/**
 * Returns whether a cluster that has never been scanned only needs time: a server has started with it recently, and
 * its timer or a run will scan it.
 *
 * @param servers - See `readExpectedServers`.
 */
export function isFirstScanUnderWay(
  cluster: Pick<Cluster, 'id' | 'scanIntervalSeconds'> & { readonly isReplicating: boolean },
  servers: readonly { clusterIds: readonly string[]; startedAt: Date }[],
  now: number,
): boolean {
  if (!cluster.scanIntervalSeconds && !cluster.isReplicating) return false;
  return servers.some(
    ({ clusterIds, startedAt }) =>
      clusterIds.includes(cluster.id) && now - startedAt.getTime() <= minOverdueMs,
  );
}

/** Returns the IDs of the `unscanned` clusters whose first scan is in progress. */
export async function readFirstScans(
  store: Store,
  unscanned: readonly Cluster[],
  now: number,
): Promise<Set<string>> {
  if (unscanned.length === 0) return new Set();
  // Servers are a global resource. They only select among the caller's own clusters.
  const servers = await readExpectedServers((store.unscoped ?? store).prisma, now);
  const runs = await store.prisma.replicationRun.findMany({
    where: { kind: 'REPLICATION', status: { in: ['QUEUED', 'RUNNING'] } },
    select: { clusterId: true },
  });
  const replicating = new Set(runs.map(({ clusterId }) => clusterId));
  const underWay = unscanned.filter((cluster) =>
    isFirstScanUnderWay({ ...cluster, isReplicating: replicating.has(cluster.id) }, servers, now),
  );
  return new Set(underWay.map(({ id }) => id));
}

const formatAge = (ms: number) => prettyMs(ms, { compact: true, verbose: true });

/** Returns whether a cluster's next scan is late, and whether its last one was. A scan starts before it waits its turn. */
function findDelays(cluster: ScanTimes, now: number): { isLate: boolean; wasLate: boolean } {
  const { lastScanStartedAt, lastScanAt, lastErrorAt, scanIntervalSeconds } = cluster;
  const intervalMs = (scanIntervalSeconds ?? defaultIntervalSeconds) * 1000;
  if (lastScanAt === null || intervalMs === 0) return { isLate: false, wasLate: false };
  const limitMs = Math.max(intervalMs, minDelayMs);
  return {
    isLate: now - Math.max(Number(lastScanAt), Number(lastErrorAt)) > intervalMs + limitMs,
    wasLate: Number(lastScanAt) - Number(lastScanStartedAt ?? lastScanAt) > limitMs,
  };
}

/** Reads the clusters whose scans are late. */
async function readLateClusters(store: Store, clusterIds: string[], now: number): Promise<ScanTimes[]> {
  const clusters = await store.prisma.cluster.findMany({
    where: { id: { in: clusterIds }, configured: true },
    select: scanColumns,
    orderBy: { lastScanAt: 'asc' },
  });
  return clusters.filter((cluster) => {
    const { isLate, wasLate } = findDelays(cluster, now);
    return isLate || wasLate;
  });
}

/** Reports each cluster whose scan is overdue, whatever the cause. */
export const readOverdueScans: ProblemSource = async (store, clusterIds, clock) =>
  describeOverdue(await readLateClusters(store, clusterIds, clock.now()), clock.now());

/** Reports one problem for the late clusters whose server still completes scans, and one for each that nothing scans. */
const readScanProblems: ProblemSource = async (store, clusterIds, clock) => {
  const now = clock.now();
  const late = await readLateClusters(store, clusterIds, now);
  if (late.length === 0) return [];
  // Other clusters only show whether a server is working. The problems name none of them.
  const { prisma } = store.unscoped ?? store;
  const scanned = await prisma.cluster.findMany({
    where: { lastScanAt: { not: null } },
    select: scanColumns,
  });
  const recent = new Set(scanned.flatMap((cluster) => (findDelays(cluster, now).isLate ? [] : cluster.id)));
  const working = (await readServers(prisma, now)).filter(({ assignedClusterIds }) =>
    assignedClusterIds.some((id) => recent.has(id)),
  );
  const served = new Set(working.flatMap(({ assignedClusterIds }) => assignedClusterIds));
  const { behind = [], stopped = [] } = Object.groupBy(late, ({ id }) =>
    served.has(id) ? 'behind' : 'stopped',
  );
  return [...describeBacklog(behind, now), ...describeOverdue(stopped, now)];
};

function describeBacklog(clusters: readonly ScanTimes[], now: number): Problem[] {
  const [oldest, ...others] = clusters;
  if (!oldest) return [];
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  const problem = createProblem(
    {},
    {
      kind: 'DEGRADED',
      severity: clusters.some((cluster) => isScanOverdue(cluster, now)) ? 'ERROR' : 'WARNING',
      code: 'SCANS_BEHIND',
      subject: 'scans',
      title: 'Scans falling behind',
      ...advise(
        `The server is behind with the scans of cluster ${oldest.id}${more}, so the list of templates and this status may be out of date`,
        'If its log shows no errors, raise SCAN_INTERVAL or give it more CPU time',
      ),
    },
  );
  return [problem];
}

function describeOverdue(clusters: readonly ScanTimes[], now: number): Problem[] {
  return clusters
    .filter((cluster) => isScanOverdue(cluster, now))
    .map(({ id, lastScanAt }) =>
      createProblem(
        { clusterId: id },
        {
          kind: 'DEGRADED',
          severity: 'ERROR',
          code: 'SCAN_OVERDUE',
          subject: 'scans',
          title: 'Scan overdue',
          ...advise(
            `Cluster ${id} was last scanned ${formatAge(now - Number(lastScanAt))} ago, so the list of templates and this status may be out of date`,
            'Start the Template Hub server, or read its log if it is running',
          ),
        },
      ),
    );
}

const unwritableDatabase = createProblem(
  {},
  {
    kind: 'DEGRADED',
    severity: 'ERROR',
    code: 'DATABASE_NOT_WRITABLE',
    subject: 'database',
    title: 'Database not writable',
    ...advise(
      'The database is not writable, so nothing is recorded, replicated or announced',
      'Free space on its disk, or restore write access',
    ),
  },
);

function adviseOnWebhook({ active, retryAfter }: { active: boolean; retryAfter: Date | null }): string {
  if (!active) return 'Correct the URL and enable the webhook again, or delete it';
  return retryAfter
    ? 'Delivery resumes at the time that the receiver has set. Raise its limit, or send it fewer events'
    : 'Repair the receiver or correct the URL, and delivery resumes within ten minutes';
}

const readFailingWebhooks: ProblemSource = async (store) => {
  if (store.scope?.hub === false) return [];
  return (await listLastFailures(store)).map(({ webhookId, lastStatus, webhook }) => {
    // The stored error can name the receiver, which not every caller may see.
    const cause = lastStatus === null ? 'cannot be reached' : `returned HTTP ${lastStatus}`;
    const advice = adviseOnWebhook(webhook);
    return createProblem(
      {},
      {
        kind: 'DEGRADED',
        code: 'WEBHOOK_FAILING',
        subject: 'webhooks',
        discriminator: webhookId,
        title: 'Webhook messages not delivered',
        ...advise(
          `The receiver of webhook ${webhookId} ${cause}`,
          advice,
          cliStep('webhook', 'show', webhookId),
        ),
      },
    );
  });
};

/** The error can quote paths and keys from the server's files, which may be misplaced secrets, so it is never stored. */
const rejectedReload = createProblem(
  {},
  {
    kind: 'DEGRADED',
    code: 'RELOAD_REJECTED',
    subject: 'configuration',
    title: 'Configuration not reloaded',
    ...advise(
      'The configuration of a server has changed, but was not reloaded or is invalid, so the previous one is still in force. With an invalid one, that server cannot start again',
      'Check the configuration, and correct any error. Then restart that server or container, or reload it: the service with "systemctl reload template-hub", "template-hub serve" with SIGHUP, an embedded server with its reload method',
      localStep('config', 'check'),
    ),
  },
);

/** The package has one way to reload, which also reports an invalid file. */
const rejectedServiceReload: Problem = {
  ...rejectedReload,
  ...advise(
    'The configuration has changed, but the service still uses the previous one',
    'Reload the service. If that fails, correct the error in its journal, or it cannot start again',
    { ...shellStep(null, 'systemctl reload template-hub'), isLocal: true },
  ),
};

const readRejectedReload: ProblemSource = async (store, _clusterIds, clock) => {
  // Servers are a global resource, but a configuration affects every caller's clusters.
  const { prisma } = store.unscoped ?? store;
  if (!(await hasRejectedReload(prisma, clock.now()))) return [];
  // The package's launcher sets this for the whole process, whichever configuration that loads.
  return [process.env['SERVICE_ENVIRONMENT_FILE'] ? rejectedServiceReload : rejectedReload];
};

const sources = [
  readScanProblems,
  readRejectedReload,
  readFailingStages,
  readFailingWebhooks,
  readUnmatchedRecordProblems,
];

/** Lists the problems of Template Hub itself. A database that is not writable causes all others, so it replaces them. */
export const readHubProblems: ProblemSource = async (store, clusterIds, clock) => {
  if (!(await store.canWrite())) return [unwritableDatabase];
  return (await Promise.all(sources.map((read) => read(store, clusterIds, clock)))).flat();
};
