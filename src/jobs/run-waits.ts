import type { Lease } from '../../prisma/types.ts';
import type { Clock } from '../lib/clock.ts';
import { parseUpid } from '../proxmox/tasks/upid.ts';
import type { Store } from '../store/store.ts';
import type { Engine, PausePolicy } from './handlers.ts';
import { isOwnerDead } from './identifiers.ts';
import { clusterLeaseName } from './lease.ts';
import { runPriorities } from './queue.ts';
import { finalPhases, type RunRow, type StepRow } from './rows.ts';

export interface RunWaitSources {
  store: Pick<Store, 'prisma'>;
  clock: Pick<Clock, 'now'>;
  /** The policies by cluster ID, for a process that does not execute runs. */
  policies?: ReadonlyMap<string, PausePolicy>;
  /** The lease owner ID and the scheduler of this process. Omitted if it does not execute runs. */
  worker?: Pick<Engine, 'owner' | 'scheduler'>;
}

/**
 * Returns the reason each run is waiting, by run ID. Omits runs that are finished, progressing or about to
 * start.
 */
export async function readRunWaits(
  sources: RunWaitSources,
  runIds: readonly number[],
): Promise<Map<number, RunWait>> {
  const { prisma } = sources.store;
  const runs = await prisma.replicationRun.findMany({
    where: { id: { in: [...runIds] }, status: { not: 'FINISHED' } },
  });
  if (runs.length === 0) return new Map();
  const clusterIds = [...new Set(runs.map(({ clusterId }) => clusterId))];
  const [clusters, leases, open, steps, policies] = await Promise.all([
    prisma.cluster.findMany({ where: { id: { in: clusterIds } } }),
    prisma.lease.findMany({ where: { name: { in: clusterIds.map(clusterLeaseName) } } }),
    prisma.replicationRun.findMany({
      where: { clusterId: { in: clusterIds }, status: { not: 'FINISHED' } },
      orderBy: { id: 'asc' },
    }),
    prisma.replicationStep.findMany({
      where: { runId: { in: runs.map(({ id }) => id) }, phase: { notIn: [...finalPhases] } },
    }),
    sources.worker?.scheduler.readPausePolicies(clusterIds),
  ]);
  const collectFacts = (run: RunRow): RunWaitFacts => {
    const { clusterId } = run;
    const cluster = clusters.find(({ id }) => id === clusterId);
    const lease = leases.find(({ name }) => name === clusterLeaseName(clusterId));
    const others = open.filter((other) => other.clusterId === clusterId && other.id !== run.id);
    const isBackground = runPriorities[run.kind] === 'BACKGROUND';
    return {
      now: sources.clock.now(),
      run,
      before:
        others.find(({ status }) => status === 'RUNNING') ??
        others.find(({ kind }) => isBackground && runPriorities[kind] === 'URGENT') ??
        others.find(({ id, kind }) => id < run.id && kind === run.kind),
      pause: cluster?.paused ? { since: cluster.pausedAt?.getTime() } : undefined,
      policy: (policies ?? sources.policies)?.get(clusterId),
      configured: policies?.has(clusterId),
      worker: lease && describeWorker(lease, sources.worker?.owner),
      steps: steps.filter(({ runId }) => runId === run.id),
    };
  };
  return new Map(
    runs.flatMap((run): [number, RunWait][] => {
      const wait = findRunWait(collectFacts(run));
      return wait === undefined ? [] : [[run.id, wait]];
    }),
  );
}

function describeWorker({ owner, expiresAt }: Lease, own: string | undefined): RunWaitFacts['worker'] {
  const [host = owner, pid] = owner.split('/');
  const name = pid === undefined ? host : `${host} (process ${pid})`;
  const end = isOwnerDead(owner) ? 0 : expiresAt.getTime();
  return { name, expiresAt: end, own: owner === own };
}

export type RunWaitReason =
  | 'PAUSED'
  | 'QUIET_HOURS'
  | 'OTHER_RUN'
  | 'OTHER_SERVER'
  | 'NO_SERVER'
  | 'NOT_CONFIGURED'
  | 'PROXMOX'
  | 'RETRY_BACKOFF';

/** The reason a run is not progressing. Times are in epoch milliseconds. */
export interface RunWait {
  reason: RunWaitReason;
  /** When the run started waiting, if known. */
  since?: number;
  /** When the run is expected to continue, if known. */
  until?: number;
  /** Explains why the run is waiting and, if possible, which command lets it continue. */
  message: string;
}

export interface RunWaitFacts {
  now: number;
  run: Pick<
    RunRow,
    'id' | 'clusterId' | 'kind' | 'status' | 'createdAt' | 'cancelRequestedAt' | 'errorMessage'
  >;
  /** The run that is executing or queued ahead of this run on the same cluster. */
  before?: Pick<RunRow, 'id' | 'startedAt' | 'createdAt' | 'status'>;
  pause?: { since?: number };
  /** The cluster's policy. Undefined if this process is read-only or not configured for the cluster. */
  policy?: PausePolicy;
  /** Whether this process is configured for the cluster. Undefined if it executes no runs. */
  configured?: boolean;
  /** The most recent holder of the cluster's lease. */
  worker?: { name: string; expiresAt: number; own: boolean };
  /** The run's unfinished steps. */
  steps: readonly WaitingStep[];
}

type WaitingStep = Pick<
  StepRow,
  'name' | 'targetNode' | 'phase' | 'notBefore' | 'errorMessage' | 'waitingFor' | 'upid' | 'progressAt'
>;

/** Returns the reason a run is waiting, or undefined if it is finished, progressing or about to start. */
export function findRunWait(facts: RunWaitFacts): RunWait | undefined {
  const { run, steps, now } = facts;
  if (run.status === 'FINISHED') return undefined;
  const active = steps.filter(({ phase, notBefore }) => phase !== 'PLANNED' && !isLater(notBefore, now));
  // The rollback of a cancelled run can wait, too.
  if (run.cancelRequestedAt !== null) return findProxmoxWait(active, now);
  const dead = findDeadServer(facts);
  if (dead !== undefined) return dead;
  if (active.length > 0) return findProxmoxWait(active, now);
  return (
    findPause(facts) ??
    (run.status === 'QUEUED' ? findQueueWait(facts) : undefined) ??
    findRetryBackoff(facts)
  );
}

function isLater(notBefore: Date | null, now: number): boolean {
  return notBefore !== null && notBefore.getTime() > now;
}

/** How long a task may run without reporting progress before it is shown as a wait, in milliseconds. */
const maxSilenceMs = 5 * 60_000;

/** Detects a run whose active steps all wait for something in Proxmox. */
function findProxmoxWait(active: readonly WaitingStep[], now: number): RunWait | undefined {
  const waits = active.map((step) => findStepWait(step, now));
  return waits.includes(undefined) ? undefined : waits[0];
}

function findStepWait(
  { name, targetNode, waitingFor, upid, progressAt }: WaitingStep,
  now: number,
): RunWait | undefined {
  const prefix = `${name} → ${targetNode} is waiting for`;
  if (waitingFor !== null) return { reason: 'PROXMOX', message: `${prefix} ${waitingFor}` };
  if (upid === null) return undefined;
  const { type, node, startTime } = parseUpid(upid);
  const since = progressAt?.getTime() ?? startTime * 1000;
  if (now - since < maxSilenceMs) return undefined;
  const message = `${prefix} task ${type} on ${node}, which has reported no progress since ${describeTime(since)}`;
  return { reason: 'PROXMOX', since, message };
}

/** Detects a run whose server stopped before finishing it. */
function findDeadServer({ run, worker, now }: RunWaitFacts): RunWait | undefined {
  if (run.status !== 'RUNNING' || (worker !== undefined && worker.expiresAt > now)) return undefined;
  const message = `No server is processing runs for cluster ${run.clusterId}. To resume the run, start a server with: template-hub serve`;
  return { reason: 'NO_SERVER', since: worker?.expiresAt || undefined, message };
}

/** Detects a background run that is delayed by a pause or by quiet hours. Other runs are unaffected. */
function findPause({ run, pause, policy, now }: RunWaitFacts): RunWait | undefined {
  const { clusterId } = run;
  if (runPriorities[run.kind] !== 'BACKGROUND') return undefined;
  if (pause !== undefined) {
    const since = pause.since === undefined ? '' : ` since ${describeTime(pause.since)}`;
    const message = `Replication of ${clusterId} has been paused${since}. To resume it, run: template-hub replicate resume ${clusterId}`;
    return { reason: 'PAUSED', since: pause.since, message };
  }
  if (policy?.paused) {
    const message = `Replication of ${clusterId} is paused by its policy; see: template-hub replicate policy ${clusterId}`;
    return { reason: 'PAUSED', message };
  }
  const quiet = policy?.findQuietPeriod(now);
  if (policy === undefined || quiet === undefined) return undefined;
  const { until } = quiet;
  const end = until === undefined ? 'indefinitely' : `until ${describeTime(until, policy.timezone)}`;
  const message = `Cluster ${clusterId} is in quiet hours ${end}, so no new ${run.kind === 'BUILD' ? 'builds' : 'copies'} will start`;
  return { reason: 'QUIET_HOURS', since: quiet.since, until, message };
}

/** Explains why a run is still queued. Each cluster executes one run at a time, on one server. */
function findQueueWait({ run, before, configured, worker, now }: RunWaitFacts): RunWait | undefined {
  const { clusterId } = run;
  if (before !== undefined) {
    const since = (before.startedAt ?? before.createdAt).getTime();
    const state = before.status === 'RUNNING' ? 'is in progress' : 'is ahead in the queue';
    const message = `Run ${before.id} ${state}, and cluster ${clusterId} executes one run at a time; see: template-hub replicate status ${before.id}`;
    return { reason: 'OTHER_RUN', since, message };
  }
  if (configured === false) {
    const message = `Cluster ${clusterId} is not in this server's clusters file. The run is waiting for a server that is configured for that cluster`;
    return { reason: 'NOT_CONFIGURED', since: run.createdAt.getTime(), message };
  }
  if (worker === undefined || worker.own || worker.expiresAt <= now) return undefined;
  const message = `Server ${worker.name} is processing runs for ${clusterId}. If that server has stopped, this server will take over at ${describeTime(worker.expiresAt)}`;
  return { reason: 'OTHER_SERVER', until: worker.expiresAt, message };
}

/** Detects a run that is waiting to retry its planning or a failed step. */
function findRetryBackoff({ run, steps, now }: RunWaitFacts): RunWait | undefined {
  if (run.status === 'QUEUED' && steps.length === 0) return undefined;
  if (steps.length === 0 && run.errorMessage !== null)
    return { reason: 'RETRY_BACKOFF', message: `Planning will be retried: ${run.errorMessage}` };
  const waiting = steps.filter(({ notBefore }) => isLater(notBefore, now));
  const [next] = waiting.toSorted((a, b) => Number(a.notBefore) - Number(b.notBefore));
  if (next?.notBefore === undefined || next.notBefore === null) return undefined;
  const until = next.notBefore.getTime();
  const message = `${next.name} → ${next.targetNode} will be retried at ${describeTime(until)}: ${next.errorMessage ?? 'no error was recorded'}`;
  return { reason: 'RETRY_BACKOFF', until, message };
}

/** Formats a time like `28 Nov 2026, 07:00 Europe/Vienna`. */
function describeTime(moment: number, timeZone = 'UTC'): string {
  const format = new Intl.DateTimeFormat('en-GB', { timeZone, dateStyle: 'medium', timeStyle: 'short' });
  return `${format.format(moment)} ${timeZone}`;
}
