/** Lists the images from which an original can be recovered: previous images, and those of deleted originals. */
import { whereReplica } from '../domain/template-role.ts';
import type { Database } from '../store/database.ts';
import { readLostProfile } from './lineage/adoption.ts';
import type { TemplateProfile } from './lineage/profile.ts';
import { getImageKey, isIntactCopy } from './previous-images.ts';
import type { TemplateRow } from './template-rows.ts';

/** Disk content that only copies still hold. */
export interface KeptImage {
  /** The original as it was last seen. After the loss of the database, this is an estimate. */
  readonly original: TemplateProfile;
  /** The first of `copies`, by whose VMID users choose the image. */
  readonly copy: TemplateRow;
  /** The intact ones come first. */
  readonly copies: readonly TemplateRow[];
  /** When the image came into use, if that is known. */
  readonly since: Date | null;
  /** When it was replaced or its original was found deleted, if that is known. */
  readonly until: Date | null;
  /** When a previous image expires. Null for the replicas of a deleted original. */
  readonly keptUntil: Date | null;
}

/** Reads a cluster's kept images, the newest first. A legacy replica is omitted, because nothing proves its content. */
export async function readKeptImages(
  database: Pick<Database, 'template'>,
  clusterId: string,
): Promise<KeptImage[]> {
  const rows = await database.template.findMany({
    where: {
      clusterId,
      ...whereReplica,
      state: { in: ['PREVIOUS', 'ORPHANED'] },
      classId: null,
      sourceGeneration: { not: null },
    },
  });
  return [...Map.groupBy(rows.toSorted(byPreference), getImageKey).values()]
    .flatMap((copies) => describeImage(copies) ?? [])
    .toSorted((a, b) => Number(b.since) - Number(a.since) || b.copy.vmid - a.copy.vmid);
}

/** Returns undefined for an image that came over a link, because its original belongs in another cluster. */
function describeImage(copies: readonly TemplateRow[]): KeptImage | undefined {
  const [copy] = copies;
  if (!copy) return undefined;
  const original = readLostProfile(copy);
  if (original.clusterId !== undefined) return undefined;
  return {
    original,
    copy,
    copies,
    since: copy.currentSince ?? (original.isEstimate ? copy.builtAt : new Date(original.discoveredAt)),
    until: copy.replacedAt ?? copy.orphanedAt,
    keptUntil: copies.find(({ state }) => state === 'PREVIOUS')?.keptUntil ?? null,
  };
}

function byPreference(a: TemplateRow, b: TemplateRow): number {
  return (
    Number(isIntactCopy(b)) - Number(isIntactCopy(a)) ||
    Number(b.state === 'PREVIOUS') - Number(a.state === 'PREVIOUS') ||
    a.vmid - b.vmid
  );
}
