import type { TemplateHub } from '../../../app/main.ts';
import type { PlanPreview } from '../../../features/replication/index.ts';

/** Placement states in which a required replica does not exist. */
const missingStates = new Set(['PLANNED', 'IN_PROGRESS', 'FAILED', 'BLOCKED']);

/** Counts the demo's clusters, nodes, originals, existing replicas and missing replicas. */
export async function countDemo(hub: TemplateHub, plan: readonly PlanPreview[]) {
  const { prisma } = hub.store;
  const present = { state: { not: 'MISSING' } } as const;
  const onlineNodes = await prisma.node.findMany({ where: { state: 'ONLINE' } });
  const online = new Set(onlineNodes.map((node) => `${node.clusterId}/${node.name}`));
  const missing = plan
    .flatMap(({ lines }) => lines)
    .filter((line) => missingStates.has(line.state) && online.has(`${line.clusterId}/${line.targetNode}`));
  return {
    clusters: await prisma.cluster.count(),
    nodes: await prisma.node.count(),
    originals: await prisma.template.count({
      where: { ...present, isReplica: false, isClassTemplate: false },
    }),
    replicas: await prisma.template.count({ where: { ...present, isReplica: true, isClassTemplate: false } }),
    /** Number of required replicas that are missing from online nodes. */
    missing: missing.length,
  };
}

/** Lists the replicas by cluster and VMID, with the fields that must survive a restart of the server. */
export async function listReplicas(hub: TemplateHub) {
  return hub.store.prisma.template.findMany({
    where: { isReplica: true, state: { not: 'MISSING' } },
    select: { clusterId: true, vmid: true, node: true, sourceVmid: true },
    orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }],
  });
}

/** Groups the replicas that cannot be created by the reason they are blocked. */
export function groupBlocked(plan: readonly PlanPreview[]) {
  const blocked = plan.flatMap(({ lines }) => lines).filter(({ state }) => state === 'BLOCKED');
  return Map.groupBy(blocked, ({ reason }) => reason ?? 'unknown reason');
}

/** Describes each version that was built from a cloud image. */
export async function describeBuilds({ store }: TemplateHub): Promise<string[]> {
  const builds = await store.prisma.imageBuild.findMany({
    where: { state: 'SUCCEEDED' },
    select: { family: true, version: true, clusterId: true },
    orderBy: { id: 'asc' },
  });
  return builds.map(
    ({ family, version, clusterId }) => `${family} ${version} built from a cloud image in ${clusterId}`,
  );
}

/** Describes each template that was transferred from another cluster. */
export async function describeTransfers({ store }: TemplateHub): Promise<string[]> {
  const transferred = await store.prisma.template.findMany({
    where: { sourceClusterId: { not: null }, state: { not: 'MISSING' } },
    select: { name: true, clusterId: true, sourceClusterId: true },
    orderBy: { id: 'asc' },
  });
  return transferred.map(
    ({ name, clusterId, sourceClusterId }) => `${name} transferred from ${sourceClusterId} to ${clusterId}`,
  );
}
