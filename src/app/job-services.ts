import { type ReplicatorOptions, type ReplicationHooks, createReplicationRuntime, type ReplicationRuntime } from '../features/replication/runtime.ts';
import { type LinksOptions, createLinkContext, type LinkContext } from '../features/links/context.ts';
import type { Replicator } from '../features/replication/types.ts';
import { type LinkService, createLinkService } from '../features/links/service.ts';
import { loadFamilyLookup } from '../features/families/repository.ts';
import { auditOriginalFailure, auditOriginalRemoved, authorizeOriginalRemoval, listOriginalRemovals } from '../features/families/handlers/original-removal.ts';
import { reconcileUntrackedGuests } from '../features/classes/untracked-guests.ts';
import { createRevokedCloneTracker } from '../features/families/handlers/revoked-clones.ts';
import { recordStaleLocks } from '../features/links/stale-locks.ts';
import { planPendingRemovals, finishClassRun } from '../features/classes/handlers/class-run.ts';
import { planTransferSteps } from '../features/links/handlers/run-steps.ts';
import { createReplicator } from '../features/replication/service.ts';
import type { JobHandlers, RunHandler } from '../jobs/handlers.ts';
import { replicaStepHandler } from '../features/replication/handlers/replica-step.ts';
import { createTransferStepHandler } from '../features/links/handlers/transfer.ts';
import { classBaseStepHandler, classMachineStepHandler } from '../features/classes/handlers/class-steps.ts';
import { createRemoveStepHandler } from '../guests/removal/remove-step.ts';
import { isAttached, deleteGuestRecords } from '../features/classes/handlers/guest-records.ts';
import { createReplicationRunHandler } from '../features/replication/handlers/replication-run.ts';
import type { Link, LinkEndpoint } from '../features/links/link.ts';
import { type ProxmoxClient, createProxmoxClient } from '../proxmox/client.ts';

export interface JobServicesOptions extends ReplicatorOptions, Partial<Pick<LinksOptions, 'links' | 'connect'>> {
  /** Called after the features' own scan listeners. */
  readonly scanListeners?: ReplicationHooks['scanListeners'];
}

/** Connects the features to the job engine. No work begins until the replicator is started. */
export function createJobServices(options: JobServicesOptions): { replicator: Replicator; links: LinkService } {
  const { store, clock, links = [], connect = createLinkClientFactory(options), scanListeners = [] } = options;
  const now = () => new Date(clock.now());
  const families = { loadFamilyLookup: (clusterId: string) => loadFamilyLookup(store.prisma, clusterId) };
  const linkContext = createLinkContext({ ...options, ...families, links, connect });
  const runtime = createReplicationRuntime(options, {
    ...families,
    listOriginalRemovals: (clusterId) => listOriginalRemovals(options, clusterId),
    scanListeners: [
      (scan) => reconcileUntrackedGuests(scan, now()),
      createRevokedCloneTracker({ clock }),
      (scan) => recordStaleLocks(scan, now()),
      ...scanListeners,
    ],
    planners: [
      async (input) => ({ orders: await planPendingRemovals(input, now()) }),
      (input) => planTransferSteps(linkContext, input),
    ],
  });
  return {
    replicator: createReplicator(runtime, createJobHandlers(runtime, linkContext)),
    links: createLinkService(linkContext),
  };
}

/** The registry of job kinds. To add a kind, extend its Prisma enum and register its handler here. */
function createJobHandlers(runtime: ReplicationRuntime, links: LinkContext): JobHandlers {
  // Replication runs also remove class guests, so they update class states too.
  const onFinished: RunHandler['onFinished'] = (database, run) =>
    finishClassRun(database, run, new Date(runtime.clock.now()));
  const classRun: RunHandler = { pausable: false, onFinished };
  return {
    steps: {
      REPLICA: replicaStepHandler,
      TRANSFER: createTransferStepHandler(links),
      CLASS_BASE: classBaseStepHandler,
      CLASS_TEACHER: classMachineStepHandler,
      CLASS_STUDENT: classMachineStepHandler,
      REMOVE: createRemoveStepHandler({
        isClaimed: isAttached,
        authorizeOriginal: authorizeOriginalRemoval,
        onFailed: auditOriginalFailure,
        onRemoved: [auditOriginalRemoved, deleteGuestRecords],
      }),
    },
    runs: {
      REPLICATION: { ...createReplicationRunHandler(runtime), onFinished },
      REMOVAL: { pausable: false },
      CLASS_DEPLOY: classRun,
      CLASS_STUDENTS: classRun,
      CLASS_RESET: classRun,
      CLASS_DELETE: classRun,
    },
  };
}

/** Knocks at a link's target as its token. One try: whoever asks has more to do. */
function createLinkClientFactory({ clock, random }: JobServicesOptions): (link: Link, entry: LinkEndpoint) => ProxmoxClient {
  return ({ to, token, fingerprint }, { host, port }) =>
    createProxmoxClient({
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
