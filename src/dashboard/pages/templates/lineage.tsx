import { ArrowRightLeft, Box, Copy, GraduationCap } from 'lucide-preact';
import { Card } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { collectPages, send } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { compareNames, pluralize } from '../../texts/format.ts';
import {
  buildLineage,
  lineageFields,
  listAbsentSources,
  selectRelatives,
  type Branch,
  type LineageRow,
  type Source,
} from './lineage-tree.ts';
import { getTemplatePath, TemplateTag } from './template-tag.tsx';

const lineageDocument = graphql(
  `
    query TemplateLineage($related: [TemplateWhere!], $after: String) {
      templates(first: 100, after: $after, where: { OR: $related }) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...Lineage
        }
      }
    }
  `,
  [lineageFields],
);

const maxRows = 1000;

/**
 * Loads the templates of a build, and a source with its copies. After a rebuild, the old replicas name another
 * original, which is then loaded too, so that only a source that does not exist is shown as deleted.
 */
async function fetchLineage(first: Source, buildId: string | null) {
  const sources = [first];
  for (;;) {
    const related = [
      ...[...Map.groupBy(sources, ({ clusterId }) => clusterId ?? '')].map(([clusterId, group]) => {
        const vmid = { in: group.map((source) => source.vmid) };
        return {
          clusterId: { eq: clusterId },
          OR: [{ vmid }, { sourceVmid: vmid, isReplica: { eq: true } }],
        };
      }),
      ...(buildId === null ? [] : [{ buildId: { eq: buildId } }]),
    ];
    const fetchPage = async (after: string | null) =>
      (await send(lineageDocument, { related, after })).templates;
    const result = await collectPages(fetchPage, maxRows);
    const further = listAbsentSources(result.rows, sources);
    if (further.length === 0) return result;
    sources.push(...further);
  }
}

/** Shows the original of a template with its link copies, replicas and classes. */
export function Lineage({ template }: { template: LineageRow }) {
  const { id, clusterId, vmid, buildId, sourceVmid, sourceClusterId } = template;
  // Outdated and imported replicas do not have the build ID of their original.
  const source = { clusterId, vmid: sourceClusterId === null ? (sourceVmid ?? vmid) : vmid };
  const { state, refetch } = useLiveQuery(
    { kinds: ['changes', 'clusters'], fetch: () => fetchLineage(source, buildId) },
    [clusterId, source.vmid, buildId, template.integrity, template.displacedByVmid],
  );
  const clusterNames = useClusterNames();
  return (
    <Card title="Lineage" class="lineage">
      <QueryResult result={{ ...state.value, refetch }}>
        {({ rows, isComplete }) => (
          <>
            {rows.length === 0 && <p>No copies of this template remain.</p>}
            {!isComplete && (
              <p class="notice">Only the first {rows.length} templates and replicas are shown.</p>
            )}
            <ul>
              {buildLineage(selectRelatives(rows, template)).map((branch) =>
                renderBranch(branch, id, clusterNames),
              )}
            </ul>
          </>
        )}
      </QueryResult>
    </Card>
  );
}

function renderBranch(branch: Branch, currentId: string, clusterNames: Readonly<Record<string, string>>) {
  const { clusterId, vmid, template, classes, linkCopies } = branch;
  const replicas = branch.replicas.toSorted((a, b) => compareNames(a.node ?? '', b.node ?? ''));
  const renderLink = (row: LineageRow, label: string | null) => (
    <a
      key={row.id}
      class="button"
      href={getTemplatePath(row)}
      aria-current={row.id === currentId ? 'page' : undefined}
    >
      {label} <small>{row.vmid}</small>
      <TemplateTag template={row} isQuiet />
    </a>
  );
  return (
    <li key={template?.id ?? `${clusterId}/${vmid}`}>
      <div class="tags">
        {template?.sourceClusterId ? (
          <strong>
            <ArrowRightLeft /> Link copy
          </strong>
        ) : (
          <strong>
            <Box /> Original
          </strong>
        )}
        {template ? (
          renderLink(template, template.name)
        ) : (
          <span class="tag warn">{vmid === null ? 'Unknown' : `VMID ${vmid} deleted`}</span>
        )}
        <small>
          {[clusterNames[clusterId ?? ''] ?? clusterId, template?.node].filter(Boolean).join(' / ')}
        </small>
      </div>
      <ul>
        <li class="tags">
          <strong>
            <Copy /> {pluralize(replicas.length, 'replica')}
          </strong>
          {replicas.map((row) => renderLink(row, row.node))}
        </li>
        {classes.size > 0 && (
          <li class="tags">
            <strong>
              <GraduationCap /> {pluralize(classes.size, 'class', 'classes')}
            </strong>
            {[...classes].map(([id, name]) => (
              <a key={id} class="button" href={`/classes/${id}`}>
                {name}
              </a>
            ))}
          </li>
        )}
        {linkCopies.map((child) => renderBranch(child, currentId, clusterNames))}
      </ul>
    </li>
  );
}
