import type { GuestKind } from '../../../proxmox/guests/guest.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';
import { isCurrent } from './place.ts';
import type { PlanInput, PlannedRemoval, PlannedStep } from './plan.ts';
import { isRequested } from './want.ts';
import { pairOf, type World } from './world.ts';
import type { Item, SeenItem } from './item.ts';

interface RemovalInput {
  input: PlanInput;
  world: World;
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
export function planRemovals(removal: RemovalInput, steps: readonly PlannedStep[]): PlannedRemovals {
  const replicas = [...removal.world.replicas.values()].flat();
  const planned = new Set(steps.map(({ sourceVmid, targetNode }) => pairOf(sourceVmid, targetNode)));
  const judged = replicas.map((replica) => judge(replica, removal, planned));
  const pick = (when: Verdict['when']) =>
    judged
      .flatMap((verdict) => (verdict?.when === when ? [verdict.removal] : []))
      .sort((a, b) => a.vmid - b.vmid);
  return { now: pick('NOW'), later: pick('LATER') };
}

interface Verdict {
  removal: PlannedRemoval;
  when: 'NOW' | 'LATER';
}

function judge(
  replica: Item,
  { input, world, policy }: RemovalInput,
  planned: ReadonlySet<string>,
): Verdict | undefined {
  const { lineage, seen, vmid, name } = replica;
  const { sourceVmid } = lineage;
  const marker = seen?.details.marker;
  if (!lineage.marked || !seen || !marker || sourceVmid === undefined) return undefined;
  const { node, kind: guestKind } = seen;
  if (!isRequested(input.request, { source: { vmid: sourceVmid }, node })) return undefined;
  if (!world.nodes.some((one) => one.name === node && one.state === 'ONLINE')) return undefined;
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
  const source = world.sources.find((one) => one.vmid === sourceVmid);
  if (source?.lineage.role === 'original' && input.retired?.has(sourceVmid)) {
    const isBusy = world.running.has(pairOf(sourceVmid, node));
    return isBusy ? undefined : { removal: { ...removal, why: 'RETIRED' }, when: 'NOW' };
  }
  if (lineage.renewed && isNamed(vmid, world)) return undefined;
  if (source && policy.outdated === 'replace') {
    const when = judgeOutdated({ ...replica, seen }, { source, world, planned });
    return when && { removal: { ...removal, why: 'REPLACED' }, when };
  }
  const orphaned = !source && world.gone.has(sourceVmid) && lineage.classId === undefined;
  if (!orphaned || policy.orphans !== 'remove' || mayReturn(sourceVmid, guestKind, input)) return undefined;
  return { removal: { ...removal, why: 'ORPHANED' }, when: 'NOW' };
}

/**
 * Whether the guest under a source's id, which is no template, may become that source again: somebody works on it, or
 * builds it anew. One of another kind, or one that was made at another time and has another name, only took its id.
 */
function mayReturn(sourceVmid: number, kind: GuestKind, { observation, rows }: PlanInput): boolean {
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
function isNamed(vmid: number, { replicas }: World): boolean {
  return [...replicas.values()].flat().some(({ seen }) => seen?.details.marker?.source === vmid);
}

/** New before old: something current must be on the node, and no step may be under way there. */
function judgeOutdated(
  replica: SeenItem,
  { source, world, planned }: { source: Item; world: World; planned: ReadonlySet<string> },
): Verdict['when'] | undefined {
  const { node } = replica.seen;
  const pair = pairOf(source.vmid, node);
  if (isCurrent(replica, source) || world.running.has(pair)) return undefined;
  const isThere = world.replicas.get(pair)?.some((other) => isCurrent(other, source));
  if (source.node === node || isThere) return 'NOW';
  return planned.has(pair) ? 'LATER' : undefined;
}
