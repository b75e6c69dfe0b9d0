import { recoverBuilds } from '../../inventory/proof/provenance.ts';
import {
  getCluster,
  JobError,
  type JobService,
  type ManualTrigger,
  type RunHandler,
  type RunRow,
  type RunTrigger,
} from '../../jobs/index.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { reportOn, type CheckResult } from '../doctor/index.ts';
import {
  FamilyError,
  requireFamily,
  parseFamily,
  readFamilies,
  reconcileFamilies,
  type FamilySpec,
} from '../families/index.ts';
import { scanOnce, readPolicy, type RecordedScan } from '../replication/index.ts';
import { checkAliases, checkSource, type BuildContext, type SourceCheck } from './check.ts';
import { confirmBuilds, confirmMatchingBuilds } from './confirmation.ts';
import { createBuildRunHandler } from './handlers/build-run.ts';
import { checkPreconditions } from './preflight.ts';
import { findNextCheck, listSources, queueBuild, type BuildRequest } from './requests.ts';

/** Builds templates from the cloud images that families name as their source. */
export interface BuildService {
  /**
   * Queues a run that builds the family's newest image, unless the image and the settings are unchanged.
   * An administrator's request also confirms the definition after a restore.
   *
   * @throws {FamilyError} `FAMILY_NOT_FOUND`, `FAMILY_HAS_NO_SOURCE`
   * @throws {JobError} `CLUSTER_NOT_FOUND`
   */
  build(request: {
    family: string;
    trigger: ManualTrigger;
    force?: boolean;
    isAdmin?: boolean;
  }): Promise<RunRow>;
  /**
   * Reports what `build` would do for a stored family, or for an unsaved definition.
   *
   * @throws {FamilyError} `FAMILY_NOT_FOUND`, `FAMILY_HAS_NO_SOURCE`, `INVALID_INPUT`
   * @throws {JobError} `CLUSTER_NOT_FOUND`, `PROXMOX_FAILURE`
   */
  check(request: { family: string } | { definition: unknown }): Promise<SourceCheck>;
  /** Checks the preconditions of every source that a cluster builds, without contacting the publishers. */
  diagnose(clusterId: string): Promise<CheckResult[]>;
}

/** The connections between builds and the job engine. */
export interface BuildJobs {
  readonly service: BuildService;
  readonly runHandler: RunHandler;
  /** Queues the checks that are due. Returns the next due time in epoch milliseconds, or Infinity. */
  runTimers(clusterId: string): Promise<number>;
}

export interface BuildOptions extends BuildContext {
  readonly submit: JobService['submit'];
}

export function createBuildJobs(options: BuildOptions): BuildJobs {
  const { engine } = options;
  const { prisma } = engine.store;
  const readSource = async (family: string) => requireSource((await requireFamily(prisma, family)).spec);
  const queue = async (request: BuildRequest) => {
    // A run must not confirm anything itself, because it may have been queued before a backup was made.
    if (request.isAdmin) await confirmBuilds(engine.store, { family: request.family });
    await queueCleanup(options, request.source.cluster, request.trigger);
    return queueBuild(engine, request);
  };
  return {
    service: {
      build: async (request) => queue({ ...request, ...(await readSource(request.family)) }),
      check: async (request) =>
        check(
          options,
          'family' in request
            ? (await requireFamily(prisma, request.family)).spec
            : await parseFamily(prisma, request.definition),
        ),
      diagnose: (clusterId) => diagnose(options, clusterId),
    },
    runHandler: createBuildRunHandler(options, async ({ id, family, clusterId }, trigger) => {
      const cleanup = await queueCleanup(options, clusterId, trigger);
      const hasSource = (await listSources(prisma, clusterId)).some((item) => item.family === family);
      // The guests of a build must be removable even after its family has been removed.
      if (cleanup && !hasSource) return cleanup;
      if (family !== null) return queue({ ...(await readSource(family)), trigger, retry: true });
      throw new JobError(
        'NOTHING_TO_RETRY',
        `The guests that run ${id} could not remove have been handled by a later run.`,
      );
    }),
    runTimers: async (clusterId) => {
      // CLI commands turn off both kinds of automatic replication, and must not start builds either.
      if (!engine.runAtStart && engine.intervals.runMs === 0) return Infinity;
      let next = Infinity;
      for (const request of await listSources(prisma, clusterId)) {
        const dueAt = await findNextCheck(engine, request);
        if (dueAt <= engine.clock.now()) await queue({ ...request, trigger: 'TIMER' });
        else next = Math.min(next, dueAt);
      }
      return next;
    },
  };
}

/** Restores the builds that are recorded in template notes but missing from the database. */
export async function restoreBuilds(
  dependencies: Pick<BuildContext['engine'], 'store' | 'clock'>,
  scan: RecordedScan,
): Promise<void> {
  if (!(await recoverBuilds(scan))) return;
  await confirmMatchingBuilds(scan.store);
  await reconcileFamilies(dependencies);
}

function requireSource({ name: family, source }: FamilySpec): Pick<BuildRequest, 'family' | 'source'> {
  if (source) return { family, source };
  const message = `Family ${family} has no source, so Template Hub does not build its templates. Create a family that has a source.`;
  throw new FamilyError('FAMILY_HAS_NO_SOURCE', message, ['family']).suggest('template-hub family add');
}

/** Queues a run that removes the guests of builds whose rollback failed, for example while their node was offline. */
async function queueCleanup(
  { engine, submit }: BuildOptions,
  clusterId: string,
  trigger: RunTrigger,
): Promise<RunRow | undefined> {
  const steps = await engine.store.prisma.replicationStep.findMany({
    where: { clusterId, kind: 'BUILD', phase: 'FAILED', vmid: { not: null }, run: { status: 'FINISHED' } },
    select: { id: true },
  });
  if (steps.length === 0) return undefined;
  return submit({ kind: 'BUILD', clusterId, trigger, steps: [], rollBack: steps.map(({ id }) => id) });
}

async function check(context: BuildContext, spec: FamilySpec): Promise<SourceCheck> {
  const request = requireSource(spec);
  try {
    const result = await checkSource(context, request);
    const families = (await readFamilies(context.engine.store.prisma)).map((family) => family.spec);
    return { ...result, checks: [...result.checks, ...checkAliases(spec, result.observation, families)] };
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    throw new JobError('PROXMOX_FAILURE', `Cannot check family ${request.family}: ${error.message}`, {
      cause: error,
    });
  }
}

async function diagnose({ engine }: BuildContext, clusterId: string): Promise<CheckResult[]> {
  const sources = await listSources(engine.store.prisma, clusterId);
  if (sources.length === 0) return [];
  const cluster = getCluster(engine, clusterId);
  const observation = await scanOnce({ engine, cluster });
  const policy = await readPolicy(engine, clusterId);
  const { pass, warn, fail } = reportOn('builds');
  const results: CheckResult[] = [];
  for (const { family, source } of sources) {
    const report = (result: CheckResult) =>
      results.push({ ...result, message: `${family}: ${result.message}` });
    try {
      const input = { client: cluster.client, family, source, policy, observation };
      const typical = await checkPreconditions(input);
      // The image's size is unknown here, so a lack of space is an error only if no image would fit.
      const shortage = typical.checks.find(
        ({ code, severity }) => code === 'NO_SPACE' && severity === 'ERROR',
      );
      const { checks, placement } = shortage
        ? await checkPreconditions({ ...input, imageBytes: 1 })
        : typical;
      if (placement && shortage)
        report(warn(shortage.code, shortage.message, [`template-hub family check ${family}`]));
      else if (placement)
        report(pass(`can be built on node ${placement.node} and storage ${placement.disks.name}`));
      for (const item of checks) report(item);
    } catch (error) {
      if (!isProxmoxError(error)) throw error;
      report(fail(error.code, `cannot run this check: ${error.message}`));
    }
  }
  return results;
}
