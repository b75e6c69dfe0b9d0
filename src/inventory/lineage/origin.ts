/** Decides which rows belong to one template, across its rebuilds and despite reused VMIDs. */
import { actsAsOriginal } from '../../domain/template-role.ts';
import type { TemplateRow } from '../template-rows.ts';
import { readLostProfile } from './adoption.ts';
import { getHomePool, readProfile, type TemplateProfile } from './profile.ts';
import { isPublished } from './publication.ts';

/** What is known about the original from which a guest was made. */
export type Origin = Pick<TemplateProfile, 'name'> & Partial<TemplateProfile>;

/**
 * Returns the profile of an original, or of a copy's original. Only a copy that still follows its original is traced
 * by its source VMID. For any other, that VMID may belong to an unrelated template by now.
 *
 * @param rows - All template rows of the cluster.
 */
export function findOrigin(row: TemplateRow, rows: readonly TemplateRow[]): TemplateProfile {
  if (actsAsOriginal(row)) return readProfile(row);
  const follows = (row.state === 'PRESENT' || row.state === 'OUTDATED') && !isPublished(row);
  const source = follows && rows.find((other) => other.vmid === row.sourceVmid && actsAsOriginal(other));
  return source ? readProfile(source) : readLostProfile(row);
}

/** The builds of one template share their name and, as far as these are known, their guest type and pool. */
export function isSameTemplate(a: Origin, b: Origin): boolean {
  if (a.name !== b.name) return false;
  if (!a.kind || !b.kind) return true;
  return (
    a.kind === b.kind && (getHomePool(a) === getHomePool(b) || [a, b].some(({ isEstimate }) => isEstimate))
  );
}
