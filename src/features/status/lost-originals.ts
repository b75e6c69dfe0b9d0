/** Reports the replicas whose original no longer exists and has not been rebuilt. */
import { createProblem, type Problem, type Remedy } from '../../domain/problem.ts';
import {
  getTemplateRole,
  roleColumns,
  whereActsAsOriginal,
  whereReplica,
} from '../../domain/template-role.ts';
import { stripReplicaSuffix } from '../../inventory/lineage/adoption.ts';
import { isRevoked } from '../../inventory/revocations.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { findSupersedingVersion, readEvaluation, type Evaluation } from '../placements/index.ts';
import { suggestForLostBuild, type Suggestion } from './lost-builds.ts';
import { formatGuest, type ProblemSource } from './problem.ts';
import { adoptAsOriginal, createRemoveRemedy } from './template-remedies.ts';

const guestColumns = {
  clusterId: true,
  node: true,
  vmid: true,
  name: true,
  assignedName: true,
  buildId: true,
  builtAt: true,
} as const;
const orphanColumns = {
  ...guestColumns,
  sourceVmid: true,
  sourceGeneration: true,
  integrity: true,
  versionId: true,
} as const;
const originalColumns = { ...guestColumns, ...roleColumns, state: true, machineId: true } as const;

type Orphan = Pick<TemplateRow, keyof typeof orphanColumns>;
type Original = Pick<TemplateRow, keyof typeof originalColumns>;

interface Facts {
  readonly evaluation: Evaluation;
  /** The originals and link copies of all clusters, including those that are gone. */
  readonly originals: readonly Original[];
  /** The IDs of the builds that a channel points to. */
  readonly released: ReadonlySet<string | null>;
  readonly revoked: ReadonlySet<string | null>;
}

/** A build of which a cluster has only replicas. */
interface LostBuild {
  readonly first: Orphan;
  readonly replicas: readonly Orphan[];
  /** The row of the lost original, unless its VMID has been reused. */
  readonly lost: Original | undefined;
  /** The name of the lost original. */
  readonly name: string;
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
    evaluation,
    originals,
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
    const lost = originals.findLast(
      (row) => row.clusterId === first.clusterId && row.buildId === first.buildId,
    );
    return describeLostBuild(
      { first, replicas, lost, name: lost?.name ?? stripReplicaSuffix(first.name) },
      facts,
    );
  });
};

function describeLostBuild(build: LostBuild, facts: Facts): Problem {
  const { first, replicas, name } = build;
  const isReleased = facts.released.has(first.buildId);
  const original = first.sourceVmid === null ? name : `${name} (${first.sourceVmid})`;
  const note = isReleased ? undefined : explainRoutine(build, facts);
  const { advice, ...suggestion } = note
    ? { advice: note, severity: 'INFO' as const }
    : suggestRemedy(build, facts);
  const remains = replicas.map(formatGuest).join(', ');
  return createProblem(
    { ...first, nodes: [...new Set(replicas.flatMap(({ node }) => node ?? []))] },
    {
      discriminator: first.buildId ?? first.sourceVmid,
      kind: 'ORPHANED',
      code: 'ORIGINAL_MISSING',
      severity: isReleased ? 'ERROR' : 'WARNING',
      subject: 'templates',
      title: 'Original missing',
      message: `Original ${original} no longer exists, so no more copies can be created; what remains is ${remains}${advice ? `. ${advice}` : ''}`,
      ...suggestion,
    },
  );
}

/** Says what will happen to the replicas without anyone acting. Returns undefined if a person must decide. */
function explainRoutine(
  { first, replicas, name }: LostBuild,
  { evaluation, revoked }: Facts,
): string | undefined {
  const cluster = evaluation.clusters.find(({ id }) => id === first.clusterId);
  // A legacy replica has no generation, and no run replaces or removes it.
  if (cluster === undefined || replicas.some(({ sourceGeneration }) => sourceGeneration === null))
    return undefined;
  if (cluster.namesakes.some((guest) => guest.vmid === first.sourceVmid && guest.name === name))
    return 'A guest with the same VMID and name is being built, and replaces them once it is a template';
  if (cluster.policy.orphans === 'remove') return 'A later run removes them (orphans: remove)';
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

function suggestRemedy(build: LostBuild, facts: Facts): Suggestion {
  const { first, replicas } = build;
  const { evaluation, originals, released, revoked } = facts;
  const namesake = findNamesake(build, facts);
  const comparison = namesake && {
    advice: `If ${formatGuest(namesake)} replaces it, remove these copies once they are no longer needed`,
  };
  // Another cluster has the original. An adopted replica of its link copy would stop following the link.
  const isLinked = originals.some(
    (row) => row.state === 'PRESENT' && getTemplateRole(row) === 'original' && row.buildId === first.buildId,
  );
  if (isLinked) return comparison ?? {};
  const remove = createRemoveRemedy(
    first.clusterId,
    replicas.map(({ vmid }) => vmid),
  );
  const forBuild = suggestForLostBuild(first.buildId, evaluation, remove);
  if (forBuild) return forBuild;
  if (revoked.has(first.buildId))
    return {
      advice: 'The version is revoked. Remove these last copies unless you may want it back',
      remedy: remove,
    };
  if (comparison) return comparison;
  // An edited replica would change the build.
  const intact = replicas.find(({ integrity }) => integrity === 'VERIFIED');
  return intact ? offerChoice({ remove, adopt: adoptAsOriginal(intact) }, released.has(first.buildId)) : {};
}

/** Finds a restored or older original with which an adopted replica would compete, because it takes the lost one's name. */
function findNamesake(
  { first, lost, name }: LostBuild,
  { originals, released }: Facts,
): Original | undefined {
  return originals
    .filter(({ state, clusterId }) => state === 'PRESENT' && clusterId === first.clusterId)
    .find(
      (row) =>
        isRestoredFrom(row, lost ?? { ...first, name, machineId: null }) ||
        (row.name === name && !released.has(first.buildId)),
    );
}

type Machine = Pick<TemplateRow, 'name' | 'machineId' | 'builtAt'>;

/** A restore keeps the machine ID. Without a record of that, it shows in the creation time, which replicas share. */
function isRestoredFrom(row: Machine, lost: Machine): boolean {
  if (lost.machineId) return row.machineId === lost.machineId;
  return row.name === lost.name && row.builtAt !== null && row.builtAt.getTime() === lost.builtAt?.getTime();
}

/** Only the administrator knows whether an original was deleted on purpose. Removal comes first unless it breaks a channel. */
function offerChoice({ remove, adopt }: { remove: Remedy; adopt: Remedy }, isReleased: boolean): Suggestion {
  if (isReleased)
    return {
      advice:
        'A channel points to it, so adopt a copy as the original. If you deleted it on purpose, remove the copies instead',
      remedy: { ...adopt, alternative: remove },
    };
  return {
    advice:
      'If you deleted it on purpose, remove the copies. Otherwise, adopt one as the original. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy',
    remedy: { ...remove, alternative: adopt },
  };
}
