/** Presents each class base with a standing order to the planner, as the only original under a policy of its own. */
import { chooseCopyNamePattern, getBasePolicy } from '../../placements/index.ts';
import { formatPlacementKey, indexRunningSteps, type PlanContext } from './cluster-model.ts';
import { withoutFamilies, type BaseRegistration, type PlanInput } from './types.ts';

/** Returns a context for each base with a standing order, sorted by VMID. Its `replicas` are the base's copies. */
export function listBaseContexts({ input, model }: PlanContext): PlanContext[] {
  const { observation, rows, baseOrders, reservedNames, revoked } = input;
  if (!baseOrders?.size) return [];
  const takenNames = new Set([
    ...rows.flatMap((row) => (row.isClassTemplate ? [] : row.name)),
    ...reservedNames,
  ]);
  const { storages } = observation;
  return model.sources.flatMap((source) => {
    const { vmid, name, node, kind = 'qemu', lineage, row } = source;
    const order =
      lineage.role === 'class-base' && row?.replicate ? baseOrders.get(row.classId ?? 0) : undefined;
    if (!order) return [];
    const policy = {
      ...getBasePolicy(input.policy, order, { kind, storages }),
      namePattern: chooseCopyNamePattern({ vmid, name, node: node ?? '' }, takenNames),
    };
    const copies = model.baseCopies
      .filter((copy) => copy.lineage.baseCopy?.baseVmid === vmid)
      .map((copy) => ({ ...copy, lineage: { ...copy.lineage, sourceReused: false } }));
    return {
      input: { ...input, ...withoutFamilies, revoked, yieldingNodes: undefined, policy },
      model: {
        ...model,
        classId: order.classId,
        sources: [{ ...source, standing: undefined }],
        listSameNames: () => [],
        replicas: Map.groupBy(copies, (copy) => formatPlacementKey(vmid, copy.node)),
        // A step without the class was planned before the registration, and is going to be cancelled.
        running: indexRunningSteps(input.running.filter(({ classId }) => classId === order.classId)),
      },
    };
  });
}

/** Returns the input as it would be after a registration, which a dry run does not record. */
export function assumeRegistered(input: PlanInput, { vmid, order }: BaseRegistration): PlanInput {
  const { observation, rows, baseOrders = [] } = input;
  const columns = { isClassTemplate: true, replicate: true, classId: order.classId, sourceClusterId: null };
  const templates = observation.templates.map((template) => {
    const { details } = template;
    if (template.vmid !== vmid || !details) return template;
    return { ...template, details: { ...details, marker: undefined }, proof: { evidence: 'row' } as const };
  });
  return {
    ...input,
    observation: { ...observation, templates },
    rows: rows.map((row) => (row.vmid === vmid ? { ...row, ...columns } : row)),
    baseOrders: new Map([...baseOrders, [order.classId, order]]),
  };
}
