/**
 * Writes the names and tags of templates to Proxmox, whether or not they belong to a family.
 *
 * 1. The evaluation decides each name (`placements/names.ts`), and `plan/tags.ts` decides the tags. Families
 *    contribute their channel tags through `NamingInputs`.
 * 2. `drift.ts` compares both with the last scan.
 * 3. `sync.ts` writes what differs, and records the result. `handover.ts` makes a rename or a removal wait
 *    for the successor.
 *
 * `reconciler.ts` repeats this for each cluster whose evaluation has changed.
 */

export { planNamesAndTags, type FamilyTagLookup, type ManagedCluster } from './drift.ts';
export { handOverBeforeRemoval } from './handover.ts';
export { predictNamesAndTags } from './model.ts';
export { toChannelTag, type ChannelTags } from './plan/tags.ts';
export { createNameReconciler, type NameReconciler, type NamingInputs } from './reconciler.ts';
