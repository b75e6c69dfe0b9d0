import { findBlocker, type PlannedUpdate, type ReasonCode, type WarningCode } from '../../../guests/index.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import type { Reason } from '../../../lib/reason.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';
import { type SelectableTemplate, findNodeExclusion, findTemplateExclusion } from '../policy/selection.ts';
import {
  formatPlacementKey,
  isOnline,
  isSameBuild,
  type ClusterModel,
  type PlanContext,
  type PlanTemplate,
} from './cluster-model.ts';
import {
  describeModifiedCopy,
  findRepeatedDiskLoss,
  listRepairWarnings,
  needsRepair,
  permitsUpdate,
  planReplicaUpdate,
} from './drift.ts';
import { listSubstitutes } from './sources.ts';
import type { PlanInput, PlannedPlacement, PlanRequest } from './types.ts';

/** A template that must be copied to a node. `outdated` is the replica that the copy would replace. */
export interface CopyCandidate {
  source: PlanTemplate;
  node: string;
  outdated?: PlanTemplate;
}

/** The status of a placement and, if a copy is needed, the details for planning that copy. */
export interface PlacementEvaluation {
  placement: PlannedPlacement;
  candidate?: CopyCandidate;
  update?: PlannedUpdate;
}

/** Decides whether a node needs a replica of a template. Storage and free space are checked later. */
export function evaluatePlacement(
  { source, node }: { source: PlanTemplate; node: ClusterModel['nodes'][number] },
  { input, model }: PlanContext,
): PlacementEvaluation {
  const isOwnNode = source.node === node.name;
  const { count = 1, ownNode = 0 } = input.aliases?.get(source.vmid) ?? {};
  const all = model.replicas.get(formatPlacementKey(source.vmid, node.name)) ?? [];
  const current = all.filter(
    (replica) => isCurrentReplica(replica, source) && replica.integrity !== 'MODIFIED',
  );
  const present = isOwnNode ? source : current[0];
  const isComplete =
    current.length >= (isOwnNode ? ownNode : count) ||
    findPlacementReasons({ source, node }, { input, model }).exclusion !== undefined;
  const common = { sourceVmid: source.vmid, sourceName: source.name, node: node.name };
  if (present && isComplete) return { placement: { ...common, status: 'PRESENT', vmid: present.vmid } };

  const base = { ...common, ...(current.length > 0 && { isAdditional: true }) };
  const replicas = all.filter((replica) => !current.includes(replica));
  const sameBuild = replicas.filter((replica) => isSameBuild(replica, source));
  const modified = sameBuild.find(({ integrity }) => integrity === 'MODIFIED');
  if (modified)
    return {
      placement: { ...base, status: 'BLOCKED', vmid: modified.vmid, reason: describeModifiedCopy(modified) },
    };

  const outdated = sameBuild[0] ?? replicas[0];
  const running = model.running.get(formatPlacementKey(source.vmid, node.name));
  if (running) return { placement: { ...base, status: 'IN_PROGRESS', vmid: running.vmid ?? outdated?.vmid } };

  const { exclusion, blocker } = findPlacementReasons({ source, node }, { input, model });
  const reason = exclusion ?? blocker ?? findRepeatedDiskLoss(sameBuild);
  if (!outdated) {
    if (reason) return { placement: { ...base, status: exclusion ? 'EXCLUDED' : 'BLOCKED', reason } };
    return { placement: { ...base, status: 'PLANNED' }, candidate: { source, node: node.name } };
  }
  const placement: PlannedPlacement = { ...base, status: 'OUTDATED', vmid: outdated.vmid };
  return evaluateOutdated({ source, node: node.name, outdated }, { placement, reason }, { input, model });
}

/** Decides whether a replica that is not current is updated in place, replaced or kept. */
function evaluateOutdated(
  candidate: Required<CopyCandidate>,
  { placement, reason }: { placement: PlannedPlacement; reason: Reason<ReasonCode> | undefined },
  { input, model }: PlanContext,
): PlacementEvaluation {
  const { source, outdated } = candidate;
  const mayUpdate =
    isSameBuild(outdated, source) && permitsUpdate(reason) && isRequested(input.request, candidate);
  const update = mayUpdate ? planReplicaUpdate(outdated, source, { input, model }) : undefined;
  if (update)
    return { placement: { ...placement, method: 'UPDATE', warnings: listRepairWarnings(outdated) }, update };
  if (reason) return { placement: { ...placement, reason } };
  if (input.policy.outdated === 'replace' || outdated.integrity === 'DISK_MISSING')
    return { placement, candidate };
  const message =
    'The outdated replica is not replaced because the policy is configured with "outdated: keep"';
  return { placement: { ...placement, reason: { code: 'OUTDATED_KEPT', message } } };
}

/** Finds why a template is not copied: an exclusion in the policy or a problem in the cluster. */
function findPlacementReasons(
  { source, node }: { source: PlanTemplate; node: ClusterModel['nodes'][number] },
  { input, model }: PlanContext,
) {
  const pair = { source, node: node.name };
  const { policy } = input;
  // Replacing a replica requires a comparison with the source, so only first copies can do without it.
  const hasSubstitute =
    !model.replicas.has(formatPlacementKey(source.vmid, node.name)) &&
    listSubstitutes(source, { input, model }).length > 0;
  return {
    exclusion:
      findIntegrityExclusion(source) ??
      findExclusion(pair, input) ??
      findSharedStorageExclusion(pair, { input, model }) ??
      findSameNameExclusion({ ...pair, policy, others: model.listSameNames(source) }),
    blocker:
      findBlocker(model, { node: node.name, purpose: 'copy' }) ??
      (hasSubstitute ? undefined : findSourceBlocker(source, model)) ??
      findSharedStorageBlocker(pair, { input, model }),
  };
}

/** Returns whether a replica needs neither a replacement nor an update. */
export function isCurrentReplica(replica: PlanTemplate, source: PlanTemplate): boolean {
  return isSameBuild(replica, source) && !needsRepair(replica);
}

/** Returns the reason a source should not be replicated to a node, if any. */
function findExclusion(
  { source, node }: CopyCandidate,
  { policy, request, retired, revoked }: PlanInput,
): Reason<ReasonCode> | undefined {
  const nodeExclusion = findNodeExclusion(policy, node);
  if (nodeExclusion) return nodeExclusion;
  if (source.lineage.role === 'class-base') {
    const message = `No class requires base template ${source.vmid} on node ${node}`;
    return { code: 'NOT_REQUIRED_BY_CLASS', message };
  }
  if (retired?.has(source.vmid)) {
    const message = `Template ${source.vmid} belongs to a retired version and is no longer replicated`;
    return { code: 'VERSION_RETIRED', message };
  }
  if (revoked?.has(source.vmid)) {
    const message = `Template ${source.vmid} belongs to a revoked version and is no longer replicated`;
    return { code: 'VERSION_REVOKED', message };
  }
  const requested = request !== undefined && isRequested(request, { source, node });
  return findTemplateExclusion(policy, toSelectable(source), requested);
}

/**
 * Lists the VMIDs of replicas that the policy excludes by template, node or shared storage. Omits replicas
 * whose original is not verified to exist, because they may be its last copies.
 */
export function listExcludedReplicas({ input, model }: PlanContext): number[] {
  const isExcluded = (source: PlanTemplate, node: string) =>
    findNodeExclusion(input.policy, node) ??
    findTemplateExclusion(input.policy, toSelectable(source), true) ??
    findSharedStorageExclusion({ source, node }, { input, model });
  return model.sources
    .filter(({ observed, integrity }) => observed && integrity === 'VERIFIED')
    .flatMap((source) =>
      model.nodes
        .filter(({ name }) => isExcluded(source, name))
        .flatMap(({ name }) => model.replicas.get(formatPlacementKey(source.vmid, name)) ?? []),
    )
    .map(({ vmid }) => vmid);
}

/**
 * Returns the properties that selection rules match. If the scan could not read the template, uses its last
 * known tags and pool.
 */
function toSelectable({ vmid, name, observed, row }: PlanTemplate): SelectableTemplate {
  if (observed) return { vmid, name, tags: observed.tags, pool: observed.pool };
  return { vmid, name, tags: row?.tags ? row.tags.split(';') : [], pool: row?.pool ?? undefined };
}

/** Returns the reason why an untrusted or unverified template is not copied. */
export function findIntegrityExclusion({
  vmid,
  integrity,
  integrityDetail,
}: PlanTemplate): Reason<ReasonCode> | undefined {
  if (integrity !== 'UNTRUSTED' && integrity !== 'UNVERIFIED') return undefined;
  const code = integrity === 'UNTRUSTED' ? 'SOURCE_UNTRUSTED' : 'SOURCE_NOT_VERIFIED';
  return { code, message: `Template ${vmid} is not copied. ${integrityDetail}` };
}

/** Returns whether a request includes a template and node pair. Always true if there is no request. */
export function isRequested(
  request: PlanRequest | undefined,
  { source, node }: { source: Pick<PlanTemplate, 'vmid'>; node: string },
): boolean {
  const { vmids, nodes, places } = request ?? {};
  return (
    (vmids === undefined || vmids.includes(source.vmid)) &&
    (nodes === undefined || nodes.includes(node)) &&
    (places === undefined ||
      places.some((placement) => placement.vmid === source.vmid && placement.node === node))
  );
}

/** Returns the reason a source cannot currently be copied to any node, if there is one. */
export function findSourceBlocker(source: PlanTemplate, model: ClusterModel): Reason<ReasonCode> | undefined {
  if (!source.observed || !isOnline(model, source.node)) {
    const message = `The scan could not read template ${source.vmid} on node ${source.node ?? 'unknown'}`;
    return { code: 'SOURCE_UNAVAILABLE', message };
  }
  if (source.integrity !== 'VERIFIED') {
    const message = `Template ${source.vmid} cannot be copied until it is repaired. ${source.integrityDetail}`;
    return { code: 'SOURCE_NOT_VERIFIED', message };
  }
  const lock = source.observed.lock ?? source.observed.details.lock;
  if (lock === undefined) return undefined;
  return {
    code: 'SOURCE_LOCKED',
    message: `Template ${source.vmid} is locked (${lock}); a later run will retry`,
  };
}

/** Returns a reason to skip a node that can already reach the template on shared storage. */
function findSharedStorageExclusion(
  pair: CopyCandidate,
  context: PlanContext,
): Reason<ReasonCode> | undefined {
  const storages = findSharedStorages(pair, context);
  if (storages === undefined || storages.some(({ active }) => !active)) return undefined;
  const { source, node } = pair;
  const message = `Template ${source.vmid} is available to node ${node} on shared storage and needs no replica (sharedStorage: skip)`;
  return { code: 'SHARED_STORAGE', message };
}

/**
 * Blocks a copy while shared storage is inactive, for example after a reboot, so that a temporary outage does
 * not create an unnecessary replica.
 */
function findSharedStorageBlocker(pair: CopyCandidate, context: PlanContext): Reason<ReasonCode> | undefined {
  const inactive = findSharedStorages(pair, context)?.find(({ active }) => !active);
  if (inactive === undefined) return undefined;
  const message = `Shared storage ${inactive.name} is currently inactive on node ${pair.node}`;
  return { code: 'STORAGE_UNAVAILABLE', message };
}

/**
 * Returns the template's storages if all of them are shared with the node and the policy sets `sharedStorage:
 * skip`, unless an alias needs a replica there.
 */
function findSharedStorages(
  { source, node }: CopyCandidate,
  { input: { policy, aliases }, model }: PlanContext,
): readonly ObservedStorage[] | undefined {
  const { ownNode, everyNode } = aliases?.get(source.vmid) ?? {};
  const isHolder = node === source.node || findNodeExclusion(policy, source.node ?? node) !== undefined;
  if (everyNode || (ownNode && isHolder)) return undefined;
  const disks = source.observed?.details.disks ?? [];
  const names = disks.flatMap(({ storage, cdrom, unused }) => (cdrom || unused ? [] : (storage ?? [])));
  const storages = names.flatMap((name) => model.storages.find(node, name) ?? []);
  const isShared = storages.length === names.length && storages.every(({ shared }) => shared);
  return policy.sharedStorage === 'skip' && names.length > 0 && isShared ? storages : undefined;
}

interface SameNameInput {
  source: PlanTemplate;
  node: string;
  others: readonly PlanTemplate[];
  policy: Pick<ReplicationPolicy, 'sameName'>;
}

/** Returns a reason to skip a replica if `sameName: merge` treats its original as a duplicate. */
function findSameNameExclusion({
  source,
  node,
  others,
  policy,
}: SameNameInput): Reason<ReasonCode> | undefined {
  if (policy.sameName !== 'merge') return undefined;
  const onNode = others.find((other) => other.node === node);
  if (onNode) {
    const message = `No replica is needed because template ${onNode.vmid} on node ${node} has the same name and is treated as the same template (sameName: merge)`;
    return { code: 'SAME_NAME', message };
  }
  const first = others.find(({ vmid }) => vmid < source.vmid);
  if (first === undefined) return undefined;
  const message = `This template is skipped because template ${first.vmid} has the same name and is replicated instead (sameName: merge)`;
  return { code: 'SAME_NAME', message };
}

/** Warns that originals with the same name are replicated separately, which is rarely intended. */
export function listSameNameWarnings({
  source,
  others,
}: Pick<SameNameInput, 'source' | 'others'>): Reason<WarningCode>[] {
  if (others.length === 0) return [];
  const named = others.map(({ vmid, node }) => `${vmid} on ${node}`).join(', ');
  const message = `Several templates are named ${source.name} (${source.vmid} on ${source.node}, ${named}), and each is replicated separately. If they are copies of the same template, set sameName: merge in the policy`;
  return [{ code: 'SAME_NAME', message }];
}
