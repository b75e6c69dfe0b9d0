import type { ReplicationRun, ReplicationStep } from '../../../prisma/types.ts';
import { isCode, type ProblemCode } from '../../domain/problem-codes.ts';
import type { Database } from '../../store/database.ts';
import { listBaseGaps, type EvaluatedBase } from '../placements/index.ts';
import { suggestFix } from './explanations.ts';

/** A cause of failure in the latest run of a class. */
export interface ClassFailure {
  runId: number;
  code: string;
  /** The message of the first step that failed with this code. */
  message: string;
  /** Names of the affected guests. Empty if the run failed as a whole. */
  guests: string[];
  remedy: string;
}

/** The fixes that are specific to classes. `suggestFix` has the others. */
const fixes: Readonly<Record<string, string>> = {
  ACCESS_NOT_GRANTED: 'Create the user in Proxmox',
  POOL_NOT_FOUND: 'Create the pool in Proxmox, or create a new class with an existing pool',
} satisfies Partial<Record<ProblemCode, string>>;

/** A class's deletion never removes a guest that may be someone's own by now. */
const unmanagedGuestFix = 'If the guest is not needed, delete it in Proxmox or ask an administrator to do so';

/** The suggested action after a failure, keyed by error code or run kind. */
const nextActions: Readonly<Record<string, string>> = {
  NOT_STARTED: 'start the VMs',
  ACCESS_NOT_GRANTED: "set the student's Proxmox user again",
  CLASS_PUBLISH: 'publish the class again',
  CLASS_REPLICATE: 'wait for the next attempt or register the base template again with replicate',
  CLASS_RESET: 'reset the VMs again',
  CLASS_DELETE: 'delete the class again',
} satisfies Partial<Record<ProblemCode | ReplicationRun['kind'], string>>;

/**
 * Returns the causes of failure in the latest run of each class, keyed by class ID. Omits classes without runs, and
 * those whose deletion has ended.
 *
 * @param readBases - A run that copied a base counts only for the gaps that it still has, because later replication
 *   runs fill gaps without belonging to the class. The status passes none, because it reports each gap by itself.
 */
export async function readClassFailures(
  { replicationRun }: Pick<Database, 'replicationRun'>,
  classIds: readonly number[],
  readBases: () => Promise<readonly EvaluatedBase[]> = async () => [],
): Promise<Map<number, ClassFailure[]>> {
  const latest = await replicationRun.groupBy({
    by: ['classId'],
    where: { classId: { in: [...classIds] }, class: { state: { not: 'DELETED' } } },
    _max: { id: true },
  });
  const runs = await replicationRun.findMany({
    where: { id: { in: latest.flatMap(({ _max }) => _max.id ?? []) } },
    include: {
      steps: {
        where: {
          OR: [
            { phase: 'FAILED' },
            {
              phase: 'DONE',
              errorCode: { in: ['NOT_STARTED', 'ACCESS_NOT_GRANTED'] satisfies ProblemCode[] },
            },
          ],
        },
        select: { name: true, sourceVmid: true, targetNode: true, errorCode: true, errorMessage: true },
        orderBy: { id: 'asc' },
      },
    },
  });
  const bases = runs.some(({ kind }) => kind === 'CLASS_REPLICATE') ? await readBases() : [];
  return new Map(
    runs.flatMap(({ steps, ...run }) => {
      if (run.classId === null) return [];
      const failures =
        run.kind === 'CLASS_REPLICATE' ? listCopyFailures(run, steps, bases) : listFailures(run, steps);
      return [[run.classId, failures]];
    }),
  );
}

type FailedStep = Pick<ReplicationStep, 'name' | 'sourceVmid' | 'targetNode' | 'errorCode' | 'errorMessage'>;

function listCopyFailures(
  run: ReplicationRun,
  steps: readonly FailedStep[],
  bases: readonly EvaluatedBase[],
): ClassFailure[] {
  const gaps = bases
    .filter(({ classId }) => classId === run.classId)
    .flatMap((base) => listBaseGaps(base).map((node) => `${base.vmid} ${node}`));
  const open = steps.filter(({ sourceVmid, targetNode }) => gaps.includes(`${sourceVmid} ${targetNode}`));
  const isHealed = steps.length > 0 ? open.length === 0 : gaps.length === 0;
  return isHealed ? [] : listFailures(run, open);
}

/** Groups the failures of a run by code, in step order. Each guest that a deletion leaves permanently is listed alone. */
function listFailures(run: ReplicationRun, steps: readonly FailedStep[]): ClassFailure[] {
  const isLeft = (code: string | null) => run.kind === 'CLASS_DELETE' && isCode(code, 'NOT_MANAGED');
  const getFix = (code: string) =>
    isLeft(code) ? unmanagedGuestFix : (fixes[code] ?? suggestFix({ code }, run.clusterId).label);
  const describe = (code: string, message: string | null | undefined, guests: string[]) => ({
    runId: run.id,
    code,
    message: message ?? code,
    guests,
    remedy: `${getFix(code)}, then ${nextActions[code] ?? nextActions[run.kind] ?? 'deploy the class again'}.`,
  });
  if (steps.length === 0)
    return run.errorCode === null ? [] : [describe(run.errorCode, run.errorMessage, [])];
  const groups = Map.groupBy(steps, (step) => (isLeft(step.errorCode) ? step : step.errorCode));
  return [...groups.values()].map((group) =>
    describe(
      group[0]?.errorCode ?? 'TASK_FAILED',
      group[0]?.errorMessage,
      group.map(({ name }) => name),
    ),
  );
}
