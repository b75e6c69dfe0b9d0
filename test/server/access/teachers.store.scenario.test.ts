/** One teacher attacks another. Every name that belongs to the victim contains "secret". */
import { getNamedType, isLeafType, isObjectType, type GraphQLNamedType } from 'graphql';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { z } from 'zod';
import type { Caller } from '../../../src/access/caller.ts';
import { createTokenService } from '../../../src/access/token-service.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { isTeacherField } from '../../../src/graphql/schema/teacher-fields.ts';
import { findActivity, hasActivity } from '../../../src/graphql/subscriptions/activity-query.ts';
import { systemClock as clock } from '../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../start-hub.ts';
import { addAccessFixtures } from './fixtures.ts';
import { createStubServices, stubErrorCode } from './stub-services.ts';

const schema = createSchema();
const clusterId = 'cluster1';
const { classes, jobs, replicator } = createStubServices();
let hub: StartedHub;
let cursor: string;
let attacker: Teacher;
let victim: Teacher;
type Teacher = Awaited<ReturnType<typeof addTeacher>>;

beforeEach(async () => {
  const services = {
    jobs,
    replicator,
    classes: classes && { ...classes, readStatus: async () => new Map() },
  };
  hub = await startHub({ services, settings: { perMinute: { requests: 0, mutations: 0 } } });
  const { prisma } = hub.store;
  await prisma.template.deleteMany();
  ({ cursor } = await addAccessFixtures(hub.store, clusterId));
  const { familyId, id: versionId } = await prisma.familyVersion.findFirstOrThrow();
  const at = new Date(0);
  const revoked = await prisma.familyVersion.create({
    data: { familyId, name: 'revoked', firstSeenAt: at, revokedFrom: at },
  });
  const location = { clusterId, node: 'pve1' };
  await prisma.template.createMany({
    data: [
      { ...location, vmid: 9000, name: 'original', versionId },
      { ...location, vmid: 9001, name: 'revoked', versionId: revoked.id },
      { ...location, vmid: 9002, name: 'untrusted', integrity: 'UNTRUSTED' },
      { ...location, vmid: 9003, name: 'missing', state: 'MISSING' },
      { ...location, vmid: 9004, name: 'without a family' },
    ],
  });
  await prisma.familyChannel.createMany({
    data: [
      { familyId, name: 'stable', versionId, movedAt: at },
      { familyId, name: 'old', versionId: revoked.id, movedAt: at },
    ],
  });
  attacker = await addTeacher('mine', 20_000);
  victim = await addTeacher('secret', 30_000);
});
afterEach(() => hub.close());

/** Adds a teacher's token and a class with a base template, a student, a leftover guest and a run. */
async function addTeacher(name: string, vmid: number) {
  const { store } = hub;
  const { prisma } = store;
  const expiresAt = new Date(clock.now() + 3_600_000);
  const { text, row } = await createTokenService({ store, clock }).create({
    name,
    role: 'TEACHER',
    expiresAt,
  });
  const { id: classId } = await prisma.class.create({
    data: { name, clusterId, ownerId: `token:${row.id}`, owner: name, sourceVmid: 9000 },
  });
  const guest = { clusterId, classId, name, node: 'pve1' };
  await prisma.template.create({
    data: { ...guest, vmid, isClassTemplate: true, isReplica: true, sourceVmid: 9000 },
  });
  await prisma.classMachine.create({ data: { ...guest, role: 'STUDENT', number: 1, assignedTo: name } });
  const dates = { since: expiresAt, lastCheckedAt: expiresAt };
  await prisma.leftoverGuest.create({
    data: { ...guest, ...dates, vmid: vmid + 1, kind: 'QEMU', role: 'STUDENT', state: 'PENDING_REMOVAL' },
  });
  const step = {
    clusterId,
    classId,
    name,
    token: name,
    sourceVmid: vmid,
    targetNode: 'pve1',
    method: 'LOCAL',
  };
  const { id: runId } = await prisma.replicationRun.create({
    data: {
      clusterId,
      classId,
      kind: 'CLASS_DEPLOY',
      trigger: 'MUTATION',
      errorMessage: name,
      steps: { create: step },
    },
  });
  const caller: Caller = { name, role: 'TEACHER', clusters: null, tokenId: row.id };
  return { caller, classId, runId, vmid, headers: { authorization: `Bearer ${text}` } };
}

const ask = ({ headers }: Teacher, query: string) => hub.query(query, {}, headers);

function listTeacherFields(type: GraphQLNamedType | null | undefined) {
  const fields = isObjectType(type) ? Object.values(type.getFields()) : [];
  return fields.filter(({ name }) => isTeacherField(type?.name ?? '', name));
}

/** Lists a selection for each path of up to `depth` relations that a teacher may follow, with the matching fields at its end. */
function listSelections(type: GraphQLNamedType | undefined, depth: number, leaf: RegExp): string[] {
  const fields = listTeacherFields(type).filter(({ name }) => name !== 'edges');
  const leaves = fields.filter((field) => isLeafType(getNamedType(field.type)));
  const relations = depth === 0 ? [] : fields.filter((field) => !leaves.includes(field));
  return [
    `{ __typename ${leaves
      .map(({ name }) => name)
      .filter((name) => leaf.test(name))
      .join(' ')} }`,
    ...relations.flatMap((field) =>
      listSelections(getNamedType(field.type), depth - 1, leaf).map((inner) => `{ ${field.name} ${inner} }`),
    ),
  ];
}

test.each([
  ['classes(first: 5)', 'ClassConnection'],
  ['clusters', 'Cluster'],
  ['families', 'Family'],
  ['templates(first: 5)', 'TemplateConnection'],
  ['replicationRuns(first: 5)', 'ReplicationRunConnection'],
])('no path from %s leads to the data of another teacher', async (root, type) => {
  // All fields of a family's templates would exceed the cost limit.
  const leaf = type === 'Family' ? /^name$/ : /./;
  for (const selection of listSelections(schema.getType(type), 3, leaf)) {
    const { data, errors } = await ask(attacker, `{ ${root} ${selection} }`);
    expect(errors, selection).toBeUndefined();
    expect(JSON.stringify(data), selection).not.toMatch(/secret|\b3000[01]\b|class of|step of/);
  }
});

test('every type that teachers can reach is listed for them', () => {
  const reached = new Set(
    [schema.getQueryType(), schema.getMutationType(), schema.getSubscriptionType()].flatMap(
      (type): GraphQLNamedType[] => (type ? [type] : []),
    ),
  );
  for (const type of reached)
    for (const field of listTeacherFields(type)) reached.add(getNamedType(field.type));
  const closed = [...reached].filter((type) => isObjectType(type) && listTeacherFields(type).length === 0);
  expect(closed.map(({ name }) => name)).toEqual([]);
});

test('teachers are denied the fields of a type that is not listed', () => {
  expect(isTeacherField('Webhook', 'url')).toBe(false);
  expect(isTeacherField('NewType', 'name')).toBe(false);
});

test('a teacher lists its own class and only the sources that it may use', async () => {
  const { data } = await ask(
    attacker,
    `{ classes { nodes { name students { assignedTo } pendingRemovals { name } runs { steps { name } } } }
       templates { nodes { name replicas { name } class { name } } }
       families { channels { name version } versions { name } } }`,
  );
  const mine = [{ name: 'mine' }];
  expect(data).toEqual({
    classes: {
      nodes: [
        { name: 'mine', students: [{ assignedTo: 'mine' }], pendingRemovals: mine, runs: [{ steps: mine }] },
      ],
    },
    templates: {
      nodes: [
        { name: 'original', replicas: mine, class: null },
        { name: 'without a family', replicas: [], class: null },
        { name: 'mine', replicas: [], class: { name: 'mine' } },
      ],
    },
    families: [{ channels: [{ name: 'stable', version: '1' }], versions: [{ name: '1' }] }],
  });
});

test('lookups, filters and counts find a class only for its owner', async () => {
  const query = `{
    class(id: ${victim.classId}) { csv }
    replicationRun(id: ${victim.runId}) { id }
    template(vmid: ${victim.vmid}, clusterId: "${clusterId}") { id }
    byClass: templates(where: { class: { name: { startsWith: "sec" } } }) { totalCount }
    byName: templates(where: { name: { contains: "cret" } }) { totalCount }
    classes { totalCount }
    replicationRuns { totalCount }
    cluster(clusterId: "${clusterId}") { templateCount }
  }`;
  const [none, one] = [{ totalCount: 0 }, { totalCount: 1 }];
  const own = { classes: one, replicationRuns: one, cluster: { templateCount: 3 } };
  const found = expect.any(Object);
  expect(await ask(victim, query)).toEqual({
    data: { ...own, class: found, replicationRun: found, template: found, byClass: one, byName: one },
  });
  expect(await ask(attacker, query)).toEqual({
    data: { ...own, class: null, replicationRun: null, template: null, byClass: none, byName: none },
  });
});

test.each([
  'clusters { leftoverGuests { name } }',
  'clusters { nodes { guests } }',
  'clusters { storages { availableBytes } }',
  'families { versions { clones { name } } }',
  'families { definition { name } }',
])('a teacher cannot read %s', async (selection) => {
  const { errors } = await ask(attacker, `{ ${selection} }`);
  expect(errors?.[0]?.extensions['code']).toBe('FORBIDDEN');
});

async function createClass(input: string, cluster = clusterId) {
  const { data, errors } = await ask(
    attacker,
    `mutation { createClass(input: { name: "secret", clusterId: "${cluster}", ${input} }) { userErrors { code } } }`,
  );
  const payload = z.object({ userErrors: z.array(z.object({ code: z.string() })) }).optional();
  return errors?.[0]?.extensions['code'] ?? payload.parse(data?.['createClass'])?.userErrors[0]?.code;
}

test.each([
  ['sourceVmid: 9000', stubErrorCode],
  ['sourceVmid: 30000', 'SOURCE_NOT_FOUND'],
  ['sourceVmid: 9002', 'SOURCE_NOT_FOUND'],
  ['sourceVmid: 12345', 'SOURCE_NOT_FOUND'],
  ['sourceVmid: 9000, vmids: { first: 30000, last: 30099 }', 'FORBIDDEN'],
])('creating a class with %s gives %s', async (input, code) => {
  expect(await createClass(input)).toBe(code);
});

test.each([
  [clusterId, 'golden', 'FORBIDDEN'],
  [`${clusterId} `, 'golden', 'FORBIDDEN'],
  [clusterId, ' golden ', 'FORBIDDEN'],
  ['unknown', 'golden', 'CLUSTER_NOT_FOUND'],
])('a class in cluster "%s" and the trusted pool "%s" gives %s', async (cluster, pool, code) => {
  const trust = JSON.stringify({ pools: ['golden'] });
  await hub.store.prisma.cluster.update({ where: { id: clusterId }, data: { trust } });
  expect(await createClass(`source: "ubuntu@stable", pool: "${pool}"`, cluster)).toBe(code);
});

async function readFirstEvent({ headers }: Teacher, query: string): Promise<string> {
  const response = await fetch(`${hub.url}/graphql`, {
    method: 'POST',
    body: JSON.stringify({ query }),
    headers: { ...headers, accept: 'text/event-stream', 'content-type': 'application/json' },
  });
  let text = '';
  for await (const piece of response.body ?? []) {
    text += Buffer.from(piece).toString();
    if (/^data: .*\n/m.test(text)) break;
  }
  return text;
}

test('teachers with the same subscription do not share its events', async () => {
  const query = `subscription { activity(after: "${cursor}") { runs { errorMessage } steps { name } templates { name } } }`;
  const [theirs, mine] = await Promise.all([readFirstEvent(victim, query), readFirstEvent(attacker, query)]);
  expect(theirs).toMatch(/^(?!.*mine).*secret/s);
  expect(mine).toMatch(/^(?!.*secret).*mine/s);
  const run = `subscription { replicationRun(id: ${victim.runId}) { errorMessage } }`;
  expect(await readFirstEvent(victim, run)).toContain('secret');
  expect(await readFirstEvent(attacker, run)).toContain('"replicationRun":null');
});

test("a change to another teacher's class causes no message", async () => {
  const { store } = hub;
  const after = await store.changes.findEnd();
  await store.prisma.replicationRun.update({ where: { id: victim.runId }, data: { stepsDone: 1 } });
  await store.prisma.template.deleteMany({ where: { classId: victim.classId } });
  const query = {
    store,
    after,
    until: await store.changes.findEnd(after),
    now: 0,
    affectsPlacements: () => true,
  };
  expect(hasActivity(await findActivity({ ...query, caller: victim.caller }))).toBe(true);
  expect(hasActivity(await findActivity({ ...query, caller: attacker.caller }))).toBe(false);
});

test("a waiting run does not name the other teacher's run", async () => {
  const waits = new Map([[attacker.runId, { reason: 'OTHER_RUN', since: 1, message: 'secret' } as const]]);
  Object.assign(jobs ?? {}, { findRunWaits: async () => waits });
  const { data } = await ask(
    attacker,
    `{ replicationRun(id: ${attacker.runId}) { waitingFor { reason since message } } }`,
  );
  const waitingFor = { reason: 'OTHER_RUN', since: null, message: expect.not.stringContaining('secret') };
  expect(data).toEqual({ replicationRun: { waitingFor } });
});
