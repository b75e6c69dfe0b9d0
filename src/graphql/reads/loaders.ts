import DataLoader from 'dataloader';
import type {
  HubEvent,
  Prisma,
  PrismaClient,
  ReplicationStep,
  Template,
  TemplateChange,
} from '../../../prisma/generated/sqlite/client.ts';
import type { Hold } from '../../features/replication/hold/hold.ts';
import { readHolds } from '../../features/replication/hold/read-holds.ts';
import type { PolicyInForce } from '../../features/replication/policy/policy-in-force.ts';
import type { Store } from '../../store/store.ts';
import type { Clock } from '../../lib/clock.ts';
import type { LinkRead } from '../fields/field-read.ts';
import { replicaLink, sourceLink } from '../fields/links.ts';
import { loadKeyed } from '../rows/load-rows.ts';
import type { Services } from '../services.ts';
import { findGathered } from './find-gathered.ts';
import { findLinked, type TemplateQuery } from './find-linked.ts';
import type { Placement } from './place-on-node.ts';
import { placements } from './placements.ts';

/** A row by its number, with the columns that are wanted of it, or of what it leads to. */
interface Asked<Query = TemplateQuery> {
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
  readonly sources: DataLoader<Asked, Template[]>;
  readonly replicas: DataLoader<Asked, Template[]>;
  /** A template by its number; null when it is not there. */
  readonly templates: DataLoader<Asked, Template | null>;
  /** A step by its number; null when it is not there. */
  readonly steps: DataLoader<Asked<StepQuery>, ReplicationStep | null>;
  /** What is the case for the original with a number on every node of its cluster. */
  readonly placements: DataLoader<number, Placement[]>;
  /** A change by its number; null when it is not there. */
  readonly change: DataLoader<number, TemplateChange | null>;
  /** An event by its number; null when it is not there. */
  readonly event: DataLoader<number, HubEvent | null>;
  /** The replication policy of a cluster; null for those that are not configured, and offline. */
  readonly policy: DataLoader<string, PolicyInForce | null>;
  /** What holds a run, by its number; null when nothing does. */
  readonly hold: DataLoader<number, Hold | null>;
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
    placements: createLoader<number, Placement[]>((ids) => findGathered(store, placements, ids), []),
    change: createLoader<number, TemplateChange | null>((ids) => findChanges(store.prisma, ids), null),
    event: createLoader<number, HubEvent | null>((ids) => findEvents(store.prisma, ids), null),
    // A stream outlasts a change of the configuration, which brings another replicator.
    policy: createLoader<string, PolicyInForce | null>(
      async (ids) => services.replicator?.readPolicies([...new Set(ids)]) ?? new Map<string, PolicyInForce>(),
      null,
    ),
    hold: createLoader<number, Hold | null>(
      async (ids) => services.replicator?.findHolds(ids) ?? readHolds({ store, clock }, ids),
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

function createLinkLoader(store: Store, link: LinkRead): DataLoader<Asked, Template[]> {
  return createQueryLoader<TemplateQuery, Template[]>(
    (ids, query) => findLinked(store, link, { ids, query }),
    [],
  );
}

/** Loads rows by their numbers, with what is wanted of them. */
function createRowLoader<Query extends object, Row extends { id: number }>(
  load: (query: Query, where: { id: { in: number[] } }) => Promise<Row[]>,
): DataLoader<Asked<Query>, Row | null> {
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
): DataLoader<Asked<Query>, Value> {
  return createLoader<Asked<Query>, Value>(async (asked) => {
    const answers = new Map<Asked<Query>, Value>();
    for (const group of Map.groupBy(asked, ({ query }) => JSON.stringify(query)).values()) {
      const [first] = group;
      if (!first) continue;
      const found = await loadMany([...new Set(group.map(({ id }) => id))], first.query);
      for (const one of group) answers.set(one, found.get(one.id) ?? missing);
    }
    return answers;
  }, missing);
}
