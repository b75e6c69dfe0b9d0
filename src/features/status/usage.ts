import { finalPhases } from '../../jobs/index.ts';
import { getTemplateRole } from '../../lib/template-role.ts';
import type { Store } from '../../store/store.ts';

/** Provisioned disk sizes in one cluster. Thin-provisioned disks may occupy less space. */
export interface StorageUsage {
  readonly clusterId: string;
  readonly originalBytes: bigint;
  readonly replicaBytes: bigint;
  readonly classBytes: bigint;
  readonly plannedBytes: bigint;
}

/** Sums the template sizes and unfinished copies of each configured cluster in the store's access scope. */
export async function readStorageUsage({ prisma }: Store): Promise<StorageUsage[]> {
  const [clusters, templates, steps] = await Promise.all([
    prisma.cluster.findMany({ where: { configured: true }, select: { id: true }, orderBy: { id: 'asc' } }),
    prisma.template.groupBy({
      by: ['clusterId', 'isReplica', 'isClassTemplate'],
      where: { state: { not: 'MISSING' } },
      _sum: { diskBytes: true },
    }),
    prisma.replicationStep.findMany({
      where: { kind: 'REPLICA', phase: { notIn: [...finalPhases] } },
      select: { clusterId: true, bytesTotal: true },
    }),
  ]);
  return clusters.map(({ id }) => {
    const usage = { clusterId: id, originalBytes: 0n, replicaBytes: 0n, classBytes: 0n, plannedBytes: 0n };
    for (const { clusterId, _sum: sum, ...flags } of templates) {
      // Link copies count as originals.
      const role = getTemplateRole({ ...flags, sourceClusterId: null });
      const category =
        role === 'class-base' ? 'classBytes' : role === 'replica' ? 'replicaBytes' : 'originalBytes';
      if (clusterId === id) usage[category] += sum.diskBytes ?? 0n;
    }
    for (const step of steps) if (step.clusterId === id) usage.plannedBytes += step.bytesTotal;
    return usage;
  });
}

/** Totals of a cluster's runs that finished within one hour. */
export interface RunTotals {
  readonly clusterId: string;
  readonly hour: Date;
  bytesCopied: bigint;
  succeeded: number;
  blocked: number;
  /** The number of failed runs, including runs in which only some steps failed. */
  failed: number;
  cancelled: number;
}

const hourMs = 3_600_000;
const maxHours = 31 * 24;
const counters = {
  SUCCEEDED: 'succeeded',
  BLOCKED: 'blocked',
  PARTIAL: 'failed',
  FAILED: 'failed',
  CANCELLED: 'cancelled',
} as const;

/**
 * Returns hourly totals for up to 31 days from `since`, oldest first. Successful runs without steps and hours
 * without runs are omitted.
 */
export async function readRunHistory({ prisma }: Store, since: Date): Promise<RunTotals[]> {
  const start = since.getTime();
  const runs = await prisma.replicationRun.findMany({
    where: {
      finishedAt: { gte: since, lt: new Date(start + maxHours * hourMs) },
      NOT: { outcome: 'SUCCEEDED', stepsTotal: 0 },
    },
    select: { clusterId: true, finishedAt: true, outcome: true, bytesDone: true },
    orderBy: { finishedAt: 'asc' },
  });
  const hours = new Map<string, RunTotals>();
  for (const { clusterId, finishedAt, outcome, bytesDone } of runs) {
    if (finishedAt === null || outcome === null) continue;
    const hour = start + Math.floor((finishedAt.getTime() - start) / hourMs) * hourMs;
    const key = `${clusterId} ${hour}`;
    const totals = hours.get(key) ?? {
      clusterId,
      hour: new Date(hour),
      bytesCopied: 0n,
      succeeded: 0,
      blocked: 0,
      failed: 0,
      cancelled: 0,
    };
    totals.bytesCopied += bytesDone;
    totals[counters[outcome]] += 1;
    hours.set(key, totals);
  }
  return [...hours.values()];
}
