import { isReopenedSince } from '../../../inventory/lineage/reopened.ts';
import { isSuccessor } from '../../../inventory/lineage/successor.ts';
import type { Item, SeenItem } from '../../replication/plan/item.ts';
import { openLedger } from '../../replication/plan/space.ts';
import { isRequested, refuseSource } from '../../replication/plan/want.ts';
import { buildWorld, type World } from '../../replication/plan/world.ts';
import { isSelected } from '../../replication/policy/select.ts';
import { draftTransfer, type Ledgers } from './draft-transfer.ts';
import { findHold } from './find-hold.ts';
import type { LinkLine, LinkPlan, LinkPlanInput, LinkReason, PlannedTransfer } from './link-plan.ts';

interface Planning {
  input: LinkPlanInput;
  source: World;
  target: World;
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
  const planning: Planning = {
    input,
    source: buildWorld({ ...source, running: [] }),
    target: buildWorld({ ...target, running: [] }),
    ledgers: {
      source: openLedger(source.observation.storages),
      target: openLedger(target.observation.storages),
    },
    taken: new Set(),
  };
  const originals = planning.source.sources.filter(
    ({ lineage }) => lineage.role === 'original' && lineage.origin === undefined,
  );
  const held = findHold(input, planning.target);
  const results = originals.map((original) => judge(original, { ...planning, held }));
  return {
    from: link.from,
    to: link.to,
    held,
    lines: results.map(({ line }) => line),
    steps: results.flatMap(({ step }) => step ?? []),
  };
}

interface Judged {
  line: LinkLine;
  step?: PlannedTransfer;
}

function judge(original: Item, planning: Planning & { held?: LinkReason }): Judged {
  const { input, held } = planning;
  const { vmid: sourceVmid, name: sourceName } = original;
  const base = { sourceVmid, sourceName, warnings: [] };
  const copy = findCopy(original, planning);
  const there = copy && { vmid: copy.vmid, node: copy.node ?? undefined };
  if (copy && isCurrent(copy, original)) return { line: { ...base, ...there, status: 'PRESENT' } };
  if (input.running.has(sourceVmid)) return { line: { ...base, ...there, status: 'BEING_MADE' } };
  const unwanted = refuseWish(original, { input, isThere: copy !== undefined });
  if (unwanted)
    return { line: { ...base, ...there, status: copy ? 'OUTDATED' : 'NOT_WANTED', reason: unwanted } };
  const refuse = (reason: LinkReason): Judged => {
    const status = reason.code === 'REFUSED_BEFORE' ? 'FAILED' : 'NOT_POSSIBLE';
    return { line: { ...base, ...there, status: copy ? 'OUTDATED' : status, reason } };
  };
  const impossible = held ?? refuseSource(original, planning.source);
  if (impossible) return refuse(impossible);
  if (!isSeen(original))
    return refuse({ code: 'SOURCE_NOT_SEEN', message: `Template ${sourceVmid} was not seen` });
  const draft = draftTransfer(original, planning);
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
function findCopy(original: Item, { input, target }: Planning): Item | undefined {
  const { vmid } = original;
  const identify = ({ name, seen }: Item) => ({ vmid, name, tags: seen?.tags ?? [], pool: seen?.pool });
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
function isCurrent({ lineage, row }: Item, original: Item): boolean {
  if (isReopenedSince(original.row, row)) return false;
  const now = original.seen?.details.generation;
  const then = lineage.origin?.generation;
  return now === undefined || then === undefined || now === then;
}

function refuseWish(
  { vmid, name, seen }: Item,
  { input, isThere }: { input: LinkPlanInput; isThere: boolean },
): LinkReason | undefined {
  const { link, request, retired } = input;
  const template = { vmid, name, tags: seen?.tags ?? [], pool: seen?.pool };
  const { include, exclude } = link.templates;
  if (isSelected(exclude, template))
    return { code: 'EXCLUDED_TEMPLATE', message: `The link excludes template ${vmid}` };
  if (include && !isSelected(include, template))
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

function isSeen(item: Item): item is SeenItem {
  return item.seen !== undefined;
}
