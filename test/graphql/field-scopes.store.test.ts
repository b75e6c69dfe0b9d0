import { execute, parse } from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { localAdmin, type Caller } from '../../src/access/caller.ts';
import { familyChannels } from '../../src/features/families/channel-source.ts';
import { createContext } from '../../src/graphql/context.ts';
import { builder } from '../../src/graphql/schema/builder.ts';
import { crossClusterField } from '../../src/graphql/schema/fields.ts';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { createServerState } from '../../src/graphql/server-state.ts';
import { systemClock as clock } from '../../src/lib/clock.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';

// Test files share the builder, so build the real schema before adding fields.
createSchema();
const authScopes = { hubAdmin: true };
builder.prismaObjectFields('Template', (t) => ({
  guardedColumn: t.exposeString('name', { authScopes }),
  guardedValue: t.string({ authScopes, resolve: ({ name }) => name }),
  guardedRemote: t.string({ authScopes, ...crossClusterField('Template', 'sourceNode') }),
  guardedParent: t.relation('cluster', { authScopes, nullable: true }),
  guardedQuery: t.prismaField({
    type: ['Template'],
    authScopes,
    resolve: (query, _parent, _args, { prisma }) => prisma.template.findMany(query),
  }),
}));
builder.prismaObjectFields('Cluster', (t) => ({
  guardedColumn: t.exposeString('name', { authScopes }),
  guardedValue: t.string({ authScopes, select: { host: true }, resolve: ({ host }) => host }),
  guardedChildren: t.relation('templates', { authScopes, query: { orderBy: { id: 'asc' } } }),
  guardedCount: t.relationCount('templates', { authScopes }),
}));
const schema = builder.toSchema();

let opened: Awaited<ReturnType<typeof openTemporaryStore>>;
beforeAll(async () => {
  opened = await openTemporaryStore();
  const templates = { create: { name: 'debian', vmid: 100 } };
  await opened.store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'lab', templates } });
});
afterAll(() => opened.remove());

function run(document: string, caller: Caller) {
  const { store } = opened;
  const contextValue = createContext({
    store,
    services: { channels: familyChannels },
    clock,
    server: createServerState({ store, clock }),
    caller,
    clientAddress: null,
    unlimited: false,
    trigger: 'MUTATION',
    requestId: 'test',
  });
  return execute({ schema, document: parse(document), contextValue });
}

test.each([
  '{ templates { nodes { guardedColumn } } }',
  '{ templates { nodes { guardedValue } } }',
  '{ templates { nodes { guardedRemote } } }',
  '{ templates { nodes { guardedParent { name } } } }',
  '{ templates { nodes { guardedQuery { name } } } }',
  '{ clusters { guardedColumn } }',
  '{ clusters { guardedValue } }',
  '{ clusters { guardedChildren { name } } }',
  '{ clusters { guardedCount } }',
])('`authScopes` protects the field in %s', async (document) => {
  expect(await run(document, { ...localAdmin, role: 'VIEWER' })).toMatchObject({
    errors: [{ extensions: { code: 'FORBIDDEN' } }],
  });
  expect((await run(document, localAdmin)).errors).toBeUndefined();
});
