/**
 * The fields that teachers may use, on the root types and on the types that also describe resources other than
 * classes. A field that is added to one of these types is denied until it is listed. The scoped store restricts rows.
 */
const teacherFields: Readonly<Partial<Record<string, string>>> = {
  Query: `class classes classesConnection cluster clusters families family node rosterPreview replicationRun
    replicationRuns server template templates viewer`,
  Mutation: `addStudents cancelReplicationRun createClass deleteClass deployClass publishClass removeStudents
    resetStudent retryReplicationRun setClassPower updateClass updateStudent`,
  Subscription: 'activity replicationRun',
  Cluster: `clusterId configured host id lastErrorCode lastErrorMessage lastScanAt name nodes paused pausedAt port
    quorate status statusSince templateCount version`,
  ClusterNode: 'cluster id name state',
  Family: 'channels name versions',
  FamilyVersion: 'name originals state',
  Server: 'graphiql mode nextRunAt now scanInterval version',
};

/** Checks whether a teacher may use a field, given an object of its type. */
export function isTeacherField(type: string, field: string): boolean {
  return teacherFields[type]?.split(/\s+/).includes(field) ?? true;
}
