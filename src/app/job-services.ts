import type { BuildService, Downloader } from '../features/builds/index.ts';
import {
  assertNotRestored,
  checkClassRetry,
  classBaseStepHandler,
  classMachineStepHandler,
  deleteGuestRecords,
  finishClassRun,
  isAttached,
  planPendingRemovals,
  savePreservedSettings,
  withBaseCopies,
} from '../features/classes/index.ts';
import type { LinkService } from '../features/links/index.ts';
import { handOverBeforeRemoval } from '../features/names/index.ts';
import {
  approveRemovals,
  authorizeRemoval,
  deletePendingRemoval,
  gateRemovals,
  keepPreviousImages,
} from '../features/removals/index.ts';
import {
  createRecoveryRunHandler,
  createReplicationRunHandler,
  createReplicationRuntime,
  createReplicator,
  createScheduler,
  findCancelledCopyError,
  createTrustSources,
  recoverStepHandler,
  removalRunHandler,
  replicaStepHandler,
  type PlanningInputs,
  type ReplicationRuntime,
  type Replicator,
} from '../features/replication/index.ts';
import { createRemoveStepHandler, createUpdateStepHandler, type RemovalHooks } from '../guests/index.ts';
import { createJobService, type JobHandlers, type JobService, type RunHandler } from '../jobs/index.ts';
import type { LinkJobs, OptionalFeatures } from './optional-features.ts';
import { createScanFeatures, type ScanFeatureOptions } from './scan-features.ts';
import { runStage } from './stages.ts';

export interface JobServicesOptions extends ScanFeatureOptions {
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
  const { store, features, download = features.builds.createDownloader() } = options;
  const links = features.links.createLinkJobs(options);
  const runtime = createReplicationRuntime(options, {
    planning: createPlanningInputs(options, links),
    features: createScanFeatures(options, links),
  });
  // Builds queue their runs with the job service, which in turn needs their handler.
  const builds = features.builds.createBuildJobs({
    engine: runtime,
    download,
    submit: (run) => jobs.submit(run),
  });
  const recoveryRun = createRecoveryRunHandler(runtime, (request) => replicator.recoverTemplate(request));
  const engine = {
    ...runtime,
    handlers: createJobHandlers(runtime, features, { links, buildRun: builds.runHandler, recoveryRun }),
    scheduler: createScheduler(runtime, (clusterId) =>
      runStage(options, { stage: 'builds', clusterId }, () => builds.runTimers(clusterId)),
    ),
  };
  const jobs: JobService = createJobService(engine);
  const replicator: Replicator = createReplicator(engine, {
    approveRemovals: (request) => approveRemovals(store, request),
  });
  return { jobs, replicator, links: links.service, builds: builds.service };
}

function createPlanningInputs(options: JobServicesOptions, links: LinkJobs): PlanningInputs {
  const { features } = options;
  const now = () => new Date(options.clock.now());
  const loadFamilyLookup = (id: string) => features.families.loadFamilyLookup(options.store.prisma, id);
  const readNewestVmids = (id: string) => features.families.readNewestVmids(options, id);
  const trustOptions = { ...options, links: options.links ?? [], loadFamilyLookup, readNewestVmids };
  return {
    loadFamilyLookup,
    getTrustSources: (clusterId) => createTrustSources(trustOptions, clusterId),
    listOriginalRemovals: (clusterId) => features.families.listOriginalRemovals(options, clusterId),
    gateRemovals: (clusterId, removals) =>
      gateRemovals({ ...options, inputs: toGateInputs(features) }, clusterId, removals),
    keepPreviousImages: (input) => keepPreviousImages({ ...options, inputs: toGateInputs(features) }, input),
    planners: [async (input) => ({ steps: await planPendingRemovals(input, now()) }), links.planSteps],
  };
}

function toGateInputs({ families, builds }: OptionalFeatures) {
  const { readGateFamilies, loadFamilyLookup } = families;
  return { readGateFamilies, loadFamilyLookup, listOperatorBuilds: builds.listOperatorBuilds };
}

/** What the other features do during a REMOVE step, in order. */
function createRemovalHooks(features: OptionalFeatures): RemovalHooks {
  return {
    // 1. The guest is inspected.
    isClaimed: isAttached,
    // 2. The last checks run just before the stop and delete requests.
    assertRemovable: async (context, step, guest) => {
      await handOverBeforeRemoval(context, step);
      await authorizeRemoval({ ...context, inputs: toGateInputs(features) }, step, guest);
      await assertNotRestored(context, step, guest);
      await savePreservedSettings(context, step, guest);
    },
    authorizeOriginal: features.families.authorizeOriginalRemoval,
    // 3. The result is recorded.
    onRemoved: [features.families.auditOriginalRemoved, deleteGuestRecords, deletePendingRemoval],
    onFailed: features.families.auditOriginalFailure,
  };
}

/** Creates a handler for each job kind. To add a kind, extend the Prisma enum and register a handler here. */
function createJobHandlers(
  runtime: ReplicationRuntime,
  features: OptionalFeatures,
  { links, buildRun, recoveryRun }: { links: LinkJobs; buildRun: RunHandler; recoveryRun: RunHandler },
): JobHandlers {
  // A replication run can remove guests that belong to a class, so it must also update class states.
  const onFinished: RunHandler['onFinished'] = (database, run) =>
    finishClassRun(database, run, new Date(runtime.clock.now()));
  const classRun: RunHandler = { checkRetry: checkClassRetry, onFinished };
  return {
    steps: {
      REPLICA: withBaseCopies(replicaStepHandler, (clusterId, vmid) =>
        runtime.clusters.get(clusterId)?.reader.note('guests-changed', { vmids: [vmid] }),
      ),
      RECOVER: recoverStepHandler,
      TRANSFER: links.stepHandler,
      UPDATE: createUpdateStepHandler(links.remoteCopies),
      BUILD: features.builds.buildStepHandler,
      CLASS_BASE: classBaseStepHandler,
      CLASS_TEACHER: classMachineStepHandler,
      CLASS_STUDENT: classMachineStepHandler,
      REMOVE: createRemoveStepHandler(createRemovalHooks(features)),
    },
    runs: {
      REPLICATION: { ...createReplicationRunHandler(runtime), onFinished },
      REMOVAL: removalRunHandler,
      RECOVERY: recoveryRun,
      BUILD: buildRun,
      CLASS_DEPLOY: classRun,
      CLASS_STUDENTS: classRun,
      CLASS_REPLICATE: {
        ...classRun,
        findBlocked: (run) => findCancelledCopyError(runtime, run),
        onFinished: async (database, run) => {
          await onFinished(database, run);
          runtime.clusters.get(run.clusterId)?.reader.note('copies-made');
        },
      },
      CLASS_RESET: classRun,
      CLASS_PUBLISH: classRun,
      CLASS_DELETE: classRun,
    },
  };
}
