import { clusterFields } from './fragments.ts';
import { graphql, type ResultOf } from './graphql.ts';
import { useQuery } from './queries.ts';

const allClustersDocument = graphql(
  `
    query KnownClusters {
      clusters(includeRemoved: true) {
        ...ClusterRow
      }
      server {
        scanInterval
      }
    }
  `,
  [clusterFields],
);

/** Every cluster, and how often they are scanned; undefined until that is known. */
export function useClusters(): ResultOf<typeof allClustersDocument> | undefined {
  return useQuery(allClustersDocument, {}, { kinds: ['clusters'] }).data;
}

/** What each cluster is called, by its id; empty until that is known. */
export function useClusterNames(): Readonly<Record<string, string>> {
  return Object.fromEntries(useClusters()?.clusters.map(({ clusterId, name }) => [clusterId, name]) ?? []);
}
