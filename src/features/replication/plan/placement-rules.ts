import type { ProblemCode } from '../../../domain/problem-codes.ts';
import type { Reason } from '../../../domain/reason.ts';
import { createSpaceLedger, findBlocker } from '../../../guests/index.ts';
import { getProxmoxName, hasYieldedName } from '../../../inventory/assigned-name.ts';
import { isExposed } from '../../../inventory/exposure.ts';
import { listCloneStorages, readCloneStorages } from '../../../inventory/shared-storage.ts';
import {
  canReplaceReplica,
  classifyReplicas,
  describeModifiedCopy,
  describeSeparateBuilds,
  findBaseRequirement,
  findRequirement,
  findSeparateBuilds,
  findSharedStorages,
  groupMergedOriginals,
  isUpToDate,
  outdatedKept,
  permitsUpdate,
  type RequiredOriginal,
} from '../../placements/index.ts';
import {
  formatPlacementKey,
  isOnline,
  isSameBuild,
  type ClusterModel,
  type PlanContext,
  type PlanTemplate,
} from './cluster-model.ts';
import { findRepeatedDiskLoss, planReplicaUpdate, type UpdateDraft } from './drift.ts';
import { listCopies, listSubstitutes } from './sources.ts';
import { draftStep } from './step-draft.ts';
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
  update?: UpdateDraft;
}

/** Decides whether a node needs a replica of a template. Storage and free space are checked later. */
export function evaluatePlacement(
  { source, node }: { source: PlanTemplate; node: ClusterModel['nodes'][number] },
  { input, model }: PlanContext,
): PlacementEvaluation {
  const isOwnNode = source.node === node.name;
  const pair = { source, node: node.name };
  const classes = classifyNodeReplicas(pair, { input, model });
  const current = [...classes.current, ...classes.surplus];
  const present = isOwnNode && !source.row?.hasStaleBase ? source : current[0];
  const { replicas: needed, exclusion } = findNodeRequirement(pair, { input, model });
  const isComplete = current.length >= needed || exclusion !== undefined;
  const common = { sourceVmid: source.vmid, sourceName: getProxmoxName(source), node: node.name };
  if (present && isComplete) return { placement: { ...common, status: 'PRESENT', vmid: present.vmid } };

  const base = { ...common, ...(current.length > 0 && { isAdditional: true }) };
  const replicas = [...classes.outdated, ...classes.replaced];
  const sameBuild = replicas.filter((replica) => isSameBuild(replica, source));
  const modified = sameBuild.find(({ integrity }) => integrity === 'MODIFIED');
  if (modified)
    return {
      placement: { ...base, status: 'BLOCKED', vmid: modified.vmid, reason: describeModifiedCopy(modified) },
    };

  const outdated = sameBuild[0] ?? replicas[0];
  const running = model.running.get(formatPlacementKey(source.vmid, node.name));
  if (running) return { placement: { ...base, status: 'IN_PROGRESS', vmid: running.vmid ?? outdated?.vmid } };

  const reason = exclusion ?? findCopyBlocker(pair, { input, model }) ?? findRepeatedDiskLoss(sameBuild);
  if (!outdated) {
    if (reason) return { placement: { ...base, status: exclusion ? 'EXCLUDED' : 'BLOCKED', reason } };
    return { placement: { ...base, status: 'WAITING' }, candidate: { source, node: node.name } };
  }
  const placement: PlannedPlacement = { ...base, status: 'OUTDATED', vmid: outdated.vmid };
  return evaluateOutdated({ source, node: node.name, outdated }, { placement, reason }, { input, model });
}

/** Decides whether a replica that is not current is updated in place, replaced or kept. */
function evaluateOutdated(
  candidate: Required<CopyCandidate>,
  { placement, reason }: { placement: PlannedPlacement; reason: Reason | undefined },
  { input, model }: PlanContext,
): PlacementEvaluation {
  const { source, outdated } = candidate;
  const mayUpdate =
    isSameBuild(outdated, source) && permitsUpdate(reason) && isRequested(input.request, candidate);
  const update = mayUpdate ? planReplicaUpdate(outdated, source, { input, model }) : undefined;
  const mayReplace =
    !reason &&
    (input.policy.outdated === 'replace' || outdated.integrity === 'DISK_MISSING' || isExposed(outdated));
  if (mayReplace) return { placement, candidate, update };
  if (update) return { placement, update };
  return { placement: { ...placement, reason: reason ?? outdatedKept } };
}

/** Describes a template for the requirement rule, from the scan or, failing that, from the database. */
function toRequiredOriginal(source: PlanTemplate, input: PlanInput): RequiredOriginal {
  const { vmid, observed, row, lineage } = source;
  const disks = observed?.details.disks ?? [];
  return {
    ...source,
    isClassBase: lineage.role === 'class-base',
    hasStaleBase: row?.hasStaleBase,
    storages: observed ? listCloneStorages(disks) : readCloneStorages(row),
    withdrawal: input.retired.has(vmid) ? 'RETIRED' : input.revoked.has(vmid) ? 'REVOKED' : undefined,
    demand: input.aliases.get(vmid),
  };
}

/** Applies the requirement rule of originals, or that of a class base with a standing order. */
function findNodeRequirement(pair: CopyCandidate, { input, model }: PlanContext) {
  const [source, node, context] = toRequirementInput(pair, { input, model });
  if (model.classId === undefined) return findRequirement(source, node, context);
  const currentCopies = [...model.replicas.values()]
    .flat()
    .filter((copy) => isUpToDate(withState(copy, pair.source)))
    .sort((a, b) => a.vmid - b.vmid)
    .map((copy) => toRequiredOriginal(copy, input));
  return findBaseRequirement(source, node, {
    ...context,
    nodes: model.nodes.map(({ name }) => name),
    currentCopies,
  });
}

function withState(replica: PlanTemplate, source: PlanTemplate) {
  return { ...replica, state: isSameBuild(replica, source) ? 'PRESENT' : 'OUTDATED' } as const;
}

function toRequirementInput(
  { source, node }: CopyCandidate,
  { input, model }: PlanContext,
): Parameters<typeof findRequirement> {
  return [
    toRequiredOriginal(source, input),
    node,
    {
      policy: input.policy,
      firstScanAt: input.firstScanAt,
      findStorage: model.storages.find,
      isRequested: (vmid, target) =>
        input.request !== undefined && isRequested(input.request, { source: { vmid }, node: target }),
      hasReplica: (vmid, target) =>
        [model.replicas, model.running].some((map) => map.has(formatPlacementKey(vmid, target))),
      hasYielded: (vmid, target) =>
        model.replicas
          .get(formatPlacementKey(vmid, target))
          ?.some(({ name }) => hasYieldedName(name, source.name)) ?? false,
      requestedVmids: input.request?.vmids ?? input.request?.places?.map(({ vmid }) => vmid),
      isOnline: (name) => isOnline(model, name),
      canCopy: (vmid, target) => canCopy(vmid, target, { input, model }),
      sameNames: model.listSameNames(source).map((other) => toRequiredOriginal(other, input)),
    },
  ];
}

/** Returns whether a copy has a readable source, a route and enough space, regardless of other copies. */
function canCopy(vmid: number, target: string, { input, model }: PlanContext): boolean {
  const { policy, observation } = input;
  const source = model.sources.find((item) => item.vmid === vmid);
  if (!source || findSourceBlocker(source, model)) return false;
  const copies = listCopies(source, { input, model });
  const draft = copies[0] && draftStep({ source, reference: copies[0], copies, target, policy, model });
  if (!draft || 'reason' in draft) return false;
  return !('reason' in createSpaceLedger(observation.storages, policy).reserve(draft.route));
}

/** Finds a problem in the cluster that prevents a required copy. */
function findCopyBlocker(pair: CopyCandidate, { input, model }: PlanContext): Reason | undefined {
  const { source, node } = pair;
  // While the source's node is offline, a replica can be cloned instead, but only for a node that has no replica
  // yet. Replacing an existing replica requires a comparison with the source itself.
  const hasSubstitute =
    !model.replicas.has(formatPlacementKey(source.vmid, node)) &&
    listSubstitutes(source, { input, model }).length > 0;
  return (
    findBlocker(model, { node, purpose: 'copy' }) ??
    (hasSubstitute ? undefined : findSourceBlocker(source, model)) ??
    findSharedStorageBlocker(pair, { input, model })
  );
}

/** Applies `classifyReplicas` to the observed replicas of a template on a node. */
export function classifyNodeReplicas({ source, node }: CopyCandidate, context: PlanContext) {
  const { input, model } = context;
  const replicas = (model.replicas.get(formatPlacementKey(source.vmid, node)) ?? []).map((replica) =>
    withState(replica, source),
  );
  const requirement = replicas.length > 0 ? findNodeRequirement({ source, node }, context) : undefined;
  const isServing = ({ vmid }: PlanTemplate) => vmid === requirement?.servedBy;
  return classifyReplicas(replicas, {
    isServedByCopy: source.standing === 'CURRENT' && model.listSameNames(source).some(isServing),
    reachesSharedOriginal: requirement?.exclusion?.code === 'SHARED_STORAGE',
    integrity: source.integrity,
    hasOriginal: listReplacingOriginals({ source, node }, context).length > 0,
    demand: input.aliases.get(source.vmid),
    aliasHolders: input.aliasHolders,
  });
}

/** Lists the originals on a node that make the replicas of `source` unnecessary (see `canReplaceReplica`). */
export function listReplacingOriginals({ source, node }: CopyCandidate, { input, model }: PlanContext) {
  const merged = input.policy.sameName === 'merge' ? model.listSameNames(source) : [];
  return [source, ...merged].filter(
    (other) =>
      other.node === node && canReplaceReplica(toRequiredOriginal(other, input), source, input.policy),
  );
}

/**
 * The exclusions that come from the policy. Exclusions because of a version or a class are not listed, because
 * families and classes remove their own copies.
 */
const policyExclusions = new Set<ProblemCode | undefined>([
  'EXCLUDED_NODE',
  'EXCLUDED_TEMPLATE',
  'NOT_SELECTED',
  'SHARED_STORAGE',
  'SAME_NAME',
]);

/**
 * Lists the VMIDs of replicas that the policy would not make, even on request. Omits replicas whose original is not
 * verified to exist, because they may be its last copies.
 */
export function listExcludedReplicas({ input, model }: PlanContext, sources = model.sources): number[] {
  const requested = { input: { ...input, request: {} }, model };
  // A merged original that is not newer displaces no replica by itself, but its node would not get a new one.
  const hasMergedOriginal = (source: PlanTemplate, node: string) =>
    input.policy.sameName === 'merge' && model.listSameNames(source).some((other) => other.node === node);
  const isExcluded = (source: PlanTemplate, node: string) =>
    (source.node !== node && hasMergedOriginal(source, node)) ||
    policyExclusions.has(findRequirement(...toRequirementInput({ source, node }, requested)).exclusion?.code);
  return sources
    .filter(({ observed, integrity }) => observed && integrity === 'VERIFIED')
    .flatMap((source) =>
      model.nodes
        .filter(({ name }) => isExcluded(source, name))
        .flatMap(({ name }) => model.replicas.get(formatPlacementKey(source.vmid, name)) ?? []),
    )
    .map(({ vmid }) => vmid);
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

/** The reason reported for work that an automatic run leaves for a later run (see `PlanInput.postponed`). */
export const postponedReason: Reason = {
  code: 'NOT_REQUESTED',
  message: 'The template has just changed, or its copy was cancelled, so a later run copies it',
};

/** Returns the reason a source cannot currently be copied to any node, if there is one. */
export function findSourceBlocker(source: PlanTemplate, model: ClusterModel): Reason | undefined {
  if (source.isChanging) return postponedReason;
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
  if (source.observed.isLockTemporary) {
    const message = `Template ${source.vmid} is locked by a task (${lock}). It can be copied when that task has ended`;
    return { code: 'SOURCE_LOCKED', message, cause: { type: 'task' } };
  }
  // The unlock command appears only in the message, with its condition. It is not offered as a ready-made remedy,
  // because it must not be run during a backup.
  const unlock = `${source.observed.kind === 'qemu' ? 'qm' : 'pct'} unlock ${source.vmid}`;
  return {
    code: 'SOURCE_LOCKED',
    message: `Template ${source.vmid} is locked (${lock}); a later run will retry. If no backup or other task is using it, run "${unlock}" on node ${source.node}`,
  };
}

/**
 * Blocks a copy while shared storage is inactive, for example after a reboot, so that a temporary outage does
 * not create an unnecessary replica.
 */
function findSharedStorageBlocker(pair: CopyCandidate, context: PlanContext): Reason | undefined {
  const inactive = findSharedStorages(...toRequirementInput(pair, context))?.find(({ active }) => !active);
  if (inactive === undefined) return undefined;
  const message = `Shared storage ${inactive.name} is currently inactive on node ${pair.node}`;
  const cause = { type: 'inactive-storage', storage: inactive.name, node: pair.node } as const;
  return { code: 'STORAGE_UNAVAILABLE', message, cause };
}

/**
 * Returns one note for each group of originals that `sameName: merge` treats as one template. The note lists the
 * originals and any surplus replicas of them.
 */
export function listSameNameNotes({ input, model }: PlanContext): string[] {
  if (input.policy.sameName !== 'merge') return [];
  const merged = model.sources.filter((source) => model.listSameNames(source).length > 0);
  return groupMergedOriginals(merged).flatMap((members) => {
    const [first] = members;
    if (!first) return [];
    const group = [first, ...model.listSameNames(first)];
    const places = group.map(({ vmid, node }) => `${vmid} on ${node}`).join(', ');
    const dated = members.filter(({ vmid }) => !input.undated?.has(vmid));
    const builds = findSeparateBuilds(dated, input.firstScanAt);
    const advice = builds
      ? `${describeSeparateBuilds(builds)}. If they are equal, acknowledge the warning in "template-hub status"`
      : 'If they are unrelated, rename them or set sameName: separate in the policy';
    const note = `The templates named ${first.name} (${places}) count as one, so only a node without that name gets a replica. ${advice}.`;
    const surplus = listExcludedReplicas({ input, model }, group).sort((a, b) => a - b);
    if (surplus.length === 0) return note;
    return `${note} Their surplus replicas (${surplus.join(', ')}) count as excluded, and "template-hub replicate remove" can remove them.`;
  });
}

/** Warns that originals with the same name are replicated separately, which is rarely intended. */
export function listSameNameWarnings({
  source,
  others,
}: {
  source: PlanTemplate;
  others: readonly PlanTemplate[];
}): Reason[] {
  if (others.length === 0) return [];
  const named = others.map(({ vmid, node }) => `${vmid} on ${node}`).join(', ');
  const message = `Several templates are named ${source.name} (${source.vmid} on ${source.node}, ${named}), and each is replicated separately. If they are copies of the same template, set sameName: merge in the policy`;
  return [{ code: 'SAME_NAME', message }];
}
