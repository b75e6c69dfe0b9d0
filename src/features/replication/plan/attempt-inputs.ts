/** Hashes the inputs of a copy, so that a change to them can end the wait after a failure. */
import { getStorageKey, type StorageMap } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ObservedStorage, TemplateDetails } from '../../../inventory/observation.ts';
import { digestSettings } from '../../../inventory/settings.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { digest } from '../../../lib/digest.ts';
import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import { listFreeSpace, type AttemptInputs, type ReplicationPolicy } from '../../placements/index.ts';
import type { ObservedPlanTemplate } from './evaluated-scan.ts';
import type { PlannedStep } from './types.ts';

export interface StepFacts {
  clusterId: string;
  step: Omit<PlannedStep, 'inputs'>;
  source: ObservedPlanTemplate;
  copy: ObservedPlanTemplate;
  policy: ReplicationPolicy;
  storages: StorageMap;
  facts?: ClusterFacts;
}

/** Hashes the inputs used to plan a step, so that later changes to those inputs can be detected. */
export function computeAttemptInputs({
  clusterId,
  step,
  source,
  copy,
  policy,
  storages,
  facts,
}: StepFacts): AttemptInputs {
  const { cloneSourceNode, targetNode } = step;
  const { storage, namePattern, vmidRange, bandwidthLimit, fullCloneOnly, overcommit } = policy;
  const nodeStorages = [cloneSourceNode, targetNode].flatMap((node) => storages.all(node));
  const used = nodeStorages.filter((storage) => step.storages.includes(getStorageKey(storage)));
  const { method, clone, migrate, cloneSourceVmid, storages: storageKeys } = step;
  // Inserting an ISO never fails a copy, so it is no reason to try one again.
  const prepare = { detach: step.prepare.detach, remove: step.prepare.remove };
  const vmidRule = facts?.vmidRule ? [facts.vmidRule] : [];
  return {
    template: digest([source, copy].map(({ observed }) => digestTemplate(observed.details))),
    policy: digest([storage, namePattern, vmidRange, bandwidthLimit, fullCloneOnly, overcommit, ...vmidRule]),
    storages: digestStorages(nodeStorages),
    rights: facts?.permissions && digestPrivileges(facts.permissions, [source.vmid, cloneSourceVmid]),
    method: digest([method, clone, migrate, prepare, cloneSourceVmid, cloneSourceNode, storageKeys]),
    rooms: listFreeSpace(clusterId, used),
  };
}

/**
 * Hashes a template's generation, settings and drives. Its name, notes and tags are left out, because Template Hub
 * changes them itself when a channel moves. Such a change must neither end the retry backoff of a failed copy nor
 * clear its warning.
 */
export function digestTemplate({ generation, settings, disks }: TemplateDetails): string {
  const drives = disks.map(({ drive, volume, hostDrive }) => `${drive} ${volume} ${hostDrive}`).toSorted();
  return digest([generation, digestSettings(settings), drives]);
}

/**
 * Hashes storage definitions. Pass the source node's storages, then the target node's, each sorted by name.
 */
function digestStorages(storages: readonly ObservedStorage[]): string {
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
