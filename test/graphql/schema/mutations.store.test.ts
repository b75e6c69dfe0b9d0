import { afterAll, beforeAll, expect, test } from 'vitest';
import { familyFacts } from '../../../src/app/optional-features.ts';
import { createClassService } from '../../../src/features/classes/service.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import type { Store } from '../../../src/store/store.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { FakeEngine } from '../fake-engine.ts';

/** Creates a class service without Proxmox clients, which only writes to the database. */
function createOfflineClasses(store: Store) {
  const logger = { info: () => undefined, warn: () => undefined };
  return createClassService({
    store,
    familyFacts,
    clients: new Map(),
    clock: systemClock,
    random: Math.random,
    logger,
  });
}

let hub: StartedHub;
beforeAll(async () => {
  const engine = new FakeEngine();
  hub = await startHub({
    createServices: (store) => ({ ...engine.services, classes: createOfflineClasses(store) }),
  });
  engine.store = hub.store;
});
afterAll(() => hub.close());

const replicate = `mutation ($input: ReplicateInput!) {
  replicate(input: $input) {
    runs { databaseId status clusterId }
    plans { clusterId lines { sourceVmid targetNode status method bytes } }
    userErrors { code field message }
  }
}`;

test('the `replicate` mutation returns the same run for a repeated idempotency key', async () => {
  const input = { clusterId: 'cluster1', vmids: [111], idempotencyKey: 'once' };
  const first = await hub.query(replicate, { input });
  expect(first.data).toMatchObject({
    replicate: { runs: [{ status: 'QUEUED', clusterId: 'cluster1' }], plans: null, userErrors: [] },
  });
  expect(await hub.query(replicate, { input })).toEqual(first);
});

test('`replicate` with dryRun returns the plan and does not start replication', async () => {
  const before = await hub.store.prisma.replicationRun.count();
  const { data } = await hub.query(replicate, { input: { dryRun: true } });
  const lines = [
    { sourceVmid: 111, targetNode: 'pve4', status: 'WAITING', method: 'SHARED_TARGET', bytes: 5_000_000_000 },
  ];
  expect(data).toEqual({
    replicate: { runs: [], plans: [{ clusterId: 'cluster1', lines }], userErrors: [] },
  });
  expect(await hub.store.prisma.replicationRun.count()).toBe(before);
});

test('mutations return a user error if the specified cluster or run does not exist', async () => {
  const unknown = await hub.query(replicate, { input: { clusterId: 'nowhere' } });
  expect(unknown.errors).toBeUndefined();
  expect(unknown.data).toMatchObject({
    replicate: { runs: [], userErrors: [{ code: 'CLUSTER_NOT_FOUND', field: ['input', 'clusterId'] }] },
  });
  const runId = Buffer.from('ReplicationRun:4711').toString('base64');
  const cancel =
    'mutation ($runId: ID!) { cancelReplicationRun(input: { id: $runId }) { run { id } userErrors { code field } } }';
  expect((await hub.query(cancel, { runId })).data).toEqual({
    cancelReplicationRun: { run: null, userErrors: [{ code: 'RUN_NOT_FOUND', field: ['input', 'id'] }] },
  });
});

test('the API replaces an internal error with a generic error that includes the request ID', async () => {
  const { errors } = await hub.query(
    'mutation { removeReplicas(input: { clusterId: "cluster1", vmids: [201] }) { userErrors { code } } }',
  );
  expect(errors?.[0]?.extensions).toEqual({
    code: 'INTERNAL_SERVER_ERROR',
    requestId: expect.stringMatching(/^[\da-f]{8}-\d+$/),
  });
  expect(JSON.stringify(errors)).not.toContain('confidential');
});

test('replication of a cluster can be paused and resumed through mutations', async () => {
  const pause = await hub.query(
    'mutation { pauseReplication(input: { clusterId: "cluster1" }) { cluster { paused } userErrors { code } } }',
  );
  expect(pause.data).toEqual({ pauseReplication: { cluster: { paused: true }, userErrors: [] } });
  const resume = await hub.query(
    'mutation { resumeReplication(input: { clusterId: "cluster1" }) { cluster { paused } userErrors { code } } }',
  );
  expect(resume.data).toEqual({ resumeReplication: { cluster: { paused: false }, userErrors: [] } });
});

const register = `mutation ($input: RegisterClassTemplateInput!) {
  registerClassTemplate(input: $input) {
    template { vmid name node isReplica isClassTemplate classId sourceVmid sourceNode clusterIp class { name } source { vmid } }
    userErrors { code field }
  }
}`;

test('registerClassTemplate registers the base template of a class and is idempotent', async () => {
  const input = { classId: 2, clusterId: 'cluster1', vmid: 500, sourceVmid: 112, node: 'pve2' };
  const template = {
    vmid: 500,
    name: 'Networks 201-basetemplate',
    node: 'pve2',
    isReplica: true,
    isClassTemplate: true,
    classId: 2,
    sourceVmid: 112,
    sourceNode: 'pve2',
    clusterIp: '10.220.15.249',
    class: { name: 'Networks 201' },
    source: { vmid: 112 },
  };
  const dry = await hub.query(register, { input: { ...input, dryRun: true } });
  expect(dry.data).toEqual({ registerClassTemplate: { template: null, userErrors: [] } });
  for (let repeat = 0; repeat < 2; repeat += 1) {
    expect(await hub.query(register, { input })).toEqual({
      data: { registerClassTemplate: { template, userErrors: [] } },
    });
  }
  const changes = await hub.query(
    '{ templateChanges(vmid: 500, kinds: [REGISTERED]) { totalCount nodes { name template { vmid } } } }',
  );
  expect(changes.data).toMatchObject({
    templateChanges: { totalCount: 1, nodes: [{ template: { vmid: 500 } }] },
  });
});

test('a dry run of registerClassTemplate returns what the real run registers, and records nothing', async () => {
  const document = `mutation ($dryRun: Boolean) {
    registerClassTemplate(
      input: { classId: 2, clusterId: "cluster1", vmid: 502, sourceVmid: 111, node: "pve2", dryRun: $dryRun }
    ) {
      registration { classId className clusterId vmid name node sourceVmid sourceName }
    }
  }`;
  const row = {
    classId: 2,
    clusterId: 'cluster1',
    vmid: 502,
    name: 'Networks 201-basetemplate',
    node: 'pve2',
    sourceVmid: 111,
  };
  const registration = { ...row, className: 'Networks 201', sourceName: 'ubuntu-22.04-template' };
  const expected = { data: { registerClassTemplate: { registration } } };
  const readRows = () => hub.store.prisma.template.findMany({ where: { vmid: 502 } });
  expect(await hub.query(document, { dryRun: true })).toEqual(expected);
  expect(await readRows()).toEqual([]);
  expect(await hub.query(document, { dryRun: false })).toEqual(expected);
  expect(await readRows()).toMatchObject([row]);
});

test.each([
  [{ classId: 99 }, 'CLASS_NOT_FOUND', 'classId'],
  [{ node: null }, 'GUEST_NOT_FOUND', 'vmid'],
  [{ clusterId: 'nowhere' }, 'CLUSTER_NOT_FOUND', 'clusterId'],
  [{ sourceVmid: 9999 }, 'SOURCE_NOT_FOUND', 'sourceVmid'],
  [{ sourceVmid: 501 }, 'INVALID_INPUT', 'sourceVmid'],
  [{ vmid: 7 }, 'INVALID_INPUT', 'vmid'],
])('registerClassTemplate returns a user error for the invalid input %o', async (wrong, code, field) => {
  const input = { classId: 2, clusterId: 'cluster1', vmid: 501, sourceVmid: 112, node: 'pve2', ...wrong };
  expect((await hub.query(register, { input })).data).toEqual({
    registerClassTemplate: { template: null, userErrors: [{ code, field: ['input', field] }] },
  });
});

test('the `replicate` mutation returns the OFFLINE user error in offline mode', async () => {
  const offline = await startHub();
  try {
    const { data } = await offline.query(replicate, { input: {} });
    expect(data).toMatchObject({ replicate: { runs: [], userErrors: [{ code: 'OFFLINE', field: null }] } });
  } finally {
    await offline.close();
  }
});

test('the audit log lists a dry run by default only if it was denied', async () => {
  const event = { at: new Date(), actor: 'previewer', action: 'replicate', dryRun: true };
  await hub.store.prisma.auditEvent.createMany({
    data: [
      { ...event, outcome: 'DONE' },
      { ...event, outcome: 'DENIED' },
    ],
  });
  const { data } = await hub.query('{ auditEvents(actor: "previewer") { nodes { outcome } } }');
  expect(data).toEqual({ auditEvents: { nodes: [{ outcome: 'DENIED' }] } });
});
