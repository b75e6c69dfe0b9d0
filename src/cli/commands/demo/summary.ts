import type { TemplateHub } from '../../../app/main.ts';
import type { PlanPreview } from '../../../features/replication/index.ts';

export interface DemoCounts {
  readonly clusters: number;
  readonly nodes: number;
  readonly originals: number;
  readonly replicas: number;
  /** Number of required replicas that are missing from online nodes. */
  readonly missing: number;
}

/** The number of replicas that cannot be created, keyed by the reason they are blocked. */
export type BlockedCounts = ReadonlyMap<string, number>;

/** The replica fields that the demo compares before and after it restarts the server. */
export interface ReplicaSummary {
  readonly clusterId: string | null;
  readonly vmid: number;
  readonly node: string | null;
  readonly sourceVmid: number | null;
}

/** Placement states in which a required replica does not exist. */
const missingStates = new Set(['PLANNED', 'IN_PROGRESS', 'FAILED', 'BLOCKED']);

/** Counts the demo's clusters, nodes, originals, existing replicas and missing replicas. */
export async function countDemo(hub: TemplateHub, plan: readonly PlanPreview[]): Promise<DemoCounts> {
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
    missing: missing.length,
  };
}

/** Lists replicas sorted by cluster and VMID. */
export async function listReplicas(hub: TemplateHub): Promise<ReplicaSummary[]> {
  return hub.store.prisma.template.findMany({
    where: { isReplica: true, state: { not: 'MISSING' } },
    select: { clusterId: true, vmid: true, node: true, sourceVmid: true },
    orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }],
  });
}

export function countBlocked(plan: readonly PlanPreview[]): BlockedCounts {
  const reasons = new Map<string, number>();
  for (const { lines } of plan) {
    for (const { state, reason } of lines) {
      if (state !== 'BLOCKED') continue;
      const label = reason ?? 'unknown reason';
      reasons.set(label, (reasons.get(label) ?? 0) + 1);
    }
  }
  return reasons;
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
