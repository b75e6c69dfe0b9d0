/**
 * Caches the evaluation (see `evaluate.ts`) for each database, and evaluates a cluster again only if its state has
 * changed.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '../../lib/clock.ts';
import { compareStrings } from '../../lib/compare.ts';
import { inTurns } from '../../lib/concurrency.ts';
import { ShutdownError } from '../../lib/shutdown.ts';
import { feedTriggers, type FeedEntryKind } from '../../store/change-feed.ts';
import { chunk } from '../../store/chunk.ts';
import { readDatabaseId } from '../../store/database-id.ts';
import { addDependencies, recordDependencies } from '../../store/dependencies.ts';
import type { Store } from '../../store/store.ts';
import { createTemplateReader, listChangedTemplateIds } from './changed-templates.ts';
import { evaluateCluster, type ClusterEvaluation, type Evaluation } from './evaluate.ts';
import { avoidAliases } from './names.ts';
import type { NameParts } from './policy/replica-name.ts';
import { createBlankState, type ClusterState } from './scanned-snapshot.ts';
import { readCatalog, readClusterSnapshots, type ClusterSnapshot } from './snapshot.ts';
import { addTransfers } from './transfers.ts';

export interface EvaluationContext {
  readonly store: Store;
  readonly clock: Pick<Clock, 'now'>;
}

interface CachedEvaluation extends Awaited<ReturnType<typeof readCatalog>> {
  /** The position in the change feed up to which the evaluation is valid. */
  readonly cursor: string;
  readonly evaluation: Evaluation;
}

interface Cache {
  last: Promise<CachedEvaluation | undefined>;
  /** A refresh that is queued behind `last`. All callers that arrive before it starts share its result. */
  next?: Promise<CachedEvaluation>;
}

const caches = new WeakMap<object, Cache>();

/** Only a write to one of these tables can invalidate an evaluation. */
const feedTables = new Set(feedTriggers.flatMap(({ kind, table }) => (kind === 'ClassMachine' ? [] : table)));

/** Returns when an evaluation changes without a write, in epoch milliseconds, or Infinity. */
function findExpiry({ changesAt, evaluation }: CachedEvaluation): number {
  return Math.min(changesAt, ...evaluation.clusters.map((cluster) => cluster.changesAt ?? Infinity));
}

/** The snapshot from which each cached evaluation was derived. */
const snapshots = new WeakMap<ClusterEvaluation, ClusterSnapshot>();

/** The database clients of the servers that are stopping. */
const abandoned = new WeakSet<object>();

/**
 * Makes the running evaluation of a store, and every later one, fail before it reads more clusters. A server calls this
 * when it stops, because evaluating many large clusters takes longer than a shutdown may.
 */
export function abandonEvaluations(store: Store): void {
  abandoned.add((store.unscoped ?? store).prisma);
}

/**
 * Returns the current evaluation of the clusters in the store's access scope. A scope with an `ownerId`, such as a
 * teacher's, includes no clusters.
 *
 * Only `clusters` is filtered. The families, the links and a template's references to other clusters are not, so check
 * the scope before showing them.
 *
 * For a store without a scope, the same object is returned until something changes, and the same is true of each
 * cluster in it. Callers can therefore detect changes by comparing references.
 *
 * Must not be called inside a transaction.
 *
 * @throws {ShutdownError} After `abandonEvaluations`. A partial evaluation is never returned or cached.
 */
export async function readEvaluation({ store, clock }: EvaluationContext): Promise<Evaluation> {
  const root = store.unscoped ?? store;
  const cache = caches.get(root.prisma) ?? { last: Promise.resolve(undefined) };
  caches.set(root.prisma, cache);
  if (!cache.next) {
    cache.next = cache.last.then((cached) => {
      cache.next = undefined;
      // The refresh serves all callers, so each of them declares its dependencies below.
      return recordDependencies(undefined, () => refresh(root, clock.now(), cached));
    });
    // If the refresh fails, its callers get the error, and the next refresh starts with an empty cache.
    cache.last = cache.next.catch(() => undefined);
  }
  const current = await cache.next;
  const { evaluation } = current;
  addDependencies(feedTables, findExpiry(current));
  const { clusters = null, ownerId } = store.scope ?? {};
  const visible = ownerId === undefined ? clusters : [];
  return visible
    ? { ...evaluation, clusters: evaluation.clusters.filter(({ id }) => visible.includes(id)) }
    : evaluation;
}

/** Returns the current evaluation of one cluster, or undefined if it does not exist or is not accessible. */
export async function readClusterEvaluation(
  context: EvaluationContext,
  clusterId: string,
): Promise<ClusterEvaluation | undefined> {
  return (await readEvaluation(context)).clusters.find(({ id }) => id === clusterId);
}

/** Returns the state behind the current evaluation of a cluster, to which a plan applies its scan. */
export async function readClusterState(context: EvaluationContext, clusterId: string): Promise<ClusterState> {
  const catalog = await readEvaluation(context);
  const cluster = catalog.clusters.find(({ id }) => id === clusterId);
  return { catalog, snapshot: (cluster && snapshots.get(cluster)) ?? createBlankState(clusterId).snapshot };
}

/**
 * Returns a function that chooses another name for a finished copy whose regular name is also an alias in the
 * cluster. That function returns undefined if the copy can use its regular name.
 */
export function createAliasAvoider(context: EvaluationContext, clusterId: string) {
  return async (copy: NameParts): Promise<string | undefined> => {
    const reserved = (await readClusterEvaluation(context, clusterId))?.reservedNames;
    return reserved?.has(copy.name) ? avoidAliases('<name>', copy, reserved) : undefined;
  };
}

/**
 * If more rows than this have changed, all clusters are evaluated again. For comparison, a cluster's first scan
 * changes two rows per template.
 */
const maxChanges = 50_000;

/**
 * The entries that do not invalidate the cache. Every scan writes its cluster's row, and every progress report writes
 * a step and its run. A change to those rows that can affect the evaluation also produces a `Placements`, `RunState` or
 * `StepState` entry, which does invalidate it.
 */
const ignoredKinds: readonly FeedEntryKind[] = [
  'ClassDetails',
  'ClassMachine',
  'Cluster',
  'ReplicationRun',
  'ReplicationStep',
  'TemplateChange',
];

/** The number of clusters that are read from the database at once, which limits memory use. */
const clustersPerSnapshot = 5;

async function refresh(
  store: Store,
  now: number,
  cached: CachedEvaluation | undefined,
): Promise<CachedEvaluation> {
  const { prisma, changes } = store;
  const cursor = await changes.findEnd(cached?.cursor);
  const range = cached && { after: cached.cursor, until: cursor, limit: maxChanges, except: ignoredKinds };
  const changed = cached?.cursor === cursor ? [] : range && (await changes.read(range));
  const isExpired = ({ changesAt = Infinity }: Pick<ClusterEvaluation, 'changesAt'>) => now >= changesAt;
  if (cached && changed?.length === 0 && now < findExpiry(cached)) return { ...cached, cursor };
  const databaseId = await readDatabaseId(store);
  const shared = await readCatalog(prisma, now, databaseId);
  const isSameCatalog =
    shared.revision === cached?.revision && isDeepStrictEqual(shared.catalog, cached.catalog);
  const templateIds = listChangedTemplateIds(changed ?? []);
  const earlier =
    (changed && cached?.evaluation.clusters.flatMap((cluster) => snapshots.get(cluster) ?? [])) ?? [];
  const readTemplates = createTemplateReader(store, { earlier, ids: templateIds, cursor });
  // The entry of a template that has moved names only its new cluster.
  const holders = earlier.filter(({ templates }) => templates.some(({ id }) => templateIds.has(id)));
  const changedIds = new Set([
    ...(changed ?? []).map(({ clusterId }) => clusterId),
    ...holders.map(({ id }) => id),
  ]);
  const valid =
    isSameCatalog && changed
      ? cached.evaluation.clusters.filter((cluster) => !changedIds.has(cluster.id) && !isExpired(cluster))
      : [];
  const clusters = new Map(valid.map((cluster) => [cluster.id, cluster]));
  const ids = (await prisma.cluster.findMany({ where: { removed: false }, select: { id: true } })).map(
    ({ id }) => id,
  );
  const evaluate = async (staleIds: readonly string[], links: Evaluation['links']): Promise<Evaluation> => {
    const catalog = { ...shared.catalog, links };
    for await (const batch of inTurns(chunk(staleIds, clustersPerSnapshot))) {
      if (abandoned.has(prisma)) throw new ShutdownError();
      for await (const snapshot of inTurns(
        await readClusterSnapshots(prisma, batch, { databaseId, now, readTemplates }),
      )) {
        const cluster = evaluateCluster(snapshot, catalog);
        snapshots.set(cluster, snapshot);
        clusters.set(snapshot.id, cluster);
      }
    }
    return { ...catalog, clusters: [...clusters.values()].sort((a, b) => compareStrings(a.id, b.id)) };
  };
  const stale = ids.filter((id) => !clusters.has(id));
  const draft = await evaluate(stale, isSameCatalog ? cached.evaluation.links : shared.catalog.links);
  // A link's transfers and renames follow from both of its clusters, and decide which copies in its target are being
  // updated, and their names. Neither has a bearing on the link, so evaluating those targets once more is enough.
  const links = addTransfers(draft, now);
  const listWork = (link?: Evaluation['links'][number]) => [
    link?.transfers ?? [],
    [...(link?.renames ?? [])],
  ];
  const targets = links
    .filter((link, index) => !isDeepStrictEqual(listWork(link), listWork(draft.links[index])))
    .map(({ toId }) => toId);
  return {
    ...shared,
    cursor,
    evaluation: await evaluate(
      ids.filter((id) => targets.includes(id)),
      links,
    ),
  };
}
