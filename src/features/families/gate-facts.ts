import type { Database } from '../../store/database.ts';
import type { FamilyRow } from '../placements/index.ts';
import type { GateFamily } from '../removals/index.ts';
import { readPendingOriginals } from './handlers/original-removal.ts';
import { parseVersionBuilds } from './plan/claims.ts';
import { computeRemovalDate, fingerprintRules, formatUnpinnedMark } from './plan/retention.ts';
import { compareVersions } from './plan/versions.ts';
import { parseStoredFamily } from './spec.ts';

/** Reads what the removal gate must know about each family, including the dormant ones. */
export async function readGateFamilies(database: Database): Promise<GateFamily[]> {
  const families = await database.family.findMany({ include: { versions: true, channels: true } });
  return families.map(toGateFamily);
}

export function toGateFamily(family: FamilyRow): GateFamily {
  const spec = parseStoredFamily(family.spec);
  const unpinnedMark = formatUnpinnedMark(spec);
  return {
    ...family,
    rulesFingerprint: fingerprintRules(spec),
    removesOriginals: spec.removeOriginals,
    neededSuccessors: spec.keep.versions ?? 1,
    isVersionedByDate: spec.version.from === 'CREATED',
    compareVersions: (a, b) => compareVersions(spec.version.order, a, b),
    versions: family.versions.map((version) => ({
      ...version,
      acceptedBuilds: parseVersionBuilds(version).accepted,
      isUnpinned: version.keptByRules === unpinnedMark,
      graceEndsAt:
        spec.removeOriginals && version.retiredAt
          ? computeRemovalDate(spec, { since: version.retiredAt })
          : null,
    })),
  };
}

/** Reads when the grace period ends for each template of a cluster that has one, by VMID. An original has its own. */
export async function readGracePeriodEnds(
  database: Database,
  clusterId: string,
): Promise<Map<number, Date | null>> {
  const versions = (await readGateFamilies(database)).flatMap((family) => family.versions);
  const ends = new Map<number | null, Date | null>(versions.map(({ id, graceEndsAt }) => [id, graceEndsAt]));
  const rows = await database.template.findMany({
    where: { clusterId },
    select: { vmid: true, versionId: true },
  });
  const originals = await readPendingOriginals(database, clusterId);
  return new Map([
    ...rows.map(({ vmid, versionId }) => [vmid, ends.get(versionId) ?? null] as const),
    ...originals.map(({ vmid, removeAfter }) => [vmid, removeAfter] as const),
  ]);
}
