/** The one rule that decides whether a node needs replicas of an original. The planner and the evaluation both call it. */
import type { Integrity } from '../../../prisma/generated/sqlite/enums.ts';
import type { ReasonCode } from '../../guests/index.ts';
import type { Reason } from '../../lib/reason.ts';
import { latestChannel, type AliasDemand } from './aliases.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { findNodeExclusion, findTemplateExclusion, type SelectableTemplate } from './policy/selection.ts';
import type { SnapshotFamily } from './snapshot.ts';

interface Located {
  readonly vmid: number;
  readonly node: string | null;
}

interface Assessed {
  readonly vmid: number;
  readonly integrity: Integrity;
  readonly integrityDetail?: string | null;
}

/** An original or a class base template, from a scan or from the database. */
export interface RequiredOriginal extends Omit<SelectableTemplate, 'vmid'>, Located, Assessed {
  readonly isClassBase: boolean;
  /** The names of the storages that hold its disks. */
  readonly storages: readonly string[];
  /** Set if its version is retired and has no channel, or is revoked. */
  readonly withdrawal?: 'RETIRED' | 'REVOKED';
  readonly demand?: AliasDemand;
  /** The result of `groupSameNames`. */
  readonly sameNames: readonly Located[];
}

interface StorageState {
  readonly name: string;
  readonly shared: boolean;
  readonly active: boolean;
}

export interface RequirementContext {
  readonly policy: ReplicationPolicy;
  readonly findStorage: (node: string, name: string) => StorageState | undefined;
  /** Whether a user has asked for this copy, which the ON_DEMAND mode requires. */
  readonly isRequested?: boolean;
}

export interface Requirement {
  /** The number of current replicas that the node needs. The original itself serves its own node. */
  readonly replicas: number;
  /** Why the node needs no replica, whatever `replicas` says. */
  readonly exclusion: Reason<ReasonCode> | undefined;
}

/** Decides what a node must have of an original. */
export function findRequirement(
  original: RequiredOriginal,
  node: string,
  context: RequirementContext,
): Requirement {
  const { policy, isRequested = false } = context;
  const { count = 1, ownNode = 0 } = original.demand ?? {};
  const exclusion =
    findIntegrityExclusion(original) ??
    findNodeExclusion(policy, node) ??
    findClassExclusion(original, node) ??
    findTemplateExclusion(policy, original, true) ??
    findVersionExclusion(original) ??
    (isRequested || policy.mode !== 'ON_DEMAND'
      ? undefined
      : findTemplateExclusion(policy, original, false)) ??
    findSharedStorageExclusion(original, node, context) ??
    (policy.sameName === 'merge' ? findSameNameExclusion(original, node) : undefined);
  return { replicas: original.node === node ? ownNode : Math.max(1, count), exclusion };
}

/** Returns the reason why an untrusted or unverified template is not copied. */
export function findIntegrityExclusion({
  vmid,
  integrity,
  integrityDetail,
}: Assessed): Reason<ReasonCode> | undefined {
  if (integrity !== 'UNTRUSTED' && integrity !== 'UNVERIFIED') return undefined;
  const code = integrity === 'UNTRUSTED' ? 'SOURCE_UNTRUSTED' : 'SOURCE_NOT_VERIFIED';
  return { code, message: `Template ${vmid} is not copied. ${integrityDetail}` };
}

function findClassExclusion({ vmid, isClassBase }: RequiredOriginal, node: string): Requirement['exclusion'] {
  if (!isClassBase) return undefined;
  return {
    code: 'NOT_REQUIRED_BY_CLASS',
    message: `No class requires base template ${vmid} on node ${node}`,
  };
}

/** Returns the reason why a retired or revoked version is not copied. */
export function findVersionExclusion({
  vmid,
  withdrawal,
}: Pick<RequiredOriginal, 'vmid' | 'withdrawal'>): Requirement['exclusion'] {
  if (!withdrawal) return undefined;
  const message = `Template ${vmid} belongs to a ${withdrawal.toLowerCase()} version and is no longer replicated`;
  return { code: `VERSION_${withdrawal}`, message };
}

/**
 * Returns the ID of the version that supersedes another: no channel points to the old one, and `latest` has moved on
 * to one that was recorded later. A superseded version is still copied where possible, but blocks no run.
 */
export function findSuccessor(versionId: number, { channels, dormant }: SnapshotFamily): number | undefined {
  const latest = channels.find(({ name }) => name === latestChannel)?.versionId ?? 0;
  const isUnused = channels.every((channel) => channel.versionId !== versionId);
  return !dormant && versionId < latest && isUnused ? latest : undefined;
}

/** Returns a reason to skip a node that can already reach the template on shared storage. */
function findSharedStorageExclusion(
  original: RequiredOriginal,
  node: string,
  context: RequirementContext,
): Requirement['exclusion'] {
  if (!findSharedStorages(original, node, context)?.every(({ active }) => active)) return undefined;
  const message = `Template ${original.vmid} is available to node ${node} on shared storage and needs no replica (sharedStorage: skip)`;
  return { code: 'SHARED_STORAGE', message };
}

/**
 * Returns the template's storages if all of them are shared with the node and the policy sets `sharedStorage:
 * skip`, unless an alias needs a replica there.
 */
export function findSharedStorages(
  original: RequiredOriginal,
  node: string,
  { policy, findStorage }: RequirementContext,
): readonly StorageState[] | undefined {
  const { ownNode, everyNode } = original.demand ?? {};
  if (policy.sharedStorage !== 'skip' || original.storages.length === 0 || everyNode) return undefined;
  if (ownNode && (node === original.node || findNodeExclusion(policy, original.node ?? node)))
    return undefined;
  const storages = original.storages.flatMap((name) => findStorage(node, name) ?? []);
  const isShared = storages.length === original.storages.length && storages.every(({ shared }) => shared);
  return isShared ? storages : undefined;
}

/** Returns a reason to skip a replica if `sameName: merge` treats its original as a duplicate. */
function findSameNameExclusion(original: RequiredOriginal, node: string): Requirement['exclusion'] {
  const onNode = original.sameNames.find((other) => other.node === node);
  if (onNode) {
    const message = `No replica is needed because template ${onNode.vmid} on node ${node} has the same name and is treated as the same template (sameName: merge)`;
    return { code: 'SAME_NAME', message };
  }
  const first = original.sameNames.find(({ vmid }) => vmid < original.vmid);
  if (first === undefined) return undefined;
  const message = `This template is skipped because template ${first.vmid} has the same name and is replicated instead (sameName: merge)`;
  return { code: 'SAME_NAME', message };
}

/**
 * Returns a function that lists the verified originals with the same kind and name on other nodes. They may be manual
 * copies of one template, but are treated as such only if the policy sets `sameName: merge`.
 *
 * @param originals - Sorted by VMID, without class base templates.
 */
export function groupSameNames<Item extends Located & Assessed & { name: string; kind?: string }>(
  originals: readonly Item[],
): (original: Item) => readonly Item[] {
  const verified = originals.filter(({ integrity, kind }) => integrity === 'VERIFIED' && kind !== undefined);
  const groups = Map.groupBy(verified, ({ name, kind }) => `${kind} ${name}`);
  return (original) => {
    const group = groups.get(`${original.kind} ${original.name}`) ?? [];
    return group.includes(original) ? group.filter((other) => other.node !== original.node) : [];
  };
}

/** Explains why a copy that was edited by hand is left alone. */
export function describeModifiedCopy({ vmid, integrityDetail }: Assessed): Reason<ReasonCode> {
  return {
    code: 'COPY_MODIFIED',
    message: `Template copy ${vmid} is excluded from lookups and will not be overwritten. ${integrityDetail}. Undo the edits with "template-hub template restore", or accept them with "template-hub template adopt"`,
  };
}

export const outdatedKept: Reason<ReasonCode> = {
  code: 'OUTDATED_KEPT',
  message: 'The outdated replica is not replaced because the policy is configured with "outdated: keep"',
};

const derivableCodes: ReadonlySet<string> = new Set<ReasonCode>([
  'SOURCE_UNTRUSTED',
  'EXCLUDED_NODE',
  'NOT_REQUIRED_BY_CLASS',
  'EXCLUDED_TEMPLATE',
  'NOT_SELECTED',
  'VERSION_RETIRED',
  'VERSION_REVOKED',
  'ON_DEMAND',
  'SHARED_STORAGE',
  'SAME_NAME',
  'COPY_MODIFIED',
  'OUTDATED_KEPT',
  'NODE_OFFLINE',
  'NODE_UNKNOWN',
]);

/** Returns whether the evaluation finds a plan's reason by itself, so that the reason must not be stored. */
export function isDerivable({ code }: Reason): boolean {
  return derivableCodes.has(code);
}
