import { FamilyError } from '../family-error.ts';
import { lockFamilies } from '../record/lock-families.ts';
import { readFamilies } from '../record/read-families.ts';
import { readOriginals } from '../record/read-originals.ts';
import { recordFamilies } from '../record/record-families.ts';
import { assignOriginals } from '../rules/assign-originals.ts';
import { compareVersions } from '../rules/compare-versions.ts';
import { familySchema, type FamilySpec } from '../rules/family-spec.ts';
import { findFamily } from './find-family.ts';
import type { FamilyTools } from './move-channel.ts';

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
  tools: FamilyTools,
  { family, dryRun = false }: FamilyChange,
): Promise<SavedFamily> {
  const { store } = tools;
  const spec = readSpec(family);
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
    const data = { spec: JSON.stringify(spec), place: behindFile, fromFile: false, dormant: false };
    await database.family.upsert({ where: { name }, create: { name, ...data }, update: data });
  });
  await recordFamilies(tools);
  return { name, members };
}

/** Families of the clusters file have the places before. */
const behindFile = 1_000_000;

/** Forgets a family with its versions, channels and history; its originals stay. @throws {FamilyError} */
export async function removeFamily(
  { store }: FamilyTools,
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

function readSpec(family: unknown): FamilySpec {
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
