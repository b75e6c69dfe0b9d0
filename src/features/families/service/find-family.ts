import { suggest } from '../../../lib/did-you-mean.ts';
import type { Database } from '../../../store/database.ts';
import { FamilyError } from '../family-error.ts';
import { readFamilies, type KnownFamily } from '../record/read-families.ts';

/** @throws {FamilyError} FAMILY_NOT_FOUND */
export async function findFamily(database: Pick<Database, 'family'>, name: string): Promise<KnownFamily> {
  const [family] = await readFamilies(database, [name]);
  if (family) return family;
  const known = (await readFamilies(database)).map((one) => one.name);
  throw new FamilyError('FAMILY_NOT_FOUND', `There is no family ${name}${suggest(name, known) || '.'}`, [
    'family',
  ]);
}

/** @throws {FamilyError} VERSION_NOT_FOUND */
export function findVersion(
  { name, versions }: KnownFamily,
  version: string,
): KnownFamily['versions'][number] {
  const found = versions.find((one) => one.name === version);
  if (found) return found;
  const known = suggest(
    version,
    versions.map((one) => one.name),
  );
  throw new FamilyError('VERSION_NOT_FOUND', `${name} has no version ${version}${known || '.'}`, ['version']);
}
