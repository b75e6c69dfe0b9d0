/** An alias must be unique only within a cluster. The clusters file, the API and the setup share this rule. */

/** The part of a family's definition that says where its originals are. */
interface FamilyScope {
  readonly source?: { readonly cluster: string };
  readonly originals?: { readonly clusters?: readonly string[] };
}

export interface AliasedFamily extends FamilyScope {
  readonly name: string;
  readonly aliases: Readonly<Record<string, string>>;
}

/** Lists the clusters in which a family is at home, as opposed to brought in by a link. Undefined means all. */
export function listHomeClusters({ source, originals }: FamilyScope): readonly string[] | undefined {
  return source ? [source.cluster] : originals?.clusters;
}

/** Says which of `others` has one of a family's aliases in one of its home clusters, without a final period. */
export function findAliasClash(family: AliasedFamily, others: readonly AliasedFamily[]): string | undefined {
  const own = listHomeClusters(family);
  for (const other of others) {
    const alias = Object.values(family.aliases).find((name) => Object.values(other.aliases).includes(name));
    if (alias === undefined || other.name === family.name) continue;
    const theirs = listHomeClusters(other);
    const shared = own && theirs ? own.filter((id) => theirs.includes(id)) : (own ?? theirs);
    if (shared?.length === 0) continue;
    return `family ${other.name} already has the alias ${alias} in ${shared ? `cluster ${shared.join(', ')}` : 'every cluster'}`;
  }
  return undefined;
}

/** The advice that follows `findAliasClash` where a definition is refused. */
export const aliasClashAdvice =
  'Choose another alias, or give the families different clusters with source.cluster or originals.clusters';
