import { createRandom } from '../../../features/replication/support/random.ts';
import { clusterId } from '../../../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type EnvironmentOptions,
  type TestServer,
} from '../../../support/environment/environment.ts';
import type { KillPoint } from '../../../support/environment/server-lifetime.ts';
import { followAdvice } from './administrator.ts';
import { isClean, type Audit, type Violations } from './audit.ts';
import { CopyTracker } from './copy-tracker.ts';
import { createFaultInjector } from './injector.ts';
import { InterferenceInjector } from './interference.ts';
import { waitForRetries } from './retries.ts';
import type { Scenario } from './scenario.ts';

export interface FaultRun {
  scenario: Scenario;
  seed: number;
  /** Kill points of successive servers. One more server then runs to completion. */
  killAt: readonly KillPoint[];
  /** Fraction of simulator responses that fail. */
  share: number;
  /** Receives the servers' logs, for debugging. */
  logger?: EnvironmentOptions['logger'];
  observe?: (server: TestServer, environment: TestEnvironment) => void;
  trace?: (message: string) => void;
}

export interface FaultRunResult {
  violations: Violations;
  clean: boolean;
  /** Bytes wasted on repeating rejected copies. */
  repeated: number;
  /** Disruptive changes that simulated users made. */
  notes: string[];
  /** Rounds that the last server needed to converge. */
  passes: number;
  /** Description of the point at which each server was killed. */
  killedAt: string[];
  /** Kill points that the first server passed. */
  points: string[];
  /** Number of injected faults by kind. */
  faults: ReadonlyMap<string, number>;
}

/** A run fails if it has not converged after this many rounds. */
const maxRounds = 25;

/** Time until the server rereads a guest configuration whose change does not show in the resource list. */
export const noticeMs = 11 * 60_000;

/** Fraction of fault runs that also have user interference. */
export const interferenceShare = 0.4;
/** Interference uses a separate random sequence, so that it does not change the injected faults. */
export const interferenceSeed = 0x5eed;

/** Kills a server at each kill point, then runs a final server until the audit finds no violations. */
export async function runInProcess(options: FaultRun): Promise<FaultRunResult> {
  const { scenario, seed, share, logger, trace, observe } = options;
  const random = createRandom(seed);
  const tracker = new CopyTracker(() => environment.simulator.state());
  const environment = await createTestEnvironment({
    world: scenario.world,
    intervals: {},
    seed,
    logger,
    observe,
    policy: scenario.policy,
    injectFaults: (transport) => injector.wrap(transport),
    onRequest: (request, response) => {
      tracker.note(request, response);
      void interference.tick();
    },
  });
  const { simulator } = environment;
  const { control } = simulator;
  const onFault = tracker.excuse.bind(tracker);
  const injector = createFaultInjector({ random, share, cluster: clusterId, control, trace, onFault });
  const interference = new InterferenceInjector({
    random: createRandom(seed ^ interferenceSeed),
    share: share > 0 ? interferenceShare : 0,
    cluster: clusterId,
    simulator,
    onChange: () => tracker.change(),
  });
  const before = simulator.state();
  try {
    await interference.tick();
    const servers = await runUntilKilled(environment, options, () => tracker.excuseAll());
    const last = environment.boot();
    await environment.settle(last);
    const check = () => inspect(environment, { scenario, before, wasConfined: interference.wasConfined });
    const endRound = async (): Promise<void> => {
      if (await interference.passed()) await environment.drive(environment.clock.sleep(noticeMs));
    };
    let violations = await check();
    let passes = 1;
    await endRound();
    for (; (interference.isActive || !isClean(violations)) && passes < maxRounds; passes += 1) {
      // While interference lasts, a repeated copy counts as waste.
      if (!interference.isActive) await environment.drive(waitForRetries(last));
      await environment.drive(scenario.submit(last, environment));
      violations = await check();
      await endRound();
    }
    await environment.drive(last.jobs.stop());
    const killedAt = servers.map(({ lifetime }) =>
      lifetime.killed ? (lifetime.points.at(-1) ?? '') : 'not killed',
    );
    const repeated = await tracker.countRepeated(environment.store);
    return {
      violations,
      clean: isClean(violations) && repeated === 0,
      repeated,
      notes: interference.history,
      passes,
      killedAt,
      points: servers[0]?.lifetime.points ?? [],
      faults: injector.counts,
    };
  } finally {
    await environment.close();
  }
}

async function runUntilKilled(
  environment: TestEnvironment,
  { killAt, scenario }: FaultRun,
  onDeath: () => void,
): Promise<TestServer[]> {
  const servers: TestServer[] = [];
  for (const point of killAt) {
    const server = environment.boot({ killAt: point });
    servers.push(server);
    await environment.settle(server);
    if (!server.lifetime.killed)
      await environment.drive(scenario.submit(server, environment), () => server.lifetime.killed);
    if (!server.lifetime.killed) await environment.drive(server.jobs.stop(), () => server.lifetime.killed);
    onDeath();
  }
  return servers;
}

/** Waits for Proxmox tasks, runs the recommended cleanup commands, and audits the result. */
async function inspect(
  environment: TestEnvironment,
  { scenario, before, wasConfined }: { scenario: Scenario } & Pick<Audit, 'before' | 'wasConfined'>,
): Promise<Violations> {
  const { simulator, store } = environment;
  const { control } = simulator;
  await waitForTasks(environment);
  await followAdvice({ store, cluster: clusterId, control, state: () => simulator.state() });
  return scenario.audit({ before, after: simulator.state(), store, wasConfined });
}

/** Waits until no Proxmox task is running. */
export async function waitForTasks(environment: TestEnvironment): Promise<void> {
  const wait = async (): Promise<void> => {
    while (isBusy(environment)) await environment.clock.sleep(1_000);
  };
  await environment.drive(wait());
}

function isBusy({ simulator }: TestEnvironment): boolean {
  return simulator.state().clusters.some(({ tasks }) => tasks.some(({ status }) => status === 'running'));
}
