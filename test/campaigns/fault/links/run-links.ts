import type { Transport } from '../../../../src/proxmox/http/transport.ts';
import { northToSouth } from '../../../features/links/support/two-sites.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../../support/environment/environment.ts';
import { isClean } from '../support/audit.ts';
import { createFaultInjector, type FaultInjector } from '../support/injector.ts';
import { waitForRetries } from '../support/retries.ts';
import { noticeMs, waitForTasks, type FaultRunResult } from '../support/run-in-process.ts';
import { followLinkAdvice } from './advice.ts';
import { auditLinks, findUnreported } from './audit-links.ts';
import type { LinkRun } from './link-run.ts';
import { buildSites } from './world.ts';

/** A run fails if it has not converged after this many rounds. */
const maxRounds = 25;
/** Pause between rounds, matching the default replication interval. */
const pauseMs = 30 * 60_000;
const longestCutMs = 20 * 60_000;

/**
 * Kills servers and breaks transfers during cross-cluster replication. Then stops the faults, checks that all
 * leftovers are reported, runs the recommended cleanup commands, and lets the last server converge.
 */
export async function runLinks(run: LinkRun): Promise<FaultRunResult> {
  const { seed, killAt, breaks, losesDatabase, observe } = run;
  const random = createRandom(seed);
  const injectors: FaultInjector[] = [];
  let faultsStopped = false;
  const cutOff = countDown(run.partitionAfter, async () => {
    const { control } = environment.simulator;
    await control({ do: 'fault-on', cluster: 'north', fault: { kind: 'clusters-apart' }, id: 'apart' });
    await environment.clock.sleep(random() * longestCutMs);
    await control({ do: 'fault-off', cluster: 'north', id: 'apart' });
  });
  const environment = await createTestEnvironment({
    world: await buildSites(),
    seed,
    // Poll less often than in production, because a run covers many simulated hours.
    intervals: { pollMs: 30_000 },
    // Disable replication within each cluster.
    policy: { mode: 'SELECTED' },
    links: [northToSouth()],
    observe,
    onRequest: cutOff,
    injectFaults: (transport) => {
      // Links create a new client for each check, so this also runs after the faults have stopped.
      if (faultsStopped) return transport;
      const created = ['north', 'south'].map((cluster) =>
        createFaultInjector({
          ...run,
          random,
          cluster,
          control: (step) => environment.simulator.control(step),
        }),
      );
      injectors.push(...created);
      return injectIntoBoth(created, transport);
    },
  });
  const { simulator } = environment;
  const before = simulator.state();
  try {
    for (const item of breaks)
      await simulator.control({
        do: 'fault-on',
        cluster: 'north',
        fault: { kind: 'transfer-breaks', ...item, times: 1 },
      });
    const servers: TestServer[] = [];
    for (const point of killAt) {
      servers.push(await runUntilKilled(environment, point));
      if (losesDatabase && servers.length === 1) await environment.forgetDatabase();
    }
    const last = environment.boot();
    await environment.settle(last);
    faultsStopped = true;
    for (const injector of injectors) injector.stop();
    for (const cluster of ['north', 'south']) await simulator.control({ do: 'fault-off', cluster });
    await environment.drive(environment.clock.sleep(noticeMs));
    await runRound(environment, last);
    const { store } = environment;
    const findNow = () => findUnreported({ before, after: simulator.state(), store });
    let unreported = await findNow();
    if (unreported.length > 0) {
      // Leftovers of the last round are only reported in the next one.
      await runRound(environment, last);
      const still = await findNow();
      unreported = unreported.filter((leftover) => still.includes(leftover));
    }
    const inspect = async () => ({
      ...(await auditLinks({ before, after: simulator.state(), store })),
      unreported,
    });
    let violations = await inspect();
    let passes = 1;
    let advised = 0;
    const isDone = () => isClean({ ...violations, unreported: [] });
    for (; !isDone() && passes < maxRounds; passes += 1) {
      advised += await followLinkAdvice({
        store,
        control: simulator.control,
        state: () => simulator.state(),
      });
      await environment.drive(environment.clock.sleep(pauseMs));
      await runRound(environment, last);
      violations = await inspect();
    }
    const reasons = violations.missing.length > 0 ? await readReasons(environment, last) : [];
    await environment.drive(last.jobs.stop());
    return {
      violations,
      clean: isClean(violations),
      repeated: 0,
      notes: [...breaks.map(({ at, by }) => `${by} at ${at}`), `${advised} cleanup commands`, ...reasons],
      passes,
      killedAt: servers.map(({ lifetime }) =>
        lifetime.killed ? (lifetime.points.at(-1) ?? '') : 'not killed',
      ),
      points: servers[0]?.lifetime.points ?? [],
      faults: new Map(),
    };
  } finally {
    await environment.close();
  }
}

/** Runs a server until it reaches the kill point or finishes. */
async function runUntilKilled(
  environment: TestEnvironment,
  killAt: LinkRun['killAt'][number],
): Promise<TestServer> {
  const server = environment.boot({ killAt });
  await environment.settle(server);
  if (!server.lifetime.killed) await environment.drive(server.jobs.stop(), () => server.lifetime.killed);
  return server;
}

/** Runs one replication round on both clusters, once the failed transfers are due again. */
async function runRound(environment: TestEnvironment, server: TestServer): Promise<void> {
  const { jobs, replicator } = server;
  const work = async (): Promise<void> => {
    // A broken transfer reports a full storage without changing its usage.
    await waitForRetries(server, { showsFreedSpace: false });
    const runs = await replicator.request({ trigger: 'TIMER' });
    for (const { id } of runs) await jobs.finished(id);
  };
  await environment.drive(work());
  await waitForTasks(environment);
}

/** Returns the plan's reasons for templates that are not transferred. */
async function readReasons(environment: TestEnvironment, { links }: TestServer): Promise<string[]> {
  const plans = (links && (await environment.drive(links.plan({})))) ?? [];
  return plans
    .flatMap(({ plan }) => plan.lines)
    .flatMap(({ sourceVmid, status, reason }) =>
      status === 'PRESENT' ? [] : `${sourceVmid} is ${status}: ${reason?.code} ${reason?.message}`,
    );
}

/** Routes each request to the fault injector of its cluster. */
function injectIntoBoth([north, south]: readonly FaultInjector[], transport: Transport): Transport {
  const here = north?.wrap(transport) ?? transport;
  const existing = south?.wrap(transport) ?? transport;
  return (request) => (request.path.includes('/nodes/south') ? existing : here)(request);
}

/** Returns a function that runs `work` once, on call number `count`. */
function countDown(count: number | undefined, work: () => Promise<void>): () => void {
  let left = count;
  return () => {
    if (left === undefined) return;
    left -= 1;
    if (left > 0) return;
    left = undefined;
    void work();
  };
}
