import { findNodeBlocker, type Reason, type Warning } from '../../../guests/index.ts';
import { isReopenedSince } from '../../../inventory/lineage/generation.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';
import { findNodeExclusion, findTemplateExclusion } from '../policy/selection.ts';
import { formatPlacementKey, type ClusterModel, type PlanTemplate } from './cluster-model.ts';
import type { PlanInput, PlannedPlacement, PlanRequest } from './types.ts';

/** A placement for which a step may be drafted; `outdated` is what the step would replace. */
export interface CopyCandidate {
  source: PlanTemplate;
  node: string;
  outdated?: PlanTemplate;
}

/** What is the case at one (source, node): settled, or open for a step. */
export interface PlacementEvaluation {
  placement: PlannedPlacement;
  candidate?: CopyCandidate;
}

/** Judges one (source, node) by everything but storage and space. */
export function evaluatePlacement(
  { source, node }: { source: PlanTemplate; node: ClusterModel['nodes'][number] },
  { input, model }: { input: PlanInput; model: ClusterModel },
): PlacementEvaluation {
  const base = {
    sourceVmid: source.vmid,
    sourceName: source.name,
    node: node.name,
    original: source.node === node.name,
    classId: source.lineage.classId,
  };
  if (base.original) return { placement: { ...base, status: 'PRESENT', vmid: source.vmid } };

  const replicas = model.replicas.get(formatPlacementKey(source.vmid, node.name)) ?? [];
  const current = replicas.find((replica) => isCurrentReplica(replica, source));
  if (current) return { placement: { ...base, status: 'PRESENT', vmid: current.vmid } };

  const outdated = replicas[0];
  const running = model.running.get(formatPlacementKey(source.vmid, node.name));
  if (running) return { placement: { ...base, status: 'BEING_MADE', vmid: running.vmid ?? outdated?.vmid } };

  const refusal = findPlacementReasons({ source, node }, { input, model });
  if (!outdated) return evaluateMissing(base, { source, refusal });
  return evaluateOutdated(
    { ...base, status: 'OUTDATED', vmid: outdated.vmid },
    { source, outdated, refusal, input },
  );
}

type PlacementBase = Omit<PlannedPlacement, 'status'>;

/** What speaks against a step: the policy, or the state of the node or source. */
interface PlacementReasons {
  exclusion?: Reason;
  blocker?: Reason;
}

function findPlacementReasons(
  { source, node }: { source: PlanTemplate; node: ClusterModel['nodes'][number] },
  { input, model }: { input: PlanInput; model: ClusterModel },
): PlacementReasons {
  const pair = { source, node: node.name };
  const { policy } = input;
  return {
    exclusion:
      findExclusion(pair, input) ??
      findSharedStorageExclusion(pair, { policy, model }) ??
      findSameNameExclusion({ ...pair, policy, others: model.sameNames.others(source) }),
    blocker:
      findNodeBlocker(node, model) ??
      findSourceBlocker(source, model) ??
      findSharedStorageBlocker(pair, { policy, model }),
  };
}

function evaluateMissing(
  base: PlacementBase,
  { source, refusal }: { source: PlanTemplate; refusal: PlacementReasons },
): PlacementEvaluation {
  const { exclusion, blocker } = refusal;
  if (exclusion) return { placement: { ...base, status: 'NOT_WANTED', reason: exclusion } };
  if (blocker) return { placement: { ...base, status: 'NOT_POSSIBLE', reason: blocker } };
  return { placement: { ...base, status: 'WANTED' }, candidate: { source, node: base.node } };
}

function evaluateOutdated(
  placement: PlannedPlacement,
  {
    source,
    outdated,
    refusal,
    input,
  }: { source: PlanTemplate; outdated: PlanTemplate; refusal: PlacementReasons; input: PlanInput },
): PlacementEvaluation {
  const reason = refusal.exclusion ?? refusal.blocker;
  if (reason) return { placement: { ...placement, reason } };
  if (input.policy.outdated === 'replace')
    return { placement, candidate: { source, node: placement.node, outdated } };
  const message = 'The policy keeps replicas of older generations (outdated: keep)';
  return { placement: { ...placement, reason: { code: 'OUTDATED_KEPT', message } } };
}

/**
 * A replica is outdated when both generations are known and differ, or its source was seen to be no template since it
 * was made.
 */
export function isCurrentReplica({ lineage, row }: PlanTemplate, source: PlanTemplate): boolean {
  if (isReopenedSince(source.row, row)) return false;
  const generation = source.seen?.details.generation;
  const { sourceGeneration } = lineage;
  return generation === undefined || sourceGeneration === undefined || generation === sourceGeneration;
}

/** Why a source is not wanted on a node; undefined when it is. */
function findExclusion(
  { source, node }: { source: PlanTemplate; node: string },
  { policy, classes = [], request, retired }: Pick<PlanInput, 'policy' | 'classes' | 'request' | 'retired'>,
): Reason | undefined {
  const refused = findNodeExclusion(policy, node);
  if (refused) return refused;
  if (source.lineage.role !== 'class-base') {
    if (retired?.has(source.vmid)) {
      const message = `The version of template ${source.vmid} was retired: no more replicas of it are made`;
      return { code: 'VERSION_RETIRED', message };
    }
    const asked = request !== undefined && isRequested(request, { source, node });
    return findTemplateExclusion(policy, { ...toSelectable(source), vmid: source.vmid }, asked);
  }
  const demand = classes.find(({ classId }) => classId === source.lineage.classId);
  if (demand?.nodes.includes(node)) return undefined;
  return {
    code: 'CLASS_DOES_NOT_ASK',
    message: `No class asks for its base template ${source.vmid} on node ${node}`,
  };
}

/** Whether a request (or the lack of one) covers a pair. */
export function isRequested(
  request: PlanRequest | undefined,
  { source, node }: { source: Pick<PlanTemplate, 'vmid'>; node: string },
): boolean {
  const { vmids, nodes, places } = request ?? {};
  return (
    (vmids === undefined || vmids.includes(source.vmid)) &&
    (nodes === undefined || nodes.includes(node)) &&
    (places === undefined || places.some((place) => place.vmid === source.vmid && place.node === node))
  );
}

/** Why a source cannot be copied now, wherever to. */
export function findSourceBlocker(source: PlanTemplate, model: ClusterModel): Reason | undefined {
  const online = model.nodes.some(({ name, state }) => name === source.node && state === 'ONLINE');
  if (!source.seen || !online) {
    const message = `Template ${source.vmid} on node ${source.node ?? 'unknown'} was not seen by this scan`;
    return { code: 'SOURCE_NOT_SEEN', message };
  }
  const lock = source.seen.lock ?? source.seen.details.lock;
  if (lock === undefined) return undefined;
  return {
    code: 'SOURCE_LOCKED',
    message: `Template ${source.vmid} is locked (${lock}); it is tried again later`,
  };
}

interface SharedStorageInput {
  readonly policy: ReplicationPolicy;
  readonly model: Pick<ClusterModel, 'storages'>;
}

/** With `sharedStorage: skip`, a template wholly on storage that the node shares is as good as there. */
function findSharedStorageExclusion(
  pair: { source: PlanTemplate; node: string },
  input: SharedStorageInput,
): Reason | undefined {
  const storages = findSharedStorages(pair, input);
  if (storages === undefined || storages.some(({ active }) => !active)) return undefined;
  const { source, node } = pair;
  const message = `Template ${source.vmid} lies on storage that node ${node} shares, and the policy keeps one copy there`;
  return { code: 'SHARED_STORAGE', message };
}

/** Such a storage may be away from the node for a while, as after a start: that is no reason for a copy. */
function findSharedStorageBlocker(
  pair: { source: PlanTemplate; node: string },
  input: SharedStorageInput,
): Reason | undefined {
  const away = findSharedStorages(pair, input)?.find(({ active }) => !active);
  if (away === undefined) return undefined;
  const message = `Storage ${away.name}, which node ${pair.node} shares, is not active there now`;
  return { code: 'STORAGE_UNAVAILABLE', message };
}

/** The storages of a template, as a node sees them, where the policy counts them as shared and the node shares all of them. */
function findSharedStorages(
  { source, node }: { source: PlanTemplate; node: string },
  { policy, model }: SharedStorageInput,
): readonly ObservedStorage[] | undefined {
  const disks = source.seen?.details.disks ?? [];
  const names = disks.flatMap(({ storage, cdrom, unused }) => (cdrom || unused ? [] : (storage ?? [])));
  const storages = names.flatMap((name) => model.storages.find(node, name) ?? []);
  const isShared = storages.length === names.length && storages.every(({ shared }) => shared);
  return policy.sharedStorage === 'skip' && names.length > 0 && isShared ? storages : undefined;
}

function toSelectable({ name, seen }: PlanTemplate): {
  name: string;
  tags: readonly string[];
  pool?: string;
} {
  return { name, tags: seen?.tags ?? [], pool: seen?.pool };
}

interface SameNameInput {
  source: PlanTemplate;
  node: string;
  others: readonly PlanTemplate[];
  policy: Pick<ReplicationPolicy, 'sameName'>;
}

/** With `sameName: one`: why another one of the name stands for this one on a node. */
function findSameNameExclusion({ source, node, others, policy }: SameNameInput): Reason | undefined {
  if (policy.sameName !== 'one') return undefined;
  const there = others.find((other) => other.node === node);
  if (there) {
    const message = `Template ${there.vmid} on node ${node} bears the same name, and the policy treats them as one (sameName: one)`;
    return { code: 'SAME_NAME', message };
  }
  const first = others.find(({ vmid }) => vmid < source.vmid);
  if (first === undefined) return undefined;
  const message = `Template ${first.vmid} bears the same name and is copied in its place (sameName: one)`;
  return { code: 'SAME_NAME', message };
}

/** Without it: two of a name become one on each node for each of them, which is seldom what was meant. */
export function listSameNameWarnings({
  source,
  others,
}: Pick<SameNameInput, 'source' | 'others'>): Warning[] {
  if (others.length === 0) return [];
  const named = others.map(({ vmid, node }) => `${vmid} on ${node}`).join(', ');
  const message = `${source.name} is there more than once (${source.vmid} on ${source.node}, ${named}), and each is copied by itself; if it is one template made by hand on each node, set sameName: one in the policy`;
  return [{ code: 'SAME_NAME', message }];
}
