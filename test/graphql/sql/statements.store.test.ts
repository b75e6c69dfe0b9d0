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
  hub = await startHub();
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

/** Executes a query with the resolvers. */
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
