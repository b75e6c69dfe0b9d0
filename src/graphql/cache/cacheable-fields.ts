/** The fields whose responses may be cached. A document that selects any other field is executed every time. */

/**
 * The fields that depend only on their arguments, the database, the evaluation, and the caller's role and access scope.
 * Do not list a field that reads the clock, Proxmox, a service's state or who the caller is.
 */
export const storedFields: Readonly<Record<string, string>> = {
  Query: `class classes cluster clusters currentOriginals families family node nodeDistribution placementCounts
    replicationRun replicationRuns stats template templateChanges templates templatesByName`,
  Node: 'id',
  PageInfo: 'endCursor hasNextPage hasPreviousPage startCursor',

  Template: `buildId changes channels class classId classRevision cluster clusterId clusterIp clusterNode cores createdAt
    createdBy databaseId digest diskBytes displacedByVmid family generation id imported integrity integrityDetail
    isBaseCopy isClassTemplate isReplica kind lastVerifiedAt linkedClones memoryBytes missingSince name node
    onSharedStorage originalTemplateId osType placements pool replicas role source sourceCluster sourceClusterId
    sourceGeneration sourceNode sourceVmid state storages tags updatedAt version versionedName vmid`,
  TemplateConnection: 'edges nodes pageInfo totalCount',
  TemplateEdge: 'cursor node',
  TemplateChange: 'at clusterId databaseId detail fromNode id kind name node runId step template vmid',
  TemplateChangeConnection: 'edges nodes pageInfo totalCount',
  TemplateChangeEdge: 'cursor node',
  Placement: `cloneable integrity isOriginal node nodeState reason reasonCode required startsAt status step template
    vmid`,
  PlacementCount: 'cloneable clusterId count required status',

  CurrentOriginal: 'handMadeVmids original',
  NodeDistribution: 'clusterId clusterIp nodes original otherClusters remoteCopies templateName templateVmid',
  NodeInstance: 'cloneable isOriginal lastVerifiedAt name node template vmid',
  TemplateResolution: 'clusterId isPending node reason reasonCode requested template version vmid',

  Stats: `classTemplates missingTemplates originalTemplates previousImageBytes replicaBytes replicaTemplates
    templatesByCluster templatesByNode templatesByState totalBytes totalTemplates`,
  ClusterCount: 'bytes clusterId clusterIp count',
  NodeCount: 'bytes count node',
  StateCount: 'bytes count state',

  Cluster: `certificateExpiresAt clusterId configured host id lastErrorAt lastErrorCode lastErrorMessage lastScanAt
    lastScanStartedAt name nodes paused pausedAt pausedBy port pveName quorate removed status statusSince storages
    templateCount templates version`,
  ClusterNode: `cluster cpus databaseId guests id lastErrorCode lastErrorMessage lastSeenAt memoryTotal memoryUsed name
    state templates version`,
  ClusterStorage:
    'active availableBytes holdsDisks lastSeenAt name node shared templateBytes totalBytes type',

  ReplicationRun: `bytesDone bytesTotal cancelRequestedAt class cluster clusterId createdAt databaseId errorCode
    errorMessage family finishedAt id kind outcome percent retryRunId startedAt status steps stepsDone stepsFailed
    stepsTotal title trigger`,
  ReplicationRunConnection: 'edges nodes pageInfo totalCount',
  ReplicationRunEdge: 'cursor node',
  ReplicationStep: `attempts bytesDone bytesTotal cloneSourceNode cloneSourceVmid createdAt databaseId errorCode
    errorDetail errorMessage finishedAt guestKind id kind method name notBefore percent phase remoteClusterId remoteNode
    remoteUpid remoteVmid removalCause removalDetail run sourceNode sourceVmid startedAt targetNode targetStorage upid vmid`,

  Class: `allowFullClones baseTemplates cluster createdAt databaseId deletedAt description dhcp hasTeacherMachine id
    machines name namePattern nodes owner ownerId pool revision runs sourceName sourceVmid start state students tags
    teacher teacherAccess teacherMachine updatedAt vmidFirst vmidLast`,
  ClassConnection: 'edges nodes pageInfo totalCount',
  ClassEdge: 'cursor node',
  ClassMachine: 'assignedTo baseVmid databaseId id name node number proxmoxUser revision role state vmid',

  Family: 'channels id managedByConfig name versions',
  FamilyChannel: 'alias movedAt name version',
  FamilyVersion:
    'family firstSeenAt id name originals readySince retiredAt revokedBy revokedFrom revokedReason',
};

/** The fields that also read the clock, and may be up to a second late. Their responses expire when the second ends. */
export const clockFields: Readonly<Record<string, string>> = {
  Query: 'nearestTemplate resolveTemplate',
};
