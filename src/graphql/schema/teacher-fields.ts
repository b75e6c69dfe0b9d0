/** What teachers may use. Every other type and field is denied until it is listed. The scoped store restricts rows. */

/** The types whose fields teachers may all use. */
const teacherTypes = `Activity AddStudentsPayload CancelReplicationRunPayload Class ClassConnection ClassEdge
  ClassFailure ClassImageChoice ClassMachine ClassPlan ClassRunPayload CreateClassPayload DeleteClassPayload DeployClassPayload
  IncompleteGuest KeptClassGuest LeftoverGuest Node PageInfo Placement PlannedClassBase PlannedClassGuest
  PlannedClassRemoval PowerResult PublishClassPayload RemoveStudentsPayload ReplicationRun ReplicationRunConnection
  ReplicationRunEdge ReplicationStep ResetStudentsPayload RetryReplicationRunPayload Roster RosterEntry RunWait
  SetClassPowerPayload Template TemplateChange TemplateChangeConnection TemplateChangeEdge TemplateConnection
  TemplateEdge UpdateClassPayload UpdateStudentPayload UserError Viewer`.split(/\s+/);

/** The permitted fields of the root types and of the types that also describe resources other than classes. */
const teacherFields: Readonly<Partial<Record<string, string>>> = {
  Query: `class classes cluster clusters currentOriginals families family node rosterPreview replicationRun
    replicationRuns server template templates viewer`,
  Mutation: `addStudents cancelReplicationRun createClass deleteClass deployClass publishClass removeStudents
    resetStudents retryReplicationRun setClassPower updateClass updateStudent`,
  Subscription: 'activity replicationRun',
  Cluster: `clusterId configured host id lastErrorCode lastErrorMessage lastScanAt name nodes paused pausedAt port
    quorate scanOverdue status statusSince templateCount version`,
  ClusterNode: 'cluster id name state',
  CurrentOriginal: 'handMadeVmids original',
  Family: 'channels id name versions',
  FamilyChannel: 'alias movedAt name version',
  FamilyVersion: 'family id name originals state',
  Server: 'graphiql isDemo mode nextRunAt now scanInterval version',
};

/** Checks whether a teacher may use a field, given an object of its type. */
export function isTeacherField(type: string, field: string): boolean {
  return teacherFields[type]?.split(/\s+/).includes(field) ?? teacherTypes.includes(type);
}
