import { createClassExtension } from '../features/classes/work/class-extension.ts';
import { createClassService } from '../features/classes/service/create-class-service.ts';
import type { ClassService } from '../features/classes/service/class-service.ts';
import type { ClusterConfig, Config } from '../config/config.ts';
import type { LinkConfig } from '../config/link.ts';
import { revealConnection } from '../config/reveal-connection.ts';
import { createDoctor, type Doctor, type DoctorOptions } from '../features/doctor/doctor.ts';
import type { Logger } from '../telemetry/logger.ts';
import { openIdentityBook } from '../inventory/twins/identity-book.ts';
import { TwinGuard } from '../inventory/twins/twin-guard.ts';
import { createProxmoxClient, type ProxmoxClient } from '../proxmox/client.ts';
import type { ObservedCall } from '../proxmox/client-options.ts';
import { createCloneBook } from '../features/families/record/clone-book.ts';
import { createRetention } from '../features/families/record/create-retention.ts';
import { createFamilyKeeper } from '../features/families/record/family-keeper.ts';
import { createTagKeeper } from '../features/families/tags/tag-keeper.ts';
import { createLimiter } from '../proxmox/http/limiter.ts';
import { copyOnArrivals } from '../features/links/copy-on.ts';
import { createLinks, type LinkService } from '../features/links/create-links.ts';
import { examineLinks } from '../features/links/examine-links.ts';
import type { Entry, Link } from '../features/links/link.ts';
import { linkRulesSchema } from '../features/links/link-rules.ts';
import { keepConfigured, nameFamilies } from './record-configured.ts';
import { createReplicator } from '../features/replication/create-replicator.ts';
import type { Replicator } from '../features/replication/replicator.ts';
import type { Store } from '../store/store.ts';
import type { TroubleTeller } from './health-log.ts';
import type { Clock, Random } from '../lib/clock.ts';
import type { Tracing } from '../telemetry/tracing.ts';

/** Requests to all clusters together. */
const maxInFlight = 20;

export interface WorkshopOptions {
  readonly config: Config;
  readonly store: Store;
  readonly logger: Logger;
  readonly clock: Clock;
  readonly random: Random;
  readonly tracing: Tracing;
  /** Milliseconds of silence after which another server takes over; default: the replicator's. */
  readonly leaseMs?: number;
  /** Told of each request to Proxmox when it is over. */
  observe(call: ObservedCall): void;
  /** Tells what goes wrong with clusters. */
  readonly troubles: TroubleTeller;
  /** Called when a template's row has changed. */
  onTemplate(): void;
}

/** What works with the configured clusters. Another configuration needs another one. */
export interface Workshop {
  /** Absent when offline: then Proxmox is never contacted. */
  readonly replicator: Replicator | undefined;
  readonly classes: ClassService;
  /** Absent when offline. */
  readonly doctor: Doctor | undefined;
  /** Somebody changed families: what follows from it is done, once this has been started. */
  followFamilies(): void;
  /** Absent when offline. */
  readonly links: LinkService | undefined;
  start(): Promise<void>;
  /** Ends in order; what is half done in Proxmox is adopted by the next one. */
  stop(): Promise<void>;
}

/** Connects the clusters with the store. Nothing is sent before the start. */
export function createWorkshop(options: WorkshopOptions): Workshop {
  const { config, store, logger, clock, random, tracing, troubles, onTemplate } = options;
  const { clients, twins } = connectClusters(options);
  const tools = { store, clients, clock, random, tracing, logger };
  const retention = createRetention({ store, clock });
  const links = createLinks({
    ...tools,
    retention,
    links: (config.links ?? []).map(toLink),
    connect: enterBy(options),
  });
  const replicator = config.offline
    ? undefined
    : createReplicator({
        ...tools,
        policies: new Map(config.clusters.map((cluster) => [cluster.id, cluster.replication])),
        families: nameFamilies(config),
        intervals: {
          runMs: config.replicationInterval,
          scanMs: config.scanInterval,
          ...(options.leaseMs !== undefined && { leaseMs: options.leaseMs }),
        },
        runAtStart: config.replicateAtStart,
        extensions: [createClassExtension({ clock }), createCloneBook({ clock }), links.extension],
        retention,
        ways: links.ways,
      });
  replicator?.events.on('template', onTemplate);
  if (replicator) troubles.listen(replicator.events);
  if (replicator) copyOnArrivals(replicator, logger);
  const families = createFamilyKeeper(tools);
  const tags = replicator && createTagKeeper({ ...tools, replicator });
  let isStarted = false;
  const follow = () => {
    families.nudge();
    if (tags) void families.settled().then(tags.nudge);
  };
  // A command that only plans scans as well: it changes nothing in Proxmox.
  replicator?.events.on('scan', () => (isStarted ? follow() : families.nudge()));
  replicator?.events.on('taken', follow);
  replicator?.events.on('run', ({ status }) => {
    if (status === 'FINISHED') follow();
  });
  const stopping = new AbortController();
  let keeping = Promise.resolve();
  return {
    replicator,
    followFamilies: () => {
      if (isStarted) follow();
    },
    links: config.offline ? undefined : links.service,
    classes: createClassService({ ...tools, replicator }),
    doctor:
      replicator &&
      createDoctor({
        ...tools,
        clusters: config.clusters,
        guard: (client) => twins.guard(client),
        findPolicy: findPolicyBy(replicator),
        examineLinks: (clusterId) => examineLinks(links.service, clusterId),
      }),
    start: async () => {
      // Families may be others than at the last end.
      isStarted = true;
      follow();
      await replicator?.start({ shares: true });
      if (replicator) keeping = keepConfigured(tools, config, { signal: stopping.signal, onChange: follow });
    },
    stop: async () => {
      stopping.abort();
      await Promise.all([keeping, replicator?.stop()]);
      await families.settled();
      await tags?.stop();
      twins.close();
      for (const client of clients.values()) client.close();
    },
  };
}

/** Checked when the configuration was read; a program that brings its own may leave it out. */
function toLink({ rules, ...access }: LinkConfig): Link {
  return { ...access, ...linkRulesSchema.parse(rules) };
}

/** Knocks at a link's target as its token. One try: whoever asks has more to do. */
function enterBy({ clock, random }: WorkshopOptions): (link: Link, entry: Entry) => ProxmoxClient {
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

function findPolicyBy(replicator: Replicator): DoctorOptions['findPolicy'] {
  return async (clusterId) => (await replicator.readPolicies([clusterId])).get(clusterId)?.policy;
}

/** Clients of all clusters, of none when offline. One that has two entries is worked with under the first. */
function connectClusters({ config, store, clock, ...tools }: WorkshopOptions): {
  clients: ReadonlyMap<string, ProxmoxClient>;
  twins: TwinGuard;
} {
  const { logger, random, tracing, observe } = tools;
  const limiter = createLimiter(maxInFlight);
  const connect = (cluster: ClusterConfig) =>
    createProxmoxClient({
      connection: revealConnection(cluster),
      clock,
      random,
      logger,
      observe,
      tracing,
      limiter,
    });
  const entries = config.offline ? [] : config.clusters;
  const clients = new Map(entries.map((cluster) => [cluster.id, connect(cluster)]));
  const twins = new TwinGuard({ entries, clients, book: openIdentityBook(store), clock });
  return { clients: new Map([...clients].map(([id, client]) => [id, twins.guard(client)])), twins };
}
