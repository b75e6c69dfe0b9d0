import {
  allocatePhase,
  clonePhase,
  cloneStepTraits,
  configurePhase,
  convertPhase,
  createRegisterPhase,
  createStorageMap,
  migratePhase,
  recordCreatedTemplate,
  rollbackPhase,
  type CloneStepSpec,
} from '../../../guests/index.ts';
import { observeStorages } from '../../../inventory/scan/nodes.ts';
import { fromRowKind, toRowKind } from '../../../inventory/template-rows.ts';
import {
  toFailure,
  type RejectionRecord,
  type StepContext,
  type StepHandler,
  type StepRow,
} from '../../../jobs/index.ts';
import { computeBackoff } from '../../../lib/backoff.ts';
import { getPermissions } from '../../../proxmox/endpoints/access.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import {
  digestPrivileges,
  digestStorages,
  digestTemplate,
  formatBasis,
  hasBasisChanged,
  parseBasis,
} from '../plan/rejections.ts';
import type { PlanBasis, PlannedStep } from '../plan/types.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';

/** Tries of reading what a copy was planned from. */
const maxReadAttempts = 5;

/**
 * A refusal is remembered with what the copy was planned from, as far as that is still so: where somebody has changed it
 * meanwhile, it may come back, and is no reason then. What was not known of it is read now. What we may not read has not
 * changed, as far as we know; where Proxmox does not answer nothing is remembered.
 */
async function describeRejection(context: StepContext, step: StepRow): Promise<RejectionRecord> {
  const refusedAt = new Date(context.clock.now());
  if (step.basis === null) return { refusedAt };
  const basis = parseBasis(step.basis);
  const now = await readCurrentBasis(context, step);
  if (now === undefined || hasBasisChanged(basis, now)) return {};
  return { refusedAt, basis: formatBasis({ ...basis, rights: basis.rights ?? now.rights }) };
}

/** What the copy was planned from, as it is now; undefined when Proxmox does not tell, however often it is asked. */
async function readCurrentBasis(
  context: StepContext,
  step: StepRow,
): Promise<Partial<PlanBasis> | undefined> {
  const { clock, random, settings, signal } = context;
  for (let tries = 1; tries <= maxReadAttempts; tries += 1) {
    try {
      const [template, storages, rights] = await Promise.all([
        unlessForbidden(readTemplate(context, step)),
        unlessForbidden(readStorages(context, step)),
        unlessForbidden(readPrivileges(context, step)),
      ]);
      return { template, storages, rights };
    } catch (error) {
      signal.throwIfAborted();
      if (!isProxmoxError(error)) throw error;
      await clock.sleep(computeBackoff(tries, settings.backOff, random), signal);
    }
  }
  return undefined;
}

/** An answer, or undefined where there will be none, however often it is asked for. */
async function unlessForbidden<Answer>(asked: Promise<Answer>): Promise<Answer | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (isProxmoxError(error) && toFailure(error).action === 'give-up') return undefined;
    throw error;
  }
}

async function readTemplate({ client, signal }: StepContext, step: StepRow): Promise<string | undefined> {
  const { guestKind, sourceVmid, sourceNode, copyVmid, copyNode } = step;
  if (sourceNode === null || copyVmid === null || copyNode === null) return undefined;
  const kind = fromRowKind(guestKind);
  const [source, copy] = await Promise.all([
    getGuestConfig(client, { kind, vmid: sourceVmid, node: sourceNode }, { signal }),
    getGuestConfig(client, { kind, vmid: copyVmid, node: copyNode }, { signal }),
  ]);
  return digestTemplate([source.digest, copy.digest]);
}

async function readStorages({ client, signal }: StepContext, step: StepRow): Promise<string> {
  const storages = createStorageMap(observeStorages(await listClusterResources(client, { signal })));
  return digestStorages([step.copyNode ?? '', step.targetNode].flatMap((node) => storages.all(node)));
}

async function readPrivileges({ client, signal }: StepContext, step: StepRow): Promise<string> {
  return digestPrivileges(await getPermissions(client, { signal }), [step.sourceVmid, step.copyVmid ?? 0]);
}

/** REPLICA: copies a template to another node of its cluster. */
export const replicaStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    PLANNED: allocatePhase,
    CLONING: clonePhase,
    PREPARING: configurePhase,
    MIGRATING: migratePhase,
    CONVERTING: convertPhase,
    REGISTERING: createRegisterPhase((database, step, now) => recordCreatedTemplate(database, step, { now })),
    TAKING_BACK: rollbackPhase,
  },
  describeRejection,
};

/** A planned replica as an order to the step machine. */
export function toReplicaStepSpec(
  step: PlannedStep,
  policy: ReplicationPolicy,
  token: string,
): CloneStepSpec {
  const { guestKind, way, sourceVmid, sourceNode, sourceGeneration, copyVmid, copyNode, targetNode } = step;
  const { clone, migrate, prepare, bandwidthLimit, storages } = step;
  return {
    kind: 'REPLICA',
    token,
    guestKind: toRowKind(guestKind),
    sourceVmid,
    sourceNode,
    sourceGeneration,
    copyVmid,
    copyNode,
    targetNode,
    targetStorage: step.targetStorage,
    way,
    name: step.name,
    classId: step.classId,
    replacesVmid: step.replacesVmid,
    bytes: BigInt(step.bytes),
    basis: formatBasis(step.basis),
    recipe: {
      full: true,
      cloneTarget: clone.target !== undefined,
      cloneStorage: clone.storage,
      cloneFormat: clone.format,
      pool: policy.pool,
      migrateStorage: migrate?.targetStorage,
      bandwidthLimit,
      detach: prepare.detach,
      remove: prepare.remove,
      vmids: policy.vmidRange,
      storages,
    },
  };
}
