/** Checks the conventions of docs/reference/graphql.md on every field of the schema. */
import {
  getNamedType,
  isInputObjectType,
  isInterfaceType,
  isLeafType,
  isNonNullType,
  isObjectType,
  isRequiredArgument,
  printSchema,
  type GraphQLField,
} from 'graphql';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createTokenService } from '../../src/access/token-service.ts';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { systemClock as clock } from '../../src/lib/clock.ts';
import { apiToken } from '../server/access/callers.ts';
import { queries } from '../server/access/documents.ts';
import { addAccessFixtures, type AccessFixtures } from '../server/access/fixtures.ts';
import { createStubServices } from '../server/access/stub-services.ts';
import { startHub, type StartedHub } from '../server/start-hub.ts';

const schema = createSchema();
const types = Object.values(schema.getTypeMap());
const outputFields = types.flatMap((type) =>
  isObjectType(type) || isInterfaceType(type) ? Object.values(type.getFields()) : [],
);
const inputFields = types.filter(isInputObjectType).flatMap((type) => Object.values(type.getFields()));

/**
 * A resolver can reach Proxmox only through a service. Every method counts as asking Proxmox unless it is listed here,
 * so that a new one cannot be overlooked.
 */
const databaseOnly =
  /^(channels\.\w+|jobs\.(events|findRunWaits)|links\.list|replicator\.read(Policies|Schedule))$/;
let proxmoxCalls = 0;

function createServicesInOutage() {
  const fail = () => {
    proxmoxCalls += 1;
    return Promise.reject(new Error('Proxmox is down'));
  };
  const services = createStubServices();
  for (const [name, service] of Object.entries<object>(services))
    for (const method of Object.keys(service))
      if (!databaseOnly.test(`${name}.${method}`)) Reflect.set(service, method, fail);
  return services;
}

let hub: StartedHub;
let fixtures: AccessFixtures;
let cluster2Token: string;

beforeAll(async () => {
  hub = await startHub({ settings: { apiToken }, services: createServicesInOutage() });
  fixtures = await addAccessFixtures(hub.store, 'cluster1');
  const tokens = createTokenService({ store: hub.store, clock });
  const expiresAt = new Date(clock.now() + 3_600_000);
  cluster2Token = (await tokens.create({ name: 'a', role: 'ADMIN', clusterIds: ['cluster2'], expiresAt }))
    .text;
});
afterAll(() => hub.close());

const ask = (query: string, token = apiToken) => hub.query(query, {}, { authorization: `Bearer ${token}` });

describe('an unknown or hidden cluster', () => {
  /** Returns the response's text. A nested field gives an invalid document, and so needs a test of its own. */
  async function select(field: GraphQLField, clusterId: string, token: string): Promise<string> {
    const others = field.args
      .filter((argument) => isRequiredArgument(argument) && argument.name !== 'clusterId')
      .map(({ name, type }) => `${name}: ${String(type) === 'Int!' ? 111 : '"pve1"'}`);
    const selection = isLeafType(getNamedType(field.type)) ? '' : '{ __typename }';
    const operation = String(field.parentType).toLowerCase();
    const query = `${operation} { ${field.name}(clusterId: "${clusterId}" ${others.join(' ')}) ${selection} }`;
    const response = await fetch(`${hub.url}/graphql`, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        accept: operation === 'subscription' ? 'text/event-stream' : 'application/json',
        authorization: `Bearer ${token}`,
      },
      body: JSON.stringify({ query }),
    });
    return response.text();
  }

  const fields = outputFields
    .filter(({ args }) => args.some(({ name }) => name === 'clusterId'))
    .map((field) => [String(field), field] as const)
    .filter(([name]) => name !== 'Query.cluster');

  test.each(fields)('is an error in %s', async (_name, field) => {
    const error = '"code":"CLUSTER_NOT_FOUND"';
    expect(await select(field, 'cluster3', apiToken)).toContain(error);
    expect(await select(field, '', apiToken)).toContain(error);
    const hidden = await select(field, 'cluster1', cluster2Token);
    expect(hidden).toContain(error);
    expect(await select(field, 'cluster3', cluster2Token)).toBe(hidden.replaceAll('cluster1', 'cluster3'));
  });

  test.each(['cluster1', 'cluster3'])('matches nothing in `cluster` and `where`: %s', async (id) => {
    const query = `{
      cluster(clusterId: "${id}") { name }
      templates(where: { clusterId: { eq: "${id}" } }) { totalCount }
    }`;
    expect(await ask(query, cluster2Token)).toEqual({
      data: { cluster: null, templates: { totalCount: 0 } },
    });
  });
});

test('a query that asks Proxmox is nullable, so its failure leaves the other answers', async () => {
  const answers: Record<string, unknown> = {};
  for (const { name, type } of Object.values(schema.getQueryType()?.getFields() ?? {})) {
    proxmoxCalls = 0;
    const { data, errors } = await ask(queries[name]?.(fixtures).replace('{', '{ other: __typename') ?? '');
    // Any other error, such as that of a missing document, could hide a call.
    expect(errors !== undefined, name).toBe(proxmoxCalls > 0);
    expect(proxmoxCalls > 0 && isNonNullType(type), name).toBe(false);
    answers[name] = data;
  }
  expect(answers).toMatchObject({ templateClones: { other: 'Query', templateClones: null } });
});

test('every mutation names a class by `classId`', () => {
  // An `Expected…Input` is no mutation's input, but a field of one.
  const inputs = types
    .filter(isInputObjectType)
    .filter(({ name }) => !name.startsWith('Expected'))
    .filter(({ name }) => /(Class|Student).*Input$/.test(name) && name !== 'CreateClassInput');
  expect(inputs.length).toBeGreaterThan(0);
  for (const input of inputs) {
    const { id, classId } = input.getFields();
    expect([id, String(classId?.type)], input.name).toEqual([undefined, 'Int!']);
  }
});

test.each([
  [/clusterIds?$/i, 'String'],
  [/classIds?$/i, 'Int'],
])('everything named %s has the type %s, or is its filter', (pattern, expected) => {
  const deviations = [...outputFields, ...outputFields.flatMap(({ args }) => args), ...inputFields]
    .filter(({ name }) => pattern.test(name))
    .filter(({ type }) => ![expected, `${expected}Filter`].includes(getNamedType(type).name));
  expect(deviations.map(String)).toEqual([]);
});

test('`dryRun` always defaults to false', () => {
  const fields = [...inputFields, ...outputFields.flatMap(({ args }) => args)];
  const count = fields.filter(({ name }) => name === 'dryRun').length;
  expect(printSchema(schema).match(/^ +dryRun: Boolean = false$/gm)).toHaveLength(count);
});
