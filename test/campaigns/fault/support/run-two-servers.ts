import type { SimulatorState } from '../../../../src/simulator/state.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { createTestEnvironment } from '../../../support/environment/environment.ts';
import { isClean } from './audit.ts';
import { CopyTracker } from './copy-tracker.ts';
import type { FaultRunResult } from './run-in-process.ts';
import type { Scenario } from './scenario.ts';

export interface TwoServersRun {
  scenario: Scenario;
  seed: number;
}

const second = 1_000;

/**
 * Runs two servers on one database and one cluster. Each server stalls once for longer than its lease, so it
 * loses the lease during its work and then resumes.
 */
export async function runTwoServers({ scenario, seed }: TwoServersRun): Promise<FaultRunResult> {
  const random = createRandom(seed);
  const leaseMs = 6 * second;
  const { world, policy } = scenario;
  const tracker = new CopyTracker(() => environment.simulator.state());
  const environment = await createTestEnvironment({
    world,
    policy,
    seed,
    intervals: { leaseMs, pollMs: 2 * second },
    onRequest: (request, response) => tracker.note(request, response),
  });
  const before = environment.simulator.state();
  const drawStall = () => ({ from: 1 + Math.floor(random() * 700), ms: leaseMs + random() * 20 * second });
  try {
    const servers = [environment.boot({ stall: drawStall() }), environment.boot({ stall: drawStall() })];
    const offset = random() * 40 * second;
    await environment.drive(
      Promise.all(
        servers.map(async ({ jobs }, index) => {
          await environment.clock.sleep(index * offset);
          await jobs.start();
          await jobs.settled();
        }),
      ),
    );
    await environment.drive(Promise.all(servers.map(({ jobs }) => jobs.stop())));
    const after = environment.simulator.state();
    const violations = await scenario.audit({ before, after, store: environment.store, wasConfined: false });
    const created = after.clusters[0]?.counts.clones ?? 0;
    const wanted = countReplicas(after) - countReplicas(before);
    if (created !== wanted) violations.duplicates.push(`${created} clones were made for ${wanted} replicas`);
    const repeated = await tracker.countRepeated(environment.store);
    const result = {
      violations,
      clean: isClean(violations) && repeated === 0,
      repeated,
      notes: [],
      passes: 1,
      killedAt: [],
    };
    return { ...result, points: [], faults: new Map() };
  } finally {
    await environment.close();
  }
}

function countReplicas({ clusters }: SimulatorState): number {
  return clusters.flatMap(({ guests }) => guests.filter(({ template }) => template)).length;
}
