/** What a hostile client sends is its own fault, and told as such. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createPreparer } from '../../src/graphql/execution/documents.ts';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { startHub, type StartedHub } from '../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

test('the same field selected 240 times costs 240 times', async () => {
  const ask = (times: number) => hub.query(`{ templates(first: 50) { nodes { ${'vmid '.repeat(times)} } } }`);
  expect((await ask(1)).errors).toBeUndefined();
  expect((await ask(240)).errors?.[0]?.message).toMatch(/it costs 120\d\d, and 5000 is the limit/);
});

test('an invalid document is remembered: its second time is not read again', () => {
  const prepare = createPreparer({ schema: createSchema(), introspection: true });
  for (const document of ['{ templatez { vmid } }', '{ templates', '{ templates { nodes { vmid } } }'])
    expect(prepare(document)).toBe(prepare(document));
});

test.each(['', ' ', '#', '\ufeff'])(
  'the document %j, which holds nothing, is the fault of who sends it',
  async (query) => {
    for (const time of ['first', 'second']) {
      const { errors } = await hub.query(query, { v0: 1 });
      expect(errors?.[0]?.extensions['code'], time).toMatch(/^(BAD_REQUEST|GRAPHQL_PARSE_FAILED)$/);
    }
  },
);

const byName =
  'query ($after: String) { templates(first: 2, after: $after, orderBy: [{ field: NAME, direction: ASC }]) { nodes { vmid } } }';
const byId = 'query ($after: String) { templates(first: 2, after: $after) { nodes { vmid } } }';

test.each([
  '["x",1]',
  '[null,1]',
  '["\u0000",1]',
  '[1]',
  '[1e99]',
  '[-1]',
  '[1.5]',
  '["1"]',
  '[99999999999999999999]',
  '[9007199254740993]',
  'name ["x",1e400]',
  'name [5,5]',
  'name ["\u0000\ud800",5]',
  `name ["${'x'.repeat(60_000)}",5]`,
  'name [["x"],5]',
  'name ["x",4294967296]',
  'name ["a\u0000",5]',
])('a tampered cursor %s is the fault of who sends it, or finds a page', async (text) => {
  for (const document of [byName, byId]) {
    const { errors } = await hub.query(document, { after: Buffer.from(text).toString('base64') });
    expect(errors?.[0]?.extensions['code'] ?? 'BAD_USER_INPUT').toMatch(/^BAD_(USER_INPUT|REQUEST)$/);
  }
});

const filtered = 'query ($where: TemplateWhere) { templates(where: $where) { totalCount nodes { vmid } } }';
const long = 'x'.repeat(60_000);

test.each([
  ['contains', { name: { contains: long } }],
  ['contains of signs of patterns', { name: { contains: '%_'.repeat(30_000) } }],
  ['startsWith', { name: { startsWith: long } }],
  ['equals', { name: { eq: long } }],
  ['in', { name: { in: [long] } }],
  ['a text with NUL', { name: { contains: 'a\u0000b' } }],
  [
    '12,000 values',
    {
      AND: Array.from({ length: 12 }, () => ({
        vmid: { in: Array.from({ length: 1000 }, (_, index) => index) },
      })),
    },
  ],
])('a filter with %s is the fault of who sends it, or is answered', async (_what, where) => {
  const { errors } = await hub.query(filtered, { where });
  expect(errors?.[0]?.extensions['code'] ?? 'BAD_USER_INPUT').toMatch(/^BAD_(USER_INPUT|REQUEST)$/);
});

const encode = (text: string) => Buffer.from(text).toString('base64');

test.each([
  ['in a filter', '{ templates(where: { name: { eq: "a\\u0000" } }) { totalCount } }'],
  ['that hides in a list', '{ templates(where: { name: { notIn: ["a", "\\u{0}"] } }) { totalCount } }'],
  ['in an argument', '{ templatesByName(name: "\\u0000") { vmid } }'],
  [
    'as the default of a variable',
    'query ($name: String! = "\\u0000") { templatesByName(name: $name) { vmid } }',
  ],
  ['in a global id', `{ node(id: "${encode('Cluster:\0')}") { id } }`],
  ['in a mutation', 'mutation { scanCluster(input: { clusterId: "\\u0000" }) { userErrors { message } } }'],
])('a NUL character %s is refused: no column has any', async (_where, document) => {
  const { errors } = await hub.query(document);
  expect(errors).toMatchObject([
    {
      message: expect.stringContaining('NUL'),
      extensions: { code: expect.stringMatching(/^(BAD_USER_INPUT|GRAPHQL_VALIDATION_FAILED)$/) },
    },
  ]);
});

test.each([
  '/api/templates/by-name/%00',
  '/api/templates/by-name/ubuntu?cluster_ip=a%00',
  '/api/templates?node=a%00',
  '/api/templates/stats?cluster_id=%00',
  '/api/families/%00/channels/stable?node=pve1',
  '/api/families/debian/channels/%00?node=pve1',
])('%s is refused: no column has NUL characters', async (path) => {
  const response = await fetch(hub.url + path);
  expect(response.status).toBe(400);
  expect(await response.json()).toEqual({ error: expect.stringContaining('NUL') });
});

test.each([
  ['the year 0', '0000-01-01T00:00:00.000Z'],
  ['a NUL character', '\0'],
])('a cursor with %s for a time is refused', async (_what, time) => {
  const document =
    'query ($after: String) { templates(after: $after, orderBy: [{ field: CREATED_AT, direction: ASC }]) { totalCount } }';
  const after = encode(`createdAt ${JSON.stringify([time, 5])}`);
  const { errors } = await hub.query(document, { after });
  expect(errors).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
});
