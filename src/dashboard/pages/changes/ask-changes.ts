import { changeFields, type ChangeRow } from '../../live/change-row.ts';
import { send } from '../../live/client.ts';
import { collectPages } from '../../live/collect-pages.ts';
import { graphql, type VariablesOf } from '../../live/graphql.ts';

export const changesDocument = graphql(
  `
    query Changes(
      $first: Int!
      $after: String
      $kinds: [ChangeKind!]
      $clusterId: String
      $vmid: Int
      $since: DateTime
    ) {
      templateChanges(
        first: $first
        after: $after
        kinds: $kinds
        clusterId: $clusterId
        vmid: $vmid
        since: $since
      ) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...ChangeRow
        }
      }
    }
  `,
  [changeFields],
);

/** Which changes are asked for. */
export type ChangeFilter = Omit<VariablesOf<typeof changesDocument>, 'first' | 'after'>;

/** The most changes that a file is written of: more would keep server and browser busy for long. */
const mostSaved = 10_000;

/** Asks for all changes that fit, the newest first, up to `mostSaved`. */
export function collectChanges(filter: ChangeFilter): Promise<{ rows: ChangeRow[]; isComplete: boolean }> {
  return collectPages(async (after) => {
    const { templateChanges } = await send(changesDocument, { ...filter, first: 100, after });
    return templateChanges;
  }, mostSaved);
}
