import DataLoader from 'dataloader';
import { z } from 'zod';
import type {
  HubEvent,
  Prisma,
  ReplicationStep,
  Template,
  TemplateChange,
} from '../../prisma/generated/sqlite/client.ts';
import type { ClassStatus } from '../features/classes/index.ts';
import {
  readPlacements,
  readRunWaits,
  type EffectivePolicy,
  type Placement,
  type RunWait,
} from '../features/replication/index.ts';
import { isReplicaOf, isSourceOf } from '../inventory/lineage/sql.ts';
import type { Clock } from '../lib/clock.ts';
import { RowRef } from '../store/sql/row-ref.ts';
import { join, sql } from '../store/sql/sql.ts';
import type { Store } from '../store/store.ts';
import type { Services } from './services.ts';
import type { LinkRead } from './sql/descriptors.ts';
import { loadKeyed, writeOrder, type RowsToLoad } from './sql/rows.ts';

/** A row ID and the Prisma selection to load. */
interface LoaderKey<Query = TemplateQuery> {
  readonly id: number;
  readonly query: Query;
}

interface StepQuery {
  select?: Prisma.ReplicationStepSelect;
}

/** Per-request loaders that batch lookups by ID to avoid N+1 queries. */
export interface Loaders {
  /** Loads the original of a replica as a one-item list, or an empty list if the original is unknown. */
  readonly sources: DataLoader<LoaderKey, Template[]>;
  readonly replicas: DataLoader<LoaderKey, Template[]>;
  readonly templates: DataLoader<LoaderKey, Template | null>;
  readonly steps: DataLoader<LoaderKey<StepQuery>, ReplicationStep | null>;
  /** Loads the replication status of an original template on each node, by template ID. */
  readonly placements: DataLoader<number, Placement[]>;
  readonly change: DataLoader<number, TemplateChange | null>;
  readonly event: DataLoader<number, HubEvent | null>;
  /**
   * Loads the replication policy of a cluster. Returns null if the cluster is not configured or the server is
   * in offline mode.
   */
  readonly policy: DataLoader<string, EffectivePolicy | null>;
  /** Loads the reason why a run is waiting, by run ID. Returns null if the run is not waiting. */
  readonly runWait: DataLoader<number, RunWait | null>;
  /** Loads the live status of a class's VMs from Proxmox, by class ID. */
  readonly classStatus: DataLoader<number, ClassStatus | undefined>;
}

interface LoaderOptions {
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
}

export function createLoaders({ store, services, clock }: LoaderOptions): Loaders {
  return {
    sources: createLinkLoader(store, sourceLink),
    replicas: createLinkLoader(store, replicaLink),
    templates: createRowLoader<TemplateQuery, Template>((query, where) =>
      store.prisma.template.findMany({ ...query, where }),
    ),
    steps: createRowLoader<StepQuery, ReplicationStep>((query, where) =>
      store.prisma.replicationStep.findMany({ ...query, where }),
    ),
    placements: createLoader<number, Placement[]>(
      (ids) => readPlacements(store.prisma, { id: { in: [...ids] } }),
      [],
    ),
    change: createIdLoader((rows) => store.prisma.templateChange.findMany(rows)),
    event: createIdLoader((rows) => store.prisma.hubEvent.findMany(rows)),
    // Look up the replicator on each call: a configuration reload can replace it during a subscription.
    policy: createLoader<string, EffectivePolicy | null>(
      async (ids) =>
        services.replicator?.readPolicies([...new Set(ids)]) ?? new Map<string, EffectivePolicy>(),
      null,
    ),
    classStatus: createLoader<number, ClassStatus | undefined>(async (ids) => {
      const load = async (id: number) => [id, await services.classes?.readStatus(id)] as const;
      return new Map(await Promise.all([...new Set(ids)].map(load)));
    }, undefined),
    runWait: createLoader<number, RunWait | null>(
      async (ids) => services.replicator?.findRunWaits(ids) ?? readRunWaits({ store, clock }, ids),
      null,
    ),
  };
}

/** Each key uses one bind parameter, and a statement can have 32,766. */
const maxBatchSize = 10_000;

/** Creates a loader from a function that returns a map. Keys not in the map resolve to `missing`. */
function createLoader<Key, Value>(
  loadMany: (keys: readonly Key[]) => Promise<ReadonlyMap<Key, Value>>,
  missing: Value,
): DataLoader<Key, Value> {
  const load = async (keys: readonly Key[]) => {
    const values = await loadMany(keys);
    return keys.map((key) => values.get(key) ?? missing);
  };
  // A subscription keeps its loaders across events, so cached values would become stale.
  return new DataLoader(load, {
    cache: false,
    maxBatchSize,
    batchScheduleFn: (dispatch) => void setImmediate(dispatch),
  });
}

function createIdLoader<Row extends { id: number }>(
  load: (rows: RowsToLoad<number>) => Promise<Row[]>,
): DataLoader<number, Row | null> {
  return createLoader<number, Row | null>(async (ids) => {
    const rows = await load({ where: { id: { in: [...ids] } } });
    return new Map(rows.map((row) => [row.id, row]));
  }, null);
}

function createLinkLoader(store: Store, link: LinkRead): DataLoader<LoaderKey, Template[]> {
  return createQueryLoader<TemplateQuery, Template[]>(
    (ids, query) => findLinked(store, link, { ids, query }),
    [],
  );
}

/** Creates a loader that fetches rows by ID with a Prisma selection. */
function createRowLoader<Query extends object, Row extends { id: number }>(
  load: (query: Query, where: { id: { in: number[] } }) => Promise<Row[]>,
): DataLoader<LoaderKey<Query>, Row | null> {
  return createQueryLoader<Query, Row | null>(
    (ids, query) =>
      loadKeyed(
        ids.map((id) => ({ id })),
        ({ where }) => load(query, where),
      ),
    null,
  );
}

/** Creates a loader that groups its keys by Prisma selection and runs one query per group. */
function createQueryLoader<Query extends object, Value>(
  loadMany: (ids: readonly number[], query: Query) => Promise<ReadonlyMap<number, Value>>,
  missing: Value,
): DataLoader<LoaderKey<Query>, Value> {
  return createLoader<LoaderKey<Query>, Value>(async (keys) => {
    const results = new Map<LoaderKey<Query>, Value>();
    for (const group of Map.groupBy(keys, ({ query }) => JSON.stringify(query)).values()) {
      const [first] = group;
      if (!first) continue;
      const found = await loadMany([...new Set(group.map(({ id }) => id))], first.query);
      for (const key of group) results.set(key, found.get(key.id) ?? missing);
    }
    return results;
  }, missing);
}

/** Joins a replica to its original. If several rows match, the lowest ID is used, as in the REST API. */
export const sourceLink: LinkRead = {
  kind: 'link',
  model: 'Template',
  orders: [{ column: 'id', direction: 'asc' }],
  where: isSourceOf,
};

/** The join from a template to its replicas and class templates. Results are sorted by ID. */
export const replicaLink: LinkRead = {
  kind: 'link',
  model: 'Template',
  orders: [{ column: 'id', direction: 'asc' }],
  where: isReplicaOf,
};

/** The Prisma selection that Pothos derives from a GraphQL field. */
export interface TemplateQuery {
  select?: Prisma.TemplateSelect;
}

const pairList = z.array(z.object({ origin: z.number(), id: z.number() }));

/** Finds the IDs of related templates in one statement, then loads the selected fields with Prisma. */
async function findLinked(
  store: Store,
  link: LinkRead,
  { ids, query }: { ids: readonly number[]; query: TemplateQuery },
): Promise<Map<number, Template[]>> {
  const origin = new RowRef(store, 'Template', 'o');
  const row = new RowRef(store, link.model, 't');
  const pairs = pairList.parse(
    await store.prisma.$queryRaw(
      sql`SELECT ${origin.column('id')} AS origin, ${row.column('id')} AS id FROM ${origin.from} CROSS JOIN ${row.from}
          WHERE ${origin.column('id')} IN (${join([...ids])}) AND ${link.where(row, origin)} ORDER BY ${writeOrder(link.orders, row)}`,
    ),
  );
  const select = query.select ? { ...query.select, id: true } : undefined;
  const rows = await loadKeyed(pairs, (args) =>
    store.prisma.template.findMany({ ...(select ? { select } : {}), ...args }),
  );
  const byOrigin = Map.groupBy(pairs, (pair) => pair.origin);
  return new Map(
    [...byOrigin].map(([id, linked]) => [id, linked.flatMap((pair) => rows.get(pair.id) ?? [])]),
  );
}
