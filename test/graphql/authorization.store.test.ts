import { encodeGlobalID } from '@pothos/plugin-relay';
import { assertInterfaceType, execute, getNamedType, parse } from 'graphql';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { getAccessScope, roles, type Caller } from '../../src/access/caller.ts';
import { createTokenService } from '../../src/access/token-service.ts';
import { familyChannels } from '../../src/features/families/channel-source.ts';
import { createContext } from '../../src/graphql/context.ts';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { createServerState } from '../../src/graphql/server-state.ts';
import { systemClock as clock } from '../../src/lib/clock.ts';
import { createScopedStore } from '../../src/store/scoped-store.ts';
import { addAccessFixtures } from '../server/access/fixtures.ts';
import { startHub, type StartedHub } from '../server/start-hub.ts';

/** The access needed to read each Node type: any role in the object's cluster, or an unrestricted administrator. */
const requiredAccess: Readonly<Record<string, 'cluster' | 'hubAdmin'>> = {
  ApiToken: 'hubAdmin',
  AuditEvent: 'hubAdmin',
  Class: 'cluster',
  ClassMachine: 'cluster',
  Cluster: 'cluster',
  ClusterNode: 'cluster',
  Family: 'cluster',
  FamilyVersion: 'cluster',
  ReplicationRun: 'cluster',
  ReplicationStep: 'cluster',
  Template: 'cluster',
  TemplateChange: 'cluster',
  Webhook: 'hubAdmin',
  WebhookDelivery: 'hubAdmin',
};

/** The Node types that a teacher can read: all objects, or only those of its own classes. */
const teacherAccess: Readonly<Record<string, 'all' | 'own'>> = {
  Class: 'own',
  ClassMachine: 'own',
  Cluster: 'all',
  ClusterNode: 'all',
  Family: 'all',
  FamilyVersion: 'all',
  ReplicationRun: 'own',
  ReplicationStep: 'own',
  Template: 'own',
};

const schema = createSchema();
const nodeInterface = assertInterfaceType(schema.getType('Node'));
const nodeTypes = schema.getPossibleTypes(nodeInterface).map(({ name }) => name);
const callers = roles.flatMap((role) =>
  [null, ['cluster1'], ['cluster2'], ['cluster1', 'cluster2'], []].flatMap((clusters) =>
    (role === 'TEACHER' ? [undefined, 'owner', 'colleague'] : [undefined]).map((subject) => ({
      ...createCaller(role, clusters),
      subject,
    })),
  ),
);
const source = { sourceClusterId: 'cluster2', sourceNode: 'far', sourceVmid: 8001, sourceGeneration: 'g1' };
const remote = {
  remoteClusterId: 'cluster2',
  remoteNode: 'far',
  remoteVmid: 8002,
  remoteUpid: 'UPID:far',
  errorDetail: 'Task log of far',
};

let hub: StartedHub;
/** One row of each Node type. Rows that have a cluster belong to cluster1. */
let rows: Readonly<Record<string, { id: string | number }>>;

beforeAll(async () => {
  hub = await startHub();
  const { store } = hub;
  const { prisma } = store;
  const { clusterId, classId, runId, templateId } = await addAccessFixtures(store, 'cluster1');
  const inCluster = { where: { clusterId } };
  const webhook = await prisma.webhook.create({ data: { url: 'http://127.0.0.1/', secret: 'x', clusterId } });
  const expiresAt = new Date(clock.now() + 3_600_000);
  await prisma.replicationStep.updateMany({ ...inCluster, data: remote });
  await prisma.class.update({ where: { id: classId }, data: { ownerId: 'oidc:owner' } });
  await prisma.replicationRun.update({ where: { id: runId }, data: { classId } });
  // Teachers see a version through an original that can be the source of a class.
  const version = await prisma.familyVersion.findFirstOrThrow();
  await prisma.template.create({ data: { clusterId, name: 'source', vmid: 4713, versionId: version.id } });
  rows = {
    ApiToken: (await createTokenService({ store, clock }).create({ name: 'a', role: 'VIEWER', expiresAt }))
      .row,
    AuditEvent: await prisma.auditEvent.create({
      data: { at: new Date(0), actor: 'a', action: 'replicate' },
    }),
    Class: { id: classId },
    ClassMachine: await prisma.classMachine.create({ data: { classId, clusterId, role: 'TEACHER' } }),
    Cluster: { id: clusterId },
    ClusterNode: await prisma.node.findFirstOrThrow(inCluster),
    Family: { id: version.familyId },
    FamilyVersion: version,
    ReplicationRun: { id: runId },
    ReplicationStep: await prisma.replicationStep.findFirstOrThrow(inCluster),
    Template: await prisma.template.update({ where: { id: templateId }, data: source }),
    TemplateChange: await prisma.templateChange.findFirstOrThrow(inCluster),
    Webhook: webhook,
    WebhookDelivery: await prisma.webhookDelivery.create({ data: { webhookId: webhook.id, changeId: 1 } }),
  };
});
afterAll(() => hub.close());

function createCaller(role: Caller['role'], clusters: Caller['clusters']): Caller {
  return { name: `${role} of ${JSON.stringify(clusters ?? 'all clusters')}`, role, clusters, tokenId: null };
}

const isUnrestrictedAdmin = ({ role, clusters }: Caller) => role === 'ADMIN' && clusters === null;
const storeFor = (caller: Caller) => createScopedStore(hub.store, getAccessScope(caller));
const globalId = (type: string) => encodeGlobalID(type, rows[type]?.id ?? expect.fail(`Add a ${type} row`));
const nodeQuery = (type: string, fields: string) =>
  `{ node(id: "${globalId(type)}") { ... on ${type} { ${fields} } } }`;

async function run(query: string, caller: Caller, store = storeFor(caller)): Promise<unknown> {
  const server = createServerState({ store: hub.store, clock });
  const request = {
    caller,
    clientAddress: null,
    unlimited: false,
    trigger: 'MUTATION',
    requestId: 'test',
  } as const;
  const contextValue = createContext({
    ...request,
    store,
    services: { channels: familyChannels },
    clock,
    server,
  });
  return execute({ schema, document: parse(query), contextValue });
}

test('every Node type has an entry in the table of expected access rules', () => {
  expect(nodeTypes.toSorted()).toEqual(Object.keys(requiredAccess).toSorted());
});

test('`node` is the only query that returns arbitrary Node types', () => {
  const fields = Object.values(schema.getQueryType()?.getFields() ?? {});
  expect(fields.filter(({ type }) => getNamedType(type) === nodeInterface).map(({ name }) => name)).toEqual([
    'node',
  ]);
});

test.each(nodeTypes.filter((type) => requiredAccess[type] === 'hubAdmin'))(
  'reading a %s requires an unrestricted administrator, even if the database query returns the row',
  async (type) => {
    const query = nodeQuery(type, 'id');
    for (const caller of callers.filter((candidate) => !isUnrestrictedAdmin(candidate))) {
      expect(await run(query, caller, hub.store), caller.name).toMatchObject({
        data: { node: null },
        errors: [{ extensions: { code: 'FORBIDDEN' } }],
      });
    }
  },
);

describe('authorization', () => {
  const restricted = createCaller('ADMIN', ['cluster1']);
  const permitted = [createCaller('VIEWER', null), createCaller('VIEWER', ['cluster1', 'cluster2'])];

  test.each(nodeTypes)(
    'the `node` query returns a %s only to callers who have access to it',
    async (type) => {
      for (const caller of callers) {
        const isAllowed =
          requiredAccess[type] === 'cluster'
            ? (caller.clusters?.includes('cluster1') ?? true)
            : isUnrestrictedAdmin(caller);
        const isHidden =
          caller.role === 'TEACHER' &&
          teacherAccess[type] !== 'all' &&
          !(teacherAccess[type] === 'own' && caller.subject === 'owner');
        const node = isAllowed && !isHidden ? { __typename: type, id: globalId(type) } : null;
        expect(await run(nodeQuery(type, '__typename id'), caller), caller.name).toEqual({ data: { node } });
      }
    },
  );

  test.each([
    ['Template', source],
    ['ReplicationStep', remote],
  ])(
    '%s fields that describe another cluster are null if the caller cannot access that cluster',
    async (type, details) => {
      for (const [field, value] of Object.entries(details)) {
        const query = nodeQuery(type, field);
        expect(await run(query, restricted)).toEqual({ data: { node: { [field]: null } } });
        for (const caller of permitted)
          expect(await run(query, caller)).toEqual({ data: { node: { [field]: value } } });
      }
    },
  );

  test('a cluster-restricted caller can see the source node of a replica within the permitted cluster', async () => {
    const query = '{ templates(where: { sourceVmid: { eq: 4711 } }) { nodes { sourceNode } } }';
    expect(await run(query, restricted)).toEqual({
      data: { templates: { nodes: [{ sourceNode: 'node-of-cluster1' }] } },
    });
  });

  test.each(['sourceNode: { eq: "far" }', 'sourceNode: { contains: "far" }', 'sourceVmid: { in: [8001] }'])(
    'the filter %s does not match values that are hidden from the caller',
    async (filter) => {
      const query = `{ templates(where: { ${filter} }) { totalCount } }`;
      expect(await run(query, restricted)).toEqual({ data: { templates: { totalCount: 0 } } });
      for (const caller of permitted)
        expect(await run(query, caller)).toEqual({ data: { templates: { totalCount: 1 } } });
    },
  );

  test('a relation filter does not match a class that is hidden from the caller', async () => {
    const templates = { create: { name: 'imported', vmid: 8004, clusterId: 'cluster1' } };
    await hub.store.prisma.class.create({ data: { name: 'hidden', clusterId: 'cluster2', templates } });
    const query = '{ templates(where: { class: { name: { eq: "hidden" } } }) { totalCount } }';
    expect(await run(query, restricted)).toEqual({ data: { templates: { totalCount: 0 } } });
    for (const caller of permitted)
      expect(await run(query, caller)).toEqual({ data: { templates: { totalCount: 1 } } });
  });

  test.each(['OR: []', 'AND: [{ OR: [] }]'])(
    'the filter %s matches no templates because its OR list is empty',
    async (filter) => {
      const query = `{ templates(where: { ${filter} }) { totalCount } }`;
      expect(await run(query, restricted)).toEqual({ data: { templates: { totalCount: 0 } } });
    },
  );
});

describe('a family that spans clusters', () => {
  const name = 'family-of-cluster1';
  const restricted = createCaller('ADMIN', ['cluster1']);
  const unrestricted = createCaller('VIEWER', null);

  beforeAll(async () => {
    const { prisma } = hub.store;
    const { id: familyId } = await prisma.family.findFirstOrThrow({ where: { name } });
    const at = new Date(0);
    const { id: versionId } = await prisma.familyVersion.create({
      data: { familyId, name: '2', firstSeenAt: at, revokedFrom: at, revokedReason: 'confidential' },
    });
    await prisma.template.create({
      data: { name: 'v2', vmid: 8003, node: 'far', clusterId: 'cluster2', versionId },
    });
    await prisma.familyChannel.create({ data: { familyId, name: 'stable', versionId, movedAt: at } });
  });

  test.each([
    ['source', 'cluster', { source: { cluster: 'cluster2', image: 'debian-13' } }],
    ['originals', 'clusters', { originals: { vmids: [8003], clusters: ['cluster2'] } }],
  ])('shows its `%s` only to callers who can access all clusters', async (key, field, settings) => {
    const spec = JSON.stringify({ name, ...settings });
    await hub.store.prisma.family.update({ where: { name }, data: { spec } });
    const query = `{ family(name: "${name}") { definition { ${key} { ${field} } } } }`;
    expect(await run(query, restricted)).toEqual({ data: { family: { definition: { [key]: null } } } });
    for (const caller of callers) {
      const isAllowed = caller.clusters === null && caller.role !== 'TEACHER';
      const { data } = Object(await run(query, caller));
      expect(JSON.stringify(data).includes('cluster2'), caller.name).toBe(isAllowed);
    }
  });

  test.each([
    ['stable', 'CHANNEL_EMPTY'],
    ['2', 'CHANNEL_NOT_FOUND'],
  ])(
    'does not reveal a version in an inaccessible cluster when the caller resolves "%s"',
    async (channel, reasonCode) => {
      const query = `{ resolveTemplate(name: "${name}", channel: "${channel}", clusterId: "cluster1") { version reasonCode reason } }`;
      expect(await run(query, restricted)).toEqual({
        data: {
          resolveTemplate: { version: null, reasonCode, reason: expect.not.stringContaining('confidential') },
        },
      });
      expect(await run(query, unrestricted)).toMatchObject({
        data: { resolveTemplate: { version: '2', reasonCode: 'REVOKED' } },
      });
    },
  );
});
