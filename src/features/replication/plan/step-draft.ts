import type { Reason } from '../../../domain/reason.ts';
import { findExcludedRange } from '../../../domain/vmid-rule.ts';
import {
  blockedBy,
  choosePool,
  digestContent,
  findBlocker,
  findExposureBlocker,
  getStorageKey,
  planPreparation,
  resolveCopySource,
  type CopyPreparation,
  type CopySource,
  type PoolChoice,
} from '../../../guests/index.ts';
import { formatTemplate, namesakePattern } from '../../../inventory/assigned-name.ts';
import { unknownFacts } from '../../../inventory/cluster-facts.ts';
import { locateOriginal } from '../../../inventory/exposure.ts';
import { unknownGeneration } from '../../../inventory/lineage/marker.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import {
  avoidAliases,
  computeInitialTags,
  getTargetStorage,
  type ReplicationPolicy,
} from '../../placements/index.ts';
import { computeAttemptInputs } from './attempt-inputs.ts';
import type { PlanContext } from './context.ts';
import { findOrderingClass, type ObservedPlanTemplate, type PlanSource } from './evaluated-scan.ts';
import { findRoute, type CopyRoute } from './routes.ts';
import { methodsByCost, type PlannedStep } from './types.ts';

export interface DraftRequest {
  source: PlanSource;
  /** The template that the copy must match: the source or, if its node is offline, a replica. */
  reference: ObservedPlanTemplate;
  /** The guests that can be cloned: the source first, then its current replicas. */
  copies: readonly ObservedPlanTemplate[];
  target: string;
  replacesVmid?: number;
}

interface Drafting extends DraftRequest {
  /** The source's. */
  policy: ReplicationPolicy;
  context: PlanContext;
}

/** A planned copy step for which storage space has not been reserved yet. */
export interface StepDraft {
  step: PlannedStep;
  route: CopyRoute;
  warnings: Reason[];
  policy: ReplicationPolicy;
  /** The drives of the guest that the step prefers to clone. */
  layout: CopySource;
  /** The existing templates that would produce an identical copy if cloned. */
  copies: ObservedPlanTemplate[];
}

/** Plans the cheapest step that copies a template to a node, or returns the reason why it is impossible. */
export function draftStep(asked: DraftRequest, context: PlanContext): StepDraft | { reason: Reason } {
  const { policy } = asked.source;
  const request = { ...asked, policy, context };
  // The copies of a class's base leave a range that the datacenter excludes.
  const excluded =
    findOrderingClass(asked.source) === undefined &&
    findExcludedRange(policy.vmidRange, context.facts?.vmidRule);
  if (excluded) return { reason: excluded };
  const results = request.copies.map((copy) => ({ copy, result: routeFrom(copy, request) }));
  const routes = results.flatMap(({ copy, result }) =>
    'route' in result && givesSameResult(request, { copy, ...result }) ? [{ copy, ...result }] : [],
  );
  // The sort is stable, so the source wins a tie with its replicas.
  const [best] = routes.sort((a, b) => getRouteCost(a.route) - getRouteCost(b.route));
  if (best) {
    const choice = planPool(request);
    if ('reason' in choice) return choice;
    return { ...buildDraft(request, best, choice), copies: routes.map(({ copy }) => copy) };
  }
  const [blocked] = results.flatMap(({ result }) => ('reason' in result ? [result] : []));
  return (
    blocked ??
    blockedBy(
      'SOURCE_UNAVAILABLE',
      'Cannot create the replica because neither the source template nor an up-to-date replica is available to clone',
    )
  );
}

/** Returns whether a replica has everything that the new copy needs, such as an ISO or a hook script. */
function givesSameResult(request: Drafting, { copy, route }: SelectedRoute): boolean {
  const { reference } = request;
  if (copy === reference) return true;
  const { prepare } = prepareCopy(request, route);
  return digestContent(copy.observed.details, prepare) === digestContent(reference.observed.details, prepare);
}

/** Ranks routes by whether they need temporary space on the source node, then by copy method. */
function getRouteCost(route: CopyRoute): number {
  return (route.temporary.length > 0 ? methodsByCost.length : 0) + methodsByCost.indexOf(route.method);
}

function routeFrom(
  copy: ObservedPlanTemplate,
  { target, policy, context }: Drafting,
): { route: CopyRoute; layout: CopySource } | { reason: Reason } {
  const { kind, node, details } = copy.observed;
  const described = resolveCopySource({ kind, node, disks: details.disks }, context.storages);
  if ('reason' in described) return described;
  const result = findRoute({
    source: described.source,
    target,
    policyStorage: getTargetStorage(policy, target),
    storages: context.storages,
    nodes: context.nodes,
    fullCloneOnly: policy.fullCloneOnly === 'replicate',
  });
  if ('reason' in result) return result;
  const source = { vmid: copy.vmid, node, migrates: result.route.migrate !== undefined, location: policy };
  const reason = findBlocker(context, { node: target, purpose: 'copy', guest: details, source });
  return reason ? { reason } : { ...result, layout: described.source };
}

interface SelectedRoute {
  copy: ObservedPlanTemplate;
  route: CopyRoute;
}

function buildDraft(
  request: Drafting,
  { copy, route, layout }: SelectedRoute & { layout: CopySource },
  choice: PoolChoice,
): Omit<StepDraft, 'copies'> {
  const { reference, policy, context } = request;
  const { prepare, warnings } = prepareCopy(request, route);
  const step = {
    ...buildStep(request, { copy, route, prepare }),
    pool: choice.pool,
    expected: estimateCopy(route, layout, context),
  };
  const { facts, storages } = context;
  const { clusterId } = context.observation;
  const inputs = computeAttemptInputs({ clusterId, step, source: reference, copy, policy, storages, facts });
  return {
    step: { ...step, inputs },
    route,
    policy,
    layout,
    warnings: [...warnings, ...choice.warnings],
  };
}

function planPool({ source, policy, context }: Drafting): ReturnType<typeof choosePool> {
  // The pool of a class is meant to give its users access to the copies, whether or not they may clone the base.
  const isBase = findOrderingClass(source) !== undefined;
  if (isBase && policy.pool !== undefined) return { pool: policy.pool, warnings: [] };
  const { facts = unknownFacts } = context;
  const original = locateOriginal(source, policy);
  const choice = choosePool(facts, original, policy);
  if ('reason' in choice) return choice;
  const reason = !isBase && findExposureBlocker(facts, original, choice);
  if (reason) return { reason };
  const { pool, warnings } = choice;
  return { pool, warnings: pool === undefined ? [...warnings, ...listPoolWarnings(context)] : warnings };
}

/**
 * Warns if the account may not read any pool. Proxmox then hides which pool the original is in, so the replica
 * cannot join that pool. Joining itself needs no extra privilege: an account that may create a guest may also
 * create it in a pool.
 *
 * @see `GET /cluster/resources` in pve-manager, `PVE/API2/Cluster.pm`, and `clone_vm` in qemu-server,
 *   `src/PVE/API2/Qemu.pm`
 */
function listPoolWarnings({ facts }: PlanContext): Reason[] {
  if (!facts?.permissions || facts.isRoot) return [];
  if (Object.values(facts.permissions).some((granted) => requiredTo.readPools in granted)) return [];
  const message = `If the original is in a pool, the replica cannot join it. Grant ${requiredTo.readPools} on /pool to the Proxmox account`;
  return [{ code: 'POOL_NOT_ASSIGNED', message }];
}

/**
 * Estimates the bytes that a copy will occupy on its target and send between nodes. A migration from ZFS sends only
 * the written data. A migration from other storage sends the whole disk, including its zeros.
 *
 * @see `volume_export` in pve-storage, `src/PVE/Storage/ZFSPoolPlugin.pm` and `src/PVE/Storage/Plugin.pm`
 */
function estimateCopy(route: CopyRoute, { node, disks }: CopySource, { storages }: PlanContext) {
  const via = storages.find(node, route.clone.storage ?? '');
  const sent = disks.map(({ storage, size, written = size }) => {
    const { shared, type } = via ?? storage;
    if (!route.migrate || shared) return 0;
    return type === 'zfspool' ? written : size;
  });
  return {
    space: route.permanent.reduce((sum, { bytes, data = bytes }) => sum + data, 0),
    traffic: sent.reduce((sum, bytes) => sum + bytes, 0),
  };
}

function prepareCopy({ reference, target, context }: Drafting, route: CopyRoute) {
  const { facts = unknownFacts } = context;
  return planPreparation({
    template: formatTemplate(reference),
    guest: reference.observed.details,
    origin: { node: reference.observed.node, facts },
    node: target,
    migration: route.migrate ? 'local' : 'none',
    nodes: context.nodes,
    facts,
    storages: context.storages,
  });
}

function buildStep(
  { source, reference, target, policy, context, replacesVmid }: Drafting,
  { copy, route, prepare }: SelectedRoute & { prepare: CopyPreparation },
): Omit<PlannedStep, 'inputs' | 'expected'> {
  const { vmid, name } = source;
  const { observed } = reference;
  const { reservedNames, yieldingNodes } = context.evaluation;
  // The copy then gets neither the name nor the tags of its original, because they select a namesake.
  const yieldsName = yieldingNodes.get(vmid)?.includes(target);
  const pattern = yieldsName ? namesakePattern : policy.namePattern;
  const originalTags = yieldsName ? [] : observed.tags;
  const writtenStorages = [...route.temporary, ...route.permanent].map(({ key }) => key);
  return {
    kind: 'REPLICA',
    guestKind: observed.kind,
    method: route.method,
    sourceVmid: vmid,
    sourceNode: source.node ?? observed.node,
    sourceGeneration: source.observed?.details.generation ?? source.generation ?? unknownGeneration,
    content: digestContent(observed.details, prepare),
    cloneSourceVmid: copy.vmid,
    cloneSourceNode: copy.observed.node,
    targetNode: target,
    targetStorage: route.targetStorage,
    clone: route.clone,
    migrate: route.migrate,
    prepare,
    name: avoidAliases(pattern, { name, node: target, vmid }, reservedNames),
    tags: computeInitialTags(policy.tags, originalTags),
    bytes: copy.observed.details.diskBytes,
    bandwidthLimit: policy.bandwidthLimit,
    storages: [...new Set([...listSourceStorageKeys(copy, context), ...writtenStorages])].sort(),
    replacesVmid,
    classId: findOrderingClass(source),
    vmidRange: policy.vmidRange,
  };
}

function listSourceStorageKeys({ observed }: ObservedPlanTemplate, context: PlanContext): string[] {
  return observed.details.disks.flatMap(({ storage, cdrom, unused }) => {
    const found =
      storage === undefined || cdrom || unused ? undefined : context.storages.find(observed.node, storage);
    return found ? [getStorageKey(found)] : [];
  });
}
