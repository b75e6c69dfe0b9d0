import { graphql, type FragmentOf } from './graphql.ts';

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
    cloneSourceNode
    targetNode
    remoteClusterId
    remoteNode
    targetStorage
    method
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
    removalDetail
    upid
    run {
      id
      databaseId
    }
  }
`);

export const runFields = graphql(`
  fragment RunRow on ReplicationRun {
    id
    databaseId
    title
    kind
    clusterId
    family
    trigger
    status
    outcome
    createdAt
    startedAt
    finishedAt
    cancelRequestedAt
    retryRunId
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
    scanOverdue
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

/**
 * The fields of one row in the template matrix. Select as few placement fields as possible, because a page
 * can load thousands of placements.
 */
export const templateFields = graphql(`
  fragment TemplateRow on Template {
    id
    databaseId
    vmid
    name
    versionedName
    clusterId
    node
    kind
    state
    integrity
    displacedByVmid
    isReplica
    isClassTemplate
    sourceVmid
    tags
    pool
    osType
    storages
    diskBytes
    family {
      name
    }
    version {
      name
      state
    }
    channels {
      name
    }
    placements {
      node
      nodeState
      integrity
      status
      cloneable
      required
      isOriginal
      vmid
      reasonCode
      reason
      step {
        id
        phase
        percent
        cloneSourceNode
      }
    }
  }
`);

export type StepRow = FragmentOf<typeof stepFields>;
export type RunRow = FragmentOf<typeof runFields>;
export type ClusterRow = FragmentOf<typeof clusterFields>;
export type TemplateRow = FragmentOf<typeof templateFields>;
export type Placement = TemplateRow['placements'][number];
export type ChangeKind = ReturnType<typeof graphql.scalar<'ChangeKind'>>;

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
