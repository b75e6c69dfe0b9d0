/** Queues the urgent run that gives a registered base its first copies. Ordinary replication keeps them current. */
import { z } from 'zod';
import { defaultVmidRange } from '../../../domain/defaults.ts';
import { toNewStep } from '../../../guests/index.ts';
import { fromRowKind, type TemplateRow } from '../../../inventory/template-rows.ts';
import { JobError, type RunRow, type RunTrigger } from '../../../jobs/index.ts';
import { createToken } from '../../../lib/token.ts';
import type { Database } from '../../../store/database.ts';
import { toBaseOrder } from '../../placements/index.ts';
import { findLiveClass, type ClassContext, type LocatedClass } from '../context.ts';
import { ClassError } from '../errors.ts';
import { assertCopyable, listSkippedNodes, toGuestPlan } from '../plan/base-payload.ts';
import type { ClassPlan } from '../plan/types.ts';
import { assertEnoughVmids } from '../plan/vmids.ts';
import { assertPoolUsable } from '../privileges.ts';
import { findIncompleteGuests } from '../state.ts';
import type { ClassTemplateRegistration, RegistrationResult } from './registration.ts';
import { createActiveRunError, formatNextRunKey } from './submission.ts';

export interface BaseCopyResult {
  /** Undefined if planning failed, or if a run is already copying the base. */
  plan?: ClassPlan;
  /** Undefined for a dry run, and if there is nothing to do. */
  run?: RunRow;
  /** Why some or all of the copies were not started. */
  copyErrors?: readonly ClassError[];
}

interface CopyRequest extends ClassTemplateRegistration {
  trigger: RunTrigger;
  dryRun: boolean;
}

/** The `request` of a CLASS_REPLICATE run: the base that it copies. */
const runRequestSchema = z.object({ vmid: z.int(), generation: z.string().nullable() });

/**
 * Plans the missing copies of a base and queues their run. If a run is already copying the base, returns that run.
 * The bases of a class can be copied at the same time, but not during another operation on the class.
 *
 * @throws {ClassError} `CLASS_BUSY`, `CLASS_DELETED`, `COPY_NOT_POSSIBLE`, and the errors of `planCopies`
 */
export async function copyBase(context: ClassContext, request: CopyRequest): Promise<BaseCopyResult> {
  const { prisma } = context.store;
  const { classId, clusterId, vmid, trigger, dryRun } = request;
  const classRow = await readCopyingClass(context, request);
  const base = await readBase(prisma, request);
  const runs = await prisma.replicationRun.findMany({ where: { classId }, orderBy: { id: 'desc' } });
  const copying = findCopyingRun(classRow, runs, base);
  // A new plan would count the space and the VMIDs of the unfinished copies twice.
  if (copying) return { run: dryRun ? undefined : copying };
  const planned = await planCopies(context, classRow, request);
  const rollBack = await findIncompleteGuests(prisma, classId);
  const plan = { ...toGuestPlan(planned, fromRowKind(base.kind)), rollBack };
  const result = { plan, copyErrors: listSkippedNodes(planned) };
  if (dryRun) return result;
  if (planned.steps.length + rollBack.length === 0)
    return { ...result, run: await findActiveRun(prisma, request) };
  try {
    const run = await context.jobs.submit({
      kind: 'CLASS_REPLICATE',
      clusterId,
      trigger,
      classId,
      idempotencyKey: formatNextRunKey(classRow, runs[0]?.id ?? 0),
      request: { vmid, generation: base.generation, token: createToken(context.random) },
      steps: planned.steps.map(toNewStep),
      rollBack: plan.rollBack.map(({ stepId }) => stepId),
      onCreated: async (database) => {
        // A class without guests is deleted without a run, so the idempotency key does not reveal that.
        await findLiveClass(database, classId);
      },
    });
    return { ...result, run };
  } catch (error) {
    if (!(error instanceof JobError && error.code === 'IDEMPOTENCY_CONFLICT')) throw error;
    // Another run of the class was queued during planning. It may be copying this base.
    const newer = await prisma.replicationRun.count({ where: { classId, id: { gt: runs[0]?.id ?? 0 } } });
    if (newer === 0) throw error;
    return copyBase(context, request);
  }
}

/** @throws {ClassError} `SOURCE_NOT_USABLE` */
async function readBase(database: Database, { clusterId, vmid }: CopyRequest): Promise<TemplateRow> {
  const row = await database.template.findFirst({ where: { clusterId, vmid, state: { not: 'MISSING' } } });
  if (row) return row;
  throw new ClassError('SOURCE_NOT_USABLE', 'The last scan did not find it. Scan the cluster and try again.');
}

/** @throws {ClassError} `POOL_NOT_FOUND`, `VMID_RANGE_TOO_SMALL`, and the errors of `assertCopyable` */
async function planCopies(context: ClassContext, classRow: LocatedClass, { vmid, dryRun }: CopyRequest) {
  const { clusterId, vmidFirst: first, vmidLast: last } = classRow;
  await assertPoolUsable(context, classRow);
  const planned = await context.replicator.planBase(clusterId, {
    vmid,
    order: toBaseOrder(classRow),
    dryRun,
  });
  assertCopyable(planned);
  assertEnoughVmids({ first, last }, { needed: planned.copies.length, taken: planned.usedVmids });
  return planned;
}

/** Returns the run that is copying or updating the base already, so that the caller can wait for it. */
async function findActiveRun(database: Database, { classId, clusterId, vmid }: CopyRequest) {
  const step = await database.replicationStep.findFirst({
    where: { clusterId, classId, sourceVmid: vmid, kind: { in: ['REPLICA', 'UPDATE'] }, finishedAt: null },
    select: { run: true },
  });
  return step?.run;
}

/** Returns the active run that copies the base. @throws {ClassError} `CLASS_BUSY` if another run is in the way. */
function findCopyingRun(
  classRow: LocatedClass,
  runs: readonly RunRow[],
  base: z.output<typeof runRequestSchema>,
): RunRow | undefined {
  for (const run of runs.filter(({ status }) => status !== 'FINISHED')) {
    const copied = runRequestSchema.safeParse(JSON.parse(run.request)).data;
    if (run.kind !== 'CLASS_REPLICATE' || !copied) throw createActiveRunError(classRow, run);
    if (copied.vmid !== base.vmid) continue;
    if (copied.generation === base.generation && run.cancelRequestedAt === null) return run;
    throw createActiveRunError(classRow, run);
  }
  return undefined;
}

/** Reads the class, and fills in what an imported class lacks. */
async function readCopyingClass(
  { store, replicator }: ClassContext,
  { classId, clusterId }: CopyRequest,
): Promise<LocatedClass> {
  const classRow = await findLiveClass(store.prisma, classId);
  if (classRow.clusterId !== null && classRow.clusterId !== clusterId) {
    const message = `The nodes of the class are in cluster "${classRow.clusterId}". Register a template of that cluster.`;
    throw new ClassError('COPY_NOT_POSSIBLE', message);
  }
  const policy = (await replicator.readPolicies([clusterId])).get(clusterId)?.policy;
  const replicaRange = policy?.vmidRange ?? defaultVmidRange;
  return {
    ...classRow,
    clusterId,
    vmidFirst: classRow.vmidFirst ?? replicaRange.first,
    vmidLast: classRow.vmidLast ?? replicaRange.last,
  };
}

/** Reports that no copy was started, in words that cannot be mistaken for a failed registration. */
export function describeCopyFailure(
  { registration: { vmid }, template }: RegistrationResult,
  cause: ClassError | JobError,
): ClassError {
  const outlook = template?.replicate
    ? ' They follow automatically as soon as they can, without another call.'
    : '';
  const message = `Template ${vmid} ${template ? 'is' : 'can be'} registered, but its copies cannot start now.${outlook} ${cause.message}`;
  const code = cause instanceof ClassError ? cause.code : 'COPY_NOT_POSSIBLE';
  return new ClassError(code, message, { field: ['replicate'], cause });
}
