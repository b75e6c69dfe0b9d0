/** Tests subscriptions and waiting commands while PostgreSQL or the server restarts. */
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from 'graphql-sse';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import type { Clock } from '../../src/lib/clock.ts';
import { openStartupServer } from '../../src/server/startup-server.ts';
import { startHubInProcess } from '../cli/support.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { reservePort } from '../support/reserve-port.ts';
import { createScaledClock } from '../support/scaled-clock.ts';
import { startHubWithRuns, type HubWithRuns } from './start-hub-with-runs.ts';

const clock = createScaledClock(10);
let postgres: PostgresServer;
let databaseUrl: string;
let address: { host: string; port: number };
let hub: HubWithRuns;

const startServer = (empty = true) => startHubWithRuns({ databaseUrl, settings: address, clock, empty });

beforeAll(async () => {
  postgres = await startPostgres();
  databaseUrl = await postgres.createDatabase('hub');
  address = { host: '127.0.0.1', port: await reservePort() };
  await (await startServer(false)).close();
});
afterAll(() => postgres.stop());
beforeEach(async () => {
  hub = await startServer();
});
afterEach(() => hub.close());

/** Records what a graphql-sse client receives. */
function subscribe(query: string, retryAttempts = 0): unknown[] {
  const client = createClient({ url: `${hub.url}/graphql`, retryAttempts, retry: () => delay(100) });
  onTestFinished(() => client.dispose());
  const seen: unknown[] = [];
  client.subscribe(
    { query: `subscription { ${query} }` },
    {
      next: ({ data, errors }) => seen.push(errors ?? Object.values(data ?? {})[0]),
      error: (error) => seen.push(error),
      complete: () => seen.push('complete'),
    },
  );
  return seen;
}

/** A clock that stands still until it is released, so that a slow machine cannot use up a command's time. */
class CommandClock implements Clock {
  #now = 0;
  #sleeps = 0;
  #isReleased = false;

  readonly now = (): number => this.#now;

  readonly sleep = async (ms: number): Promise<void> => {
    this.#sleeps += 1;
    if (this.#isReleased) this.#now += ms;
    await delay(this.#isReleased ? 0 : 100);
  };

  /** Lets the time of each further sleep pass at once. */
  release(): void {
    this.#isReleased = true;
  }

  /** Waits until the command has begun and ended a request. It sleeps after each. */
  async waitForPoll(): Promise<void> {
    const before = this.#sleeps;
    await expect.poll(() => this.#sleeps).toBeGreaterThan(before + 1);
  }
}

/** Starts a command that waits for a new run, and returns once it polls. */
async function startWaiting(options: readonly string[] = []) {
  const commandClock = new CommandClock();
  const { ended } = startHubInProcess(['replicate', 'run', '--json', '--server', hub.url, ...options], {
    folder: import.meta.dirname,
    clock: commandClock,
  });
  await commandClock.waitForPoll();
  const { id: runId } = await hub.store.prisma.replicationRun.findFirstOrThrow({ orderBy: { id: 'desc' } });
  return { ended, runId, commandClock };
}

/** Waits for the first message of a run's subscription and of the activity stream. */
async function waitForFirstMessages([run, activity]: readonly unknown[][]): Promise<void> {
  await expect.poll(() => run).not.toEqual([]);
  await expect.poll(() => activity).not.toEqual([]);
}

const queued = { status: 'QUEUED' };
const finished = { status: 'FINISHED' };

test('subscriptions and a waiting command carry on after PostgreSQL restarts', async () => {
  const { ended, runId, commandClock } = await startWaiting();
  const changes = 'templateChanged(clusterId: "cluster1", vmid: 4711, after: 0) { name }';
  const queries = [`replicationRun(id: ${runId}) { status }`, 'activity { complete }', changes];
  const before = queries.map((query) => subscribe(query));
  await waitForFirstMessages(before);
  const resume = await postgres.pause();
  // Once the server has noticed the outage, it cannot authenticate a new request, and asks the client to try again.
  const during = queries.map((query) => subscribe(query, Infinity));
  await commandClock.waitForPoll();
  await resume();
  await waitForFirstMessages(during);
  await hub.store.prisma.templateChange.create({
    data: { at: new Date(), kind: 'MOVED', clusterId: 'cluster1', vmid: 4711, name: 'later' },
  });
  await hub.engine.finish(runId, 'SUCCEEDED');
  for (const [run, activity, change] of [before, during]) {
    await expect.poll(() => run).toEqual([queued, finished, 'complete']);
    await expect.poll(() => change).toEqual([{ name: 'later' }]);
    await expect.poll(() => activity?.at(-1)).toEqual({ complete: true });
  }
  expect(await ended).toMatchObject({ code: 0, stdout: expect.stringContaining('SUCCEEDED') });
});

test('a subscription and a waiting command carry on after the server restarts', async () => {
  const { ended, runId, commandClock } = await startWaiting();
  const run = subscribe(`replicationRun(id: ${runId}) { status }`, Infinity);
  await expect.poll(() => run).toEqual([queued]);
  await hub.close();
  await commandClock.waitForPoll();
  const starting = await openStartupServer(address);
  await commandClock.waitForPoll();
  await starting.close();
  hub = await startServer();
  await expect.poll(() => run).toEqual([queued, queued]);
  await hub.engine.finish(runId, 'SUCCEEDED');
  await expect.poll(() => run).toEqual([queued, queued, finished, 'complete']);
  const { code, stderr } = await ended;
  expect([code, stderr.match(/Trying again/g)?.length]).toEqual([0, 1]);
});

test.each([
  ['TIMEOUT', ['--timeout', '20s']],
  ['SERVER_UNREACHABLE', []],
])('a command whose server stays away ends with %s, and names its run', async (code, options) => {
  const { ended, runId, commandClock } = await startWaiting(options);
  await hub.close();
  await commandClock.waitForPoll();
  commandClock.release();
  const { stderr } = await ended;
  hub = await startServer();
  expect(stderr).toContain(`"code":"${code}"`);
  expect(stderr).toContain(`replicate status ${runId}`);
});
