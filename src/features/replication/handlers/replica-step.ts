import {
  cloneStepPhases,
  cloneStepTraits,
  convertPhase,
  createRegisterPhase,
  createStorageMap,
  recordCreatedTemplate,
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
import { getNodeVersion } from '../../../proxmox/endpoints/nodes.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { ReplicationPolicy } from '../../placements/index.ts';
import {
  digestPrivileges,
  digestStorages,
  digestTemplate,
  formatBasis,
  hasBasisChanged,
  parseBasis,
} from '../plan/rejections.ts';
import type { PlanBasis, PlannedStep } from '../plan/types.ts';

const maxReadAttempts = 5;

/**
 * Describes a copy that Proxmox rejected, including the inputs it was planned from. The rejection is not
 * recorded if Proxmox or one of the copy's nodes is unreachable, or if the inputs have changed since planning,
 * because that may have caused the failure. Inputs that the account cannot read count as unchanged.
 */
async function describeRejection(context: StepContext, step: StepRow): Promise<RejectionRecord> {
  const rejectedAt = new Date(context.clock.now());
  if (step.basis === null) return { rejectedAt };
  const basis = parseBasis(step.basis);
  const current = await readCurrentBasis(context, step);
  if (current === undefined || hasBasisChanged(basis, current)) return {};
  return { rejectedAt, basis: formatBasis({ ...basis, rights: basis.rights ?? current.rights }) };
}

/** Reads fingerprints of a step's template, storages and privileges. Returns undefined on failure. */
async function readCurrentBasis(
  context: StepContext,
  step: StepRow,
): Promise<Partial<PlanBasis> | undefined> {
  const { client, clock, random, settings, signal } = context;
  for (let attempt = 1; attempt <= maxReadAttempts; attempt += 1) {
    try {
      const [template, storages, privileges] = await Promise.all([
        unlessForbidden(readTemplate(context, step)),
        unlessForbidden(readStorages(context, step)),
        unlessForbidden(readPrivileges(context, step)),
        // Proxmox reports a target that is down as an SSH error, and lists it as online for some more seconds.
        unlessForbidden(getNodeVersion(client, step.targetNode, { signal })),
      ]);
      return { template, storages, rights: privileges };
    } catch (error) {
      signal.throwIfAborted();
      if (!isProxmoxError(error)) throw error;
      if (error.code === 'NODE_UNREACHABLE') return undefined;
      await clock.sleep(computeBackoff(attempt, settings.backOff, random), signal);
    }
  }
  return undefined;
}

/** Awaits a request and returns undefined if it fails with a permanent Proxmox error. */
async function unlessForbidden<Result>(request: Promise<Result>): Promise<Result | undefined> {
  try {
    return await request;
  } catch (error) {
    if (isProxmoxError(error) && toFailure(error).action === 'give-up') return undefined;
    throw error;
  }
}

async function readTemplate({ client, signal }: StepContext, step: StepRow): Promise<string | undefined> {
  const { guestKind, sourceVmid, sourceNode, cloneSourceVmid, cloneSourceNode } = step;
  if (sourceNode === null || cloneSourceVmid === null || cloneSourceNode === null) return undefined;
  const kind = fromRowKind(guestKind);
  const [source, copy] = await Promise.all([
    getGuestConfig(client, { kind, vmid: sourceVmid, node: sourceNode }, { signal }),
    getGuestConfig(client, { kind, vmid: cloneSourceVmid, node: cloneSourceNode }, { signal }),
  ]);
  return digestTemplate([source.digest, copy.digest]);
}

async function readStorages({ client, signal }: StepContext, step: StepRow): Promise<string> {
  const storages = createStorageMap(observeStorages(await listClusterResources(client, { signal })));
  return digestStorages([step.cloneSourceNode ?? '', step.targetNode].flatMap((node) => storages.all(node)));
}

async function readPrivileges({ client, signal }: StepContext, step: StepRow): Promise<string> {
  return digestPrivileges(await getPermissions(client, { signal }), [
    step.sourceVmid,
    step.cloneSourceVmid ?? 0,
  ]);
}

/** Handles REPLICA steps, which copy a template to another node of the same cluster. */
export const replicaStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    ...cloneStepPhases,
    CONVERTING: convertPhase,
    REGISTERING: createRegisterPhase((database, step, current) =>
      recordCreatedTemplate(database, step, { now: current }),
    ),
  },
  describeRejection,
};

/** Converts a planned replica to a step spec for the job engine. */
export function toReplicaStepSpec(
  step: PlannedStep,
  policy: ReplicationPolicy,
  token: string,
): CloneStepSpec {
  const { clone, migrate, prepare, bandwidthLimit, storages } = step;
  return {
    kind: 'REPLICA',
    token,
    guestKind: toRowKind(step.guestKind),
    sourceVmid: step.sourceVmid,
    sourceNode: step.sourceNode,
    sourceGeneration: step.sourceGeneration,
    cloneSourceVmid: step.cloneSourceVmid,
    cloneSourceNode: step.cloneSourceNode,
    targetNode: step.targetNode,
    targetStorage: step.targetStorage,
    method: step.method,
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
      pool: step.pool,
      migrateStorage: migrate?.targetStorage,
      bandwidthLimit,
      detach: prepare.detach,
      remove: prepare.remove,
      set: step.tags && { tags: step.tags.join(';') },
      vmids: policy.vmidRange,
      storages,
      content: step.content,
      sources: step.sources,
    },
  };
}
