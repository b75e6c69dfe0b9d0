import { toRowKind } from '../inventory/template-rows.ts';
import type { GuestKind, NewStep, StepKind } from '../jobs/index.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import {
  cloneOptionsSchema,
  formatInitialState,
  removeOptionsSchema,
  type CloneOptionsInput,
  type RemoveOptionsInput,
} from './step-state.ts';

/** One guest to be made by cloning. */
export interface CloneStepSpec {
  kind: Extract<StepKind, 'REPLICA' | 'TRANSFER' | 'CLASS_BASE' | 'CLASS_TEACHER' | 'CLASS_STUDENT'>;
  /** Unique, made by `createToken`; it is in the guest's marker and in the `after` of other steps. */
  token: string;
  guestKind?: GuestKind;
  /** The lineage source: an original, a class base; 0 when `recipe.sourceStep` will tell. */
  sourceVmid: number;
  sourceNode?: string;
  sourceGeneration?: string;
  /** The guest the bytes come from, when it is not the source itself. */
  copyVmid?: number;
  copyNode?: string;
  targetNode: string;
  targetStorage?: string;
  /** A word for people and queries: SHARED_TARGET, LOCAL_MIGRATE, LINKED_CLONE… */
  way: string;
  name: string;
  /** Fixed id; otherwise one is picked from the recipe's range. */
  vmid?: number;
  classId?: number;
  /** Of a TRANSFER: the cluster that the guest goes to, its node and its id there. */
  remote?: { readonly clusterId: string; readonly node: string; readonly vmid: number };
  /** What the new guest replaces: removed once the new one is in place. */
  replacesVmid?: number;
  /** Bytes to be copied, for progress and order. */
  bytes?: bigint;
  /** What it was planned from, as `formatBasis` writes it: a refusal is remembered with it. */
  basis?: string;
  recipe: CloneOptionsInput;
}

/** One guest that we made, to be removed. */
export interface RemoveStepSpec {
  kind: 'REMOVE';
  token: string;
  guestKind?: GuestKind;
  vmid: number;
  node: string;
  /** The source its marker must name; 0 when that does not matter. */
  sourceVmid: number;
  name: string;
  classId?: number;
  recipe: RemoveOptionsInput;
}

export type StepSpec = CloneStepSpec | RemoveStepSpec;

/** Identifies a guest to remove. */
export interface RemovalTarget
  extends
    Pick<RemoveStepSpec, 'vmid' | 'node' | 'name' | 'sourceVmid'>,
    Pick<RemoveOptionsInput, 'made' | 'original'> {
  guestKind: GuestAddress['kind'];
}

/** The removal of a replica, or of an original that its family gives up, as an order to the step machine. */
export function toRemoveStepSpec(
  { guestKind, made, original, ...guest }: RemovalTarget,
  token: string,
  recipe: RemoveOptionsInput = {},
): RemoveStepSpec {
  const { vmid, node, name, sourceVmid } = guest;
  return {
    kind: 'REMOVE',
    token,
    guestKind: toRowKind(guestKind),
    vmid,
    node,
    name,
    sourceVmid,
    recipe: { ...recipe, made, original },
  };
}

/** The row of a new step. @throws ZodError when the recipe is not valid. */
export function toNewStep(order: StepSpec): NewStep {
  return order.kind === 'REMOVE' ? toRemoveStep(order) : toCloneStep(order);
}

function toRemoveStep(order: Extract<StepSpec, { kind: 'REMOVE' }>): NewStep {
  const { kind, token, guestKind, vmid, node, sourceVmid, name, classId, recipe } = order;
  const parameters = formatInitialState(removeOptionsSchema.parse(recipe));
  return {
    kind,
    token,
    guestKind,
    vmid,
    sourceVmid,
    name,
    classId,
    targetNode: node,
    way: 'REMOVE',
    parameters,
  };
}

function toCloneStep(order: CloneStepSpec): NewStep {
  const { recipe, bytes = 0n, remote, ...columns } = order;
  const parsed = cloneOptionsSchema.parse(recipe);
  const there = remote && {
    remoteClusterId: remote.clusterId,
    remoteNode: remote.node,
    remoteVmid: remote.vmid,
  };
  return { ...columns, ...there, parameters: formatInitialState(parsed), bytesTotal: bytes };
}
