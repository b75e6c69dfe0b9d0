/**
 * Server process of the multi-server campaign, with JSON options in its first argument. It sends `ready`,
 * starts on the first IPC message, and requests replication on each later one. SIGTERM shuts it down
 * gracefully.
 */
import { z } from 'zod';
import { createJobServices } from '../../../../src/app/job-services.ts';
import { optionalFeatures } from '../../../../src/app/optional-features.ts';
import { createProxmoxClient } from '../../../../src/proxmox/client.ts';
import { openStore } from '../../../../src/store/store.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { password, user } from '../../../features/replication/support/small-world.ts';
import { silentLogger } from '../../../support/environment/environment.ts';
import { createScaledClock } from '../../../support/scaled-clock.ts';

const optionsSchema = z.object({
  /**
   * Lease owner and PostgreSQL application name. It contains no PID, so a crash is detected only by lease
   * expiry.
   */
  name: z.string(),
  databaseUrl: z.string(),
  clusters: z.array(
    z.object({
      clusterId: z.string(),
      host: z.string(),
      port: z.int(),
      alternatives: z.array(z.object({ host: z.string(), port: z.int() })).optional(),
    }),
  ),
  seed: z.int(),
  speed: z.number(),
});

export type ServerOptions = z.input<typeof optionsSchema>;

const { name, databaseUrl, clusters, seed, speed } = optionsSchema.parse(JSON.parse(process.argv[2] ?? '{}'));
const clock = createScaledClock(speed);
const random = createRandom(seed);
// Use long timeouts, because the fast clock magnifies real delays on a loaded host.
const timeouts = { connectMs: 120_000, responseMs: 300_000 };
const clients = new Map(
  clusters.map((cluster) => {
    const connection = { ...cluster, user, password, tls: { mode: 'insecure' } as const };
    return [cluster.clusterId, createProxmoxClient({ connection, clock, random, timeouts })];
  }),
);
// PostgreSQL runs in real time, so scale down its 10 s timeout.
const limit = Math.round(10_000 / speed);
const parameters = `application_name=${name}&idle_in_transaction_session_timeout=${limit}`;
const store = await openStore({ url: `${databaseUrl}?${parameters}` });
const { jobs, replicator } = createJobServices({
  features: optionalFeatures,
  store,
  clients,
  clock,
  random,
  owner: name,
  logger: silentLogger,
  runAtStart: true,
  intervals: { runMs: 0, scanMs: 60_000, backOffMaxMs: 30_000 },
});

process.once('SIGTERM', () => void end());
// Exit with the parent process.
process.once('disconnect', () => process.exit());
process.send?.('ready');
await new Promise((resolve) => process.once('message', resolve));
await jobs.start({ shares: true });
// Ignore database outages, because the parent repeats the request.
process.on('message', () => void replicator.request({ trigger: 'MUTATION' }).catch(() => undefined));

async function end(): Promise<void> {
  await jobs.stop();
  await store.close();
  for (const client of clients.values()) client.close();
  process.exit();
}
