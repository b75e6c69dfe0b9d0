import type { Reason } from '../../../domain/reason.ts';
import { describeDependentCopies } from '../../../guests/index.ts';
import { getProxmoxName } from '../../../inventory/assigned-name.ts';
import { isExposed } from '../../../inventory/exposure.ts';
import { hasExpired } from '../../../inventory/previous-images.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import {
  formatPlacementKey,
  isOnline,
  type ClusterModel,
  type PlanContext,
  type PlanTemplate,
} from './cluster-model.ts';
import {
  classifyNodeReplicas,
  isRequested,
  listReplacingOriginals,
  type CopyCandidate,
} from './placement-rules.ts';
import type {
  GateBlockerCode,
  DeferredPlannedRemoval,
  Plan,
  SelectedRemoval,
  PlanInput,
  PlannedRemoval,
  PlannedStep,
} from './types.ts';

/**
 * Selects the copies to remove: replaced and surplus replicas, copies of retired versions and, if the policy allows,
 * orphans. Considers only guests with their own lineage marker on online nodes. Blockers such as protection,
 * linked clones and locks are checked later. Removals in `now` can start; those in `later` must wait for a
 * replacement, and those in `deferred` for a scan that finds the replacement's disks.
 */
export function planReplicaRemovals(context: PlanContext, steps: readonly PlannedStep[]) {
  const replicas = [...context.model.replicas.values()].flat();
  const planned = new Set(
    steps.map(({ sourceVmid, targetNode }) => formatPlacementKey(sourceVmid, targetNode)),
  );
  const decisions = [
    ...replicas.map((replica) =>
      replica.lineage.isPrevious ? decideExpiry(replica, context) : decideRemoval(replica, context, planned),
    ),
    ...context.model.sources.map((source) => decideLinkCopyRemoval(source, context)),
  ];
  const pick = (when: RemovalDecision['when']) =>
    decisions
      .flatMap((decision) => (decision?.when === when ? [decision.removal] : []))
      .sort((a, b) => a.vmid - b.vmid);
  return { now: pick('NOW'), later: pick('LATER'), deferred: pick('UNCHECKED').map(deferUntilChecked) };
}

function deferUntilChecked(removal: PlannedRemoval): DeferredPlannedRemoval {
  const message = `Template ${removal.vmid} is kept until a scan has found the disks of the template that replaces it.`;
  return { ...removal, reason: { code: 'SUCCESSOR_NOT_READY', message } };
}

interface RemovalDecision {
  removal: PlannedRemoval;
  when: 'NOW' | 'LATER' | 'UNCHECKED';
}

function decideRemoval(
  replica: PlanTemplate,
  { input, model }: PlanContext,
  planned: ReadonlySet<string>,
): RemovalDecision | undefined {
  const { policy } = input;
  const { lineage, observed, vmid } = replica;
  const { sourceVmid } = lineage;
  if (!lineage.marked || !observed || sourceVmid === undefined) return undefined;
  const removal = describeCopyRemoval(replica, sourceVmid, { input, model });
  if (!removal) return undefined;
  const { node, guestKind } = removal;
  const isBusy = model.running.has(formatPlacementKey(sourceVmid, node));
  const retirement = isBusy
    ? undefined
    : ({ removal: { ...removal, cause: 'RETIRED' }, when: 'NOW' } as const);
  if (input.abandoned.get(vmid)?.isDiscarded) return retirement;
  const source = lineage.sourceReused
    ? undefined
    : model.sources.find(({ vmid: other }) => other === sourceVmid);
  if (source === undefined) {
    if (lineage.classId !== undefined || !isSourceLost(replica, guestKind, { input, model }))
      return undefined;
    if (input.retiredOrphans.has(vmid)) return retirement;
    return policy.orphans === 'remove'
      ? { removal: { ...removal, cause: 'ORPHANED' }, when: 'NOW' }
      : undefined;
  }
  if (source.lineage.role === 'original' && mustRemoveCopies(sourceVmid, input)) return retirement;
  // A link copy that needs approval is listed with its replicas, so that one approval covers the whole image.
  if (lineage.isSuperseded && isReferencedByMarker(vmid, model))
    return lineage.mayBeNewer ? { removal: { ...removal, cause: 'REPLACED' }, when: 'LATER' } : undefined;
  const when = isBusy ? undefined : scheduleRemoval(vmid, { source, node }, { input, model, planned });
  // Any of these copies may become the one that stays, which is decided when its successor arrives.
  if (when === 'LATER' && lineage.baseCopy?.hasEarlierDisks) return undefined;
  return when && { removal: { ...removal, cause: 'REPLACED' }, when };
}

/**
 * Decides when a replica that is not current is removed. The scan must have found the disks of what remains: another
 * replica on its node, or else its original and the originals on its node. A template whose storage cannot be listed is
 * VERIFIED, but unchecked.
 */
function scheduleRemoval(
  vmid: number,
  { source, node }: CopyCandidate,
  context: PlanContext & { planned: ReadonlySet<string> },
): RemovalDecision['when'] | undefined {
  const { current, outdated, replaced, surplus } = classifyNodeReplicas({ source, node }, context);
  const isAmong = (replicas: readonly PlanTemplate[]) => replicas.some((replica) => replica.vmid === vmid);
  const isOpen = isAmong(replaced.filter(isExposed));
  const mayReplace = context.input.policy.outdated === 'replace' || isOpen;
  if (
    mayReplace &&
    (isAmong(outdated) || isOpen) &&
    context.planned.has(formatPlacementKey(source.vmid, node))
  )
    return 'LATER';
  // The replicas from before a template's registration as a class base are left to the administrator.
  const isMaintained = source.lineage.role === 'original' || context.model.classId !== undefined;
  const isSurplus = isAmong(surplus) && isMaintained && source.observed;
  if (!isSurplus && !(mayReplace && isAmong(replaced))) return undefined;
  const hasDisks = ({ observed }: PlanTemplate) => observed?.details.missingDisks?.length === 0;
  const originals = [source, ...listReplacingOriginals({ source, node }, context)];
  return current.some(hasDisks) || originals.every(hasDisks) ? 'NOW' : 'UNCHECKED';
}

/** Returns whether this scan has confirmed that an orphan's original is permanently gone. */
function isSourceLost(
  { lineage: { sourceVmid = 0, sourceReused } }: PlanTemplate,
  kind: GuestKind,
  { input, model }: PlanContext,
): boolean {
  if (sourceReused)
    return input.observation.templates.some(
      ({ vmid, isRead, details }) => vmid === sourceVmid && isRead && details,
    );
  return model.gone.has(sourceVmid) && !maySourceReappear(sourceVmid, kind, input);
}

/**
 * Returns whether the copies of an original must be removed. If a removed family built the original, the
 * administrator's choice to delete or keep its templates decides. Otherwise they are removed if the original's
 * version is retired.
 */
function mustRemoveCopies(vmid: number, { retired, abandoned }: PlanInput): boolean {
  return abandoned.get(vmid)?.isDiscarded ?? retired.has(vmid);
}

/** Selects a previous image whose days are over. */
function decideExpiry(copy: PlanTemplate, context: PlanContext): RemovalDecision | undefined {
  if (!copy.row || !hasExpired(copy.row, context.input.observation.at)) return undefined;
  const removal = describeCopyRemoval(copy, copy.vmid, context);
  return removal && { removal: { ...removal, cause: 'EXPIRED' }, when: 'NOW' };
}

/** Selects a link copy for removal if its version is retired. */
function decideLinkCopyRemoval(copy: PlanTemplate, context: PlanContext): RemovalDecision | undefined {
  if (!copy.lineage.origin || !mustRemoveCopies(copy.vmid, context.input)) return undefined;
  const removal = describeCopyRemoval(copy, copy.vmid, context);
  return removal && { removal: { ...removal, cause: 'RETIRED' }, when: 'NOW' };
}

/**
 * Describes the removal of a copy. Returns undefined if the copy has no lineage marker, if its node is not online,
 * or if the request does not cover `requestedVmid` on that node.
 */
function describeCopyRemoval(
  { observed, vmid, ...names }: PlanTemplate,
  requestedVmid: number,
  { input, model }: PlanContext,
) {
  if (!observed?.details.marker) return undefined;
  const { node, kind: guestKind } = observed;
  if (!isOnline(model, node) || !isRequested(input.request, { source: { vmid: requestedVmid }, node }))
    return undefined;
  // Use the source that the marker names, because the resolved lineage may point to a newer source.
  const { source: sourceVmid, token: markerToken } = observed.details.marker;
  return {
    kind: 'REMOVE',
    guestKind,
    vmid,
    node,
    name: getProxmoxName(names),
    sourceVmid,
    markerToken,
    classId: model.classId,
  } as const;
}

/**
 * Returns whether a missing source template may only have been converted to a regular guest for editing. A
 * guest with the same VMID is considered unrelated if its kind differs, or if both its name and creation time
 * differ.
 */
function maySourceReappear(sourceVmid: number, kind: GuestKind, { observation, rows }: PlanInput): boolean {
  const guest = observation.guests.find(({ vmid }) => vmid === sourceVmid);
  if (guest?.kind !== kind) return false;
  const row = rows.find(({ vmid }) => vmid === sourceVmid);
  const isOther = row?.builtAt && guest.builtAt && row.builtAt.getTime() !== guest.builtAt;
  return !isOther || row.name === guest.name;
}

/**
 * Returns whether other replicas name this one as their source. A copy from another cluster must outlive its
 * own replicas, because their lineage is resolved through it.
 */
function isReferencedByMarker(vmid: number, { replicas }: ClusterModel): boolean {
  return [...replicas.values()].flat().some(({ observed }) => observed?.details.marker?.source === vmid);
}

/**
 * Decides which of the originals that are pending removal can be removed now. An original must wait while it
 * has copies. Skips guests that were not scanned, are not on an online node or are no longer originals.
 */
export function planOriginalRemovals({ input, model }: PlanContext) {
  const ready: PlannedRemoval[] = [];
  const deferred: DeferredPlannedRemoval[] = [];
  for (const { vmid, removeAfter, blocker, tags: _tags, ...original } of input.pendingRemovals) {
    const source = model.sources.find((candidate) => candidate.vmid === vmid);
    const isOriginal = source?.lineage.role === 'original' && !source.lineage.origin;
    if (!isOriginal || !source.observed || source.name !== original.name) continue;
    const { node, kind: guestKind } = source.observed;
    if (!isRequested(input.request, { source, node }) || !isOnline(model, node)) continue;
    const copies = [...[...model.replicas.values()].flat(), ...model.sources].filter(
      ({ lineage }) => lineage.sourceVmid === vmid,
    );
    const reason = blocker ?? (copies.length > 0 ? describeDependentCopies(vmid, copies) : undefined);
    const removal = {
      kind: 'REMOVE',
      guestKind,
      vmid,
      node,
      name: getProxmoxName(source),
      sourceVmid: vmid,
      cause: 'RETIRED_ORIGINAL',
      original,
      removeAfter,
    } as const;
    if (reason) deferred.push({ ...removal, reason });
    else ready.push(removal);
  }
  return { ready, deferred };
}

/** Lists every removal of a plan, whether it is due or not. */
export function listSelectedRemovals({ removals, laterRemovals, deferredRemovals }: Plan): SelectedRemoval[] {
  return [...removals, ...laterRemovals, ...deferredRemovals];
}

/** Defers the removals for which `reasons`, keyed by VMID, has an entry. */
export function deferRemovals(plan: Plan, reasons: ReadonlyMap<number, Reason<GateBlockerCode>>): Plan {
  return {
    ...plan,
    removals: plan.removals.filter(({ vmid }) => !reasons.has(vmid)),
    laterRemovals: plan.laterRemovals.filter(({ vmid }) => !reasons.has(vmid)),
    deferredRemovals: listSelectedRemovals(plan).flatMap((removal) => {
      const reason = reasons.get(removal.vmid) ?? removal.reason;
      return reason ? { ...removal, reason } : [];
    }),
  };
}
