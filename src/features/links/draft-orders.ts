import { toRowKind } from '../../inventory/lineage/row-kind.ts';
import type { MakeOrder, PassOrder } from '../replication/order.ts';
import { draftRemoval } from '../replication/run/draft-order.ts';
import { createToken } from '../replication/token.ts';
import type { Random } from '../../lib/clock.ts';
import type { LooseClone } from './find-clones.ts';
import type { Link } from './link.ts';
import type { LinkPlan, PlannedTransfer } from './plan/link-plan.ts';

/** A planned transfer as an order to the step machine. */
function draftTransferOrder(step: PlannedTransfer, link: Link, token: string): MakeOrder {
  const { sourceVmid, sourceNode, sourceGeneration, name, detach, remove, storages } = step;
  const { storage, bridge, basis, node, vmid } = step;
  return {
    kind: 'TRANSFER',
    token,
    guestKind: toRowKind(step.guestKind),
    sourceVmid,
    sourceNode,
    sourceGeneration,
    copyVmid: sourceVmid,
    copyNode: sourceNode,
    // The clone is made beside its source: from there it goes.
    targetNode: sourceNode,
    way: 'REMOTE_MIGRATE',
    name,
    bytes: BigInt(step.bytes),
    remote: { clusterId: link.to, node, vmid },
    recipe: {
      detach,
      remove,
      storages,
      crossing: { storage, bridge, basis, atOnce: link.atOnce },
    },
  };
}

export interface LooseEnds {
  link: Link;
  plan: Pick<LinkPlan, 'lines' | 'steps'>;
  /** Clones at the source that were to go over this link. */
  here: readonly LooseClone[];
  /** Copies at the target that came over it and are no templates yet. */
  there: readonly LooseClone[];
  random: Random;
}

/**
 * What a pass does for a link: it goes on with what is begun already, whoever knows of it, and begins the rest. A clone
 * that is of no use any more is removed. Pure but for the tokens.
 */
export function draftLinkOrders({ link, plan, here, there, random }: LooseEnds): PassOrder[] {
  // What is locked for good waits for an administrator; what has arrived is not sent again for that.
  const arrived = there.filter(isFree).map((guest) => finish(guest, link));
  const came = new Set(there.map(({ marker }) => marker.token));
  const left = plan.steps.filter(
    (step) => !there.some(({ marker }) => marker.source === step.sourceVmid && isOf(marker.generation, step)),
  );
  const later = plan.lines.filter(({ reason }) => reason?.code === 'NOT_REQUESTED');
  const begun = here
    .filter((guest) => !came.has(guest.marker.token) && (guest.busy || isFree(guest)))
    .filter(({ marker }) => !later.some(({ sourceVmid }) => sourceVmid === marker.source))
    .map((guest): PassOrder => {
      const step = left.find(
        ({ sourceVmid, sourceGeneration }) =>
          sourceVmid === guest.marker.source && sourceGeneration === guest.marker.generation,
      );
      if (step === undefined) return discard(guest, random);
      left.splice(left.indexOf(step), 1);
      return goOn(guest, step, link);
    });
  return [...arrived, ...begun, ...left.map((step) => draftTransferOrder(step, link, createToken(random)))];
}

function isFree({ config }: LooseClone): boolean {
  return config.lock === undefined;
}

function isOf(generation: string, { sourceGeneration }: PlannedTransfer): boolean {
  return generation === sourceGeneration;
}

/** The clone is there, or on its way: its marker says which guest it will be. */
function goOn({ address, marker }: LooseClone, step: PlannedTransfer, link: Link): PassOrder {
  const order = draftTransferOrder({ ...step, vmid: marker.vmid }, link, marker.token);
  return { ...order, vmid: address.vmid, adoptedIn: 'CLONING' };
}

/** All bytes are there: only the conversion is missing. */
function finish({ address, config, marker }: LooseClone, link: Link): PassOrder {
  const { source: sourceVmid, generation: sourceGeneration, token } = marker;
  return {
    kind: 'TRANSFER',
    token,
    guestKind: toRowKind(address.kind),
    sourceVmid,
    sourceGeneration,
    // Nothing is done at the source any more.
    targetNode: address.node,
    way: 'REMOTE_MIGRATE',
    name: config.name ?? `VM ${address.vmid}`,
    remote: { clusterId: link.to, node: address.node, vmid: address.vmid },
    recipe: {},
    adoptedIn: 'CONVERTING',
  };
}

/** A clone at the source that no link wants any more. */
export function discard({ address, config, marker }: LooseClone, random: Random): PassOrder {
  const { vmid, node, kind: guestKind } = address;
  const doomed = { vmid, node, guestKind, name: config.name ?? `VM ${vmid}`, sourceVmid: marker.source };
  return draftRemoval(doomed, createToken(random), { halfMade: true });
}
