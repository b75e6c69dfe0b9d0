import { getStorageKey, type ReasonCode, type StorageMap } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { digest } from '../../../lib/digest.ts';
import type { Reason } from '../../../lib/reason.ts';
import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import type { ReplicationPolicy } from '../../placements/index.ts';
import type { ObservedPlanTemplate } from './cluster-model.ts';
import { basisSchema, type PastRejection, type PlanBasis, type PlannedStep } from './types.ts';

export function formatBasis(basis: PlanBasis): string {
  return JSON.stringify(basis);
}

export function parseBasis(text: string): PlanBasis {
  return basisSchema.parse(JSON.parse(text));
}

/** The number of bytes that must be freed before a copy that ran out of space is retried. */
const significantFreedBytes = 2 ** 30;

/** Returns a blocker if Proxmox rejected this copy earlier and its planning inputs have not changed. */
export function findRejectionBlocker(
  rejection: PastRejection | undefined,
  { basis, bytes }: { basis: PlanBasis; bytes: number },
): Reason<ReasonCode> | undefined {
  if (rejection === undefined) return undefined;
  const before = parseBasis(rejection.basis);
  if (hasBasisChanged(before, basis)) return undefined;
  if (rejection.code === 'STORAGE_FULL' && hasFreedSpace(before, { basis, bytes })) return undefined;
  const { runId, message, sourceVmid, targetNode } = rejection;
  return {
    code: 'PREVIOUSLY_REJECTED',
    cause: rejection.cause,
    message: `${message.replace(/\.$/, '')} (run ${runId}). The copy will be retried when the template, policy, privileges or storages change. To retry now, run: template-hub replicate run --retry --vmid ${sourceVmid} --node ${targetNode}`,
  };
}

const basisParts = ['template', 'policy', 'storages', 'rights', 'method'] as const;

/**
 * Returns whether the planning inputs have changed. An input whose old or new value is unknown counts as
 * unchanged.
 */
export function hasBasisChanged(before: PlanBasis, now: Partial<PlanBasis>): boolean {
  return basisParts.some((part) => {
    const [previous, current] = [before[part], now[part]];
    return previous !== undefined && current !== undefined && previous !== current;
  });
}

function hasFreedSpace(
  { room: before }: PlanBasis,
  { basis, bytes }: { basis: PlanBasis; bytes: number },
): boolean {
  if (before === undefined || basis.room === undefined) return false;
  return basis.room - before >= Math.min(bytes, significantFreedBytes);
}

export interface BasisInput {
  step: Omit<PlannedStep, 'basis'>;
  source: ObservedPlanTemplate;
  copy: ObservedPlanTemplate;
  policy: ReplicationPolicy;
  storages: StorageMap;
  facts?: ClusterFacts;
}

/** Hashes the inputs used to plan a step, so that later changes to those inputs can be detected. */
export function computeBasis({ step, source, copy, policy, storages, facts }: BasisInput): PlanBasis {
  const { cloneSourceNode, targetNode } = step;
  const { storage, namePattern, vmidRange, bandwidthLimit, fullCloneOnly, overcommit } = policy;
  const nodeStorages = [cloneSourceNode, targetNode].flatMap((node) => storages.all(node));
  const freeBytes = nodeStorages
    .filter((storage) => step.storages.includes(getStorageKey(storage)))
    .flatMap(({ available }) => available ?? []);
  const { method, clone, migrate, prepare, cloneSourceVmid, storages: storageKeys } = step;
  return {
    template: digestTemplate([source.observed.details.digest, copy.observed.details.digest]),
    policy: digest([storage, namePattern, vmidRange, bandwidthLimit, fullCloneOnly, overcommit]),
    storages: digestStorages(nodeStorages),
    rights: facts?.permissions && digestPrivileges(facts.permissions, [source.vmid, cloneSourceVmid]),
    method: digest([method, clone, migrate, prepare, cloneSourceVmid, cloneSourceNode, storageKeys]),
    room: freeBytes.length === 0 ? undefined : Math.min(...freeBytes),
  };
}

/** Combines the configuration digests of the source template and the guest to clone into one hash. */
export function digestTemplate(configurations: readonly [source: string, copy: string]): string {
  return digest(configurations);
}

/**
 * Hashes storage definitions. Pass the source node's storages, then the target node's, each sorted by name.
 */
export function digestStorages(storages: readonly ObservedStorage[]): string {
  return digest(storages.map(({ node, name, type, shared, content }) => [node, name, type, shared, content]));
}

/** Hashes the account's privileges, ignoring those on guests other than `vmids`. */
export function digestPrivileges(permissions: Permissions, vmids: readonly number[]): string {
  const chosen = Object.entries(permissions)
    .filter(([path]) => {
      const vmid = /^\/vms\/(\d+)$/.exec(path)?.[1];
      return vmid === undefined || vmids.includes(Number(vmid));
    })
    .map(([path, granted]) => [path, Object.entries(granted).map(String).toSorted()] as const)
    .sort(([a], [b]) => compareStrings(a, b));
  return digest(chosen);
}
