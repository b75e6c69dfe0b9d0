import { useRef } from 'preact/hooks';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { useListControls, useSearchParams } from '../../components/hooks.ts';
import { EmptyState, PageHeader } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { createAgeColumn } from '../../components/time.tsx';
import { useHistoryState } from '../../components/use-history-state.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { canOpen } from '../../live/session.ts';
import { whereText } from '../../live/template-search.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { formatBytes } from '../../texts/format.ts';
import { nestReplicas } from './list-order.ts';
import { getTemplatePath, TemplateTag } from './template-tag.tsx';

const listDocument = graphql(`
  query TemplateList($after: String, $where: TemplateWhere, $order: TemplateOrder!) {
    templates(first: 50, after: $after, where: $where, orderBy: [$order]) {
      totalCount
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        vmid
        name
        clusterId
        clusterIp
        node
        state
        integrity
        displacedByVmid
        version {
          state
        }
        clusterNode {
          state
        }
        isReplica
        isClassTemplate
        isBaseCopy
        source {
          id
        }
        sourceVmid
        sourceClusterId
        diskBytes
        lastVerifiedAt
      }
    }
  }
`);

/** Lists all templates, including replicas and class templates, with server-side search, sorting and pagination. */
export function TemplatesPage() {
  const [query, change] = useSearchParams();
  const text = query['text'] ?? '';
  const [sort, setSort] = useHistoryState<{ column: string; isDescending?: boolean } | undefined>(
    'Templates order',
    undefined,
  );
  const columns = listColumns(useClusterNames());
  const field = columns.find(({ name }) => name === sort?.column)?.field ?? 'LINEAGE';
  const order = { field, direction: sort?.isDescending ? 'DESC' : 'ASC' } as const;
  const pagination = usePagination('Templates', JSON.stringify([text, order]));
  const where = text.trim() ? whereText(text) : null;
  const result = usePageQuery(
    listDocument,
    { after: pagination.after, where, order },
    { kinds: ['templates'] },
  );
  // Keep the table mounted while the next result loads, so that it does not lose the keyboard focus.
  const shown = useRef(result.data);
  shown.current = result.data ?? shown.current;
  const hasControls = useListControls(result.data?.templates.totalCount, text !== '');
  const search = hasControls && (
    <input
      type="search"
      id="search"
      aria-label="Name or VMID"
      placeholder="Name or VMID"
      value={text}
      onInput={({ currentTarget }) => change({ text: currentTarget.value })}
    />
  );
  return (
    <>
      <PageHeader title="Templates" description="Every original, replica and class template." />
      <QueryResult result={{ ...result, data: shown.current }}>
        {({ templates }) => (
          <>
            <DataTable<ListRow>
              label="Templates"
              rows={field === 'LINEAGE' ? nestReplicas(templates.nodes) : templates.nodes}
              columns={columns}
              getKey={({ id }) => id}
              isPartial={templates.totalCount > templates.nodes.length}
              changeSort={setSort}
              toolbar={search}
              empty={!text && result.data && <NoTemplates />}
            />
            <Pager page={templates} pagination={pagination} note="including replicas" />
          </>
        )}
      </QueryResult>
    </>
  );
}

export function NoTemplates() {
  const action = canOpen('/clusters') && (
    <a class="button" href="/clusters">
      View clusters
    </a>
  );
  return (
    <EmptyState title="No templates yet" action={action} docs="getting-started.md">
      Templates appear when a cluster scan finds them.
    </EmptyState>
  );
}

interface ListColumn extends Column<ListRow> {
  /** The field that the server sorts by. */
  readonly field?: ReturnType<typeof graphql.scalar<'TemplateOrderField'>>;
}

function listColumns(clusterNames: Readonly<Record<string, string>>): ListColumn[] {
  return [
    {
      name: 'Name',
      field: 'LINEAGE',
      value: ({ name }) => name,
      render: (row) =>
        row.clusterId === null ? (
          <span class={row.isNested && 'nested'}>{row.name}</span>
        ) : (
          <a class={row.isNested && 'nested'} href={getTemplatePath(row)}>
            {row.name}
          </a>
        ),
    },
    {
      name: 'State',
      field: 'ROLE',
      value: ({ state }) => state,
      render: (row) => (
        <span>
          {describeRole(row)} <TemplateTag template={row} isQuiet />
        </span>
      ),
    },
    { name: 'VMID', field: 'VMID', value: ({ vmid }) => vmid, isNumeric: true },
    {
      name: 'Cluster',
      field: 'CLUSTER_ID',
      value: ({ clusterId, clusterIp }) => clusterNames[clusterId ?? ''] ?? clusterId ?? clusterIp,
    },
    { name: 'Node', field: 'NODE', value: ({ node }) => node },
    {
      name: 'Size',
      field: 'DISK_BYTES',
      value: ({ diskBytes }) => (diskBytes === null ? null : formatBytes(diskBytes)),
      isNumeric: true,
      isMinor: true,
    },
    { ...createAgeColumn('Last seen', 'lastVerifiedAt', 'Never'), field: 'LAST_VERIFIED_AT', isMinor: true },
  ];
}

type ListRow = ResultOf<typeof listDocument>['templates']['nodes'][number] & { isNested?: true };

function describeRole(row: ListRow): string {
  const role = getTemplateRole(row);
  if (role === 'class-base') return 'Class base template';
  if (row.sourceClusterId !== null)
    return `Copied from ${row.sourceVmid ? `template ${row.sourceVmid} in ` : ''}cluster ${row.sourceClusterId}`;
  if (role === 'original') return 'Original';
  return row.isNested || row.sourceVmid === null ? 'Replica' : `Replica of ${row.sourceVmid}`;
}
