import { graphql, type ResultOf } from '../../live/graphql.ts';
import { policyFields } from '../policy/policy-form.ts';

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
        scanOverdue
        lastErrorCode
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
        leftoverGuests {
          vmid
          name
          node
          role
          since
          reason
        }
        replicationPolicy {
          ...Policy
          excludedNodes {
            name
            replicaCount
          }
        }
      }
    }
  `,
  [policyFields],
);

export const replicaSpaceDocument = graphql(`
  query ReplicaSpace($clusterId: String!) {
    stats(clusterId: $clusterId) {
      replicaBytes
      previousImageBytes
    }
  }
`);

export type ClusterView = NonNullable<ResultOf<typeof clusterDocument>['cluster']>;
