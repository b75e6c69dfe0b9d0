import { systemClock } from '../../dist/src/lib/clock.js';
import { createHubServer } from '../../dist/src/server/server.js';
import { openStore } from '../../dist/src/store/store.js';
// Runs the built server without clusters on the given database URL. This file is JavaScript because Node's
// TypeScript support adds about 40 MB of memory.
import { createLogger } from '../../dist/src/telemetry/logger.js';
import { announce } from './report-usage.mjs';

const store = await openStore({ url: process.argv[2] ?? '' });
const server = createHubServer({
  settings: { host: '127.0.0.1', port: 0, perMinute: { requests: 10_000_000, mutations: 0 } },
  store,
  services: {},
  logger: createLogger({ level: 'error', format: 'json' }),
  clock: systemClock,
});
announce(await server.listen());
