import { toRowKind } from '../../inventory/template-rows.ts';
import { getCluster, type EngineCluster } from '../../jobs/index.ts';
import { isRequested } from './plan/placement-rules.ts';
import type { PlannedPlacement, PlannedStep, PlanRequest } from './plan/types.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { describeRemovals, partitionRemovals } from './removals.ts';
import { validateRequest } from './requests.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanAndPlan, type ClusterPlan } from './scan.ts';
import type { PlanPreview, PlanLine, ReplicationRequest } from './types.ts';

/**
 * What a request would do: surveys the clusters, writes what was seen, begins nothing.
 * @throws ReplicationError CLUSTER_NOT_FOUND, TEMPLATE_NOT_FOUND, NODE_NOT_FOUND
 * @param policy holds instead of the clusters' own.
 */
export async function previewPlan(
  engine: ReplicationRuntime,
  request: Omit<ReplicationRequest, 'trigger' | 'idempotencyKey'>,
  policy?: ReplicationPolicy,
): Promise<PlanPreview[]> {
  const { clusterId, ...scope } = request;
  const clusters = clusterId === undefined ? [...engine.clusters.values()] : [getCluster(engine, clusterId)];
  await validateRequest(engine, { ...scope, clusters });
  return Promise.all(
    clusters.map(async (cluster) =>
      toPreview(cluster, await scanAndPlan({ engine, cluster, request: scope, policy }), scope),
    ),
  );
}

/** Only of what was asked for. */
async function toPreview(
  { id: clusterId, client }: EngineCluster,
  { plan, observation }: ClusterPlan,
  request: PlanRequest,
): Promise<PlanPreview> {
  const { blocker, removals, laterRemovals } = plan;
  const error = blocker === undefined ? {} : { errorCode: blocker.code, errorMessage: blocker.message };
  const asked = plan.placements.filter(({ sourceVmid: vmid, node }) =>
    isRequested(request, { source: { vmid }, node }),
  );
  const lines = asked.map((placement) => toLine(placement, { plan, observation, clusterId }));
  const { remove, keep } = await partitionRemovals({ client }, [...removals, ...laterRemovals]);
  return {
    clusterId,
    lines: observation.reachable ? lines : [],
    ...describeRemovals({ remove, keep: [...keep, ...plan.deferredOriginals] }),
    remarks: plan.remarks,
    ...error,
  };
}

function toLine(
  placement: PlannedPlacement,
  { plan, observation, clusterId }: Pick<ClusterPlan, 'plan' | 'observation'> & { clusterId: string },
): PlanLine {
  const { sourceVmid, sourceName, node, status, vmid, way, reason, warnings = [] } = placement;
  const step = plan.steps.find((one) => one.sourceVmid === sourceVmid && one.targetNode === node);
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
    way,
    ...describeStep(step),
    reasonCode: reason?.code,
    reason: reason?.message,
    warnings,
  };
}

function describeStep(step: PlannedStep | undefined): Partial<PlanLine> {
  if (step === undefined) return {};
  return { targetStorage: step.targetStorage, copyVmid: step.copyVmid, bytes: BigInt(step.bytes) };
}
