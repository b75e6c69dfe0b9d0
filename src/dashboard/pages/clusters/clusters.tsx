import { ClusterTags } from '../../components/cluster-tags.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { sumCoverage } from '../../live/coverage.ts';
import { clusterFields } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { clustersTexts as texts } from '../../texts/clusters.ts';
import { FirstSteps } from './first-steps.tsx';

const clustersDocument = graphql(
  `
    query Clusters {
      clusters(includeRemoved: true) {
        ...ClusterRow
      }
      placementCounts {
        clusterId
        cloneable
        required
      }
      server {
        scanInterval
      }
    }
  `,
  [clusterFields],
);

/** Lists all clusters with their status and how completely their templates are replicated. */
export function ClustersPage() {
  usePageTitle(texts.title);
  const result = useQuery(clustersDocument, {}, { kinds: ['clusters', 'templates'] });
  const getCoverage = (id: string) =>
    sumCoverage(result.data?.placementCounts.filter(({ clusterId }) => clusterId === id) ?? []);
  const names = texts.columns;
  return (
    <QueryResult result={result}>
      {({ clusters, server }) =>
        clusters.length === 0 ? (
          <FirstSteps />
        ) : (
          <>
            <PageHeader title={texts.title} description={texts.description} />
            <DataTable
              label={texts.title}
              rows={clusters}
              getKey={({ id }) => id}
              columns={[
                {
                  name: names.name,
                  value: ({ name }) => name,
                  render: ({ clusterId, name }) => (
                    <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{name}</a>
                  ),
                },
                {
                  name: names.state,
                  value: ({ status }) => status,
                  render: (cluster) => (
                    <div>
                      <ClusterTags cluster={cluster} scanInterval={server.scanInterval} />
                      {cluster.status !== 'ONLINE' && <small>{cluster.lastErrorMessage}</small>}
                    </div>
                  ),
                },
                {
                  name: names.nodes,
                  value: ({ nodes }) =>
                    texts.of(nodes.filter(({ state }) => state === 'ONLINE').length, nodes.length),
                  isNumeric: true,
                },
                {
                  name: names.covered,
                  value: ({ clusterId }) => {
                    const { cloneable, required } = getCoverage(clusterId);
                    return texts.of(cloneable, required);
                  },
                  isNumeric: true,
                },
                {
                  name: names.templates,
                  value: ({ templateCount }) => templateCount,
                  isNumeric: true,
                  isMinor: true,
                },
                { name: names.version, value: ({ version }) => version, isMinor: true },
                {
                  name: names.scanned,
                  value: ({ lastScanAt }) => lastScanAt,
                  render: ({ lastScanAt }) => <Age at={lastScanAt} fallback={texts.never} />,
                  isMinor: true,
                },
              ]}
            />
          </>
        )
      }
    </QueryResult>
  );
}
