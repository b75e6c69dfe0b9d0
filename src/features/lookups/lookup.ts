/** Runs the two steps of a lookup (see `index.ts`), and explains a failure. */
import type { Prisma } from '../../../prisma/types.ts';
import { whereReplica } from '../../domain/template-role.ts';
import type { Availability } from '../../inventory/cloneable.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { Database } from '../../store/database.ts';
import {
  latestChannel,
  readClusterEvaluation,
  readEvaluation,
  type Evaluation,
} from '../placements/index.ts';
import { readUnscopedAvailability, type LookupContext } from './context.ts';
import { findImageByChannel, type ChannelContext } from './find-by-channel.ts';
import { findImageByName } from './find-by-name.ts';
import { findImageByVmid, isVmidRevoked, readVmidHolders, type VmidImage } from './find-by-vmid.ts';
import { listClustersWithVmid } from './plan/holders.ts';
import { toRetryLater, resolveTemplate, resolveVmid } from './plan/resolution.ts';
import type {
  Destination,
  Resolution,
  ResolutionFacts,
  ResolutionReason,
  ResolutionRequest,
  VmidRequest,
} from './plan/types.ts';
import { explainPendingBaseCopy, explainPendingCopy, explainWait } from './plan/wait.ts';

/** The failure reasons that may be temporary, or for which the placements give more detail. */
const unavailableReasons: ReadonlySet<ResolutionReason | null> = new Set([
  'TEMPLATE_NOT_FOUND',
  'FAMILY_NOT_FOUND',
  'CHANNEL_EMPTY',
  'NOT_ON_NODE',
  'NOT_IN_CLUSTER',
]);

/** The result of both steps of a lookup. */
interface Attempt {
  readonly resolution: Resolution;
  /** Adds why the image is unavailable, or what the lookup waits for. This needs an evaluation, which is costly. */
  explain(): Promise<Resolution>;
}

/**
 * Finds the template to clone for a name, a channel or a VMID, within the caller's access scope. If the requested node
 * has no template of its own, the result is a template on shared storage or the reason why the image is not available.
 * That reason is `NOT_CLONEABLE` if the template is expected to arrive.
 */
export async function lookUpTemplate(
  context: ChannelContext,
  request: ResolutionRequest | VmidRequest,
): Promise<Resolution> {
  const attempt = () => ('vmid' in request ? lookUpVmid(context, request) : lookUpName(context, request));
  const first = await attempt();
  const isBlocked = first.resolution.reasonCode === 'NOT_CLONEABLE';
  if (!isBlocked && !unavailableReasons.has(first.resolution.reasonCode)) return first.resolution;
  const explained = await first.explain();
  // The blocker stays the reason, even if a copy is about to end it.
  if (explained.isPending) return isBlocked ? { ...first.resolution, isPending: true } : explained;
  // Look again, because a copy may have finished between the first attempt and its explanation. The client would
  // otherwise get a permanent failure for a template that exists.
  const { resolution } = await attempt();
  return resolution.instance || isBlocked ? resolution : explained;
}

async function lookUpName(context: ChannelContext, requested: ResolutionRequest): Promise<Attempt> {
  const destination = await readDestination(context, requested);
  const request =
    (await context.channels.followAlias(context, requested, destination.clusterIds)) ?? requested;
  const facts = await readResolutionFacts(context, request, destination);
  const resolution = resolveTemplate(request, facts, context.now);
  return { resolution, explain: () => explainFailure(context, request, { facts, resolution }) };
}

async function lookUpVmid(context: LookupContext, request: VmidRequest): Promise<Attempt> {
  const { store, now } = context;
  const { prisma } = store;
  const holders = await readVmidHolders(prisma, request);
  const image = await findImageByVmid({ store, clock: { now: () => now } }, { ...request, holders });
  const holder = holders.find(({ clusterId }) => clusterId === image?.clusterId);
  const availability = await readUnscopedAvailability(store, holder?.cluster);
  const resolution = resolveVmid(request, {
    clusterIds: listClustersWithVmid(holders),
    image,
    isRevoked: !image?.instances.length && (await isVmidRevoked(context, holders)),
    availability,
  });
  const explain = async () => {
    const wait =
      image && (await readVmidWait(context, { ...image, availability }, request.node ?? undefined));
    return wait ? toRetryLater(resolution, wait) : resolution;
  };
  return { resolution, explain };
}

/** Describes the unfinished copy that will give a node the image of a VMID, if there is one. */
async function readVmidWait(
  { store, now }: LookupContext,
  { clusterId, original, base, instances, availability }: VmidImage & { availability: Availability },
  node: string | undefined,
): Promise<string | undefined> {
  if (clusterId === null) return undefined;
  if (base) {
    const copies = { sourceVmid: { in: instances.map(({ vmid }) => vmid) } };
    // The bases that Template Hub makes for one revision are copies of the same source, not of each other.
    const siblings = base.isManaged ? [{ sourceGeneration: base.sourceGeneration }] : [];
    const where = { clusterId, classId: base.classId, OR: [copies, ...siblings] };
    const serving = node === undefined ? [] : [whereStepServes(node, availability)];
    return (
      (await readOrderWait({ store, now }, instances, node)) ??
      readBaseWait(store.prisma, { ...where, AND: serving })
    );
  }
  const cluster = await readClusterEvaluation({ store, clock: { now: () => now } }, clusterId);
  return explainPendingCopy(cluster?.originals.find(({ id }) => id === original?.id)?.placements ?? [], node);
}

/** Runs the first step for a name. A family takes precedence over a template, which matches only the channel `latest`. */
export async function readResolutionFacts(
  context: ChannelContext,
  request: ResolutionRequest,
  knownDestination?: Destination,
): Promise<ResolutionFacts> {
  const destination = knownDestination ?? (await readDestination(context, request));
  let image = await findImageByChannel(context, request, destination);
  if (!image && request.channel === latestChannel)
    image = await findImageByName(context, request, destination);
  return { ...destination, ...(image ?? { pointer: undefined, instances: [] }) };
}

/** Reads the configured clusters that match the requested node and cluster ID. */
async function readDestination(
  { store }: LookupContext,
  { node, clusterId, ignoreOutages }: ResolutionRequest,
): Promise<Destination> {
  const clusters = await store.prisma.cluster.findMany({
    where: {
      configured: true,
      id: clusterId ?? undefined,
      nodes: typeof node === 'string' ? { some: { name: node } } : undefined,
    },
    select: { id: true, quorate: true },
  });
  clusters.sort((a, b) => compareStrings(a.id, b.id));
  return {
    clusterIds: clusters.map(({ id }) => id),
    availability: await readUnscopedAvailability(store, ignoreOutages ? null : clusters[0]),
  };
}

/** Explains why a name or a channel gave no template. */
async function explainFailure(
  context: ChannelContext,
  request: ResolutionRequest,
  { facts, resolution }: { facts: ResolutionFacts; resolution: Resolution },
): Promise<Resolution> {
  const { store, now, channels } = context;
  const evaluation = await readEvaluation({ store, clock: { now: () => now } });
  const wait = await readWait({ ...context, evaluation }, request, facts);
  if (wait !== undefined) return toRetryLater(resolution, wait);
  const details = await channels.explainUnavailable({ ...context, evaluation }, request, facts);
  return { ...resolution, reason: [resolution.reason, ...details].join(' ') };
}

/** Reads what a failed lookup waits for. See `explainWait`. */
async function readWait(
  context: ChannelContext & { evaluation: Evaluation },
  request: ResolutionRequest,
  facts: ResolutionFacts,
): Promise<string | undefined> {
  const { store, now, channels, evaluation } = context;
  const { clusterIds, pointer } = facts;
  if (pointer?.classId) {
    const onNode =
      typeof request.node === 'string' ? [whereStepServes(request.node, facts.availability)] : [];
    return (
      (await readOrderWait(context, facts.instances, request.node ?? undefined)) ??
      readBaseWait(store.prisma, {
        classId: pointer.classId,
        OR: [{ name: request.name }, ...onNode],
      })
    );
  }
  const cluster = evaluation.clusters.find(({ id }) => id === clusterIds[0]);
  const byName = request.channel === latestChannel ? { name: request.name } : undefined;
  const subject = (await channels.findAwaitedVersions(context, request, facts)) ?? byName;
  if (!cluster || clusterIds.length > 1 || !subject) return undefined;
  const replicas = await store.prisma.template.findMany({
    where: {
      ...whereReplica,
      clusterId: cluster.id,
      OR: [{ state: 'ORPHANED' }, { name: request.name, state: { not: 'MISSING' } }],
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

/**
 * Describes the copy that a standing order is about to give a node. Teachers cannot read the evaluation, but
 * `instances` is already limited to the caller's scope.
 */
async function readOrderWait(
  { store, now }: LookupContext,
  instances: ResolutionFacts['instances'],
  node: string | undefined,
): Promise<string | undefined> {
  const { clusters } = await readEvaluation({ store: store.unscoped ?? store, clock: { now: () => now } });
  const base = clusters
    .flatMap(({ bases }) => bases)
    .find(({ id }) => instances.some((row) => row.id === id));
  return explainPendingBaseCopy(base?.placements ?? [], node);
}

/** Matches the steps whose copy will be on a node, or on shared storage that it has. */
function whereStepServes(node: string, { storages }: Availability): Prisma.ReplicationStepWhereInput {
  const shared = storages.filter((storage) => storage.node === node && storage.shared && storage.enabled);
  return { OR: [{ targetNode: node }, { targetStorage: { in: shared.map(({ name }) => name) } }] };
}

/** Describes an unfinished base or copy of a base whose step matches the condition, if there is one. */
async function readBaseWait(
  prisma: Database,
  where: Prisma.ReplicationStepWhereInput,
): Promise<string | undefined> {
  const awaited = await prisma.replicationStep.findFirst({
    where: { ...where, kind: 'CLASS_BASE', finishedAt: null },
    select: { targetNode: true },
  });
  return awaited ? `The class's new base on ${awaited.targetNode} is planned or in progress.` : undefined;
}
