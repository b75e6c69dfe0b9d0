import { z } from 'zod';
import type {
  Family,
  FamilyChannel,
  FamilyVersion,
  Integrity,
} from '../../../prisma/generated/sqlite/client.ts';
import type { FamilyLookup } from '../../inventory/lineage/lineage.ts';
import { didYouMean } from '../../lib/suggestions.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Database } from '../../store/database.ts';
import { FamilyError } from './errors.ts';
import type { DetachedReplica } from './plan/builds.ts';
import type { BuildOriginal } from './plan/claims.ts';
import { createAssigner } from './plan/membership.ts';
import { isValidVersion } from './plan/versions.ts';
import { parseStoredFamily, type FamilySpec } from './spec.ts';

export interface StoredFamily extends Pick<Family, 'id' | 'name' | 'fromFile' | 'warnings'> {
  readonly spec: FamilySpec;
  readonly versions: readonly FamilyVersion[];
  readonly channels: readonly FamilyChannel[];
}

/** Reads the active families in priority order, optionally filtered by name. */
export async function readFamilies(
  database: Pick<Database, 'family'>,
  names?: readonly string[],
): Promise<StoredFamily[]> {
  const rows = await database.family.findMany({
    where: { dormant: false, name: names && { in: [...names] } },
    orderBy: [{ priority: 'asc' }, { id: 'asc' }],
    include: { versions: { orderBy: { id: 'asc' } }, channels: { orderBy: { name: 'asc' } } },
  });
  return rows.map(({ spec, ...row }) => ({ ...row, spec: parseStoredFamily(spec) }));
}

const warningSchema = z.union([
  z.object({ about: z.string(), message: z.string() }),
  // Earlier releases stored only the message.
  z.string().transform((message) => ({ about: null, message })),
]);

/** Parses `Family.warnings`. */
export function parseFamilyWarnings(json: string): z.output<typeof warningSchema>[] {
  return z.array(warningSchema).parse(JSON.parse(json));
}

/** Loads an active family by name. Throws `FAMILY_NOT_FOUND` if there is none. */
export async function findFamily(database: Pick<Database, 'family'>, name: string): Promise<StoredFamily> {
  const [family] = await readFamilies(database, [name]);
  if (family) return family;
  const suggestions = (await readFamilies(database)).map((candidate) => candidate.name);
  throw new FamilyError(
    'FAMILY_NOT_FOUND',
    `Family ${name} does not exist${didYouMean(name, suggestions) || '.'}`,
    ['family'],
  );
}

/** Finds a family's version by name. Throws `VERSION_NOT_FOUND` if there is none. */
export function findVersion({ name, versions }: StoredFamily, version: string): FamilyVersion {
  const found = versions.find((candidate) => candidate.name === version);
  if (found) return found;
  const suggestions = didYouMean(
    version,
    versions.map((candidate) => candidate.name),
  );
  throw new FamilyError(
    'VERSION_NOT_FOUND',
    `Family ${name} has no version ${version}${suggestions || '.'}`,
    ['version'],
  );
}

export interface StoredOriginal extends BuildOriginal {
  /** Fingerprint of the template's contents. Null if its configuration could not be read. */
  readonly generation: string | null;
  readonly integrity: Integrity;
}

/** Returns whether an original may belong to a family. A damaged link copy stays a member but is not served. */
export function canJoinFamily({ integrity }: StoredOriginal): boolean {
  return integrity !== 'UNTRUSTED' && integrity !== 'UNVERIFIED';
}

/** The columns that determine the family, version and build of a template. */
const originalColumns = {
  id: true,
  vmid: true,
  name: true,
  tags: true,
  pool: true,
  clusterId: true,
  builtAt: true,
  createdAt: true,
  generation: true,
  buildId: true,
  machineId: true,
  sourceClusterId: true,
} as const;

/** Reads the originals that still exist in any configured cluster. `merged` holds the IDs of those under `sameName: merge`. */
export async function readOriginals(
  database: Pick<Database, 'template' | 'imageBuild'>,
  merged: ReadonlySet<number> = new Set(),
): Promise<StoredOriginal[]> {
  const rows = await database.template.findMany({
    where: {
      isReplica: false,
      isClassTemplate: false,
      state: { not: 'MISSING' },
      cluster: { configured: true },
    },
    select: { ...originalColumns, versionId: true, integrity: true },
    orderBy: { id: 'asc' },
  });
  const builds = await database.imageBuild.findMany({
    where: { buildId: { not: null } },
    select: { buildId: true, family: true, version: true },
  });
  const built = new Map(builds.map(({ buildId, ...builtAs }) => [buildId, builtAs]));
  return rows.flatMap(({ tags, pool, clusterId, builtAt, createdAt, ...row }) =>
    clusterId === null
      ? []
      : [
          {
            ...row,
            clusterId,
            tags: splitNames(tags),
            pool: pool ?? undefined,
            builtAt: builtAt ?? createdAt,
            ctime: builtAt?.getTime() ?? null,
            builtAs: built.get(row.buildId),
            isMerged: merged.has(row.id),
          },
        ],
  );
}

/**
 * Reads the replicas whose original is missing, and the replicas that are still assigned directly to a
 * version.
 */
export function readDetachedReplicas(database: Pick<Database, 'template'>): Promise<DetachedReplica[]> {
  return database.template.findMany({
    where: {
      isReplica: true,
      isClassTemplate: false,
      classId: null,
      OR: [{ state: { in: ['ORPHANED', 'OUTDATED'] } }, { versionId: { not: null } }],
    },
    select: { id: true, clusterId: true, state: true, buildId: true, versionId: true },
  });
}

const lockName = 'families';

/**
 * Serializes family updates until the transaction ends. Call it before any read: the write takes SQLite's
 * write lock, or a row lock in PostgreSQL.
 *
 * @returns The lock counter. If it is one more than an earlier `countLocks` result, no other writer ran in
 * between.
 */
export async function lockFamilies(database: Pick<Database, 'lease'>): Promise<number> {
  const free = { owner: '', expiresAt: new Date(0) };
  const { fence } = await database.lease.upsert({
    where: { name: lockName },
    create: { name: lockName, ...free, fence: 1 },
    update: { fence: { increment: 1 } },
  });
  return fence;
}

/** Returns the number of times the family lock has been acquired. */
export async function countLocks(database: Pick<Database, 'lease'>): Promise<number> {
  return (await database.lease.findUnique({ where: { name: lockName } }))?.fence ?? 0;
}

/** Returns a function that finds the family of a template in this cluster. */
export async function loadFamilyLookup(
  database: Pick<Database, 'family'>,
  clusterId: string,
): Promise<FamilyLookup> {
  const rows = await database.family.findMany({
    where: { dormant: false },
    orderBy: [{ priority: 'asc' }, { id: 'asc' }],
    select: { spec: true },
  });
  const specs = rows.map(({ spec }) => parseStoredFamily(spec));
  let assign: ReturnType<typeof createAssigner> | undefined;
  return (template) => {
    // Most scans need no lookup, so the patterns are compiled on first use.
    assign ??= createAssigner(specs);
    // The build time does not affect membership.
    const { family, version } = assign({ clusterId, ...template, builtAt: new Date(0) }) ?? {};
    const spec = specs.find(({ name }) => name === family);
    return spec && version !== undefined && isValidVersion(spec.version.order, version) ? family : undefined;
  };
}
