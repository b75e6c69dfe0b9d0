/** What a replication run reports: why it cannot be planned, what it has planned, and what it has left undone. */
import { filesize } from 'filesize';
import { parseProblemCode, type ProblemCode } from '../../../domain/problem-codes.ts';
import { getProxmoxName } from '../../../inventory/assigned-name.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { PlanFailure, RunRow } from '../../../jobs/index.ts';
import { coversCluster, isInScope, listNamedVmids, readClusterEvaluation } from '../../placements/index.ts';
import type { PlanRequest } from '../plan/types.ts';
import { readManualRequest } from '../requests.ts';
import type { ClusterPlan, PlannedStepSpec, ReplicationRunContext, ReplicationRuntime } from '../runtime.ts';

/** Returns why a cluster cannot be planned: it is unreachable, has no quorum or shows no guests. */
export function findOutage({ observation, plan: { blocker } }: ClusterPlan): PlanFailure | undefined {
  if (blocker?.code === 'NO_GUESTS_VISIBLE')
    return { ...blocker, final: observation.failure?.code === blocker.code };
  if (observation.reachable && blocker?.code !== 'NO_QUORUM') return undefined;
  const failure = observation.failure ?? blocker;
  return { code: failure?.code ?? 'UNREACHABLE', message: failure?.message ?? 'The cluster is unreachable.' };
}

/** Returns the failure of a requested template or online node that the scan could not read. */
export function findFailedRead(
  { templates, nodes }: ClusterObservation,
  request: PlanRequest = {},
): PlanFailure | undefined {
  const vmids = listNamedVmids(request);
  const names = request.nodes ?? request.places?.map(({ node }) => node);
  return [
    ...templates.filter(({ vmid }) => vmids?.includes(vmid) ?? true),
    ...nodes.filter(({ name, state }) => state === 'ONLINE' && (names?.includes(name) ?? true)),
  ].find(({ failure }) => failure)?.failure;
}

/**
 * Summarizes the requested copies and transfers that are blocked. The code is `NODE_OFFLINE` if all of them only
 * wait for an offline node, and otherwise `COPIES_BLOCKED`. The copies of a version that `latest` has superseded
 * are ignored, unless the request names the VMID of that version's original.
 */
export async function findBlockedCopies(
  engine: ReplicationRuntime,
  run: RunRow,
): Promise<PlanFailure | undefined> {
  const request = readManualRequest(run);
  const {
    originals = [],
    bases = [],
    blockers = [],
  } = (await readClusterEvaluation(engine, run.clusterId)) ?? {};
  const unneeded = new Set(
    originals.flatMap(({ vmid, supersededBy }) =>
      supersededBy !== undefined && !request?.vmids?.includes(vmid) ? vmid : [],
    ),
  );
  const reasons = [...originals, ...bases].flatMap((original) =>
    original.placements.flatMap(({ node, missingReplica }) => {
      // OUTDATED_KEPT does not count as blocked, because the policy itself asks to keep the outdated replica.
      const isBlocked =
        missingReplica?.status === 'BLOCKED' ||
        (missingReplica?.isBlocked && missingReplica.reasonCode !== 'OUTDATED_KEPT');
      return isBlocked && !unneeded.has(original.vmid) && isInScope(request, { vmid: original.vmid, node })
        ? {
            isWaiting: missingReplica.reasonCode === 'NODE_OFFLINE',
            text: `${getProxmoxName(original)} on ${node}: ${missingReplica.reason}`,
          }
        : [];
    }),
  );
  // The run's readers may have no access to the target cluster, so it is not named.
  for (const { kind, linkTo, code, vmid = 0 } of coversCluster(request) ? blockers : [])
    if (linkTo !== undefined && !unneeded.has(vmid) && (kind === 'BLOCKED' || kind === 'FAILED'))
      reasons.push({ isWaiting: code === 'NODE_OFFLINE', text: 'A transfer to another cluster is blocked' });
  const first = reasons.find(({ isWaiting }) => !isWaiting) ?? reasons[0];
  if (first === undefined) return undefined;
  return {
    code: first.isWaiting ? 'NODE_OFFLINE' : 'COPIES_BLOCKED',
    message: `${first.text}${reasons.length > 1 ? ` (and ${reasons.length - 1} more)` : ''}`,
  };
}

/**
 * Returns the error of the first step that was cancelled because its source was deleted or changed after planning.
 * A run with such a step has not done all of its work.
 */
export async function findCancelledCopyError(
  { store }: ReplicationRuntime,
  { id: runId }: RunRow,
): Promise<PlanFailure | undefined> {
  const step = await store.prisma.replicationStep.findFirst({
    where: {
      runId,
      phase: 'CANCELLED',
      rejectedAt: null,
      errorCode: { in: ['SOURCE_GONE', 'SOURCE_CHANGED'] satisfies ProblemCode[] },
    },
    orderBy: { id: 'asc' },
  });
  return step?.errorCode && step.errorMessage
    ? { code: parseProblemCode(step.errorCode), message: step.errorMessage }
    : undefined;
}

export function logPlan(
  { engine, cluster }: ReplicationRunContext,
  run: RunRow,
  { scan, specs }: { scan: ClusterPlan; specs: readonly PlannedStepSpec[] },
): void {
  const reasons: Record<string, number> = {};
  for (const { reason } of scan.plan.placements) {
    if (reason !== undefined) reasons[reason.code] = (reasons[reason.code] ?? 0) + 1;
  }
  for (const warning of scan.plan.warnings)
    engine.logger.warn({ runId: run.id, clusterId: cluster.id }, warning);
  const sizes = specs.flatMap((spec) =>
    spec.kind === 'REPLICA' || spec.kind === 'TRANSFER' ? Number(spec.bytes ?? 0) : [],
  );
  const copies = sizes.length;
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  const total = `${copies} ${copies === 1 ? 'copy' : 'copies'}, ${filesize(bytes, { standard: 'iec', round: 1 })}`;
  const removals = specs.filter(({ kind }) => kind === 'REMOVE').length + scan.plan.laterRemovals.length;
  const work = [
    copies > 0 && total,
    removals > 0 && `${removals} ${removals === 1 ? 'deletion' : 'deletions'}`,
  ].filter(Boolean);
  const summary =
    work.length === 0
      ? 'nothing to copy'
      : `${work.join(', and ')}. To pause, run: template-hub replicate pause ${cluster.id}`;
  engine.logger.info(
    { runId: run.id, clusterId: cluster.id, steps: specs.length, copies, bytes, removals, reasons },
    `Template replication planned: ${summary}`,
  );
}
