/** Detects problems of the families that Template Hub builds from cloud images. */
import { isCode, parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, localStep, mutationStep } from '../../domain/remedy.ts';
import type { RunRow } from '../../jobs/index.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import {
  assessFailures,
  describeUnconfirmed,
  readBuildFailures,
  readSourceStatuses,
  readUnconfirmedVersions,
} from '../builds/index.ts';
import { readSpecsWithSource } from '../families/index.ts';
import { expandAlias, type ClusterEvaluation } from '../placements/index.ts';
import { markDestructive } from './causes.ts';
import { addCause, requireFix, suggestFix } from './explanations.ts';
import { addSentence, advise, formatGuest, type ProblemSource, type Topic } from './problem.ts';
import { locateFailure } from './proxmox-errors.ts';

export interface SourceHealth {
  readonly family: string;
  readonly clusterId: string;
  /** The checks and builds that have failed since the last success, oldest first. */
  readonly failedRuns: readonly RunRow[];
  /** The newest version, if builds are on hold until the definition is confirmed. */
  readonly unconfirmedVersion: string | undefined;
  /** The version that `latest` points to. */
  readonly latestVersion: string | undefined;
  /** The image of that version. Undefined if there is no such version. */
  readonly image: { readonly ageMs: number; readonly isStale: boolean } | undefined;
}

/** Reads the health of each family that is built in the given clusters, within the store's access scope. */
export async function readSourceHealth(
  store: Store,
  clusterIds: readonly string[],
  clock: Pick<Clock, 'now'>,
): Promise<SourceHealth[]> {
  // A family without a version is outside every scope, but its failed build concerns the cluster's users.
  const specs = await readSpecsWithSource((store.unscoped ?? store).prisma);
  const statuses = await readSourceStatuses(store, specs);
  if (statuses.length === 0) return [];
  const failures = Map.groupBy(
    await readBuildFailures(store.prisma),
    (run) => `${run.clusterId} ${run.family}`,
  );
  const unconfirmed = await readUnconfirmedVersions(store, specs);
  return statuses
    .filter(({ clusterId }) => clusterIds.includes(clusterId))
    .map(({ family, clusterId, latestVersion, publishedAt, staleAt }) => ({
      family,
      clusterId,
      latestVersion,
      failedRuns: failures.get(`${clusterId} ${family}`) ?? [],
      unconfirmedVersion: unconfirmed.get(family),
      image:
        publishedAt === null || staleAt === null
          ? undefined
          : {
              // A publisher may name an image after the next day.
              ageMs: Math.max(0, clock.now() - publishedAt.getTime()),
              isStale: staleAt.getTime() <= clock.now(),
            },
    }));
}

/** Reports each family whose builds are on hold or failed, or whose image is stale. */
const readSourceProblems: ProblemSource = async (store, clusterIds, clock) =>
  (await readSourceHealth(store, clusterIds, clock)).flatMap((source) => [
    ...describeUnconfirmedBuild(source),
    ...describeFailure(source),
    ...describeStaleness(source),
  ]);

function describeUnconfirmedBuild({ family, clusterId, unconfirmedVersion }: SourceHealth): Problem[] {
  if (unconfirmedVersion === undefined) return [];
  const problem = createProblem(
    { clusterId },
    {
      kind: 'BLOCKED',
      code: 'DEFINITION_UNCONFIRMED',
      subject: `family ${family}`,
      title: 'Cloud image definition may be outdated',
      message: describeUnconfirmed(family, unconfirmedVersion),
      summary: `Builds of family ${family} are on hold, because version ${unconfirmedVersion} has other settings and was not built by this database`,
      remedies: [
        {
          label: 'Check the definition, then confirm it by building',
          caution:
            'First stop any second installation. After a restore, the SSH keys, users and packages may be outdated',
          steps: [cliStep('family', 'show', family, '--definition'), cliStep('family', 'build', family)],
        },
      ],
    },
  );
  return [problem];
}

/** Another build would fail in the same way. The messages of these failures say what to change or wait for. */
const lastingFailures: ReadonlySet<string | null> = new Set<ProblemCode>([
  'KVM_UNAVAILABLE',
  'CPU_UNSUPPORTED',
  'TOO_FEW_CPUS',
  'VERSION_UNSUPPORTED',
  'SOURCE_UNTRUSTED',
  'IMAGE_REVOKED',
]);

/** Returns whether a family's last check or build failed in a way that needs an administrator. */
export function isBuildFailing({ failedRuns, image }: SourceHealth): boolean {
  const last = failedRuns.at(-1);
  if (last === undefined) return false;
  // Without a version to clone, even a short delay matters.
  return (
    image === undefined ||
    !(isCode(last.errorCode, 'IMAGE_REVOKED') || assessFailures(failedRuns).isTolerated)
  );
}

function describeFailure(source: SourceHealth): Problem[] {
  const { family, clusterId, failedRuns, latestVersion } = source;
  const failedRun = failedRuns.at(-1);
  if (failedRun === undefined || isCode(failedRun.errorCode, 'DEFINITION_UNCONFIRMED')) return [];
  const { id, stepsTotal, errorCode, errorMessage } = failedRun;
  const force = stepsTotal > 0 || isCode(errorCode, 'PREVIOUSLY_FAILED');
  const isFailing = isBuildFailing(source);
  const outcome = isCode(errorCode, 'IMAGE_REVOKED') ? 'built nothing' : 'failed';
  const statement = `Build run ${id} of family ${family} ${outcome}`;
  const effect = latestVersion
    ? `Version ${latestVersion} stays in use`
    : 'The family has no current version';
  const { where, proxmoxError } = locateFailure({ message: errorMessage ?? '' });
  const why = {
    proxmoxError,
    code: failedRuns.findLast((run) => !isCode(run.errorCode, 'PREVIOUSLY_FAILED'))?.errorCode ?? null,
  };
  // `template-hub family check` records no run, so it would not clear the problem.
  const build = createRemedy('Build again', mutationStep('buildFamily', { family, force }));
  const problem = createProblem(
    { clusterId },
    {
      kind: isFailing ? 'FAILED' : 'PENDING',
      code: 'BUILD_FAILED',
      subject: `family ${family}`,
      title: isFailing ? 'Build failed' : 'Build will be retried',
      summary: addSentence(addCause(statement + where, why), effect),
      proxmoxError,
      message: errorMessage === null ? statement : `${statement}: ${errorMessage}`,
      remedies: [
        lastingFailures.has(errorCode) ? suggestFix(why, clusterId) : requireFix(build, why, clusterId),
      ],
    },
  );
  // The key omits the run's code, which the next check changes to PREVIOUSLY_FAILED.
  return [{ ...problem, code: errorCode === null ? 'RUN_FAILED' : parseProblemCode(errorCode) }];
}

const dayMs = 86_400_000;

function describeStaleness({ family, clusterId, image }: SourceHealth): Problem[] {
  if (!image?.isStale) return [];
  const days = Math.floor(image.ageMs / dayMs);
  return [
    createProblem(
      { clusterId },
      {
        kind: 'DEGRADED',
        code: 'IMAGE_STALE',
        subject: `family ${family}`,
        title: 'Image is stale',
        ...advise(
          `The image of ${family}@latest is ${days} ${days === 1 ? 'day' : 'days'} old and may lack security updates`,
          'Check whether the source still gets new images, or raise source.staleAfterDays',
          cliStep('family', 'check', family),
        ),
      },
    ),
  ];
}

/** Reports the guests that a failed build could not remove. A step keeps its VMID until its rollback succeeds. */
const readBuildLeftovers: ProblemSource = async ({ prisma }, clusterIds) => {
  const steps = await prisma.replicationStep.findMany({
    where: { clusterId: { in: clusterIds }, kind: 'BUILD', phase: 'FAILED', vmid: { not: null } },
    select: { runId: true, clusterId: true, name: true, vmid: true, targetNode: true, errorMessage: true },
  });
  return steps.flatMap(({ runId, clusterId, name, vmid, targetNode: node, errorMessage }) => {
    if (vmid === null) return [];
    const summary = `A failed build could not remove ${formatGuest({ name, vmid, node })} or its test clone`;
    const retry = createRemedy('Retry removal', mutationStep('retryReplicationRun', { id: String(runId) }));
    return createProblem(
      { clusterId, node, vmid },
      {
        kind: 'BLOCKED',
        code: 'LEFTOVER_GUEST',
        subject: 'leftovers',
        title: 'Guest left behind',
        summary,
        message: errorMessage === null ? summary : `${summary}: ${errorMessage}`,
        remedies: [markDestructive(retry, `This deletes guest ${vmid} and its test clone`)],
      },
    );
  });
};

/** Reports the staging files that each family's last build could not delete. Each check of the source tries again. */
const readStagingFiles: ProblemSource = async ({ prisma }, clusterIds) => {
  const latest = await prisma.imageBuild.groupBy({
    by: ['family', 'clusterId'],
    where: { clusterId: { in: clusterIds } },
    _max: { id: true },
  });
  const code = 'STAGING_FILES_LEFT';
  const builds = await prisma.imageBuild.findMany({
    where: { id: { in: latest.flatMap(({ _max: { id } }) => id ?? []) }, errorCode: code },
    select: { family: true, clusterId: true, errorMessage: true },
  });
  return builds.map(({ family, clusterId, errorMessage }) =>
    createProblem(
      { clusterId },
      {
        kind: 'DEGRADED',
        code,
        subject: `family ${family}`,
        title: 'Staging files left',
        message: errorMessage ?? '',
        summary: `The last build of family ${family} could not delete its temporary files. Each check for a new image tries again`,
        remedies: [createRemedy('Check what the builds need', cliStep('family', 'check', family))],
      },
    ),
  );
};

/**
 * Reports the aliases that built templates keep after their family was lost with the database. Builds are recognized
 * by their version, because the key that proves them may be lost too.
 */
function listLostFamilies({ id: clusterId, nodes, names, aliases }: ClusterEvaluation): Problem[] {
  const lost = [...names.values()]
    .flatMap(({ role, regular, assigned }) =>
      role === 'kept' && /-\d{8}\.\d/.test(regular) ? (assigned ?? []) : [],
    )
    .filter(
      (alias) =>
        !aliases.some(({ pattern }) => nodes.some(({ name }) => expandAlias(pattern, name) === alias)),
    );
  if (lost.length === 0) return [];
  const advice = 'Restore a backup of the database, or add the cloud image again with its login and packages';
  const problem = createProblem(
    { clusterId },
    {
      kind: 'DEGRADED',
      code: 'FAMILY_MISSING',
      subject: 'families',
      title: 'Cloud image no longer updated',
      message: `The database has no family for the templates named ${[...new Set(lost)].sort().join(', ')}. They are kept, but get no updates. ${advice}`,
      summary: `Built templates such as ${lost[0]} get no updates, because the database no longer has their family`,
      remedies: [createRemedy(advice, localStep('init'))],
    },
  );
  return [problem];
}

export const buildTopic: Topic = {
  rules: [listLostFamilies],
  sources: [readSourceProblems, readBuildLeftovers, readStagingFiles],
};
