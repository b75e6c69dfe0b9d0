/** The stored state of a BUILD step, and the task handling that all of its phases share. */
import { z } from 'zod';
import type { ImageBuild } from '../../../../prisma/types.ts';
import {
  awaitTask,
  describeTaskFailure,
  isRetryableTask,
  isSuccess,
  PoolWatch,
} from '../../../guests/index.ts';
import {
  StepFailure,
  type FailureAction,
  type StepContext,
  type StepPhase,
  type StepRow,
} from '../../../jobs/index.ts';
import { listNodeTasks } from '../../../proxmox/endpoints/tasks.ts';
import type { Database } from '../../../store/database.ts';
import { kvmAdvice } from '../plan/placement.ts';
import { recipeSchema } from '../recipe.ts';

const planSchema = z.object({
  recipe: recipeSchema,
  /** The file name of the image on the import storage. */
  imageFile: z.string(),
  importStorage: z.string(),
  /** Omitted if the build boots no guest. */
  seedStorage: z.string().optional(),
  diskStorage: z.string(),
  /** Set if the disk must be converted on import. */
  diskFormat: z.literal('qcow2').optional(),
  /** The time limit for each boot. */
  timeoutMinutes: z.int(),
  isForcedByOperator: z.literal(true).optional(),
  /** Added when the family is removed (see `markDiscarded`). */
  isDiscarded: z.literal(true).optional(),
});

/** The instructions for a build, fixed when the run is planned. */
export type BuildPlan = z.output<typeof planSchema>;

export function parseBuildPlan(json: string): BuildPlan {
  return planSchema.parse(JSON.parse(json));
}

/** Empties the cloud-config in a stored plan, which a later rollback can still use. */
export function dropCloudConfig(json: string): string {
  const { recipe, ...plan } = parseBuildPlan(json);
  return JSON.stringify({ ...plan, recipe: { ...recipe, cloudConfig: recipe.cloudConfig && {} } });
}

/** Omits the required keys, because a build that was recovered from Proxmox has an empty plan. */
const forcedPlanSchema = planSchema.pick({ isForcedByOperator: true });

/** Lists the builds that an operator forced. Removing the versions that they displace needs approval. */
export async function listOperatorBuilds(
  database: Database,
): Promise<Pick<ImageBuild, 'family' | 'version'>[]> {
  const builds = await database.imageBuild.findMany({ select: { family: true, version: true, plan: true } });
  return builds
    .filter(({ plan }) => forcedPlanSchema.parse(JSON.parse(plan)).isForcedByOperator)
    .map(({ family, version }) => ({ family, version }));
}

const guestSchema = z.object({
  vmid: z.int(),
  /** Distinguishes the guest from a later guest with the same VMID (see `fingerprintIdentity`). */
  identity: z.string().optional(),
  /** The volume ID of the imported disk. */
  volume: z.string().optional(),
  /** When the step decided to start the guest, in epoch milliseconds. */
  startedAt: z.number().optional(),
});

const progressSchema = z.object({
  /** The VM that becomes the template. */
  vm: guestSchema.optional(),
  /** The throwaway clone for the boot test. */
  clone: guestSchema.optional(),
  hasPassedTest: z.boolean().optional(),
});

export type BuildProgress = z.output<typeof progressSchema>;

/** A BUILD step during one call of a phase handler. */
export interface BuildJob extends StepContext {
  readonly step: StepRow;
  readonly build: ImageBuild;
  readonly plan: BuildPlan;
  readonly watch: PoolWatch;
  /** Updated by `saveState`. */
  state: BuildProgress;
}

/** What the database holds about a BUILD step besides its own row. */
export type StoredBuild = Pick<BuildJob, 'build' | 'plan' | 'state'>;

export async function readStoredBuild(database: Database, { token }: StepRow): Promise<StoredBuild> {
  const build = await database.imageBuild.findUniqueOrThrow({ where: { token } });
  return { build, plan: parseBuildPlan(build.plan), state: progressSchema.parse(JSON.parse(build.progress)) };
}

export async function loadJob(context: StepContext, step: StepRow): Promise<BuildJob> {
  const stored = await readStoredBuild(context.store.prisma, step);
  return { ...context, ...stored, step, watch: new PoolWatch(context, step) };
}

export async function saveState(job: BuildJob, state: BuildProgress): Promise<void> {
  const data = { progress: JSON.stringify(state) };
  await job.journal.transaction(({ imageBuild }) => imageBuild.update({ where: { id: job.build.id }, data }));
  job.state = state;
}

/** Starts watching the disk storage before a task or a guest writes to it. */
export async function beginWrite({ watch, step, plan }: BuildJob): Promise<void> {
  const bytes = plan.recipe.diskGiB * 1024 ** 3;
  await watch.begin(step, { node: step.targetNode, storages: [plan.diskStorage], bytes });
}

export function advanceTo({ journal, step }: BuildJob, phase: StepPhase): Promise<StepRow> {
  return journal.writeStep(step, { phase, upid: null, attempts: 0 });
}

/**
 * Records the UPID of a task that has just been started, and waits for the task.
 *
 * @param onTransient - How to recover if repeating the task may succeed.
 * @throws {StepFailure} If the task fails or its outcome is unknown.
 */
export async function runTask(
  job: BuildJob,
  upid: string,
  onTransient: FailureAction = 'retry',
): Promise<void> {
  await job.journal.writeStep(job.step, { upid });
  await awaitSuccess(job, upid, onTransient);
}

/** Waits for a task whose UPID is already recorded. See `runTask`. */
export async function awaitSuccess(
  job: BuildJob,
  upid: string,
  onTransient: FailureAction = 'retry',
): Promise<void> {
  const result = await awaitTask(job, job.step, upid, job.watch.poll);
  if (isSuccess(result)) return;
  const reason = describeTaskFailure(result);
  if (reason.code === 'KVM_UNAVAILABLE')
    throw new StepFailure('give-up', { ...reason, message: `${reason.message} ${kvmAdvice}.` });
  // A task can fail after doing its work, which the next attempt detects. The engine gives up if the error recurs.
  const mayHaveWorked = reason.code === 'TASK_FAILED' && onTransient === 'retry';
  throw new StepFailure(isRetryableTask(result) || mayHaveWorked ? onTransient : 'give-up', reason);
}

/**
 * Waits for the step's tasks, including a task whose UPID was lost in a crash. A phase can then inspect
 * Proxmox and do whatever is missing.
 */
export async function awaitOwnTasks(job: BuildJob): Promise<void> {
  const { client, signal, step, plan, state } = job;
  if (step.upid !== null) await awaitTask(job, step, step.upid, job.watch.poll);
  const ids = [plan.imageFile, String(state.vm?.vmid), String(state.clone?.vmid)];
  for (;;) {
    const tasks = await listNodeTasks(client, step.targetNode, { source: 'active', signal });
    // An open console is a task, too, but changes nothing.
    const task = tasks.find(
      ({ running, id = '', type }) => running && ids.includes(id) && !type.endsWith('proxy'),
    );
    if (task === undefined) return;
    await job.watch.poll();
    await job.waitFor(`task ${task.upid}`);
  }
}
