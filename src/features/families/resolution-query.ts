import type { Prisma } from '../../../prisma/generated/sqlite/client.ts';
import { whereReplica } from '../../domain/template-role.ts';
import {
  availabilityColumns,
  findCloneObstacle,
  findCloneRefusal,
  readRevocations,
} from '../../inventory/cloneable.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { findTemplatesByName, type ServableTemplate } from '../../inventory/template-lookup.ts';
import { whereListed } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { listPassedOver, readClusterEvaluation } from '../placements/index.ts';
import type { ResolutionFacts, ResolutionRequest, VersionInstance } from './plan/resolution.ts';

/** Reads the data needed to resolve a channel to a template, within the caller's access scope. */
export async function readResolutionFacts(
  store: Store,
  request: ResolutionRequest,
  now: number,
): Promise<ResolutionFacts> {
  const { prisma } = store;
  // `request.channel` names a channel or, if there is no such channel, a version.
  const whereNamed = { family: { name: request.family }, name: request.channel };
  const channel = await prisma.familyChannel.findFirst({ where: whereNamed, select: { id: true } });
  const version = await prisma.familyVersion.findFirst({
    where: channel ? { channels: { some: channel } } : whereNamed,
    select: { id: true, name: true, revokedFrom: true, revokedReason: true },
  });
  const isFamilyVisible =
    version !== null || (await prisma.family.count({ where: { name: request.family } })) > 0;
  const clusterIds = await findClusterIds(prisma, request);
  if (!isFamilyVisible && request.channel === 'latest')
    return readTemplateFacts({ store, now }, request, clusterIds);
  if (!isFamilyVisible) return { pointer: undefined, clusterIds, instances: [] };
  const pointer = {
    isChannel: channel !== null,
    version: version?.name ?? null,
    revokedFrom: version?.revokedFrom ?? null,
    revokedReason: version?.revokedReason ?? null,
  };
  const instances = version ? await findInstances(store, { versionId: version.id }, request) : [];
  return { pointer, clusterIds, instances };
}

/** Reads the data for a request that names a template instead of a family. */
async function readTemplateFacts(
  { store, now }: { store: Store; now: number },
  request: ResolutionRequest,
  clusterIds: readonly string[],
): Promise<ResolutionFacts> {
  const { prisma } = store;
  const { family: name, node } = request;
  const named = await prisma.template.findMany({
    where: { ...whereListed, name, state: { notIn: ['MISSING', 'PREVIOUS'] } },
  });
  if (named.length === 0) return { pointer: undefined, clusterIds, instances: [] };
  // Teachers get no evaluation. The templates are limited to the caller's scope.
  const context = { store: store.unscoped ?? store, clock: { now: () => now } };
  const cluster = await readClusterEvaluation(context, clusterIds[0] ?? '');
  const passedOver = cluster ? listPassedOver(cluster, name, node) : [];
  const matches = await findTemplatesByName(prisma, { name, clusterId: clusterIds[0] });
  const usable = matches.filter(({ id }) => !passedOver.includes(id));
  // A revoked build does not hide a usable build of the same name.
  const buildId = { in: (usable.length > 0 ? usable : named).map(getBuildKey) };
  const whereRevoked = { revokedFrom: { not: null } };
  const revocation = await prisma.revokedBuild.findFirst({ where: { ...whereRevoked, buildId } });
  const revokedFrom = revocation?.revokedFrom ?? null;
  const version =
    revokedFrom &&
    (await prisma.familyVersion.findFirst({ where: { ...whereRevoked, templates: { some: { buildId } } } }));
  const revokedReason = version?.revokedReason ?? 'no reason is recorded';
  const local = typeof node === 'string' ? usable.filter((template) => template.node === node) : usable;
  const originals = [...new Set(local.map(getOriginalVmid))];
  const ids = usable.map(({ id }) => id);
  // This adds all replicas of the matching originals, including those that have yielded the name.
  const instances = await findInstances(store, { id: { in: ids } }, request);
  return {
    pointer: { isChannel: false, version: null, revokedFrom, revokedReason, originals },
    clusterIds,
    instances: instances.filter((instance) => ids.includes(instance.id)),
  };
}

/** Returns the VMID of a replica's original, if it is known, or else the template's own VMID. */
function getOriginalVmid({ isReplica, sourceVmid, vmid }: ServableTemplate): number {
  return isReplica && sourceVmid ? sourceVmid : vmid;
}

/** Lists the configured clusters that match the requested node and cluster ID. */
async function findClusterIds(prisma: Database, { node, clusterId }: ResolutionRequest): Promise<string[]> {
  const clusters = await prisma.cluster.findMany({
    where: {
      configured: true,
      id: clusterId ?? undefined,
      nodes: typeof node === 'string' ? { some: { name: node } } : undefined,
    },
    select: { id: true },
  });
  return clusters.map(({ id }) => id).sort();
}

/** Lists the matching templates and their replicas that may be served, sorted by VMID. */
async function findInstances(
  store: Store,
  where: Prisma.TemplateWhereInput,
  { ignoreObstacles }: ResolutionRequest,
): Promise<VersionInstance[]> {
  const { prisma } = store;
  // Besides originals, this matches the replicas of a promoted build whose original is gone.
  const whereMember = { ...where, ...whereListed, state: { not: 'MISSING' } } as const;
  const members = await prisma.template.findMany({
    where: whereMember,
    select: { clusterId: true, vmid: true, isReplica: true },
  });
  // Steps are read before the templates, so that a removal that finishes in between is not overlooked.
  const removals = await prisma.replicationStep.findMany({
    where: { clusterId: { in: members.flatMap(({ clusterId }) => clusterId ?? []) }, phase: 'REMOVING' },
    select: { clusterId: true, vmid: true },
  });
  const wherePresentReplica = { ...whereReplica, state: 'PRESENT' } as const;
  const whereReplicas = members
    .filter(({ isReplica }) => !isReplica)
    .map(({ clusterId, vmid }) => ({ ...wherePresentReplica, clusterId, sourceVmid: vmid }));
  const templates = await prisma.template.findMany({
    where: { OR: [whereMember, ...whereReplicas] },
    select: {
      id: true,
      vmid: true,
      name: true,
      clusterId: true,
      node: true,
      isReplica: true,
      state: true,
      integrity: true,
      buildId: true,
      storageNames: true,
      cloneStorageNames: true,
    },
    orderBy: [{ vmid: 'asc' }, { id: 'asc' }],
  });
  const isRevoked = await readRevocations(prisma, templates);
  // Teachers cannot read storages. The templates are already limited to the caller's scope.
  const availabilities = await readAvailabilities(
    (store.unscoped ?? store).prisma,
    ignoreObstacles ? [] : templates.flatMap(({ clusterId }) => clusterId ?? []),
  );
  return templates.flatMap((row) => {
    const { clusterId, node, id, vmid, name, isReplica } = row;
    if (findCloneRefusal({ ...row, isRevoked: isRevoked(row), isCarrier: true })) return [];
    const isBeingRemoved = removals.some((step) => step.clusterId === clusterId && step.vmid === vmid);
    if (clusterId === null || node === null || isBeingRemoved) return [];
    const availability = availabilities.get(clusterId);
    const obstacle = availability && findCloneObstacle(row, node, availability);
    return { id, vmid, name, isReplica, clusterId, node, obstacle };
  });
}

/** Reads the availability of some clusters, by ID. */
async function readAvailabilities(prisma: Database, clusterIds: readonly string[]) {
  const clusters = await prisma.cluster.findMany({
    where: { id: { in: [...new Set(clusterIds)] } },
    select: { id: true, ...availabilityColumns },
  });
  return new Map(clusters.map((cluster) => [cluster.id, cluster]));
}
