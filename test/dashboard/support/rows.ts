import type { Activity } from '../../../src/dashboard/live/activity.ts';
import type {
  ClusterRow,
  Placement,
  RunRow,
  StepRow,
  TemplateRow,
} from '../../../src/dashboard/live/fragments.ts';

const moment = '2026-12-18T10:00:00.000Z';

/** Creates a run. Defaults to an active replication on cluster `lab`. */
export function createRun(overrides: Partial<RunRow> = {}): RunRow {
  return {
    id: `run-${overrides.databaseId ?? 1}`,
    databaseId: 1,
    title: null,
    kind: 'REPLICATION',
    clusterId: 'lab',
    trigger: 'TIMER',
    family: null,
    status: 'RUNNING',
    outcome: null,
    createdAt: moment,
    startedAt: moment,
    finishedAt: null,
    cancelRequestedAt: null,
    retryRunId: null,
    estimatedEndAt: null,
    percent: 0,
    bytesDone: 0,
    bytesTotal: 0,
    bytesPerSecond: null,
    stepsTotal: 1,
    stepsDone: 0,
    stepsFailed: 0,
    errorCode: null,
    errorMessage: null,
    waitingFor: null,
    ...overrides,
  };
}

/** Creates a step. Defaults to a replica being cloned by run 1. */
export function createStep(overrides: Partial<StepRow> = {}): StepRow {
  return {
    id: `step-${overrides.databaseId ?? 1}`,
    databaseId: 1,
    kind: 'REPLICA',
    phase: 'CLONING',
    name: 'debian-12',
    vmid: 9100,
    sourceVmid: 9000,
    sourceNode: 'lab1',
    cloneSourceNode: null,
    targetNode: 'lab2',
    remoteClusterId: null,
    remoteNode: null,
    targetStorage: null,
    method: 'SHARED_TARGET',
    attempts: 1,
    percent: 0,
    bytesDone: 0,
    bytesTotal: 0,
    bytesPerSecond: null,
    estimatedEndAt: null,
    notBefore: null,
    startedAt: moment,
    finishedAt: null,
    errorCode: null,
    errorMessage: null,
    removalDetail: null,
    upid: null,
    run: { id: 'run-1', databaseId: 1 },
    ...overrides,
  };
}

/** Creates an online cluster with the given node states. */
export function createCluster(
  overrides: Partial<Omit<ClusterRow, 'nodes'>> = {},
  nodes: Readonly<Record<string, ClusterRow['nodes'][number]['state']>> = { lab1: 'ONLINE', lab2: 'ONLINE' },
): ClusterRow {
  const clusterId = overrides.clusterId ?? 'lab';
  return {
    id: `cluster-${clusterId}`,
    clusterId,
    name: clusterId,
    host: '127.0.0.1',
    port: 8006,
    version: '9.1',
    quorate: true,
    status: 'ONLINE',
    statusSince: moment,
    paused: false,
    pausedAt: null,
    lastScanAt: moment,
    scanOverdue: false,
    lastErrorCode: null,
    lastErrorMessage: null,
    templateCount: 1,
    nodes: Object.entries(nodes).map(([name, state]) => ({ id: name, name, state })),
    ...overrides,
  };
}

/** Creates an original. Placements default to `PRESENT`. */
export function createOriginal(
  overrides: { readonly vmid: number },
  placements: readonly (Partial<Placement> & Pick<Placement, 'node'>)[] = [],
): TemplateRow {
  return {
    id: `template-${overrides.vmid}`,
    databaseId: overrides.vmid,
    name: 'debian-12',
    versionedName: 'debian-12',
    clusterId: 'lab',
    node: 'lab1',
    kind: 'QEMU',
    state: 'PRESENT',
    integrity: 'VERIFIED',
    displacedByVmid: null,
    isReplica: false,
    isClassTemplate: false,
    sourceVmid: null,
    tags: [],
    pool: null,
    osType: 'l26',
    storages: [],
    diskBytes: 0,
    family: null,
    version: null,
    channels: [],
    placements: placements.map((placement) => ({
      nodeState: 'ONLINE',
      integrity: 'VERIFIED',
      status: 'PRESENT',
      cloneable: true,
      required: true,
      isOriginal: false,
      vmid: null,
      reasonCode: null,
      reason: null,
      step: null,
      ...placement,
    })),
    ...overrides,
  };
}

/** Creates a replica of the deleted original 9000. */
export function createOrphan(vmid: number, node: string): TemplateRow {
  const row = createOriginal({ vmid }, [{ node, vmid, status: 'ORPHANED', required: false }]);
  return { ...row, node, isReplica: true, state: 'ORPHANED', sourceVmid: 9000 };
}

/** Creates an activity event that is empty except for the given fields. */
export function createActivity(overrides: Partial<Activity> = {}): Activity {
  return {
    cursor: '1',
    complete: true,
    at: moment,
    classes: [],
    clusters: [],
    templates: [],
    removedTemplateIds: [],
    families: [],
    runs: [],
    steps: [],
    changes: [],
    ...overrides,
  };
}
