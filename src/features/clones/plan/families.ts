/** Relates images to families. Only the list of clones uses these rules: they decide neither lineage nor removals. */
import { actsAsOriginal } from '../../../domain/template-role.ts';
import type { TemplateProfile } from '../../../inventory/lineage/profile.ts';
import type { FamilyLookup } from '../../../inventory/lineage/successors.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { latestChannel, type Evaluation } from '../../placements/index.ts';

export interface FamilyRecords {
  readonly families: Evaluation['families'];
  /** The cloud images that Template Hub built. They belong to their family under any name. */
  readonly builds: readonly { readonly buildId: string | null; readonly family: string }[];
  readonly findFamily: FamilyLookup;
}

/**
 * Returns the name of the family of the image that `row` stands for. An existing original has a recorded version if its
 * family has accepted it. That record may end with the original, so the family's rules then decide.
 */
export function findImageFamily(
  row: TemplateRow,
  origin: TemplateProfile,
  { families, builds, findFamily }: FamilyRecords,
): string | undefined {
  const build = builds.find(({ buildId }) => buildId !== null && buildId === row.buildId);
  const recorded = findRecordedFamily(row, families)?.name ?? build?.family;
  const hasOriginal = actsAsOriginal(row) && row.state !== 'MISSING';
  return hasOriginal ? recorded : (recorded ?? findFamily(origin)?.family);
}

/** Returns whether a template is in a family whose `latest` channel points to another version. */
export function isOtherVersion(row: TemplateRow, families: FamilyRecords['families']): boolean {
  const channels = findRecordedFamily(row, families)?.channels ?? [];
  return channels.some(
    ({ name, versionId }) => name === latestChannel && versionId !== null && versionId !== row.versionId,
  );
}

function findRecordedFamily({ versionId }: TemplateRow, families: FamilyRecords['families']) {
  return families.find(({ versions }) => versions.some(({ id }) => id === versionId));
}
