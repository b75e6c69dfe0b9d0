import { toRowKind } from '../../inventory/template-rows.ts';
import { getCluster, type EngineCluster } from '../../jobs/index.ts';
import { isInScope, toBlockerRow, type ReplicationPolicy } from '../placements/index.ts';
import { readPlanInput } from './plan-input.ts';
import { listPlanBlockers } from './plan/findings.ts';
import type { PlannedPlacement, PlanRequest } from './plan/types.ts';
import { describeRemovals, partitionPlannedRemovals } from './removals.ts';
import { resolveClusters } from './requests.ts';
import { scanAndPlan } from './run.ts';
import type { ClusterPlan, ReplicationRuntime } from './runtime.ts';
import type { PlanLine, PlanPreview, PolicyTrial, ReplicationRequest } from './types.ts';

/**
 * Scans the clusters and returns the plans for a request. Records the scans but queues no work.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`, `TEMPLATE_NOT_FOUND`, `NODE_NOT_FOUND`
 */
export async function previewPlan(
  engine: ReplicationRuntime,
  request: Omit<ReplicationRequest, 'trigger' | 'idempotencyKey'>,
): Promise<PlanPreview[]> {
  const { clusterId, ...scope } = request;
  const requested = clusterId === undefined ? [...engine.clusters.values()] : [getCluster(engine, clusterId)];
  const clusters = await resolveClusters(engine, { ...scope, clusters: requested });
  return Promise.all(
    clusters.map(async (cluster) =>
      toPreview(cluster, await scanAndPlan({ engine, cluster, request: scope }), scope),
    ),
  );
}

/** Scans a cluster, and plans it under a policy that is not stored. */
export async function previewPolicy(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  policy: ReplicationPolicy,
): Promise<{ plan: PlanPreview; trial: PolicyTrial }> {
  const options = { engine, cluster, request: {}, policy };
  const planned = await scanAndPlan(options);
  const { plan, observation } = planned;
  const { rows, templates } = await readPlanInput(options, { observation, policy });
  const blockers = listPlanBlockers(plan).map((blocker) =>
    toBlockerRow(
      blocker,
      templates.find(({ vmid }) => vmid === blocker.vmid),
      policy,
    ),
  );
  const replacedVmids = plan.laterRemovals.map(({ vmid }) => vmid);
  const trial = { clusterId: cluster.id, policy, rows, blockers, replacedVmids };
  return { plan: await toPreview(cluster, planned, {}), trial };
}

/** Converts a plan to a preview that includes only the requested placements. */
async function toPreview(
  { id: clusterId, client }: EngineCluster,
  { plan, observation }: ClusterPlan,
  request: PlanRequest,
): Promise<PlanPreview> {
  const { blocker, removals, laterRemovals } = plan;
  const error = blocker === undefined ? {} : { errorCode: blocker.code, errorMessage: blocker.message };
  const requested = plan.placements.filter(({ sourceVmid: vmid, node }) =>
    isInScope(request, { vmid, node }),
  );
  const lines = requested.map((placement) => toLine(placement, { plan, observation, clusterId }));
  const { remove, keep } = await partitionPlannedRemovals({ client }, [...removals, ...laterRemovals]);
  return {
    clusterId,
    lines: observation.reachable ? lines : [],
    ...describeRemovals({ remove, keep: [...keep, ...plan.deferredRemovals] }),
    warnings: [...plan.warnings, ...plan.notes],
    ...error,
  };
}

function toLine(
  placement: PlannedPlacement,
  { plan, observation, clusterId }: Pick<ClusterPlan, 'plan' | 'observation'> & { clusterId: string },
): PlanLine {
  const { sourceVmid, sourceName, node, status, vmid, method, reason, warnings = [] } = placement;
  const step = plan.steps.find(
    (candidate) => candidate.sourceVmid === sourceVmid && candidate.targetNode === node,
  );
  const source = observation.templates.find((template) => template.vmid === sourceVmid);
  return {
    clusterId,
    sourceVmid,
    sourceName,
    sourceNode: source?.node,
    guestKind: toRowKind(source?.kind ?? 'qemu'),
    targetNode: node,
    state: status,
    vmid,
    method,
    ...(step && {
      targetStorage: step.targetStorage,
      cloneSourceVmid: step.cloneSourceVmid,
      bytes: BigInt(step.bytes),
      spaceBytes: BigInt(step.expected.space),
      trafficBytes: BigInt(step.expected.traffic),
    }),
    reasonCode: reason?.code,
    reason: reason?.message,
    warnings,
  };
}
