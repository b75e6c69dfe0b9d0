import { ClusterTags } from '../../components/cluster-tags.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { Table } from '../../components/table.tsx';
import { Age } from '../../components/time.tsx';
import { clusterFields } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { clustersTexts as texts } from '../../texts/clusters.ts';
import { sumPlacements } from '../overview/coverage.ts';
import { FirstSteps } from '../overview/first-steps.tsx';

const clustersDocument = graphql(
  `
    query Clusters {
      clusters(includeRemoved: true) {
        ...ClusterRow
      }
      placementCounts {
        clusterId
        status
        count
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
  const names = texts.columns;
  return (
    <QueryResult result={result}>
      {({ clusters, placementCounts, server }) =>
        clusters.length === 0 ? (
          <FirstSteps />
        ) : (
          <>
            <h1>{texts.title}</h1>
            <Table
              label={texts.title}
              rows={clusters}
              getKey={({ id }) => id}
              columns={[
                [
                  names.name,
                  ({ clusterId, name }) => <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{name}</a>,
                ],
                [
                  names.state,
                  (cluster) => (
                    <div>
                      <ClusterTags cluster={cluster} scanInterval={server.scanInterval} />
                      {cluster.status !== 'ONLINE' && <small>{cluster.lastErrorMessage}</small>}
                    </div>
                  ),
                ],
                [
                  names.nodes,
                  ({ nodes }) =>
                    texts.of(nodes.filter(({ state }) => state === 'ONLINE').length, nodes.length),
                ],
                [
                  names.covered,
                  (cluster) => {
                    const group = placementCounts.filter(({ clusterId }) => clusterId === cluster.clusterId);
                    const { covered, required } = sumPlacements(group);
                    return texts.of(covered, required);
                  },
                ],
                [names.templates, ({ templateCount }) => templateCount],
                [names.version, ({ version }) => version],
                [names.scanned, ({ lastScanAt }) => <Age at={lastScanAt} fallback={texts.never} />],
              ]}
            />
          </>
        )
      }
    </QueryResult>
  );
}
