import {
  cloneOptionsSchema,
  formatInitialState,
  type CloneOptionsInput,
} from '../../../../src/guests/step-state.ts';
import type { RunRow, StepRow } from '../../../../src/jobs/rows.ts';

const at = new Date(Date.UTC(2026, 0, 1));

/** Builds a step row with defaults for omitted columns. */
export function buildStep(overrides: Partial<StepRow> = {}, recipe: CloneOptionsInput = {}): StepRow {
  return {
    id: 1,
    runId: 1,
    clusterId: 'lab',
    kind: 'REPLICA',
    guestKind: 'QEMU',
    phase: 'PLANNED',
    sourceVmid: 9000,
    sourceNode: 'pve1',
    sourceGeneration: '0123456789abcdef',
    cloneSourceVmid: null,
    cloneSourceNode: null,
    targetNode: 'pve2',
    targetStorage: null,
    method: 'LOCAL_MIGRATE',
    name: 'template-replica',
    vmid: null,
    token: 'token-1',
    upid: null,
    classId: null,
    remoteClusterId: null,
    remoteNode: null,
    remoteVmid: null,
    remoteUpid: null,
    replacesVmid: null,
    parameters: formatInitialState(cloneOptionsSchema.parse(recipe)),
    basis: null,
    rejectedAt: null,
    lostSourceName: null,
    attempts: 0,
    notBefore: null,
    bytesTotal: 0n,
    bytesDone: 0n,
    bytesPerSecond: null,
    progressAt: null,
    errorCode: null,
    errorMessage: null,
    errorDetail: null,
    waitingFor: null,
    hasLeftVolumes: false,
    hasSkippedVolumes: false,
    errorCause: null,
    createdAt: at,
    startedAt: null,
    finishedAt: null,
    updatedAt: at,
    ...overrides,
  };
}

export function buildRun(overrides: Partial<RunRow> = {}): RunRow {
  return {
    id: 1,
    kind: 'REPLICATION',
    clusterId: 'lab',
    trigger: 'COMMAND',
    status: 'RUNNING',
    outcome: null,
    request: '{}',
    classId: null,
    family: null,
    idempotencyKey: null,
    stepsTotal: 0,
    stepsDone: 0,
    stepsFailed: 0,
    overlapBytes: 0n,
    bytesTotal: 0n,
    bytesDone: 0n,
    bytesPerSecond: null,
    progressAt: null,
    advancedAt: null,
    requeuedAt: null,
    retryRunId: null,
    movedSteps: null,
    errorCode: null,
    errorMessage: null,
    cancelRequestedAt: null,
    createdAt: at,
    startedAt: at,
    finishedAt: null,
    updatedAt: at,
    ...overrides,
  };
}

/** Builds a step that can be inserted, which excludes the generated columns. */
export function buildStepData(overrides: Partial<StepRow>) {
  return { ...buildStep(overrides), hasLeftVolumes: undefined, hasSkippedVolumes: undefined };
}
