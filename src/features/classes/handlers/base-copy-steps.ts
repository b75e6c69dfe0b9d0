/** What a class adds to the REPLICA steps that copy its registered bases. */
import { createRegisterPhase, requireVmid } from '../../../guests/index.ts';
import { listDifferingDigests } from '../../../inventory/inheritance/comparison.ts';
import { readInheritedValues } from '../../../inventory/inheritance/reading.ts';
import { listDifferences, readSettings } from '../../../inventory/settings.ts';
import { fromRowKind } from '../../../inventory/template-rows.ts';
import {
  finalPhases,
  StepFailure,
  type PhaseHandler,
  type StepContext,
  type StepHandler,
  type StepRow,
} from '../../../jobs/index.ts';
import { getGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import type { Database } from '../../../store/database.ts';
import { readDeployableBases } from '../bases.ts';
import { recordClassBase } from './guest-records.ts';

type ReplicaHandler = StepHandler & { phases: Record<'PLANNED' | 'REGISTERING', PhaseHandler> };

/** Makes the next scan of a cluster read a template again, and start soon. */
type Rescan = (clusterId: string, vmid: number) => void;

/** Extends the handler of REPLICA steps. It stays the same for the steps without a class. */
export function withBaseCopies({ phases, ...traits }: ReplicaHandler, rescan: Rescan): StepHandler {
  return {
    ...traits,
    phases: {
      ...phases,
      PLANNED: async (context, step) => {
        await assertStillNeeded(context.store.prisma, step);
        return phases.PLANNED(context, step);
      },
      REGISTERING: (context, step) =>
        step.classId === null ? phases.REGISTERING(context, step) : registerCopy(context, step, rescan),
    },
  };
}

/**
 * A registration, its retry and an automatic run can each have a step for the same copy. The first to start makes it.
 *
 * @throws {StepFailure} `CANCELLED`
 */
async function assertStillNeeded(database: Database, step: StepRow): Promise<void> {
  const { clusterId, classId, kind, sourceVmid, sourceGeneration, targetNode, replacesVmid } = step;
  if (classId === null) return;
  const sameCopy = { clusterId, classId, kind, sourceVmid, sourceGeneration, targetNode };
  const started = await database.replicationStep.count({
    where: { ...sameCopy, phase: { notIn: [...finalPhases, 'PLANNED', 'ROLLING_BACK'] } },
  });
  const hasCopy = (await readDeployableBases(database, { id: classId, clusterId }))
    .filter(({ isBaseCopy, vmid }) => isBaseCopy && vmid !== replacesVmid)
    .some((copy) => copy.sourceVmid === sourceVmid && copy.node === targetNode);
  if (started === 0 && !hasCopy) return;
  const message = `Node ${targetNode} gets its copy of template ${sourceVmid} from another run.`;
  throw new StepFailure('replan', { code: 'CANCELLED', message });
}

/**
 * Records a finished copy, as outdated if its base was edited meanwhile. A portal that is waiting for the copy would
 * otherwise clone it before the next scan can compare the two.
 */
async function registerCopy(context: StepContext, step: StepRow, rescan: Rescan): Promise<StepRow> {
  const keys = await readChangedSettings(context, step);
  // A scan that still had the base's earlier settings would put the copy back in service.
  if (keys.length > 0) rescan(step.clusterId, step.sourceVmid);
  const register = createRegisterPhase(async (database, finished, now) => {
    await recordClassBase(database, finished, now);
    if (keys.length === 0) return;
    const integrityDetail = `These settings were changed on the base during the copy: ${keys.join(', ')}`;
    await database.template.updateMany({
      where: { clusterId: step.clusterId, vmid: requireVmid(step), isBaseCopy: true },
      data: { integrity: 'OUTDATED', integrityDetail },
    });
  });
  return register(context, step);
}

/** Lists the keys in which a step's copy differs from its base. If either cannot be read, a later scan decides. */
async function readChangedSettings({ client, signal }: StepContext, step: StepRow): Promise<string[]> {
  const { sourceNode, sourceVmid, targetNode } = step;
  if (sourceNode === null) return [];
  const kind = fromRowKind(step.guestKind);
  const read = async (node: string, vmid: number) => {
    const address = { kind, node, vmid };
    const config = await ignoreProxmoxError(getGuestConfig(client, address, { signal }));
    return (
      config && { ...config, inherited: await readInheritedValues({ client, signal }, { address, config }) }
    );
  };
  const [base, copy] = await Promise.all([read(sourceNode, sourceVmid), read(targetNode, requireVmid(step))]);
  if (!base || !copy) return [];
  const compared = { settings: readSettings(copy.options), description: copy.description ?? '' };
  return [
    ...listDifferences(compared, readSettings(base.options)),
    ...listDifferingDigests(copy.inherited, base.inherited),
  ];
}
