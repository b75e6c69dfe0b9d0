import { fork, type ChildProcess } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { startSimulator } from '../../../../src/simulator/simulator.ts';
import { openStore } from '../../../../src/store/store.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { clusterId } from '../../../features/replication/support/small-world.ts';
import { createScaledClock } from '../../../support/scaled-clock.ts';
import { findScenario } from '../scenarios.ts';
import type { ServerMessage, ServerProcessOptions } from '../server-process.ts';
import { followAdvice } from './administrator.ts';
import { isClean } from './audit.ts';
import { CopyTracker } from './copy-tracker.ts';
import { InterferenceInjector } from './interference.ts';
import { waitForRetries } from './retries.ts';
import { noticeMs, interferenceSeed, interferenceShare, type FaultRunResult } from './run-in-process.ts';

export interface ProcessRun {
  scenario: string;
  seed: number;
  share: number;
  /** Real time from the first server's first request until it is killed. Omit to skip the kill. */
  killAfterMs?: number;
}

/** Clock speed as a multiple of real time. */
const speed = 30;
const maxRounds = 25;
const roundTimeoutMs = 120_000;
const program = join(import.meta.dirname, '..', 'server-process.ts');

/**
 * Kills a server process with SIGKILL, then runs a second one until it converges. Uses the simulator over
 * HTTPS.
 */
export async function runProcess({
  scenario: name,
  seed,
  share,
  killAfterMs,
}: ProcessRun): Promise<FaultRunResult> {
  const scenario = findScenario(name);
  const clock = createScaledClock(speed);
  const tracker = new CopyTracker(() => simulator.state());
  const firstRequest = Promise.withResolvers<void>();
  let requests = 0;
  const { simulator, addresses, close } = await startSimulator({
    world: scenario.world,
    clock,
    random: createRandom(seed),
    onRequest: (request, response) => {
      requests += 1;
      firstRequest.resolve();
      tracker.note(request, response);
      void interference.tick();
    },
  });
  const interference = new InterferenceInjector({
    random: createRandom(seed ^ interferenceSeed),
    share: share > 0 ? interferenceShare : 0,
    cluster: clusterId,
    simulator,
    onChange: () => tracker.change(),
  });
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-fault-'));
  const databaseUrl = `file:${join(folder, 'hub.db')}`;
  const store = await openStore({ url: databaseUrl });
  await store.prisma.cluster.create({
    data: {
      id: clusterId,
      name: clusterId,
      host: 'lab.test',
      trust: JSON.stringify({ vmidRanges: [{ first: 100, last: 999_999_999 }] }),
    },
  });
  const { host = '127.0.0.1', port = 0 } = addresses[0] ?? {};
  const options = { scenario: name, databaseUrl, host, port, seed, share, speed };
  const before = simulator.state();
  const check = async () => {
    while (simulator.state().clusters.some(({ tasks }) => tasks.some(({ status }) => status === 'running')))
      await delay(20);
    await followAdvice({
      store,
      cluster: clusterId,
      control: simulator.control,
      state: () => simulator.state(),
    });
    return scenario.audit({ before, after: simulator.state(), store, wasConfined: interference.wasConfined });
  };
  const start = (own: ServerProcessOptions): ChildProcess => {
    const child = boot(own);
    child.on('message', (message: ServerMessage) => {
      if (message !== 'settled') tracker.excuse(message.injected);
    });
    return child;
  };
  try {
    await interference.tick();
    let killedAt = 'not killed';
    if (killAfterMs !== undefined) {
      // A server that is killed while it loads has done nothing from which the next one must recover.
      const killTime = firstRequest.promise.then(() => delay(killAfterMs));
      await runUntilKilled(start(options), killTime);
      killedAt = `SIGKILL after ${killAfterMs} ms, at request ${requests}`;
    }
    tracker.excuseAll();
    const last = start({ ...options, seed: seed + 1 });
    await settled(last);
    let violations = await check();
    let passes = 1;
    const endRound = async (): Promise<void> => {
      if (await interference.passed()) await clock.sleep(noticeMs);
    };
    await endRound();
    // Even at this speed, the wait after a third failure would take longer than a round may.
    const skip = async (ms: number): Promise<void> => {
      clock.skip(ms);
      last.send(ms);
    };
    for (; (interference.isActive || !isClean(violations)) && passes < maxRounds; passes += 1) {
      // While interference lasts, a repeated copy counts as waste.
      if (!interference.isActive) await waitForRetries({ store, clock: { ...clock, sleep: skip } });
      last.send('submit');
      await settled(last);
      violations = await check();
      await endRound();
    }
    const ended = once(last, 'exit');
    last.send('stop');
    await ended;
    const repeated = await tracker.countRepeated(store);
    const clean = isClean(violations) && repeated === 0;
    const details = { killedAt: [killedAt], notes: interference.history, points: [], faults: new Map() };
    return { violations, clean, repeated, passes, ...details };
  } finally {
    await store.close();
    await close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runUntilKilled(child: ChildProcess, killTime: Promise<void>): Promise<void> {
  const ended = once(child, 'exit');
  await Promise.race([killTime, ended]);
  child.kill('SIGKILL');
  await ended;
}

function boot(options: ServerProcessOptions): ChildProcess {
  return fork(program, [JSON.stringify(options)], { execArgv: ['--disable-warning=ExperimentalWarning'] });
}

/** Waits for the `settled` message and ignores fault reports. */
async function waitForSettledMessage(child: ChildProcess, signal: AbortSignal): Promise<void> {
  for await (const [message] of on(child, 'message', { signal })) if (message === 'settled') return;
}

async function settled(child: ChildProcess): Promise<void> {
  const controller = new AbortController();
  const signal = AbortSignal.any([controller.signal, AbortSignal.timeout(roundTimeoutMs)]);
  try {
    await Promise.race([
      waitForSettledMessage(child, signal),
      once(child, 'exit', { signal }).then(([code]) => {
        throw new Error(`The server exited unexpectedly with code ${String(code)}`);
      }),
    ]);
  } finally {
    controller.abort();
  }
}
