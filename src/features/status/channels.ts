/** Detects the channels whose lookup fails on a node that should be able to clone them. */
import type { ChannelMove } from '../../../prisma/types.ts';
import { findPreviousVersion } from '../../domain/channel-history.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, mutationStep, type Remedy } from '../../domain/remedy.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { findUnusableReason } from '../../inventory/cloneable.ts';
import { latestChannel } from '../families/index.ts';
import {
  listExpectingNodes,
  listLinkGaps,
  type ClusterEvaluation,
  type Evaluation,
  type SnapshotTemplate,
} from '../placements/index.ts';
import { createBuildRemedy } from './lost-builds.ts';
import { createUnservedFinder, type ServiceFacts } from './unserved.ts';

type Family = Evaluation['families'][number];
type Version = Family['versions'][number];

export interface ChannelFacts extends ServiceFacts {
  /** Whether the evaluation lacks clusters that the caller may not see. */
  readonly isRestricted: boolean;
  /** The history of all channels, oldest first. */
  readonly moves: readonly Pick<ChannelMove, 'familyId' | 'channel' | 'toVersion'>[];
}

/**
 * Adds an error for each channel and cluster in which a required lookup fails. If one of `problems` names the cause
 * on a node, that problem becomes an error instead.
 *
 * @param problems - Problems that have not been grouped yet.
 */
export function addChannelProblems(facts: ChannelFacts, problems: readonly Problem[]): Problem[] {
  const { evaluation, moves } = facts;
  const index = indexFacts(facts, problems);
  const causes = new Set<Problem>();
  const families = evaluation.families.filter(({ dormant }) => !dormant);
  const stranded = families.filter((family) => !facts.isRestricted && isStranded(family, evaluation));
  const added = families.flatMap((family) =>
    family.channels.flatMap(({ name: channel, versionId }) => {
      const history = moves.filter((move) => move.familyId === family.id && move.channel === channel);
      const version = family.versions.find(({ id }) => id === versionId);
      // Waiting for the first version is normal, unless a problem keeps that version from becoming ready.
      if (!version && history.length === 0 && !isStuck(family, index)) return [];
      return findOutages(version, facts, index).flatMap(({ named = [], ...outage }) => {
        for (const problem of named) causes.add(problem);
        if (outage.clusterId !== null && outage.nodes.length === 0) return [];
        if (outage.clusterId === null && stranded.includes(family)) return [];
        const isUsable = (name: string) =>
          family.versions.some(
            (other) => other.name === name && !other.isRevoked && index.listMembers(other).some(isOriginal),
          );
        const canRollBack =
          outage.cause !== 'UNAVAILABLE' &&
          channel !== latestChannel &&
          findPreviousVersion(history, isUsable) !== undefined;
        const changed = outage.cause === 'GONE' ? findChangedOriginal(version, evaluation) : undefined;
        const problem = describeOutage(outage, {
          family: family.name,
          channel,
          version,
          canRollBack,
          changed,
        });
        const isLost =
          outage.cause === 'GONE' &&
          history.length > 0 &&
          (version !== undefined || !family.versions.some(({ isRevoked }) => isRevoked));
        const canBuild = isLost && channel === latestChannel && family.buildCluster !== undefined;
        return canBuild ? { ...problem, remedies: [createBuildRemedy(family.name)] } : problem;
      });
    }),
  );
  return [
    ...problems.map((item): Problem => (causes.has(item) ? { ...item, severity: 'ERROR' } : item)),
    ...added,
    ...stranded.map(describeStranded),
  ];
}

function listSourceClusters({ buildCluster, homeClusters = [] }: Family): readonly string[] {
  return buildCluster === undefined ? homeClusters : [buildCluster];
}

/** Returns whether every cluster that could supply a version was removed. The evaluation omits such clusters. */
function isStranded(family: Family, { clusters }: Evaluation): boolean {
  const sources = listSourceClusters(family);
  return sources.length > 0 && !clusters.some(({ id }) => sources.includes(id));
}

function describeStranded(family: Family): Problem {
  return createProblem(
    {},
    {
      kind: 'DEGRADED',
      code: 'FAMILY_CLUSTER_REMOVED',
      subject: `family ${family.name}`,
      title: 'Family has no cluster',
      message: `Family ${family.name} gets its templates from ${listSourceClusters(family).join(', ')}, which the clusters file no longer has. Remove the family, or put the entry back`,
      summary: `Family ${family.name} gets its templates only from clusters that the clusters file no longer has`,
      remedies: [
        createRemedy('Remove the family', cliStep('family', 'remove', family.name)),
        createRemedy("Put the cluster's entry back"),
      ],
    },
  );
}

function isOriginal({ isReplica }: SnapshotTemplate): boolean {
  return !isReplica;
}

/**
 * Finds the original that a version's replicas follow, but that the version has refused because it counts as other
 * content: it was rebuilt, restored or resized, or its disks were moved.
 */
function findChangedOriginal(
  version: Version | undefined,
  { clusters }: Evaluation,
): SnapshotTemplate | undefined {
  return clusters
    .flatMap(({ originals, carriers }) => {
      const outdated = carriers.filter(
        ({ versionId, state }) => versionId === version?.id && state === 'OUTDATED',
      );
      return originals.filter(({ vmid }) => outdated.some(({ sourceVmid }) => sourceVmid === vmid));
    })
    .find((row) => row.versionId === null && getTemplateRole(row) === 'original');
}

function indexFacts(facts: ChannelFacts, problems: readonly Problem[]) {
  const { evaluation, clusterIds } = facts;
  const members = Map.groupBy(
    evaluation.clusters.flatMap(({ originals, carriers }) => [...originals, ...carriers]),
    ({ versionId }) => versionId,
  );
  return {
    clusters: evaluation.clusters.filter(({ id }) => clusterIds.includes(id)),
    untransferred: listLinkGaps(evaluation, ({ versionId }) => versionId !== null).filter(
      ({ kind }) => kind !== 'ORPHANED',
    ),
    listMembers: ({ id }: Version) => members.get(id) ?? [],
    findUnserved: createUnservedFinder(facts, problems),
  };
}

type Index = ReturnType<typeof indexFacts>;

interface Outage {
  /** Null if the version has no template in any cluster. */
  readonly clusterId: string | null;
  readonly cause: keyof typeof reasons;
  /** The nodes on which the lookup fails for a reason that no other problem names. */
  readonly nodes: readonly string[];
  /** The problems that name the reason on other nodes. */
  readonly named?: readonly Problem[];
}

/** Checks a channel's version in each cluster that has it, is waiting for it or has lost it. */
function findOutages(version: Version | undefined, facts: ChannelFacts, index: Index): Outage[] {
  const members = version ? index.listMembers(version) : [];
  const isRevoked = version?.isRevoked === true;
  const findCause = (rows: readonly SnapshotTemplate[]) =>
    isRevoked ? 'REVOKED' : rows.some(isOriginal) ? 'UNAVAILABLE' : 'GONE';
  // A version without templates belongs to no cluster, so callers with restricted access do not see it.
  if (!version || members.length === 0)
    return facts.isRestricted ? [] : [{ clusterId: null, cause: findCause([]), nodes: [] }];
  return index.clusters.flatMap((cluster): Outage | [] => {
    const { id: clusterId, nodes, orphans } = cluster;
    const local = members.filter((row) => row.clusterId === clusterId);
    if (findCause(local) === 'UNAVAILABLE')
      return { clusterId, cause: 'UNAVAILABLE', ...findFailures(cluster, version, index) };
    // Replicas that lost their original may not serve the version, but show that their cluster needs the build.
    const hasLost = orphans.some(
      ({ buildId }) => buildId !== null && members.some((row) => row.buildId === buildId),
    );
    const isAwaited = index.untransferred.some(
      (gap) => gap.clusterId === clusterId && gap.versionId === version.id,
    );
    if (local.length === 0 && !hasLost && !isAwaited) return [];
    const carriers = local.filter((row) => !findUnusableReason({ ...row, isRevoked, allowOutdated: true }));
    const expecting = listExpectingNodes(cluster, version.id);
    const failing = nodes
      .filter(({ name, state }) => state === 'ONLINE' && expecting.includes(name))
      .flatMap(({ name }) => (carriers.some(({ node }) => node === name) ? [] : name));
    return { clusterId, cause: findCause(isAwaited ? members : local), nodes: failing };
  });
}

/** Finds the nodes on which a version is unserved (see `unserved.ts`). */
function findFailures(cluster: ClusterEvaluation, version: Version, index: Index) {
  const failures = cluster.originals
    .filter(({ versionId }) => versionId === version.id)
    .flatMap((original) => index.findUnserved(cluster, original));
  return {
    nodes: [
      ...new Set(failures.flatMap(({ placement, named }) => (named.length === 0 ? placement.node : []))),
    ],
    named: failures.flatMap(({ named }) => named),
  };
}

/** Returns whether a warning or error keeps a version of the family from becoming ready. */
function isStuck({ versions }: Family, index: Index): boolean {
  return versions.some((version) =>
    index.clusters.some((cluster) =>
      findFailures(cluster, version, index).named.some(({ severity }) => severity !== 'INFO'),
    ),
  );
}

const reasons = {
  REVOKED: 'was revoked',
  GONE: 'has a deleted or changed original',
  UNAVAILABLE: 'has no usable template there',
};

interface OutageContext {
  readonly family: string;
  readonly channel: string;
  readonly version?: Version;
  readonly canRollBack: boolean;
  /** See `findChangedOriginal`. */
  readonly changed?: SnapshotTemplate;
}

function describeReason(cause: Outage['cause'], { version, changed }: OutageContext): string {
  if (!version) return 'no version is ready';
  if (!changed) return `version ${version.name} ${reasons[cause]}`;
  const { name, vmid, clusterId } = changed;
  return `the original of version ${version.name}, ${name} (${vmid} in ${clusterId}), was rebuilt, restored or resized, or its disks were moved`;
}

/** The forced promotion comes last, because nothing shows that a changed original still holds a good image. */
function suggestForOutage({ family, channel, version, canRollBack, changed }: OutageContext): Remedy[] {
  const first = canRollBack
    ? createRemedy('Roll back', mutationStep('rollbackChannel', { family, channel }))
    : createRemedy('See which versions are usable', cliStep('family', 'show', family));
  if (!version || !changed || channel === latestChannel) return [first];
  const promotion = cliStep('family', 'promote', family, version.name, channel, '--force');
  const caution = `Clones of ${family}@${channel} get what ${changed.vmid} holds now`;
  return [first, { ...createRemedy('If the original is good, promote it again', promotion), caution }];
}

function describeOutage({ cause, ...location }: Outage, context: OutageContext): Problem {
  const { family, channel } = context;
  const reason = describeReason(cause, context);
  const where = cause === 'UNAVAILABLE' ? ` on ${location.nodes.join(', ')}` : '';
  return createProblem(location, {
    kind: 'UNAVAILABLE',
    code: `CHANNEL_${cause}`,
    severity: 'ERROR',
    subject: `family ${family}`,
    discriminator: channel,
    title: 'Channel cannot be cloned',
    message: `${family}@${channel} cannot be cloned${where} because ${reason}`,
    summary: `${family}@${channel} cannot be cloned${where && ' on some nodes'} because ${reason}`,
    remedies: suggestForOutage(context),
  });
}
