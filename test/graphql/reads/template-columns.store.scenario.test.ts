import * as fc from 'fast-check';
import { assertObjectType, execute, getNamedType, isObjectType, parse } from 'graphql';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { getAccessScope, localAdmin, type Caller } from '../../../src/access/caller.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createContext } from '../../../src/graphql/context.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { createServerState } from '../../../src/graphql/server-state.ts';
import { systemClock as clock } from '../../../src/lib/clock.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { propertyRuns } from '../../support/property-runs.ts';
import { watchStatements } from '../../support/watch-statements.ts';

const schema = createSchema();
const limited: Caller = { name: 'limited', role: 'VIEWER', clusters: ['b'], tokenId: null };

let opened: Awaited<ReturnType<typeof openTemporaryStore>>;
beforeAll(async () => {
  opened = await openTemporaryStore();
  const { prisma } = opened.store;
  for (const id of ['a', 'b']) {
    await prisma.cluster.create({ data: { id, name: id, host: id } });
    await prisma.node.create({ data: { clusterId: id, name: 'pve1', state: 'ONLINE' } });
  }
  const { id: classId } = await prisma.class.create({
    data: { clusterId: 'b', name: 'Linux', state: 'READY' },
  });
  const guest = {
    name: 'debian',
    assignedName: 'stable',
    node: 'pve1',
    tags: 'linux',
    storageNames: 'local',
  };
  const copy = { ...guest, clusterId: 'b', sourceNode: 'pve1', sourceGeneration: 'first' };
  await prisma.template.createMany({
    data: [
      { ...guest, clusterId: 'a', vmid: 100 },
      { ...copy, vmid: 200, sourceVmid: 100, sourceClusterId: 'a' },
      { ...copy, vmid: 201, sourceVmid: 200, isReplica: true },
      { ...copy, vmid: 202, sourceVmid: 200, isClassTemplate: true, classId },
      { name: 'no cluster', vmid: 300 },
    ],
  });
});
afterAll(() => opened.remove());

async function run(document: string, caller: Caller) {
  const { store } = opened;
  const contextValue = createContext({
    store: createScopedStore(store, getAccessScope(caller)),
    services: { channels: familyChannels },
    clock,
    server: createServerState({ store, clock }),
    caller,
    clientAddress: null,
    unlimited: false,
    trigger: 'MUTATION',
    requestId: 'test',
  });
  const { data, errors } = await execute({ schema, document: parse(document), contextValue });
  expect(errors).toBeUndefined();
  return data;
}

/** Returns a list that collects the SELECT statements until the test ends. */
function recordSelects(): string[] {
  const statements: string[] = [];
  onTestFinished(
    watchStatements((sql) => {
      if (sql.startsWith('SELECT')) statements.push(sql);
    }),
  );
  return statements;
}

/** A selection for every field of `Template`, so that new fields are tested too. */
const fields = Object.values(assertObjectType(schema.getType('Template')).getFields()).map((field) => {
  const type = getNamedType(field.type);
  if (!isObjectType(type)) return field.name;
  return `${field.name} { ${'name' in type.getFields() ? 'name' : '__typename'} }`;
});

/** Ways to select fields of the rows of a page. */
const forms: ((selection: string) => string)[] = [
  (selection) => `{ templates { nodes { ${selection} } } }`,
  (selection) => `{ templates { edges { cursor node { ${selection} } } } }`,
  (selection) => `{ templates { nodes { vmid } rows: edges { row: node { ${selection} } } } }`,
  (selection) => `{ templates { nodes { vmid } } templates { nodes { ${selection} } } }`,
  (selection) => `{ templates { nodes { ... on Node { ... on Template { ${selection} } } } } }`,
  (selection) => `{ templates { nodes { __typename ...Row } } } fragment Row on Template { ${selection} }`,
  (selection) =>
    `{ templates { ...Page } } fragment Page on TemplateConnection { edges { ... { node { ${selection} } } } }`,
];

/** The other fields that load only the selected columns of their templates. */
const nestedForms: typeof forms = [
  (selection) => `{ templates { nodes { replicas { ${selection} } } } }`,
  (selection) => `{ templates { nodes { source { ${selection} } } } }`,
  (selection) => `{ templates { nodes { placements { template { ${selection} } } } } }`,
  (selection) => `{ clusters { templates(first: 2) { ${selection} } } }`,
  (selection) => `{ clusters { nodes { templates { ${selection} } } } }`,
  (selection) => `{ templatesByName(name: "debian") { ${selection} } }`,
];

/** Selects a field that loads whole rows, without changing the answer. */
const wholeRows = 'changes @skip(if: true) { kind }';

const selections = fc
  .array(fc.tuple(fc.constantFrom(...fields), fc.nat(2)), { minLength: 1, maxLength: 5 })
  .map((picked) =>
    picked
      .map(
        ([field, style], index) =>
          [field, `alias${index}: ${field}`, `... @include(if: true) { ${field} }`][style],
      )
      .join(' '),
  );

describe.each([localAdmin, limited])('for the caller $name', (caller) => {
  test('each field alone gives the same answer as from whole rows', async () => {
    for (const field of fields) {
      const expected = await run(`{ templates { nodes { ${field} ${wholeRows} } } }`, caller);
      expect(await run(`{ templates { nodes { ${field} } } }`, caller)).toEqual(expected);
    }
  });

  test('random selections give the same answers as from whole rows', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...forms, ...nestedForms), selections, async (form, selection) => {
        expect(await run(form(selection), caller)).toEqual(
          await run(form(`${selection} ${wholeRows}`), caller),
        );
      }),
      { numRuns: propertyRuns(100) },
    );
  });

  test.each(forms)('form %# loads whole rows only for a field whose columns are unknown', async (form) => {
    const statements = recordSelects();
    await run(form('id title: name role tags sourceNode'), caller);
    await run(form(`name ${wholeRows}`), caller);
    expect(statements.map((sql) => sql.includes('os_type'))).toEqual([false, true]);
  });

  test.each(nestedForms)('nested form %# finds templates without loading whole rows', async (form) => {
    const statements = recordSelects();
    expect(JSON.stringify(await run(form('title: name'), caller))).toContain('"title":"stable"');
    // An evaluation reads `os_type` too, for the originals.
    expect(statements.filter((sql) => sql.includes('created_by'))).toEqual([]);
  });

  test.each(['cluster', 'sourceCluster', 'class', 'clusterNode'])(
    'the relation %s adds one statement, and does not load whole rows',
    async (relation) => {
      const statements = recordSelects();
      await run(`{ templates { nodes { ${relation} { name } } } }`, caller);
      expect(statements.map((sql) => sql.includes('os_type'))).toEqual([false, false]);
    },
  );
});

test('onSharedStorage loads whole rows, because its answer for a node needs more than its own column', async () => {
  const statements = recordSelects();
  await run('{ templates { nodes { onSharedStorage(node: "pve1") } } }', localAdmin);
  expect(statements[0]).toContain('os_type');
});

test('a caller who is limited to one cluster sees sources only in that cluster', async () => {
  const nodes = [null, 200, 200].map((sourceVmid) => ({ sourceVmid, sourceCluster: null }));
  const document = '{ templates { nodes { sourceVmid sourceCluster { name } } } }';
  expect(await run(document, limited)).toEqual({ templates: { nodes } });
});
