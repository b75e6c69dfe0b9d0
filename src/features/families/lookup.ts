import type { FamilyVersion } from '../../../prisma/generated/sqlite/client.ts';
import { listHomeClusters } from '../../domain/alias-scope.ts';
import { whereReplica } from '../../domain/template-role.ts';
import type { Store } from '../../store/store.ts';
import {
  aliasRulesSchema,
  describeGaps,
  findAliasByName,
  latestChannel,
  listGaps,
  listVersionBlockers,
  readClusterEvaluation,
  readEvaluation,
  type Evaluation,
} from '../placements/index.ts';
import { parseVersionBuilds } from './plan/claims.ts';
import { explainWait, type LookupSubject } from './plan/lookup-wait.ts';
import {
  findMergedInstance,
  offerInstance,
  postpone,
  resolveTemplate,
  type Resolution,
  type ResolutionFacts,
  type ResolutionReason,
  type ResolutionRequest,
} from './plan/resolution.ts';
import { compareVersions, computeVersionState } from './plan/versions.ts';
import { loadFamilyLookup } from './repository.ts';
import { readFamilies } from './repository.ts';
import { readResolutionFacts } from './resolution-query.ts';

/** The reasons that a template on shared storage can overcome, or that the placements can explain. */
const unavailableReasons: ReadonlySet<ResolutionReason | null> = new Set([
  'FAMILY_NOT_FOUND',
  'CHANNEL_EMPTY',
  'NOT_ON_NODE',
  'NOT_IN_CLUSTER',
  'NOT_CLONEABLE',
]);

/**
 * Finds the template to clone, within the caller's access scope. If the requested node has no template of its
 * own, the result is a template on shared storage or the reason why the version is not available. That reason is
 * `NOT_CLONEABLE` if the template is expected to arrive.
 *
 * @param now - The current time in epoch milliseconds.
 */
export async function lookUpTemplate(
  store: Store,
  asked: ResolutionRequest,
  now: number,
): Promise<Resolution> {
  const named = await readResolutionFacts(store, asked, now);
  const request = await followAlias({ store, now }, asked, named.clusterIds);
  const found = request === asked ? named : await readResolutionFacts(store, request, now);
  const facts = await omitPassedOver({ store, now }, request, found);
  const resolution = resolveTemplate(request, facts, now);
  const { reasonCode, reason } = resolution;
  if (reasonCode === 'NAME_AMBIGUOUS') {
    // Teachers get no evaluation. The facts are already limited to the caller's scope.
    const context = { store: store.unscoped ?? store, clock: { now: () => now } };
    const cluster = await readClusterEvaluation(context, facts.clusterIds[0] ?? '');
    const instance = findMergedInstance(request, facts, cluster?.originals ?? []);
    if (instance) return offerInstance(resolution, instance, instance.obstacle);
  }
  if (!unavailableReasons.has(reasonCode)) return resolution;
  const evaluation = await readEvaluation({ store, clock: { now: () => now } });
  const shared = findSharedInstance(evaluation, request, facts);
  if (shared) return offerInstance(resolution, shared.instance, shared.obstacle);
  if (reasonCode === 'NOT_CLONEABLE') return resolution;
  const wait = await readWait({ store, evaluation, now }, request, facts);
  if (wait !== undefined) return postpone(resolution, wait);
  const details = await explainUnavailable({ store, evaluation, now }, request, facts);
  return { ...resolution, reason: [reason, ...details].join(' ') };
}

/** Reads what a failed lookup waits for. See `explainWait`. */
async function readWait(
  { store, evaluation, now }: { store: Store; evaluation: Evaluation; now: number },
  request: ResolutionRequest,
  { pointer, clusterIds }: ResolutionFacts,
): Promise<string | undefined> {
  const cluster = evaluation.clusters.find(({ id }) => id === clusterIds[0]);
  // Only templates within the caller's scope are compared with these versions.
  const versions = await (store.unscoped ?? store).prisma.familyVersion.findMany({
    where: { family: { name: request.family } },
  });
  const subject = findSubject(request, pointer, versions);
  if (!cluster || clusterIds.length > 1 || !subject) return undefined;
  const replicas = await store.prisma.template.findMany({
    where: {
      ...whereReplica,
      clusterId: cluster.id,
      OR: [{ state: 'ORPHANED' }, { name: request.family, state: { not: 'MISSING' } }],
    },
  });
  const findFamily = await loadFamilyLookup((store.unscoped ?? store).prisma, cluster.id);
  return explainWait(subject, {
    evaluation,
    cluster,
    node: request.node ?? undefined,
    replicas,
    findFamily,
    now,
  });
}

/** Returns what a request asks for, or undefined for a channel that only a person can fill. */
function findSubject(
  { family: name, channel }: ResolutionRequest,
  pointer: ResolutionFacts['pointer'],
  versions: readonly FamilyVersion[],
): LookupSubject | undefined {
  const requested = versions.find((version) => version.name === pointer?.version);
  if (!requested && channel !== latestChannel) return undefined;
  if (!requested && !pointer?.isChannel) return { name };
  const wanted = requested ? [requested] : versions;
  return {
    family: name,
    versionIds: wanted.map(({ id }) => id),
    buildIds: wanted.flatMap((version) => parseVersionBuilds(version).accepted),
    needsReadiness: !requested,
  };
}

/** Where the requested node has templates of several merged originals, leaves only those that serve the node. */
async function omitPassedOver(
  { store, now }: { store: Store; now: number },
  { node }: ResolutionRequest,
  facts: ResolutionFacts,
): Promise<ResolutionFacts> {
  const onNode = facts.instances.filter((instance) => instance.node === node);
  if (onNode.length < 2) return facts;
  // Teachers get no evaluation. The facts are already limited to the caller's scope.
  const context = { store: store.unscoped ?? store, clock: { now: () => now } };
  const cluster = await readClusterEvaluation(context, facts.clusterIds[0] ?? '');
  const passedOver = new Set(
    cluster?.originals
      .flatMap(({ placements }) => placements)
      .flatMap((item) => (item.node === node && item.servedBy !== undefined ? item.templateId : [])),
  );
  if (onNode.every(({ id }) => passedOver.has(id))) return facts;
  return { ...facts, instances: facts.instances.filter(({ id }) => !passedOver.has(id)) };
}

/**
 * Replaces an alias with the family that has it in the requested cluster, and `latest` with the alias's channel. The name
 * of a family that is at home in that cluster takes precedence.
 */
async function followAlias(
  { store, now }: { store: Store; now: number },
  request: ResolutionRequest,
  clusterIds: readonly string[],
): Promise<ResolutionRequest> {
  const { family: name, channel, node } = request;
  // Teachers get no evaluation. The lookup that follows applies the caller's scope.
  const root = store.unscoped ?? store;
  const named = await root.prisma.family.findFirst({
    where: { name, dormant: false },
    select: { spec: true },
  });
  const home = named ? listHomeClusters(aliasRulesSchema.parse(JSON.parse(named.spec))) : [];
  if (!home || clusterIds.every((id) => home.includes(id))) return request;
  const { clusters } = await readEvaluation({ store: root, clock: { now: () => now } });
  const [alias] = clusters
    .filter(({ id }) => clusterIds.includes(id))
    .flatMap(
      ({ aliases, nodes }) =>
        findAliasByName(aliases, name, node ? [node] : nodes.map((item) => item.name)) ?? [],
    );
  if (!alias || alias.family.name === name) return request;
  return {
    ...request,
    family: alias.family.name,
    channel: channel === latestChannel ? alias.channel : channel,
  };
}

/** Finds a template on another online node whose disks the requested node can use (`sharedStorage: skip`). */
function findSharedInstance(
  { clusters }: Evaluation,
  { node }: ResolutionRequest,
  { instances, clusterIds: [clusterId] }: ResolutionFacts,
) {
  const originals = clusters.find(({ id }) => id === clusterId)?.originals ?? [];
  const shared = instances.flatMap((instance) => {
    const placement = originals
      .find(({ id }) => id === instance.id)
      ?.placements.find((item) => item.node === node);
    const isShared = placement?.exclusion?.code === 'SHARED_STORAGE' && placement.isUsable;
    return isShared ? { instance, obstacle: placement.cloneObstacle ?? instance.obstacle } : [];
  });
  return shared.find(({ obstacle }) => !obstacle) ?? shared[0];
}

/** Describes the blockers of the requested version or, if the channel is empty, of the newest pending version. */
async function explainUnavailable(
  { store, evaluation, now }: { store: Store; evaluation: Evaluation; now: number },
  request: ResolutionRequest,
  { pointer, clusterIds }: ResolutionFacts,
): Promise<string[]> {
  const [family] = await readFamilies(store.prisma, [request.family]);
  if (!family) return [];
  const withOriginal = new Set(
    evaluation.clusters.flatMap(({ originals }) => originals.map(({ versionId }) => versionId)),
  );
  const versions = family.versions
    .map((item) => ({ ...item, hasOriginal: withOriginal.has(item.id) }))
    .sort((a, b) => compareVersions(family.spec.version.order, b.name, a.name));
  const requested = versions.find(({ name }) => name === pointer?.version);
  const version = requested ?? versions.find((item) => computeVersionState(item, now) === 'REPLICATING');
  if (!version) return [];
  if (!requested)
    return [
      `Version ${version.name} is not ready.`,
      ...describeGaps(listVersionBlockers(evaluation, version.id)),
    ];
  const gaps = listGaps(evaluation, ({ versionId }) => versionId === version.id);
  return describeGaps(
    gaps.filter(
      ({ clusterId, node }) => clusterIds.includes(clusterId) && (node === null || node === request.node),
    ),
  );
}
