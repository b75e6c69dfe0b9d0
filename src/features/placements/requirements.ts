/** Decides whether a node needs replicas of an original. Plans, lookups and removals all follow this rule. */
import type { Integrity } from '../../../prisma/types.ts';
import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Reason } from '../../domain/reason.ts';
import { areShared } from '../../inventory/shared-storage.ts';
import { latestChannel, type AliasDemand } from './aliases/alias.ts';
import { byNewestBuild } from './build-dates.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { findNodeExclusion, findTemplateExclusion } from './policy/selection.ts';
import { canReplaceReplica, countNeededReplicas } from './replica-classes.ts';
import type { ProfiledOriginal } from './same-names.ts';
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

/** An original or a class base template. */
export interface RequiredOriginal extends ProfiledOriginal, Pick<Assessed, 'integrityDetail'> {
  readonly isClassBase: boolean;
  /** The names of the storages that a clone of the template depends on (see `listCloneStorages`). */
  readonly storages: readonly string[];
  /** RETIRED if the template's version is retired and no channel points to it. REVOKED if the version is revoked. */
  readonly withdrawal?: 'RETIRED' | 'REVOKED';
  readonly demand?: AliasDemand;
}

interface StorageState {
  readonly name: string;
  readonly shared: boolean;
  readonly active: boolean;
}

export interface RequirementContext {
  readonly policy: ReplicationPolicy;
  readonly findStorage: (node: string, name: string) => StorageState | undefined;
  /** Whether a user has asked for a copy of an original, which the ON_DEMAND mode requires. */
  readonly isRequested: (vmid: number, node: string) => boolean;
  /** The VMIDs that a request names. */
  readonly requestedVmids?: readonly number[];
  /** Whether a node has a replica of an original, in any state, or a step is making one. */
  readonly hasReplica: (vmid: number, node: string) => boolean;
  /** Whether a node has a replica of an original that has yielded its name (see `shared-names.ts`). */
  readonly hasYielded: (vmid: number, node: string) => boolean;
  readonly isOnline: (node: string | null) => boolean;
  /** Whether a plan has found that an original cannot be copied to a node. */
  readonly isBlocked: (vmid: number, node: string) => boolean;
  /** The other originals that have the same name and can be used instead of this one (see `groupSameNames`). */
  readonly sameNames: readonly RequiredOriginal[];
  /** The start of the cluster's first scan, in epoch milliseconds. Undefined until that scan is recorded. */
  readonly firstScanAt?: number;
}

export interface Requirement {
  /** The number of current replicas that the node needs. The original serves its own node, unless it `hasStaleBase`. */
  readonly replicas: number;
  /** Why the node needs no replica. If this is set, `replicas` does not apply. */
  readonly exclusion: Reason | undefined;
  /** The VMID of the original with the same name that serves the node instead (`sameName: merge`). */
  readonly servedBy?: number;
  /** A shared storage that would make a replica unnecessary, if it were active on the node. */
  readonly inactiveStorage?: string;
}

/** Decides how many replicas of an original a node needs, or why it needs none. */
export function findRequirement(
  original: RequiredOriginal,
  node: string,
  context: RequirementContext,
): Requirement {
  const { policy, isRequested } = context;
  const serving = findServingOriginal(original, node, context);
  const other = serving === original ? undefined : serving;
  const shared = findSharedStorages(original, node, context);
  const inactiveStorage = shared?.find(({ active }) => !active)?.name;
  const exclusion =
    findSelectionExclusion(original, node, policy) ??
    (other && describeSameName(other)) ??
    (policy.mode === 'ON_DEMAND'
      ? findTemplateExclusion(policy, original, isRequested(original.vmid, node))
      : undefined) ??
    (shared && inactiveStorage === undefined ? describeSharedStorage(original, node) : undefined) ??
    (context.hasReplica(original.vmid, node)
      ? undefined
      : findDisplacement(original, context.requestedVmids));
  const hasOriginal = original.node === node && !original.hasStaleBase;
  const replicas = countNeededReplicas({ hasOriginal, demand: original.demand });
  return { replicas, exclusion, servedBy: other?.vmid, inactiveStorage };
}

/** Returns the reason why an original is not meant for a node at all. */
function findSelectionExclusion(
  original: RequiredOriginal,
  node: string,
  policy: ReplicationPolicy,
): Requirement['exclusion'] {
  return (
    findIntegrityExclusion(original) ??
    findNodeExclusion(policy, node) ??
    (original.isClassBase ? describeUnneededBase(original.vmid, node) : undefined) ??
    findTemplateExclusion(policy, original, true) ??
    findVersionExclusion(original)
  );
}

/** Returns the reason why an untrusted or unverified template is not copied. */
export function findIntegrityExclusion({ vmid, integrity, integrityDetail }: Assessed): Reason | undefined {
  if (integrity !== 'UNTRUSTED' && integrity !== 'UNVERIFIED') return undefined;
  const code = integrity === 'UNTRUSTED' ? 'SOURCE_UNTRUSTED' : 'SOURCE_NOT_VERIFIED';
  return { code, message: `Template ${vmid} is not copied. ${integrityDetail}` };
}

export function describeUnneededBase(vmid: number, node: string): Reason {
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
 * Returns the version ID of `latest` if that version supersedes `versionId`. A version is superseded if no channel
 * points to it and `latest` points to a version that was recorded later. A superseded version is still copied where
 * possible, but a run is not reported as blocked because of it.
 */
export function findSupersedingVersion(
  versionId: number,
  { channels, dormant }: SnapshotFamily,
): number | undefined {
  const latest = channels.find(({ name }) => name === latestChannel)?.versionId ?? 0;
  const isUnused = channels.every((channel) => channel.versionId !== versionId);
  return !dormant && versionId < latest && isUnused ? latest : undefined;
}

/** Returns the ID of the version that `latest` points to, if it was recorded before the given one. */
export function findPrecedingVersion(versionId: number, { channels }: SnapshotFamily): number | undefined {
  const latest = channels.find(({ name }) => name === latestChannel)?.versionId ?? versionId;
  return latest < versionId ? latest : undefined;
}

/** Returns a reason to skip a node that can already reach the template on shared storage. */
function describeSharedStorage(original: RequiredOriginal, node: string): Reason {
  const message = `Template ${original.vmid} is available to node ${node} on shared storage and needs no replica (sharedStorage: skip)`;
  return { code: 'SHARED_STORAGE', message };
}

/**
 * Returns the template's storages if all of them are shared with the node and the policy sets `sharedStorage:
 * skip`, unless an alias needs a replica there or the template `hasStaleBase`.
 */
function findSharedStorages(
  original: RequiredOriginal,
  node: string,
  { policy, findStorage }: RequirementContext,
): readonly StorageState[] | undefined {
  const { ownNode, everyNode } = original.demand ?? {};
  if (policy.sharedStorage !== 'skip' || everyNode || original.hasStaleBase) return undefined;
  if (ownNode && (node === original.node || findNodeExclusion(policy, original.node ?? node)))
    return undefined;
  const find = (name: string) => findStorage(node, name);
  return areShared(original.storages, find)
    ? original.storages.flatMap((name) => find(name) ?? [])
    : undefined;
}

/** Returns the reason why a displaced original gets no further copies, unless a request names it. */
export function findDisplacement(
  { vmid, standing }: Pick<ProfiledOriginal, 'vmid' | 'standing'>,
  requestedVmids: readonly number[] = [],
): Reason | undefined {
  if (standing !== 'DISPLACED' || requestedVmids.includes(vmid)) return undefined;
  const message = `Another template has taken the name of ${vmid}, so it is copied only if you request it by its VMID`;
  return { code: 'SAME_NAME', message };
}

/**
 * Returns the original whose image a node uses: `original`, or an original merged with it. Templates that the node
 * already has are preferred, so that a new manual copy or an outage does not cause a duplicate replica.
 */
function findServingOriginal(
  original: RequiredOriginal,
  node: string,
  context: RequirementContext,
): ProfiledOriginal | undefined {
  const { policy, sameNames, hasReplica, hasYielded } = context;
  if (policy.sameName !== 'merge' || sameNames.length === 0) return original;
  const equivalents = [original, ...sameNames]
    .filter(({ withdrawal }) => !withdrawal)
    .sort(bySourcePreference);
  const selected = equivalents.filter((item) => !findSelectionExclusion(item, node, policy));
  const onNode = [original, ...equivalents].filter((item) => item.node === node);
  const copied = selected.filter(
    (source) =>
      hasReplica(source.vmid, node) && !onNode.some((item) => canReplaceReplica(item, source, policy)),
  );
  const [present] = [...copied.filter(({ vmid }) => !hasYielded(vmid, node)), ...onNode, ...copied];
  return present ?? chooseSource(selected, node, context);
}

/** Ranks the originals whose images a node may already have. Restored backups rank lower, because they may be old. */
function bySourcePreference(a: RequiredOriginal, b: RequiredOriginal): number {
  const isRestored = ({ profile }: RequiredOriginal) => Number(profile.history === 'RESTORED');
  return byVersionFirst(a, b) || isRestored(a) - isRestored(b) || a.vmid - b.vmid;
}

/** Sorts family versions first, because they must be copied anyway. */
function byVersionFirst(a: RequiredOriginal, b: RequiredOriginal): number {
  return Number(!a.versionId) - Number(!b.versionId);
}

/** Chooses the source for a node among merged originals, preferring the newest that is shared with it or not blocked. */
function chooseSource(equivalents: readonly RequiredOriginal[], node: string, context: RequirementContext) {
  const { policy, isRequested, isOnline, isBlocked } = context;
  const byDate = byNewestBuild(context.firstScanAt);
  const wanted = equivalents
    .filter(({ vmid }) => policy.mode !== 'ON_DEMAND' || isRequested(vmid, node))
    .sort((a, b) => byVersionFirst(a, b) || byDate(a, b));
  const shared = wanted.filter((item) => findSharedStorages(item, node, context));
  const sources = shared.length > 0 ? shared : wanted;
  const online = sources.filter((item) => isOnline(item.node));
  const copyable = shared.length > 0 ? undefined : online.find(({ vmid }) => !isBlocked(vmid, node));
  return copyable ?? online[0] ?? sources[0];
}

/** Explains that another original makes a replica or link copy unnecessary. */
export function describeSameName({ vmid, node }: Located): Reason {
  const message = `No copy is needed because template ${vmid} on node ${node} has the same name and is used instead (sameName: merge)`;
  return { code: 'SAME_NAME', message };
}

/** Explains why a copy that was edited by hand is left alone. */
export function describeModifiedCopy({ vmid, integrityDetail }: Assessed): Reason {
  return {
    code: 'COPY_MODIFIED',
    message: `Its copy ${vmid} cannot be cloned and will not be overwritten. ${integrityDetail}. Undo the edits with "template-hub template discard-edits", or accept them with "template-hub template adopt"`,
  };
}

export const outdatedKept: Reason = {
  code: 'OUTDATED_KEPT',
  message: 'The outdated replica is not replaced because the policy is configured with "outdated: keep"',
};

const derivableCodes: ReadonlySet<ProblemCode> = new Set([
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

/**
 * Returns whether `evaluateCluster` can derive a reason from the database alone. The planner stores such a
 * reason as a blocker only for a replica that `isBeyondUpdate`.
 */
export function isDerivable({ code }: Pick<Reason, 'code'>): boolean {
  return derivableCodes.has(code);
}
