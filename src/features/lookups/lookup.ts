/** Joins the two steps of a lookup, and reads what the second one needs. */
import { whereReplica } from '../../domain/template-role.ts';
import { readAvailability } from '../../inventory/cloneable.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { latestChannel, readEvaluation, type Evaluation } from '../placements/index.ts';
import { findImageByChannel, type ChannelContext } from './find-by-channel.ts';
import { findImageByName } from './find-by-name.ts';
import type { VmidImage } from './find-by-vmid.ts';
import { chooseForNode } from './plan/choose-for-node.ts';
import { postpone, resolveTemplate } from './plan/resolution.ts';
import type {
  Resolution,
  ResolutionFacts,
  ResolutionReason,
  ResolutionRequest,
  ServableTemplate,
} from './plan/types.ts';
import { explainWait } from './plan/wait.ts';

/** The reasons that may end by themselves, or that the placements can explain. */
const unavailableReasons: ReadonlySet<ResolutionReason | null> = new Set([
  'FAMILY_NOT_FOUND',
  'CHANNEL_EMPTY',
  'NOT_ON_NODE',
  'NOT_IN_CLUSTER',
]);

/** Completes a lookup by VMID, which starts with `findImageByVmid`. Null if the node can clone no template. */
export async function findNearest(
  store: Store,
  image: VmidImage,
  node: string,
): Promise<ServableTemplate | null> {
  const choice = chooseForNode(image, node, await readUnscopedAvailability(store, image.clusterId));
  return choice && !choice.obstacle ? choice.template : null;
}

/** Teachers cannot read storages. The templates to choose from are already limited to the caller's scope. */
function readUnscopedAvailability(store: Store, clusterId: string | null = null) {
  return readAvailability((store.unscoped ?? store).prisma, clusterId);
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
  const availability = await readUnscopedAvailability(
    context.store,
    request.ignoreObstacles ? null : clusterIds[0],
  );
  const destination = { clusterIds, availability };
  let image = await findImageByChannel(context, request, destination);
  if (!image && request.channel === latestChannel)
    image = await findImageByName(context, request, destination);
  return { ...destination, ...(image ?? { pointer: undefined, instances: [] }) };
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

/** The second step. An evaluation is costly, so it is read only to explain a failure. */
async function resolveForNode(
  context: ChannelContext,
  request: ResolutionRequest,
  facts: ResolutionFacts,
): Promise<Resolution> {
  const { store, now, channels } = context;
  const resolution = resolveTemplate(request, facts, now);
  const { reasonCode, reason } = resolution;
  if (!unavailableReasons.has(reasonCode)) return resolution;
  const evaluation = await readEvaluation({ store, clock: { now: () => now } });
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
  const { clusterIds, pointer } = facts;
  if (pointer?.classId) return readBaseWait(store.prisma, pointer.classId, request);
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

/** Finds an unfinished base that has the requested name or is meant for the node, as during a publication. */
async function readBaseWait(
  prisma: Database,
  classId: number,
  { family: name, node }: ResolutionRequest,
): Promise<string | undefined> {
  const steps = await prisma.replicationStep.findMany({
    where: { classId, kind: 'CLASS_BASE', finishedAt: null },
    select: { name: true, targetNode: true },
  });
  const awaited = steps.find((step) => step.name === name || step.targetNode === node);
  return awaited && `The class's new base on ${awaited.targetNode} is planned or in progress.`;
}
