/** Checks that the table is complete. permissions.store.scenario.test.ts checks each row with every kind of caller. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createHttpApp } from '../../../src/server/app.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { startIssuer } from '../../support/issuer.ts';
import { createOidcConfig } from '../auth/oidc-config.ts';
import { startHub } from '../start-hub.ts';
import { mutations, queries, routes, subscriptions } from './documents.ts';
import { fieldOf, listRows } from './permission-table.ts';

const schema = createSchema();

describe('the documented permission table', () => {
  test.each([
    ['Query', queries],
    ['Mutation', mutations],
    ['Subscription', subscriptions],
  ])('lists exactly the fields of the %s type', (type, documents) => {
    const described = schema.getType(type);
    const names = described && 'getFields' in described ? Object.keys(described.getFields()) : [];
    expect(listRows(type).map(fieldOf).toSorted()).toEqual(names.toSorted());
    expect(Object.keys(documents).toSorted()).toEqual(names.toSorted());
  });

  test('lists exactly the registered routes', async () => {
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
});
