import {
  getNamedType,
  isCompositeType,
  isObjectType,
  parse,
  type GraphQLField,
  type GraphQLNamedType,
} from 'graphql';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { findModels } from '../../../src/graphql/sql/table-dependencies.ts';
import { parseVersionKey } from '../../../src/store/revision.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { createStep } from '../../store/support/create-step.ts';
import { watchStatements } from '../../support/watch-statements.ts';

const schema = createSchema();
/** Arguments for the root fields that need them. */
const rootArguments: Readonly<Record<string, string>> = {
  class: '(databaseId: 1)',
  cluster: '(clusterId: "cluster1")',
  family: '(name: "alpine")',
  nearestTemplate: '(vmid: 111, node: "pve1")',
  node: '(id: "VGVtcGxhdGU6MQ==")',
  nodeDistribution: '(vmid: 111)',
  replicationRun: '(databaseId: 1)',
  resolveTemplate: '(family: "alpine", channel: "1", clusterId: "cluster1")',
  runHistory: '(since: "2026-01-01T00:00:00Z")',
  template: '(databaseId: 1)',
  templates:
    '(first: 10, where: { OR: [{ class: { name: { eq: "x" } } }, { cluster: { name: { ne: "x" } } }] })',
  templatesByName: '(name: "dockertemplate")',
};

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ settings: { cacheBytes: 0, shown: [] } });
  const { prisma } = hub.store;
  await prisma.node.create({ data: { clusterId: 'cluster1', name: 'pve1' } });
  await createStep(hub.store, 'cluster1');
  await prisma.class.create({ data: { name: 'a', machines: { create: { role: 'TEACHER' } } } });
  const change = await prisma.templateChange.create({
    data: { at: new Date(0), kind: 'DISCOVERED', vmid: 111, name: 'x', templateId: 1, clusterId: 'cluster1' },
  });
  const version = { pattern: 'alpine-(?<version>.+)' };
  const spec = { name: 'alpine', originals: { names: ['alpine-*'] }, version };
  const family = await prisma.family.create({
    data: {
      name: 'alpine',
      spec: JSON.stringify(spec),
      versions: { create: { name: '1', firstSeenAt: new Date(0), templates: { connect: { id: 1 } } } },
      channels: { create: { name: 'stable', movedAt: new Date(0) } },
    },
  });
  await prisma.channelMove.create({ data: { familyId: family.id, channel: 'stable', at: new Date(0) } });
  await prisma.webhook.create({
    data: { url: 'http://127.0.0.1/', secret: 'x', deliveries: { create: { changeId: change.id } } },
  });
});
afterAll(() => hub.close());

/** Returns a minimal selection set for a type, descending into connections. */
function selectLeaf(type: GraphQLNamedType): string {
  if (!isCompositeType(type)) return '';
  if (!isObjectType(type)) return '{ __typename }';
  const leaf = Object.values(type.getFields()).find((field) => !isCompositeType(getNamedType(field.type)));
  const nested = Object.values(type.getFields()).find(({ name }) => name === 'nodes' || name === 'edges');
  if (nested) return `{ ${nested.name} ${selectLeaf(getNamedType(nested.type))} }`;
  return `{ ${leaf?.name ?? '__typename'} }`;
}

const hasRequired = ({ args }: GraphQLField<unknown, unknown>) =>
  args.some(({ type, defaultValue }) => String(type).endsWith('!') && defaultValue === undefined);

/** Yields one document for each field of a root field's type, including the fields of connection nodes. */
function* documentsOf(root: GraphQLField<unknown, unknown>): Generator<string> {
  const outer = `${root.name}${rootArguments[root.name] ?? ''}`;
  for (const [before, type, after] of unwrapConnection(getNamedType(root.type))) {
    if (!isObjectType(type)) yield `{ ${outer} ${selectLeaf(type)} }`;
    else
      for (const field of Object.values(type.getFields()).filter((candidate) => !hasRequired(candidate)))
        yield `{ ${outer} { ${before}${field.name} ${selectLeaf(getNamedType(field.type))}${after} } }`;
  }
}

/** Yields the type and, for a connection, its node type, each with the enclosing selection text. */
function* unwrapConnection(type: GraphQLNamedType): Generator<[string, GraphQLNamedType, string]> {
  yield ['', type, ''];
  const nodes =
    isObjectType(type) && type.name.endsWith('Connection') ? type.getFields()['nodes'] : undefined;
  if (nodes) yield ['nodes { ', getNamedType(nodes.type), ' }'];
}

async function readTableNames(document: string): Promise<string[]> {
  const read = new Set<string>();
  const end = watchStatements((sql) => {
    for (const [, name = ''] of sql.matchAll(/(?:FROM|JOIN)\s+(?:`main`\.)?[`"]?(\w+)/gi)) read.add(name);
  });
  const { errors } = await hub.query(document);
  expect(errors, document).toBeUndefined();
  end();
  return [...read];
}

const roots = Object.values(schema.getQueryType()?.getFields() ?? {}).filter(
  (root) => !hasRequired(root) || root.name in rootArguments,
);

describe('findModels', () => {
  test('is tested with every root query field', () => {
    expect(roots).toHaveLength(Object.keys(schema.getQueryType()?.getFields() ?? {}).length);
  });

  test.each(roots.map((root) => [root.name, root] as const))(
    'lists every table that the %s query reads',
    async (_name, root) => {
      const tables = hub.store.tables;
      const all = new Set([...tables.values()].map(({ name }) => name));
      for (const document of documentsOf(root)) {
        const named = findModels(schema, parse(document)).map(
          (name) => tables.get(parseVersionKey(name).model)?.name,
        );
        const read = (await readTableNames(document)).filter((name) => all.has(name));
        expect(named, document).toEqual(expect.arrayContaining(read));
      }
    },
  );
});

describe('response cache dependencies', () => {
  /** Returns the response to each document of a root field, with the current time removed. */
  async function queryAll(root: GraphQLField<unknown, unknown>): Promise<Map<string, string>> {
    const responses = new Map<string, string>();
    for (const document of documentsOf(root))
      responses.set(document, JSON.stringify(await hub.query(document)).replace(/"now":"[^"]+"/, ''));
    return responses;
  }

  const moving = roots.filter((root) => [...documentsOf(root)].some((document) => /replic/i.test(document)));

  test.each(moving.map((root) => [root.name, root] as const))(
    'cause a progress update to invalidate the %s query if the update changes the result',
    async (_name, root) => {
      const { prisma } = hub.store;
      const copying = { bytesTotal: 1000n, bytesPerSecond: 10, progressAt: new Date() };
      await prisma.replicationRun.updateMany({
        data: { ...copying, status: 'RUNNING', startedAt: new Date() },
      });
      await prisma.replicationStep.updateMany({ data: { ...copying, phase: 'CLONING' } });
      const before = await queryAll(root);
      const progress = { bytesDone: 500n, bytesPerSecond: 20, progressAt: new Date() };
      await prisma.replicationRun.updateMany({ data: progress });
      await prisma.replicationStep.updateMany({ data: progress });
      for (const [document, response] of await queryAll(root))
        if (response !== before.get(document))
          expect(
            findModels(schema, parse(document)).some((name) => /^Replication(Run|Step)$/.test(name)),
            document,
          ).toBe(true);
    },
  );

  test('cause progress updates to invalidate only queries that select progress', () => {
    const find = (fields: string) =>
      findModels(schema, parse(`{ replicationRuns(first: 5) { nodes { ${fields} } } }`));
    expect(find('percent')).toContain('ReplicationRun');
    expect(find('steps { phase bytesDone }')).toContain('ReplicationStep');
    expect(find('id status stepsDone steps { phase }')).toEqual([
      'ReplicationRun/still',
      'ReplicationStep/still',
    ]);
  });
});

test('cached template lists and statistics do not depend on the replication tables', () => {
  const list = parse(
    '{ templates(first: 10) { totalCount nodes { name cluster { name } replicas { vmid } } } }',
  );
  expect(findModels(schema, list).join()).not.toContain('Replication');
  expect(findModels(schema, parse('{ stats { totalTemplates } }'))).toEqual(['Template']);
});
