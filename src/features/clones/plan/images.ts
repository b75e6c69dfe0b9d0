/** Groups a cluster's template rows by image: the disk content that an original shares with its copies. */
import { actsAsOriginal } from '../../../domain/template-role.ts';
import { findMatchingBase } from '../../../inventory/lineage/base-copies.ts';
import { mayHaveChangedSinceCopy } from '../../../inventory/lineage/generation.ts';
import { unknownGeneration } from '../../../inventory/lineage/marker.ts';
import { findOrigin, isSameTemplate } from '../../../inventory/lineage/origin.ts';
import { getImageKey } from '../../../inventory/previous-images.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';

const kinds = ['CURRENT', 'DISPLACED', 'PREVIOUS', 'OUTDATED', 'CLASS_BASE', 'DELETED'] as const;

export interface Image {
  readonly kind: (typeof kinds)[number];
  /** The row that stands for the image: its original if that exists, or else a copy. */
  readonly template: TemplateRow;
  /** The existing and deleted templates that have this image. */
  readonly rows: readonly TemplateRow[];
  /** See `CloneSource.builds`. */
  readonly builds: readonly string[];
}

/**
 * Lists the images with the name and pool of template `vmid` or its original, the current one first.
 *
 * @param rows - All rows of the cluster, including those of deleted templates.
 * @param displaced - The VMIDs of the originals that have lost their name to another.
 */
export function listImages(
  vmid: number,
  rows: readonly TemplateRow[],
  displaced: readonly number[],
): Image[] {
  const ranked = rows.toSorted((a, b) => rank(a) - rank(b));
  const asked = ranked.find((row) => row.vmid === vmid);
  const builds = [...Map.groupBy(ranked, ({ buildId, id }) => buildId ?? id).values()];
  const images = builds.flatMap((ofBuild) =>
    splitBuild(ofBuild).flatMap((group): Image[] => {
      const [template] = group;
      if (!template) return [];
      return [{ kind: classify(template, displaced), template, rows: group, builds: listBuilds(ofBuild) }];
    }),
  );
  const own = asked && images.find((image) => image.rows.includes(asked));
  if (!own) return [];
  const wanted = findOrigin(own.template, rows);
  return images
    .filter(({ template }) => isSameTemplate(findOrigin(template, rows), wanted))
    .sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || b.template.id - a.template.id);
}

/** Ranks the rows that could represent an image: existing before deleted, and originals before copies. */
function rank(row: TemplateRow): number {
  if (row.state === 'MISSING') return actsAsOriginal(row) ? 5 : 6;
  if (row.isClassTemplate) return row.isBaseCopy ? 4 : 3;
  if (actsAsOriginal(row)) return 0;
  return row.state === 'PREVIOUS' ? 1 : 2;
}

/** Returns whether an existing original may have had other content under its build ID, such as a replaced disk. */
export function wasReopened(row: TemplateRow): boolean {
  const { state, reopenedAt, discoveredAt, createdAt } = row;
  if (state === 'MISSING' || !actsAsOriginal(row)) return false;
  // An earlier date belongs to the template that had the VMID before.
  return reopenedAt !== null && reopenedAt > (discoveredAt ?? createdAt);
}

/**
 * A build has several images if its original was reopened. The state of a class base or a deleted template does not
 * say which of them it held, so those then form a group of their own.
 */
function splitBuild(rows: TemplateRow[]): TemplateRow[][] {
  const reopened = rows.find(wasReopened);
  const groups = Map.groupBy(rows, (row) => {
    if (row.isClassTemplate && mayHaveChangedSinceCopy(reopened, findMatchingBase(row, rows) ?? row))
      return 'earlier';
    if (row.state === 'MISSING' || row.isClassTemplate) return 'unknown';
    return row.state === 'PRESENT' || actsAsOriginal(row) ? 'present' : getImageKey(row);
  });
  return [...groups.keys()].filter((key) => key !== 'unknown').length > 1 ? [...groups.values()] : [rows];
}

function listBuilds(rows: readonly TemplateRow[]): string[] {
  const ids = rows.flatMap(({ buildId, generation, sourceGeneration }) => [
    buildId,
    generation,
    sourceGeneration,
  ]);
  return [...new Set(ids)].flatMap((id) => (id === null || id === unknownGeneration ? [] : id));
}

function classify(row: TemplateRow, displaced: readonly number[]): Image['kind'] {
  if (row.state === 'MISSING') return 'DELETED';
  if (row.isClassTemplate) return 'CLASS_BASE';
  if (row.state === 'ORPHANED') return 'DELETED';
  if (row.state !== 'PRESENT') return row.state;
  return displaced.includes(row.vmid) ? 'DISPLACED' : 'CURRENT';
}
