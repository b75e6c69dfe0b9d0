import type { Replicator } from '../../replication/replicator.ts';
import type { Store } from '../../../store/store.ts';
import { createBell } from '../../../lib/bell.ts';
import { readFamilies } from '../record/read-families.ts';
import { judgeChannelTags } from '../rules/channel-tags.ts';
import { findTagWork, type TaggedCluster } from './find-tag-work.ts';
import { keepTags } from './keep-tags.ts';
import type { FamilyTags } from './read-guests.ts';
import type { TagTools } from './tend-guest.ts';

/** Keeps the tags of templates in Proxmox as policies and the channels of families want them. */
export interface TagKeeper {
  /** Something may have changed: tags are looked at as soon as the last look is over. */
  nudge(): void;
  /** Resolves when nobody looks any more. */
  settled(): Promise<void>;
  /** Lets the look that is under way come to its end for some seconds. The next keeper goes on. */
  stop(): Promise<void>;
}

export interface TagKeeperOptions extends Pick<TagTools, 'clock' | 'random'> {
  readonly store: Store;
  /** By the ids of the configured clusters. */
  readonly clients: ReadonlyMap<string, unknown>;
  readonly replicator: Pick<Replicator, 'readPolicies' | 'tend'>;
  readonly logger: TagTools['logger'] & { error(fields: object, message: string): void };
}

/** Milliseconds that a look has to come to its end. */
const longestEnd = 3000;

/** Milliseconds until the next look where another server puts tags right now: it may go by what was known before. */
const pause = 5000;

const brokenOff = 'Tags of templates could not be looked at; the next scan tries again';

/** Makes a keeper; nothing happens until it is nudged. Nudges during a look come to one look more. */
export function createTagKeeper(options: TagKeeperOptions): TagKeeper {
  const stopping = new AbortController();
  const { signal } = stopping;
  const bell = createBell(options.clock);
  let isWanted = false;
  let isStopping = false;
  let looking: Promise<void> | undefined;
  const look = async () => {
    while (isWanted && !signal.aborted) {
      isWanted = false;
      try {
        if (await lookOnce({ ...options, signal })) continue;
        await bell.wait(pause, signal);
        isWanted = !isStopping;
      } catch (error) {
        if (!signal.aborted) options.logger.error({ err: error }, brokenOff);
      }
    }
    looking = undefined;
  };
  return {
    nudge: () => {
      isWanted = true;
      bell.ring();
      looking ??= look();
    },
    settled: async () => looking,
    stop: async () => {
      isStopping = true;
      isWanted = false;
      bell.ring();
      const over = new AbortController();
      const patience = options.clock.sleep(longestEnd, over.signal).catch(() => undefined);
      await Promise.race([looking, patience]);
      over.abort();
      stopping.abort(new Error('the server stops'));
      await looking;
    },
  };
}

interface Look extends TagKeeperOptions {
  readonly signal: AbortSignal;
}

/** False: another server is at it in some cluster. */
async function lookOnce(options: Look): Promise<boolean> {
  const { clients, logger, signal } = options;
  const keep = (cluster: TaggedCluster) =>
    lookAt(options, cluster).catch((error: unknown) => {
      if (!signal.aborted) logger.error({ err: error, clusterId: cluster.clusterId }, brokenOff);
      return true;
    });
  const done = await Promise.all((await readClusters(options, [...clients.keys()])).map(keep));
  return done.every(Boolean);
}

/** Whoever finds something to do does it, unless another server is at it; then by what is known once no other one is. */
async function lookAt(options: Look, cluster: TaggedCluster): Promise<boolean> {
  const { store, clock, random, logger, replicator, signal } = options;
  const { clusterId } = cluster;
  const find = (one: TaggedCluster) => findTagWork(store.prisma, one, clock.now());
  if (!(await find(cluster))) return true;
  return replicator.tend({ clusterId, what: 'tags', signal }, (held) =>
    keepTags({ ...held, clock, random, logger }, async () => {
      const [anew] = await readClusters(options, [clusterId]);
      return anew && find(anew);
    }),
  );
}

/** Those of which nobody wants anything of tags, and nobody did, are passed over; so are those that are paused. */
async function readClusters(options: Look, clusterIds: readonly string[]): Promise<TaggedCluster[]> {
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
}: Look): Promise<((versionId: number) => FamilyTags | undefined) | undefined> {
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
        const tags = { family: family.name, ...judgeChannelTags(family, clock.now()) };
        return family.versions.map(({ id }) => [id, tags] as const);
      }),
  );
  return (versionId) => known.get(versionId);
}
