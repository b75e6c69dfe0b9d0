import type { Activity } from '../../../src/dashboard/live/activity.ts';
import type {
  ClusterRow,
  Placement,
  RunRow,
  StepRow,
  TemplateRow,
} from '../../../src/dashboard/live/fragments.ts';

const moment = '2026-12-18T10:00:00.000Z';

/** A replication of the cluster lab that is under way, unless told otherwise. */
export function createRun(part: Partial<RunRow> = {}): RunRow {
  return {
    id: `run-${part.databaseId ?? 1}`,
    databaseId: 1,
    kind: 'REPLICATION',
    clusterId: 'lab',
    trigger: 'TIMER',
    status: 'RUNNING',
    outcome: null,
    createdAt: moment,
    startedAt: moment,
    finishedAt: null,
    cancelRequestedAt: null,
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
    ...part,
  };
}

/** A replica that is being cloned by the first run, unless told otherwise. */
export function createStep(part: Partial<StepRow> = {}): StepRow {
  return {
    id: `step-${part.databaseId ?? 1}`,
    databaseId: 1,
    kind: 'REPLICA',
    phase: 'CLONING',
    name: 'debian-12',
    vmid: 9100,
    sourceVmid: 9000,
    sourceNode: 'lab1',
    targetNode: 'lab2',
    remoteClusterId: null,
    remoteNode: null,
    targetStorage: null,
    way: 'SHARED_TARGET',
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
    upid: null,
    run: { id: 'run-1', databaseId: 1 },
    ...part,
  };
}

/** A cluster that answers, with the given states of its nodes. */
export function createCluster(
  part: Partial<Omit<ClusterRow, 'nodes'>> = {},
  nodes: Readonly<Record<string, ClusterRow['nodes'][number]['state']>> = { lab1: 'ONLINE', lab2: 'ONLINE' },
): ClusterRow {
  const clusterId = part.clusterId ?? 'lab';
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
    lastErrorCode: null,
    lastErrorMessage: null,
    templateCount: 1,
    nodes: Object.entries(nodes).map(([name, state]) => ({ id: name, name, state })),
    ...part,
  };
}

/** An original that is on every node that is given, unless told otherwise. */
export function createOriginal(
  part: { readonly vmid: number },
  places: readonly (Partial<Placement> & Pick<Placement, 'node'>)[] = [],
): TemplateRow {
  return {
    id: `template-${part.vmid}`,
    databaseId: part.vmid,
    name: 'debian-12',
    clusterId: 'lab',
    node: 'lab1',
    kind: 'QEMU',
    state: 'PRESENT',
    isReplica: false,
    isClassTemplate: false,
    tags: [],
    pool: null,
    osType: 'l26',
    storages: [],
    diskBytes: 0,
    placements: places.map((place) => ({
      status: 'PRESENT',
      original: false,
      vmid: null,
      reason: null,
      reasonCode: null,
      step: null,
      ...place,
    })),
    ...part,
  };
}

/** News with nothing but what is given. */
export function createActivity(part: Partial<Activity> = {}): Activity {
  return {
    cursor: '1',
    complete: true,
    at: moment,
    clusters: [],
    templates: [],
    removedTemplateIds: [],
    families: [],
    runs: [],
    steps: [],
    changes: [],
    ...part,
  };
}
