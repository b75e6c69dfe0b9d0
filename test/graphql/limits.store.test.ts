import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

const deep = (levels: number): string =>
  levels === 0 ? 'vmid' : `${levels % 2 ? 'source' : 'replicas'} { ${deep(levels - 1)} }`;

test.each([
  ['too many levels', `{ templates(first: 1) { nodes { ${deep(8)} } } }`, 'OPERATION_TOO_COMPLEX'],
  [
    'too many aliases',
    `{ ${Array.from({ length: 16 }, (_, index) => `a${index}: __typename`).join(' ')} }`,
    'OPERATION_TOO_COMPLEX',
  ],
  ['too many tokens', `{ ${'__typename '.repeat(1001)} }`, 'GRAPHQL_PARSE_FAILED'],
  [
    'an excessive cost',
    '{ templates(first: 100) { nodes { replicas { replicas { replicas { vmid name } } } } } }',
    'OPERATION_TOO_COMPLEX',
  ],
  ['an oversized page', '{ templates(first: 101) { nodes { vmid } } }', 'BAD_USER_INPUT'],
  ['a negative page size', '{ templates(first: -1) { nodes { vmid } } }', 'BAD_USER_INPUT'],
  [
    'a long but allowed list',
    `{ templates(where: { vmid: { in: [${'1 '.repeat(900)}] } }) { totalCount } }`,
    undefined,
  ],
  [
    'a deeply nested filter',
    `{ templates(where: ${'{ AND: '.repeat(40)}{}${' }'.repeat(40)}) { totalCount } }`,
    'BAD_USER_INPUT',
  ],
  ['an unknown field', '{ templatez { nodes { vmid } } }', 'GRAPHQL_VALIDATION_FAILED'],
  ['a syntax error', '{ templates', 'GRAPHQL_PARSE_FAILED'],
  ['a malformed cursor', '{ templates(after: "nonsense") { nodes { vmid } } }', 'BAD_USER_INPUT'],
  ['a malformed ID', '{ template(id: "nonsense") { vmid } }', 'BAD_USER_INPUT'],
  ['an ID of the wrong type', '{ template(id: "Q2x1c3RlcjpjbHVzdGVyMQ==") { vmid } }', 'BAD_USER_INPUT'],
])(
  'the API returns the expected error code, or no error, for a query with %s',
  async (_name, document, code) => {
    const { errors } = await hub.query(document);
    expect(errors?.[0]?.extensions['code']).toBe(code);
  },
);

test('the query cost estimate takes variable values into account', async () => {
  const document =
    'query ($first: Int) { templates(first: $first) { nodes { replicas { replicas { replicas { vmid name } } } } } }';
  expect((await hub.query(document, { first: 5 })).errors).toBeUndefined();
  expect((await hub.query(document, { first: 100 })).errors?.[0]?.extensions['code']).toBe(
    'OPERATION_TOO_COMPLEX',
  );
});

test('the server reports the query cost in the X-Query-Cost header', async () => {
  const readCost = async (query: string) => {
    const response = await fetch(`${hub.url}/graphql?query=${encodeURIComponent(query)}`);
    return response.headers.get('x-query-cost');
  };
  const page = (first: number) => `{ templates(first: ${first}) { nodes { vmid name } } }`;
  const costs = [await readCost(page(10)), await readCost(page(10)), await readCost(page(10))];
  expect(new Set(costs)).toEqual(new Set(['21']));
  expect(await readCost(page(20))).toBe('41');
  const tooComplex =
    '{ templates(first: 100) { nodes { replicas { replicas { replicas { vmid name } } } } } }';
  expect(Number(await readCost(tooComplex))).toBeGreaterThan(20_000);
  expect(await readCost('{ nothing }')).toBeNull();
});

test('the API rejects a filter that contains a list of more than 1,000 values', async () => {
  const document = 'query ($vmids: [Int!]) { templates(where: { vmid: { in: $vmids } }) { totalCount } }';
  const { errors } = await hub.query(document, { vmids: Array.from({ length: 1001 }, (_, index) => index) });
  expect(errors?.[0]?.extensions['code']).toBe('BAD_USER_INPUT');
});

test('the API rejects a filter with too many conditions or too many nesting levels', async () => {
  const document = 'query ($where: TemplateWhere) { templates(where: $where) { totalCount } }';
  const wide = { OR: Array.from({ length: 51 }, (_, vmid) => ({ vmid: { eq: vmid } })) };
  const deep = Array.from({ length: 51 }).reduce<object>((inner) => ({ NOT: inner }), {});
  for (const where of [wide, deep]) {
    expect((await hub.query(document, { where })).errors?.[0]?.extensions['code']).toBe('BAD_USER_INPUT');
  }
});

test('the API neither exposes the schema nor suggests field names if introspection is disabled', async () => {
  const closed = await startHub({ empty: true, settings: { introspection: false } });
  try {
    const schema = await closed.query('{ __schema { types { name } } }');
    expect(schema.errors?.[0]?.extensions['code']).toBe('GRAPHQL_VALIDATION_FAILED');
    const wrong = await closed.query('{ template { nodes { vmid } } }');
    expect(JSON.stringify(wrong)).not.toMatch(/Did you mean/);
  } finally {
    await closed.close();
  }
});

test.each([
  'Template:4711',
  'Template:x',
  'Template:99999999999',
  'Cluster:nowhere',
  'ClusterNode:4711',
  'ReplicationRun:4711',
])('the `node` query returns null for the unknown ID %s', async (id) => {
  const { data, errors } = await hub.query('query ($id: ID!) { node(id: $id) { id } }', {
    id: Buffer.from(id).toString('base64'),
  });
  expect(errors).toBeUndefined();
  expect(data).toEqual({ node: null });
});

test('the `node` query resolves the global IDs of clusters, classes, class VMs and templates', async () => {
  const { data } = await hub.query(
    '{ clusters { id } classes { nodes { id machines { id } } } templates(first: 1) { nodes { id } } }',
  );
  const ids = [...JSON.stringify(data).matchAll(/"id":"([^"]+)"/g)].map(([, id]) => id);
  expect(ids.length).toBeGreaterThan(4);
  for (const id of ids)
    expect(await hub.query('query ($id: ID!) { node(id: $id) { id } }', { id })).toEqual({
      data: { node: { id } },
    });
});

const invalidSizes: readonly unknown[] = [{ toString: [] }, { valueOf: 1 }, [], '5', true];
test.each(invalidSizes.map((first) => ({ first })))(
  'the API rejects the non-integer page size $first',
  async ({ first }) => {
    const document = 'query ($first: Int) { templates(first: $first) { totalCount } }';
    expect((await hub.query(document, { first })).errors?.[0]?.extensions['code']).toBe('BAD_USER_INPUT');
  },
);
