/** Tells `features/names` which tags the templates of each family should have. */
import { z } from 'zod';
import { isRevoked } from '../../inventory/revocations.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import type { FamilyTagLookup, NamingInputs } from '../names/index.ts';
import { computeChannelTags } from './plan/channel-tags.ts';
import { reconcileFamilies } from './reconciler.ts';
import { readFamilies, type StoredFamily } from './repository.ts';

interface NamingContext {
  readonly store: Store;
  readonly clock: Clock;
}

/** Returns what the name reconciler needs from families. */
export function createNamingInputs(context: NamingContext): NamingInputs {
  return {
    updateChannels: () => reconcileFamilies(context),
    loadFamilyTags: () => loadFamilyTags(context),
  };
}

/** Returns a function that finds a version's tags. */
export async function loadFamilyTags({ store, clock }: NamingContext): Promise<FamilyTagLookup> {
  // Few families need tags. Filtering first avoids loading every version after each scan.
  const rows = await store.prisma.family.findMany({
    where: { dormant: false },
    select: {
      name: true,
      spec: true,
      _count: { select: { versions: { where: { revokedFrom: { not: null } } } } },
    },
  });
  const names = rows
    .filter(({ spec, _count: revoked }) => revoked.versions > 0 || setsNamesOrTags(spec))
    .map(({ name }) => name);
  if (names.length === 0) return () => undefined;
  return indexFamilyTags(await readFamilies(store.prisma, names), clock.now());
}

/** Indexes the tags of those families that have any at `now` (epoch milliseconds). */
export function createFamilyTagLookup(families: readonly StoredFamily[], now: number): FamilyTagLookup {
  const isManaged = ({ spec, versions }: StoredFamily) =>
    namingFamilySchema.safeParse(spec).success || versions.some(({ revokedFrom }) => revokedFrom !== null);
  return indexFamilyTags(families.filter(isManaged), now);
}

function indexFamilyTags(families: readonly StoredFamily[], now: number): FamilyTagLookup {
  const tagsByVersion = new Map(
    families.flatMap((family) => {
      const channels = family.spec.channels === 'tags' ? family.channels : [];
      const tags = { family: family.name, ...computeChannelTags({ ...family, channels }, now) };
      return family.versions.map(
        (version) => [version.id, { ...tags, isRevoked: isRevoked(version, now) }] as const,
      );
    }),
  );
  return (versionId) => tagsByVersion.get(versionId);
}

const namingFamilySchema = z.union([
  z.object({ channels: z.literal('tags') }),
  z.object({ aliases: z.record(z.string(), z.unknown()).refine((map) => Object.keys(map).length > 0) }),
  z.object({ source: z.object({}) }),
]);

/** Checks only these keys of a stored definition, so that an invalid family without them stops no renaming. */
function setsNamesOrTags(spec: string): boolean {
  return namingFamilySchema.safeParse(JSON.parse(spec)).success;
}
