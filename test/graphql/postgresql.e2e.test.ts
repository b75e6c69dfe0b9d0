import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { createClient } from 'graphql-sse';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { startHub, type StartedHub } from '../server/start-hub.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { filters } from './reads/filter-arbitrary.ts';

const cases = z
  .array(z.object({ path: z.string(), status: z.number(), body: z.unknown() }))
  .parse(JSON.parse(readFileSync(join(import.meta.dirname, '..', 'data', 'rest-cases.json'), 'utf8')));

let server: PostgresServer;
let postgresql: StartedHub;
let sqlite: StartedHub;
beforeAll(async () => {
  server = await startPostgres();
  postgresql = await startHub({ databaseUrl: await server.createDatabase('graphql') });
  sqlite = await startHub();
});
afterAll(async () => {
  await postgresql.close();
  await sqlite.close();
  await server.stop();
});

test('the REST API returns the expected responses when the database is PostgreSQL', async () => {
  for (const { path, status, body } of cases) {
    const response = await fetch(postgresql.url + path);
    expect({ path, status: response.status, body: await response.json() }).toEqual({ path, status, body });
  }
});

test('filters match the same rows on SQLite and PostgreSQL', async () => {
  const document = `query ($where: TemplateWhere) {
    templates(where: $where) { totalCount nodes { databaseId lastVerifiedAt source { vmid } replicas { name } } }
  }`;
  await fc.assert(
    fc.property(filters(2), async (where) => {
      const variables = { where };
      const expected = await sqlite.query(document, variables);
      const actual = await postgresql.query(document, variables);
      expect(actual).toEqual(expected);
    }),
    { numRuns: 40 },
  );
});

test.each(['LAST_VERIFIED_AT', 'CREATED_AT', 'CLUSTER_ID', 'VMID', 'DISK_BYTES', 'STATE', 'NAME', 'NODE'])(
  'pages ordered by %s are identical on SQLite and PostgreSQL',
  async (field) => {
    for (const { store } of [postgresql, sqlite]) {
      for (const state of ['OUTDATED', 'MISSING', 'ORPHANED'] as const) {
        const where = { vmid: { in: [{ OUTDATED: 111, MISSING: 112, ORPHANED: 113 }[state]] } };
        await store.prisma.template.updateMany({ where, data: { state } });
      }
    }
    for (const direction of ['ASC', 'DESC']) {
      const orderBy = [{ field, direction }];
      const expected = await readPages(sqlite, orderBy);
      expect(expected.length).toBeGreaterThan(5);
      expect(await readPages(postgresql, orderBy)).toEqual(expected);
    }
  },
);

test.each(['Ünï', 'ünï', 'ÜNÏ', 'WINDOWS', 'İ'])(
  'a search for %s matches the same rows on SQLite and PostgreSQL',
  async (text) => {
    const document = `query ($where: TemplateWhere) { templates(where: $where) { nodes { name } } }`;
    for (const operator of ['contains', 'startsWith']) {
      const variables = { where: { name: { [operator]: text } } };
      expect(await postgresql.query(document, variables)).toEqual(await sqlite.query(document, variables));
    }
  },
);

const pages = z.object({
  templates: z.object({
    nodes: z.array(z.unknown()),
    pageInfo: z.object({ endCursor: z.string().nullable(), hasNextPage: z.boolean() }),
  }),
});

/** Reads all templates in the given order, three per page. */
async function readPages(hub: StartedHub, orderBy: unknown): Promise<unknown[]> {
  const document = `query ($orderBy: [TemplateOrder!], $after: String) {
    templates(orderBy: $orderBy, first: 3, after: $after) {
      nodes { databaseId name state node }
      pageInfo { endCursor hasNextPage }
    }
  }`;
  const found: unknown[] = [];
  for (let after: string | null = null, more = true; more;) {
    const { templates } = pages.parse((await hub.query(document, { orderBy, after })).data);
    found.push(...templates.nodes);
    after = templates.pageInfo.endCursor;
    more = templates.pageInfo.hasNextPage;
  }
  return found;
}

test('a subscription emits template changes in ID order even if their transactions commit out of order', async () => {
  const { store, url } = postgresql;
  const data = { at: new Date(0), kind: 'DISCOVERED', clusterId: 'cluster1', name: 'changed' } as const;
  const { id: after } = await store.prisma.templateChange.create({ data: { ...data, vmid: 899 } });
  const [started, proceed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const late = store.transaction(async (database) => {
    await database.templateChange.create({ data: { ...data, vmid: 900 } });
    started.resolve();
    await proceed.promise;
  });
  await started.promise;
  await store.prisma.templateChange.create({ data: { ...data, vmid: 901 } });
  const client = createClient({ url: `${url}/graphql`, retryAttempts: 0 });
  const query = 'subscription ($after: Int) { templateChanged(after: $after) { vmid } }';
  const received: unknown[] = [];
  setTimeout(proceed.resolve, 300);
  for await (const { data: event } of client.iterate({ query, variables: { after } })) {
    received.push(event?.['templateChanged']);
    if (received.length === 2) break;
  }
  await late;
  expect(received).toEqual([{ vmid: 900 }, { vmid: 901 }]);
});
