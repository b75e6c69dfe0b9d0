import { graphql, type FragmentOf } from './graphql.ts';

/** What is shown of a step wherever one is shown. */
export const stepFields = graphql(`
  fragment StepRow on ReplicationStep {
    id
    databaseId
    kind
    phase
    name
    vmid
    sourceVmid
    sourceNode
    targetNode
    remoteClusterId
    remoteNode
    targetStorage
    way
    attempts
    percent
    bytesDone
    bytesTotal
    bytesPerSecond
    estimatedEndAt
    notBefore
    startedAt
    finishedAt
    errorCode
    errorMessage
    upid
    run {
      id
      databaseId
    }
  }
`);

/** What is shown of a run in lists and cards. */
export const runFields = graphql(`
  fragment RunRow on ReplicationRun {
    id
    databaseId
    kind
    clusterId
    trigger
    status
    outcome
    createdAt
    startedAt
    finishedAt
    cancelRequestedAt
    estimatedEndAt
    percent
    bytesDone
    bytesTotal
    bytesPerSecond
    stepsTotal
    stepsDone
    stepsFailed
    errorCode
    errorMessage
    waitingFor {
      reason
      message
      until
    }
  }
`);

/** What is shown of a cluster on its card. */
export const clusterFields = graphql(`
  fragment ClusterRow on Cluster {
    id
    clusterId
    name
    host
    port
    version
    quorate
    status
    statusSince
    paused
    pausedAt
    lastScanAt
    lastErrorCode
    lastErrorMessage
    templateCount
    nodes {
      id
      name
      state
    }
  }
`);

/** An original with its places, as the matrix shows it: lean, as there may be thousands of places. */
export const templateFields = graphql(`
  fragment TemplateRow on Template {
    id
    databaseId
    vmid
    name
    clusterId
    node
    kind
    state
    isReplica
    isClassTemplate
    tags
    pool
    osType
    storages
    diskBytes
    placements {
      node
      status
      original
      vmid
      reason
      reasonCode
      step {
        id
        phase
        percent
      }
    }
  }
`);

export type StepRow = FragmentOf<typeof stepFields>;
export type RunRow = FragmentOf<typeof runFields>;
export type ClusterRow = FragmentOf<typeof clusterFields>;
export type TemplateRow = FragmentOf<typeof templateFields>;
export type Placement = TemplateRow['placements'][number];
export type PlacementStatus = Placement['status'];
export type ChangeKind = ReturnType<typeof graphql.scalar<'ChangeKind'>>;

/** What is shown of a change wherever one is shown. */
export const changeFields = graphql(`
  fragment ChangeRow on TemplateChange {
    id
    at
    kind
    name
    vmid
    clusterId
    node
    fromNode
    detail
    runId
    template {
      id
    }
  }
`);

export type ChangeRow = FragmentOf<typeof changeFields>;
