/**
 * Tests every access check of `guardServices` by itself, without the schema's role checks in front of it. Each
 * refused request differs from an accepted one in a single respect, and must not reach the service.
 */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { getAccessScope, type Caller } from '../../src/access/caller.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { guardServices, type Services } from '../../src/graphql/services.ts';
import { createScopedStore } from '../../src/store/scoped-store.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';
import { createStubServices } from '../server/access/stub-services.ts';
import { ManualClock } from '../support/manual-clock.ts';

type Method = {
  [Name in keyof Services]-?: `${Name}.${keyof NonNullable<Services[Name]> & string}`;
}[keyof Services];

/** Builds the arguments of each method from the value that its check examines. */
type Requests<Value> = readonly (readonly [Method, (value: Value) => unknown[]])[];

const clock = new ManualClock(Date.UTC(2026, 0, 1));
const operator: Caller = { name: 'me', role: 'OPERATOR', clusters: ['lab'], tokenId: 1 };
const teacher: Caller = { ...operator, role: 'TEACHER' };
const admin: Caller = { ...operator, role: 'ADMIN' };
const hubOperator: Caller = { ...operator, clusters: null };

/** Each class has a run with the same ID. */
const classes = { own: 1, colleague: 2, unowned: 3, far: 4 };
const runs = { replication: 5, removal: 6, far: 7 };
const newClass = { name: 'Linux', clusterId: 'lab', sourceVmid: 100 };
const registration = { classId: classes.own, vmid: 200, sourceVmid: 100 };

let opened: Awaited<ReturnType<typeof openTemporaryStore>>;
beforeAll(async () => {
  opened = await openTemporaryStore();
  const { prisma } = opened.store;
  const trust = JSON.stringify({ pools: ['gold'], vmidRanges: [{ first: 9000, last: 9099 }] });
  const cluster = { name: 'Cluster', host: '127.0.0.1' };
  await prisma.cluster.createMany({
    data: [
      { ...cluster, id: 'lab', trust },
      { ...cluster, id: 'far' },
    ],
  });
  const run = { clusterId: 'lab', trigger: 'MUTATION', status: 'FINISHED', kind: 'REPLICATION' } as const;
  for (const [id, clusterId, ownerId] of [
    [classes.own, 'lab', 'token:1'],
    [classes.colleague, 'lab', 'token:2'],
    [classes.unowned, 'lab', null],
    [classes.far, 'far', 'token:1'],
  ] as const) {
    await prisma.class.create({ data: { id, name: `Class ${id}`, clusterId, ownerId } });
    await prisma.replicationRun.create({
      data: { ...run, id, clusterId, classId: id, kind: 'CLASS_DELETE' },
    });
  }
  await prisma.replicationRun.createMany({
    data: [
      { ...run, id: runs.replication },
      { ...run, id: runs.removal, kind: 'REMOVAL' },
      { ...run, id: runs.far, clusterId: 'far' },
    ],
  });
  const template = { name: 'debian', clusterId: 'lab', node: 'pve1' };
  await prisma.template.createMany({
    data: [
      { ...template, vmid: 100 },
      { ...template, vmid: 101, classId: classes.colleague },
    ],
  });
});
afterAll(() => opened.remove());

function guard(caller: Caller, services: Services): Services {
  const store = createScopedStore(opened.store, getAccessScope(caller));
  return guardServices(services, { caller, store, clock });
}

/** Calls a guarded method whose service is a spy that returns `answer`. */
function call(caller: Caller, method: Method, args: unknown[], answer: unknown = []) {
  const [service = '', name = ''] = method.split('.');
  const spy = vi.fn<(...received: unknown[]) => Promise<unknown>>().mockResolvedValue(answer);
  const services = createStubServices();
  Reflect.set(Reflect.get(services, service), name, spy);
  const send = async (): Promise<unknown> => Reflect.get(guard(caller, services), service)[name](...args);
  return { spy, result: send() };
}

/** Returns the arguments that the service received. */
async function expectAccepted(caller: Caller, method: Method, args: unknown[]): Promise<unknown[]> {
  const { spy, result } = call(caller, method, args);
  await result;
  expect(spy).toHaveBeenCalledOnce();
  return spy.mock.calls[0] ?? [];
}

async function expectRefused(caller: Caller, method: Method, args: unknown[], code: string): Promise<void> {
  const { spy, result } = call(caller, method, args);
  const error: unknown = await result.catch((thrown: unknown) => thrown);
  expect(spy).not.toHaveBeenCalled();
  expect(error).toMatchObject(code === 'FORBIDDEN' ? { extensions: { code } } : { code });
}

const byOptionalCluster: Requests<string | undefined> = [
  ['replicator.scan', (clusterId) => [clusterId]],
  ['replicator.request', (clusterId) => [{ clusterId }]],
  ['replicator.plan', (clusterId) => [{ clusterId }]],
];

const byCluster: Requests<string> = [
  ...byOptionalCluster,
  ['replicator.readPolicies', (clusterId) => [['lab', clusterId]]],
  ['replicator.readSchedule', (clusterId) => [['lab', clusterId]]],
  ['replicator.adoptTemplate', (clusterId) => [{ clusterId }]],
  ['replicator.recoverTemplate', (clusterId) => [{ clusterId }]],
  ['replicator.discardTemplateEdits', (clusterId) => [{ clusterId }]],
  ['replicator.pause', (clusterId) => [clusterId]],
  ['replicator.resume', (clusterId) => [clusterId]],
  ['replicator.setPolicy', (clusterId) => [{ clusterId }]],
  ['replicator.resetPolicy', (clusterId) => [clusterId]],
  ['replicator.approveRemovals', (clusterId) => [{ clusterId }]],
  ['replicator.removeReplicas', (clusterId) => [{ clusterId }]],
  ['clones.list', (clusterId) => [clusterId, 9000]],
  ['doctor.diagnose', (clusterId) => [clusterId]],
  ['links.setPaused', (from) => [{ from, to: 'lab' }, true]],
  ['links.setPaused', (to) => [{ from: 'lab', to }, true]],
  ['links.plan', (from) => [{ from }]],
  ['links.plan', (to) => [{ to }]],
  ['classes.createClass', (clusterId) => [{ ...newClass, clusterId }]],
  ['classes.previewClass', (clusterId) => [{ ...newClass, clusterId }]],
  ['classes.registerClassTemplate', (clusterId) => [{ ...registration, clusterId }]],
];

const byClass: Requests<number> = [
  ['classes.updateClass', (classId) => [{ classId }]],
  ['classes.updateStudent', (classId) => [{ classId }]],
  ['classes.removeStudents', (classId) => [{ classId }]],
  ['classes.setPower', (classId) => [{ classId }]],
  ['classes.deployClass', (classId) => [{ classId }]],
  ['classes.publishClass', (classId) => [{ classId }]],
  ['classes.addStudents', (classId) => [{ classId }]],
  ['classes.resetStudents', (classId) => [{ classId }]],
  ['classes.deleteClass', (classId) => [{ classId }]],
  ['classes.attachMachine', (classId) => [{ classId }]],
  ['classes.registerClassTemplate', (classId) => [{ ...registration, classId }]],
  ['classes.registerClassTemplate', (classId) => [{ ...registration, classId, clusterId: 'lab' }]],
  ['classes.registerClassTemplate', (classId) => [{ ...registration, classId, dryRun: true }]],
];

const byRun: Method[] = ['jobs.cancel', 'jobs.retry'];
const byProblem: Method[] = ['problems.acknowledge', 'problems.unacknowledge'];
const testedSingly: Method[] = ['links.list', 'classes.forTeachers'];

/** These receive only the IDs of rows that were read within the caller's access scope. */
const forVisibleRows: Method[] = ['jobs.events', 'jobs.findRunWaits', 'classes.readStatus'];

/** These have no store of their own. A lookup passes them the caller's. */
const withCallersStore: Method[] = [
  'channels.explainUnavailable',
  'channels.findAwaitedVersions',
  'channels.findRevocationReason',
  'channels.findVersion',
  'channels.followAlias',
  'channels.loadFamilyLookup',
];

/** The schema offers these only to callers with access to all clusters, which permissions.store.scenario.test.ts checks. */
const forAllClusters: Method[] = [
  'builds.build',
  'builds.check',
  'builds.diagnose',
  'families.promote',
  'families.remove',
  'families.removeChannel',
  'families.revoke',
  'families.rollback',
  'families.save',
  'families.unrevoke',
  'listings.findDelays',
  'tokens.create',
  'tokens.revoke',
  'tokens.rotate',
  'webhooks.check',
  'webhooks.create',
  'webhooks.remove',
  'webhooks.test',
  'webhooks.update',
];

test('every method has a tested check, or a reason why it needs none', () => {
  // A service without a stub appears under its bare name.
  const offered = Object.entries(guard(operator, createStubServices())).flatMap(([name, service]) =>
    service ? Object.keys(service).map((method) => `${name}.${method}`) : name,
  );
  const tested = [
    ...[...byCluster, ...byClass].map(([method]) => method),
    ...byRun,
    ...byProblem,
    ...testedSingly,
  ];
  expect(new Set(offered)).toEqual(
    new Set([...tested, ...forVisibleRows, ...withCallersStore, ...forAllClusters]),
  );
});

test.each(byCluster)("%s accepts only the caller's clusters (case %#)", async (method, toArgs) => {
  for (const caller of [teacher, operator, admin]) {
    await expectAccepted(caller, method, toArgs('lab'));
    await expectRefused(caller, method, toArgs('far'), 'CLUSTER_NOT_FOUND');
  }
  await expectAccepted(hubOperator, method, toArgs('far'));
});

test.each(byOptionalCluster)(
  '%s covers all clusters only for a caller who has them',
  async (method, toArgs) => {
    const args = toArgs(undefined);
    expect(await expectAccepted(hubOperator, method, args)).toEqual(args);
    expect(await expectAccepted(operator, method, args)).toEqual(toArgs('lab'));
    for (const clusters of [[], ['lab', 'far']])
      await expectRefused({ ...operator, clusters }, method, args, 'CLUSTER_NOT_FOUND');
  },
);

test.each(byClass)('%s accepts only a class that the caller manages (case %#)', async (method, toArgs) => {
  for (const caller of [teacher, operator, admin]) {
    await expectAccepted(caller, method, toArgs(classes.own));
    await expectRefused(caller, method, toArgs(classes.far), 'CLASS_NOT_FOUND');
  }
  for (const args of [classes.colleague, classes.unowned].map(toArgs)) {
    await expectRefused(teacher, method, args, 'CLASS_NOT_FOUND');
    await expectRefused(operator, method, args, 'FORBIDDEN');
    await expectRefused(hubOperator, method, args, 'FORBIDDEN');
    await expectAccepted(admin, method, args);
  }
});

test.each(byRun)('%s accepts only a run that the caller manages', async (method) => {
  for (const id of [runs.replication, classes.own]) await expectAccepted(operator, method, [id]);
  for (const id of [runs.removal, classes.colleague]) {
    await expectRefused(teacher, method, [id], 'RUN_NOT_FOUND');
    await expectRefused(operator, method, [id], 'FORBIDDEN');
    await expectAccepted(admin, method, [id]);
  }
  await expectRefused(admin, method, [runs.far], 'RUN_NOT_FOUND');
});

test.each(byProblem)("%s accepts only the problems of the caller's clusters", async (method) => {
  // Neither cluster has been scanned.
  const problems = await listProblems(opened.store, clock);
  const keyIn = (id: string) => problems.find(({ clusterId }) => clusterId === id)?.key;
  await expectAccepted(operator, method, [keyIn('lab')]);
  await expectAccepted(hubOperator, method, [keyIn('far')]);
  await expectRefused(operator, method, [keyIn('far')], 'PROBLEM_NOT_FOUND');
});

test('a restore can check the cluster of the original', async () => {
  const [request] = await expectAccepted(admin, 'replicator.discardTemplateEdits', [{ clusterId: 'lab' }]);
  const authorize = (clusterId: string): unknown => Object(request).authorize(clusterId);
  expect(authorize('lab')).toBe('lab');
  expect(() => authorize('far')).toThrow(expect.objectContaining({ code: 'CLUSTER_NOT_FOUND' }));
  expect(() => authorize('far')).not.toThrow('far');
});

test("a diagnosis reads through the caller's store", async () => {
  const [, store] = await expectAccepted(operator, 'doctor.diagnose', ['lab']);
  expect(Object(store).scope).toEqual(getAccessScope(operator));
});

test('a link and its plan are visible only with access to both ends', async () => {
  const caller = { ...operator, clusters: ['lab', 'edge'] };
  const links = [
    { from: 'lab', to: 'edge' },
    { from: 'lab', to: 'far' },
    { from: 'far', to: 'lab' },
  ];
  const plans = links.map((plan) => ({ plan }));
  expect(await call(caller, 'links.list', [], links).result).toEqual([links[0]]);
  expect(await call(caller, 'links.plan', [{}], plans).result).toEqual([plans[0]]);
  expect(await call(hubOperator, 'links.list', [], links).result).toEqual(links);
});

test.each(['token:2', null])('only an administrator sets the owner of a class to %s', async (ownerId) => {
  const args = [{ classId: classes.own, ownerId }];
  for (const caller of [teacher, operator])
    await expectRefused(caller, 'classes.updateClass', args, 'FORBIDDEN');
  await expectAccepted(admin, 'classes.updateClass', args);
});

test("teachers get the class service with the teachers' limits, which is guarded too", async () => {
  const stub = createStubServices().classes ?? expect.unreachable();
  const limited = { ...stub, attachMachine: () => Promise.reject(new Error('limited')) };
  const services = { ...createStubServices(), classes: { ...stub, forTeachers: () => limited } };
  const input = { classId: classes.own, vmid: 300 };
  await expect(guard(operator, services).classes?.attachMachine(input)).rejects.toThrow('reached');
  for (const service of [
    guard(teacher, services).classes,
    guard(operator, services).classes?.forTeachers(),
  ]) {
    await expect(service?.attachMachine(input)).rejects.toThrow('limited');
    await expect(service?.attachMachine({ ...input, classId: classes.far })).rejects.toMatchObject({
      code: 'CLASS_NOT_FOUND',
    });
  }
});

describe.each(['createClass', 'previewClass'] as const)('classes.%s', (name) => {
  const method = `classes.${name}` as const;
  const withInput = (change: object) => [{ ...newClass, ...change }];

  test('refuses a cluster that does not exist', async () => {
    await expectRefused(hubOperator, method, withInput({ clusterId: 'unknown' }), 'CLUSTER_NOT_FOUND');
  });

  test('refuses another cluster even if the store does not hide it', async () => {
    const services = guardServices(createStubServices(), { caller: operator, store: opened.store, clock });
    await expect(services.classes?.[name]({ ...newClass, clusterId: 'far' })).rejects.toMatchObject({
      code: 'CLUSTER_NOT_FOUND',
    });
  });

  test.each([
    [{ vmids: { first: 20_000, last: 20_099 } }, 'FORBIDDEN'],
    [{ sourceVmid: 101 }, 'SOURCE_NOT_FOUND'],
  ])('refuses %j for a teacher', async (change, code) => {
    await expectRefused(teacher, method, withInput(change), code);
    await expectAccepted(operator, method, withInput(change));
  });

  test.each([{ pool: 'gold' }, { pool: ' gold ' }, { vmids: { first: 8950, last: 9000 } }])(
    'leaves the trusted location %j to administrators',
    async (change) => {
      for (const caller of [teacher, operator])
        await expectRefused(caller, method, withInput(change), 'FORBIDDEN');
      await expectAccepted(admin, method, withInput(change));
    },
  );
});

test('a registration is checked with the cluster ID that the service will use', async () => {
  await expectAccepted(operator, 'classes.registerClassTemplate', [{ ...registration, clusterId: ' lab ' }]);
});
