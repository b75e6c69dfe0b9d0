import type { PrismaClient } from '../../../prisma/types.ts';
import { canAccessCluster, getAccessScope, type Caller } from '../../access/caller.ts';
import { getRowCondition } from '../../store/access-scope.ts';
import type { FeedEntry, FeedEntryKind } from '../../store/change-feed.ts';
import { createScopedStore } from '../../store/scoped-store.ts';
import type { Store } from '../../store/store.ts';
import type { StepSnapshot } from './step-change-tracker.ts';

/** The IDs of the rows that changed since a cursor. */
export interface Activity {
  readonly cursor: string;
  /** Whether all changes are listed. If false, the client must reload its data. */
  readonly complete: boolean;
  readonly at: Date;
  readonly classIds: readonly number[];
  readonly clusterIds: readonly string[];
  readonly familyIds: readonly number[];
  readonly templateIds: readonly number[];
  readonly removedTemplateIds: readonly number[];
  readonly runIds: readonly number[];
  readonly stepIds: readonly number[];
  readonly changeIds: readonly number[];
}

/** A request for the changes between two change feed cursors. */
export interface ActivityQuery {
  /** The database, without the caller's access restrictions. */
  readonly store: Store;
  readonly caller: Caller;
  readonly after: string | undefined;
  readonly until: string;
  /** The current time, in epoch milliseconds. */
  readonly now: number;
  /** Returns whether a step update can change a template's replication status, not just copy progress. */
  affectsPlacements(step: StepSnapshot): boolean;
}

/** Maximum number of changes or templates in one message. Above this limit, clients must reload. */
const maxChanges = 500;

/** Each of these entries comes with a `ReplicationRun` or `ReplicationStep` entry for the same row. */
const redundantKinds: readonly FeedEntryKind[] = ['RunState', 'StepState'];

/** Returns the changes that are visible to the caller. */
export async function findActivity(query: ActivityQuery): Promise<Activity> {
  const { store, caller, after, until, now, affectsPlacements } = query;
  const empty = { ...noRows, cursor: until, at: new Date(now) };
  const incomplete = { ...empty, complete: false };
  const changed =
    after === undefined
      ? undefined
      : await store.changes.read({ after, until, limit: maxChanges, except: redundantKinds });
  if (!changed) return incomplete;
  const classIds = await findClasses(query, changed);
  if (caller.role === 'TEACHER')
    return { ...empty, complete: true, classIds, ...(await findOwnRuns(query, changed)) };
  const families = await findFamilies(store, caller, listIds(changed, 'Family'));
  if (!families) return incomplete;
  const visible = changed.filter((entry) => entry.kind !== 'Family' && isVisible(entry, caller));
  if (visible.length === 0) return { ...empty, complete: true, classIds, familyIds: families };
  const templates = listIds(visible, 'Template');
  const changeIds = listIds(visible, 'TemplateChange');
  const stepIds = listIds(visible, 'ReplicationStep');
  const clusterIds = listKeys(visible, 'Placements');
  const changedRows = { templates, changeIds, stepIds, clusterIds, affectsPlacements };
  const found = await findAffectedTemplates(store.prisma, changedRows);
  if (found.updated.length > maxChanges) return incomplete;
  return {
    ...empty,
    complete: true,
    classIds,
    clusterIds: listKeys(visible, 'Cluster'),
    familyIds: families,
    templateIds: found.updated,
    removedTemplateIds: found.removed,
    runIds: listIds(visible, 'ReplicationRun'),
    stepIds,
    changeIds,
  };
}

/** Returns the IDs of the caller's classes whose settings or students have changed. */
async function findClasses(
  { store, caller }: ActivityQuery,
  changed: readonly FeedEntry[],
): Promise<number[]> {
  const [classIds, machineIds] = [listIds(changed, 'ClassDetails'), listIds(changed, 'ClassMachine')];
  if (classIds.length + machineIds.length === 0) return [];
  const classes = await createScopedStore(store, getAccessScope(caller)).prisma.class.findMany({
    where: { OR: [{ id: { in: classIds } }, { machines: { some: { id: { in: machineIds } } } }] },
    select: { id: true },
  });
  return classes.map(({ id }) => id);
}

/** Returns the changed runs and steps of a teacher's classes. Other changes must not even cause a message. */
async function findOwnRuns({ store, caller }: ActivityQuery, changed: readonly FeedEntry[]) {
  const { prisma } = createScopedStore(store, getAccessScope(caller));
  const query = (kind: FeedEntryKind) => ({
    where: { id: { in: listIds(changed, kind) } },
    select: { id: true },
  });
  const runs = await prisma.replicationRun.findMany(query('ReplicationRun'));
  const steps = await prisma.replicationStep.findMany(query('ReplicationStep'));
  return { runIds: runs.map(({ id }) => id), stepIds: steps.map(({ id }) => id) };
}

/** Returns whether there is anything to send to a subscriber. */
export function hasActivity(activity: Activity): boolean {
  return !activity.complete || Object.values(activity).some((part) => Array.isArray(part) && part.length > 0);
}

const noRows = {
  classIds: [],
  clusterIds: [],
  familyIds: [],
  templateIds: [],
  removedTemplateIds: [],
  runIds: [],
  stepIds: [],
  changeIds: [],
} as const;

/**
 * Returns the IDs of the changed families that the caller can see. If a family was deleted, returns undefined
 * to force a full reload. Callers that are restricted to some clusters do not reload; they receive updates to
 * the family's templates instead.
 */
async function findFamilies(
  { prisma }: Store,
  { clusters }: Caller,
  ids: readonly number[],
): Promise<number[] | undefined> {
  if (ids.length === 0) return [];
  const where = {
    id: { in: [...ids] },
    dormant: false,
    ...getRowCondition('Family', { clusters, hub: false }),
  };
  const visible = await prisma.family.findMany({ where, select: { id: true } });
  return clusters === null && visible.length < ids.length ? undefined : visible.map(({ id }) => id);
}

function isVisible({ clusterId }: FeedEntry, caller: Caller): boolean {
  return clusterId === null ? caller.clusters === null : canAccessCluster(caller, clusterId);
}

function listKeys(changed: readonly FeedEntry[], kind: FeedEntryKind): string[] {
  return changed.filter((entry) => entry.kind === kind).map(({ key }) => key);
}

function listIds(changed: readonly FeedEntry[], kind: FeedEntryKind): number[] {
  return listKeys(changed, kind).map(Number);
}

interface ChangedRows {
  /** Templates whose rows were written or deleted. */
  readonly templates: readonly number[];
  readonly changeIds: readonly number[];
  readonly stepIds: readonly number[];
  /** IDs of the clusters in which the replication status of any template may have changed. */
  readonly clusterIds: readonly string[];
  /** Returns whether a step's change can affect placements. Progress-only updates cannot. */
  affectsPlacements(step: StepSnapshot): boolean;
}

interface TemplateLocation {
  readonly clusterId: string;
  readonly vmid: number;
}

/**
 * Returns the templates that were deleted and the templates that clients must refresh. The latter include
 * originals whose placements may have changed.
 */
async function findAffectedTemplates(
  prisma: PrismaClient,
  { templates, changeIds, stepIds, clusterIds, affectsPlacements }: ChangedRows,
): Promise<{ readonly updated: number[]; readonly removed: number[] }> {
  const changes = await prisma.templateChange.findMany({
    where: { id: { in: [...changeIds] } },
    select: { templateId: true },
  });
  const changedIds = changes.flatMap(({ templateId }) => (templateId === null ? [] : [templateId]));
  const rows = await prisma.template.findMany({
    where: { id: { in: [...new Set([...templates, ...changedIds])] } },
    select: { id: true, clusterId: true, isReplica: true, sourceVmid: true },
  });
  const steps = await prisma.replicationStep.findMany({
    where: { id: { in: [...stepIds] }, kind: { in: ['REPLICA', 'UPDATE', 'REMOVE'] } },
    select: {
      id: true,
      clusterId: true,
      sourceVmid: true,
      phase: true,
      attempts: true,
      vmid: true,
      errorCode: true,
      errorMessage: true,
    },
  });
  const sources = [...rows.filter(({ isReplica }) => isReplica), ...steps.filter(affectsPlacements)].flatMap(
    ({ clusterId, sourceVmid }) => (clusterId && sourceVmid ? [{ clusterId, vmid: sourceVmid }] : []),
  );
  const originals = await readOriginals(prisma, sources, clusterIds);
  const ids = rows.map(({ id }) => id);
  return {
    updated: [...new Set([...ids, ...originals])].toSorted((a, b) => a - b),
    removed: templates.filter((id) => !ids.includes(id)),
  };
}

async function readOriginals(
  prisma: PrismaClient,
  sources: readonly TemplateLocation[],
  clusterIds: readonly string[],
): Promise<number[]> {
  const byCluster = Map.groupBy(sources, ({ clusterId }) => clusterId);
  const locations = [...byCluster].map(([clusterId, group]) => ({
    clusterId,
    vmid: { in: [...new Set(group.map(({ vmid }) => vmid))] },
  }));
  const wholeClusters = clusterIds.length > 0 ? [{ clusterId: { in: [...clusterIds] } }] : [];
  if (locations.length + wholeClusters.length === 0) return [];
  const originals = await prisma.template.findMany({
    where: {
      AND: [{ OR: [{ isReplica: false }, { replicate: true }] }, { OR: [...locations, ...wholeClusters] }],
    },
    select: { id: true },
    // Fetch one extra row to detect whether the limit is exceeded.
    take: maxChanges + 1,
  });
  return originals.map(({ id }) => id);
}
