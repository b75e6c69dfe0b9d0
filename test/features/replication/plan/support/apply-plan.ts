import type { Plan, PlannedStep } from '../../../../../src/features/replication/plan/types.ts';
import type {
  ClusterObservation,
  ObservedStorage,
  ObservedTemplate,
} from '../../../../../src/inventory/observation.ts';

/**
 * Returns the observation after a plan has been executed. Removals free no space, so copies that did not fit
 * before remain blocked.
 */
export function applyPlan(observation: ClusterObservation, plan: Plan): ClusterObservation {
  const first = Math.max(1000, ...observation.templates.map(({ vmid }) => vmid)) + 1;
  const removed = new Set([
    ...plan.removals.map(({ vmid }) => vmid),
    ...plan.steps.flatMap(({ replacesVmid }) => replacesVmid ?? []),
  ]);
  const created = plan.steps.map((step, index) => buildReplica(step, { vmid: first + index, observation }));
  const retained = observation.templates.filter(({ vmid }) => !removed.has(vmid));
  const storages = plan.steps.reduce(takeSpace, observation.storages);
  return { ...observation, storages, templates: [...retained, ...created] };
}

function takeSpace(storages: ObservedStorage[], step: PlannedStep): ObservedStorage[] {
  return storages.map((storage) => {
    const written = step.storages.includes(storage.shared ? storage.name : `${storage.node}/${storage.name}`);
    const here = storage.shared || storage.node === step.targetNode;
    const { available } = storage;
    return written && here && available !== undefined
      ? { ...storage, available: available - step.bytes }
      : storage;
  });
}

function buildReplica(
  step: PlannedStep,
  { vmid, observation }: { vmid: number; observation: ClusterObservation },
): ObservedTemplate {
  const copy = observation.templates.find((template) => template.vmid === step.cloneSourceVmid);
  if (!copy?.details) throw new Error(`Step copies ${step.cloneSourceVmid}, which was not seen`);
  const disks = copy.details.disks.map((disk) => ({ ...disk, storage: step.targetStorage ?? disk.storage }));
  const marker = {
    kind: 'replica' as const,
    vmid,
    source: step.sourceVmid,
    generation: step.sourceGeneration,
    classId: step.classId,
    token: `t${vmid}`,
  };
  const details = { ...copy.details, disks, marker, generation: vmid.toString(16).padStart(16, '0') };
  return { ...copy, vmid, name: step.name, node: step.targetNode, details };
}
