import prettyMs from 'pretty-ms';
import type { Cluster } from '../../../prisma/generated/sqlite/client.ts';
import { clusterLeaseName, isLeaseHeld } from '../../jobs/index.ts';
import { createProblem } from '../../lib/problem.ts';
import { goneStatus } from '../../webhooks/delivery.ts';
import { listLastFailures } from '../../webhooks/failures.ts';
import type { ProblemSource } from './problem.ts';
/** Problems of Template Hub itself. The health routes report them too. */
import { readFailingStages } from './stages.ts';

const maxMissedScans = 3;

/** With a short interval, one slow scan or a restart is not yet a problem. */
const minOverdueMs = 15 * 60_000;

/** Until a server records its interval, commands are expected to scan daily. */
const defaultIntervalSeconds = 24 * 60 * 60;

const scanColumns = { lastScanAt: true, lastErrorAt: true, scanIntervalSeconds: true } as const;

/** Returns whether scans have stopped. A failed scan counts as a scan, because it is a problem of its own. */
export function isScanOverdue(
  { lastScanAt, lastErrorAt, scanIntervalSeconds }: Pick<Cluster, keyof typeof scanColumns>,
  now: number,
): boolean {
  if (lastScanAt === null || scanIntervalSeconds === 0) return false;
  const limitMs = maxMissedScans * (scanIntervalSeconds ?? defaultIntervalSeconds) * 1000;
  return now - Math.max(lastScanAt.getTime(), Number(lastErrorAt)) > Math.max(limitMs, minOverdueMs);
}

const formatAge = (ms: number) => prettyMs(ms, { compact: true, verbose: true });

/** Reports the clusters that nothing works on. Scans wait while a run holds the lease, which can take hours. */
export const readOverdueScans: ProblemSource = async (store, clusterIds, clock) => {
  const clusters = await store.prisma.cluster.findMany({
    where: { id: { in: clusterIds }, configured: true },
    select: { id: true, ...scanColumns },
  });
  const now = clock.now();
  const overdue = clusters.filter((cluster) => isScanOverdue(cluster, now));
  if (overdue.length === 0) return [];
  const leases = await (store.unscoped ?? store).prisma.lease.findMany();
  const held = new Set(leases.filter((lease) => isLeaseHeld(lease, now)).map(({ name }) => name));
  return overdue
    .filter(({ id }) => !held.has(clusterLeaseName(id)))
    .map(({ id, lastScanAt }) =>
      createProblem(
        { clusterId: id },
        {
          kind: 'DEGRADED',
          severity: 'ERROR',
          code: 'SCAN_OVERDUE',
          subject: 'scans',
          title: 'Scan overdue',
          message: `Cluster ${id} was last scanned ${formatAge(now - Number(lastScanAt))} ago, so lookups and this status may be out of date. Start the Template Hub server, or read its log if it is running`,
        },
      ),
    );
};

const unwritableDatabase = createProblem(
  {},
  {
    kind: 'DEGRADED',
    severity: 'ERROR',
    code: 'DATABASE_NOT_WRITABLE',
    subject: 'database',
    title: 'Database not writable',
    message:
      'The database is not writable, so nothing is recorded, replicated or announced. Free space on its disk, or restore write access',
  },
);

const readFailingWebhooks: ProblemSource = async (store) => {
  if (store.scope?.hub === false) return [];
  return (await listLastFailures(store)).map(({ webhookId, lastStatus }) => {
    // The stored error can name the receiver, which not every caller may see.
    const cause = lastStatus === null ? 'cannot be reached' : `returned HTTP ${lastStatus}`;
    const advice =
      lastStatus === goneStatus
        ? 'Correct the URL and enable the webhook again, or delete it'
        : 'Repair the receiver or correct the URL, and delivery resumes within ten minutes';
    return createProblem(
      {},
      {
        kind: 'DEGRADED',
        code: 'WEBHOOK_FAILING',
        subject: 'webhooks',
        discriminator: webhookId,
        title: 'Messages not delivered',
        message: `The receiver of webhook ${webhookId} ${cause}. ${advice}`,
        remedy: { commands: [`template-hub webhook show ${webhookId}`] },
      },
    );
  });
};

const sources = [readOverdueScans, readFailingStages, readFailingWebhooks];

/** Lists the problems of Template Hub itself. A database that is not writable causes all others, so it replaces them. */
export const readHubProblems: ProblemSource = async (store, clusterIds, clock) => {
  if (!(await store.canWrite())) return [unwritableDatabase];
  return (await Promise.all(sources.map((read) => read(store, clusterIds, clock)))).flat();
};
