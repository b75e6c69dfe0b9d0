/** Tests which queries the SQL planner executes and which it leaves to the resolvers. */
import { parse } from 'graphql';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { watchStatements } from '../../../support/watch-statements.ts';
import { createComparison, type Comparison } from './comparison.ts';
import { seedStore } from './seed.ts';

let hub: StartedHub;
let comparison: Comparison;
beforeAll(async () => {
  hub = await startHub({ settings: { sqlPlanner: true } });
  await seedStore(hub.store);
  comparison = createComparison(hub.store);
});
afterAll(() => hub.close());

const node = (text: string, type: string) =>
  `{ node(id: "${btoa(text)}") { id __typename ... on ${type} { name } } }`;

test.each([
  ['planned', '{ __typename }'],
  ['planned', '{ a: __typename clusters { __typename id } }'],
  ['planned', '{ templates { totalCount } }'],
  ['planned', '{ templates(first: 2) { pageInfo { hasNextPage hasPreviousPage startCursor endCursor } } }'],
  ['planned', '{ templates(first: 0) { pageInfo { startCursor endCursor } edges { cursor } } }'],
  [
    'planned',
    '{ templates(last: 2) { edges { cursor node { id } } pageInfo { hasPreviousPage } totalCount } }',
  ],
  [
    'planned',
    '{ templates(first: 3) { nodes { cluster { id } class { id } source { id } replicas { id } } } }',
  ],
  ['planned', node('Template:1', 'Template')],
  ['planned', node('Template:4711', 'Template')],
  ['planned', node('Cluster:cluster1', 'Cluster')],
  ['planned', '{ stats { __typename totalTemplates templatesByNode { node count } } }'],
  ['planned', '{ nodeDistribution(vmid: 111) { nodes { node template { name } } } }'],
  ['planned', '{ nodeDistribution(vmid: 4711) { nodes { node } } }'],
  ['planned', '{ classes { name machines { vmid } } }'],
  [
    'planned',
    '{ clusters { id ...F ...F ... on Node { id } ... { name } } } fragment F on Cluster { templateCount }',
  ],
  ['planned', `{ node(id: "${btoa('Template:1')}") { id ...F } } fragment F on Cluster { templateCount }`],
  ['rejected', node('Stats:1', 'Template')],
  ['rejected', `{ node(id: "${btoa('ClusterStorage:1')}") { __typename } }`],
  ['rejected', node('nonsense', 'Template')],
  ['rejected', '{ templates(first: 101) { totalCount } }'],
  ['rejected', '{ templates(first: -1) { totalCount } }'],
])('the SQL planner\'s outcome is "%s" for the query %s', async (method, query) => {
  expect(await comparison.compare(query)).toBe(method);
});

describe('a query that is executed repeatedly', () => {
  const document = parse(`query Q($a: Boolean = true, $b: Boolean = false, $first: Int, $vmid: Int) {
    templates(first: $first, where: { vmid: { eq: $vmid } }) {
      totalCount @include(if: $a)
      nodes @skip(if: $b) { id name @include(if: $b) vmid @skip(if: $a) }
    }
    clusters @include(if: $b) { id }
  }`);

  test.each([
    {},
    { a: false },
    { b: true },
    { a: false, b: true },
    { first: 1 },
    { first: 2 },
    { first: null },
    { vmid: 111 },
    { vmid: 112 },
    { vmid: null },
    {},
  ])('returns the correct result for the variables %j', async (variables) => {
    expect(await comparison.compare(document, variables)).toBe('planned');
  });
});

test('the SQL planner reads rows, cursors and the total count only if the query selects them', async () => {
  const statements: string[] = [];
  onTestFinished(
    watchStatements((sql) => {
      if (sql.includes(' AS found')) statements.push(sql);
    }),
  );
  const write = async (query: string) => {
    expect(await comparison.compare(query)).toBe('planned');
    return statements.splice(0).join();
  };
  const rows = await write('{ templates(first: 41) { nodes { name } } }');
  const positions = await write('{ templates(first: 41) { nodes { name } edges { cursor } } }');
  expect(rows).toContain('0 AS total');
  expect(rows.length).toBeLessThan(positions.length);
  const total = await write('{ templates(where: { vmid: { gt: 1 } }) { totalCount } }');
  expect(total).toContain('NULL AS found');
  expect(total).toContain('count(*)');
});
