import { createHash } from 'node:crypto';
import { z } from 'zod';
import { getStorageKey, type Reason, type StorageMap } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import { compareStrings } from '../../../lib/compare.ts';
import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';
import type { ObservedPlanTemplate } from './cluster-model.ts';
import type { PastRejection, PlanBasis, PlannedStep } from './types.ts';

const basisSchema = z.object({
  template: z.string(),
  policy: z.string(),
  storages: z.string(),
  rights: z.string().optional(),
  way: z.string(),
  room: z.number().optional(),
});

export function formatBasis(basis: PlanBasis): string {
  return JSON.stringify(basis);
}

export function parseBasis(text: string): PlanBasis {
  return basisSchema.parse(JSON.parse(text));
}

/** Room that somebody has made on a full storage; less comes and goes by itself. */
const significantFreedBytes = 2 ** 30;

/** Why a copy is not tried again: it was refused, and nothing that matters has changed since. Pure. */
export function findRejectionBlocker(
  refusal: PastRejection | undefined,
  { basis, bytes }: { basis: PlanBasis; bytes: number },
): Reason | undefined {
  if (refusal === undefined) return undefined;
  const before = parseBasis(refusal.basis);
  if (hasBasisChanged(before, basis)) return undefined;
  if (refusal.code === 'STORAGE_FULL' && hasFreedSpace(before, { basis, bytes })) return undefined;
  const { runId, message, sourceVmid, targetNode } = refusal;
  return {
    code: 'REFUSED_BEFORE',
    message: `${message.replace(/\.$/, '')} (run ${runId}). It is not copied again until the template, the policy, rights or storages change, or somebody asks: hub replicate run --retry --vmid ${sourceVmid} --node ${targetNode}`,
  };
}

const basisParts = ['template', 'policy', 'storages', 'rights', 'way'] as const;

/** What is not known now, or was not then, has not changed. */
export function hasBasisChanged(before: PlanBasis, now: Partial<PlanBasis>): boolean {
  return basisParts.some((part) => {
    const [then, today] = [before[part], now[part]];
    return then !== undefined && today !== undefined && then !== today;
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

/** Pure. */
export function computeBasis({ step, source, copy, policy, storages, facts }: BasisInput): PlanBasis {
  const { copyNode, targetNode } = step;
  const { storage, namePattern, vmidRange, bandwidthLimit, fullCloneOnly, overcommit } = policy;
  const around = [copyNode, targetNode].flatMap((node) => storages.all(node));
  const room = around
    .filter((storage) => step.storages.includes(getStorageKey(storage)))
    .flatMap(({ available }) => available ?? []);
  const { way, clone, migrate, prepare, copyVmid, storages: written } = step;
  return {
    template: digestTemplate([source.seen.details.digest, copy.seen.details.digest]),
    policy: digest([storage, namePattern, vmidRange, bandwidthLimit, fullCloneOnly, overcommit]),
    storages: digestStorages(around),
    rights: facts?.permissions && digestPrivileges(facts.permissions, [source.vmid, copyVmid]),
    way: digest([way, clone, migrate, prepare, copyVmid, copyNode, written]),
    room: room.length === 0 ? undefined : Math.min(...room),
  };
}

/** The configurations of the template and of the guest whose bytes are copied. */
export function digestTemplate(configurations: readonly [source: string, copy: string]): string {
  return digest(configurations);
}

/** Storages of the node that is copied from, then of the one that is copied to, each by name. */
export function digestStorages(storages: readonly ObservedStorage[]): string {
  return digest(storages.map(({ node, name, type, shared, content }) => [node, name, type, shared, content]));
}

/** Our rights; other guests come and go with rights of their own. */
export function digestPrivileges(permissions: Permissions, vmids: readonly number[]): string {
  const chosen = Object.entries(permissions)
    .filter(([path]) => {
      const vmid = /^\/vms\/(\d+)$/.exec(path)?.[1];
      return vmid === undefined || vmids.includes(Number(vmid));
    })
    .map(([path, held]) => [path, Object.entries(held).map(String).toSorted()] as const)
    .sort(([a], [b]) => compareStrings(a, b));
  return digest(chosen);
}

function digest(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
}
