/** Plans the copies of one class base for its registration, which waits neither for a pause nor for a backoff. */
import { toRemoveStepSpec, type StepSpec } from '../../guests/index.ts';
import { getCluster } from '../../jobs/index.ts';
import { createToken } from '../../lib/token.ts';
import { readPolicy } from './effective-policy.ts';
import { createStepToken, toReplicaStepSpec } from './handlers/replica-step.ts';
import type { BaseRegistration } from './plan/types.ts';
import { partitionPlannedRemovals } from './removals.ts';
import { scanAndPlan } from './run.ts';
import type { ReplicationRuntime } from './runtime.ts';
import type { BasePlan } from './types.ts';

/** See `Replicator.planBase`. */
export async function planBase(
  engine: ReplicationRuntime,
  clusterId: string,
  registration: BaseRegistration,
): Promise<BasePlan> {
  const { random } = engine;
  const cluster = getCluster(engine, clusterId);
  const policy = { ...(await readPolicy(engine, clusterId)), paused: false };
  const request = { vmids: [registration.vmid], retry: true };
  const { plan, observation } = await scanAndPlan({
    engine,
    cluster,
    request,
    policy,
    registration,
  });
  // Had the base lost its role since the registration, the plan would make public replicas of it.
  const isOfClass = ({ classId }: { classId?: number }) => classId === registration.order.classId;
  const copies = plan.steps.filter(isOfClass);
  const copySpecs = copies.map((step) => toReplicaStepSpec(step, createStepToken(step, random)));
  const selected = [...plan.removals, ...plan.laterRemovals].filter(isOfClass);
  const { remove, keep } = await partitionPlannedRemovals(cluster, selected);
  const steps: StepSpec[] = [
    ...copySpecs,
    ...plan.updates.filter(isOfClass).map((update) => ({ ...update, token: createToken(random) })),
    ...remove.map((removal) => {
      const after = copySpecs.flatMap(({ targetNode, token }) => (targetNode === removal.node ? token : []));
      return toRemoveStepSpec(removal, createToken(random), { after });
    }),
  ];
  const placements = plan.placements.filter(({ sourceVmid }) => sourceVmid === registration.vmid);
  const usedVmids = new Set(observation.guests.map(({ vmid }) => vmid));
  return { blocker: plan.blocker, placements, copies, remove, keep, steps, usedVmids };
}
