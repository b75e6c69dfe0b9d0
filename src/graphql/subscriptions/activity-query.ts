import type { PrismaClient } from '../../../prisma/generated/sqlite/client.ts';
import { canAccessCluster, type Caller } from '../../access/caller.ts';
import type { FeedEntry, FeedEntryKind } from '../../store/change-feed.ts';
import type { Store } from '../../store/store.ts';
import type { StepSnapshot } from './step-change-tracker.ts';

/** What is new, by the ids of rows. */
export interface Activity {
  /** Where the next one begins. */
  readonly cursor: string;
  /** False: it can not be told what happened, and everything may be another. */
  readonly complete: boolean;
  readonly at: Date;
  readonly clusterIds: readonly string[];
  readonly familyIds: readonly number[];
  readonly templateIds: readonly number[];
  readonly removedTemplateIds: readonly number[];
  readonly runIds: readonly number[];
  readonly stepIds: readonly number[];
  readonly changeIds: readonly number[];
}

/** What is looked for: what a caller may see of what was written after one place in the change feed, up to another. */
export interface ActivityQuery {
  /** Of the whole hub. */
  readonly store: Store;
  readonly caller: Caller;
  readonly after: string | undefined;
  readonly until: string;
  /** Epoch milliseconds. */
  readonly now: number;
  /** Whether placements may be others by a step; else it only went on. */
  affectsPlacements(step: StepSnapshot): boolean;
}

/** Where more things are new, or more templates are to be shown anew, whoever shows them asks for everything. */
const maxChanges = 500;

/** Finds out what is new for a caller. */
export async function findActivity(question: ActivityQuery): Promise<Activity> {
  const { store, caller, after, until, now, affectsPlacements } = question;
  const nothing = { ...noRows, cursor: until, at: new Date(now) };
  const unknown = { ...nothing, complete: false };
  const changed =
    after === undefined ? undefined : await store.changes.read({ after, until, limit: maxChanges });
  if (!changed) return unknown;
  const families = await findFamilies(store, caller, listIds(changed, 'Family'));
  if (!families) return unknown;
  const seen = changed.filter((one) => one.kind !== 'Family' && isVisible(one, caller));
  if (seen.length === 0) return { ...nothing, complete: true, familyIds: families };
  const [templates, changeIds, stepIds] = [
    listIds(seen, 'Template'),
    listIds(seen, 'TemplateChange'),
    listIds(seen, 'ReplicationStep'),
  ];
  const clusterIds = listKeys(seen, 'Placements');
  const happened = { templates, changeIds, stepIds, clusterIds, most: maxChanges, affectsPlacements };
  const found = await findAffectedTemplates(store.prisma, happened);
  if (found.shown.length > maxChanges) return unknown;
  return {
    ...nothing,
    complete: true,
    clusterIds: listKeys(seen, 'Cluster'),
    familyIds: families,
    templateIds: found.shown,
    removedTemplateIds: found.removed,
    runIds: listIds(seen, 'ReplicationRun'),
    stepIds,
    changeIds,
  };
}

/** Whether anything is to be told. */
export function hasActivity(activity: Activity): boolean {
  return !activity.complete || Object.values(activity).some((part) => Array.isArray(part) && part.length > 0);
}

const noRows = {
  clusterIds: [],
  familyIds: [],
  templateIds: [],
  removedTemplateIds: [],
  runIds: [],
  stepIds: [],
  changeIds: [],
} as const;

/**
 * Those of these families that there are for a caller. Undefined where one is gone: that can only be told by asking for
 * everything anew. Who sees some clusters hears of that by the templates that were its own.
 */
async function findFamilies(
  { prisma }: Store,
  { clusters }: Caller,
  ids: readonly number[],
): Promise<number[] | undefined> {
  if (ids.length === 0) return [];
  const where = { id: { in: [...ids] }, dormant: false };
  if (clusters === null) return (await prisma.family.count({ where })) < ids.length ? undefined : [...ids];
  const templates = { some: { clusterId: { in: [...clusters] } } };
  const seen = await prisma.family.findMany({
    where: { ...where, versions: { some: { templates } } },
    select: { id: true },
  });
  return seen.map(({ id }) => id);
}

function isVisible({ clusterId }: FeedEntry, caller: Caller): boolean {
  return clusterId === null ? caller.clusters === null : canAccessCluster(caller, clusterId);
}

function listKeys(changed: readonly FeedEntry[], kind: FeedEntryKind): string[] {
  return changed.filter((one) => one.kind === kind).map(({ key }) => key);
}

function listIds(changed: readonly FeedEntry[], kind: FeedEntryKind): number[] {
  return listKeys(changed, kind).map(Number);
}

/** What happened that shows on templates and their placements, by ids. */
interface ChangedRows {
  /** Templates whose rows were written or deleted. */
  readonly templates: readonly number[];
  readonly changeIds: readonly number[];
  readonly stepIds: readonly number[];
  /** Clusters in which every placement may be another. */
  readonly clusterIds: readonly string[];
  /** More originals than this are not looked for: one more is told. */
  readonly most: number;
  /** Whether placements may be others by a step; else it only went on. */
  affectsPlacements(step: StepSnapshot): boolean;
}

/** A template by its place. */
interface TemplateLocation {
  readonly clusterId: string;
  readonly vmid: number;
}

/** Templates that are to be shown anew: those that changed, and the originals whose placements may be others; and those that are gone. */
async function findAffectedTemplates(
  prisma: PrismaClient,
  { templates, changeIds, stepIds, clusterIds, most, affectsPlacements }: ChangedRows,
): Promise<{ readonly shown: number[]; readonly removed: number[] }> {
  const changes = await prisma.templateChange.findMany({
    where: { id: { in: [...changeIds] } },
    select: { templateId: true },
  });
  const told = changes.flatMap(({ templateId }) => (templateId === null ? [] : [templateId]));
  const rows = await prisma.template.findMany({
    where: { id: { in: [...new Set([...templates, ...told])] } },
    select: { id: true, clusterId: true, isReplica: true, sourceVmid: true },
  });
  const steps = await prisma.replicationStep.findMany({
    where: { id: { in: [...stepIds] }, kind: { in: ['REPLICA', 'REMOVE'] } },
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
  const originals = await readOriginals(prisma, { sources, clusterIds, most });
  const ids = rows.map(({ id }) => id);
  return {
    shown: [...new Set([...ids, ...originals])].toSorted((a, b) => a - b),
    removed: templates.filter((id) => !ids.includes(id)),
  };
}

async function readOriginals(
  prisma: PrismaClient,
  {
    sources,
    clusterIds,
    most,
  }: { readonly sources: readonly TemplateLocation[] } & Pick<ChangedRows, 'clusterIds' | 'most'>,
): Promise<number[]> {
  const byCluster = Map.groupBy(sources, ({ clusterId }) => clusterId);
  const places = [...byCluster].map(([clusterId, group]) => ({
    clusterId,
    vmid: { in: [...new Set(group.map(({ vmid }) => vmid))] },
  }));
  const whole = clusterIds.length > 0 ? [{ clusterId: { in: [...clusterIds] } }] : [];
  if (places.length + whole.length === 0) return [];
  const originals = await prisma.template.findMany({
    where: { isReplica: false, OR: [...places, ...whole] },
    select: { id: true },
    take: most + 1,
  });
  return originals.map(({ id }) => id);
}
