/** Plans and finishes BUILD runs. A run checks one family's source, and has a step only if a build is needed. */
import { isCode } from '../../../domain/problem-codes.ts';
import {
  cloneOptionsSchema,
  formatInitialState,
  getStorageKey,
  readFailureCode,
} from '../../../guests/index.ts';
import { toRegularName } from '../../../inventory/lineage/incomplete-name.ts';
import {
  updateRunTotals,
  type PlanFailure,
  type RunContext,
  type RunHandler,
  type RunRow,
} from '../../../jobs/index.ts';
import { createToken } from '../../../lib/token.ts';
import { isFileStorage } from '../../../proxmox/storage-types.ts';
import type { Database } from '../../../store/database.ts';
import { readFamilies, type ImageSource } from '../../families/index.ts';
import { followOwnDelivery } from '../../replication/index.ts';
import { checkSource, type BuildContext, type SourceCheck } from '../check.ts';
import { confirmMatchingBuilds } from '../confirmation.ts';
import { assessFailures, isDeclined, readBuildFailures } from '../failures.ts';
import { nameTemplate, nameVersion } from '../plan/decision.ts';
import { createRecipe, hashSettings } from '../recipe.ts';
import { parseBuildRequest } from '../requests.ts';
import { dropCloudConfig, type BuildPlan } from './job.ts';
import { nameImageFile, retryStagingRemoval } from './staging.ts';

/** @param retry - Queues another run for the same family. */
export function createBuildRunHandler(context: BuildContext, retry: RunHandler['retry']): RunHandler {
  const { engine } = context;
  return {
    plan: (runContext, run) => planBuild(context, runContext, run),
    followUp: async (runContext, { id: runId }) => {
      const isBuilt =
        (await engine.store.prisma.imageBuild.count({ where: { runId, state: 'SUCCEEDED' } })) > 0;
      if (isBuilt) await followOwnDelivery(engine, runContext);
      return 0;
    },
    retry,
    onFinished: finishBuilds,
    isTolerated: async (database, run) =>
      isDeclined(run) ||
      (run.family !== null && assessFailures(await readBuildFailures(database, run)).isTolerated),
  };
}

async function planBuild(
  context: BuildContext,
  runContext: RunContext,
  run: RunRow,
): Promise<PlanFailure | undefined> {
  const { engine, lease, signal } = runContext;
  const { family } = run;
  if (family === null) return undefined;
  const [stored] = await readFamilies(engine.store.prisma, [family]);
  const source = stored?.spec.source;
  if (stored === undefined || source?.cluster !== run.clusterId) {
    const message = `Family ${family} no longer has a source in cluster ${run.clusterId}, so nothing was built.`;
    return { code: 'SOURCE_REMOVED', message, final: true };
  }
  await confirmMatchingBuilds(engine.store);
  const check = await checkSource(context, { ...parseBuildRequest(run), family, source, lease, signal });
  const { decision } = check;
  if (decision.action === 'BLOCKED') {
    const isTransient = !check.observation.reachable || decision.code === 'MIRROR_UNREACHABLE';
    return {
      code: decision.code,
      message: decision.message,
      final: !isTransient,
    };
  }
  if (decision.action === 'UP_TO_DATE') await retryStagingRemoval(runContext, family);
  if (decision.action === 'BUILD')
    await runContext.journal.transaction(async (database) => {
      const builds = await database.imageBuild.findMany({ where: { family }, select: { version: true } });
      const used = [...builds.map(({ version }) => version), ...stored.versions.map(({ name }) => name)];
      const now = new Date(engine.clock.now());
      const version = nameVersion(now, used, (candidate) =>
        check.observation.guests.some(
          ({ name = '', vmid }) => toRegularName(name, vmid) === nameTemplate(family, candidate),
        ),
      );
      await createBuild(database, run, { check, source, version, now, token: createToken(engine.random) });
    });
  return undefined;
}

interface NewBuild {
  readonly check: SourceCheck;
  readonly source: ImageSource;
  readonly version: string;
  readonly token: string;
  readonly now: Date;
}

async function createBuild(database: Database, run: RunRow, build: NewBuild): Promise<void> {
  const { id: runId, clusterId } = run;
  const { force, isAdmin } = parseBuildRequest(run);
  const { check, source, version, token, now: startedAt } = build;
  const { family, release, placement } = check;
  if (release === undefined || placement === undefined)
    throw new TypeError('A build needs a release and a placement');
  const { node, disks, imports, seeds, pool, vmids } = placement;
  const recipe = createRecipe(source);
  const plan: BuildPlan = {
    recipe,
    imageFile: nameImageFile(family, release),
    importStorage: imports.name,
    seedStorage: seeds?.name,
    diskStorage: disks.name,
    // A file storage would keep the image's format, and Proxmox cannot resize a vmdk disk.
    diskFormat: release.format !== 'qcow2' && isFileStorage(disks.type) ? 'qcow2' : undefined,
    timeoutMinutes: source.timeoutMinutes,
    isForcedByOperator: (force && !isAdmin) || undefined,
  };
  const { format: _format, ...provenance } = release;
  const identity = { token, runId, clusterId };
  await database.imageBuild.create({
    data: {
      ...identity,
      ...provenance,
      family,
      version,
      startedAt,
      recipeHash: hashSettings(recipe),
      plan: JSON.stringify(plan),
    },
  });
  await database.replicationStep.create({
    data: {
      ...identity,
      kind: 'BUILD',
      method: 'IMPORT',
      name: nameTemplate(family, version),
      sourceVmid: 0,
      targetNode: node,
      targetStorage: disks.name,
      // VMID allocation and rollback are shared with the steps that clone, and read these options.
      parameters: formatInitialState(
        cloneOptionsSchema.parse({ pool, vmids, storages: [getStorageKey(disks)] }),
      ),
    },
  });
  await updateRunTotals(database, runId);
}

/** Records why a run's build did not succeed, and drops its secrets. The step records a success itself. */
async function finishBuilds(database: Database, { id: runId, finishedAt }: RunRow): Promise<void> {
  for (const { id, plan } of await database.imageBuild.findMany({ where: { runId } }))
    await database.imageBuild.update({ where: { id }, data: { plan: dropCloudConfig(plan) } });
  for (const step of await database.replicationStep.findMany({ where: { runId } })) {
    const errorCode = readFailureCode(step);
    await database.imageBuild.updateMany({
      where: { token: step.token, state: 'BUILDING' },
      data: {
        state: isCode(errorCode, 'CANCELLED') ? 'CANCELLED' : 'FAILED',
        bootTest: isCode(errorCode, 'BOOT_TEST_FAILED') ? 'FAILED' : null,
        errorCode,
        errorMessage: step.errorMessage,
        finishedAt,
      },
    });
  }
}
