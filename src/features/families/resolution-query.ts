import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type { ResolutionFacts, ResolutionRequest, VersionInstance } from './plan/resolution.ts';

/** Reads the data needed to resolve a channel to a template, within the caller's access scope. */
export async function readResolutionFacts(
  store: Store,
  request: ResolutionRequest,
): Promise<ResolutionFacts> {
  const { prisma } = store;
  const named = { family: { name: request.family }, name: request.channel };
  const channel = await prisma.familyChannel.findFirst({ where: named, select: { id: true } });
  // A caller with limited access sees only the families and versions that have a template in its clusters.
  const clusters = store.scope?.clusters;
  const visible = clusters ? { templates: { some: { clusterId: { in: [...clusters] } } } } : undefined;
  const version = await prisma.familyVersion.findFirst({
    where: { ...(channel ? { channels: { some: channel } } : named), ...visible },
    select: { id: true, name: true, revokedFrom: true, revokedReason: true },
  });
  const isFamilyVisible =
    version !== null ||
    (await prisma.family.count({ where: { name: request.family, versions: visible && { some: visible } } })) >
      0;
  const pointer = {
    isChannel: channel !== null,
    version: version?.name ?? null,
    revokedFrom: version?.revokedFrom ?? null,
    revokedReason: version?.revokedReason ?? null,
  };
  return {
    pointer: isFamilyVisible ? pointer : undefined,
    clusterIds: await findClusterIds(prisma, request),
    instances: version ? await findInstances(prisma, version.id) : [],
  };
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

/** Lists the templates of a version that can be cloned, sorted by VMID. */
async function findInstances(prisma: Database, versionId: number): Promise<VersionInstance[]> {
  // Besides originals, this matches the replicas of a promoted build whose original is gone.
  const isMember = { versionId, state: { not: 'MISSING' } } as const;
  const members = await prisma.template.findMany({
    where: isMember,
    select: { clusterId: true, vmid: true, isReplica: true },
  });
  // Steps are read before the templates, so that a removal that finishes in between is not overlooked.
  const removals = await prisma.replicationStep.findMany({
    where: { clusterId: { in: members.flatMap(({ clusterId }) => clusterId ?? []) }, phase: 'REMOVING' },
    select: { clusterId: true, vmid: true },
  });
  const replicas = members
    .filter(({ isReplica }) => !isReplica)
    .map(({ clusterId, vmid }) => ({
      clusterId,
      sourceVmid: vmid,
      isReplica: true,
      isClassTemplate: false,
      state: 'PRESENT' as const,
    }));
  const templates = await prisma.template.findMany({
    where: { integrity: 'VERIFIED', OR: [isMember, ...replicas] },
    select: { id: true, vmid: true, name: true, clusterId: true, node: true, isReplica: true },
    orderBy: [{ vmid: 'asc' }, { id: 'asc' }],
  });
  return templates.flatMap(({ clusterId, node, ...template }) => {
    const isBeingRemoved = removals.some(
      (step) => step.clusterId === clusterId && step.vmid === template.vmid,
    );
    return clusterId === null || node === null || isBeingRemoved ? [] : { ...template, clusterId, node };
  });
}
