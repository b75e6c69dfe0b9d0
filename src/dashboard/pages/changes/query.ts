import { isOption } from '../../actions/input-parsers.ts';
import { collectPages, send } from '../../live/client.ts';
import { changeFields, type ChangeRow } from '../../live/fragments.ts';
import { graphql, type VariablesOf } from '../../live/graphql.ts';
import { parseNumber } from '../../live/template-search.ts';
import { changeLabels } from '../../texts/states.ts';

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

export type ChangeFilter = Omit<VariablesOf<typeof changesDocument>, 'first' | 'after'>;

/** Maximum number of rows in an export, which limits the load on the server and the browser. */
const maxExportRows = 10_000;

/** Fetches up to `maxExportRows` matching changes, newest first. */
export function collectChanges(filter: ChangeFilter): Promise<{ rows: ChangeRow[]; isComplete: boolean }> {
  return collectPages(async (after) => {
    const { templateChanges } = await send(changesDocument, { ...filter, first: 100, after });
    return templateChanges;
  }, maxExportRows);
}

/** Stands for a text that is no VMID, and matches nothing. */
export const invalidVmid = -1;

/** Reads the filter from URL parameters. `visit` is the end of the previous visit, in epoch milliseconds. */
export function readChangeFilter(
  { kind, cluster, vmid, since }: Readonly<Record<string, string>>,
  visit: number | undefined,
): ChangeFilter {
  return {
    kinds: isOption(changeLabels, kind) ? [kind] : null,
    clusterId: cluster || null,
    vmid: vmid?.trim() ? (parseNumber(vmid) ?? invalidVmid) : null,
    since: since === 'visit' && visit !== undefined ? new Date(visit).toISOString() : null,
  };
}
