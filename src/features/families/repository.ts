/**
 * Reads the families and templates that the rules in `plan/` work on, and provides the lock for changing families.
 *
 * Only **active** families are read. A family is dormant instead once it has left every clusters file. A build ID
 * (`buildId`) identifies disk content: an original and its copies share one.
 */

import { z } from 'zod';
import type { Family, FamilyChannel, FamilyVersion, Integrity, Prisma } from '../../../prisma/types.ts';
import { whereActsAsOriginal, whereReplica } from '../../domain/template-role.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import { isRevoked } from '../../inventory/revocations.ts';
import type { Clock } from '../../lib/clock.ts';
import { didYouMean } from '../../lib/suggestions.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { FamilyError } from './errors.ts';
import type { DetachedReplica } from './plan/builds.ts';
import type { BuildOriginal } from './plan/claims.ts';
import { createAssigner } from './plan/membership.ts';
import { compareVersions, isValidVersion, type VersionFacts } from './plan/versions.ts';
import { hasRetention, parseStoredFamily, type FamilySpec } from './spec.ts';

export interface FamilyContext {
  readonly store: Store;
  readonly clock: Clock;
}

export interface StoredFamily extends Pick<Family, 'id' | 'name' | 'fromFile' | 'warnings'> {
  readonly spec: FamilySpec;
  readonly versions: readonly FamilyVersion[];
  readonly channels: readonly FamilyChannel[];
}

/** A template that several families match belongs to the first: the lowest `priority`, and then the oldest. */
export const priorityOrder: Prisma.FamilyOrderByWithRelationInput[] = [{ priority: 'asc' }, { id: 'asc' }];

/** Reads the active families in priority order, optionally filtered by name. */
export async function readFamilies(
  database: Pick<Database, 'family'>,
  names?: readonly string[],
): Promise<StoredFamily[]> {
  const rows = await database.family.findMany({
    where: { dormant: false, name: names && { in: [...names] } },
    orderBy: priorityOrder,
    include: { versions: { orderBy: { id: 'asc' } }, channels: { orderBy: { name: 'asc' } } },
  });
  return rows.map(({ spec, ...row }) => ({ ...row, spec: parseStoredFamily(spec) }));
}

const withSourceSchema = z.object({ source: z.object({}) });

/**
 * Reads the definitions of the active families that are built from a cloud image, in priority order. Other definitions
 * are not validated, so that an invalid one stops neither builds nor the status.
 */
export async function readSpecsWithSource(database: Pick<Database, 'family'>): Promise<FamilySpec[]> {
  const rows = await database.family.findMany({
    where: { dormant: false },
    orderBy: priorityOrder,
    select: { spec: true },
  });
  return rows
    .filter(({ spec }) => withSourceSchema.safeParse(JSON.parse(spec)).success)
    .map(({ spec }) => parseStoredFamily(spec));
}

const warningSchema = z.object({ about: z.string(), message: z.string() });

/** Parses `Family.warnings`. `about` identifies the subject, such as `version/7` or `lab/9000`. */
export function parseFamilyWarnings(json: string): z.output<typeof warningSchema>[] {
  return z.array(warningSchema).parse(JSON.parse(json));
}

/**
 * Reads an active family by its exact name.
 *
 * @throws {FamilyError} `FAMILY_NOT_FOUND`, with a similar name if there is one:
 * `Family alpin does not exist; did you mean "alpine"?`
 */
export async function requireFamily(database: Pick<Database, 'family'>, name: string): Promise<StoredFamily> {
  const [family] = await readFamilies(database, [name]);
  if (family) return family;
  const suggestions = (await readFamilies(database)).map((candidate) => candidate.name);
  throw new FamilyError(
    'FAMILY_NOT_FOUND',
    `Family ${name} does not exist${didYouMean(name, suggestions) || '.'}`,
    ['family'],
  );
}

/**
 * Returns a family's version by its exact name, even if it is retired or revoked.
 *
 * @throws {FamilyError} `VERSION_NOT_FOUND`, with a similar name if there is one.
 */
export function requireVersion({ name, versions }: StoredFamily, version: string): FamilyVersion {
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

/**
 * Returns a function that finds the family of a template in this cluster, which bears on whether it
 * replaces the copies of another. Only the first family that matches counts. In the examples, `web` matches `web-*` and sorts by NUMBER.
 *
 * | Case                                      | Example    | Result    |
 * | ----------------------------------------- | ---------- | --------- |
 * | No family matches                         | `mail-7`   | undefined |
 * | The family's pattern finds no version     | `web-`     | undefined |
 * | The version is invalid for the sort order | `web-test` | undefined |
 * | Otherwise                                 | `web-7`    | `web`     |
 */
export async function loadFamilyLookup(
  database: Pick<Database, 'family'>,
  clusterId: string,
): Promise<FamilyLookup> {
  const rows = await database.family.findMany({
    where: { dormant: false },
    orderBy: priorityOrder,
    select: { spec: true },
  });
  return createFamilyLookup(
    rows.map(({ spec }) => parseStoredFamily(spec)),
    clusterId,
  );
}

/** See `loadFamilyLookup`. `specs` are those of the active families, in priority order. */
export function createFamilyLookup(specs: readonly FamilySpec[], clusterId: string): FamilyLookup {
  let assign: ReturnType<typeof createAssigner> | undefined;
  return (template) => {
    // Most scans need no lookup, so the patterns are compiled on first use.
    assign ??= createAssigner(specs);
    // The creation time does not affect membership.
    const { family, version } = assign({ clusterId, ...template, builtAt: new Date(0) }) ?? {};
    const spec = specs.find(({ name }) => name === family);
    if (spec === undefined) return undefined;
    if (version === undefined) return undefined;
    if (!isValidVersion(spec.version.order, version)) return undefined;
    const isDated = spec.version.from === 'CREATED';
    return { family: spec.name, version: isDated ? undefined : version, hasRetention: hasRetention(spec) };
  };
}

/** Returns the VMIDs of the originals of each family's newest version in a cluster. Revoked versions do not count. */
export async function readNewestVmids(
  { store, clock }: FamilyContext,
  clusterId: string,
): Promise<Set<number>> {
  const originals = await store.prisma.template.findMany({
    where: { clusterId, state: { not: 'MISSING' }, versionId: { not: null }, ...whereActsAsOriginal },
    select: { vmid: true, versionId: true },
  });
  const byVersion = Map.groupBy(originals, ({ versionId }) => versionId);
  const newest = (await readFamilies(store.prisma)).flatMap(({ spec, versions }) =>
    versions
      .filter((version) => byVersion.has(version.id) && !isRevoked(version, clock.now()))
      .sort((a, b) => compareVersions(spec.version.order, a.name, b.name))
      .slice(-1),
  );
  return new Set(newest.flatMap(({ id }) => byVersion.get(id) ?? []).map(({ vmid }) => vmid));
}

/** An original, or a link copy, which acts as the original in its cluster. */
export interface StoredOriginal extends BuildOriginal {
  /** Fingerprint of the template's contents. Null if its configuration could not be read. */
  readonly generation: string | null;
  readonly integrity: Integrity;
}

/** A template of doubtful origin stays out. A damaged link copy stays a member, although lookups do not return it. */
const canJoinByIntegrity: Record<Integrity, boolean> = {
  UNTRUSTED: false, // An original that a tenant may have made
  UNVERIFIED: false, // A guest whose notes say that it is a copy, without proof
  VERIFIED: true,
  DISK_MISSING: true, // A link copy that has lost a disk
  MODIFIED: true, // A link copy that was edited by hand
  OUTDATED: true, // A link copy whose original has new settings
};

/** Returns whether a template may belong to a family whose rules match it. */
export function canJoinFamily({ integrity }: StoredOriginal): boolean {
  return canJoinByIntegrity[integrity];
}

/** The columns that determine the family, version and content of a template. */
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
  versionId: true,
  integrity: true,
} as const;

/**
 * Reads the originals and link copies of all configured clusters, in order of row ID, except those that are MISSING.
 * It includes those that fail `canJoinFamily`, so that they can be taken out of their versions.
 *
 * Three fields of the result describe how a template came to exist:
 *
 * | Field     | Value                                        | If there is none  | Used to                    |
 * | --------- | -------------------------------------------- | ----------------- | -------------------------- |
 * | `ctime`   | Creation time in Proxmox, epoch milliseconds | null              | detect clones and rebuilds |
 * | `builtAt` | The same time, as a date                     | time of discovery | date a version             |
 * | `builtAs` | Family and version of its cloud image build  | undefined         | assign it under any name   |
 *
 * For example, Proxmox stores no creation time for containers. A hand-made one that a scan discovered on 3 May has
 * `ctime` null, `builtAt` 3 May and no `builtAs`.
 */
export async function readOriginals(
  database: Pick<Database, 'template' | 'imageBuild'>,
): Promise<StoredOriginal[]> {
  const rows = await database.template.findMany({
    where: { ...whereActsAsOriginal, state: { not: 'MISSING' }, cluster: { configured: true } },
    select: originalColumns,
    orderBy: { id: 'asc' },
  });
  const builds = await database.imageBuild.findMany({
    where: { buildId: { not: null } },
    select: { buildId: true, family: true, version: true },
  });
  const buildsByContent = new Map(
    builds.map(({ buildId, family, version }) => [buildId, { family, version }]),
  );
  return rows.flatMap(({ clusterId, builtAt: createdInProxmoxAt, createdAt: discoveredAt, ...row }) => {
    if (clusterId === null) return [];
    return {
      ...row,
      clusterId,
      tags: splitNames(row.tags),
      pool: row.pool ?? undefined,
      ctime: createdInProxmoxAt?.getTime() ?? null,
      builtAt: createdInProxmoxAt ?? discoveredAt,
      builtAs: buildsByContent.get(row.buildId),
    };
  });
}

/**
 * Reads the replicas outside classes whose `versionId` may have to change. A replica needs one only while it cannot
 * belong to a version through its original; `assignDetachedReplicas` decides.
 *
 * | Case                 | Example                                                      |
 * | -------------------- | ------------------------------------------------------------ |
 * | May need a version   | Its original was deleted (ORPHANED) or rebuilt (OUTDATED)    |
 * | May lose its version | It got one as an orphan, and its original has since returned |
 */
export function readDetachedReplicas(database: Pick<Database, 'template'>): Promise<DetachedReplica[]> {
  return database.template.findMany({
    where: {
      ...whereReplica,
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
 * @returns The number of times the lock has been acquired, including this one. For example, if `countLocks` returned 4,
 * then 5 means that no other writer ran in between, and 6 that what was read since may be stale.
 */
export async function lockFamilies(database: Pick<Database, 'lease'>): Promise<number> {
  // The row is only a counter. The transaction holds the lock, so the lease needs no owner.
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

/** Adds a `hasOriginal` flag to each version, ignoring original templates that are being removed. */
export async function readVersionFacts(
  database: Pick<Database, 'template' | 'replicationStep'>,
  versions: StoredFamily['versions'],
): Promise<(VersionFacts & { readonly id: number })[]> {
  const originals = await database.template.findMany({
    where: { versionId: { in: versions.map(({ id }) => id) }, isReplica: false, state: { not: 'MISSING' } },
    select: { versionId: true, clusterId: true, vmid: true },
  });
  const removals = await database.replicationStep.findMany({
    where: { kind: 'REMOVE', phase: 'REMOVING' },
    select: { clusterId: true, vmid: true },
  });
  const removing = new Set(removals.map(({ clusterId, vmid }) => `${clusterId}/${vmid}`));
  const remaining = originals.filter(({ clusterId, vmid }) => !removing.has(`${clusterId}/${vmid}`));
  const presentVersionIds = new Set(remaining.map(({ versionId }) => versionId));
  return versions.map((version) => ({ ...version, hasOriginal: presentVersionIds.has(version.id) }));
}
