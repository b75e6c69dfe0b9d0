import { setTimeout as delay } from 'node:timers/promises';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import { audit, isClean } from '../support/audit.ts';

export interface ConvergenceContext {
  store: Store;
  before: SimulatorState;
  readState(): SimulatorState;
  /** Asks a server that lives for all that is missing. */
  submit(): void;
}

/** Real milliseconds without any step forward, after which nothing more is expected. A busy machine is slow, not stuck. */
const stuckMs = 60_000;

/** Waits until nothing is left to be done and all is as it should be. @returns what is not, in words. */
export async function waitForConvergence({
  store,
  before,
  readState,
  submit,
}: ConvergenceContext): Promise<string[]> {
  let [seen, movedAt] = ['', Date.now()];
  for (let turn = 1; ; turn += 1) {
    const now = await describeWork(store);
    if (now !== seen) [seen, movedAt] = [now, Date.now()];
    const after = readState();
    const isBusy =
      !now.endsWith('[]') ||
      after.clusters.some(({ tasks }) => tasks.some(({ status }) => status === 'running'));
    const faults = isBusy ? [`not finished: ${now}`] : await findViolations({ store, before, after });
    if (faults.length === 0 || Date.now() - movedAt > stuckMs) return faults;
    if (!isBusy && turn % 10 === 0) submit();
    await delay(200);
  }
}

/** How many steps were finished, and the runs that are not. */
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
  const faults = await Promise.all(
    state.before.clusters.map(async (first) => {
      const last = state.after.clusters.find(({ id }) => id === first.id);
      const books = await audit({
        store: state.store,
        before: { clusters: [first] },
        after: { clusters: last ? [last] : [] },
      });
      return isClean(books) ? [] : [`${first.id}: ${JSON.stringify(books)}`];
    }),
  );
  return faults.flat();
}

/** Clones that were made and thrown away, and replicas beyond the first of a template on a node. */
export function countDuplicates(before: SimulatorState, after: SimulatorState): number {
  return after.clusters.reduce((sum, cluster) => {
    const first = before.clusters.find(({ id }) => id === cluster.id);
    return sum + countClusterDuplicates(cluster, new Set(first?.guests.map(({ vmid }) => vmid)));
  }, 0);
}

function countClusterDuplicates({ guests, counts }: ClusterState, known: ReadonlySet<number>): number {
  const made = guests.filter(({ vmid, config }) => !known.has(vmid) && config['lock'] !== 'clone');
  const finished = made.filter(({ template }) => template);
  return counts.clones - made.length + finished.length - new Set(finished.map(nameCopy)).size;
}

function nameCopy({ vmid, node, config }: GuestState): string {
  return `${parseMarker(config['description'], vmid)?.source} on ${node}`;
}
