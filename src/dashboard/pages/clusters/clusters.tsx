import { ClusterTags } from '../../components/cluster-tags.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Details } from '../../components/snippet.tsx';
import { createAgeColumn } from '../../components/time.tsx';
import { clusterFields } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { FirstSteps } from './first-steps.tsx';

const clustersDocument = graphql(
  `
    query Clusters {
      clusters(includeRemoved: true) {
        ...ClusterRow
        removed
      }
    }
  `,
  [clusterFields],
);

/** Lists all clusters with their status. */
export function ClustersPage() {
  usePageTitle('Clusters');
  const result = usePageQuery(clustersDocument, {}, { kinds: ['clusters', 'templates'] });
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
                      {cluster.status !== 'ONLINE' && <Details message={cluster.lastErrorMessage} />}
                    </div>
                  ),
                },
                {
                  name: 'Nodes',
                  value: ({ nodes }) => nodes.length,
                  isNumeric: true,
                },
                {
                  name: 'Templates and replicas',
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
