import {
  buildStepHandler,
  createBuildJobs,
  createDownloader,
  listOperatorBuilds,
  type BuildService,
  type Downloader,
} from '../features/builds/index.ts';
import {
  assertNotRestored,
  checkClassRetry,
  classBaseStepHandler,
  classMachineStepHandler,
  deleteGuestRecords,
  finishClassRun,
  isAttached,
  planPendingRemovals,
  saveStudentIdentity,
} from '../features/classes/index.ts';
import {
  auditOriginalFailure,
  auditOriginalRemoved,
  authorizeOriginalRemoval,
  listOriginalRemovals,
  loadFamilyLookup,
  readGateFamilies,
} from '../features/families/index.ts';
import {
  createLinkContext,
  createLinkService,
  createRemoteCopyAccess,
  createTransferStepHandler,
  planTransferSteps,
  type Link,
  type LinkContext,
  type LinkService,
  type LinksOptions,
} from '../features/links/index.ts';
import {
  approveRemovals,
  authorizeRemoval,
  deletePendingRemoval,
  gateRemovals,
  keepPreviousImages,
  type GateInputs,
} from '../features/removals/index.ts';
import {
  createRecoveryRunHandler,
  createReplicationRunHandler,
  createReplicationRuntime,
  createReplicator,
  createScheduler,
  readPolicy,
  recoverStepHandler,
  removalRunHandler,
  replicaStepHandler,
  type PlanningInputs,
  type ReplicationRuntime,
  type Replicator,
} from '../features/replication/index.ts';
import { createRemoveStepHandler, createUpdateStepHandler, type RemovalHooks } from '../guests/index.ts';
import { createJobService, type JobHandlers, type JobService, type RunHandler } from '../jobs/index.ts';
import type { NodeEndpoint } from '../lib/endpoint.ts';
import { createProxmoxClient, type ProxmoxClient } from '../proxmox/client.ts';
import { createScanStages, type ScanStageOptions } from './scan-stages.ts';
import { runStage } from './stages.ts';

export interface JobServicesOptions extends ScanStageOptions, Partial<Pick<LinksOptions, 'connect'>> {
  /** Creates the clients for link targets, unless `connect` is set. */
  readonly createClient?: typeof createProxmoxClient;
  /** Fetches checksum files and keys from the publishers of cloud images. Defaults to HTTP requests. */
  readonly download?: Downloader;
}

/** Creates the job service and the services that queue its runs. No run executes until the job service starts. */
export function createJobServices(options: JobServicesOptions): {
  jobs: JobService;
  replicator: Replicator;
  links: LinkService;
  builds: BuildService;
} {
  const {
    store,
    links = [],
    connect = createLinkClientFactory(options),
    download = createDownloader(),
  } = options;
  const linkContext = createLinkContext({
    ...options,
    links,
    connect,
    loadFamilyLookup: (clusterId) => loadFamilyLookup(store.prisma, clusterId),
    readPolicy: (clusterId) => readPolicy(options, clusterId),
  });
  const runtime = createReplicationRuntime(options, {
    planning: createPlanningInputs(options, linkContext),
    stages: createScanStages(options, linkContext),
  });
  // Builds queue their runs with the job service, which in turn needs their handler.
  const builds = createBuildJobs({ engine: runtime, download, submit: (run) => jobs.submit(run) });
  const recoveryRun = createRecoveryRunHandler(runtime, (request) => replicator.recoverTemplate(request));
  const engine = {
    ...runtime,
    handlers: createJobHandlers(runtime, linkContext, { buildRun: builds.runHandler, recoveryRun }),
    scheduler: createScheduler(runtime, (clusterId) =>
      runStage(options, { stage: 'builds', clusterId }, () => builds.runTimers(clusterId)),
    ),
  };
  const jobs: JobService = createJobService(engine);
  const replicator: Replicator = createReplicator(engine, {
    approveRemovals: (request) => approveRemovals(store, request),
  });
  return { jobs, replicator, links: createLinkService(linkContext), builds: builds.service };
}

const inputs: GateInputs = { readGateFamilies, loadFamilyLookup, listOperatorBuilds };

function createPlanningInputs(options: JobServicesOptions, links: LinkContext): PlanningInputs {
  const now = () => new Date(options.clock.now());
  return {
    loadFamilyLookup: (clusterId) => loadFamilyLookup(options.store.prisma, clusterId),
    listOriginalRemovals: (clusterId) => listOriginalRemovals(options, clusterId),
    gateRemovals: (clusterId, removals) => gateRemovals({ ...options, inputs }, clusterId, removals),
    keepPreviousImages,
    planners: [
      async (input) => ({ steps: await planPendingRemovals(input, now()) }),
      (input) => planTransferSteps(links, input),
    ],
  };
}

/** What the other features do during a REMOVE step, in order. */
const removalHooks: RemovalHooks = {
  // 1. The guest is inspected.
  isClaimed: isAttached,
  // 2. The last checks run just before the stop and delete requests.
  assertRemovable: async (context, step, guest) => {
    await authorizeRemoval({ ...context, inputs }, step, guest);
    await assertNotRestored(context, step, guest);
    await saveStudentIdentity(context, step, guest);
  },
  authorizeOriginal: authorizeOriginalRemoval,
  // 3. The result is recorded.
  onRemoved: [auditOriginalRemoved, deleteGuestRecords, deletePendingRemoval],
  onFailed: auditOriginalFailure,
};

/** Creates a handler for each job kind. To add a kind, extend the Prisma enum and register a handler here. */
function createJobHandlers(
  runtime: ReplicationRuntime,
  links: LinkContext,
  { buildRun, recoveryRun }: { buildRun: RunHandler; recoveryRun: RunHandler },
): JobHandlers {
  // A replication run can remove guests that belong to a class, so it must also update class states.
  const onFinished: RunHandler['onFinished'] = (database, run) =>
    finishClassRun(database, run, new Date(runtime.clock.now()));
  const classRun: RunHandler = { checkRetry: checkClassRetry, onFinished };
  return {
    steps: {
      REPLICA: replicaStepHandler,
      RECOVER: recoverStepHandler,
      TRANSFER: createTransferStepHandler(links),
      UPDATE: createUpdateStepHandler(createRemoteCopyAccess(links)),
      BUILD: buildStepHandler,
      CLASS_BASE: classBaseStepHandler,
      CLASS_TEACHER: classMachineStepHandler,
      CLASS_STUDENT: classMachineStepHandler,
      REMOVE: createRemoveStepHandler(removalHooks),
    },
    runs: {
      REPLICATION: { ...createReplicationRunHandler(runtime), onFinished },
      REMOVAL: removalRunHandler,
      RECOVERY: recoveryRun,
      BUILD: buildRun,
      CLASS_DEPLOY: classRun,
      CLASS_STUDENTS: classRun,
      CLASS_RESET: classRun,
      CLASS_PUBLISH: classRun,
      CLASS_DELETE: classRun,
    },
  };
}

/** Returns a factory for clients that authenticate to a link's target cluster. Requests are not retried. */
function createLinkClientFactory({
  clock,
  random,
  createClient = createProxmoxClient,
}: JobServicesOptions): (link: Link, entry: NodeEndpoint) => ProxmoxClient {
  return ({ to, token, fingerprint }, { host, port }) =>
    createClient({
      connection: {
        clusterId: to,
        host,
        port,
        token: token.reveal(),
        tls: fingerprint ? { mode: 'fingerprint', sha256: fingerprint } : { mode: 'system' },
      },
      clock,
      random,
      attempts: 1,
    });
}
