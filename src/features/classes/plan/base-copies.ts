/** Plans the copies that let every node of a class clone one of its registered bases. */
import { isWithinReach, type Availability, type TemplateLocation } from '../../../inventory/cloneable.ts';
import { formatReplicaName } from '../../placements/index.ts';
import { planBases } from './bases.ts';
import { planRemovals, type ClassGuest } from './deletion.ts';
import { assertCloneable, assertEnoughVmids, describeCopies, listIsoWarnings } from './deployment.ts';
import type { ClassFacts } from './facts.ts';
import { findClassBlocker, listAllowedNodes } from './placement.ts';
import { addAlternatives } from './sources.ts';
import { checkSpace, computeStorageCapabilities, reserveSpace, type StorageCapabilities } from './storage.ts';
import type { GuestPlan, PlannedGuest } from './types.ts';

export interface BaseCopyRequest {
  /** The base itself, and the bases with its content. */
  holders: readonly TemplateLocation[];
  availability: Availability;
  /** The copies of the base's VMID that no longer match it. */
  outdated: readonly ClassGuest[];
}

/** A node that needs a copy, but cannot get one at present. */
export interface SkippedNode {
  node: string;
  code: 'NO_NODE' | 'NO_SPACE';
  message: string;
}

export interface BaseCopyPlan extends GuestPlan {
  skipped: SkippedNode[];
}

/**
 * Plans a copy for each node of the class that cannot reach the base's content, and the removal of outdated copies.
 * A node that cannot get its copy does not hold up the others.
 *
 * @param classFacts - Facts whose source is the base.
 * @throws {ClassError} `COPY_NOT_POSSIBLE`, `NO_SPACE` or `VMID_RANGE_TOO_SMALL`
 */
export function planBaseCopies(classFacts: ClassFacts, request: BaseCopyRequest): BaseCopyPlan {
  // No guest is started, and only the holders can stand in for the base.
  const facts = { ...classFacts, spec: { ...classFacts.spec, start: false }, bases: [] };
  const capabilities = computeStorageCapabilities(facts.spec, facts.source, facts.nodes);
  const gaps = listAllowedNodes(facts).filter(
    (node) => !request.holders.some((holder) => isWithinReach(holder, node, request.availability)),
  );
  const skipped = gaps.flatMap((node) => findBaseCopyBlocker(facts, capabilities, node) ?? []);
  const targets = gaps.filter((gap) => !skipped.some(({ node }) => node === gap));
  const create = planCopies(facts, capabilities, targets);
  assertCloneable(facts, create);
  assertEnoughVmids(facts, create.length);
  // Students often still use an outdated copy. That must not fail the run, so blocked removals are not attempted.
  const { remove, keep } = planRemovals(request.outdated);
  const warnings = [...listIsoWarnings(facts, create, capabilities), ...checkSpace(facts, create)];
  return { ...describeCopies(facts, capabilities), create, remove, attempt: [], keep, warnings, skipped };
}

function findBaseCopyBlocker(
  facts: ClassFacts,
  capabilities: StorageCapabilities,
  node: string,
): SkippedNode | undefined {
  const blocker = findClassBlocker(facts, capabilities, node);
  if (blocker) return { node, code: 'NO_NODE', message: blocker.message };
  const copies = planCopies(facts, capabilities, [node]);
  const space = reserveSpace(facts, copies, { node: facts.source.node, viaLink: copies[0]?.viaLink });
  return 'reason' in space ? { node, code: 'NO_SPACE', message: space.reason.message } : undefined;
}

/** On shared storage, one copy serves all of the nodes. */
function planCopies(
  facts: ClassFacts,
  capabilities: StorageCapabilities,
  nodes: readonly string[],
): PlannedGuest[] {
  const { create } = planBases(facts, { nodes, capabilities, refresh: false });
  const name = formatCopyName(facts);
  return addAlternatives(facts, capabilities, create).map((copy) => ({ ...copy, name }));
}

/** Like every class guest, a copy avoids the names by which provisioning tools select other templates. */
function formatCopyName(facts: ClassFacts, suffix = 'replica'): string {
  const name = formatReplicaName(`<name>-${suffix}`, facts.source);
  return facts.templateNames?.has(name) ? formatCopyName(facts, `class-${suffix}`) : name;
}
