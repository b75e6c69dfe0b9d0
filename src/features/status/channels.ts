/** Detects the channels whose lookup or alias fails on a node that should be able to clone them. */
import { findCloneRefusal } from '../../inventory/cloneable.ts';
import { createProblem, type Problem } from '../../lib/problem.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { findPreviousVersion, latestChannel, readLinkGaps } from '../families/index.ts';
import { computePlacement } from '../replication/index.ts';
import { readOpenPlacements } from './placements.ts';

const isOriginal = { isReplica: false, state: { not: 'MISSING' } } as const;
const released = { version: { channels: { some: { family: { dormant: false } } } } };

/**
 * Adds an error for each channel and cluster in which a required lookup fails. If one of `problems` names the cause
 * on a node, that problem becomes an error instead.
 *
 * @param problems - Problems that have not been grouped yet.
 */
export async function addChannelProblems(
  { prisma, scope }: Store,
  { clusterIds, now }: { clusterIds: string[]; now: number },
  problems: readonly Problem[],
): Promise<Problem[]> {
  const channels = await prisma.familyChannel.findMany({
    where: { family: { dormant: false } },
    include: { family: { select: { name: true } }, version: { select: { name: true, revokedFrom: true } } },
  });
  if (channels.length === 0) return [...problems];
  const { byVersion, orphans } = await readTemplates(prisma, clusterIds);
  const failures = await readFailures(prisma, { ...released, clusterId: { in: clusterIds } }, problems);
  const required = await readRequiredNodes(prisma, clusterIds);
  const untransferred = (await readLinkGaps({ prisma, scope })).filter(({ isOrphaned }) => !isOrphaned);

  const broken = channels.flatMap((channel) => {
    const isRevoked = (channel.version?.revokedFrom?.getTime() ?? Infinity) <= now;
    const rows = byVersion.get(channel.versionId) ?? [];
    const byCluster = Map.groupBy(rows, ({ clusterId }) => clusterId);
    for (const { clusterId, ids } of untransferred)
      if (!byCluster.has(clusterId) && rows.some(({ id }) => ids.includes(id))) byCluster.set(clusterId, []);
    const lost = orphans
      .filter(
        ({ clusterId, buildId }) => !byCluster.has(clusterId) && rows.some((row) => row.buildId === buildId),
      )
      .map(({ clusterId }): string | null => clusterId);
    for (const clusterId of lost) byCluster.set(clusterId, []);
    // A version without templates belongs to no cluster, so callers with restricted access do not see it.
    if (byCluster.size === 0 && !scope?.clusters) byCluster.set(null, []);
    return [...byCluster].flatMap(([clusterId, templates]) => {
      const isGone =
        lost.includes(clusterId) ||
        (templates.length > 0 ? templates : rows).every(({ isReplica }) => isReplica);
      const cause = isRevoked ? ('REVOKED' as const) : isGone ? ('GONE' as const) : ('UNAVAILABLE' as const);
      const carriers = templates.filter((row) => !findCloneRefusal({ ...row, isRevoked, isCarrier: true }));
      const nodes =
        cause === 'UNAVAILABLE' && templates.length > 0
          ? (failures.unexplained.get(`${clusterId} ${channel.versionId}`) ?? [])
          : required(clusterId).filter((name) => !carriers.some(({ node }) => node === name));
      return clusterId === null || nodes.length > 0 ? { ...channel, cause, clusterId, nodes } : [];
    });
  });
  const escalated = problems.map((problem): Problem =>
    failures.causes.has(problem) ? { ...problem, severity: 'ERROR' } : problem,
  );
  if (broken.length === 0) return escalated;

  const familyId = { in: [...new Set(broken.map((channel) => channel.familyId))] };
  const moves = await prisma.channelMove.findMany({ where: { familyId }, orderBy: { id: 'asc' } });
  const usable = await prisma.familyVersion.findMany({
    where: { familyId, templates: { some: isOriginal }, OR: [{ revokedFrom: null }, { revokesLater: true }] },
    select: { familyId: true, name: true },
  });
  const waiting = broken.flatMap((channel) => (channel.version ? [] : channel.familyId));
  const stuck = await readStuckFamilies(prisma, waiting, problems);
  const added = broken.flatMap(({ family: { name: family }, name: channel, version, cause, ...item }) => {
    const history = moves.filter((move) => move.familyId === item.familyId && move.channel === channel);
    const versions = usable.flatMap((other) => (other.familyId === item.familyId ? other.name : []));
    // Waiting for the first version is normal, unless a problem keeps that version from becoming ready.
    if (!version && history.length === 0 && !stuck.has(item.familyId)) return [];
    const canRollBack =
      cause !== 'UNAVAILABLE' &&
      channel !== latestChannel &&
      findPreviousVersion(history, (name) => versions.includes(name)) !== undefined;
    const action = { label: 'Roll back', mutation: 'rollbackChannel', input: { family, channel } };
    const reason = version ? `version ${version.name} ${reasons[cause]}` : 'no version is ready';
    return createProblem(item, {
      kind: 'UNAVAILABLE',
      code: `CHANNEL_${cause}`,
      severity: 'ERROR',
      subject: `family ${family}`,
      discriminator: channel,
      title: 'Channel cannot be cloned',
      message: `${family}@${channel} cannot be cloned because ${reason}`,
      remedy: canRollBack
        ? { commands: [`template-hub family rollback ${family} ${channel}`], action }
        : { commands: [`template-hub family show ${family}`] },
    });
  });
  return [...escalated, ...added];
}

const reasons = {
  REVOKED: 'was revoked',
  GONE: 'has lost its original',
  UNAVAILABLE: 'has no usable template on some nodes',
};

/** Reads the templates of the versions that channels point to, and the builds of orphaned replicas. */
async function readTemplates(prisma: Database, clusterIds: string[]) {
  const members = await prisma.template.findMany({
    where: { ...released, state: { not: 'MISSING' } },
    select: {
      id: true,
      versionId: true,
      buildId: true,
      clusterId: true,
      node: true,
      isReplica: true,
      state: true,
      integrity: true,
    },
  });
  const byVersion = Map.groupBy(members, ({ versionId }) => versionId);
  // Replicas that lost their original serve only pinned versions, but show that their cluster needs the build.
  const orphans = await prisma.template.groupBy({
    by: ['clusterId', 'buildId'],
    where: { clusterId: { in: clusterIds }, state: 'ORPHANED', buildId: { not: null } },
  });
  return { byVersion, orphans };
}

/** Finds the required placements that cannot be cloned although their node is available and no copy is under way. */
async function readFailures(
  prisma: Database,
  where: Parameters<typeof readOpenPlacements>[1],
  problems: readonly Problem[],
) {
  const byTemplate = Map.groupBy(problems, ({ clusterId, vmid }) => `${clusterId} ${vmid}`);
  const causes = new Set<Problem>();
  /** Node names by cluster and version ID. */
  const unexplained = new Map<string, string[]>();
  for (const { original, nodes } of await readOpenPlacements(prisma, where))
    for (const records of nodes) {
      const { node, status, vmid, required, cloneable, reasonCode } = computePlacement(records.node, records);
      const isAvailable = records.node.state === 'ONLINE' && reasonCode !== 'NODE_IN_MAINTENANCE';
      if (cloneable || !required || !isAvailable || ['WAITING', 'IN_PROGRESS', 'UNKNOWN'].includes(status))
        continue;
      const named = [original.vmid, vmid]
        .flatMap((id) => (id === null ? [] : (byTemplate.get(`${original.clusterId} ${id}`) ?? [])))
        .filter(
          (problem) => problem.nodes.includes(node) && ['templates', 'replicas'].includes(problem.subject),
        );
      for (const problem of named) causes.add(problem);
      const key = `${original.clusterId} ${original.versionId}`;
      if (named.length === 0) unexplained.set(key, [...new Set(unexplained.get(key)).add(node)]);
    }
  return { causes, unexplained };
}

/** Returns the IDs of the families in which a warning or error keeps a version from becoming ready. */
async function readStuckFamilies(prisma: Database, familyIds: number[], problems: readonly Problem[]) {
  const stuck = new Set<number>();
  for (const familyId of familyIds) {
    const { causes } = await readFailures(prisma, { version: { familyId } }, problems);
    if ([...causes].some(({ severity }) => severity !== 'INFO')) stuck.add(familyId);
  }
  return stuck;
}

/** Returns a function that lists the online nodes of a cluster that its policy does not exclude. */
async function readRequiredNodes(prisma: Database, clusterIds: string[]) {
  const inClusters = { clusterId: { in: clusterIds } };
  const nodes = await prisma.node.findMany({
    where: { ...inClusters, state: 'ONLINE' },
    orderBy: { name: 'asc' },
  });
  const excluded = await prisma.placementDecision.groupBy({
    by: ['clusterId', 'node'],
    where: { ...inClusters, reasonCode: 'EXCLUDED_NODE' },
  });
  return (id: string | null) =>
    nodes
      .filter(({ clusterId }) => clusterId === id)
      .map(({ name }) => name)
      .filter((name) => !excluded.some(({ clusterId, node }) => clusterId === id && node === name));
}
