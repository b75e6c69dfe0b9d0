/** Loses, edits, deletes or replaces an intermediate source during a copy, and checks the recovery. */
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import { createTestEnvironment, type TestEnvironment } from '../../../support/environment/environment.ts';
import { followAdvice } from '../support/administrator.ts';
import {
  emptyViolations,
  findLostOriginals,
  findOrphanedVolumes,
  findUntrackedGuests,
  isClean,
  isManaged,
  type Violations,
} from '../support/audit.ts';
import { noticeMs, waitForTasks, type FaultRunResult } from '../support/run-in-process.ts';
import { disruptions, SourceDisruptor, tampered, type Disruption } from './disruption.ts';
import { workloads } from './workloads.ts';

export interface SourceRun extends Disruption {
  readonly kind: 'source';
  readonly workload: keyof typeof workloads;
  readonly seed: number;
  /** If set, the server is killed this many requests after the change. */
  readonly killAfter?: number;
}

const maxRounds = 5;

/** Plans each disruption once without a crash. The remaining runs also kill the server. */
export function planSourceRuns(
  workload: SourceRun['workload'],
  { runs, seed }: { runs: number; seed: number },
): SourceRun[] {
  return Array.from({ length: Math.ceil(runs / disruptions.length) }, () => disruptions)
    .flat()
    .slice(0, runs)
    .map((disruption, index) => ({
      kind: 'source',
      workload,
      ...disruption,
      seed: seed * 100_000 + index,
      killAfter: index < disruptions.length ? undefined : (seed + 7 * index) % 41,
    }));
}

/** Executes a run. Throws if no intermediate source was cloned, because the run would then prove nothing. */
export async function runSourceFault(run: SourceRun): Promise<FaultRunResult> {
  const { cluster, prepare, submit, isResult } = workloads[run.workload];
  let requests = 0;
  let changed: GuestState | undefined;
  const environment: TestEnvironment = await createTestEnvironment({
    ...(await prepare(run.seed % 2 === 0 ? 'local-lvm' : 'local-zfs')),
    seed: run.seed,
    intervals: { pollMs: 30_000 },
    injectFaults: (transport) => (request) => disruptor.intercept(request, () => transport(request)),
    onRequest: () => {
      if (changed && requests++ === run.killAfter) first.lifetime.kill();
    },
  });
  const { simulator, clock, store } = environment;
  const disruptor = new SourceDisruptor({
    ...run,
    simulator,
    clock,
    cluster,
    isIntermediate,
    onChange: (guest) => (changed = guest),
  });
  const read = () => readCluster(environment, cluster);
  const before = read();
  const first = environment.boot();
  let server = first;
  const runRound = async (): Promise<void> => {
    const { lifetime, jobs } = server;
    if (!lifetime.killed)
      await environment.drive(
        submit(server, environment).then(() => jobs.settled()),
        () => lifetime.killed,
      );
  };
  const wrongResolutions = new Set<string>();
  try {
    await environment.settle(server);
    if (!changed) await runRound();
    if (!changed) throw new Error('No copy was cloned from an intermediate source');
    // A kill that is still pending would hit the later rounds.
    requests = Number.POSITIVE_INFINITY;
    if (first.lifetime.killed) await environment.settle((server = environment.boot()));
    for (const guest of findTampered(read(), changed)) wrongResolutions.add(guest);
    const foreignDeleted = await removeTamperedSource(environment, { ...run, cluster, changed });
    let violations: Violations;
    let passes = 0;
    do {
      passes += 1;
      await environment.drive(clock.sleep(noticeMs));
      await followAdvice({ store, cluster, control: simulator.control, state: () => simulator.state() });
      await runRound();
      await waitForTasks(environment);
      for (const guest of findTampered(read(), changed)) wrongResolutions.add(guest);
      violations = await audit({ before, after: read(), store, isResult });
    } while (!isClean(violations) && passes < maxRounds);
    violations.wrongResolutions.push(...wrongResolutions);
    violations.foreignDeleted.push(...foreignDeleted);
    const failed = await store.prisma.replicationStep.findMany({ where: { phase: 'FAILED' } });
    return {
      violations,
      clean: isClean(violations),
      repeated: 0,
      notes: [
        `${run.change} source ${changed.vmid} on ${changed.node}`,
        ...new Set(failed.flatMap(({ errorMessage }) => errorMessage ?? [])),
      ],
      passes,
      killedAt: [first.lifetime.killed ? (first.lifetime.points.at(-1) ?? '') : 'not killed'],
      points: [],
      faults: new Map(),
    };
  } finally {
    await environment.close();
  }
}

function isIntermediate({ config, vmid }: GuestState): boolean {
  const kind = parseMarker(config['description'], vmid)?.kind;
  return kind === 'replica' || kind === 'class-base';
}

function readCluster({ simulator }: TestEnvironment, cluster: string): ClusterState {
  const state = simulator.state().clusters.find(({ id }) => id === cluster);
  if (!state) throw new Error(`The world has no cluster ${cluster}`);
  return state;
}

function isSameGuest(a: GuestState, b: GuestState): boolean {
  return a.config['smbios1'] === b.config['smbios1'];
}

/** Lists the guests that inherited the change. Student VMs may inherit the settings of an edited base template. */
function findTampered({ guests, volumes }: ClusterState, changed: GuestState): string[] {
  const hasWrongImage = ({ vmid }: GuestState) =>
    volumes.some((volume) => volume.vmid === vmid && volume.image === tampered);
  return guests
    .filter((guest) => !isSameGuest(guest, changed))
    .filter((guest) => hasWrongImage(guest) || (guest.template && guest.config['ciuser'] === tampered))
    .map(({ name, vmid, node }) => `${name} (${vmid} on ${node}) inherited the change`);
}

/** Deletes an edited or replaced source, which only a person may do. Returns a violation if it is already gone. */
async function removeTamperedSource(
  environment: TestEnvironment,
  { change, cluster, changed }: Disruption & { cluster: string; changed: GuestState },
): Promise<string[]> {
  if (change !== 'edit' && change !== 'replace') return [];
  if (!readCluster(environment, cluster).guests.some((guest) => isSameGuest(guest, changed)))
    return [`changed source ${changed.vmid}`];
  await environment.simulator.control({ do: 'remove-guest', cluster, vmid: changed.vmid, task: true });
  return [];
}

interface SourceAudit {
  before: ClusterState;
  after: ClusterState;
  store: Store;
  isResult: (guest: GuestState) => boolean;
}

async function audit({ before, after, store, isResult }: SourceAudit): Promise<Violations> {
  const nodes = after.nodes.map(({ name }) => name);
  const count = (node: string) =>
    after.guests.filter((guest) => guest.node === node && isResult(guest)).length;
  const unfinished = after.guests.filter(
    (guest) => isManaged(guest) && (guest.lock !== undefined || (isIntermediate(guest) && !guest.template)),
  );
  return {
    ...emptyViolations(),
    missing: nodes.filter((node) => count(node) === 0),
    duplicates: nodes.filter((node) => count(node) > 1),
    orphans: [
      ...unfinished.map(({ vmid, node }) => `guest ${vmid} on ${node}`),
      ...findOrphanedVolumes(after, before),
    ],
    lost: findLostOriginals(before, after),
    foreignDeleted: before.guests
      .filter((guest) => !after.guests.some((other) => isSameGuest(guest, other)))
      .map(({ vmid }) => String(vmid)),
    forgotten: await findUntrackedGuests(after, store),
  };
}
