/** The part of the setup that chooses the name to clone. It is the same in every cluster, unless it is taken there. */
import { readFamilies, type FamilySpec } from '../../../features/families/index.ts';
import { findAliasConflict, sanitizeGuestName, suggestAlias } from '../../../features/placements/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { StoreReader } from '../../../inventory/proof/verification.ts';
import { printWarnings, promptChoice, type Lookup, type SetupContext } from './prompts.ts';

interface NamingInput {
  readonly scan: ClusterObservation;
  readonly lookup: Lookup;
  readonly existing: readonly FamilySpec[];
}

/** How tools find the templates of a new family. */
export interface Naming {
  /** The family's name, which is unique among all clusters. */
  readonly name: string;
  /** Undefined if the default applies. */
  readonly aliases: { readonly latest: string } | undefined;
  /** The tag of the family's templates, if tools select by tag. */
  readonly tag: string | undefined;
}

/** Lists the families that are defined in the database. A new family would replace one of the same name. */
export async function listSavedFamilies(readStore: StoreReader): Promise<FamilySpec[]> {
  const stored = await readStore(({ prisma }) => readFamilies(prisma));
  return (stored ?? []).flatMap(({ fromFile, spec }) => (fromFile ? [] : spec));
}

/** Names the family of an image, and offers another alias if the image's name is taken in the cluster. */
export async function chooseNaming(
  context: SetupContext,
  image: string,
  { scan, lookup, existing }: NamingInput,
): Promise<Naming> {
  const name = existing.some((family) => family.name === image) ? `${image}-${scan.clusterId}` : image;
  const wanted = sanitizeGuestName(image) + (lookup === 'unique-name' ? '-<node>' : '');
  const findConflict = (alias: string) => findAliasConflict(alias, { name, scan, families: existing });
  const conflict = findConflict(wanted);
  const latest = conflict
    ? await promptAlias(context, { wanted, other: suggestAlias(wanted, findConflict), conflict })
    : wanted;
  return {
    name,
    aliases: latest === sanitizeGuestName(name) ? undefined : { latest },
    tag: lookup === 'tag' ? latest : undefined,
  };
}

async function promptAlias(
  context: SetupContext,
  choice: { wanted: string; other: string; conflict: NonNullable<ReturnType<typeof findAliasConflict>> },
): Promise<string> {
  const { wanted, other, conflict } = choice;
  const taken = `The name ${wanted} is taken: ${conflict.message}.`;
  // Two families cannot share an alias, so only a guest's name leaves a choice.
  if (!context.isInteractive || conflict.code !== 'GUEST') {
    printWarnings(context, [`${taken} The new templates are named ${other} instead.`]);
    return other;
  }
  printWarnings(context, [taken]);
  return promptChoice(context, 'Name to clone for the new templates', [
    [other, other],
    [wanted, `${wanted} (I will rename the other guest in Proxmox first)`],
  ]);
}

/** Returns the line that says what to clone for a family that the setup has defined. */
export function describeNameToClone({ aliases, channels, source }: FamilySpec): string {
  const tags = channels === 'tags' ? ` (or the tags ${source?.options.tags} and channel-latest)` : '';
  return `  ${aliases['latest']}${tags}`;
}
