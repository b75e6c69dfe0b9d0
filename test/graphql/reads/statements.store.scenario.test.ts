import { execute, parse } from 'graphql';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { getAccessScope, localAdmin, type Caller } from '../../../src/access/caller.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { linkRulesSchema } from '../../../src/features/links/link.ts';
import type { LinkService } from '../../../src/features/links/service.ts';
import { createContext } from '../../../src/graphql/context.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { createServerState } from '../../../src/graphql/server-state.ts';
import { systemClock as clock } from '../../../src/lib/clock.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { watchStatements } from '../../support/watch-statements.ts';

const clusterIds = ['a', 'b', 'c', 'd'];
const restricted: Caller = { name: 'restricted', role: 'VIEWER', clusters: clusterIds, tokenId: null };

let small: Awaited<ReturnType<typeof openTemporaryStore>>;
let large: typeof small;
beforeAll(async () => {
  [small, large] = [await openTemporaryStore(), await openTemporaryStore()];
  for (const clusterId of clusterIds.slice(0, 2)) await addCluster(small.store, clusterId, 2);
  for (const clusterId of clusterIds) await addCluster(large.store, clusterId, 5);
  await addBuiltFamily(small.store, 'image-a', 'a');
  for (const clusterId of clusterIds) await addBuiltFamily(large.store, `image-${clusterId}`, clusterId);
});
afterAll(async () => {
  await small.remove();
  await large.remove();
});

/** Adds a cluster with an original in its own version, and `size` nodes that each have a storage, a replica, a class and a run. */
async function addCluster({ prisma }: Store, clusterId: string, size: number): Promise<void> {
  await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId } });
  const family = {
    name: 'debian',
    spec: JSON.stringify({ name: 'debian', originals: { names: ['debian'] } }),
  };
  const { id: familyId } = await prisma.family.upsert({
    where: { name: 'debian' },
    create: family,
    update: {},
  });
  const { id: versionId } = await prisma.familyVersion.create({
    data: { familyId, name: clusterId, firstSeenAt: new Date(0) },
  });
  const sourceClusterId = clusterId === 'a' ? null : 'a';
  await prisma.template.create({
    data: { clusterId, name: 'debian', vmid: 100, node: 'pve1', versionId, sourceClusterId },
  });
  const leftover = {
    vmid: 99,
    kind: 'QEMU',
    node: 'pve1',
    role: 'TRANSFER',
    state: 'PENDING_REMOVAL',
  } as const;
  await prisma.leftoverGuest.create({
    data: { ...leftover, clusterId, name: clusterId, since: new Date(0), lastCheckedAt: new Date(0) },
  });
  for (let index = 1; index <= size; index += 1) {
    const node = `pve${index}`;
    const guest = { clusterId, name: 'debian', vmid: 100 + index, node };
    await prisma.node.create({ data: { clusterId, name: node, state: 'ONLINE' } });
    const storage = { name: 'local', type: 'dir', content: '', shared: false, active: true, enabled: true };
    await prisma.storage.create({ data: { clusterId, node, ...storage } });
    const { id: classId } = await prisma.class.create({ data: { clusterId, name: node, state: 'READY' } });
    const roles = ['TEACHER', 'STUDENT'] as const;
    await prisma.classMachine.createMany({ data: roles.map((role) => ({ clusterId, classId, role })) });
    const replica = await prisma.template.create({
      data: { ...guest, classId, isReplica: true, sourceVmid: 100 },
    });
    await prisma.templateChange.create({
      data: { ...guest, at: new Date(0), kind: 'REPLICATED', templateId: replica.id },
    });
    const step = { clusterId, sourceVmid: 100, targetNode: node, method: 'LOCAL_MIGRATE', name: 'debian' };
    const { id: runId } = await prisma.replicationRun.create({
      data: { clusterId, classId, trigger: 'TIMER', steps: { create: { ...step, token: clusterId + node } } },
    });
    const failed = { kind: 'CLASS_STUDENT', phase: 'FAILED', name: node, vmid: 200 + index } as const;
    await prisma.replicationStep.create({
      data: { ...step, ...failed, runId, classId, token: `failed-${classId}` },
    });
  }
}

/** Adds a family with a source, a failed run, a channel move, a blocked version and a build in progress. */
async function addBuiltFamily({ prisma }: Store, name: string, clusterId: string): Promise<void> {
  const at = new Date(0);
  const spec = JSON.stringify({
    name,
    aliases: { latest: name },
    source: { image: 'debian-13', cluster: clusterId },
  });
  const moves = { create: { channel: 'latest', at, actor: name } };
  const { id: familyId } = await prisma.family.create({ data: { name, spec, moves } });
  const { id: versionId } = await prisma.familyVersion.create({
    data: { familyId, name: '20270101.1', firstSeenAt: at },
  });
  await prisma.familyChannel.create({ data: { familyId, name: 'latest', versionId, movedAt: at } });
  await prisma.template.create({ data: { clusterId, name, vmid: 900, node: 'pve1', versionId } });
  const step = { clusterId, sourceVmid: 0, targetNode: 'pve1', method: 'LOCAL_MIGRATE', name, token: name };
  const ended = { clusterId, trigger: 'TIMER', status: 'FINISHED', outcome: 'FAILED' } as const;
  const copy = { sourceVmid: 900, targetNode: 'pve2', phase: 'FAILED', token: `copy-${name}` } as const;
  await prisma.replicationRun.create({ data: { ...ended, steps: { create: { ...step, ...copy } } } });
  await prisma.replicationRun.create({ data: { ...ended, family: name, kind: 'BUILD' } });
  await prisma.replicationRun.create({
    data: { clusterId, family: name, kind: 'BUILD', trigger: 'TIMER', steps: { create: step } },
  });
  const image = { origin: 'debian-13', url: name, digest: name, verification: 'CHECKSUM' } as const;
  const build = { ...image, family: name, clusterId, recipeHash: '', startedAt: at };
  await prisma.imageBuild.createMany({
    data: [
      { ...build, token: `first-${name}`, version: '20270101.1', state: 'SUCCEEDED' },
      { ...build, token: name, version: '20270102.1' },
    ],
  });
}

const familyFields = `
  name definition { name } warnings channels { version } moves { actor } builds { version phase }
  source { publishedAt lastRun { family cluster { name } } }
  versions { state clones { vmid } provenance { clusterId } }`;

/** Executes a query and counts its SELECT statements. Cluster `a` has a link to each other cluster. */
async function run(document: string, store: Store, caller: Caller) {
  const targets = await store.prisma.cluster.findMany({
    where: { id: { not: 'a' } },
    orderBy: { id: 'asc' },
  });
  const link = { ...linkRulesSchema.parse({}), from: 'a', token: { reveal: () => '' }, endpoints: [] };
  const list = async () => targets.map(({ id }) => ({ ...link, to: id }));
  const links: LinkService = { list, plan: vi.fn(), setPaused: vi.fn() };
  const contextValue = createContext({
    store: createScopedStore(store, getAccessScope(caller)),
    services: { channels: familyChannels, links },
    clock,
    server: createServerState({ store, clock }),
    caller,
    clientAddress: null,
    unlimited: false,
    trigger: 'MUTATION',
    requestId: 'test',
  });
  let count = 0;
  const stop = watchStatements((sql) => {
    if (/^\s*(?:SELECT|WITH)/i.test(sql)) count += 1;
  });
  try {
    const { data, errors } = await execute({
      schema: createSchema(),
      document: parse(document),
      contextValue,
    });
    if (errors) throw new AggregateError(errors, errors[0]?.message);
    return { data, count };
  } finally {
    stop();
  }
}

test('neither an ID nor an edge leads to the families and versions of other clusters', async () => {
  const { id, familyId } = await large.store.prisma.familyVersion.findFirstOrThrow({
    where: { family: { name: 'image-b' } },
  });
  const [family, version] = [btoa(`Family:${familyId}`), btoa(`FamilyVersion:${id}`)];
  const document = `{
    family: node(id: "${family}") { id }
    version: node(id: "${version}") { id }
    template(vmid: 100) { version { family { versions { name } } } }
  }`;
  const read = async (cluster: string) =>
    (await run(document, large.store, { ...restricted, clusters: [cluster] })).data;
  expect(await read('b')).toMatchObject({ family: { id: family }, version: { id: version } });
  expect(await read('a')).toEqual({
    family: null,
    version: null,
    template: { version: { family: { versions: [{ name: 'a' }] } } },
  });
});

describe.each([localAdmin, restricted])('for the caller $name', (caller) => {
  test('batched lists give each parent its own rows', async () => {
    const document = `{
      classes { nodes { failures { guests } incompleteGuests { name } } }
      links { copies { clusterId } leftovers { name } }
      families { versions { originals { clusterId } } }
    }`;
    expect((await run(document, large.store, caller)).data).toEqual({
      classes: {
        nodes: [1, 2, 3, 4, 5].flatMap((index) =>
          clusterIds.map(() => ({
            failures: [{ guests: [`pve${index}`] }],
            incompleteGuests: [{ name: `pve${index}` }],
          })),
        ),
      },
      links: ['b', 'c', 'd'].map((clusterId) => ({
        copies: [{ clusterId }],
        leftovers: [{ name: clusterId }],
      })),
      families: [
        { versions: clusterIds.toReversed().map((clusterId) => ({ originals: [{ clusterId }] })) },
        ...clusterIds.map((clusterId) => ({ versions: [{ originals: [{ clusterId }] }] })),
      ],
    });
  });

  test('a replica leads to its original, and each copy to its own node', async () => {
    const own = await openTemporaryStore();
    onTestFinished(() => own.remove());
    for (const clusterId of ['a', 'b']) await addCluster(own.store, clusterId, 2);
    await own.store.prisma.node.updateMany({
      where: { clusterId: 'b', name: 'pve2' },
      data: { state: 'OFFLINE' },
    });
    const document = `{ nodeDistribution(vmid: 102, clusterId: "b") {
      nodes { vmid cloneable template { clusterNode { templates { vmid } } } }
    } }`;
    const { data } = await run(document, own.store, caller);
    const beside = (...vmids: number[]) => ({ clusterNode: { templates: vmids.map((vmid) => ({ vmid })) } });
    const nodes = [
      { vmid: 100, cloneable: true, template: beside(100, 101) },
      { vmid: 101, cloneable: true, template: beside(100, 101) },
      { vmid: 102, cloneable: false, template: beside(102) },
    ];
    expect(data).toEqual({ nodeDistribution: { nodes } });
    const outsider = { ...restricted, clusters: ['a'] };
    await expect(run(document, own.store, outsider)).rejects.toMatchObject({
      errors: [{ extensions: { code: 'CLUSTER_NOT_FOUND' } }],
    });
  });

  test('an original and its replica lead to their family, version and channels', async () => {
    const fields = '{ family { name } version { name } channels { name alias } }';
    const document = `{ replica: template(clusterId: "b", vmid: 102) ${fields} built: template(clusterId: "b", vmid: 900) ${fields} }`;
    expect((await run(document, large.store, caller)).data).toEqual({
      replica: { family: { name: 'debian' }, version: { name: 'b' }, channels: [] },
      built: {
        family: { name: 'image-b' },
        version: { name: '20270101.1' },
        channels: [{ name: 'latest', alias: 'image-b' }],
      },
    });
  });

  test('batched fields give each family its own rows', async () => {
    expect((await run(`{ families { ${familyFields} } }`, large.store, caller)).data).toMatchObject({
      families: [
        { name: 'debian', moves: [], builds: [], source: null },
        ...clusterIds.map((clusterId) => ({
          moves: caller === restricted ? [] : [{ actor: `image-${clusterId}` }],
          builds: [
            { version: '20270102.1', phase: 'PLANNED' },
            { version: '20270101.1', phase: null },
          ],
          source: { publishedAt: new Date(0), lastRun: { family: `image-${clusterId}` } },
          versions: [{ provenance: { clusterId } }],
        })),
      ],
    });
  });

  test.each([
    ['{ templates { nodes { name vmid } } }', 1],
    ['{ templates { totalCount edges { cursor node { name tags } } } }', 2],
    ['{ template(id: 1) { name } }', 1],
    ['{ node(id: "VGVtcGxhdGU6MQ==") { ... on Template { name } } }', 1],
  ])('%s runs %i statements', async (document, statements) => {
    expect((await run(document, large.store, caller)).count).toBe(statements);
  });

  test.each([
    '{ templates { nodes { cluster { name } class { name } source { name } replicas { name } } } }',
    '{ templates { nodes { replicas { cluster { name } source { replicas { class { name } } } } } } }',
    '{ templates { nodes { placements { status template { cluster { name } } step { run { status } } } } } }',
    '{ templates(where: { source: { vmid: { eq: 100 } }, nodeState: { eq: ONLINE } }) { nodes { name } } }',
    '{ templatesByName(name: "debian") { cluster { name } class { name } } }',
    '{ nodeDistribution(vmid: 100) { nodes { node template { tags cluster { name } } } } }',
    '{ nodeDistribution(vmid: 102) { nodes { cloneable } } }',
    '{ templates { nodes { clusterNode { state templates { cluster { name } } } } } }',
    '{ clusters { templates { role cluster { name } } } }',
    '{ templates { nodes { changes { kind } } } }',
    '{ templateChanges { nodes { template { source { name } } } } }',
    // These lists share a loader. In one query, they would need one batch or two, depending on when their rows arrive.
    '{ clusters { templateCount nodes { memoryUsed } } }',
    '{ clusters { storages { availableBytes } } }',
    '{ classes { nodes { machines { role } students { number } teacherMachine { vmid } runs { percent } } } }',
    '{ classes { nodes { state failures { code } incompleteGuests { vmid } } } }',
    '{ families { versions { originals { cluster { name } } } } }',
    '{ families { channels { version } moves { actor } versions { state clones { vmid } } } }',
    '{ families { versions { blockers { reason } } moves { actor } } }',
    '{ families { channels { aliasPlacements { status } } } }',
    '{ templates { nodes { family { id name } version { id name } channels { alias version } } } }',
    '{ families { warnings versions { family { channels { alias } } } } }',
    '{ replicationRuns { nodes { steps { name } } } }',
    '{ problems { key } }',
    '{ families { versions { provenance { clusterId } } } }',
    '{ families { builds { phase } source { publishedAt lastRun { cluster { name } } } } }',
    '{ links { copies { cluster { name } } transfers { phase } leftovers { vmid } } }',
    '{ replicationRuns { nodes { cluster { name } class { name } steps { percent remoteNode } } } }',
  ])('the number of statements for %s does not grow with the rows', async (document) => {
    const { count: statements } = await run(document, small.store, caller);
    expect(statements).toBeGreaterThan(0);
    expect((await run(document, large.store, caller)).count).toBe(statements);
  });

  // The evaluation is kept once it has been read, so this must follow the counts.
  test('every image family has a failed build, a blocked version and an alias', async () => {
    const document = `{
      problems { key }
      families { versions { blockers { node } } channels { aliasPlacements { clusterId } } }
    }`;
    const including = (...items: object[]): unknown => expect.arrayContaining(items);
    expect((await run(document, large.store, caller)).data).toMatchObject({
      problems: including(...clusterIds.map((id) => ({ key: `${id}/family-image-${id}/BUILD_FAILED` }))),
      families: [
        {},
        ...clusterIds.map((clusterId) => ({
          versions: [{ blockers: including({ node: expect.any(String) }) }],
          channels: [{ aliasPlacements: including({ clusterId }) }],
        })),
      ],
    });
  });
});
