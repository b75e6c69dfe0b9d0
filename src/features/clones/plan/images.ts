/** Groups a cluster's template rows by image: the disk content that an original shares with its copies. */
import { actsAsOriginal } from '../../../domain/template-role.ts';
import { getImageKey } from '../../../inventory/images.ts';
import { findMatchingBase } from '../../../inventory/lineage/base-copies.ts';
import { mayHaveChangedSinceCopy } from '../../../inventory/lineage/generation.ts';
import { unknownGeneration } from '../../../inventory/lineage/marker.ts';
import { findOrigin, isSameTemplate } from '../../../inventory/lineage/origin.ts';
import { parseProfile, type TemplateProfile } from '../../../inventory/lineage/profile.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { findImageFamily, isOtherVersion, type FamilyRecords } from './families.ts';

const kinds = [
  'CURRENT',
  'OTHER_VERSION',
  'DISPLACED',
  'PREVIOUS',
  'OUTDATED',
  'CLASS_BASE',
  'DELETED',
] as const;

export interface Image {
  readonly kind: (typeof kinds)[number];
  /** The row that stands for the image: its original if that exists, or else a copy. */
  readonly template: TemplateRow;
  /** The existing and deleted templates that have this image. */
  readonly rows: readonly TemplateRow[];
  /** See `CloneSource.builds`. */
  readonly builds: readonly string[];
  /** The profile of its original, which may be gone. */
  readonly origin: TemplateProfile;
  readonly family: string | undefined;
}

export interface NameRecords extends FamilyRecords {
  /** The VMIDs of the originals that have lost their name to another. */
  readonly displaced: readonly number[];
}

/**
 * Lists the images with the name and pool of template `vmid` or its original, the current one first. A family counts as
 * one name, whichever pools its versions are in.
 *
 * @param rows - All rows of the cluster, including those of deleted templates.
 */
export function listImages(vmid: number, rows: readonly TemplateRow[], names: NameRecords): Image[] {
  const ranked = rows.toSorted((a, b) => rank(a) - rank(b));
  const asked = ranked.find((row) => row.vmid === vmid);
  const builds = [...Map.groupBy(ranked, ({ buildId, id }) => buildId ?? id).values()];
  const images = builds.flatMap((ofBuild) =>
    splitBuild(ofBuild).flatMap((group): Image[] => {
      const [template] = group;
      if (!template) return [];
      const kind = classify(template, names);
      const origin = findOrigin(template, rows);
      const family = findImageFamily(template, origin, names);
      return [{ kind, template, rows: group, builds: listBuilds(ofBuild), origin, family }];
    }),
  );
  const own = asked && images.find((image) => image.rows.includes(asked));
  if (!own) return [];
  const listNamesakes = (wanted: readonly Image[]) =>
    images.filter((image) => wanted.some(({ origin }) => isSameTemplate(image.origin, origin)));
  // A displaced build has left its version, so only its name connects it to the family.
  const families = new Set(listNamesakes([own]).map(({ family }) => family));
  const versions = images.filter(({ family }) => family !== undefined && families.has(family));
  return listNamesakes([own, ...versions]).sort(
    (a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || b.template.id - a.template.id,
  );
}

/**
 * Indexes images by their `ctime`, in epoch seconds. A time is omitted if the cluster has a record of other content with
 * it: a template of any name, the build that a VMID had before, or the earlier disk of a reopened original.
 *
 * @param rows - All rows of the cluster, including those of deleted templates.
 */
export function indexByCreationTime(
  images: readonly Image[],
  rows: readonly TemplateRow[],
): Map<number, Image> {
  const overwritten = rows.flatMap(({ previousProfile }) => parseProfile(previousProfile) ?? []);
  const isShared = (time: number, image: Image) =>
    rows.some((row) => row.builtAt?.getTime() === time && !image.rows.includes(row)) ||
    overwritten.some(
      ({ builtAt, generation = '' }) => builtAt === time && !image.builds.includes(generation),
    ) ||
    wasReopened(image.template);
  return new Map(
    images.flatMap((image) => {
      const times = new Set(image.rows.flatMap(({ builtAt }) => builtAt?.getTime() ?? []));
      return [...times].filter((time) => !isShared(time, image)).map((time) => [time / 1000, image] as const);
    }),
  );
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

function classify(row: TemplateRow, { displaced, families }: NameRecords): Image['kind'] {
  if (row.state === 'MISSING') return 'DELETED';
  if (row.isClassTemplate) return 'CLASS_BASE';
  if (row.state === 'ORPHANED') return 'DELETED';
  if (row.state !== 'PRESENT') return row.state;
  if (displaced.includes(row.vmid)) return 'DISPLACED';
  return isOtherVersion(row, families) ? 'OTHER_VERSION' : 'CURRENT';
}
