/** When a replication run may remove a copy of a class base. `deleteClass` and requested removals have their own rules. */
import type { Availability } from '../../../inventory/cloneable.ts';
import { isAvailable, isIntactCopy, listHolders } from '../../../inventory/images.ts';
import { findMatchingBase, isSourceBase } from '../../../inventory/lineage/base-copies.ts';
import { hasSuccessor, isRebuiltSince } from '../../../inventory/lineage/base-copy-states.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';

export interface BaseCopyFacts {
  /** The cluster's existing templates. */
  readonly templates: readonly TemplateRow[];
  readonly availability: Availability;
}

/**
 * Returns the template that makes a copy dispensable, or undefined if the copy must stay. The copy must have a
 * successor, and the template must be intact and available:
 * - the base, if it has the copy's disks, or if it was rebuilt and registered again;
 * - otherwise the orphan that is kept with the same earlier disks, which no run removes.
 */
export function findBaseCopyStandIn(
  copy: TemplateRow,
  { templates, availability }: BaseCopyFacts,
): TemplateRow | undefined {
  const base = templates.find((row) => row.replicate && isSourceBase(row, copy));
  if (!base || copy.state === 'ORPHANED' || !hasSuccessor(copy, base, templates)) return undefined;
  const isRebuilt = copy.state === 'OUTDATED' && isRebuiltSince(base, copy);
  const needsOnlyBase = findMatchingBase(copy, templates) === base || isRebuilt;
  const candidates = needsOnlyBase
    ? [base]
    : listHolders(copy, templates).filter((row) => row.isBaseCopy && row.state === 'ORPHANED');
  return candidates.find((row) => isIntactCopy(row) && isAvailable(row, availability));
}
