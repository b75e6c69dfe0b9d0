/** Selects the removals of a plan. The evaluation says which replicas are unneeded, and the removal gate comes after. */
import type { Reason } from '../../../domain/reason.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { describeDependentCopies } from '../../../guests/index.ts';
import { getProxmoxName } from '../../../inventory/assigned-name.ts';
import { isExposed } from '../../../inventory/exposure.ts';
import { findLostSourceName } from '../../../inventory/lineage/adoption.ts';
import { isRebuiltSince } from '../../../inventory/lineage/base-copy-states.ts';
import { hasExpired } from '../../../inventory/previous-images.ts';
import { isInScope, isUpToDate, listReplacingOriginals } from '../../placements/index.ts';
import { findRunningStep, isOnline, type PlanContext } from './context.ts';
import {
  findOrderingClass,
  isOwnCopy,
  isTransferred,
  type PlanOriginal,
  type PlanSource,
  type PlanTemplate,
} from './evaluated-scan.ts';
import type {
  GateBlockerCode,
  DeferredPlannedRemoval,
  Plan,
  SelectedRemoval,
  PlannedRemoval,
  PlannedStep,
} from './types.ts';
import { findOrphanCause, isKeptOutdated, listUnneededCopies, mustRemoveCopies } from './unwanted.ts';

interface RemovalContext extends PlanContext {
  /** The originals and link copies. */
  readonly byVmid: ReadonlyMap<number, PlanOriginal>;
  /** The IDs of the copies that are surplus or have been replaced. */
  readonly unneeded: ReadonlySet<number>;
  readonly steps: readonly PlannedStep[];
}

interface RemovalDecision {
  removal: PlannedRemoval;
  when: 'NOW' | 'LATER' | 'UNCHECKED';
}

/**
 * Selects the copies to remove: replaced and surplus replicas, copies of retired versions and, if the policy allows,
 * orphans. Considers only guests with their own lineage marker on online nodes. Blockers such as protection,
 * linked clones and locks are checked later. Removals in `now` can start; those in `later` must wait for a
 * replacement, and those in `deferred` for a scan that finds the replacement's disks.
 */
export function planCopyRemovals(planning: PlanContext, steps: readonly PlannedStep[]) {
  const { evaluation, templates, originals, bases } = planning;
  const context = {
    ...planning,
    byVmid: new Map(originals.map((original) => [original.vmid, original])),
    unneeded: listUnneededCopies(evaluation),
    steps,
  };
  const decisions = [
    ...templates
      .filter((row) => getTemplateRole(row) === 'replica')
      .map((copy) =>
        copy.state === 'PREVIOUS' ? decideExpiry(copy, context) : decideRemoval(copy, context),
      ),
    ...originals.map((original) => decideLinkCopyRemoval(original, context)),
    ...bases.flatMap((base) => base.replicas.map((copy) => decideBaseCopyRemoval(copy, base, context))),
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

function decideRemoval(replica: PlanTemplate, context: RemovalContext): RemovalDecision | undefined {
  const { evaluation, byVmid } = context;
  const { vmid, sourceVmid, state, mayBeNewer } = replica;
  if (!isOwnCopy(replica) || sourceVmid === null) return undefined;
  const removal = describeCopyRemoval(replica, sourceVmid, context);
  if (!removal) return undefined;
  const { node } = removal;
  const isBusy = findRunningStep(context, { vmid: sourceVmid, node }) !== undefined;
  const retirement = isBusy
    ? undefined
    : ({ removal: { ...removal, cause: 'RETIRED' }, when: 'NOW' } as const);
  if (evaluation.abandoned.get(vmid)?.isDiscarded) return retirement;
  if (state === 'ORPHANED') {
    if (belongsToClass(replica) || !isSourceLost(replica, context)) return undefined;
    const cause = findOrphanCause(vmid, evaluation);
    return cause === 'RETIRED' ? retirement : cause && { removal: { ...removal, cause }, when: 'NOW' };
  }
  // The replicas from before a template's registration as a class base are left to the administrator.
  const source = byVmid.get(sourceVmid);
  if (!source) return undefined;
  if (mustRemoveCopies(source, evaluation)) return retirement;
  // A link copy that needs approval is listed with its replicas, so that one approval covers the whole image.
  if (isTransferred(replica) && isReferencedByMarker(vmid, context))
    return mayBeNewer ? { removal: { ...removal, cause: 'REPLACED' }, when: 'LATER' } : undefined;
  const remaining = [source, ...listReplacingOriginals(source, node, context)];
  const when = isBusy ? undefined : scheduleRemoval(replica, { source, remaining }, context);
  return when && { removal: { ...removal, cause: 'REPLACED' }, when };
}

function belongsToClass({ classId, observed }: PlanTemplate): boolean {
  return classId !== null || observed?.details.marker?.classId !== undefined;
}

function decideBaseCopyRemoval(
  copy: PlanTemplate,
  base: PlanSource,
  context: RemovalContext,
): RemovalDecision | undefined {
  const removal = isOwnCopy(copy) ? describeCopyRemoval(copy, base.vmid, context) : undefined;
  if (!removal || findRunningStep(context, { vmid: base.vmid, node: removal.node })) return undefined;
  const when = scheduleRemoval(copy, { source: base, remaining: [base] }, context);
  // Any copy of the base's earlier disks may become the one that stays, which is decided when its successor arrives.
  if (when === 'LATER' && copy.state === 'OUTDATED' && !isRebuiltSince(base, copy)) return undefined;
  return when && { removal: { ...removal, cause: 'REPLACED', classId: findOrderingClass(base) }, when };
}

/**
 * Decides when a copy is removed, if at all. The scan must have found the disks of what stays: another copy on its
 * node, or else the `remaining` originals. A template whose storage cannot be listed is VERIFIED, but unchecked.
 */
function scheduleRemoval(
  copy: PlanTemplate,
  { source, remaining }: { source: PlanSource; remaining: readonly PlanTemplate[] },
  { unneeded, steps }: RemovalContext,
): RemovalDecision['when'] | undefined {
  const isNeeded = ({ id }: PlanTemplate) => !unneeded.has(id);
  if (isUpToDate(copy)) {
    if (!source.observed) return undefined;
  } else {
    if (isKeptOutdated(copy, source.policy)) return undefined;
    const isPlanned = steps.some((step) => step.sourceVmid === source.vmid && step.targetNode === copy.node);
    if (isPlanned && (isNeeded(copy) || isExposed(copy))) return 'LATER';
  }
  if (isNeeded(copy)) return undefined;
  const hasDisks = ({ observed }: PlanTemplate) => observed?.details.missingDisks?.length === 0;
  const current = source.replicas.filter(
    (other) => other.node === copy.node && isUpToDate(other) && isNeeded(other),
  );
  return current.some(hasDisks) || remaining.every(hasDisks) ? 'NOW' : 'UNCHECKED';
}

/** Returns whether this scan has confirmed that an orphan's original is permanently gone. */
function isSourceLost(orphan: PlanTemplate, context: PlanContext): boolean {
  const { at, templates, gone } = context.observation;
  // A later scan has found the loss, so this one may still show the original.
  if (Number(orphan.lastVerifiedAt) > at) return false;
  const successor = templates.find(({ vmid }) => vmid === orphan.sourceVmid);
  if (successor) return successor.isRead && successor.details !== undefined;
  return gone.some((vmid) => vmid === orphan.sourceVmid) && !maySourceReappear(orphan, context);
}

/** Selects a previous image whose days are over. */
function decideExpiry(copy: PlanTemplate, context: PlanContext): RemovalDecision | undefined {
  if (!hasExpired(copy, context.observation.at)) return undefined;
  const removal = describeCopyRemoval(copy, copy.vmid, context);
  return removal && { removal: { ...removal, cause: 'EXPIRED' }, when: 'NOW' };
}

/** Selects a link copy for removal if its version is retired. */
function decideLinkCopyRemoval(copy: PlanOriginal, context: PlanContext): RemovalDecision | undefined {
  if (!isTransferred(copy) || !mustRemoveCopies(copy, context.evaluation)) return undefined;
  const removal = describeCopyRemoval(copy, copy.vmid, context);
  return removal && { removal: { ...removal, cause: 'RETIRED' }, when: 'NOW' };
}

/**
 * Describes the removal of a copy. Returns undefined if the copy has no lineage marker, if its node is not online,
 * or if the request does not cover `requestedVmid` on that node.
 */
function describeCopyRemoval(copy: PlanTemplate, requestedVmid: number, context: PlanContext) {
  const { observed, vmid } = copy;
  if (!observed?.details.marker) return undefined;
  const { node, kind: guestKind } = observed;
  if (!isOnline(context, node) || !isInScope(context.request, { vmid: requestedVmid, node }))
    return undefined;
  // Use the source that the marker names, because the row may point to a newer source.
  const { source: sourceVmid, token: markerToken } = observed.details.marker;
  return {
    kind: 'REMOVE',
    guestKind,
    vmid,
    node,
    name: getProxmoxName(copy),
    sourceVmid,
    lostSourceName: findLostSourceName(copy),
    markerToken,
  } as const;
}

/**
 * Returns whether a missing source template may only have been converted to a regular guest for editing. A
 * guest with the same VMID is considered unrelated if its kind differs, or if both its name and creation time
 * differ.
 */
function maySourceReappear(
  { sourceVmid, observed }: PlanTemplate,
  { observation, rows }: PlanContext,
): boolean {
  const guest = observation.guests.find(({ vmid }) => vmid === sourceVmid);
  if (!guest || guest.kind !== observed?.kind) return false;
  const row = rows.find(({ vmid }) => vmid === sourceVmid);
  const isOther = row?.builtAt && guest.builtAt && row.builtAt.getTime() !== guest.builtAt;
  return !isOther || row.name === guest.name;
}

/**
 * Returns whether other replicas name this one as their source. A copy from another cluster must outlive its
 * own replicas, because their lineage is resolved through it.
 */
function isReferencedByMarker(vmid: number, { templates }: PlanContext): boolean {
  return templates.some(
    (row) => getTemplateRole(row) === 'replica' && row.observed?.details.marker?.source === vmid,
  );
}

/**
 * Decides which of the originals that are pending removal can be removed now. An original must wait while it
 * has copies. Skips guests that were not scanned, are not on an online node or are no longer originals.
 */
export function planOriginalRemovals(context: PlanContext) {
  const ready: PlannedRemoval[] = [];
  const deferred: DeferredPlannedRemoval[] = [];
  for (const { vmid, removeAfter, blocker, tags: _tags, ...original } of context.pendingRemovals) {
    const source = context.originals.find((candidate) => candidate.vmid === vmid);
    if (!source?.observed || isTransferred(source) || source.name !== original.name) continue;
    const { node, kind: guestKind } = source.observed;
    if (!isInScope(context.request, { vmid, node }) || !isOnline(context, node)) continue;
    const copies = context.templates.filter(
      (row) => row.sourceVmid === vmid && getTemplateRole(row) !== 'link-copy' && !row.isBaseCopy,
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
