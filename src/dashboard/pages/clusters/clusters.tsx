import { ClusterTags } from '../../components/cluster-tags.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { createAgeColumn } from '../../components/time.tsx';
import { formatCoverage, sumCoverage } from '../../live/coverage.ts';
import { clusterFields } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { FirstSteps } from './first-steps.tsx';

const clustersDocument = graphql(
  `
    query Clusters {
      clusters(includeRemoved: true) {
        ...ClusterRow
        removed
      }
      placementCounts {
        clusterId
        status
        cloneable
        required
      }
    }
  `,
  [clusterFields],
);

/** Lists all clusters with their status and how completely their templates are replicated. */
export function ClustersPage() {
  usePageTitle('Clusters');
  const result = useQuery(clustersDocument, {}, { kinds: ['clusters', 'templates'] });
  const getCoverage = (id: string) =>
    sumCoverage(result.data?.placementCounts.filter(({ clusterId }) => clusterId === id) ?? []);
  return (
    <QueryResult result={result}>
      {({ clusters }) =>
        clusters.length === 0 ? (
          <FirstSteps />
        ) : (
          <>
            <PageHeader
              title="Clusters"
              description="To add a cluster, run “template-hub init” on the server."
            />
            <DataTable
              label="Clusters"
              rows={clusters.filter(({ removed }) => !removed)}
              getKey={({ id }) => id}
              columns={[
                {
                  name: 'Cluster',
                  value: ({ name }) => name,
                  render: ({ clusterId, name }) => (
                    <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{name}</a>
                  ),
                },
                {
                  name: 'State',
                  value: ({ status }) => status,
                  render: (cluster) => (
                    <div>
                      <ClusterTags cluster={cluster} />
                      {cluster.status !== 'ONLINE' && <small>{cluster.lastErrorMessage}</small>}
                    </div>
                  ),
                },
                {
                  name: 'Nodes',
                  value: ({ nodes }) => nodes.length,
                  isNumeric: true,
                },
                {
                  name: 'Coverage',
                  value: ({ clusterId }) => formatCoverage(getCoverage(clusterId)),
                  isNumeric: true,
                },
                {
                  name: 'Templates',
                  value: ({ templateCount }) => templateCount,
                  isNumeric: true,
                  isMinor: true,
                },
                { name: 'Proxmox VE', value: ({ version }) => version, isMinor: true },
                { ...createAgeColumn('Last scan', 'lastScanAt', 'Never'), isMinor: true },
              ]}
            />
          </>
        )
      }
    </QueryResult>
  );
}
