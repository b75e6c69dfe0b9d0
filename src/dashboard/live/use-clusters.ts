import { clusterFields } from './fragments.ts';
import { graphql, type ResultOf } from './graphql.ts';
import { useQuery } from './queries.ts';

const allClustersDocument = graphql(
  `
    query KnownClusters {
      clusters(includeRemoved: true) {
        ...ClusterRow
        configured
      }
    }
  `,
  [clusterFields],
);

/** Returns all clusters, or undefined while loading. */
export function useClusters(): ResultOf<typeof allClustersDocument> | undefined {
  return useQuery(allClustersDocument, {}, { kinds: ['clusters'] }).data;
}

/** Returns cluster names by cluster ID. The result is empty while loading. */
export function useClusterNames(): Readonly<Record<string, string>> {
  return Object.fromEntries(useClusters()?.clusters.map(({ clusterId, name }) => [clusterId, name]) ?? []);
}
