import { formatBytes } from '../../components/format.ts';
import { useSearchParams } from '../../components/hooks.ts';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Table } from '../../components/table.tsx';
import { Age } from '../../components/time.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { integrityLabels, listTexts as texts, templatesTexts } from '../../texts/templates.ts';

const listDocument = graphql(`
  query TemplateList($after: String, $where: TemplateWhere) {
    templates(first: 50, after: $after, where: $where, orderBy: [{ field: NAME, direction: ASC }]) {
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
        node
        state
        integrity
        isReplica
        isClassTemplate
        sourceVmid
        sourceClusterId
        diskBytes
        lastVerifiedAt
      }
    }
  }
`);

/** Lists all templates, including replicas and class templates, with server-side search and pagination. */
export function TemplateList() {
  const [query, change] = useSearchParams();
  const text = query['text'] ?? '';
  const pagination = usePagination(text);
  const where = text ? { name: { contains: text } } : null;
  const result = useQuery(listDocument, { after: pagination.after, where }, { kinds: ['templates'] });
  const names = texts.columns;
  return (
    <>
      <search class="filters">
        <input
          type="search"
          id="search"
          aria-label={texts.search}
          placeholder={texts.search}
          value={text}
          onInput={({ currentTarget }) => change({ text: currentTarget.value })}
        />
      </search>
      <QueryResult result={result}>
        {({ templates }) =>
          templates.totalCount === 0 ? (
            <p class="empty">{text ? templatesTexts.noResults : templatesTexts.none}</p>
          ) : (
            <>
              <Table
                label={templatesTexts.title}
                rows={templates.nodes}
                getKey={({ id }) => id}
                columns={[
                  [
                    names.name,
                    ({ clusterId, vmid, name }) => (
                      <a href={`/templates/${encodeURIComponent(clusterId ?? '')}/${vmid}`}>{name}</a>
                    ),
                  ],
                  [names.vmid, ({ vmid }) => vmid],
                  [names.location, ({ clusterId, node }) => [clusterId, node].filter(Boolean).join(' / ')],
                  [names.kind, describeKind],
                  [names.state, describeState],
                  [names.size, ({ diskBytes }) => diskBytes !== null && formatBytes(diskBytes)],
                  [
                    names.verified,
                    ({ lastVerifiedAt }) => <Age at={lastVerifiedAt} fallback={texts.never} />,
                  ],
                ]}
              />
              <Pager page={templates} pagination={pagination} />
            </>
          )
        }
      </QueryResult>
    </>
  );
}

type ListRow = ResultOf<typeof listDocument>['templates']['nodes'][number];

function describeKind(row: ListRow): string {
  if (row.isClassTemplate) return texts.classTemplate;
  if (row.sourceClusterId !== null) return texts.copiedFrom(row.sourceClusterId, row.sourceVmid);
  return row.isReplica ? texts.replicaOf(row.sourceVmid) : texts.original;
}

function describeState({ state, integrity }: ListRow): string {
  return state === 'MISSING' || integrity === 'VERIFIED' ? texts.states[state] : integrityLabels[integrity];
}
