import { graphql, type ResultOf } from '../../live/graphql.ts';
import { policyFields } from './policy-form.ts';

/** All that the page of a cluster shows. */
export const clusterDocument = graphql(
  `
    query Cluster($clusterId: String!) {
      cluster(clusterId: $clusterId) {
        id
        clusterId
        name
        pveName
        host
        port
        version
        configured
        quorate
        status
        statusSince
        paused
        pausedAt
        pausedBy
        certificateExpiresAt
        lastScanAt
        lastErrorMessage
        templateCount
        nodes {
          id
          name
          state
          version
          cpus
          memoryUsed
          memoryTotal
          guests
          lastSeenAt
          lastErrorMessage
        }
        storages {
          node
          name
          type
          shared
          active
          totalBytes
          availableBytes
        }
        looseGuests {
          vmid
          name
          node
          role
          since
          reason
        }
        replicationPolicy {
          ...Policy
        }
      }
      server {
        scanInterval
      }
    }
  `,
  [policyFields],
);

/** A cluster with all that its page shows. */
export type ClusterView = NonNullable<ResultOf<typeof clusterDocument>['cluster']>;
