/**
 * Server process that `run-process.ts` starts, with JSON options, and kills. It sends `settled` when idle,
 * resubmits the scenario on `submit`, skips a number of milliseconds, and shuts down gracefully on `stop`.
 */
import { z } from 'zod';
import { createJobServices } from '../../../src/app/job-services.ts';
import { familyFacts, optionalFeatures } from '../../../src/app/optional-features.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { createHttpsTransport } from '../../../src/proxmox/http/https-transport.ts';
import { openStore } from '../../../src/store/store.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { clusterId, password, user } from '../../features/replication/support/small-world.ts';
import { silentLogger } from '../../support/environment/environment.ts';
import { ServerLifetime } from '../../support/environment/server-lifetime.ts';
import { withLowVmids } from '../../support/low-vmids.ts';
import { createScaledClock } from '../../support/scaled-clock.ts';
import { findScenario } from './scenarios.ts';
import { createFaultInjector } from './support/injector.ts';

const optionsSchema = z.object({
  scenario: z.string(),
  databaseUrl: z.string(),
  host: z.string(),
  port: z.int(),
  seed: z.int(),
  share: z.number(),
  speed: z.number(),
});

export type ServerProcessOptions = z.input<typeof optionsSchema>;

interface InjectedFault {
  path: string;
  body?: string | undefined;
}

/** IPC message to `run-process.ts`: the server is idle, or a fault was injected into a request. */
export type ServerMessage = 'settled' | { injected: InjectedFault };

const options = optionsSchema.parse(JSON.parse(process.argv[2] ?? '{}'));
const { host, port, seed, share, speed } = options;
// The fast clock magnifies real delays on a loaded host. Use longer timeouts and leases, and a shorter
// backoff.
const timeouts = { connectMs: 120_000, responseMs: 300_000 };
const intervals = { runMs: 0, leaseMs: 240_000, backOffMaxMs: 45_000 };
const scenario = findScenario(options.scenario);
const clock = createScaledClock(speed);
const random = createRandom(seed);
const connection = { clusterId, host, port, user, password, tls: { mode: 'insecure' } as const };
const https = createHttpsTransport({ connection, clock, connectMs: 5_000 });
const onFault = (injected: InjectedFault): void => void process.send?.({ injected } satisfies ServerMessage);
const injector = createFaultInjector({
  random,
  share,
  cluster: clusterId,
  control: controlSimulator,
  onFault,
});
const transport = injector.wrap(https.transport);
const clients = new Map([
  [clusterId, createProxmoxClient({ connection, clock, random, transport, timeouts })],
]);
const store = await openStore({ url: options.databaseUrl });
const policies = new Map([[clusterId, withLowVmids(scenario.policy)]]);
const base = { store, clients, policies, clock, random, logger: silentLogger };
const { jobs, replicator } = createJobServices({
  features: optionalFeatures,
  ...base,
  intervals,
  runAtStart: true,
});
const server = { lifetime: new ServerLifetime(), jobs, replicator, familyFacts, store, clients, clock };

process.on('message', (message) => void handleMessage(message));
await jobs.start();
await jobs.settled();
await scenario.submit(server, { random });
process.send?.('settled');

async function handleMessage(message: unknown): Promise<void> {
  if (typeof message === 'number') clock.skip(message);
  if (message === 'submit') {
    await scenario.submit(server, { random });
    process.send?.('settled');
  }
  if (message === 'stop') {
    await jobs.stop();
    await store.close();
    https.close();
    process.disconnect?.();
  }
}

/** Sends a control step to the simulator in the parent process. */
async function controlSimulator(step: object): Promise<unknown> {
  const body = JSON.stringify(step);
  const headers = { 'content-type': 'application/json', 'content-length': String(Buffer.byteLength(body)) };
  return https.transport({ method: 'POST', path: '/simulator/control', headers, body });
}
