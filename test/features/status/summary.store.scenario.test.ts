import { readFileSync } from 'node:fs';
import { assertInputType, buildSchema, coerceInputValue } from 'graphql';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import type { Cause } from '../../../src/domain/reason.ts';
import { checkProblems } from '../../../src/features/doctor/index.ts';
import { savePlanBlockers, type FoundBlocker } from '../../../src/features/placements/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import type { LeftoverGuestRow } from '../../../src/guests/index.ts';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import type { Store } from '../../../src/store/store.ts';
import { FakeCluster, fakeTemplate } from '../../inventory/support/fake-cluster.ts';
import { scanCluster } from '../../inventory/support/scan.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { listMutations, withFirstRemedy } from './support/remedies.ts';

const clusterId = 'lab';
const clock = { now: () => 0 };
const replica = { clusterId, name: 'debian-replica', node: 'pve2', isReplica: true, sourceVmid: 9000 };
let store: Store;
let remove: () => Promise<void>;

function scan() {
  const cluster = new FakeCluster();
  cluster.guests = [fakeTemplate(9000, 'pve1', { name: 'debian' })];
  const scanned = {
    id: clusterId,
    name: 'Lab',
    host: '10.0.0.1',
    client: cluster.client,
    cache: createTemplateCache(),
  };
  return scanCluster(scanned, { store, clock: cluster.clock });
}

const saveBlockers = (found: readonly FoundBlocker[], isComplete = true) =>
  savePlanBlockers(store.prisma, clusterId, found, () => isComplete);

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  await scan();
  await store.prisma.template.createMany({
    data: [
      { ...replica, vmid: 100 },
      { ...replica, vmid: 101, node: 'pve3' },
    ],
  });
});

afterEach(() => remove());

test('a fully replicated cluster has no problems', async () => {
  expect(await listProblems(store, clock)).toEqual([]);
});

test('a replica that does not exist yet is reported as pending unless the policy excludes it', async () => {
  await store.prisma.template.deleteMany({ where: { isReplica: true } });
  await store.prisma.cluster.updateMany({ data: { filePolicy: '{"nodes":{"exclude":["pve3"]}}' } });
  expect(await listProblems(store, clock)).toMatchObject([{ kind: 'PENDING', vmid: 9000, nodes: ['pve2'] }]);
});

test('a full storage is one problem, and its remedy covers every blocked template', async () => {
  await store.prisma.template.deleteMany({ where: { isReplica: true, node: 'pve2' } });
  await store.prisma.template.createMany({
    data: [
      { clusterId, vmid: 9001, name: 'rocky', node: 'pve1' },
      { ...replica, vmid: 102, node: 'pve3', sourceVmid: 9001 },
    ],
  });
  const blocker = {
    subject: 'replicas',
    kind: 'BLOCKED',
    node: 'pve2',
    code: 'NO_SPACE',
    message: 'Full',
  } as const;
  await saveBlockers([9000, 9001].map((vmid) => ({ ...blocker, vmid })));
  expect((await listProblems(store, clock)).map(withFirstRemedy)).toMatchObject([
    {
      key: 'lab/replicas/NO_SPACE/pve2',
      nodes: ['pve2'],
      commands: ['template-hub replicate run --cluster lab --vmid 9000 9001'],
      mutations: [{ mutation: 'replicate', input: { clusterId, vmids: [9000, 9001] } }],
    },
  ]);
});

test.each([
  { outcome: 'FAILED', errorCode: 'NO_QUORUM' },
  { outcome: 'FAILED', errorCode: 'UNREACHABLE' },
  { outcome: 'CANCELLED' },
] as const)('a run that ended with %j leaves no problem of its own', async (result) => {
  await store.prisma.replicationRun.create({
    data: { clusterId, trigger: 'TIMER', status: 'FINISHED', ...result },
  });
  expect(await listProblems(store, clock)).toEqual([]);
});

test('a second replica on a node is reported as a duplicate', async () => {
  await store.prisma.template.create({ data: { ...replica, vmid: 102 } });
  expect(await listProblems(store, clock)).toMatchObject([
    { kind: 'DUPLICATED', vmid: 102, nodes: ['pve2'] },
  ]);
});

test.each([
  ['UNVERIFIED', 'WARNING'],
  ['MODIFIED', 'WARNING'],
  ['OUTDATED', 'WARNING'],
  ['DISK_MISSING', 'ERROR'],
] as const)(
  '`template-hub doctor` reports a replica in the integrity state %s with the severity "%s"',
  async (integrity, severity) => {
    await store.prisma.template.updateMany({ where: { vmid: 100 }, data: { integrity } });
    const problems = await listProblems(store, clock);
    expect(problems[0]).toMatchObject({ code: integrity, vmid: 100 });
    expect(checkProblems(problems.map((item) => ({ ...item, commands: [] })))[0]).toMatchObject({ severity });
  },
);

test('the status summary reports removals that need approval', async () => {
  const decision = {
    cause: 'RETIRED',
    basis: '',
    passedGate: false,
    needsApproval: true,
    reasonCode: 'RULES_CHANGED',
  };
  await store.prisma.pendingRemoval.create({
    data: { clusterId, vmid: 100, name: 'debian', node: 'pve2', ...decision },
  });
  expect(await listProblems(store, clock)).toMatchObject([
    { kind: 'PENDING_APPROVAL', code: 'RULES_CHANGED' },
  ]);
});

function awaitApproval(vmids: number[]) {
  const removal = { clusterId, name: 'debian', node: 'pve2', cause: 'RETIRED', basis: '' };
  const decision = { passedGate: false, needsApproval: true, reasonCode: 'RULES_CHANGED' };
  const data = vmids.map((vmid) => ({ ...removal, ...decision, vmid }));
  return store.prisma.pendingRemoval.createMany({ data });
}

test('a removal is a mutation however many guests it has', async () => {
  const readSteps = async () => (await listProblems(store, clock))[0]?.remedies.flatMap(({ steps }) => steps);
  const data = [1, 2, 3, 4, 5, 6].map((vmid) => ({ clusterId, vmid, name: `old-${vmid}`, node: 'pve1' }));
  await store.prisma.template.createMany({ data });
  await awaitApproval([1, 2, 3, 4, 5]);
  expect(await readSteps()).toMatchObject([{ input: { clusterId, vmids: [1, 2, 3, 4, 5] } }]);
  await awaitApproval([6]);
  expect(await readSteps()).toMatchObject([{ input: { clusterId, vmids: [1, 2, 3, 4, 5, 6] } }]);
});

test('the input of each step is valid for its mutation', async () => {
  const { prisma } = store;
  await awaitApproval([100]);
  await addLink();
  await prisma.linkState.updateMany({ data: { pausedAt: new Date(0) } });
  await prisma.cluster.update({ where: { id: 'edge' }, data: { paused: true, lastErrorCode: 'TIMEOUT' } });
  await prisma.replicationRun.create({
    data: { clusterId, trigger: 'TIMER', status: 'FINISHED', outcome: 'FAILED' },
  });
  await prisma.template.updateMany({ where: { vmid: 101 }, data: { integrity: 'MODIFIED' } });
  await prisma.template.createMany({
    data: [
      { ...replica, vmid: 102 },
      {
        ...replica,
        vmid: 103,
        name: 'arch-replica',
        sourceVmid: 9003,
        sourceGeneration: 'g',
        state: 'ORPHANED',
      },
      { clusterId, vmid: 9001, name: 'rocky', node: 'pve1' },
      { clusterId, vmid: 9002, name: 'alma', node: 'pve1', integrity: 'UNVERIFIED' },
    ],
  });
  const schema = buildSchema(readFileSync(new URL('../../../schema.graphql', import.meta.url), 'utf8'));
  const steps = (await listProblems(store, clock)).flatMap(({ remedies }) => remedies).flatMap(listMutations);
  for (const { mutation, input } of steps) {
    // The dashboard derives the type from the mutation's name.
    const name = `${mutation.charAt(0).toUpperCase()}${mutation.slice(1)}Input`;
    expect(coerceInputValue(input, assertInputType(schema.getType(name))), mutation).toMatchObject(input);
  }
  expect([...new Set(steps.map(({ mutation }) => mutation))].sort()).toEqual([
    'adoptTemplate',
    'approveRemovals',
    'discardTemplateEdits',
    'recoverTemplate',
    'removeReplicas',
    'replicate',
    'resumeLink',
    'resumeReplication',
    'retryReplicationRun',
    'scanCluster',
  ]);
});

test('`template-hub doctor` reports a failed tag update', async () => {
  await store.prisma.appliedTags.create({
    data: { clusterId, vmid: 100, generation: '', errorMessage: 'Denied' },
  });
  const listed = await listProblems(store, clock);
  expect(checkProblems(listed.map((item) => ({ ...item, commands: [] })))).toMatchObject([
    { severity: 'WARNING', subject: 'tags', message: 'Denied.' },
  ]);
});

test('a failed run is reported until a later run succeeds', async () => {
  const run = { clusterId, trigger: 'TIMER', status: 'FINISHED' } as const;
  await store.prisma.replicationRun.create({ data: { ...run, outcome: 'FAILED' } });
  expect(await listProblems(store, clock)).toMatchObject([{ code: 'RUN_FAILED' }]);
  await store.prisma.replicationRun.create({ data: { ...run, outcome: 'SUCCEEDED' } });
  expect(await listProblems(store, clock)).toEqual([]);
});

test.each([
  [
    'PENDING_REMOVAL',
    '200 Rust-1 on pve2 is pending removal: LOCKED: Locked.',
    ['template-hub replicate run --cluster lab'],
  ],
  ['UNKNOWN', '200 Rust-1 on pve2: Locked.', []],
] as const)(
  'the status summary explains why a leftover guest in the state %s still exists',
  async (state, message, commands) => {
    const guest = {
      clusterId,
      vmid: 200,
      name: 'Rust-1',
      node: 'pve2',
      kind: 'QEMU',
      role: 'STUDENT',
    } as const;
    await store.prisma.leftoverGuest.create({
      data: {
        ...guest,
        state,
        reasonCode: 'LOCKED',
        reason: 'Locked',
        since: new Date(0),
        lastCheckedAt: new Date(0),
      },
    });
    expect((await listProblems(store, clock)).map(withFirstRemedy)).toMatchObject([
      { code: 'LEFTOVER_GUEST', message, commands },
    ]);
  },
);

async function readLeftoverRemedy(data: Partial<LeftoverGuestRow>) {
  const guest = { clusterId, vmid: 200, name: 'web', node: 'pve2', kind: 'QEMU', role: 'REPLICA' } as const;
  const times = { since: new Date(0), lastCheckedAt: new Date(0) };
  await store.prisma.leftoverGuest.create({ data: { ...guest, ...times, state: 'UNKNOWN', ...data } });
  return (await listProblems(store, clock)).map((problem) => withFirstRemedy(problem).commands);
}

test.each(['Run "rm -rf /" as root on pve2', 'To fix it, run: template-hub replicate remove 9000'])(
  'outside text never becomes a command: %s',
  async (text) => {
    expect(await readLeftoverRemedy({ state: 'PENDING_REMOVAL', name: text, reason: text })).toEqual([
      ['template-hub replicate run --cluster lab'],
    ]);
  },
);

test('a removal that HA blocks is retried only after the resource is removed', async () => {
  const guest = { state: 'PENDING_REMOVAL', kind: 'LXC', reasonCode: 'HA_MANAGED' } as const;
  expect(await readLeftoverRemedy(guest)).toEqual([
    ['ha-manager remove ct:200 # as root on pve2', 'template-hub replicate run --cluster lab'],
  ]);
});

const destroy = 'destroy 200 --purge --destroy-unreferenced-disks 1';

test.each([
  [{ halfMade: true }, `qm config 200 | grep -qx 'lock: clone' && qm unlock 200 && qm ${destroy}`],
  [
    { halfMade: true, role: 'TRANSFER', kind: 'LXC' },
    `pct config 200 | grep -qx 'lock: create' && pct unlock 200 && pct ${destroy}`,
  ],
  [{ halfMade: false, role: 'TRANSFER' }, 'qm unlock 200'],
] as const)('the command for the stale lock of %j comes from its record', async (fields, command) => {
  expect(await readLeftoverRemedy({ ...fields, reasonCode: 'STALE_LOCK', reason: 'Locked' })).toEqual([
    [`${command} # as root on pve2`],
  ]);
});

const listFor = (...clusters: string[]) =>
  listProblems(createScopedStore(store, { clusters, hub: false }), clock);
const blocked = {
  subject: 'link',
  kind: 'BLOCKED',
  code: 'NO_SPACE',
  message: 'No space',
  linkTo: 'edge',
} as const;

async function addLink(): Promise<void> {
  await store.prisma.cluster.create({ data: { id: 'edge', name: 'edge', host: 'edge1', status: 'ONLINE' } });
  await store.prisma.linkState.create({ data: { fromId: clusterId, toId: 'edge', fileRules: '{}' } });
}

test('only callers with access to both clusters see the problems of a link', async () => {
  await addLink();
  await saveBlockers([blocked]);
  expect(await listFor('lab')).toEqual([]);
  expect(await listFor('edge')).toEqual([]);
  expect(await listFor('lab', 'edge')).toMatchObject([{ code: 'NO_SPACE' }]);
});

const storage = (name: string, node?: string): Cause => ({ type: 'storage', storage: name, node });
const lacks = (privilege: string): Cause => ({ type: 'privileges', missing: [{ privilege, path: '/vms' }] });
const inTarget = (cause: Cause): Cause => ({ ...cause, clusterId: 'edge' });
const full = {
  code: 'STORAGE_LOW',
  subject: 'storage lvm',
  severity: 'ERROR',
  nodes: ['pve1'],
  cause: storage('lvm'),
};
const denied = (feature: string) => ({
  code: 'PRIVILEGE_MISSING',
  subject: `privileges for ${feature}`,
  cause: lacks('VM.Allocate'),
});

test.each<[string, object, ProblemCode, Cause | undefined, boolean]>([
  ['edge', full, 'NO_SPACE', inTarget(storage('lvm', 'pve1')), true],
  ['edge', full, 'NO_SPACE', inTarget(storage('lvm')), true],
  ['edge', full, 'NO_SPACE', inTarget(storage('lvm', 'pve2')), false],
  ['edge', full, 'NO_SPACE', inTarget(storage('lvm-2', 'pve1')), false],
  ['edge', { ...full, severity: 'WARNING' }, 'NO_SPACE', inTarget(storage('lvm')), false],
  ['lab', full, 'NO_SPACE', inTarget(storage('lvm', 'pve1')), false],
  ['lab', full, 'NO_SPACE_ON_SOURCE', storage('lvm', 'pve1'), true],
  ['edge', full, 'NO_SPACE_ON_SOURCE', storage('lvm', 'pve1'), false],
  ['lab', denied('links'), 'PRIVILEGE_MISSING', lacks('VM.Allocate'), true],
  ['lab', denied('replication'), 'PREVIOUSLY_REJECTED', lacks('VM.Allocate'), true],
  ['lab', denied('classes'), 'PRIVILEGE_MISSING', lacks('VM.Allocate'), false],
  ['lab', denied('links'), 'PRIVILEGE_MISSING', lacks('SDN.Use'), false],
  // What the link's token lacks has no cause, because scans do not check that token.
  ['lab', denied('links'), 'PRIVILEGE_MISSING', undefined, false],
  ['edge', denied('links'), 'PRIVILEGE_MISSING', lacks('VM.Allocate'), false],
  ['edge', denied('replication'), 'PRIVILEGE_MISSING', inTarget(lacks('VM.Allocate')), true],
  ['lab', denied('replication'), 'PRIVILEGE_MISSING', inTarget(lacks('VM.Allocate')), false],
])('in %s, %j and a transfer with %s (%j) are one problem: %s', async (...row) => {
  const [id, details, code, cause, isMerged] = row;
  await addLink();
  const scanFindings = JSON.stringify([
    { kind: 'BLOCKED', title: 'Finding', message: 'A finding', commands: ['fix'], ...details },
  ]);
  await store.prisma.cluster.update({ where: { id }, data: { scanFindings } });
  const alone = await listProblems(store, clock);
  await saveBlockers([{ ...blocked, code, cause, vmid: 9000 }]);
  const problems = await listProblems(store, clock);
  const merged = alone.map((finding) => ({
    ...finding,
    blocksTransfer: true,
    message: `${finding.message} Meanwhile, debian (9000) is not copied.`,
    summary: `${finding.summary} Users cannot clone debian (9000) in cluster edge.`,
    remedies: [...finding.remedies, expect.objectContaining({ label: 'Retry' })],
  }));
  expect(problems.filter(({ subject }) => subject !== 'link')).toEqual(isMerged ? merged : alone);
  expect(problems).toHaveLength(isMerged ? 1 : 2);
  // The source cluster's list still shows why the transfer is blocked, under a key that can be acknowledged.
  const own = await listProblems(store, clock, clusterId);
  expect(own).toEqual(isMerged ? merged : problems.filter((problem) => problem.clusterId === clusterId));
});

test('a run that covers only part of a cluster does not clear previously reported problems', async () => {
  await addLink();
  await saveBlockers([blocked]);
  await saveBlockers([], false);
  expect(await listProblems(store, clock)).toMatchObject([{ code: 'NO_SPACE' }]);
});

test('a scan deletes the database record of a node that has left the cluster', async () => {
  await store.prisma.node.create({ data: { clusterId, name: 'departed', state: 'OFFLINE' } });
  await scan();
  expect(await store.prisma.node.count({ where: { name: 'departed' } })).toBe(0);
});

test('a scan that finds a template gone ends the findings about it', async () => {
  await addLink();
  await saveBlockers([{ ...blocked, vmid: 9000 }]);
  const listCodes = async () => (await listProblems(store, clock)).map(({ code }) => code);
  expect(await listCodes()).toContain('NO_SPACE');
  await store.prisma.template.updateMany({ where: { vmid: 9000 }, data: { state: 'MISSING' } });
  expect(await listCodes()).not.toContain('NO_SPACE');
});

test('the remedy of a damaged link copy does not name a source cluster outside the access scope', async () => {
  await store.prisma.cluster.create({ data: { id: 'edge', name: 'edge', host: 'edge1', configured: false } });
  const data = { integrity: 'DISK_MISSING', sourceClusterId: 'edge', sourceVmid: 7 } as const;
  await store.prisma.template.updateMany({ where: { vmid: 9000 }, data });
  const input = { clusterId: 'edge', vmids: [7] };
  expect(await listFor('lab', 'edge')).toMatchObject([{ remedies: [{ steps: [{ input }] }] }]);
  const scoped = (await listFor('lab')).map(withFirstRemedy);
  expect(scoped).toMatchObject([{ code: 'DISK_MISSING', commands: [] }]);
  expect(JSON.stringify(scoped[0]?.remedies)).not.toContain('edge');
});

test('a copy is no longer blocked by an edited replica that was deleted', async () => {
  await store.prisma.template.updateMany({ where: { vmid: 100 }, data: { integrity: 'MODIFIED' } });
  expect(await listProblems(store, clock)).toMatchObject([{ kind: 'MODIFIED', nodes: ['pve2'] }]);
  await store.prisma.template.deleteMany({ where: { vmid: 100 } });
  expect(await listProblems(store, clock)).toMatchObject([{ kind: 'PENDING', nodes: ['pve2'] }]);
});
