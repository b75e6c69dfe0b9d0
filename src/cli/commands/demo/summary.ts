import type { TemplateHub } from '../../../app/main.ts';
import { whereActsAsOriginal, whereReplica } from '../../../domain/template-role.ts';
import type { PlanPreview } from '../../../features/replication/index.ts';

/** Placement states in which a required replica does not exist. */
const missingStates = new Set(['WAITING', 'IN_PROGRESS', 'FAILED', 'BLOCKED']);

/** Plans the clusters that replicate automatically. A preview counts as a request, so it lists on-demand copies too. */
export async function planRequiredCopies({ replicator }: TemplateHub): Promise<PlanPreview[]> {
  if (!replicator) return [];
  const plans = await replicator.plan({});
  const policies = await replicator.readPolicies(plans.map(({ clusterId }) => clusterId));
  return plans.filter(({ clusterId }) => policies.get(clusterId)?.policy.mode !== 'ON_DEMAND');
}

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
      where: { ...present, ...whereActsAsOriginal },
    }),
    replicas: await prisma.template.count({ where: { ...present, ...whereReplica } }),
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

/** Suggests what to try on the server at `url`, in lines of at most 80 columns. */
export function describeNextSteps(url: string): string[] {
  return [
    'Try next:',
    `  See which node has which template: ${url}`,
    `  Run the example queries in GraphiQL: ${url}/graphiql`,
    '  Use the CLI in a second terminal:',
    `    template-hub template list --server ${url}`,
    '    In a checkout, type "npm run -s hub --" instead of "template-hub".',
  ];
}
