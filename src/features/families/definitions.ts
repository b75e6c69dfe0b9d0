import { aliasClashAdvice, findAliasClash } from '../../domain/alias-scope.ts';
import type { Confirmed } from '../../domain/confirmation.ts';
import { findMissingTrust } from '../../domain/trust.ts';
import { describeUnknownCluster } from '../../domain/unknown-cluster.ts';
import { plainMessages } from '../../lib/validation.ts';
import type { Database } from '../../store/database.ts';
import { markDiscarded } from '../placements/index.ts';
import { FamilyError } from './errors.ts';
import { assertSameFamily } from './plan/digest.ts';
import { assignOriginals } from './plan/membership.ts';
import { compareVersions, isValidVersion } from './plan/versions.ts';
import { reconcileFamilies } from './reconciler.ts';
import {
  canJoinFamily,
  requireFamily,
  lockFamilies,
  readFamilies,
  readOriginals,
  type FamilyContext,
} from './repository.ts';
import {
  buildableFamilySchema,
  familySchema,
  formatFamily,
  hideCloudConfig,
  restoreCloudConfig,
  restoreSpelling,
  validateVersionPattern,
  withPlaceholder,
  type FamilySpec,
} from './spec.ts';
import { writeMembers } from './state-writer.ts';

/** An original template that belongs to a template family. */
export interface FamilyMember {
  readonly clusterId: string;
  readonly vmid: number;
  readonly name: string;
  /** The version name, or null if the version pattern does not match. */
  readonly version: string | null;
  /** The name of the higher-priority family that this original is assigned to instead, if any. */
  readonly claimedBy: string | null;
}

/** A request to create or replace a family. */
export interface FamilyChange extends Confirmed {
  /** Unvalidated definition in the format of the clusters file. Replaces any family with the same name. */
  readonly family: unknown;
  /** Whether to list the matching originals without saving the family. */
  readonly dryRun?: boolean;
}

/** A family and its members, newest version first. */
export interface SavedFamily {
  readonly name: string;
  readonly members: readonly FamilyMember[];
  /** The definition that a dry run has validated. */
  readonly trial?: FamilySpec;
}

/**
 * Creates or replaces a family.
 *
 * @throws {FamilyError} `INVALID_INPUT` or `FAMILY_READ_ONLY`
 */
export async function saveFamily(
  context: FamilyContext,
  { family, dryRun = false, expectedDigest }: FamilyChange,
): Promise<SavedFamily> {
  const { store } = context;
  const spec = await parseFamily(store.prisma, family);
  const { name } = spec;
  const stored = await readFamilies(store.prisma);
  const before = stored.find((candidate) => candidate.name === name);
  if (before?.fromFile)
    throw new FamilyError(
      'FAMILY_READ_ONLY',
      `Family ${name} is defined in the clusters file. Edit it there, or move it to the database: stop the server, move its entry from that file to family.yaml, and run: template-hub family save family.yaml`,
      ['definition'],
    );
  const specs = stored.map((candidate) => (candidate === before ? spec : candidate.spec));
  const originals = (await readOriginals(store.prisma)).filter(canJoinFamily);
  const members = listMembers(spec, before ? specs : [...specs, spec], originals);
  if (dryRun) return { name, members, trial: spec };
  await storeFamily(context, spec, { expectedDigest });
  return { name, members };
}

/** Stores a validated family. Its clusters need not be in the database yet. */
export async function storeFamily(
  context: FamilyContext,
  spec: FamilySpec,
  request: Confirmed = {},
): Promise<void> {
  const { name } = spec;
  await context.store.transaction(async (database) => {
    await lockFamilies(database);
    assertSameFamily(request, name, (await readFamilies(database, [name]))[0]);
    // A dormant family came from the clusters file. Once overwritten, it is managed through the API.
    const data = { spec: formatFamily(spec), priority: apiFamilyPriority, fromFile: false, dormant: false };
    await database.family.upsert({ where: { name }, create: { name, ...data }, update: data });
  });
  await reconcileFamilies(context);
}

/** The sort position that places API-created families after families from the clusters file. */
export const apiFamilyPriority = 1_000_000;

/**
 * Deletes a family with its versions, channels and history. With `deleteTemplates`, later runs delete the templates
 * that it built. Users' own originals and their replicas are always kept.
 *
 * @throws {FamilyError} `FAMILY_NOT_FOUND` or `FAMILY_READ_ONLY`
 */
export async function removeFamily(
  { store }: FamilyContext,
  {
    name,
    deleteTemplates = false,
    dryRun = false,
    expectedDigest,
  }: Confirmed & { name: string; deleteTemplates?: boolean; dryRun?: boolean },
): Promise<{ readonly name: string }> {
  await store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, name);
    if (family.fromFile)
      throw new FamilyError(
        'FAMILY_READ_ONLY',
        `Family ${name} is defined in the clusters file. Edit that file to remove it.`,
        ['family'],
      );
    assertSameFamily({ expectedDigest }, name, family);
    if (dryRun) return;
    for (const { token, plan } of await database.imageBuild.findMany({ where: { family: name } }))
      await database.imageBuild.update({
        where: { token },
        data: { plan: markDiscarded(plan, deleteTemplates) },
      });
    await database.family.delete({ where: { id: family.id } });
  });
  return { name };
}

/**
 * Validates a family definition from an API request.
 *
 * @throws {FamilyError} `INVALID_INPUT`
 */
export async function parseFamily(
  database: Pick<Database, 'cluster' | 'family'>,
  family: unknown,
): Promise<FamilySpec> {
  const stored = (await readFamilies(database)).map(({ spec }) => spec);
  const spec = restoreSpelling(parseSpec(restoreCloudConfig(family, stored)), stored);
  await validateClusters(database, spec);
  const clash = findAliasClash(spec, stored);
  if (clash)
    throw new FamilyError('INVALID_INPUT', `aliases: ${clash}. ${aliasClashAdvice}.`, [
      'definition',
      'aliases',
    ]);
  return spec;
}

/**
 * Validates a definition as far as a client can. The placeholder of a cloud-config is left for the server to replace.
 *
 * @throws {FamilyError} `INVALID_INPUT`
 */
export function parseFamilyOffline(family: unknown): FamilySpec {
  const hidden = withPlaceholder.safeParse(family).data;
  if (!hidden) return parseSpec(family);
  return hideCloudConfig(parseSpec({ ...hidden, source: { ...hidden.source, cloudConfig: {} } }));
}

function parseSpec(family: unknown): FamilySpec {
  const parsed = buildableFamilySchema.safeParse(family, plainMessages);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const field = issue?.path.map(String) ?? [];
  throw new FamilyError('INVALID_INPUT', `${field.join('.') || 'Invalid family'}: ${issue?.message}`, [
    'definition',
    // In the API, the aliases are a list and have no keys.
    ...(field[0] === 'aliases' ? ['aliases'] : field),
  ]);
}

async function validateClusters({ cluster }: Pick<Database, 'cluster'>, spec: FamilySpec): Promise<void> {
  const clusters = await cluster.findMany({ where: { configured: true }, orderBy: { id: 'asc' } });
  const ids = clusters.map(({ id }) => id);
  const unknown = spec.originals.clusters?.find((id) => !ids.includes(id));
  if (unknown !== undefined) {
    const message = `originals.clusters: ${describeUnknownCluster(unknown, ids)}`;
    throw new FamilyError('INVALID_INPUT', message, ['definition', 'originals', 'clusters']);
  }
  if (spec.source && !ids.includes(spec.source.cluster)) {
    const message = `source.cluster: ${describeUnknownCluster(spec.source.cluster, ids)}`;
    throw new FamilyError('INVALID_INPUT', message, ['definition', 'source', 'cluster']);
  }
  const reason = findMissingTrust(spec, clusters);
  if (reason)
    throw new FamilyError('INVALID_INPUT', `removeOriginals: ${reason}`, ['definition', 'removeOriginals']);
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
      claimedBy: family === name ? null : family,
    }))
    .sort((a, b) => compareVersions(version.order, b.version ?? '', a.version ?? '') || a.vmid - b.vmid);
}

export interface ConfiguredFamilies {
  /** Definitions from this server's clusters file, in file order. */
  readonly families: readonly unknown[];
  /** Names of the families that must stay active because another server configures them. */
  readonly others?: ReadonlySet<string>;
}

/**
 * Saves the families from the clusters file in order, replacing any family of the same name that was created
 * through the API. A family that is no longer in any server's file releases its originals and becomes
 * dormant. It keeps its channels and revocations in case it is configured again.
 */
export async function recordConfiguredFamilies(
  context: FamilyContext,
  { families, others = new Set() }: ConfiguredFamilies,
): Promise<void> {
  const { store } = context;
  const specs = families.map((family) => familySchema.parse(family));
  const configured = specs.map((spec) => ({ name: spec.name, spec: formatFamily(spec) }));
  const ownNames = new Set(configured.map(({ name }) => name));
  const stored = await store.prisma.family.findMany({
    where: { fromFile: true, dormant: false },
    orderBy: [{ priority: 'asc' }, { id: 'asc' }],
  });
  const serialize = (list: readonly { name: string; spec: string }[]) =>
    JSON.stringify(list.map(({ name, spec }) => [name, spec]));
  const isSame = serialize(stored.filter(({ name }) => ownNames.has(name))) === serialize(configured);
  if (isSame && stored.every(({ name }) => ownNames.has(name) || others.has(name))) {
    if (await hasInvalidRetirements(store.prisma)) await reconcileFamilies(context);
    return;
  }
  await store.transaction(async (database) => {
    await lockFamilies(database);
    await markDormant(database, [...ownNames, ...others]);
    for (const [priority, { name, spec }] of configured.entries()) {
      const data = { spec, priority, fromFile: true, dormant: false };
      await database.family.upsert({ where: { name }, create: { name, ...data }, update: data });
    }
  });
  await reconcileFamilies(context);
}

/**
 * Returns whether any retired version cannot be parsed. An earlier Template Hub release may have retired such
 * versions, and the first run after an upgrade must not remove their replicas.
 */
async function hasInvalidRetirements(database: Database): Promise<boolean> {
  return (await readFamilies(database)).some(({ spec, versions }) => {
    const { order, pattern } = spec.version;
    const isPatternValid = pattern === undefined || validateVersionPattern(pattern) === undefined;
    return versions.some(
      ({ name, retiredAt }) => retiredAt !== null && !(isPatternValid && isValidVersion(order, name)),
    );
  });
}

async function markDormant(database: Database, activeNames: readonly string[]): Promise<void> {
  const family = { fromFile: true, dormant: false, name: { notIn: [...activeNames] } };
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
