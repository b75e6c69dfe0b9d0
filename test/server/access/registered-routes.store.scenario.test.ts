/** The server registers the dashboard's routes only if it has been built, which `npm test` does not do. */
import { expect, onTestFinished, test } from 'vitest';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createHttpApp } from '../../../src/server/app.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { startIssuer } from '../../support/issuer.ts';
import { createOidcConfig } from '../auth/oidc-config.ts';
import { startHub } from '../start-hub.ts';
import { routes } from './documents.ts';
import { listRows } from './permission-table.ts';

test('the documented permission table lists exactly the registered routes', async () => {
  const issuer = await startIssuer();
  onTestFinished(() => issuer.close());
  const hub = await startHub({ empty: true });
  onTestFinished(() => hub.close());
  const settings = { host: '127.0.0.1', port: 0, oidc: createOidcConfig(issuer) };
  const logger = createLogger({ level: 'fatal', format: 'json' });
  const closing = new AbortController();
  const options = {
    settings,
    store: hub.store,
    services: { channels: familyChannels },
    logger,
    clock: systemClock,
  };
  const app = createHttpApp(options, closing.signal);
  const paths = new Set<string>();
  app.addHook('onRoute', ({ url }) => void paths.add(url));
  await app.ready();
  await app.close();
  const rows = listRows('/').map(({ action }) => action);
  expect(rows.toSorted()).toEqual([...paths].toSorted());
  expect(Object.keys(routes).toSorted()).toEqual([...paths].toSorted());
});
