import type { JobEvents } from './events.ts';
import { Stopped, type Engine } from './handlers.ts';
import { withClusterLease, type LeasedResources, type LeaseRequest } from './heartbeat.ts';
import { recordReload } from './membership.ts';
import type { ManualTrigger, RunRow, StepRow } from './rows.ts';
import { cancelRun, retryRun, waitForRun, waitUntilSettled, type WaitOptions } from './run-control.ts';
import { readRunWaits, type RunWait } from './run-waits.ts';
import { submitRun, type RunSpec } from './submission.ts';
import { startWorkers } from './worker.ts';

/**
 * Executes and controls runs of every kind. All durable state is in the database and in Proxmox, so any number of
 * servers can share a database. Only one server at a time executes a cluster's runs.
 */
export interface JobService {
  readonly events: JobEvents;
  /**
   * Resumes interrupted runs, queues the startup runs and starts the timers. With `shares`, this process is one of
   * the servers, which divide the clusters; otherwise it is a command, and works on any cluster whose lease is free.
   */
  start(options?: { shares?: boolean }): Promise<void>;
  /** Stops the service and releases its leases. Running Proxmox tasks are not interrupted. */
  stop(): Promise<void>;
  /** Tells other processes the result of this server's last reload, for as long as it runs. Never rejects. */
  recordReload(result: Engine['lastReload']): Promise<void>;
  /** Returns whether this process, rather than another, is executing a run. */
  isExecutingRun(): boolean;
  /** Queues a run whose steps the caller has planned. @throws {JobError} `INVALID_RUN_REQUEST` */
  submit(spec: RunSpec): Promise<RunRow>;
  /**
   * Requests cancellation and returns immediately. The worker stops the tasks and deletes partially
   * created guests.
   */
  cancel(runId: number): Promise<RunRow>;
  /** Queues a new run for the failed and cancelled steps of a finished run. */
  retry(runId: number, trigger: ManualTrigger): Promise<RunRow>;
  /** Returns the reason each run is waiting, by run ID. Omits runs that are not waiting. */
  findRunWaits(runIds: readonly number[]): Promise<ReadonlyMap<number, RunWait>>;
  /** Resolves when the run has finished. */
  finished(runId: number, options?: WaitOptions): Promise<RunRow>;
  /** Lists a run's steps in creation order. */
  steps(runId: number): Promise<StepRow[]>;
  /** Resolves when no run is queued or running. Ignores runs queued on paused clusters. */
  settled(options?: WaitOptions): Promise<void>;
  /**
   * Runs background work under a dedicated lease. Returns false if another server holds the lease or took it
   * over.
   *
   * @throws {JobError} `CLUSTER_NOT_FOUND`
   */
  withLease(request: LeaseRequest, work: (resources: LeasedResources) => Promise<void>): Promise<boolean>;
}

/** Creates the job service. It executes no runs until `start` is called. */
export function createJobService(engine: Engine): JobService {
  const { store, clock, owner, scheduler } = engine;
  const worker = { owner, scheduler };
  return {
    events: engine.events,
    ...createLifecycle(engine),
    recordReload: (result) => recordReload(engine, result),
    isExecutingRun: () => [...engine.clusters.values()].some((cluster) => cluster.isExecutingRun),
    submit: (spec) => submitRun(engine, spec),
    cancel: (runId) => cancelRun(engine, runId),
    retry: (runId, trigger) => retryRun(engine, runId, trigger),
    findRunWaits: (runIds) => readRunWaits({ store, clock, worker }, runIds),
    finished: (runId, options) => waitForRun(engine, runId, options),
    steps: (runId) => store.prisma.replicationStep.findMany({ where: { runId }, orderBy: { id: 'asc' } }),
    settled: (options) => waitUntilSettled(engine, options),
    withLease: (request, work) => withClusterLease(engine, request, work),
  };
}

function createLifecycle(engine: Engine): Pick<JobService, 'start' | 'stop'> {
  const { scheduler, clusters } = engine;
  const stopping = new AbortController();
  let joinWorkers: (() => Promise<void>) | undefined;
  let watches: Promise<void>[] = [];
  return {
    start: async ({ shares = false } = {}) => {
      if (joinWorkers !== undefined) return;
      await scheduler.onStart({ isServer: shares });
      joinWorkers = await startWorkers(engine, { shares, signal: stopping.signal });
      watches = [...clusters.values()].map((cluster) => scheduler.watch(cluster, stopping.signal));
    },
    stop: async () => {
      stopping.abort(new Stopped('The server is shutting down'));
      // A reload starts new workers even after a failed stop, so the old ones must have ended.
      await Promise.all(watches).finally(joinWorkers);
    },
  };
}
