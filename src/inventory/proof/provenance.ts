/**
 * Stores the provenance of a built template in its notes. The record is signed, so that a scan can restore it
 * after the database is lost, and no guest owner can forge it. It names the build ID, so a clone that inherits
 * the notes does not become a version.
 */
import { z } from 'zod';
import { BootTestResult, type ImageBuild, ImageVerification } from '../../../prisma/types.ts';
import type { Vault } from '../../lib/vault.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type { ClusterObservation } from '../observation.ts';

const date = z.coerce.date();
const provenanceSchema = z.object({
  token: z.string(),
  family: z.string(),
  version: z.string(),
  clusterId: z.string(),
  origin: z.string(),
  url: z.string(),
  digest: z.string(),
  upstreamVersion: z.string().nullable(),
  publishedAt: date.nullable(),
  verification: z.enum(ImageVerification),
  keyFingerprint: z.string().nullable(),
  signedAt: date.nullable(),
  recipeHash: z.string(),
  bootTest: z.enum(BootTestResult),
  buildId: z.string(),
  startedAt: date,
});

type Provenance = z.output<typeof provenanceSchema>;

const recordLine = /^template-hub-image: v1 ([\w-]+)(?: sig=([\da-f]{32}))?\s*$/m;
const signingPurpose = 'image provenance';

const recipePurpose = 'image recipe';

/**
 * Returns the form of a recipe hash that appears in notes and in the API. This form is keyed with the secret key,
 * because a plain hash would let readers check guesses about the cloud-config, which may contain secrets. The database
 * keeps the plain hash, so that a lost or rotated key causes no rebuild.
 */
export function publishRecipeHash(vault: Vault, stored: string): string {
  // A hash of 32 characters is already keyed. A build that was recovered from its notes has only that form.
  if (stored.length === 32) return stored;
  return vault.createSigner(recipePurpose).sign(stored) ?? 'unavailable';
}

/** Returns whether `stored` is the keyed form of the plain hash `recipeHash`. */
export function isKeyedRecipeHash(vault: Vault, stored: string, recipeHash: string): boolean {
  return vault.createSigner(recipePurpose).verify(recipeHash, stored) !== undefined;
}

/**
 * Returns notes that describe a build to a reader, followed by the record. Without a secret key, the record is
 * unsigned.
 */
export function formatProvenance(vault: Vault, build: Provenance): string {
  const recipeHash = publishRecipeHash(vault, build.recipeHash);
  const record = Buffer.from(JSON.stringify(provenanceSchema.parse({ ...build, recipeHash }))).toString(
    'base64url',
  );
  const signature = vault.createSigner(signingPurpose).sign(record);
  return [
    `Template Hub built ${build.family} ${build.version} from ${build.url} (${build.digest}).`,
    `template-hub-image: v1 ${record}${signature ? ` sig=${signature}` : ''}`,
  ].join('\n\n');
}

/** Returns whether notes contain a provenance record. Does not verify the record. */
export function hasProvenance(description = ''): boolean {
  return recordLine.test(description);
}

/** Starts the line with which a build marks its guests in their notes. */
export const buildOwnerPrefix = 'template-hub-build: ';

/** Returns whether a guest's notes show that a build has created it, but has not added its record. */
export function isUnsignedBuild(description: string): boolean {
  return description.includes(buildOwnerPrefix) && !hasProvenance(description);
}

/** Returns the provenance record in a guest's notes, if its signature is valid. */
export function readProvenance(vault: Vault, description = ''): Provenance | undefined {
  const [, record, signature] = recordLine.exec(description) ?? [];
  if (record === undefined || signature === undefined) return undefined;
  if (!vault.createSigner(signingPurpose).verify(record, signature)) return undefined;
  return provenanceSchema.parse(JSON.parse(Buffer.from(record, 'base64url').toString()));
}

/** Lists the valid records in the notes of a cluster's templates. */
export function listProvenance(vault: Vault, { templates }: ClusterObservation): Provenance[] {
  // Copies inherit the record, so each distinct record is verified only once.
  const lines = new Set(templates.map(({ details }) => recordLine.exec(details?.description ?? '')?.[0]));
  return [...lines].flatMap((line) => readProvenance(vault, line) ?? []);
}

/** Reads the build IDs that Template Hub provably built, according to its database or a valid record. */
export async function readBuiltIds(
  { prisma, vault }: Pick<Store, 'prisma' | 'vault'>,
  observation: ClusterObservation,
): Promise<Set<string>> {
  const { clusterId } = observation;
  const rows = await prisma.imageBuild.findMany({ where: { clusterId }, select: { buildId: true } });
  return new Set([...rows, ...listProvenance(vault, observation)].flatMap(({ buildId }) => buildId ?? []));
}

/** Returns whether a build was given up, for example while its node was offline, and a later build replaces it. */
export async function isSupersededBuild(
  { imageBuild }: Pick<Database, 'imageBuild'>,
  { id, family, state }: Pick<ImageBuild, 'id' | 'family' | 'state'>,
): Promise<boolean> {
  if (state === 'BUILDING' || state === 'SUCCEEDED') return false;
  const later = await imageBuild.count({
    where: { family, id: { gt: id }, runId: { not: null }, state: { in: ['BUILDING', 'SUCCEEDED'] } },
  });
  return later > 0;
}

/**
 * Records the builds whose success only a template's notes show: the database has lost them, or their step failed after
 * it had signed the template. Returns whether there were any.
 */
export async function recoverBuilds({
  store,
  observation,
}: {
  store: Store;
  observation: ClusterObservation;
}): Promise<boolean> {
  const builds = new Map(listProvenance(store.vault, observation).map((build) => [build.token, build]));
  if (builds.size === 0) return false;
  const stored = await store.prisma.imageBuild.findMany({
    where: { token: { in: [...builds.keys()] } },
    select: { id: true, token: true, family: true, state: true },
  });
  for (const row of stored)
    if (row.state !== 'FAILED' || (await isSupersededBuild(store.prisma, row))) builds.delete(row.token);
  for (const [token, build] of builds) {
    const result = { state: 'SUCCEEDED', buildId: build.buildId, bootTest: build.bootTest } as const;
    const create = { ...build, ...result, finishedAt: build.startedAt };
    const update = { ...result, errorCode: null, errorMessage: null };
    // The scan of another cluster may find a link copy of the same build concurrently.
    await store.transaction(({ imageBuild }) => imageBuild.upsert({ where: { token }, create, update }));
  }
  return builds.size > 0;
}
