/**
 * Server process for fuzzing. It uses the sample database, no Proxmox, and a response cache that is small compared with the
 * allowed growth. It sends its URL to the parent once it listens, and reports its memory use or CPU time on request.
 * With the argument `large`, it adds a large class, a large family and all services, and requires the token in `API_TOKEN`.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { familyFacts } from '../../../src/app/optional-features.ts';
import { createClassService } from '../../../src/features/classes/service.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { importLegacy } from '../../../src/features/legacy-import/service.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createHubServer } from '../../../src/server/server.ts';
import { openStore } from '../../../src/store/store.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { addLargeClass } from '../../graphql/large-class.ts';
import { addLargeFamily } from '../../graphql/large-family.ts';
import { createTestDatabase, secretKeys } from '../../support/database.ts';

const clusters = [
  { id: 'cluster1', name: 'Main', host: '10.220.15.249', port: 8006 },
  { id: 'cluster2', name: 'Second', host: '10.220.12.6', port: 8006 },
];

const folder = mkdtempSync(join(tmpdir(), 'template-hub-fuzz-'));
const store = await openStore({ url: await createTestDatabase(join(folder, 'hub.db')), secretKeys });
const clock = systemClock;
await importLegacy({
  file: join(import.meta.dirname, '..', '..', 'data', 'lab_portal.db'),
  store,
  clusters,
  clock,
});
const logger = createLogger({ level: 'error', format: 'json' });
const classes = createClassService({
  store,
  familyFacts,
  clients: new Map(),
  clock,
  random: Math.random,
  logger,
});
const isLarge = process.argv.includes('large');
const targets = isLarge ? await addLargeClass(store) : undefined;
if (isLarge) await addLargeFamily(store);
const more = isLarge && (await import('./all-services.ts')).createAllServices({ store, logger, folder });
const server = createHubServer({
  settings: {
    host: '127.0.0.1',
    port: 0,
    apiToken: isLarge ? process.env['API_TOKEN'] : undefined,
    cacheBytes: 4_000_000,
    perMinute: { requests: 0, mutations: 0 },
  },
  store,
  services: { channels: familyChannels, classes, ...more },
  logger,
  clock,
});
const { url } = await server.listen();
process.send?.({ url, targets });
process.on('message', (message) => {
  if (message === 'cpu') process.send?.(process.threadCpuUsage());
  else void (message === 'measure' ? measure() : stop());
});

async function measure(): Promise<void> {
  for (let iteration = 0; iteration < 4; iteration += 1) {
    await gc?.({ execution: 'async', type: 'major', flavor: 'last-resort' });
    await setImmediate();
  }
  const { rss, heapUsed } = process.memoryUsage();
  process.send?.({ rss, heapUsed });
}

async function stop(): Promise<void> {
  await server.close();
  await store.close();
  rmSync(folder, { recursive: true });
  process.disconnect?.();
}
