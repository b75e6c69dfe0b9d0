import type { Reason } from '../../../domain/reason.ts';
import { planUpdate, type PlannedUpdate } from '../../../guests/index.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import { digestSettings } from '../../../inventory/settings.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { digest } from '../../../lib/digest.ts';
import {
  decideRetry,
  findFailure,
  findOrderedBase,
  findVersionExclusion,
  formatAttemptInputs,
  needsRepair,
  outdatedKept,
  permitsUpdate,
  type ClusterEvaluation,
  type NodePlacement,
  type RetryDecision,
} from '../../placements/index.ts';
import { digestPrivileges } from './attempt-inputs.ts';
import { findOrderingClass, type PlanSource, type PlanTemplate } from './evaluated-scan.ts';
import type { PlanInput } from './types.ts';

/** Explains why a copy is repaired. Returns an empty list if the copy needs no repair. */
export function listRepairWarnings(copy: PlanTemplate | undefined): Reason[] {
  if (!copy || !needsRepair(copy)) return [];
  const code = copy.integrity === 'OUTDATED' ? 'SETTINGS_DRIFTED' : 'DISK_MISSING';
  return [
    {
      code,
      message: `${formatTemplate(copy)} on ${copy.node} cannot be cloned until it is repaired. ${copy.integrityDetail}`,
    },
  ];
}

/** Stops further copies to a node if a replacement has lost its disks too, so that copies do not accumulate. */
export function findRepeatedDiskLoss(replicas: readonly PlanTemplate[]): Reason | undefined {
  const damaged = replicas.filter(({ integrity }) => integrity === 'DISK_MISSING').map(({ vmid }) => vmid);
  if (damaged.length < 2) return undefined;
  const message = `No new replica will be created because several replicas on this node have missing disks. Check the storage, then run: template-hub replicate remove ${damaged.join(' ')}`;
  return { code: 'REPEATED_DISK_LOSS', message };
}

/**
 * Returns why no run will repair a replica, link copy or base's copy, for example because its version is retired or
 * the policy excludes its node. Returns undefined if neither the version nor the policy prevents a repair.
 */
export function findRepairExclusion(
  copy: Pick<TemplateRow, 'vmid' | 'node' | 'state' | 'isReplica' | 'isBaseCopy' | 'sourceVmid'>,
  cluster: Pick<ClusterEvaluation, 'originals' | 'bases'> | undefined,
): Reason | undefined {
  if (copy.isBaseCopy) {
    const base = findOrderedBase(copy, cluster);
    return base ? findNodeRepairExclusion(base.placements, copy.node) : withoutOrder;
  }
  const original = cluster?.originals.find(
    ({ vmid }) => vmid === (copy.isReplica ? copy.sourceVmid : copy.vmid),
  );
  if (!original || copy.sourceVmid === null || copy.state === 'ORPHANED') return undefined;
  // For a link copy, only its version matters. This cluster's policy applies to the link copy's replicas, but not
  // to the link copy itself.
  if (!copy.isReplica) return findVersionExclusion(original);
  return findNodeRepairExclusion(original.placements, copy.node);
}

const withoutOrder: Reason = {
  code: 'NOT_REQUIRED_BY_CLASS',
  message: 'Its base is not registered for replication',
};

function findNodeRepairExclusion(
  placements: readonly NodePlacement[],
  node: string | null,
): Reason | undefined {
  const { exclusion, missingReplica } = placements.find((placement) => placement.node === node) ?? {};
  if (missingReplica?.reasonCode === outdatedKept.code) return outdatedKept;
  return permitsUpdate(exclusion) ? undefined : exclusion;
}

/**
 * Plans the in-place update of a replica, if the replica has drifted and the account may change the affected
 * settings.
 */
export function planReplicaUpdate(
  replica: PlanTemplate,
  source: PlanSource,
  input: PlanInput,
): UpdateDraft | undefined {
  // An imported copy of a class base is overwritten only on request. Otherwise its node gets a new copy.
  const isImported = replica.isBaseCopy && replica.sourceGeneration === null;
  if (isImported && replica.editDecision !== 'RESTORING') return undefined;
  if (
    replica.integrity !== 'OUTDATED' ||
    source.integrity !== 'VERIFIED' ||
    !replica.observed ||
    !source.observed
  )
    return undefined;
  const request = {
    source: source.observed,
    copy: replica.observed,
    expected: source.observed.details.settings,
    permissions: input.facts?.permissions,
    version: input.facts?.versions.get(replica.observed.node),
    classId: findOrderingClass(source),
  };
  return draftUpdate(request, {
    failures: input.failures,
    request: input.request,
    now: input.observation.at,
    copy: replica,
  });
}

/** An update in place, which may have to wait after a failure. */
export interface UpdateDraft extends Omit<RetryDecision, 'inputs'> {
  step: PlannedUpdate;
  copy: PlanTemplate;
  /** Whether the update has failed so often that the copy should be replaced instead, if a new copy is possible. */
  prefersReplacement: boolean;
}

/**
 * After this many consecutive failures of an update, the copy is replaced instead. Proxmox permanently refuses to
 * set some options for any account but root@pam, whereas a new clone inherits them from its source.
 *
 * @see `check_vm_modify_config_perm` in qemu-server, `src/PVE/API2/Qemu.pm`
 */
const failuresBeforeReplacement = 2;

interface UpdateContext extends Pick<PlanInput, 'failures' | 'request'> {
  copy: PlanTemplate;
  /** The cluster of a link copy. */
  linkTo?: string;
  now: number;
}

/**
 * Plans the in-place update of a replica or link copy. Returns undefined if the settings cannot be applied in
 * place, so that a new copy is needed.
 */
export function draftUpdate(
  update: Parameters<typeof planUpdate>[0],
  { copy, linkTo, failures, request, now }: UpdateContext,
): UpdateDraft | undefined {
  const step = copy.integrityCode === 'NEEDS_NEW_COPY' ? undefined : planUpdate(update);
  if (!step) return undefined;
  const { vmid, node, generation, baseline } = step.recipe;
  const current = {
    template: digest([generation, baseline, digestSettings(update.expected)]),
    rights: update.permissions && digestPrivileges(update.permissions, [vmid]),
  };
  const failure = findFailure(failures, { ...step, ...(linkTo === undefined ? { node } : { linkTo }) });
  const { inputs, ...decision } = decideRetry(failure, { inputs: current, now, isForced: request?.retry });
  const prefersReplacement = (inputs.failures ?? 0) >= failuresBeforeReplacement;
  return { ...decision, step: { ...step, basis: formatAttemptInputs(inputs) }, copy, prefersReplacement };
}
