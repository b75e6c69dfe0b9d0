/**
 * One of several servers on a PostgreSQL, in a process of its own. Its options are JSON. Says `ready` and
 * takes part from the first message on; each further one lets it ask for all that is missing. SIGTERM ends it in order.
 */
import { once } from 'node:events';
import { z } from 'zod';
import { createJobServices } from '../../../../src/app/job-services.ts';
import { createProxmoxClient } from '../../../../src/proxmox/client.ts';
import { openStore } from '../../../../src/store/store.ts';
import { silentLogger } from '../../../features/replication/support/laboratory.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { password, user } from '../../../features/replication/support/small-world.ts';
import { createScaledClock } from '../../../support/scaled-clock.ts';

const optionsSchema = z.object({
  /** Its name in leases and for PostgreSQL. No process is named, so that its death is only known by its silence. */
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

/** What a server of `run.ts` is told. */
export type ServerOptions = z.input<typeof optionsSchema>;

const { name, databaseUrl, clusters, seed, speed } = optionsSchema.parse(JSON.parse(process.argv[2] ?? '{}'));
const clock = createScaledClock(speed);
const random = createRandom(seed);
// Real time on a busy machine is short on a clock that goes so fast.
const timeouts = { connectMs: 120_000, responseMs: 300_000 };
const clients = new Map(
  clusters.map((cluster) => {
    const connection = { ...cluster, user, password, tls: { mode: 'insecure' } as const };
    return [cluster.clusterId, createProxmoxClient({ connection, clock, random, timeouts })];
  }),
);
// PostgreSQL's own clock does not go faster: what it waits 10 s for is shorter here.
const limit = Math.round(10_000 / speed);
const parameters = `application_name=${name}&idle_in_transaction_session_timeout=${limit}`;
const store = await openStore({ url: `${databaseUrl}?${parameters}` });
const { replicator } = createJobServices({
  store,
  clients,
  clock,
  random,
  owner: name,
  logger: silentLogger,
  intervals: { runMs: 0, scanMs: 60_000, backOffMaxMs: 30_000 },
});

process.once('SIGTERM', () => void end());
// Whoever started it is gone.
process.once('disconnect', () => process.exit());
process.send?.('ready');
await once(process, 'message');
await replicator.start({ shares: true });
// It is asked again where the database was away.
process.on('message', () => void replicator.request({ trigger: 'MUTATION' }).catch(() => undefined));

async function end(): Promise<void> {
  await replicator.stop();
  await store.close();
  for (const client of clients.values()) client.close();
  process.exit();
}
