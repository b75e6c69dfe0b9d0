/** Joins the two steps of a lookup, and reads what the second one needs. */
import { whereReplica } from '../../domain/template-role.ts';
import { readAvailability } from '../../inventory/cloneable.ts';
import type { Database } from '../../store/database.ts';
import { latestChannel, readEvaluation, type Evaluation } from '../placements/index.ts';
import { readUnscopedCluster } from './context.ts';
import { findImageByChannel, type ChannelContext } from './find-by-channel.ts';
import { findImageByName } from './find-by-name.ts';
import type { Distribution } from './find-by-vmid.ts';
import { chooseMerged, chooseNearest, chooseShared, keepServing } from './plan/choose-for-node.ts';
import { offerInstance, postpone, resolveTemplate } from './plan/resolution.ts';
import type { Resolution, ResolutionFacts, ResolutionReason, ResolutionRequest } from './plan/types.ts';
import { explainWait } from './plan/wait.ts';
import type { ServableTemplate } from './servable.ts';

/** The reasons that a template on shared storage can overcome, or that the placements can explain. */
const unavailableReasons: ReadonlySet<ResolutionReason | null> = new Set([
  'FAMILY_NOT_FOUND',
  'CHANNEL_EMPTY',
  'NOT_ON_NODE',
  'NOT_IN_CLUSTER',
  'NOT_CLONEABLE',
]);

/** Completes a lookup by VMID, which starts with `findDistribution`. Null if the node can clone no template. */
export async function findNearest(
  prisma: Database,
  { original, instances }: Distribution,
  node: string,
): Promise<ServableTemplate | null> {
  return chooseNearest(instances, node, await readAvailability(prisma, original.clusterId));
}

/**
 * Finds the template to clone for a name or a channel, within the caller's access scope. If the requested node has no
 * template of its own, the result is a template on shared storage or the reason why the image is not available. That
 * reason is `NOT_CLONEABLE` if the template is expected to arrive.
 */
export async function lookUpTemplate(context: ChannelContext, asked: ResolutionRequest): Promise<Resolution> {
  const named = await readResolutionFacts(context, asked);
  const aliased = await context.channels.followAlias(context, asked, named.clusterIds);
  if (!aliased) return resolveForNode(context, asked, named);
  return resolveForNode(context, aliased, await readResolutionFacts(context, aliased));
}

/** The first step. The name of a family takes precedence over that of a template, which has only `latest`. */
export async function readResolutionFacts(
  context: ChannelContext,
  request: ResolutionRequest,
): Promise<ResolutionFacts> {
  const clusterIds = await findClusterIds(context.store.prisma, request);
  let image = await findImageByChannel(context, request);
  if (!image && request.channel === latestChannel)
    image = await findImageByName(context, request, clusterIds);
  return { clusterIds, pointer: image?.pointer, instances: image?.instances ?? [] };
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

/** The second step. An evaluation is costly, so it is read only if the node's own templates give no clear answer. */
async function resolveForNode(
  context: ChannelContext,
  request: ResolutionRequest,
  found: ResolutionFacts,
): Promise<Resolution> {
  const { store, now, channels } = context;
  const readOriginals = async () => (await readUnscopedCluster(context, found.clusterIds))?.originals ?? [];
  const hasSeveral = found.instances.filter(({ node }) => node === request.node).length > 1;
  const facts = hasSeveral ? keepServing(request, found, await readOriginals()) : found;
  const resolution = resolveTemplate(request, facts, now);
  const { reasonCode, reason } = resolution;
  if (reasonCode === 'NAME_AMBIGUOUS') {
    const instance = chooseMerged(request, facts, await readOriginals());
    if (instance) return offerInstance(resolution, instance, instance.obstacle);
  }
  if (!unavailableReasons.has(reasonCode)) return resolution;
  const evaluation = await readEvaluation({ store, clock: { now: () => now } });
  const shared = chooseShared(evaluation, request, facts);
  if (shared) return offerInstance(resolution, shared.instance, shared.obstacle);
  if (reasonCode === 'NOT_CLONEABLE') return resolution;
  const wait = await readWait({ ...context, evaluation }, request, facts);
  if (wait !== undefined) return postpone(resolution, wait);
  const details = await channels.explainUnavailable({ ...context, evaluation }, request, facts);
  return { ...resolution, reason: [reason, ...details].join(' ') };
}

/** Reads what a failed lookup waits for. See `explainWait`. */
async function readWait(
  context: ChannelContext & { evaluation: Evaluation },
  request: ResolutionRequest,
  facts: ResolutionFacts,
): Promise<string | undefined> {
  const { store, now, channels, evaluation } = context;
  const { clusterIds } = facts;
  const cluster = evaluation.clusters.find(({ id }) => id === clusterIds[0]);
  const byName = request.channel === latestChannel ? { name: request.family } : undefined;
  const subject = (await channels.findAwaitedVersions(context, request, facts)) ?? byName;
  if (!cluster || clusterIds.length > 1 || !subject) return undefined;
  const replicas = await store.prisma.template.findMany({
    where: {
      ...whereReplica,
      clusterId: cluster.id,
      OR: [{ state: 'ORPHANED' }, { name: request.family, state: { not: 'MISSING' } }],
    },
  });
  const findFamily = await channels.loadFamilyLookup(context, cluster.id);
  return explainWait(subject, {
    evaluation,
    cluster,
    node: request.node ?? undefined,
    replicas,
    findFamily,
    now,
  });
}
