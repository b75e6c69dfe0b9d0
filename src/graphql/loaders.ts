import DataLoader from 'dataloader';
import type {
  AppliedTags,
  ChannelMove,
  ClassMachine,
  Family,
  FamilyChannel,
  FamilyVersion,
  HubEvent,
  LeftoverGuest,
  Node,
  Prisma,
  ReplicationRun,
  ReplicationStep,
  Storage,
  Template,
  TemplateChange,
  VersionClone,
} from '../../prisma/types.ts';
import { describeUnknownCluster } from '../domain/unknown-cluster.ts';
import {
  listBuilds,
  readSourceStatuses,
  type BuildView,
  type SourceStatus,
} from '../features/builds/index.ts';
import {
  findIncompleteGuests,
  readDeployedStates,
  readImageSummaries,
  readRevisions,
  type ImageSummary,
  type ClassStatus,
  type DeployedState,
  type IncompleteGuest,
} from '../features/classes/index.ts';
import type { FamilySpec } from '../features/families/index.ts';
import { readCurrentBaseIds } from '../features/lookups/index.ts';
import {
  findDisplacingVmids,
  listAliasStatuses,
  listPlacements,
  listVersionBlockers,
  readEvaluation,
  type AliasStatus,
  type EffectivePolicy,
  type Gap,
  type Placement,
} from '../features/placements/index.ts';
import { readRunTitles } from '../features/replication/index.ts';
import {
  readStatus,
  type Status,
  readClassFailures,
  readOverdueScans,
  readTemplateSizes,
  type ClassFailure,
  type TemplateSizes,
} from '../features/status/index.ts';
import {
  formatAddress,
  isReplicaOf,
  isSourceOf,
  listCopyConditions,
  listSourceConditions,
  relativeColumns,
} from '../inventory/lineage/relatives.ts';
import { readRunWaits, type RunWait } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';
import type { Store } from '../store/store.ts';
import { measureRow, type Budget } from './execution/budget.ts';
import { getDelegate } from './reads/conditions.ts';
import type { Services } from './services.ts';

/** The columns and relations to load with a template, which follow from the GraphQL selection. */
export type TemplateQuery = Pick<Prisma.TemplateFindManyArgs, 'select' | 'include'>;

interface StepQuery {
  include?: Prisma.ReplicationStepInclude;
}

interface RowKey<Query> {
  readonly id: number;
  readonly query: Query;
}

interface NameKey {
  readonly clusterId: string | null;
  readonly vmid: number | null;
  readonly name: string;
}

interface LineageKey {
  readonly template: Template;
  readonly query: TemplateQuery & { where?: Prisma.TemplateWhereInput };
}

/**
 * Loads the rows that match `query` and have the column values in `parent`. Keys with the same query must name
 * the same columns. The query's `take` applies to each parent, and needs a model with an `id`.
 */
type ListLoader<Query, Row> = DataLoader<ListKey<Query, Row>, Row[]>;

interface ListKey<Query, Row> {
  readonly parent: Partial<Row>;
  readonly query: Query;
}

/** Per-request loaders that batch lookups by ID to avoid N+1 queries. */
export interface Loaders {
  /** Loads the original of a replica. If several rows match, the lowest ID is used, as in the REST API. */
  readonly source: DataLoader<LineageKey, Template | null>;
  /** Loads the replicas and class templates of a template, sorted by ID. */
  readonly replicas: DataLoader<LineageKey, Template[]>;
  readonly templates: DataLoader<RowKey<TemplateQuery>, Template | null>;
  /** Loads the name in Proxmox of a guest that a record knows by its regular name. */
  readonly proxmoxName: DataLoader<NameKey, string>;
  readonly steps: DataLoader<RowKey<StepQuery>, ReplicationStep | null>;
  readonly templateList: ListLoader<Prisma.TemplateFindManyArgs, Template>;
  readonly changeList: ListLoader<Prisma.TemplateChangeFindManyArgs, TemplateChange>;
  readonly stepList: ListLoader<Prisma.ReplicationStepFindManyArgs, ReplicationStep>;
  readonly leftoverList: ListLoader<Prisma.LeftoverGuestFindManyArgs, LeftoverGuest>;
  readonly runList: ListLoader<Prisma.ReplicationRunFindManyArgs, ReplicationRun>;
  readonly machineList: ListLoader<Prisma.ClassMachineFindManyArgs, ClassMachine>;
  readonly nodeList: ListLoader<Prisma.NodeFindManyArgs, Node>;
  readonly storageList: ListLoader<Prisma.StorageFindManyArgs, Storage>;
  /** Loads the error message for a cluster ID, or null if the caller can see that cluster. */
  readonly unknownCluster: DataLoader<string, string | null>;
  readonly scanOverdue: DataLoader<string, boolean>;
  /** Loads the status of a cluster, or of all clusters for ''. A DataLoader refuses null keys. */
  readonly status: DataLoader<string, Status | null>;
  /** Loads the `measures` column of a cluster, which would otherwise be parsed once per node and storage. */
  readonly measures: DataLoader<string, unknown>;
  /** Loads the sizes of a cluster's templates. */
  readonly templateSizes: DataLoader<string, TemplateSizes[]>;
  /** Loads the replication status of an original template on each node, by template ID. */
  readonly placements: DataLoader<number, readonly Placement[]>;
  /** Loads the VMID of the original that has displaced a template, by template ID. */
  readonly displacedByVmid: DataLoader<number, number | null>;
  /** Loads what keeps a version from being ready, by version ID. */
  readonly versionBlockers: DataLoader<number, Gap[]>;
  /** Loads what a channel's alias serves on each node, by `family@channel`. */
  readonly aliasPlacements: DataLoader<string, AliasStatus[]>;
  readonly change: DataLoader<number, TemplateChange | null>;
  readonly event: DataLoader<number, HubEvent | null>;
  /**
   * Loads the replication policy of a cluster. Returns null if the cluster is not configured or the server is
   * in offline mode.
   */
  readonly policy: DataLoader<string, EffectivePolicy | null>;
  /** Loads the reason why a run is waiting, by run ID. Returns null if the run is not waiting. */
  readonly runWait: DataLoader<number, RunWait | null>;
  readonly runTitle: DataLoader<number, string | null>;
  /** Loads the live status of a class's VMs from Proxmox, by class ID. */
  readonly classStatus: DataLoader<number, ClassStatus | undefined>;
  /** Loads the revision of a class's VM, by row ID. */
  readonly machineRevision: DataLoader<number, number | null>;
  /** Loads the database IDs of a class's current bases, by class ID. */
  readonly currentBaseIds: DataLoader<number, number[]>;
  /** Loads which images a class's students have and can get, by class ID. */
  readonly classImages: DataLoader<number, ImageSummary | undefined>;
  readonly deployedClassState: DataLoader<number, DeployedState>;
  readonly classFailures: DataLoader<number, ClassFailure[]>;
  readonly incompleteGuests: DataLoader<number, IncompleteGuest[]>;
  readonly families: DataLoader<RowKey<object>, Family | null>;
  readonly versions: DataLoader<RowKey<object>, FamilyVersion | null>;
  readonly versionList: ListLoader<Prisma.FamilyVersionFindManyArgs, FamilyVersion>;
  readonly channelList: ListLoader<Prisma.FamilyChannelFindManyArgs, FamilyChannel>;
  readonly cloneList: ListLoader<Prisma.VersionCloneFindManyArgs, VersionClone>;
  readonly appliedTagsList: ListLoader<Prisma.AppliedTagsFindManyArgs, AppliedTags>;
  readonly familySource: DataLoader<FamilySpec, SourceStatus | null>;
  /** Loads the recent channel moves of a family, by family ID. */
  readonly familyMoves: DataLoader<number, ChannelMove[]>;
  /** Loads the builds of a family, newest first, by family name. */
  readonly familyBuilds: DataLoader<string, BuildView[]>;
}

interface LoaderOptions {
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
  readonly budget: Budget;
  readonly expectsNoScans?: boolean;
}

export function createLoaders(options: LoaderOptions): Loaders {
  const { store, services, clock } = options;
  return {
    source: createQueryLoader<LineageKey, Template | null>(
      (keys, query) => loadSources(options, keys, query),
      null,
    ),
    replicas: createQueryLoader<LineageKey, Template[]>(
      (keys, query) => loadReplicas(options, keys, query),
      [],
    ),
    templates: createRowLoader(options, 'Template'),
    proxmoxName: createLoader((keys) => loadProxmoxNames(store, keys), ''),
    steps: createRowLoader(options, 'ReplicationStep'),
    templateList: createListLoader(options, 'Template'),
    changeList: createListLoader(options, 'TemplateChange'),
    stepList: createListLoader(options, 'ReplicationStep'),
    leftoverList: createListLoader(options, 'LeftoverGuest'),
    runList: createListLoader(options, 'ReplicationRun'),
    machineList: createListLoader(options, 'ClassMachine'),
    nodeList: createListLoader(options, 'Node'),
    storageList: createListLoader(options, 'Storage'),
    families: createRowLoader(options, 'Family'),
    versions: createRowLoader(options, 'FamilyVersion'),
    versionList: createListLoader(options, 'FamilyVersion'),
    channelList: createListLoader(options, 'FamilyChannel'),
    cloneList: createListLoader(options, 'VersionClone'),
    appliedTagsList: createListLoader(options, 'AppliedTags'),
    unknownCluster: createLoader<string, string | null>((ids) => describeUnknownClusters(store, ids), null),
    scanOverdue: createLoader<string, boolean>(async (ids) => {
      const overdue = await readOverdueScans(store, [...ids], clock);
      return new Map(overdue.map(({ clusterId }) => [clusterId ?? '', true]));
    }, false),
    status: createLoader<string, Status | null>(async (ids) => {
      const load = async (id: string) => [id, await readVisibleStatus(options, id || undefined)] as const;
      return new Map(await Promise.all([...new Set(ids)].map(load)));
    }, null),
    measures: createLoader<string, unknown>(async (ids) => {
      const where = { id: { in: [...new Set(ids)] } };
      const clusters = await store.prisma.cluster.findMany({ where, select: { id: true, measures: true } });
      return new Map(clusters.map(({ id, measures }) => [id, measures]));
    }, {}),
    templateSizes: createLoader<string, TemplateSizes[]>(
      async (ids) => Map.groupBy(await readTemplateSizes(store, ids), ({ clusterId }) => clusterId ?? ''),
      [],
    ),
    ...createEvaluationLoaders(options),
    change: createIdLoader((rows) => store.prisma.templateChange.findMany(rows)),
    event: createIdLoader((rows) => store.prisma.hubEvent.findMany(rows)),
    // Look up the replicator on each call: a configuration reload can replace it during a subscription.
    policy: createLoader<string, EffectivePolicy | null>(
      async (ids) =>
        services.replicator?.readPolicies([...new Set(ids)]) ?? new Map<string, EffectivePolicy>(),
      null,
    ),
    ...createClassLoaders(options),
    ...createFamilyLoaders(options),
    runTitle: createLoader<number, string | null>((ids) => readRunTitles(store, ids), null),
    runWait: createLoader<number, RunWait | null>(
      async (ids) => services.jobs?.findRunWaits(ids) ?? readRunWaits({ store, clock }, ids),
      null,
    ),
  };
}

function createClassLoaders(options: LoaderOptions) {
  const { store, services } = options;
  return {
    classStatus: createLoader<number, ClassStatus | undefined>(async (ids) => {
      const load = async (id: number) => [id, await services.classes?.readStatus(id)] as const;
      return new Map(await Promise.all([...new Set(ids)].map(load)));
    }, undefined),
    machineRevision: createLoader<number, number | null>((ids) => readRevisions(store.prisma, ids), null),
    currentBaseIds: createLoader<number, number[]>(
      (ids) => readCurrentBaseIds({ store, now: options.clock.now() }, ids),
      [],
    ),
    // A teacher's scope hides revocations. The keys are the IDs of classes that the caller has read.
    classImages: createLoader<number, ImageSummary | undefined>(
      (ids) => readImageSummaries((store.unscoped ?? store).prisma, ids),
      undefined,
    ),
    deployedClassState: createLoader<number, DeployedState>(
      (ids) => readDeployedStates(store.prisma, ids),
      'DRAFT',
    ),
    classFailures: createLoader<number, ClassFailure[]>(
      (ids) => readClassFailures(store.prisma, ids, () => readAllBases(options)),
      [],
    ),
    incompleteGuests: createLoader<number, IncompleteGuest[]>(
      async (ids) => Map.groupBy(await findIncompleteGuests(store.prisma, ...ids), ({ classId }) => classId),
      [],
    ),
  };
}

async function describeUnknownClusters({ prisma }: Store, ids: readonly string[]) {
  const clusters = await prisma.cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  const knownIds = clusters.map(({ id }) => id);
  const unknownIds = ids.filter((id) => !knownIds.includes(id));
  return new Map(unknownIds.map((id) => [id, describeUnknownCluster(id, knownIds)]));
}

async function readVisibleStatus(
  { store, clock, expectsNoScans }: LoaderOptions,
  clusterId?: string,
): Promise<Status> {
  const status = await readStatus(store, clock, clusterId);
  if (!expectsNoScans) return status;
  return { ...status, problems: status.problems.filter(({ code }) => code !== 'SCAN_OVERDUE') };
}

const maxMoves = 100;

function createFamilyLoaders(options: LoaderOptions) {
  const { store } = options;
  return {
    familySource: createLoader<FamilySpec, SourceStatus | null>(async (specs) => {
      const byName = Map.groupBy(await readSourceStatuses(store, specs), ({ family }) => family);
      return new Map(specs.map((spec) => [spec, byName.get(spec.name)?.[0] ?? null]));
    }, null),
    familyMoves: createLoader<number, ChannelMove[]>(async (ids) => {
      const families = await store.prisma.family.findMany({
        where: { id: { in: [...new Set(ids)] } },
        select: { id: true, moves: { orderBy: { id: 'desc' }, take: maxMoves } },
      });
      return new Map(families.map(({ id, moves }) => [id, moves]));
    }, []),
    familyBuilds: createLoader<string, BuildView[]>(
      async (names) => Map.groupBy(await listBuilds(store, ...new Set(names)), ({ family }) => family),
      [],
    ),
  };
}

/**
 * Reads the bases with a standing order, whatever the access scope, because a teacher's evaluation has no clusters.
 * Look them up only by the IDs of classes or templates that the caller has read.
 */
async function readAllBases({ store, clock }: LoaderOptions) {
  const { clusters } = await readEvaluation({ store: store.unscoped ?? store, clock });
  return clusters.flatMap(({ bases }) => bases);
}

/** A reason can name storages, privileges and other people's guests. */
function omitReason(placement: Placement): Placement {
  return { ...placement, reason: null, reasonCode: null };
}

function createEvaluationLoaders(options: LoaderOptions) {
  return {
    versionBlockers: createLoader<number, Gap[]>(async (ids) => {
      const evaluation = await readEvaluation(options);
      return new Map(ids.map((id) => [id, listVersionBlockers(evaluation, id)]));
    }, []),
    placements: createLoader<number, readonly Placement[]>(async () => {
      const [{ clusters }, allBases] = await Promise.all([readEvaluation(options), readAllBases(options)]);
      const bases = allBases.map(({ id, clusterId, placements }) => {
        const mayReadCluster = clusters.some((cluster) => cluster.id === clusterId);
        return [id, mayReadCluster ? placements : placements.map(omitReason)] as const;
      });
      return new Map([...clusters.flatMap((cluster) => [...listPlacements(cluster)]), ...bases]);
    }, []),
    displacedByVmid: createLoader<number, number | null>(async () => {
      const { clusters } = await readEvaluation(options);
      return findDisplacingVmids(clusters.flatMap(({ sharedNames }) => sharedNames));
    }, null),
    aliasPlacements: createLoader<string, AliasStatus[]>(async () => {
      const { clusters } = await readEvaluation(options);
      return Map.groupBy(
        clusters.flatMap(listAliasStatuses),
        ({ family, channel }) => `${family}@${channel}`,
      );
    }, []),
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
  load: (rows: { where: { id: { in: number[] } } }) => Promise<Row[]>,
): DataLoader<number, Row | null> {
  return createLoader<number, Row | null>(async (ids) => {
    const rows = await load({ where: { id: { in: [...ids] } } });
    return new Map(rows.map((row) => [row.id, row]));
  }, null);
}

/**
 * Reads rows and charges them to the budget. Reads at most one row more than the budget allows.
 * @throws {GraphQLError} `OPERATION_TOO_COMPLEX` if the budget is exceeded.
 */
async function findRows<Row>(
  { store, budget }: LoaderOptions,
  model: Prisma.ModelName,
  query: object,
): Promise<Row[]> {
  const units = measureRow(store.tables, model, query);
  const take = Number.isFinite(budget.remaining) ? Math.floor(budget.remaining / units) + 1 : undefined;
  const rows = await getDelegate<Row>(store, model).findMany({ ...query, take });
  budget.spend(rows.length * units);
  return rows;
}

/** Creates a loader that fetches rows by ID with a Prisma selection. */
function createRowLoader<Query extends object, Row extends { id: number }>(
  options: LoaderOptions,
  model: Prisma.ModelName,
): DataLoader<RowKey<Query>, Row | null> {
  return createQueryLoader<RowKey<Query>, Row | null>(async (keys, query) => {
    const where = { id: { in: [...new Set(keys.map(({ id }) => id))] } };
    const rows = await findRows<Row>(options, model, { ...query, where });
    const byId = new Map(rows.map((row) => [row.id, row]));
    return keys.map(({ id }) => byId.get(id));
  }, null);
}

interface ListQuery {
  readonly where?: object;
  readonly select?: object | null;
  readonly orderBy?: object;
  readonly take?: number;
}

function createListLoader<Query extends ListQuery, Row extends object>(
  options: LoaderOptions,
  model: Prisma.ModelName,
): ListLoader<Query, Row> {
  return createQueryLoader<ListKey<Query, Row>, Row[]>(async (keys, query) => {
    const columns = Object.keys(keys[0]?.parent ?? {});
    const identify = (row: object) => JSON.stringify(row, columns);
    const ofParents = columns.map((column) => ({
      [column]: { in: [...new Set(keys.map(({ parent }): unknown => Reflect.get(parent, column)))] },
    }));
    const parentColumns = Object.fromEntries(columns.map((column) => [column, true]));
    let where: object = { AND: [query.where ?? {}, ...ofParents] };
    if (query.take !== undefined) {
      // Prisma cannot limit the rows of each parent, so the IDs are chosen first.
      const idQuery = { where, orderBy: query.orderBy, select: { id: true, ...parentColumns } };
      const groups = Map.groupBy(await findRows<{ id: number }>(options, model, idQuery), identify);
      const chosen = [...groups.values()].flatMap((rows) => rows.slice(0, query.take));
      where = { id: { in: chosen.map(({ id }) => id) } };
    }
    const select = query.select && { ...query.select, ...parentColumns };
    const byParent = Map.groupBy(await findRows<Row>(options, model, { ...query, select, where }), identify);
    return keys.map(({ parent }) => byParent.get(identify(parent)));
  }, []);
}

/** Creates a loader that runs one query per Prisma selection. `loadMany` returns values in the order of its keys. */
function createQueryLoader<Key extends { readonly query: object }, Value>(
  loadMany: (keys: readonly Key[], query: Key['query']) => Promise<(Value | undefined)[]>,
  missing: Value,
): DataLoader<Key, Value> {
  return createLoader<Key, Value>(async (keys) => {
    const results = new Map<Key, Value>();
    for (const group of Map.groupBy(keys, ({ query }) => JSON.stringify(query)).values()) {
      const values = group[0] ? await loadMany(group, group[0].query) : [];
      for (const [index, key] of group.entries()) results.set(key, values[index] ?? missing);
    }
    return results;
  }, missing);
}

/** The regular name is part of the match, because another guest may have the VMID by now. */
async function loadProxmoxNames({ prisma }: Store, keys: readonly NameKey[]) {
  const vmid = { in: [...new Set(keys.flatMap((key) => key.vmid ?? []))] };
  const renamed = await prisma.template.findMany({
    where: { vmid, assignedName: { not: null }, state: { not: 'MISSING' } },
    select: { clusterId: true, vmid: true, name: true, proxmoxName: true },
  });
  const identify = (guest: NameKey) => `${guest.clusterId} ${guest.vmid} ${guest.name}`;
  const names = new Map(renamed.map((row) => [identify(row), row.proxmoxName]));
  return new Map(keys.map((key) => [key, names.get(identify(key)) ?? key.name]));
}

const relativeSelect = Object.fromEntries(relativeColumns.map((column) => [column, true]));

function findRelatives(options: LoaderOptions, query: LineageKey['query']): Promise<Template[]> {
  const select = query.select && { ...query.select, ...relativeSelect };
  return findRows(options, 'Template', { ...query, select, orderBy: { id: 'asc' } });
}

async function loadSources(options: LoaderOptions, keys: readonly LineageKey[], query: TemplateQuery) {
  const copies = keys.map(({ template }) => template);
  const where = { OR: listSourceConditions(copies) };
  const found = await findRelatives(options, { ...query, where });
  const byAddress = Map.groupBy(found, (source) => formatAddress(source, source.vmid));
  return copies.map((copy) =>
    byAddress.get(formatAddress(copy, copy.sourceVmid))?.find((source) => isSourceOf(source, copy)),
  );
}

async function loadReplicas(options: LoaderOptions, keys: readonly LineageKey[], query: LineageKey['query']) {
  const sources = keys.map(({ template }) => template);
  const where = { AND: [query.where ?? {}, { OR: listCopyConditions(sources) }] };
  const found = await findRelatives(options, { ...query, where });
  const byAddress = Map.groupBy(found, (copy) => formatAddress(copy, copy.sourceVmid));
  return sources.map((source) =>
    byAddress.get(formatAddress(source, source.vmid))?.filter((copy) => isReplicaOf(copy, source)),
  );
}
