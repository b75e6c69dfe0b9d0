import type { Database } from '../../../store/database.ts';
import type { Store } from '../../../store/store.ts';
import type { Clock } from '../../../lib/clock.ts';
import { lockFamilies } from '../record/lock-families.ts';
import { readFamilies } from '../record/read-families.ts';
import { recordFamilies } from '../record/record-families.ts';
import { writeMembers } from '../record/write-members.ts';
import { isValidVersion } from '../rules/compare-versions.ts';
import { familySchema } from '../rules/family-spec.ts';
import { findPatternFault } from '../rules/version-pattern.ts';

/** Families of clusters files. */
export interface ConfiguredFamilies {
  /** Those of this process's file, in its order. */
  readonly families: readonly unknown[];
  /** Names that the files of other servers have: they stay. */
  readonly others?: ReadonlySet<string>;
}

/**
 * Writes which families the clusters file names, in its order. One that no file names any more lets go of its originals and
 * lies dormant with what people did to it, revocations and channels, until a file names it again. One that was made through
 * the API and has the same name is the file's from now on.
 */
export async function recordConfiguredFamilies(
  tools: { readonly store: Store; readonly clock: Clock },
  { families, others = new Set() }: ConfiguredFamilies,
): Promise<void> {
  const { store } = tools;
  const specs = families.map((family) => familySchema.parse(family));
  const wanted = specs.map((spec) => ({ name: spec.name, spec: JSON.stringify(spec) }));
  const own = new Set(wanted.map(({ name }) => name));
  const known = await store.prisma.family.findMany({
    where: { fromFile: true, dormant: false },
    orderBy: [{ place: 'asc' }, { id: 'asc' }],
  });
  const write = (some: readonly { name: string; spec: string }[]) =>
    JSON.stringify(some.map(({ name, spec }) => [name, spec]));
  const isSame = write(known.filter(({ name }) => own.has(name))) === write(wanted);
  if (isSame && known.every(({ name }) => own.has(name) || others.has(name))) {
    if (await hasInvalidRetirements(store.prisma)) await recordFamilies(tools);
    return;
  }
  await store.transaction(async (database) => {
    await lockFamilies(database);
    await layDown(database, [...own, ...others]);
    for (const [place, { name, spec }] of wanted.entries()) {
      const data = { spec, place, fromFile: true, dormant: false };
      await database.family.upsert({ where: { name }, create: { name, ...data }, update: data });
    }
  });
  await recordFamilies(tools);
}

/** Detects versions that an earlier release retired but this one cannot parse. The first run must not remove their replicas. */
async function hasInvalidRetirements(database: Database): Promise<boolean> {
  return (await readFamilies(database)).some(({ spec, versions }) => {
    const { order, pattern } = spec.version;
    const isPatternValid = pattern === undefined || findPatternFault(pattern) === undefined;
    return versions.some(
      ({ name, retiredAt }) => retiredAt !== null && !(isPatternValid && isValidVersion(order, name)),
    );
  });
}

async function layDown(database: Database, named: readonly string[]): Promise<void> {
  const family = { fromFile: true, dormant: false, name: { notIn: [...named] } };
  const originals = await database.template.findMany({
    where: { version: { family } },
    select: { id: true },
  });
  await writeMembers(
    database,
    originals.map(({ id }) => ({ id, versionId: null })),
  );
  await database.family.updateMany({ where: family, data: { dormant: true } });
}
