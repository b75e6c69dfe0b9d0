import { setTimeout as delay } from 'node:timers/promises';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import { audit, isClean } from '../support/audit.ts';

export interface ConvergenceContext {
  store: Store;
  before: SimulatorState;
  readState(): SimulatorState;
  /** Requests replication from a surviving server. */
  submit(): void;
}

/**
 * Real time without progress after which the run is considered stuck. Generous, to tolerate a loaded host.
 */
const stuckMs = 60_000;

/**
 * Waits until all work is finished without violations, or progress stops. Returns the remaining violations.
 */
export async function waitForConvergence({
  store,
  before,
  readState,
  submit,
}: ConvergenceContext): Promise<string[]> {
  let [seen, movedAt] = ['', Date.now()];
  for (let iteration = 1; ; iteration += 1) {
    const now = await describeWork(store);
    if (now !== seen) [seen, movedAt] = [now, Date.now()];
    const after = readState();
    const isBusy =
      !now.endsWith('[]') ||
      after.clusters.some(({ tasks }) => tasks.some(({ status }) => status === 'running'));
    const violations = isBusy ? [`not finished: ${now}`] : await findViolations({ store, before, after });
    if (violations.length === 0 || Date.now() - movedAt > stuckMs) return violations;
    if (!isBusy && iteration % 10 === 0) submit();
    await delay(200);
  }
}

/** Summarizes the step counts by phase and the unfinished runs. */
async function describeWork({ prisma }: Store): Promise<string> {
  const phases = await prisma.replicationStep.groupBy({
    by: ['phase'],
    _count: true,
    orderBy: { phase: 'asc' },
  });
  const open = await prisma.replicationRun.findMany({
    where: { status: { not: 'FINISHED' } },
    select: { id: true, clusterId: true, status: true, errorCode: true },
    orderBy: { id: 'asc' },
  });
  const counts = phases.map(({ phase, _count }) => `${phase} ${_count}`).join(', ');
  return `${counts}; ${JSON.stringify(open)}`;
}

async function findViolations(state: { store: Store; before: SimulatorState; after: SimulatorState }) {
  const violations = await Promise.all(
    state.before.clusters.map(async (first) => {
      const last = state.after.clusters.find(({ id }) => id === first.id);
      const violations = await audit({
        store: state.store,
        before: { clusters: [first] },
        after: { clusters: last ? [last] : [] },
      });
      return isClean(violations) ? [] : [`${first.id}: ${JSON.stringify(violations)}`];
    }),
  );
  return violations.flat();
}

/** Counts discarded clones and extra replicas of a template on the same node. */
export function countDuplicates(before: SimulatorState, after: SimulatorState): number {
  return after.clusters.reduce((sum, cluster) => {
    const first = before.clusters.find(({ id }) => id === cluster.id);
    return sum + countClusterDuplicates(cluster, new Set(first?.guests.map(({ vmid }) => vmid)));
  }, 0);
}

function countClusterDuplicates({ guests, counts }: ClusterState, existing: ReadonlySet<number>): number {
  const created = guests.filter(({ vmid, config }) => !existing.has(vmid) && config['lock'] !== 'clone');
  const finished = created.filter(({ template }) => template);
  return counts.clones - created.length + finished.length - new Set(finished.map(nameCopy)).size;
}

function nameCopy({ vmid, node, config }: GuestState): string {
  return `${parseMarker(config['description'], vmid)?.source} on ${node}`;
}
