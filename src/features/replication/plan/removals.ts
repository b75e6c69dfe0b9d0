import { describeDependentCopies } from '../../../guests/index.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';
import {
  formatPlacementKey,
  type ClusterModel,
  type ObservedPlanTemplate,
  type PlanTemplate,
} from './cluster-model.ts';
import { isCurrentReplica, isRequested } from './placement-rules.ts';
import type { DeferredOriginalRemoval, PlanInput, PlannedRemoval, PlannedStep } from './types.ts';

interface RemovalInput {
  input: PlanInput;
  model: ClusterModel;
  policy: ReplicationPolicy;
}

/** When a removal may be begun: now, or once the steps of the plan are done. */
export interface PlannedRemovals {
  now: PlannedRemoval[];
  later: PlannedRemoval[];
}

/**
 * Replicas that are to go: outdated ones beside a current one, those of retired versions, and orphans where the policy
 * says so. Only guests whose
 * own marker says that Template Hub made them, and only on nodes that are online. What stands in the way of one (a
 * person's protection, linked clones, a lock) is looked at when it is known that it is to go.
 */
export function planReplicaRemovals(removal: RemovalInput, steps: readonly PlannedStep[]): PlannedRemovals {
  const replicas = [...removal.model.replicas.values()].flat();
  const planned = new Set(
    steps.map(({ sourceVmid, targetNode }) => formatPlacementKey(sourceVmid, targetNode)),
  );
  const judged = replicas.map((replica) => decideRemoval(replica, removal, planned));
  const pick = (when: RemovalDecision['when']) =>
    judged
      .flatMap((verdict) => (verdict?.when === when ? [verdict.removal] : []))
      .sort((a, b) => a.vmid - b.vmid);
  return { now: pick('NOW'), later: pick('LATER') };
}

interface RemovalDecision {
  removal: PlannedRemoval;
  when: 'NOW' | 'LATER';
}

function decideRemoval(
  replica: PlanTemplate,
  { input, model, policy }: RemovalInput,
  planned: ReadonlySet<string>,
): RemovalDecision | undefined {
  const { lineage, seen, vmid, name } = replica;
  const { sourceVmid } = lineage;
  const marker = seen?.details.marker;
  if (!lineage.marked || !seen || !marker || sourceVmid === undefined) return undefined;
  const { node, kind: guestKind } = seen;
  if (!isRequested(input.request, { source: { vmid: sourceVmid }, node })) return undefined;
  if (!model.nodes.some((one) => one.name === node && one.state === 'ONLINE')) return undefined;
  // What its marker must say, which may name a source that a later one stands for by now.
  const { source: marked, token: made } = marker;
  const removal = { kind: 'REMOVE', guestKind, vmid, node, name, sourceVmid: marked, made } as const;
  if (lineage.sourceReused) {
    if (policy.orphans !== 'remove' || lineage.classId !== undefined) return undefined;
    const isConfirmed = input.observation.templates.some(
      (one) => one.vmid === sourceVmid && one.seen && one.details,
    );
    return isConfirmed ? { removal: { ...removal, why: 'ORPHANED' }, when: 'NOW' } : undefined;
  }
  const source = model.sources.find((one) => one.vmid === sourceVmid);
  if (source?.lineage.role === 'original' && input.retired?.has(sourceVmid)) {
    const isBusy = model.running.has(formatPlacementKey(sourceVmid, node));
    return isBusy ? undefined : { removal: { ...removal, why: 'RETIRED' }, when: 'NOW' };
  }
  if (lineage.renewed && isReferencedByMarker(vmid, model)) return undefined;
  if (source && policy.outdated === 'replace') {
    const when = decideOutdatedRemoval({ ...replica, seen }, { source, model, planned });
    return when && { removal: { ...removal, why: 'REPLACED' }, when };
  }
  const orphaned = !source && model.gone.has(sourceVmid) && lineage.classId === undefined;
  if (!orphaned || policy.orphans !== 'remove' || maySourceReappear(sourceVmid, guestKind, input))
    return undefined;
  return { removal: { ...removal, why: 'ORPHANED' }, when: 'NOW' };
}

/**
 * Whether the guest under a source's id, which is no template, may become that source again: somebody works on it, or
 * builds it anew. One of another kind, or one that was made at another time and has another name, only took its id.
 */
function maySourceReappear(sourceVmid: number, kind: GuestKind, { observation, rows }: PlanInput): boolean {
  const guest = observation.guests.find(({ vmid }) => vmid === sourceVmid);
  if (guest?.kind !== kind) return false;
  const row = rows.find(({ vmid }) => vmid === sourceVmid);
  const isOther = row?.builtAt && guest.builtAt && row.builtAt.getTime() !== guest.builtAt;
  return !isOther || row.name === guest.name;
}

/**
 * Whether the markers of other replicas name this one. A copy from another cluster goes after those that were made from
 * it: without it nothing would tell what they are replicas of.
 */
function isReferencedByMarker(vmid: number, { replicas }: ClusterModel): boolean {
  return [...replicas.values()].flat().some(({ seen }) => seen?.details.marker?.source === vmid);
}

/** New before old: something current must be on the node, and no step may be under way there. */
function decideOutdatedRemoval(
  replica: ObservedPlanTemplate,
  { source, model, planned }: { source: PlanTemplate; model: ClusterModel; planned: ReadonlySet<string> },
): RemovalDecision['when'] | undefined {
  const { node } = replica.seen;
  const pair = formatPlacementKey(source.vmid, node);
  if (isCurrentReplica(replica, source) || model.running.has(pair)) return undefined;
  const isThere = model.replicas.get(pair)?.some((other) => isCurrentReplica(other, source));
  if (source.node === node || isThere) return 'NOW';
  return planned.has(pair) ? 'LATER' : undefined;
}

/** Originals that their families give up: those that go now, and those that stay for now. */
export interface PlannedOriginalRemovals {
  ready: PlannedRemoval[];
  deferred: DeferredOriginalRemoval[];
}

/**
 * Sorts the originals that their families give up. One that was not seen, lies on a node that is not online, or is no
 * original is left alone in silence. What is made of one goes before it.
 */
export function planOriginalRemovals({
  input,
  model,
}: {
  input: PlanInput;
  model: ClusterModel;
}): PlannedOriginalRemovals {
  const planned: PlannedOriginalRemovals = { ready: [], deferred: [] };
  for (const { vmid, goesAt, stays, tags: _tags, ...original } of input.leaving ?? []) {
    const source = model.sources.find((one) => one.vmid === vmid);
    const isOriginal = source?.lineage.role === 'original' && !source.lineage.marked;
    if (!isOriginal || !source.seen || source.name !== original.name) continue;
    const { node, kind: guestKind } = source.seen;
    if (!isRequested(input.request, { source, node })) continue;
    if (!model.nodes.some(({ name, state }) => name === node && state === 'ONLINE')) continue;
    const copies = [...[...model.replicas.values()].flat(), ...model.sources].filter(
      ({ lineage }) => lineage.sourceVmid === vmid,
    );
    const reason = stays ?? (copies.length > 0 ? describeDependentCopies(vmid, copies) : undefined);
    const removal = {
      kind: 'REMOVE',
      guestKind,
      vmid,
      node,
      name: source.name,
      sourceVmid: vmid,
      why: 'RETIRED_ORIGINAL',
      original,
      goesAt,
    } as const;
    if (reason) planned.deferred.push({ ...removal, reason });
    else planned.ready.push(removal);
  }
  return planned;
}
