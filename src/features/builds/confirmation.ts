/**
 * Keeps an outdated definition from replacing newer templates. A build that was recovered from Proxmox may have been
 * made from a later definition than this database has. That doubt ends once the definition has had the build's
 * recipe, or an administrator has requested a build.
 */
import { isKeyedRecipeHash } from '../../inventory/proof/provenance.ts';
import type { Vault } from '../../lib/vault.ts';
import type { Store } from '../../store/store.ts';
import { readFamilies, type ImageSource, type FamilySpec } from '../families/index.ts';
import { createRecipe, hashSettings } from './recipe.ts';
import { sortBuilds } from './source-status.ts';

/** Returns whether a build was made with the settings of `source`. A restored build has only their keyed hash. */
export function isBuiltFrom(vault: Vault, build: { recipeHash: string }, source: ImageSource): boolean {
  const recipeHash = hashSettings(createRecipe(source));
  return build.recipeHash === recipeHash || isKeyedRecipeHash(vault, build.recipeHash, recipeHash);
}

/** Selects the recovered builds that are not confirmed. They have no step, so `progress` holds the confirmation. */
const unconfirmed = { state: 'SUCCEEDED', plan: '{}', progress: '{}' } as const;

/** Maps each family whose newest build is unconfirmed and has another recipe to the version of that build. */
export async function readUnconfirmedVersions(
  { prisma, vault }: Pick<Store, 'prisma' | 'vault'>,
  specs: readonly Pick<FamilySpec, 'name' | 'source'>[],
): Promise<Map<string, string>> {
  const select = { family: true, version: true, recipeHash: true } as const;
  const builds = sortBuilds(await prisma.imageBuild.findMany({ where: { state: 'SUCCEEDED' }, select }));
  const newest = new Map(builds.map(({ family, version }) => [family, version]));
  const conflicts = (await prisma.imageBuild.findMany({ where: unconfirmed, select })).filter((build) => {
    const source = specs.find(({ name }) => name === build.family)?.source;
    return source && build.version === newest.get(build.family) && !isBuiltFrom(vault, build, source);
  });
  return new Map(conflicts.map(({ family, version }) => [family, version]));
}

/** Explains why a family is not built until its definition is confirmed. */
export function describeUnconfirmed(family: string, version: string): string {
  return `The database was restored or lost, or a second installation is running: version ${version} of family ${family} was not built by this database, and has other settings. Builds are on hold. Stop any second installation, and check the definition's SSH keys, users and packages. An administrator then confirms it by building`;
}

/** Records that the stored definition may replace a recovered build, or all that a family has now. */
export async function confirmBuilds(store: Store, where: { id: number } | { family: string }): Promise<void> {
  const data = { progress: JSON.stringify({ isConfirmed: true }) };
  await store.transaction(({ imageBuild }) =>
    imageBuild.updateMany({ where: { ...unconfirmed, ...where }, data }),
  );
}

/** Confirms the recovered builds that have their family's recipe, so that a later edit is built as usual. */
export async function confirmMatchingBuilds(store: Store): Promise<void> {
  const families = await readFamilies(store.prisma);
  for (const build of await store.prisma.imageBuild.findMany({ where: unconfirmed })) {
    const source = families.find(({ name }) => name === build.family)?.spec.source;
    if (source && isBuiltFrom(store.vault, build, source)) await confirmBuilds(store, { id: build.id });
  }
}
