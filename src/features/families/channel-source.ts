import { listHomeClusters } from '../../domain/alias-scope.ts';
import type { ChannelSource, LookupContext, ResolutionFacts, ResolutionRequest } from '../lookups/index.ts';
import {
  aliasRulesSchema,
  describeGaps,
  findAliasByName,
  latestChannel,
  listAliases,
  listGaps,
  listVersionBlockers,
  mayExpandTo,
  readEvaluation,
  type Evaluation,
} from '../placements/index.ts';
import { isAmbiguousName } from './plan/channel-names.ts';
import { parseVersionBuilds } from './plan/claims.ts';
import { compareVersions, computeVersionState } from './plan/versions.ts';
import { loadFamilyLookup, readFamilies } from './repository.ts';
import { parseStoredFamily } from './spec.ts';

/** Tells lookups what channels, versions and aliases mean. */
export const familyChannels: ChannelSource = {
  followAlias,
  findVersion,
  findRevocationReason,
  findAwaitedVersions,
  // A family with only orphans left is outside every scope. The result is only compared with the requested name.
  loadFamilyLookup: ({ store }, clusterId) => loadFamilyLookup((store.unscoped ?? store).prisma, clusterId),
  explainUnavailable,
};

/**
 * Replaces an alias with the family that has it in the requested cluster, and `latest` with the alias's channel. The name
 * of a family that is at home in that cluster takes precedence.
 */
async function followAlias(
  { store, now }: LookupContext,
  request: ResolutionRequest,
  clusterIds: readonly string[],
): Promise<ResolutionRequest | undefined> {
  const { name, channel, node } = request;
  // An alias means the same for every caller. This reveals only the name of the family that has it in one of the
  // caller's clusters, because the lookup that follows applies the caller's scope.
  const root = store.unscoped ?? store;
  const rows = await root.prisma.family.findMany({
    where: { dormant: false },
    select: { name: true, spec: true },
  });
  const families = rows.map((row) => ({
    name: row.name,
    rules: aliasRulesSchema.parse(JSON.parse(row.spec)),
  }));
  const named = families.find((family) => family.name === name);
  const home = named ? listHomeClusters(named.rules) : [];
  if (!home || clusterIds.every((id) => home.includes(id))) return undefined;
  // An evaluation is costly, and most names are no alias.
  const patterns = families
    .filter((family) => family !== named)
    .flatMap(({ rules }) => Object.values(listAliases(rules)));
  if (!patterns.some((pattern) => mayExpandTo(pattern, name))) return undefined;
  const { clusters } = await readEvaluation({ store: root, clock: { now: () => now } });
  const [alias] = clusters
    .filter(({ id }) => clusterIds.includes(id))
    .flatMap(
      ({ aliases, nodes }) =>
        findAliasByName(aliases, name, node ? [node] : nodes.map((item) => item.name)) ?? [],
    );
  if (!alias || alias.family.name === name) return undefined;
  return {
    ...request,
    name: alias.family.name,
    channel: channel === latestChannel ? alias.channel : channel,
  };
}

async function findVersion({ store: { prisma } }: LookupContext, request: ResolutionRequest) {
  const family = await prisma.family.findFirst({ where: { name: request.name }, select: { spec: true } });
  if (!family) return undefined;
  // `request.channel` names a channel or, if there is no such channel, a version.
  const whereNamed = { family: { name: request.name }, name: request.channel };
  const channel = await prisma.familyChannel.findFirst({ where: whereNamed, select: { id: true } });
  const version = await prisma.familyVersion.findFirst({
    where: channel ? { channels: { some: channel } } : whereNamed,
    select: { id: true, name: true, revokedFrom: true, revokedReason: true },
  });
  // A channel that is named like a version starts with a digit or `v`. Other lookups skip the check.
  const isAmbiguous =
    channel !== null &&
    /^v?\d/.test(request.channel) &&
    isAmbiguousName(parseStoredFamily(family.spec).version.order, request.channel, version?.name) &&
    (await prisma.familyVersion.count({ where: whereNamed })) > 0;
  const pointer = {
    isAmbiguous,
    isChannel: channel !== null,
    version: version?.name ?? null,
    revokedFrom: version?.revokedFrom ?? null,
    revokedReason: version?.revokedReason ?? null,
  };
  return { pointer, versionId: version?.id };
}

async function findRevocationReason({ store }: LookupContext, buildIds: string[]) {
  const version = await store.prisma.familyVersion.findFirst({
    where: { revokedFrom: { not: null }, templates: { some: { buildId: { in: buildIds } } } },
  });
  return version?.revokedReason ?? undefined;
}

/** Any version can fill an empty `latest`, but only a person can fill another channel. */
async function findAwaitedVersions(
  { store }: LookupContext,
  { name, channel }: ResolutionRequest,
  { pointer }: ResolutionFacts,
) {
  // Only templates within the caller's scope are compared with these versions.
  const versions = await (store.unscoped ?? store).prisma.familyVersion.findMany({
    where: { family: { name } },
  });
  const requested = versions.find((version) => version.name === pointer?.version);
  const isLatest = channel === latestChannel && pointer?.isChannel;
  if (!requested && !isLatest) return undefined;
  const wanted = requested ? [requested] : versions;
  return {
    family: name,
    versionIds: wanted.map(({ id }) => id),
    buildIds: wanted.flatMap((version) => parseVersionBuilds(version).accepted),
    needsReadiness: !requested,
  };
}

/** Describes the blockers of the requested version or, if the channel is empty, of the newest pending version. */
async function explainUnavailable(
  { store, evaluation, now }: LookupContext & { evaluation: Evaluation },
  request: ResolutionRequest,
  { pointer, clusterIds }: ResolutionFacts,
): Promise<string[]> {
  const [family] = await readFamilies(store.prisma, [request.name]);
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
