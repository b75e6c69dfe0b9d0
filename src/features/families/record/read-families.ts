import type { FamilyChannel, FamilyVersion } from '../../../../prisma/generated/sqlite/client.ts';
import type { Database } from '../../../store/database.ts';
import { parseStoredFamily, type FamilySpec } from '../rules/family-spec.ts';

/** A family as the store has it. */
export interface KnownFamily {
  readonly id: number;
  readonly name: string;
  readonly spec: FamilySpec;
  readonly fromFile: boolean;
  /** Sentences as a JSON list. */
  readonly remarks: string;
  readonly versions: readonly FamilyVersion[];
  readonly channels: readonly FamilyChannel[];
}

/** All families in the order in which they claim originals, or those with some names. */
export async function readFamilies(
  database: Pick<Database, 'family'>,
  names?: readonly string[],
): Promise<KnownFamily[]> {
  const rows = await database.family.findMany({
    where: { dormant: false, name: names && { in: [...names] } },
    orderBy: [{ place: 'asc' }, { id: 'asc' }],
    include: { versions: { orderBy: { id: 'asc' } }, channels: { orderBy: { name: 'asc' } } },
  });
  return rows.map(({ spec, ...row }) => ({ ...row, spec: parseStoredFamily(spec) }));
}
