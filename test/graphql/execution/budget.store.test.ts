import { getNullableType, isListType, isObjectType } from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { addLargeClass } from '../large-class.ts';
import { addLargeFamily } from '../large-family.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
  await addLargeClass(hub.store);
  await addLargeFamily(hub.store);
});
afterAll(() => hub.close());

const ofRun = (selection: string) => `{ replicationRun(id: 1) { ${selection} } }`;
const cycle = 'steps { run { steps { run { steps { name } } } } }';

test.each([
  ['a cycle of lists', cycle],
  ['a list in each item of a list', 'steps { run { class { students { name } } } }'],
  ['a long text in each item of a list', 'steps { run { class { a: description b: description } } }'],
])('the API rejects %s', async (_name, selection) => {
  const { data, errors } = await hub.query(ofRun(selection));
  expect(data).toBeUndefined();
  expect(errors?.map(({ extensions }) => extensions['code'])).toEqual(['OPERATION_TOO_COMPLEX']);
});

test.each([
  '{ family(name: "os") { versions { family { versions { name } } } } }',
  '{ templates(first: 100) { nodes { clusterNode { templates { clusterNode { templates { clusterNode { templates { name } } } } } } } } }',
])('the API rejects the cycle %s', async (document) => {
  const { errors } = await hub.query(document);
  expect(errors?.map(({ extensions }) => extensions['code'])).toEqual(['OPERATION_TOO_COMPLEX']);
});

test('the API rejects an event of a subscription that reads too much', async () => {
  const response = await fetch(`${hub.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', accept: 'text/event-stream' },
    body: JSON.stringify({ query: `subscription ${ofRun(cycle)}` }),
  });
  expect((await response.text()).match(/OPERATION_TOO_COMPLEX/g)).toHaveLength(1);
});

test.each([
  ofRun('steps { id name phase percent errorMessage run { status } } class { students { name vmid } }'),
  `{ templates(first: 100) { nodes {
    id name vmid node kind state integrity tags diskBytes cluster { clusterId name }
    replicas { id name vmid node state integrity } placements { node status vmid cloneable reason }
  } } }`,
  '{ templates(first: 100) { nodes { name versionedName clusterNode { state } family { id name } version { id name state } channels { name alias } } } }',
])('the API accepts the large table %#', async (document) => {
  expect((await hub.query(document)).errors).toBeUndefined();
});

test('no list is a Prisma relation field, which would be loaded before the budget can count it', () => {
  const relations = Object.values(createSchema().getTypeMap())
    .filter(isObjectType)
    .flatMap((type) => Object.values(type.getFields()))
    .filter(({ extensions }) => extensions['pothosPrismaRelationField']);
  expect(relations.length).toBeGreaterThan(0);
  expect(relations.filter(({ type }) => isListType(getNullableType(type))).map(String)).toEqual([]);
});

test('the API answers a few aliases of `problems`, and rejects many', async () => {
  const select = (length: number) =>
    hub.query(`{ ${Array.from({ length }, (_, index) => `a${index}: problems { key }`).join(' ')} }`);
  expect((await select(2)).errors).toBeUndefined();
  expect((await select(15)).errors?.[0]?.extensions['code']).toBe('OPERATION_TOO_COMPLEX');
});
