import type { Clock } from '../../lib/clock.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { FamilyError } from './errors.ts';
import { assignOriginals } from './plan/membership.ts';
import { compareVersions, isValidVersion } from './plan/versions.ts';
import { reconcileFamilies } from './reconciler.ts';
import type { FamilyContext } from './releases.ts';
import { findFamily, lockFamilies, readFamilies, readOriginals } from './repository.ts';
import { familySchema, validateVersionPattern, type FamilySpec } from './spec.ts';
import { writeMembers } from './state-writer.ts';

/** An original that belongs to a family. */
export interface FamilyMember {
  readonly clusterId: string;
  readonly vmid: number;
  readonly name: string;
  /** Null: its pattern finds none. */
  readonly version: string | null;
  /** Families before it in the list keep it instead. */
  readonly keptBy: string | null;
}

/** A family that is to hold from now on. */
export interface FamilyChange {
  /** In the form of the clusters file; checked here. It replaces the one of its name. */
  readonly family: unknown;
  /** Store nothing, only say what would belong to it. */
  readonly dryRun?: boolean;
}

/** What belongs to a family, newest version first. */
export interface SavedFamily {
  readonly name: string;
  readonly members: readonly FamilyMember[];
}

/** Stores a family. @throws {FamilyError} */
export async function saveFamily(
  tools: FamilyContext,
  { family, dryRun = false }: FamilyChange,
): Promise<SavedFamily> {
  const { store } = tools;
  const spec = parseSpec(family);
  const { name } = spec;
  const known = await readFamilies(store.prisma);
  const before = known.find((one) => one.name === name);
  if (before?.fromFile)
    throw new FamilyError('FAMILY_IN_FILE', `${name} stands in the clusters file: change it there.`, [
      'family',
    ]);
  const specs = known.map((one) => (one === before ? spec : one.spec));
  const members = listMembers(spec, before ? specs : [...specs, spec], await readOriginals(store.prisma));
  if (dryRun) return { name, members };
  await store.transaction(async (database) => {
    await lockFamilies(database);
    // One that lay dormant is no longer the file's.
    const data = { spec: JSON.stringify(spec), place: apiFamilyPosition, fromFile: false, dormant: false };
    await database.family.upsert({ where: { name }, create: { name, ...data }, update: data });
  });
  await reconcileFamilies(tools);
  return { name, members };
}

/** Families of the clusters file have the places before. */
const apiFamilyPosition = 1_000_000;

/** Forgets a family with its versions, channels and history; its originals stay. @throws {FamilyError} */
export async function removeFamily(
  { store }: FamilyContext,
  { name, dryRun = false }: { readonly name: string; readonly dryRun?: boolean },
): Promise<{ readonly name: string }> {
  await store.transaction(async (database) => {
    await lockFamilies(database);
    const { id, fromFile } = await findFamily(database, name);
    if (fromFile)
      throw new FamilyError('FAMILY_IN_FILE', `${name} stands in the clusters file: take it out there.`, [
        'family',
      ]);
    if (!dryRun) await database.family.delete({ where: { id } });
  });
  return { name };
}

function parseSpec(family: unknown): FamilySpec {
  const parsed = familySchema.safeParse(family);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const field = issue?.path.map(String) ?? [];
  throw new FamilyError('INVALID_INPUT', `${field.join('.') || 'The family'}: ${issue?.message}`, [
    'family',
    ...field,
  ]);
}

function listMembers(
  { name, version }: FamilySpec,
  specs: readonly FamilySpec[],
  originals: Parameters<typeof assignOriginals>[1],
): FamilyMember[] {
  return assignOriginals(specs, originals)
    .filter(({ family, others }) => family === name || others.includes(name))
    .map(({ original, family, version: found }) => ({
      clusterId: original.clusterId,
      vmid: original.vmid,
      name: original.name,
      version: family === name ? (found ?? null) : null,
      keptBy: family === name ? null : family,
    }))
    .sort((a, b) => compareVersions(version.order, b.version ?? '', a.version ?? '') || a.vmid - b.vmid);
}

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
    if (await hasInvalidRetirements(store.prisma)) await reconcileFamilies(tools);
    return;
  }
  await store.transaction(async (database) => {
    await lockFamilies(database);
    await markDormant(database, [...own, ...others]);
    for (const [place, { name, spec }] of wanted.entries()) {
      const data = { spec, place, fromFile: true, dormant: false };
      await database.family.upsert({ where: { name }, create: { name, ...data }, update: data });
    }
  });
  await reconcileFamilies(tools);
}

/** Detects versions that an earlier release retired but this one cannot parse. The first run must not remove their replicas. */
async function hasInvalidRetirements(database: Database): Promise<boolean> {
  return (await readFamilies(database)).some(({ spec, versions }) => {
    const { order, pattern } = spec.version;
    const isPatternValid = pattern === undefined || validateVersionPattern(pattern) === undefined;
    return versions.some(
      ({ name, retiredAt }) => retiredAt !== null && !(isPatternValid && isValidVersion(order, name)),
    );
  });
}

async function markDormant(database: Database, named: readonly string[]): Promise<void> {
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
