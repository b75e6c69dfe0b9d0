/**
 * Everything that families, builds and links contribute to the core, which imports none of them. The rest of `app/`
 * decides when each part is called. `test/app/optional-features.scenario.test.ts` runs a server without them.
 */
import {
  buildStepHandler,
  createBuildJobs,
  createDownloader,
  listOperatorBuilds,
  listSources,
  readBuildSettings,
  restoreBuilds,
} from '../features/builds/index.ts';
import type { FamilyFacts } from '../features/classes/index.ts';
import {
  auditOriginalFailure,
  auditOriginalRemoved,
  authorizeOriginalRemoval,
  createFamilyReconciler,
  createListingService,
  createNamingInputs,
  createRevokedCloneTracker,
  familyChannels,
  listOriginalRemovals,
  loadFamilyLookup,
  readFamilies,
  readGateFamilies,
  readNewestVmids,
} from '../features/families/index.ts';
import {
  createLinkContext,
  createLinkService,
  createRemoteCopyAccess,
  createTransferStepHandler,
  diagnoseLinks,
  planTransferSteps,
  refreshLinkBlockers,
  type Link,
  type LinksOptions,
} from '../features/links/index.ts';
import { readPolicy, type ReplicatorOptions } from '../features/replication/index.ts';
import type { NodeEndpoint } from '../lib/endpoint.ts';
import { createProxmoxClient, type ProxmoxClient } from '../proxmox/client.ts';

/** What families and builds tell lookups and classes. */
export const familyFacts: FamilyFacts = {
  channels: familyChannels,
  listAliases: async (database) =>
    (await readFamilies(database)).flatMap(({ spec }) => Object.values(spec.aliases)),
  readBuildSettings,
};

export const optionalFeatures = {
  families: {
    familyFacts,
    createFamilyReconciler,
    createListingService,
    createNamingInputs,
    createRevokedCloneTracker,
    loadFamilyLookup,
    readGateFamilies,
    readNewestVmids,
    listOriginalRemovals,
    authorizeOriginalRemoval,
    auditOriginalRemoved,
    auditOriginalFailure,
  },
  builds: {
    buildStepHandler,
    createBuildJobs,
    createDownloader,
    listOperatorBuilds,
    listSources,
    restoreBuilds,
  },
  links: {
    createLinkJobs,
    diagnoseLinks,
  },
};

export type OptionalFeatures = Readonly<typeof optionalFeatures>;
export type LinkJobs = ReturnType<typeof createLinkJobs>;

export interface LinkJobOptions extends ReplicatorOptions, Partial<Pick<LinksOptions, 'links' | 'connect'>> {
  /** Creates the clients for link targets, unless `connect` is set. */
  readonly createClient?: typeof createProxmoxClient;
}

/** Creates the parts of links, which share their caches. */
function createLinkJobs(options: LinkJobOptions) {
  const { store, links = [], connect = createLinkClientFactory(options) } = options;
  const context = createLinkContext({
    ...options,
    links,
    connect,
    loadFamilyLookup: (clusterId) => loadFamilyLookup(store.prisma, clusterId),
    readNewestVmids: (clusterId) => readNewestVmids(options, clusterId),
    readPolicy: (clusterId) => readPolicy(options, clusterId),
  });
  return {
    service: createLinkService(context),
    stepHandler: createTransferStepHandler(context),
    remoteCopies: createRemoteCopyAccess(context),
    planSteps: planTransferSteps.bind(undefined, context),
    refreshBlockers: refreshLinkBlockers.bind(undefined, context),
  };
}

/** Returns a factory for clients that authenticate to a link's target cluster. Requests are not retried. */
function createLinkClientFactory({
  clock,
  random,
  createClient = createProxmoxClient,
}: LinkJobOptions): (link: Link, entry: NodeEndpoint) => ProxmoxClient {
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
