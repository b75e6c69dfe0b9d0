/** Reports the replicas whose original was deleted and has not been rebuilt. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import {
  getTemplateRole,
  roleColumns,
  whereActsAsOriginal,
  whereReplica,
} from '../../domain/template-role.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import { readLostName, readLostProfile } from '../../inventory/lineage/adoption.ts';
import { profileColumns } from '../../inventory/lineage/profile.ts';
import { findStandInBlocker, type StandInBlocker } from '../../inventory/lineage/successors.ts';
import { isRevoked } from '../../inventory/revocations.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { isInWaitingPeriod, waitingPeriodMs } from '../../inventory/waiting-period.ts';
import type { Store } from '../../store/store.ts';
import {
  findFailedSuccessor,
  findSupersedingVersion,
  isAvailable,
  readEvaluation,
  toCandidate,
  type Evaluation,
} from '../placements/index.ts';
import { suggestForLostBuild, type Suggestion } from './lost-builds.ts';
import { addSentence, formatGuest, type ProblemSource } from './problem.ts';
import { readImagesOf, suggestRecovery } from './recoveries.ts';
import { adoptAsOriginal, createRemoveRemedy } from './template-remedies.ts';

const orphanColumns = {
  ...profileColumns,
  clusterId: true,
  node: true,
  state: true,
  orphanedAt: true,
  assignedName: true,
  buildId: true,
  sourceVmid: true,
  sourceGeneration: true,
  hasLostMarker: true,
  configDigest: true,
  integrity: true,
  versionId: true,
} as const;
const originalColumns = { ...roleColumns, state: true, buildId: true } as const;

type Orphan = Pick<TemplateRow, keyof typeof orphanColumns>;
type Original = Pick<TemplateRow, keyof typeof originalColumns>;

interface Facts {
  readonly evaluation: Evaluation;
  /** The originals and link copies of all clusters, including those that are gone. */
  readonly originals: readonly Original[];
  /** The IDs of the builds that a channel points to. */
  readonly released: ReadonlySet<string | null>;
  readonly revoked: ReadonlySet<string | null>;
  readonly images: readonly KeptImage[];
  /** See `readPassedOver`. */
  readonly passedOver: ReadonlySet<Orphan>;
}

/** A build of which a cluster has only replicas. */
interface LostBuild {
  readonly first: Orphan;
  readonly replicas: readonly Orphan[];
  /** The name of the lost original. */
  readonly name: string;
  readonly failedSuccessor: FailedSuccessor | undefined;
}

/** An original that has the name of a lost one, but has not taken its place. */
interface FailedSuccessor {
  /** Undefined if it could stand in, but is an earlier template or another version. */
  readonly blocker: StandInBlocker | undefined;
  readonly isIntact: boolean;
  readonly explanation: string;
}

/** Reports each build that has replicas but no original. This is an error if a channel points to the build. */
export const readLostOriginals: ProblemSource = async (store, clusterIds, clock) => {
  const { prisma } = store;
  const orphans = await prisma.template.findMany({
    where: { clusterId: { in: clusterIds }, state: 'ORPHANED', ...whereReplica },
    select: orphanColumns,
    orderBy: { vmid: 'asc' },
  });
  if (orphans.length === 0) return [];
  const evaluation = await readEvaluation({ store, clock });
  const released = await prisma.template.findMany({
    where: { buildId: { not: null }, version: { channels: { some: {} } } },
    select: { buildId: true },
  });
  const originals = await prisma.template.findMany({
    where: { ...whereActsAsOriginal, buildId: { not: null }, integrity: { not: 'UNVERIFIED' } },
    select: originalColumns,
  });
  const revoked = (await prisma.revokedBuild.findMany()).filter((build) => isRevoked(build, clock.now()));
  const facts: Facts = {
    images: await readImagesOf(prisma, orphans),
    evaluation,
    originals,
    passedOver: await readPassedOver(store, orphans),
    released: new Set(released.map(({ buildId }) => buildId)),
    revoked: new Set(revoked.map(({ buildId }) => buildId)),
  };
  const builds = Map.groupBy(
    orphans,
    ({ clusterId, sourceVmid, buildId }) => `${clusterId} ${sourceVmid} ${buildId}`,
  );
  return [...builds.values()].flatMap((replicas) => {
    const [first] = replicas;
    if (!first) return [];
    const failedSuccessor = describeFailedSuccessor(first, evaluation);
    const problem = describeLostBuild({ first, replicas, name: readLostName(first), failedSuccessor }, facts);
    return postponeWarning(problem, replicas, clock.now());
  });
};

/**
 * Selects the orphans that a run has seen without planning their removal. Under `orphans: remove`, that happens while a
 * guest with the original's VMID may become a template, which an abandoned build never does.
 */
async function readPassedOver({ prisma }: Store, orphans: readonly Orphan[]): Promise<Set<Orphan>> {
  const passedOver = new Set<Orphan>();
  for (const [clusterId, group] of Map.groupBy(orphans, (orphan) => orphan.clusterId ?? '')) {
    const run = await prisma.replicationRun.findFirst({
      where: { clusterId, kind: 'REPLICATION', status: 'FINISHED', startedAt: { not: null } },
      select: { startedAt: true },
      orderBy: { id: 'desc' },
    });
    const removals = await prisma.pendingRemoval.findMany({ where: { clusterId }, select: { vmid: true } });
    const planned = new Set(removals.map(({ vmid }) => vmid));
    for (const orphan of group) {
      const wasSeen = run?.startedAt && orphan.orphanedAt && run.startedAt > orphan.orphanedAt;
      if (wasSeen && !planned.has(orphan.vmid)) passedOver.add(orphan);
    }
  }
  return passedOver;
}

/** Turns a warning into a note with the same remedies for as long as its replicas are in their waiting period. */
function postponeWarning(problem: Problem, replicas: readonly Orphan[], now: number): Problem {
  if (problem.severity !== 'WARNING' || !replicas.every((row) => isInWaitingPeriod(row, now))) return problem;
  const start = Math.min(...replicas.map(({ orphanedAt }) => orphanedAt?.getTime() ?? now));
  const note = 'If a rebuild is under way, you need not do anything';
  return {
    ...problem,
    severity: 'INFO',
    summary: addSentence(problem.summary, note),
    message: addSentence(problem.message, note),
    waiting: { until: start + waitingPeriodMs, replicaCount: replicas.length },
  };
}

function describeLostBuild(build: LostBuild, facts: Facts): Problem {
  const { first, replicas, name, failedSuccessor } = build;
  const isReleased = facts.released.has(first.buildId);
  const original = first.sourceVmid === null ? name : `${name} (${first.sourceVmid})`;
  const routine = isReleased ? undefined : explainRoutine(build, facts);
  const { note = failedSuccessor?.explanation, ...suggestion }: Suggestion = routine
    ? { note: routine, severity: 'INFO' }
    : suggestRemedies(build, facts);
  const count = replicas.length === 1 ? '1 replica remains' : `${replicas.length} replicas remain`;
  const consequence = describeLookups(build, facts);
  const details = `Original ${original} was deleted, so no more copies can be created. Its image remains in ${replicas.map(formatGuest).join(', ')}`;
  return createProblem(
    { ...first, nodes: [...new Set(replicas.flatMap(({ node }) => node ?? []))] },
    {
      vmids: replicas.map(({ vmid }) => vmid),
      discriminator: first.buildId ?? first.sourceVmid,
      kind: 'ORPHANED',
      code: 'ORIGINAL_MISSING',
      severity: isReleased ? 'ERROR' : 'WARNING',
      subject: 'templates',
      title: 'Original deleted',
      summary: addSentence(addSentence(`${original} was deleted, and ${count}`, note), consequence),
      message: addSentence(addSentence(details, note ?? suggestAutomaticRemoval(build, facts)), consequence),
      ...suggestion,
    },
  );
}

/**
 * Says what a lookup of the lost original's name gets. Returns undefined if another template answers for the name, or
 * if the build is not one for a person to rebuild or recover.
 */
function describeLookups({ first, name, failedSuccessor }: LostBuild, facts: Facts): string | undefined {
  const { evaluation, revoked } = facts;
  const { originals = [], orphans = [] } = evaluation.clusters.find(({ id }) => id === first.clusterId) ?? {};
  if (failedSuccessor || originals.some((original) => original.name === name)) return undefined;
  const isAutomatic = evaluation.built.has(first.buildId ?? '') || hasOriginalElsewhere(first, facts);
  if (isAutomatic || revoked.has(first.buildId)) return undefined;
  // The policy can give replicas the name of their original.
  const result = orphans.some((orphan) => orphan.name === name) ? 'find only replicas' : 'fail';
  return `Lookups of ${name} ${result} until it is rebuilt or recovered`;
}

function hasOriginalElsewhere({ buildId }: Orphan, { originals }: Facts): boolean {
  return originals.some(
    (row) => row.state === 'PRESENT' && getTemplateRole(row) === 'original' && row.buildId === buildId,
  );
}

/** Says what will happen to the replicas without anyone acting. Returns undefined if a person must decide. */
function explainRoutine(
  { first, replicas, failedSuccessor }: LostBuild,
  { evaluation, revoked, passedOver }: Facts,
): string | undefined {
  const cluster = evaluation.clusters.find(({ id }) => id === first.clusterId);
  // A legacy replica has no generation, and no run replaces or removes it.
  if (cluster === undefined || replicas.some(({ sourceGeneration }) => sourceGeneration === null))
    return undefined;
  // The removal gate keeps orphans for as long as a failed successor exists.
  const isKept = failedSuccessor !== undefined || replicas.every((replica) => passedOver.has(replica));
  if (cluster.policy.orphans === 'remove' && !isKept)
    return cluster.policy.keepPreviousDays === 0
      ? 'A later run removes them (orphans: remove)'
      : 'A later run removes them (orphans: remove), and keeps one as a previous image if there is room';
  const { versionId, vmid, buildId } = first;
  const family = evaluation.families.find(({ versions }) => versions.some(({ id }) => id === versionId));
  if (family && cluster.retiredOrphans.has(vmid))
    return `Family ${family.name} has retired them, so a later run removes them`;
  const isRetained =
    family?.hasRetention &&
    !revoked.has(buildId) &&
    findSupersedingVersion(versionId ?? 0, family) !== undefined;
  return isRetained
    ? `They stay for as long as the keep rule of family ${family.name} retains their version`
    : undefined;
}

function suggestRemedies(build: LostBuild, facts: Facts): Suggestion {
  const { first, replicas, failedSuccessor } = build;
  const { evaluation, revoked } = facts;
  // An adopted replica of a link copy would stop following the link.
  if (hasOriginalElsewhere(first, facts)) return {};
  const remove = createRemoveRemedy('Remove the copies', replicas);
  const forBuild = suggestForLostBuild(first.buildId, evaluation, remove);
  if (forBuild) return forBuild;
  if (revoked.has(first.buildId)) return { note: 'The version is revoked', remedies: [remove] };
  // An edited replica would change the build.
  const intact = replicas.find(({ integrity }) => integrity === 'VERIFIED');
  const current = findCurrentNamesake(first, evaluation);
  const recovery = suggestRecovery(first, facts.images, evaluation, {
    isChosen: current !== undefined || failedSuccessor?.isIntact,
  });
  const wayBack = recovery ?? (intact && adoptAsOriginal(intact, build.name));
  if (!wayBack)
    return { remedies: [createRemedy('No replica is intact, so restore the original or build it again')] };
  if (current) {
    const caution = addSentence(`It takes the name from ${formatGuest(current)}`, wayBack.caution);
    return {
      note: `The nodes have returned to ${formatGuest(current)}; rename that template to prevent this`,
      remedies: [{ ...wayBack, caution, displacesOriginal: true }, remove],
    };
  }
  // An attempt to rebuild the template shows that it is still wanted.
  if (rebuildBlockers.has(failedSuccessor?.blocker)) return { remedies: [wayBack] };
  return { remedies: [wayBack, remove] };
}

/**
 * A script that deletes old nightly builds causes this problem every day, so the advice names the settings that end it.
 * Returns undefined if one is already set, if they ignore these replicas, or if a channel still needs the build.
 */
function suggestAutomaticRemoval({ first }: LostBuild, { evaluation, released }: Facts): string | undefined {
  const cluster = evaluation.clusters.find(({ id }) => id === first.clusterId);
  const family = evaluation.families.find(({ versions }) =>
    versions.some(({ id }) => id === first.versionId),
  );
  const isSet = cluster?.policy.orphans === 'remove' || family?.hasRetention;
  const isLegacy = first.sourceGeneration === null;
  if (isSet || isLegacy || released.has(first.buildId)) return undefined;
  return 'To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy';
}

/** Returns the intact original that has the name of an orphan's lost original now. */
function findCurrentNamesake({ clusterId, vmid }: Orphan, { clusters }: Evaluation) {
  const { sharedNames = [] } = clusters.find(({ id }) => id === clusterId) ?? {};
  const { current } =
    sharedNames.find(({ namesakes }) =>
      namesakes.some(
        ({ standing, replicas }) =>
          standing === 'DISPLACED' && replicas.some((replica) => replica.vmid === vmid),
      ),
    ) ?? {};
  return current && isAvailable(current) ? current.row : undefined;
}

/** The blockers that a failed or unfinished rebuild can have. */
const rebuildBlockers: ReadonlySet<StandInBlocker | undefined> = new Set([
  'NO_DATA_DISK',
  'DISK_MISSING',
  'UNTRUSTED',
  'NOT_SELECTED',
] as const);

const blockerReasons: Record<StandInBlocker, string> = {
  OTHER_NAME: 'it copies a template with another name',
  OTHER_GUEST_TYPE: 'one is a VM and the other a container',
  NO_DATA_DISK: 'it has no data disk',
  FROM_LINK: 'it came over a link',
  OTHER_POOL: 'it is not in the same pool',
  UNTRUSTED: 'it is untrusted or unverified',
  DISK_MISSING: 'one of its disks is missing',
  NOT_SELECTED: 'the policy does not select it',
};

/** Explains why the result of `findFailedSuccessor` does not replace an orphan's lost original. */
function describeFailedSuccessor(
  orphan: Orphan,
  { clusters, families }: Evaluation,
): FailedSuccessor | undefined {
  const lost = readLostProfile(orphan);
  const cluster = clusters.find(({ id }) => id === orphan.clusterId);
  const family = families.find(({ versions }) => versions.some(({ id }) => id === orphan.versionId));
  const original = findFailedSuccessor({ name: lost.name, family }, cluster?.originals ?? []);
  if (!cluster || !original) return undefined;
  const areVersions = original.versionId !== null && orphan.versionId !== null;
  const blocker = findStandInBlocker(toCandidate(original, cluster.policy), lost, areVersions);
  const reason = blocker ? blockerReasons[blocker] : 'it is an earlier template or another version';
  return {
    blocker,
    isIntact: original.integrity === 'VERIFIED',
    explanation: `${formatGuest(original)} does not replace it, because ${reason}`,
  };
}
