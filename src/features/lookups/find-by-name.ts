/** The first step of a lookup by template name. */
import type { Prisma, Template } from '../../../prisma/types.ts';
import { whereNotOfDeletedClass } from '../../domain/class-deletion.ts';
import { actsAsOriginal, roleColumns, whereActsAsOriginal } from '../../domain/template-role.ts';
import { hasYieldedName } from '../../inventory/assigned-name.ts';
import { wherePublished } from '../../inventory/lineage/publication.ts';
import { listCopyConditions } from '../../inventory/lineage/relatives.ts';
import type { Build } from '../../inventory/revocations.ts';
import { loadClusterPreference, whereListed } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import { readEvaluation } from '../placements/index.ts';
import { omitUnmatchedCopies, readClassBases } from './bases.ts';
import { readUnscopedCluster, type LookupContext } from './context.ts';
import type { ChannelContext } from './find-by-channel.ts';
import { mayBeSharedName } from './namesakes.ts';
import {
  getClassKey,
  isCurrent,
  keepsNameFromBases,
  listBaseCandidates,
  narrowNamesakes,
  type ClassBase,
} from './plan/bases.ts';
import { listSharedIds, needsSharedStorage } from './plan/choose-for-node.ts';
import {
  getOriginalVmid,
  listMatchingOriginals,
  listNamedBuilds,
  listSkippedIds,
  sortDisplacedLast,
} from './plan/namesakes.ts';
import type {
  Destination,
  FoundImage,
  ImagePointer,
  ResolutionRequest,
  ServableTemplate,
} from './plan/types.ts';
import {
  attachedReplica,
  findServable,
  readRevokedBuilds,
  whereCluster,
  type ClusterFilter,
} from './servable.ts';

const namedColumns = {
  ...roleColumns,
  id: true,
  vmid: true,
  clusterId: true,
  clusterIp: true,
  classId: true,
  buildId: true,
  state: true,
} as const;

/** The destination of a lookup, and the existing templates of all clusters that have the requested regular name. */
interface NameSearch extends Destination {
  readonly named: readonly Pick<Template, keyof typeof namedColumns>[];
}

/**
 * Lists the templates that match a name, sorted by ID. A template matches if `name` is its name in Proxmox or its
 * regular name (see `assigned-name.ts`), or if it is a replica of an original with that regular name and has not
 * yielded it. Class templates do not count as replicas. If an original has the name, bases published from a teacher VM
 * are excluded.
 */
export async function findTemplatesByName(
  context: LookupContext,
  { name, ...cluster }: ClusterFilter & { readonly name: string },
): Promise<ServableTemplate[]> {
  const { prisma } = context.store;
  const inCluster = whereCluster(cluster);
  const originals = await prisma.template.findMany({
    where: { ...inCluster, name, ...whereActsAsOriginal, state: { not: 'MISSING' } },
    select: { vmid: true, clusterId: true, clusterIp: true },
  });
  const servable = await findServable(context, { ...inCluster, ...whereMatchesName(name, originals) });
  const found = await omitUnmatchedCopies(context, servable);
  const isPreferredCluster = await loadClusterPreference(prisma, {
    ...inCluster,
    OR: [{ name }, { proxmoxName: name }],
  });
  return found.filter(isPreferredCluster).filter((row) => keepsName(row, name));
}

function whereMatchesName(
  name: string,
  originals: readonly Pick<Template, 'vmid' | 'clusterId' | 'clusterIp'>[],
): Prisma.TemplateWhereInput {
  const replicas = listCopyConditions(originals).map((copy) => ({ ...attachedReplica, ...copy }));
  const named = [{ name }, { proxmoxName: name }].map((match) =>
    originals.length > 0 ? { ...match, NOT: wherePublished } : match,
  );
  return { OR: [...named, ...replicas] };
}

function keepsName({ isReplica, proxmoxName }: ServableTemplate, name: string): boolean {
  return !isReplica || !hasYieldedName(proxmoxName, name);
}

/** Lists the result of `findTemplatesByName` for clients, many of which clone the first template. */
export async function listTemplatesByName(
  { store, now }: LookupContext,
  filter: ClusterFilter & { readonly name: string },
): Promise<ServableTemplate[]> {
  const matches = await findTemplatesByName({ store, now }, filter);
  const found = matches.toSorted((a, b) => Number(a.hasStaleBase) - Number(b.hasStaleBase));
  // An evaluation is costly, and most names have one original.
  if (new Set(found.map(getOriginalVmid)).size <= 1) return found;
  // The unscoped evaluation only sorts templates that the caller may read.
  const { clusters } = await readEvaluation({ store: store.unscoped ?? store, clock: { now: () => now } });
  return sortDisplacedLast(found, clusters);
}

/** Finds the image that a template name means at the requested location. Undefined if no template has the name. */
export async function findImageByName(
  context: ChannelContext,
  request: ResolutionRequest,
  destination: Destination,
): Promise<FoundImage | undefined> {
  const named = await context.store.prisma.template.findMany({
    where: { AND: [whereListed, whereNotOfDeletedClass], name: request.name, state: { not: 'MISSING' } },
    select: namedColumns,
  });
  const search = { ...destination, named };
  return (await findBaseImage(context, request, search)) ?? findOriginalImage(context, request, search);
}

/** Lists the result of `findTemplatesByName` for the destination, without class bases. */
async function findOriginalsAndReplicas(
  context: LookupContext,
  name: string,
  { clusterIds: [clusterId], named }: NameSearch,
): Promise<ServableTemplate[]> {
  // The location is unknown, but the lookup still reports a revocation first.
  if (clusterId === undefined)
    return (await findTemplatesByName(context, { name })).filter(({ isClassTemplate }) => !isClassTemplate);
  const originals = named.filter((row) => row.clusterId === clusterId && actsAsOriginal(row));
  const where = { ...whereCluster({ clusterId }), ...whereMatchesName(name, originals) };
  const found = await findServable(context, where, { inClustersOf: [{ clusterId }] });
  return found.filter((row) => !row.isClassTemplate && keepsName(row, name));
}

/** Returns whether a lookup must choose between originals or use shared storage, for which it needs the evaluation. */
async function needsEvaluation(
  context: LookupContext,
  { name, node }: ResolutionRequest,
  { clusterIds: [clusterId], availability, matches }: Destination & { matches: readonly ServableTemplate[] },
): Promise<boolean> {
  if (clusterId === undefined || matches.length === 0) return false;
  return (
    new Set(matches.map(getOriginalVmid)).size > 1 ||
    needsSharedStorage(matches, node, availability) ||
    mayBeSharedName(context, { clusterId, name })
  );
}

async function findOriginalImage(
  context: ChannelContext,
  request: ResolutionRequest,
  search: NameSearch,
): Promise<FoundImage | undefined> {
  const { name, node } = request;
  const named = search.named.filter(({ state }) => state !== 'PREVIOUS');
  if (named.length === 0) return undefined;
  const matches = await findOriginalsAndReplicas(context, name, search);
  const cluster = (await needsEvaluation(context, request, { ...search, matches }))
    ? await readUnscopedCluster(context, search.clusterIds[0])
    : undefined;
  const skippedIds = cluster ? listSkippedIds(cluster, name, node) : [];
  const usable = matches.filter(({ id }) => !skippedIds.includes(id));
  const originals = cluster?.originals ?? [];
  const sharedIds = listSharedIds(originals, node);
  const matchingVmids = listMatchingOriginals(usable, { originals, node, sharedIds });
  // If the node can use none of them, all stay, so that the failed lookup can say where the name is available.
  const instances = usable
    .filter((row) => matchingVmids.length === 0 || matchingVmids.includes(getOriginalVmid(row)))
    .toSorted((a, b) => a.vmid - b.vmid);
  const withoutBases = named.filter(({ isClassTemplate }) => !isClassTemplate);
  return {
    pointer: { ...(await readPointer(context, usable, withoutBases)), matchingVmids },
    instances,
    sharedIds,
  };
}

/** Finds the current bases with a name. Undefined if the caller sees no base with it, or if it is an original's. */
async function findBaseImage(
  context: ChannelContext,
  { name }: ResolutionRequest,
  { clusterIds: [clusterId], named }: NameSearch,
): Promise<FoundImage | undefined> {
  if (clusterId === undefined) return undefined;
  const { store } = context;
  const inCluster = named.filter((row) => row.clusterId === clusterId);
  const { matches: bases, all } = await readClassBases(context, inCluster);
  const matches = bases.filter(({ baseId }) => baseId !== null);
  if (matches.length === 0) return undefined;
  // An original keeps its name even if it is hidden from the caller, who then merely gets no base.
  if (await isNameOfOriginal((store.unscoped ?? store).prisma, { clusterId, name }, matches))
    return undefined;
  const current = matches.filter((base) => isCurrent(base, all));
  const candidates = listBaseCandidates(narrowNamesakes(current, all), all);
  const vmidByClass = new Map([...matches, ...current].map((base) => [getClassKey(base), base.vmid]));
  const pointer = await readPointer(context, candidates.instances, current);
  return {
    ...candidates,
    pointer: { ...pointer, matchingVmids: [...vmidByClass.values()], classId: matches[0]?.classId },
  };
}

/**
 * Returns whether some bases share their name with an original or its replicas. The bases' own original counts even
 * after its deletion. Otherwise, lookups of that name would return a class base during a rebuild.
 */
async function isNameOfOriginal(
  prisma: Database,
  { clusterId, name }: { clusterId: string; name: string },
  bases: readonly ClassBase[],
): Promise<boolean> {
  const named = await prisma.template.findMany({ where: { clusterId, name, isClassTemplate: false } });
  if (named.some((row) => keepsNameFromBases(row, bases))) return true;
  const id = { in: bases.flatMap(({ classId }) => classId ?? []) };
  return (await prisma.class.count({ where: { id, sourceName: name } })) > 0;
}

/** Builds the pointer for a template name. */
async function readPointer(
  context: ChannelContext,
  usable: readonly ServableTemplate[],
  named: readonly Build[],
): Promise<ImagePointer> {
  const buildIds = listNamedBuilds(usable, named);
  const builds = usable.length > 0 ? usable : await readRevokedBuilds(context.store.prisma, named);
  const [revokedFrom = null] = builds
    .flatMap((build) => build.revokedFrom ?? [])
    .sort((a, b) => a.getTime() - b.getTime());
  const reason = revokedFrom && (await context.channels.findRevocationReason(context, buildIds));
  return { isChannel: false, version: null, revokedFrom, revokedReason: reason ?? 'no reason is recorded' };
}
