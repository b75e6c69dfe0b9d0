import { toRowKind } from '../inventory/template-rows.ts';
import type { GuestKind, NewStep, StepKind } from '../jobs/index.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import { formatRemoveOptions, type RemoveOptionsInput } from './removal/remove-state.ts';
import {
  cloneOptionsSchema,
  formatInitialState,
  type CloneOptionsInput,
  type UpdateOptions,
} from './step-state.ts';

/** Specifies a step that creates a guest by cloning. */
export interface CloneStepSpec {
  kind: Extract<
    StepKind,
    'REPLICA' | 'RECOVER' | 'TRANSFER' | 'CLASS_BASE' | 'CLASS_TEACHER' | 'CLASS_STUDENT'
  >;
  /**
   * A unique value from `createToken`. Identifies the step in the lineage marker and in other steps' `after`
   * lists.
   */
  token: string;
  guestKind?: GuestKind;
  /** VMID of the source template, or 0 if an earlier step (`recipe.sourceStep`) has yet to create it. */
  sourceVmid: number;
  sourceNode?: string;
  sourceGeneration?: string;
  /** VMID of the guest to clone, if different from `sourceVmid`. */
  cloneSourceVmid?: number;
  cloneSourceNode?: string;
  targetNode: string;
  targetStorage?: string;
  /** The copy method, for display and filtering, such as SHARED_TARGET or LINKED_CLONE. */
  method: string;
  name: string;
  /** The VMID of the new guest. By default, a VMID is allocated from `recipe.vmids`. */
  vmid?: number;
  classId?: number;
  /** The cluster, node and VMID to which a TRANSFER step copies the guest. */
  remote?: { readonly clusterId: string; readonly node: string; readonly vmid: number };
  /** VMID of the guest to remove once the new guest is ready. */
  replacesVmid?: number;
  /** Bytes to copy, used for progress and scheduling. */
  bytes?: bigint;
  /** The inputs from which this attempt was planned, serialized by `formatAttemptInputs`. */
  basis?: string;
  recipe: CloneOptionsInput;
}

export interface RemoveStepSpec {
  kind: 'REMOVE';
  token: string;
  guestKind?: GuestKind;
  vmid: number;
  node: string;
  /** The source VMID expected in the guest's lineage marker, or 0 to accept any source. */
  sourceVmid: number;
  /** See `findLostSourceName`. */
  lostSourceName?: string;
  name: string;
  classId?: number;
  recipe: RemoveOptionsInput;
}

/** Specifies a step that updates the settings of a replica or a link copy. */
export interface UpdateStepSpec extends Required<
  Pick<
    CloneStepSpec,
    'token' | 'guestKind' | 'name' | 'sourceVmid' | 'sourceNode' | 'sourceGeneration' | 'targetNode' | 'basis'
  >
> {
  kind: 'UPDATE';
  /** Set for a copy of a class base. */
  classId?: number;
  remoteClusterId?: string;
  remoteNode?: string;
  recipe: UpdateOptions;
}

export type StepSpec = CloneStepSpec | RemoveStepSpec | UpdateStepSpec;

export interface RemovalTarget
  extends
    Pick<RemoveStepSpec, 'vmid' | 'node' | 'name' | 'sourceVmid' | 'lostSourceName'>,
    Pick<RemoveOptionsInput, 'original' | 'cause' | 'detail'> {
  /** The token that the guest's lineage marker must contain. */
  markerToken?: string;
  guestKind: GuestAddress['kind'];
}

/** Builds the spec of a step that removes a replica or the original template of a retired version. */
export function toRemoveStepSpec(
  {
    guestKind,
    vmid,
    node,
    name,
    sourceVmid,
    lostSourceName,
    markerToken,
    original,
    cause,
    detail,
  }: RemovalTarget,
  token: string,
  recipe: RemoveOptionsInput = {},
): RemoveStepSpec {
  return {
    kind: 'REMOVE',
    token,
    guestKind: toRowKind(guestKind),
    vmid,
    node,
    name,
    sourceVmid,
    lostSourceName,
    recipe: { ...recipe, markerToken, original, cause, detail },
  };
}

/** Converts a step spec to database columns. @throws {ZodError} If its options are invalid. */
export function toNewStep(spec: StepSpec): NewStep {
  if (spec.kind === 'UPDATE') {
    const { recipe, ...columns } = spec;
    return { ...columns, method: 'UPDATE', parameters: formatInitialState(recipe) };
  }
  return spec.kind === 'REMOVE' ? toRemoveStep(spec) : toCloneStep(spec);
}

function toRemoveStep(spec: RemoveStepSpec): NewStep {
  const { node, recipe, ...columns } = spec;
  const parameters = formatRemoveOptions(recipe);
  return { ...columns, targetNode: node, method: 'REMOVE', parameters };
}

function toCloneStep(spec: CloneStepSpec): NewStep {
  const { recipe, bytes = 0n, remote, ...columns } = spec;
  const parsed = cloneOptionsSchema.parse(recipe);
  const remoteColumns = remote && {
    remoteClusterId: remote.clusterId,
    remoteNode: remote.node,
    remoteVmid: remote.vmid,
  };
  return { ...columns, ...remoteColumns, parameters: formatInitialState(parsed), bytesTotal: bytes };
}
