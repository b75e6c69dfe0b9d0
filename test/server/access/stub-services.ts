import { familyChannels } from '../../../src/features/families/channel-source.ts';
import type { Services } from '../../../src/graphql/services.ts';
import { JobError } from '../../../src/jobs/errors.ts';
import { JobEvents } from '../../../src/jobs/events.ts';

/** The error code of a mutation that passed authorization and reached its service. */
export const stubErrorCode = 'SHUTTING_DOWN';

/** Creates services whose mutations all fail with `stubErrorCode`. */
export function createStubServices(): Required<Services> {
  const reach = (): Promise<never> => Promise.reject(new JobError(stubErrorCode, 'reached'));
  return {
    channels: familyChannels,
    jobs: {
      events: new JobEvents(),
      findRunWaits: async () => new Map(),
      cancel: reach,
      retry: reach,
    },
    replicator: {
      readPolicies: async () => new Map(),
      readSchedule: async () => ({ scanMs: 0, runMs: 0, nextScanAt: undefined, nextRunAt: undefined }),
      adoptTemplate: reach,
      discardTemplateEdits: reach,
      recoverTemplate: reach,
      approveRemovals: reach,
      pause: reach,
      plan: reach,
      removeReplicas: reach,
      request: reach,
      resetPolicy: reach,
      resume: reach,
      scan: reach,
      setPolicy: reach,
    },
    classes: {
      forTeachers() {
        return this;
      },
      addStudents: reach,
      attachMachine: reach,
      createClass: reach,
      deleteClass: reach,
      deployClass: reach,
      previewClass: reach,
      publishClass: reach,
      registerClassTemplate: reach,
      readStatus: reach,
      removeStudents: reach,
      resetStudents: reach,
      setPower: reach,
      updateClass: reach,
      updateStudent: reach,
    },
    clones: {
      list: async (clusterId) => ({
        clusterId,
        readAt: new Date(0),
        images: [],
        possiblyRelated: [],
        offlineNodes: [],
        unreadableGuests: 0,
        seesAllGuests: true,
        isComplete: true,
        caveats: [],
      }),
    },
    doctor: { diagnose: reach },
    links: { list: async () => [], plan: reach, setPaused: reach },
    builds: { build: reach, check: reach, diagnose: reach },
    listings: { findDelays: async () => [{ clusterId: 'cluster1', node: 'pve1', reason: 'Not listed' }] },
    families: {
      promote: reach,
      remove: reach,
      revoke: reach,
      rollback: reach,
      save: reach,
      unrevoke: reach,
      removeChannel: reach,
    },
    problems: { acknowledge: reach, unacknowledge: reach },
    webhooks: { create: reach, check: reach, update: reach, remove: reach, test: reach },
    importedRecords: { forget: reach },
    tokens: { create: reach, revoke: reach, rotate: reach },
  };
}
