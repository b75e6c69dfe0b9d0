import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { createClient } from 'graphql-sse';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { startHub, type StartedHub } from '../server/start-hub.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { filters } from './sql/filter-arbitrary.ts';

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

test('the REST cases are answered the same on PostgreSQL', async () => {
  for (const { path, status, body } of cases) {
    const response = await fetch(postgresql.url + path);
    expect({ path, status: response.status, body: await response.json() }).toEqual({ path, status, body });
  }
});

test('filters find the same on both stores', { timeout: 60_000 }, async () => {
  const document = `query ($where: TemplateWhere) {
    templates(where: $where) { totalCount nodes { databaseId lastVerifiedAt source { vmid } replicas { name } } }
  }`;
  await fc.assert(
    fc.asyncProperty(filters(2), async (where) => {
      const variables = { where };
      const wanted = await sqlite.query(document, variables);
      const given = await postgresql.query(document, variables);
      expect(given).toEqual(wanted);
    }),
    { numRuns: 40 },
  );
});

test.each(['LAST_VERIFIED_AT', 'CREATED_AT', 'CLUSTER_ID', 'VMID', 'DISK_BYTES', 'STATE', 'NAME', 'NODE'])(
  'pages by %s are the same on both stores',
  async (field) => {
    for (const { store } of [postgresql, sqlite]) {
      for (const state of ['OUTDATED', 'MISSING', 'ORPHANED'] as const) {
        const where = { vmid: { in: [{ OUTDATED: 111, MISSING: 112, ORPHANED: 113 }[state]] } };
        await store.prisma.template.updateMany({ where, data: { state } });
      }
    }
    for (const direction of ['ASC', 'DESC']) {
      const orderBy = [{ field, direction }];
      const wanted = await readPages(sqlite, orderBy);
      expect(wanted.length).toBeGreaterThan(5);
      expect(await readPages(postgresql, orderBy)).toEqual(wanted);
    }
  },
);

test.each(['Ünï', 'ünï', 'ÜNÏ', 'WINDOWS', 'İ'])(
  'searches for %s find the same on both stores',
  async (text) => {
    const document = `query ($where: TemplateWhere) { templates(where: $where) { nodes { name } } }`;
    for (const word of ['contains', 'startsWith']) {
      const variables = { where: { name: { [word]: text } } };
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

/** All templates in an order, read in pages of three. */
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

test('a change that is committed after one with a higher id is told, and before it', async () => {
  const { store, url } = postgresql;
  const data = { at: new Date(0), kind: 'APPEARED', clusterId: 'cluster1', name: 'changed' } as const;
  const { id: after } = await store.prisma.templateChange.create({ data: { ...data, vmid: 899 } });
  const [begun, goOn] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const late = store.transaction(async (database) => {
    await database.templateChange.create({ data: { ...data, vmid: 900 } });
    begun.resolve();
    await goOn.promise;
  });
  await begun.promise;
  await store.prisma.templateChange.create({ data: { ...data, vmid: 901 } });
  const client = createClient({ url: `${url}/graphql`, retryAttempts: 0 });
  const query = 'subscription ($after: Int) { templateChanged(after: $after) { vmid } }';
  const told: unknown[] = [];
  setTimeout(goOn.resolve, 300);
  for await (const { data: answer } of client.iterate({ query, variables: { after } })) {
    told.push(answer?.['templateChanged']);
    if (told.length === 2) break;
  }
  await late;
  expect(told).toEqual([{ vmid: 900 }, { vmid: 901 }]);
});
