import { createWakeSignal } from '../../../lib/concurrency.ts';
import type { Store } from '../../../store/store.ts';
import type { Replicator } from '../../replication/index.ts';
import { computeChannelTags } from '../plan/tags.ts';
import { readFamilies } from '../repository.ts';
import { findTagDrift, type FamilyTags, type TaggedCluster } from './drift.ts';
import { syncClusterTags, type TagSyncContext } from './sync.ts';

/** Keeps the tags of templates in Proxmox as policies and the channels of families want them. */
export interface TagReconciler {
  /** Something may have changed: tags are looked at as soon as the last look is over. */
  trigger(): void;
  /** Resolves when nobody looks any more. */
  settled(): Promise<void>;
  /** Lets the look that is under way come to its end for some seconds. The next keeper goes on. */
  stop(): Promise<void>;
}

export interface TagReconcilerOptions extends Pick<TagSyncContext, 'clock' | 'random'> {
  readonly store: Store;
  /** By the ids of the configured clusters. */
  readonly clients: ReadonlyMap<string, unknown>;
  readonly replicator: Pick<Replicator, 'readPolicies' | 'withLease'>;
  readonly logger: TagSyncContext['logger'] & { error(fields: object, message: string): void };
}

/** Milliseconds that a look has to come to its end. */
const stopTimeoutMs = 3000;

/** Milliseconds until the next look where another server puts tags right now: it may go by what was known before. */
const leaseRetryMs = 5000;

const failureMessage = 'Tags of templates could not be looked at; the next scan tries again';

/** Makes a keeper; nothing happens until it is nudged. Nudges during a look come to one look more. */
export function createTagReconciler(options: TagReconcilerOptions): TagReconciler {
  const stopping = new AbortController();
  const { signal } = stopping;
  const bell = createWakeSignal(options.clock);
  let isWanted = false;
  let isStopping = false;
  let looking: Promise<void> | undefined;
  const look = async () => {
    while (isWanted && !signal.aborted) {
      isWanted = false;
      try {
        if (await reconcileClusters({ ...options, signal })) continue;
        await bell.wait(leaseRetryMs, signal);
        isWanted = !isStopping;
      } catch (error) {
        if (!signal.aborted) options.logger.error({ err: error }, failureMessage);
      }
    }
    looking = undefined;
  };
  return {
    trigger: () => {
      isWanted = true;
      bell.notify();
      looking ??= look();
    },
    settled: async () => looking,
    stop: async () => {
      isStopping = true;
      isWanted = false;
      bell.notify();
      const over = new AbortController();
      const patience = options.clock.sleep(stopTimeoutMs, over.signal).catch(() => undefined);
      await Promise.race([looking, patience]);
      over.abort();
      stopping.abort(new Error('the server stops'));
      await looking;
    },
  };
}

interface ReconcileContext extends TagReconcilerOptions {
  readonly signal: AbortSignal;
}

/** False: another server is at it in some cluster. */
async function reconcileClusters(options: ReconcileContext): Promise<boolean> {
  const { clients, logger, signal } = options;
  const keep = (cluster: TaggedCluster) =>
    reconcileCluster(options, cluster).catch((error: unknown) => {
      if (!signal.aborted) logger.error({ err: error, clusterId: cluster.clusterId }, failureMessage);
      return true;
    });
  const done = await Promise.all((await readClusters(options, [...clients.keys()])).map(keep));
  return done.every(Boolean);
}

/** Whoever finds something to do does it, unless another server is at it; then by what is known once no other one is. */
async function reconcileCluster(options: ReconcileContext, cluster: TaggedCluster): Promise<boolean> {
  const { store, clock, random, logger, replicator, signal } = options;
  const { clusterId } = cluster;
  const find = (one: TaggedCluster) => findTagDrift(store.prisma, one, clock.now());
  if (!(await find(cluster))) return true;
  return replicator.withLease({ clusterId, purpose: 'tags', signal }, (held) =>
    syncClusterTags({ ...held, clock, random, logger }, async () => {
      const [anew] = await readClusters(options, [clusterId]);
      return anew && find(anew);
    }),
  );
}

/** Those of which nobody wants anything of tags, and nobody did, are passed over; so are those that are paused. */
async function readClusters(
  options: ReconcileContext,
  clusterIds: readonly string[],
): Promise<TaggedCluster[]> {
  const { store, replicator } = options;
  const findFamily = await readChannelTags(options);
  const policies = await replicator.readPolicies(clusterIds);
  const noted = await store.prisma.givenTags.groupBy({ by: ['clusterId'] });
  const paused = await store.prisma.cluster.findMany({ where: { paused: true }, select: { id: true } });
  return clusterIds.flatMap((clusterId): TaggedCluster[] => {
    const { paused: isPaused = false, tags: policy } = policies.get(clusterId)?.policy ?? {};
    const isMeant = findFamily ?? policy ?? noted.find((one) => one.clusterId === clusterId);
    if (isPaused || paused.some(({ id }) => id === clusterId) || !isMeant) return [];
    return [{ clusterId, policy, findFamily: findFamily ?? (() => undefined) }];
  });
}

/** Finds the tags of a version's family; undefined where no family has tags for its channels. */
async function readChannelTags({
  store,
  clock,
}: ReconcileContext): Promise<((versionId: number) => FamilyTags | undefined) | undefined> {
  // Few have: the others are not read with all their versions after each scan.
  const likely = await store.prisma.family.findMany({
    where: { spec: { contains: '"channels":"tags"' } },
    select: { name: true },
  });
  if (likely.length === 0) return undefined;
  const families = await readFamilies(
    store.prisma,
    likely.map(({ name }) => name),
  );
  const known = new Map(
    families
      .filter(({ spec }) => spec.channels === 'tags')
      .flatMap((family) => {
        const tags = { family: family.name, ...computeChannelTags(family, clock.now()) };
        return family.versions.map(({ id }) => [id, tags] as const);
      }),
  );
  return (versionId) => known.get(versionId);
}
