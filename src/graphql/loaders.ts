import DataLoader from 'dataloader';
import { z } from 'zod';
import type {
  HubEvent,
  Prisma,
  PrismaClient,
  ReplicationStep,
  Template,
  TemplateChange,
} from '../../prisma/generated/sqlite/client.ts';
import { readRunWaits, type EffectivePolicy, type RunWait } from '../features/replication/index.ts';
import { isReplicaOf, isSourceOf } from '../inventory/lineage/sql.ts';
import type { Clock } from '../lib/clock.ts';
import { RowRef } from '../store/sql/row-ref.ts';
import { join, sql } from '../store/sql/sql.ts';
import type { Store } from '../store/store.ts';
import type { Services } from './services.ts';
import type { LinkRead, SubqueryRead } from './sql/descriptors.ts';
import { placements, type Placement } from './sql/reads/placements.ts';
import { loadKeyed, writeOrder } from './sql/rows.ts';

/** A row by its number, with the columns that are wanted of it, or of what it leads to. */
interface LoaderKey<Query = TemplateQuery> {
  readonly id: number;
  readonly query: Query;
}

/** The columns and relations of a step that are wanted. */
interface StepQuery {
  select?: Prisma.ReplicationStepSelect;
}

/** What fields of many rows ask for, each loaded together for all rows of a level. */
export interface Loaders {
  /** The sources of a replica: one, or none where it is not known here. */
  readonly sources: DataLoader<LoaderKey, Template[]>;
  readonly replicas: DataLoader<LoaderKey, Template[]>;
  /** A template by its number; null when it is not there. */
  readonly templates: DataLoader<LoaderKey, Template | null>;
  /** A step by its number; null when it is not there. */
  readonly steps: DataLoader<LoaderKey<StepQuery>, ReplicationStep | null>;
  /** What is the case for the original with a number on every node of its cluster. */
  readonly placements: DataLoader<number, Placement[]>;
  /** A change by its number; null when it is not there. */
  readonly change: DataLoader<number, TemplateChange | null>;
  /** An event by its number; null when it is not there. */
  readonly event: DataLoader<number, HubEvent | null>;
  /** The replication policy of a cluster; null for those that are not configured, and offline. */
  readonly policy: DataLoader<string, EffectivePolicy | null>;
  /** What holds a run, by its number; null when nothing does. */
  readonly hold: DataLoader<number, RunWait | null>;
}

/** What loaders read from. */
interface LoaderOptions {
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
}

/** Makes the loaders of one request. */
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
    placements: createLoader<number, Placement[]>((ids) => loadSubquery(store, placements, ids), []),
    change: createLoader<number, TemplateChange | null>((ids) => findChanges(store.prisma, ids), null),
    event: createLoader<number, HubEvent | null>((ids) => findEvents(store.prisma, ids), null),
    // A stream outlasts a change of the configuration, which brings another replicator.
    policy: createLoader<string, EffectivePolicy | null>(
      async (ids) =>
        services.replicator?.readPolicies([...new Set(ids)]) ?? new Map<string, EffectivePolicy>(),
      null,
    ),
    hold: createLoader<number, RunWait | null>(
      async (ids) => services.replicator?.findRunWaits(ids) ?? readRunWaits({ store, clock }, ids),
      null,
    ),
  };
}

/** Creates a loader from a lookup that returns a map. A key that the map lacks resolves to `missing`. */
function createLoader<Key, Value>(
  loadMany: (keys: readonly Key[]) => Promise<ReadonlyMap<Key, Value>>,
  missing: Value,
): DataLoader<Key, Value> {
  const load = async (keys: readonly Key[]) => {
    const values = await loadMany(keys);
    return keys.map((key) => values.get(key) ?? missing);
  };
  // A subscription keeps its loaders across events, so cached values would become stale.
  return new DataLoader(load, { cache: false, batchScheduleFn: (dispatch) => void setImmediate(dispatch) });
}

async function findChanges(
  prisma: PrismaClient,
  ids: readonly number[],
): Promise<Map<number, TemplateChange>> {
  const changes = await prisma.templateChange.findMany({ where: { id: { in: [...ids] } } });
  return new Map(changes.map((change) => [change.id, change]));
}

async function findEvents(prisma: PrismaClient, ids: readonly number[]): Promise<Map<number, HubEvent>> {
  const events = await prisma.hubEvent.findMany({ where: { id: { in: [...ids] } } });
  return new Map(events.map((event) => [event.id, event]));
}

function createLinkLoader(store: Store, link: LinkRead): DataLoader<LoaderKey, Template[]> {
  return createQueryLoader<TemplateQuery, Template[]>(
    (ids, query) => findLinked(store, link, { ids, query }),
    [],
  );
}

/** Loads rows by their numbers, with what is wanted of them. */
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

/** One load for each choice of columns: usually one, as all rows of a level are asked the same. */
function createQueryLoader<Query extends object, Value>(
  loadMany: (ids: readonly number[], query: Query) => Promise<ReadonlyMap<number, Value>>,
  missing: Value,
): DataLoader<LoaderKey<Query>, Value> {
  return createLoader<LoaderKey<Query>, Value>(async (asked) => {
    const answers = new Map<LoaderKey<Query>, Value>();
    for (const group of Map.groupBy(asked, ({ query }) => JSON.stringify(query)).values()) {
      const [first] = group;
      if (!first) continue;
      const found = await loadMany([...new Set(group.map(({ id }) => id))], first.query);
      for (const one of group) answers.set(one, found.get(one.id) ?? missing);
    }
    return answers;
  }, missing);
}

/** The original that a replica was made from. Of several rows the lowest id is taken, as REST does. */
export const sourceLink: LinkRead = {
  kind: 'link',
  model: 'Template',
  orders: [{ column: 'id', direction: 'asc' }],
  where: isSourceOf,
};

/** The copies of a template, class templates among them, by id. */
export const replicaLink: LinkRead = {
  kind: 'link',
  model: 'Template',
  orders: [{ column: 'id', direction: 'asc' }],
  where: isReplicaOf,
};

/** The columns and relations that a field of GraphQL wants, as Pothos works them out. */
export interface TemplateQuery {
  select?: Prisma.TemplateSelect;
}

const pairList = z.array(z.object({ origin: z.number(), id: z.number() }));

/** Finds the templates that belong to rows, by one statement, and loads what is wanted of them by Prisma. */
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
  const rows = await loadKeyed(pairs, (wanted) =>
    store.prisma.template.findMany({ ...(select ? { select } : {}), ...wanted }),
  );
  const byOrigin = Map.groupBy(pairs, (pair) => pair.origin);
  return new Map(
    [...byOrigin].map(([id, linked]) => [id, linked.flatMap((pair) => rows.get(pair.id) ?? [])]),
  );
}

const subqueryResultSchema = z.array(z.object({ id: z.number(), gathered: z.string() }));

/** Gathers what follows from rows of other tables, for many templates by one statement. */
async function loadSubquery<Value>(
  store: Store,
  read: SubqueryRead<Value>,
  ids: readonly number[],
): Promise<Map<number, Value>> {
  const row = new RowRef(store, 'Template', 't');
  const found = await store.prisma.$queryRaw(
    sql`SELECT ${row.column('id')} AS id, ${read.write(row)} AS gathered FROM ${row.from}
        WHERE ${row.column('id')} IN (${join([...ids])})`,
  );
  return new Map(
    subqueryResultSchema.parse(found).map(({ id, gathered }) => [id, read.finish(JSON.parse(gathered))]),
  );
}
