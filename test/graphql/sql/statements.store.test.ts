import { execute, parse } from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { localAdmin } from '../../../src/access/caller.ts';
import { createContext } from '../../../src/graphql/context.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { createServerState } from '../../../src/graphql/server-state.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { watchStatements } from '../../support/watch-statements.ts';

let hub: StartedHub;
const schema = createSchema();
beforeAll(async () => {
  hub = await startHub({ settings: { cacheBytes: 0, sqlPlanner: true } });
  // The planner handles nearestTemplate only for known nodes, and an imported database has none.
  await hub.store.prisma.node.create({ data: { clusterId: 'cluster1', name: 'pve2', state: 'ONLINE' } });
  await hub.query('{ __typename }');
});
afterAll(() => hub.close());

/** Lists the SELECT statements executed during `work`. */
async function listStatements(work: () => Promise<unknown>): Promise<string[]> {
  const statements: string[] = [];
  const end = watchStatements((sql) => {
    if (/^\s*(?:\/\*.*?\*\/\s*)?SELECT/i.test(sql)) statements.push(sql);
  });
  await work().finally(end);
  return statements;
}

test.each([
  ['a page of templates', '{ templates(first: 30) { nodes { name vmid } } }', 1],
  [
    'a page of templates and the total count',
    '{ templates(first: 29) { totalCount nodes { name vmid } } }',
    1,
  ],
  [
    'a page of templates with their relations',
    '{ templates(first: 30) { nodes { name cluster { name } class { name } source { name } replicas { name } placements { status } } } }',
    1,
  ],
  [
    'two pages of templates',
    '{ a: templates(first: 1) { nodes { id } } b: templates(last: 1) { nodes { id } } }',
    2,
  ],
  [
    'the node distribution of a template',
    '{ nodeDistribution(vmid: 111) { nodes { node template { name } } } }',
    1,
  ],
  ['the nearest template', '{ nearestTemplate(vmid: 111, node: "pve2") { name } }', 1],
  ['the statistics', '{ stats { totalTemplates templatesByNode { count } } }', 1],
  ['clusters with nodes', '{ clusters { name nodes { name } templateCount } }', 1],
  ['clusters with storages', '{ clusters { name storages { node name availableBytes } } }', 1],
  ['placement counts', '{ placementCounts { clusterId status count } }', 1],
])('the planner runs one SQL statement per root field to fetch %s', async (_name, document, statements) => {
  const send = async () => expect((await hub.query(document)).errors).toBeUndefined();
  expect(await listStatements(send)).toHaveLength(statements);
});

test('resolvers return the same result when the SQL planner is off', async ({ onTestFinished }) => {
  const unplanned = await startHub({ settings: { cacheBytes: 0, sqlPlanner: false } });
  onTestFinished(() => unplanned.close());
  const document = '{ templates(first: 30) { totalCount nodes { name vmid } } }';
  expect(await unplanned.query(document)).toEqual(await hub.query(document));
  expect(await listStatements(() => unplanned.query(document))).toHaveLength(3);
});

/** Executes a query with the resolvers, bypassing the planner. */
async function resolve(document: string): Promise<void> {
  const context = createContext({
    store: hub.store,
    services: {},
    clock: systemClock,
    server: createServerState({ store: hub.store, clock: systemClock }),
    caller: localAdmin,
    clientAddress: null,
    unlimited: false,
    trigger: 'MUTATION',
    requestId: 'test',
  });
  const { errors } = await execute({ schema, document: parse(document), contextValue: context });
  expect(errors).toBeUndefined();
}

test.each([
  ['a page of templates', '{ templates(first: 30) { nodes { name vmid } } }', 2],
  [
    'a page of templates and the total count',
    '{ templates(first: 30) { totalCount nodes { name vmid } } }',
    3,
  ],
  [
    'a page of templates with their relations',
    '{ templates(first: 30) { nodes { name cluster { name } class { name } source { name } replicas { name } } } }',
    8,
  ],
  [
    'nested relations',
    '{ templates(first: 30) { nodes { replicas { name cluster { name } source { name replicas { vmid } } } } } }',
    9,
  ],
  [
    'placements with their templates',
    '{ templates(first: 30) { nodes { placements { status template { name } } } } }',
    4,
  ],
  ['a single template', '{ node(id: "VGVtcGxhdGU6MQ==") { ... on Template { name } } }', 1],
  ['the node distribution of a template', '{ nodeDistribution(vmid: 111) { nodes { node vmid name } } }', 1],
  ['clusters with nodes', '{ clusters { name nodes { name } templateCount } }', 3],
])('the resolvers run a fixed number of SQL statements to fetch %s', async (_name, document, statements) => {
  expect(await listStatements(() => resolve(document))).toHaveLength(statements);
});
