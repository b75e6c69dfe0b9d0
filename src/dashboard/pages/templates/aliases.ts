import type { TemplateRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';

const aliasesDocument = graphql(`
  query Aliases {
    families {
      name
      channels {
        alias
        aliasPlacements {
          name
          clusterId
          node
          version
        }
      }
    }
  }
`);

export type FamilyAliases = ResultOf<typeof aliasesDocument>['families'];

/** Returns the aliases of all families. The list is empty while loading. */
export function useAliases(): FamilyAliases {
  return useQuery(aliasesDocument, {}, { kinds: ['families', 'templates'] }).data?.families ?? [];
}

/** Lists the aliases that serve a template's version, by node. A node can lag behind its channel. */
export function listAliases(families: FamilyAliases, row: TemplateRow) {
  return (families.find(({ name }) => name === row.family?.name)?.channels ?? [])
    .flatMap(({ alias, aliasPlacements }) => aliasPlacements.map((placement) => ({ ...placement, alias })))
    .filter(({ clusterId, version }) => clusterId === row.clusterId && version === row.version?.name);
}

/** Lists the aliases of a template that differ from its own name. */
export function listOtherNames(families: FamilyAliases, row: TemplateRow): string[] {
  const aliases = new Set(listAliases(families, row).flatMap(({ alias }) => alias ?? []));
  return [...aliases].filter((alias) => alias !== row.name);
}
