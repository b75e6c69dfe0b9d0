/** Malicious input must produce client errors, never internal server errors. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createGraphqlYoga } from '../../src/graphql/execution/yoga.ts';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { startHub, type StartedHub } from '../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

test('every repetition of a field counts toward the query cost', async () => {
  const select = (times: number) =>
    hub.query(`{ templates(first: 50) { nodes { ${'vmid '.repeat(times)} } } }`);
  expect((await select(1)).errors).toBeUndefined();
  expect((await select(480)).errors?.[0]?.message).toMatch(/cost of 240\d\d exceeds the limit of 20000/);
});

test('the server caches the result of parsing and validating a GraphQL document, even if the document is invalid', () => {
  const { schema, parse, validate } = createGraphqlYoga({
    schema: createSchema(),
    introspection: true,
  }).getEnveloped();
  for (const source of ['{ templatez { vmid } }', '{ templates { nodes { vmid } } }'])
    expect(validate(schema, parse(source))).toBe(validate(schema, parse(source)));
});

test.each(['', ' ', '#', '\ufeff'])(
  'the server rejects the empty GraphQL document %j with a client error',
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
])('the tampered pagination cursor %s does not cause an internal server error', async (text) => {
  for (const document of [byName, byId]) {
    const { errors } = await hub.query(document, { after: Buffer.from(text).toString('base64') });
    expect(errors?.[0]?.extensions['code'] ?? 'BAD_USER_INPUT').toMatch(/^BAD_(USER_INPUT|REQUEST)$/);
  }
});

const filtered = 'query ($where: TemplateWhere) { templates(where: $where) { totalCount nodes { vmid } } }';
const long = 'x'.repeat(60_000);

test.each([
  ['a long contains value', { name: { contains: long } }],
  ['LIKE wildcards', { name: { contains: '%_'.repeat(30_000) } }],
  ['a long startsWith value', { name: { startsWith: long } }],
  ['a long equals value', { name: { eq: long } }],
  ['a long in value', { name: { in: [long] } }],
  ['a NUL character', { name: { contains: 'a\u0000b' } }],
  [
    '12,000 values',
    {
      AND: Array.from({ length: 12 }, () => ({
        vmid: { in: Array.from({ length: 1000 }, (_, index) => index) },
      })),
    },
  ],
])('a filter with %s does not cause an internal server error', async (_name, where) => {
  const { errors } = await hub.query(filtered, { where });
  expect(errors?.[0]?.extensions['code'] ?? 'BAD_USER_INPUT').toMatch(/^BAD_(USER_INPUT|REQUEST)$/);
});

const encode = (text: string) => Buffer.from(text).toString('base64');

test.each([
  ['in a filter', '{ templates(where: { name: { eq: "a\\u0000" } }) { totalCount } }'],
  ['in a list', '{ templates(where: { name: { notIn: ["a", "\\u{0}"] } }) { totalCount } }'],
  ['in an argument', '{ templatesByName(name: "\\u0000") { vmid } }'],
  [
    'as the default of a variable',
    'query ($name: String! = "\\u0000") { templatesByName(name: $name) { vmid } }',
  ],
  ['in a global ID', `{ node(id: "${encode('Cluster:\0')}") { id } }`],
  ['in a mutation', 'mutation { scanCluster(input: { clusterId: "\\u0000" }) { userErrors { message } } }'],
])('the GraphQL API rejects a NUL character %s', async (_where, document) => {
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
])('the REST API responds with HTTP 400 to the URL %s, which contains a NUL character', async (path) => {
  const response = await fetch(hub.url + path);
  expect(response.status).toBe(400);
  expect(await response.json()).toEqual({ error: expect.stringContaining('NUL') });
});

test.each([
  ['the year 0', '0000-01-01T00:00:00.000Z'],
  ['a NUL character', '\0'],
])('the API rejects a pagination cursor whose timestamp contains %s', async (_name, time) => {
  const document =
    'query ($after: String) { templates(after: $after, orderBy: [{ field: CREATED_AT, direction: ASC }]) { totalCount } }';
  const after = encode(`createdAt ${JSON.stringify([time, 5])}`);
  const { errors } = await hub.query(document, { after });
  expect(errors).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
});

test.each(['__proto__', 'constructor', 'toJSON'])(
  'the alias %s is an ordinary key of the response',
  async (alias) => {
    const response = await fetch(`${hub.url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ query: `{ ${alias}: stats { ${alias}: __typename } }` }),
    });
    expect(await response.text()).toBe(`{"data":{"${alias}":{"${alias}":"Stats"}}}`);
  },
);
