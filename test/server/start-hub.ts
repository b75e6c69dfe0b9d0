import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Registry } from 'prom-client';
import { z } from 'zod';
import { familyChannels } from '../../src/features/families/channel-source.ts';
import { importLegacy } from '../../src/features/legacy-import/service.ts';
import type { Services } from '../../src/graphql/services.ts';
import { systemClock, type Clock } from '../../src/lib/clock.ts';
import type { IdentifyLocalUser } from '../../src/server/auth/local-user.ts';
import type { ServerSettings } from '../../src/server/options.ts';
import { createHubServer } from '../../src/server/server.ts';
import type { Store } from '../../src/store/store.ts';
import { createLogger, type Logger } from '../../src/telemetry/logger.ts';
import { createTestDatabase, openTestStore, secretKeys } from '../support/database.ts';
import { asOwnUser } from '../support/local-user.ts';

/** A running test server and its database. */
export interface StartedHub {
  readonly url: string;
  readonly store: Store;
  /** Executes a GraphQL document. */
  query(
    document: string,
    variables?: Record<string, unknown>,
    headers?: Record<string, string>,
  ): Promise<GraphqlResponse>;
  close(): Promise<void>;
}

const responseSchema = z.strictObject({
  data: z.record(z.string(), z.unknown()).nullish(),
  errors: z
    .array(
      z.looseObject({
        message: z.string(),
        path: z.array(z.union([z.string(), z.number()])).optional(),
        extensions: z.record(z.string(), z.unknown()),
      }),
    )
    .optional(),
});

export type GraphqlResponse = z.output<typeof responseSchema>;

export interface StartOptions {
  readonly settings?: Partial<ServerSettings>;
  readonly services?: Partial<Services>;
  /** Factory for services that depend on the store. */
  readonly createServices?: (store: Store) => Partial<Services>;
  readonly clock?: Clock;
  /** Defaults to a new temporary database. */
  readonly databaseUrl?: string;
  /** Skips importing the sample database. */
  readonly empty?: boolean;
  readonly registry?: Registry;
  /** Defaults to a logger for fatal errors only. */
  readonly logger?: Logger;
  /** Defaults to taking every caller for the server's own user. */
  readonly identifyLocalUser?: IdentifyLocalUser;
}

const clusters = [
  { id: 'cluster1', name: 'Main', host: '10.220.15.249', port: 8006 },
  { id: 'cluster2', name: 'Second', host: '10.220.12.6', port: 8006 },
];

/** Starts a server on a free port, by default with the sample database. */
export async function startHub(options: StartOptions = {}): Promise<StartedHub> {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-'));
  const url = options.databaseUrl ?? (await createTestDatabase(join(folder, 'hub.db')));
  // The test keys are not applied to a database that the caller supplies.
  const keys = options.databaseUrl === undefined ? secretKeys : undefined;
  const store = await openTestStore({ url, secretKeys: keys });
  const clock = options.clock ?? systemClock;
  if (!options.empty) {
    const file = join(import.meta.dirname, '..', 'data', 'lab_portal.db');
    await importLegacy({ file, store, clusters, clock });
  }
  const server = createHubServer({
    settings: { host: '127.0.0.1', port: 0, ...options.settings },
    store,
    services: { channels: familyChannels, ...(options.createServices?.(store) ?? options.services) },
    logger: options.logger ?? createLogger({ level: 'fatal', format: 'json' }),
    clock,
    registry: options.registry,
    identifyLocalUser: options.identifyLocalUser ?? asOwnUser,
  });
  const { url: address } = await server.listen();
  return {
    url: address,
    store,
    query: (document, variables, headers) => post(address, document, variables, headers),
    close: async () => {
      await server.close();
      await store.close();
      rmSync(folder, { recursive: true });
    },
  };
}

async function post(
  url: string,
  query: string,
  variables: Record<string, unknown> | undefined,
  headers: Record<string, string> | undefined,
): Promise<GraphqlResponse> {
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify({ query, variables }),
  });
  return responseSchema.parse(await response.json());
}
