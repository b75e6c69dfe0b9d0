// Runs the built server without clusters on the given database URL. This file is JavaScript because Node's
// TypeScript support adds about 40 MB of memory.
import { familyChannels } from '../../dist/src/features/families/index.js';
import { systemClock } from '../../dist/src/lib/clock.js';
import { createHubServer } from '../../dist/src/server/server.js';
import { openStore } from '../../dist/src/store/store.js';
import { createLogger } from '../../dist/src/telemetry/logger.js';

const store = await openStore({ url: process.argv[2] ?? '' });
const server = createHubServer({
  settings: { host: '127.0.0.1', port: 0, perMinute: { requests: 10_000_000, mutations: 0 } },
  store,
  services: { channels: familyChannels },
  logger: createLogger({ level: 'error', format: 'json' }),
  clock: systemClock,
});
const { port } = await server.listen();
process.on('message', () => {
  const { user, system } = process.cpuUsage();
  process.send?.({ cpuMicroseconds: user + system, rss: process.memoryUsage.rss() });
});
process.on('disconnect', () => process.exit(0));
process.send?.({ port });
