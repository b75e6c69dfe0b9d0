/** Lists the images that only replicas still hold, because their original was deleted, rebuilt or has lost a disk. */
import { whereActsAsOriginal, whereReplica } from '../domain/template-role.ts';
import type { Database } from '../store/database.ts';
import { markDeletedBuilds } from './deleted-builds.ts';
import { getImageKey, isUnchangedCopy } from './images.ts';
import { readLostProfile } from './lineage/adoption.ts';
import { readProfile, type TemplateProfile } from './lineage/profile.ts';
import { getBuildKey } from './revocations.ts';
import type { TemplateRow } from './template-rows.ts';

/** Disk content that only copies still hold. */
export interface KeptImage {
  /** The original as it was last seen. After the loss of the database, this is an estimate. */
  readonly original: TemplateProfile;
  /** The first of `copies`, by whose VMID users choose the image. */
  readonly copy: TemplateRow;
  /** The intact ones come first. */
  readonly copies: readonly TemplateRow[];
  /** See `markDeletedBuilds`. */
  readonly isDeletedBuild: boolean;
  /** When the image came into use, if that is known. */
  readonly since: Date | null;
  /** When it was replaced or its original was found deleted, if that is known. */
  readonly until: Date | null;
  /** When a previous image expires. Null for any other image. */
  readonly keptUntil: Date | null;
  /** Set if the original still exists, but has lost a disk. */
  readonly damagedOriginal?: TemplateRow;
  /** Whether its build is or will be revoked. */
  readonly hasRevocation?: boolean;
}

/**
 * Reads a cluster's kept images, the newest first and deleted builds last. A legacy replica is omitted, because
 * nothing proves its content.
 */
export async function readKeptImages(
  database: Pick<Database, 'template' | 'revokedBuild'>,
  clusterId: string,
): Promise<KeptImage[]> {
  const recorded = await database.template.findMany({ where: { clusterId, ...whereActsAsOriginal } });
  const originals = recorded.filter(({ state }) => state !== 'MISSING');
  const damaged = originals.filter(({ integrity }) => integrity === 'DISK_MISSING');
  const rows = await database.template.findMany({
    where: {
      clusterId,
      ...whereReplica,
      OR: [
        { state: { in: ['PREVIOUS', 'ORPHANED', 'OUTDATED'] } },
        { state: 'PRESENT', sourceVmid: { in: damaged.map(({ vmid }) => vmid) } },
      ],
      classId: null,
      sourceGeneration: { not: null },
    },
  });
  const revocations = await database.revokedBuild.findMany({ where: { revokedFrom: { not: null } } });
  const revoked = new Set(revocations.map(({ buildId }) => buildId));
  const images = [...Map.groupBy(rows.toSorted(byPreference), getImageKey).values()]
    .flatMap((copies) => describeImage(copies, originals, revoked) ?? [])
    .toSorted((a, b) => Number(b.since) - Number(a.since) || b.copy.vmid - a.copy.vmid);
  const kept = new Set(rows.map(({ buildId }) => buildId));
  const builds = recorded
    .filter(({ state, buildId }) => state !== 'MISSING' || !kept.has(buildId))
    .map((row) => readProfile(row));
  return markDeletedBuilds(images, builds);
}

/** Returns undefined for an image that came over a link, because its original belongs in another cluster. */
function describeImage(
  copies: readonly TemplateRow[],
  originals: readonly TemplateRow[],
  revoked: ReadonlySet<string>,
): Omit<KeptImage, 'isDeletedBuild'> | undefined {
  const [copy] = copies;
  if (!copy) return undefined;
  const source =
    copy.state === 'ORPHANED' ? undefined : originals.find(({ vmid }) => vmid === copy.sourceVmid);
  // A replica has no record of an original that still has the generation from which it was copied.
  const original = source?.generation === copy.sourceGeneration ? readProfile(source) : readLostProfile(copy);
  if (original.clusterId !== undefined || (original.isEstimate && source?.sourceClusterId)) return undefined;
  return {
    original,
    copy,
    copies,
    since: copy.currentSince ?? (original.isEstimate ? copy.builtAt : new Date(original.discoveredAt)),
    until: copy.replacedAt ?? copy.orphanedAt,
    keptUntil: copies.find(({ state }) => state === 'PREVIOUS')?.keptUntil ?? null,
    damagedOriginal: copy.state === 'PRESENT' ? source : undefined,
    hasRevocation: revoked.has(getBuildKey(copy)),
  };
}

function byPreference(a: TemplateRow, b: TemplateRow): number {
  return (
    Number(isUnchangedCopy(b)) - Number(isUnchangedCopy(a)) ||
    Number(b.state === 'PREVIOUS') - Number(a.state === 'PREVIOUS') ||
    a.vmid - b.vmid
  );
}
