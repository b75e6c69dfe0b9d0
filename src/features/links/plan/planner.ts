import { createSpaceLedger } from '../../../guests/index.ts';
import { isReopenedSince } from '../../../inventory/lineage/generation.ts';
import { isSuccessor } from '../../../inventory/lineage/lineage.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import {
  buildClusterModel,
  findSourceBlocker,
  isRequested,
  matchesSelector,
  type ClusterModel,
  type ObservedPlanTemplate,
  type PlanTemplate,
} from '../../replication/index.ts';
import { planTransfer, type Ledgers } from './transfer.ts';
import type { LinkPlacement, LinkPlan, LinkPlanInput, LinkReason, PlannedTransfer } from './types.ts';

interface PlanContext {
  input: LinkPlanInput;
  source: ClusterModel;
  target: ClusterModel;
  ledgers: Ledgers;
  /** Ids that steps of this plan took. */
  taken: Set<number>;
}

/**
 * Which originals go over a link, and why not more. Pure. What came over a link before is sent to no third cluster, and
 * of bases of classes nothing is.
 */
export function planLink(input: LinkPlanInput): LinkPlan {
  const { link, source, target } = input;
  const planning: PlanContext = {
    input,
    source: buildClusterModel({ ...source, running: [] }),
    target: buildClusterModel({ ...target, running: [] }),
    ledgers: {
      source: createSpaceLedger(source.observation.storages),
      target: createSpaceLedger(target.observation.storages),
    },
    taken: new Set(),
  };
  const originals = planning.source.sources.filter(
    ({ lineage }) => lineage.role === 'original' && lineage.origin === undefined,
  );
  const blocker = findLinkBlocker(input, planning.target);
  const results = originals.map((original) => planOriginal(original, { ...planning, blocker }));
  return {
    from: link.from,
    to: link.to,
    blocker,
    lines: results.map(({ line }) => line),
    steps: results.flatMap(({ step }) => step ?? []),
  };
}

interface OriginalPlan {
  line: LinkPlacement;
  step?: PlannedTransfer;
}

function planOriginal(
  original: PlanTemplate,
  planning: PlanContext & { blocker?: LinkReason },
): OriginalPlan {
  const { input, blocker } = planning;
  const { vmid: sourceVmid, name: sourceName } = original;
  const base = { sourceVmid, sourceName, warnings: [] };
  const copy = findCopy(original, planning);
  const there = copy && { vmid: copy.vmid, node: copy.node ?? undefined };
  if (copy && isCurrent(copy, original)) return { line: { ...base, ...there, status: 'PRESENT' } };
  if (input.running.has(sourceVmid)) return { line: { ...base, ...there, status: 'BEING_MADE' } };
  const unwanted = findExclusion(original, { input, isThere: copy !== undefined });
  if (unwanted)
    return { line: { ...base, ...there, status: copy ? 'OUTDATED' : 'NOT_WANTED', reason: unwanted } };
  const refuse = (reason: LinkReason): OriginalPlan => {
    const status = reason.code === 'REFUSED_BEFORE' ? 'FAILED' : 'NOT_POSSIBLE';
    return { line: { ...base, ...there, status: copy ? 'OUTDATED' : status, reason } };
  };
  const impossible = blocker ?? findSourceBlocker(original, planning.source);
  if (impossible) return refuse(impossible);
  if (!isObserved(original))
    return refuse({ code: 'SOURCE_NOT_SEEN', message: `Template ${sourceVmid} was not seen` });
  const draft = planTransfer(original, planning);
  if ('reason' in draft) return refuse(draft.reason);
  const { step, warnings } = draft;
  planning.taken.add(step.vmid);
  const { vmid, node, bytes } = step;
  return {
    line: {
      ...base,
      status: copy ? 'OUTDATED' : 'WANTED',
      replacesVmid: copy?.vmid,
      vmid,
      node,
      bytes,
      warnings,
    },
    step,
  };
}

/** Finds the target's copy of an original. Ignores copies of unrelated templates that had the same VMID. */
function findCopy(original: PlanTemplate, { input, target }: PlanContext): PlanTemplate | undefined {
  const { vmid } = original;
  const identify = ({ name, seen }: PlanTemplate) => ({
    vmid,
    name,
    tags: seen?.tags ?? [],
    pool: seen?.pool,
  });
  const copies = target.sources.filter(
    ({ lineage: { origin } }) => origin?.clusterId === input.link.from && origin.vmid === vmid,
  );
  return (
    copies.find((copy) => isCurrent(copy, original)) ??
    copies.find(
      (copy) =>
        copy.lineage.origin?.generation === original.seen?.details.generation ||
        isSuccessor(identify(copy), identify(original), input.source.findFamily),
    )
  );
}

/** Whether a copy is of the generation that its original has; where nobody knows one of them, it is. */
function isCurrent({ lineage, row }: PlanTemplate, original: PlanTemplate): boolean {
  if (isReopenedSince(original.row, row)) return false;
  const now = original.seen?.details.generation;
  const then = lineage.origin?.generation;
  return now === undefined || then === undefined || now === then;
}

function findExclusion(
  { vmid, name, seen }: PlanTemplate,
  { input, isThere }: { input: LinkPlanInput; isThere: boolean },
): LinkReason | undefined {
  const { link, request, retired } = input;
  const template = { vmid, name, tags: seen?.tags ?? [], pool: seen?.pool };
  const { include, exclude } = link.templates;
  if (matchesSelector(exclude, template))
    return { code: 'EXCLUDED_TEMPLATE', message: `The link excludes template ${vmid}` };
  if (include && !matchesSelector(include, template))
    return { code: 'NOT_SELECTED', message: `The link's templates.include does not name template ${vmid}` };
  if (retired?.has(vmid))
    return {
      code: 'VERSION_RETIRED',
      message: `The version of template ${vmid} was retired: it is not sent`,
    };
  if (isThere && link.outdated === 'keep')
    return { code: 'OUTDATED_KEPT', message: 'The link keeps copies of older generations (outdated: keep)' };
  if (isRequested(request, { source: { vmid }, node: '' })) return undefined;
  return { code: 'NOT_REQUESTED', message: 'It is wanted, but this request asks for something else' };
}

function isObserved(item: PlanTemplate): item is ObservedPlanTemplate {
  return item.seen !== undefined;
}

/** One broken transfer is chance; with so many the next one would most likely leave one more. */
const maxLeftovers = 2;

/** Why nothing at all is sent over a link. What is not known of the target is never taken for missing there. Pure. */
function findLinkBlocker(input: LinkPlanInput, there: ClusterModel): LinkReason | undefined {
  const { source, target, link, leftovers = [] } = input;
  const closed = findClusterBlocker(source.observation) ?? findClusterBlocker(target.observation);
  if (closed) return closed;
  if (link.paused) return { code: 'PAUSED', message: `The link to cluster ${link.to} is paused` };
  if (target.paused) {
    const message = `Replication of cluster ${link.to} is paused: nothing is sent there; let it go on with: hub replicate resume ${link.to}`;
    return { code: 'PAUSED', message };
  }
  const known = new Set(target.rows.map(({ vmid }) => vmid));
  const unread = target.observation.templates.find(
    ({ vmid, details }) => details === undefined && !known.has(vmid),
  );
  const dark = there.nodes.find(({ state, listed }) => state === 'ONLINE' && !listed);
  if (unread ?? dark) {
    const what = unread ? `template ${unread.vmid} on ${unread.node}` : `node ${dark?.name}`;
    const message = `What is in cluster ${link.to} is not known for certain (${what} cannot be read), so nothing is sent there`;
    return { code: 'TARGET_NOT_LISTED', message };
  }
  if (leftovers.length >= maxLeftovers) {
    const message = `Transfers to cluster ${link.to} break off, and each leaves something that only root can remove: nothing is sent there until that is done. ${leftovers.join(' ')}`;
    return { code: 'LEFTOVERS', message };
  }
  const open = target.entries.filter(({ node }) => node !== undefined);
  if (open.length > 0) return undefined;
  const [first] = target.entries;
  const why = first?.fault ?? 'there is none';
  return { code: 'NO_ENTRY', message: `The link's token finds no way into cluster ${link.to}: ${why}` };
}

function findClusterBlocker({
  clusterId,
  reachable,
  failure,
  guestsHidden,
  quorate,
}: ClusterObservation): LinkReason | undefined {
  if (!reachable) {
    const message = failure?.message ?? 'it does not answer';
    return { code: 'CLUSTER_UNREACHABLE', message: `Cluster ${clusterId} cannot be reached: ${message}` };
  }
  if (guestsHidden)
    return { code: 'NO_GUESTS_VISIBLE', message: `Cluster ${clusterId}: ${guestsHidden.message}` };
  if (quorate !== false) return undefined;
  return { code: 'NO_QUORUM', message: `Cluster ${clusterId} has no quorum and refuses every change` };
}
