/** Tests that lookups, placements, counts and problems agree on whether a node can clone. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Integrity, TemplateState } from '../../../prisma/types.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { createFamilyService, type FamilyService } from '../../../src/features/families/service.ts';
import { findTemplatesByName } from '../../../src/features/lookups/find-by-name.ts';
import { lookUpTemplate } from '../../../src/features/lookups/lookup.ts';
import { countPlacements, readEvaluation, savePlanBlockers } from '../../../src/features/placements/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { listMutations, withFirstRemedy } from './support/remedies.ts';

const clusterId = 'lab';
const clock = new ManualClock(Date.parse('2026-01-01T00:00:00Z'));
const stable = { family: 'deb', channel: 'stable', actor: 'anna' };
const replica = { isReplica: true, generation: 'first', sourceGeneration: 'first' };
let store: Store;
let service: FamilyService;
let remove: () => Promise<void>;

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  service = createFamilyService({ store, clock });
  const nodes = { create: ['pve1', 'pve2'].map((name) => ({ name, state: 'ONLINE' as const })) };
  await store.prisma.cluster.create({
    data: { id: clusterId, name: 'Lab', host: 'lab', status: 'ONLINE', nodes },
  });
  await store.prisma.template.createMany({
    data: [100, 200].flatMap((vmid) => {
      const build = { clusterId, clusterIp: 'lab', buildId: `build-${vmid}`, generation: 'first' };
      return [
        { ...build, vmid, name: `deb-${vmid}`, node: 'pve1' },
        { ...build, vmid: vmid + 1, name: 'copy', node: 'pve2', sourceVmid: vmid, ...replica },
      ];
    }),
  });
  const version = { pattern: 'deb-(?<version>.+)' };
  await service.save({ family: { name: 'deb', originals: { names: ['deb-*'] }, version } });
  for (const name of ['100', '200']) await service.promote({ ...stable, version: name });
});

afterEach(() => remove());

const change = (vmid: number, data: Parameters<Store['prisma']['template']['updateMany']>[0]['data']) =>
  store.prisma.template.updateMany({ where: { vmid }, data });
const retire = (name: string) =>
  store.prisma.familyVersion.updateMany({ where: { name }, data: { retiredAt: new Date(0) } });
const resolves = async (node: string) =>
  (
    await lookUpTemplate(
      { store, channels: familyChannels, now: clock.now() },
      { name: 'deb', channel: 'stable', node },
    )
  ).instance !== null;
const listErrors = async () =>
  (await listProblems(store, clock)).filter(({ severity }) => severity === 'ERROR').map(withFirstRemedy);
const readClusters = async () => (await readEvaluation({ store, clock })).clusters;
const setPolicy = (policy: object) =>
  store.prisma.cluster.updateMany({ data: { filePolicy: JSON.stringify(policy) } });
const countCoverage = async () => {
  const counts = (await readClusters()).flatMap(countPlacements);
  return (['cloneable', 'required'] as const).map((key) =>
    counts.reduce((sum, count) => sum + count[key], 0),
  );
};

test('every view agrees with the lookup for each state and integrity of a replica', async () => {
  for (const state of Object.values(TemplateState))
    for (const integrity of Object.values(Integrity)) {
      await change(201, { state, integrity });
      const byName = await findTemplatesByName({ store, now: 0 }, { name: 'deb-200' });
      const placements = (await readClusters())[0]?.originals.find(({ vmid }) => vmid === 200)?.placements;
      const views = [
        await resolves('pve2'),
        byName.some(({ node }) => node === 'pve2'),
        placements?.[1]?.cloneable,
        (await countCoverage())[0] === 4,
        (await listErrors()).length === 0,
      ];
      const expected = state === 'PRESENT' && integrity === 'VERIFIED';
      expect({ state, integrity, views }).toEqual({ state, integrity, views: views.map(() => expected) });
    }
});

test('an edited replica of a channel is one error, which offers to restore it', async () => {
  await change(201, { integrity: 'MODIFIED' });
  const step = { mutation: 'discardTemplateEdits', input: { clusterId, vmid: 201 } };
  expect(await listErrors()).toMatchObject([{ code: 'MODIFIED', nodes: ['pve2'], mutations: [step] }]);
  expect(await countCoverage()).toEqual([3, 4]);
});

test.each([
  ['MODIFIED', 'its version is revoked', { isReplica: true }],
  ['OUTDATED', 'its version is revoked', { isReplica: true }],
  ['OUTDATED', 'its node is excluded', { isReplica: true }],
  ['OUTDATED', 'its version is revoked', { isReplica: false, sourceClusterId: 'edge', sourceVmid: 9000 }],
] as const)('a %s copy has no command if %s (%j)', async (integrity, cause, lineage) => {
  const vmid = lineage.isReplica ? 201 : 200;
  await store.prisma.cluster.create({ data: { id: 'edge', name: 'Edge', host: 'edge' } });
  await change(vmid, { integrity, ...lineage });
  const listCommands = async () =>
    (await listProblems(store, clock))
      .map(withFirstRemedy)
      .flatMap(({ code, commands }) => (code === integrity ? [commands] : []));
  expect(await listCommands()).toEqual([[expect.any(String)]]);
  if (cause === 'its node is excluded') await setPolicy({ nodes: { exclude: ['pve2'] } });
  else await service.revoke({ ...stable, version: '200', reason: 'broken' });
  expect(await listCommands()).toEqual([[]]);
});

test('a copy in progress is not an error', async () => {
  await change(201, { state: 'MISSING' });
  const { id: runId } = await store.prisma.replicationRun.create({ data: { clusterId, trigger: 'TIMER' } });
  await store.prisma.replicationStep.create({
    data: {
      runId,
      clusterId,
      sourceVmid: 200,
      targetNode: 'pve2',
      method: 'FULL_CLONE',
      name: 'copy',
      token: 't',
    },
  });
  expect(await listErrors()).toEqual([]);
});

test.each([
  [{ state: 'MISSING' }, []],
  [{ integrity: 'DISK_MISSING' }, ['CHANNEL_GONE']],
  [{ integrity: 'MODIFIED' }, []],
] as const)('while latest waits for its first version, a replica %j causes %j', async (facts, errors) => {
  await store.prisma.channelMove.deleteMany();
  await store.prisma.familyChannel.deleteMany({ where: { name: 'stable' } });
  await store.prisma.familyChannel.updateMany({ data: { versionId: null } });
  await change(101, { state: 'MISSING' });
  await change(201, facts);
  await reconcileFamilies({ store, clock });
  const ofFamily = (await listErrors()).filter(({ subject }) => subject === 'family deb');
  expect(ofFamily.map(({ code }) => code)).toEqual(errors);
});

test('a revoked channel is an error until it is rolled back', async () => {
  await service.revoke({ ...stable, version: '200', reason: 'broken' });
  const step = { mutation: 'rollbackChannel', input: { family: 'deb', channel: 'stable' } };
  expect(await listErrors()).toMatchObject([
    { code: 'CHANNEL_REVOKED', nodes: ['pve1', 'pve2'], mutations: [step] },
  ]);
  expect(await countCoverage()).toEqual([2, 2]);
  await service.rollback(stable);
  expect(await listErrors()).toEqual([]);
});

test.each([
  [[], [{ code: 'REPLICA_MISSING', nodes: ['pve2'] }]],
  [['pve2'], []],
])(
  'with the nodes %j excluded, a rollback to a retired version without its replica reports %j',
  async (exclude, errors) => {
    await setPolicy({ nodes: { exclude } });
    await change(101, { state: 'MISSING' });
    await retire('100');
    expect(await summarizeProblems()).toEqual([]);
    await service.rollback(stable);
    expect(await resolves('pve2')).toBe(false);
    expect(await listErrors()).toMatchObject(errors);
  },
);

test('a missing copy is no error while it only waits for a queued run', async () => {
  await change(101, { state: 'MISSING' });
  await retire('100');
  await service.rollback(stable);
  const { id: clusterId } = await store.prisma.cluster.findFirstOrThrow();
  await store.prisma.replicationRun.create({
    data: { clusterId, trigger: 'TIMER', request: '{}', createdAt: new Date(clock.now()) },
  });
  expect(await listErrors()).toEqual([]);
  await store.prisma.cluster.updateMany({ data: { paused: true } });
  expect(await listErrors()).toMatchObject([{ code: 'REPLICA_MISSING' }]);
});

test('a template does not inherit the exclusion of a retired version that had its VMID', async () => {
  await change(101, { state: 'MISSING' });
  await retire('100');
  expect(await summarizeProblems()).toEqual([]);
  await change(100, { name: 'tools', versionId: null, buildId: 'tools' });
  expect(await listProblems(store, clock)).toMatchObject([{ code: 'REPLICA_MISSING', vmid: 100 }]);
});

test('a channel whose original was rebuilt is an error on the nodes without a replica', async () => {
  await change(200, { buildId: 'rebuilt' });
  await change(201, { state: 'OUTDATED' });
  await reconcileFamilies({ store, clock });
  expect([await resolves('pve1'), await resolves('pve2')]).toEqual([false, true]);
  expect(await listErrors()).toMatchObject([{ code: 'CHANNEL_GONE', nodes: ['pve1'] }]);
});

test('the error names an original that has other content now, and offers to accept that content', async () => {
  await change(200, { buildId: 'moved' });
  await change(201, { state: 'OUTDATED' });
  await reconcileFamilies({ store, clock });
  const error = (await listProblems(store, clock)).find(({ code }) => code === 'CHANNEL_GONE');
  expect(error?.message).toContain('deb-200 (200 in lab)');
  expect(error?.message).not.toContain('deleted');
  // Nothing proves that the content is still good, so the forced promotion does not come first.
  expect(error?.remedies).toMatchObject([
    { steps: [{ mutation: 'rollbackChannel' }] },
    { steps: [{ args: ['family', 'promote', 'deb', '200', 'stable', '--force'] }] },
  ]);
  await service.promote({ ...stable, version: '200', force: true });
  expect(await resolves('pve1')).toBe(true);
});

test.each([
  ['another version', { name: 'deb-300' }, 'OUTDATED'],
  ['an unrelated template', { name: 'tools' }, 'ORPHANED'],
] as const)('no promotion is offered if %s has the VMID of the original', async (_title, other, state) => {
  await change(200, { ...other, buildId: 'other' });
  await change(201, { state });
  await reconcileFamilies({ store, clock });
  const errors = (await listProblems(store, clock)).filter(
    ({ code, message }) => code === 'CHANNEL_GONE' && message.includes('deb@stable'),
  );
  expect(errors).toMatchObject([{ remedies: [{ steps: [{ mutation: 'rollbackChannel' }] }] }]);
});

test('a channel whose original exists only in another cluster is an error where its replicas remain', async () => {
  await store.prisma.cluster.create({ data: { id: 'edge', name: 'Edge', host: 'edge', status: 'ONLINE' } });
  await change(200, { clusterId: 'edge' });
  await change(201, { state: 'ORPHANED', versionId: null });
  const errors = (await listErrors()).filter(({ code }) => code === 'CHANNEL_GONE');
  const error = { clusterId, nodes: ['pve1', 'pve2'] };
  expect(errors).toMatchObject([error, error]);
});

test.each([
  { vmid: 100, name: 'other', mutations: ['recoverTemplate', 'removeReplicas'] },
  { vmid: 100, name: 'deb-100', mutations: ['recoverTemplate', 'removeReplicas'] },
  { vmid: 200, name: 'deb-200', mutations: ['adoptTemplate', 'removeReplicas'] },
])(
  'adoption comes first for lost original $vmid beside $name only if a channel needs the build',
  async ({ vmid, name, mutations }) => {
    await change(vmid, { state: 'MISSING' });
    await change(vmid + 1, { state: 'ORPHANED', name: `deb-${vmid}-replica` });
    await reconcileFamilies({ store, clock });
    await store.prisma.template.create({
      data: { clusterId, clusterIp: 'lab', vmid: 300, name, node: 'pve1', buildId: 'restored' },
    });
    const lost = (await listProblems(store, clock)).filter(({ code }) => code === 'ORIGINAL_MISSING');
    const answers = lost.flatMap(({ remedies }) => remedies.flatMap(listMutations));
    expect(answers.map(({ mutation }) => mutation)).toEqual(mutations);
  },
);

test('the remedy for the remaining replicas of a revoked build is removal, not adoption', async () => {
  await service.revoke({ ...stable, version: '100', reason: 'broken' });
  await change(100, { state: 'MISSING' });
  await change(101, { state: 'ORPHANED' });
  const lost = (await listProblems(store, clock)).filter(({ code }) => code === 'ORIGINAL_MISSING');
  expect(lost).toMatchObject([
    {
      remedies: [
        { steps: [] },
        { deletesLastCopies: true, steps: [{ mutation: 'removeReplicas', input: { vmids: [101] } }] },
      ],
    },
  ]);
});

test.each([{ sourceGeneration: null }, { hasLostMarker: true }])(
  'an orphan with %j must be deleted in Proxmox',
  async (unmarked) => {
    await change(100, { state: 'MISSING' });
    await change(101, { state: 'ORPHANED', configDigest: 'a'.repeat(40), ...unmarked });
    const lost = (await listProblems(store, clock)).find(({ code }) => code === 'ORIGINAL_MISSING');
    expect(lost?.remedies).toMatchObject([
      { steps: [{ mutation: 'adoptTemplate' }] },
      { deletesLastCopies: true, steps: [{ kind: 'DESTROY', guest: { vmid: 101, node: 'pve2' } }] },
    ]);
  },
);

test('channels without any template left are errors', async () => {
  await store.prisma.template.updateMany({ data: { state: 'MISSING' } });
  await reconcileFamilies({ store, clock });
  const problems = await listErrors();
  expect(problems.map(({ code, mutations }) => [code, mutations])).toEqual([
    ['CHANNEL_GONE', []],
    ['CHANNEL_GONE', []],
  ]);
});

test('a template on the shared storage of an offline node is an error on the other nodes', async () => {
  await change(200, { onSharedStorage: true, storageNames: 'nas', cloneStorageNames: 'nas' });
  await change(201, { state: 'MISSING' });
  await setPolicy({ sharedStorage: 'skip' });
  const nas = {
    clusterId,
    name: 'nas',
    type: 'nfs',
    content: 'images',
    shared: true,
    active: true,
    enabled: true,
  };
  await store.prisma.storage.createMany({ data: ['pve1', 'pve2'].map((node) => ({ ...nas, node })) });
  expect([await resolves('pve2'), await listErrors()]).toEqual([true, []]);
  await store.prisma.node.updateMany({ where: { name: 'pve1' }, data: { state: 'OFFLINE' } });
  expect(await resolves('pve2')).toBe(false);
  const error = { code: 'CHANNEL_UNAVAILABLE', nodes: ['pve2'] };
  expect(await listErrors()).toMatchObject([error, error]);
});

/** Saves the aliases, and gives the templates the names that the name reconciler would set. */
async function saveAliases(aliases: Record<string, string>) {
  const version = { pattern: 'deb-(?<version>.+)' };
  await service.save({ family: { name: 'deb', originals: { names: ['deb-*'] }, version, aliases } });
  for (const [id, { assigned }] of (await readClusters()).flatMap(({ names }) => [...names]))
    await store.prisma.template.update({ where: { id }, data: { assignedName: assigned } });
}
const addReplica = (
  vmid: number,
  node: string,
  facts: { state?: TemplateState; integrity?: Integrity } = {},
) =>
  store.prisma.template.create({
    data: { clusterId, sourceVmid: 200, name: 'copy', vmid, node, ...replica, ...facts },
  });
const summarizeProblems = async () =>
  (await listProblems(store, clock)).map(
    ({ severity, code, vmid, nodes }) => `${severity} ${code} ${vmid} ${nodes.join()}`,
  );

const nameBlocked = 'ERROR ALIAS_MISSING null pve1';
const namePending = 'INFO ALIAS_MISSING null pve1';

test.each([
  [{}, 'NO_SPACE', []],
  [{ state: 'MISSING' }, 'NO_SPACE', [nameBlocked, 'WARNING NO_SPACE 200 pve1']],
  [{ state: 'MISSING' }, 'NODE_IN_MAINTENANCE', ['WARNING NODE_IN_MAINTENANCE 200 pve1', namePending]],
  [{ state: 'OUTDATED' }, null, ['WARNING REPLICA_OUTDATED 200 pve1', namePending]],
  [{ integrity: 'OUTDATED' }, null, ['WARNING OUTDATED 202 pve1', namePending]],
  [{ integrity: 'MODIFIED' }, null, [nameBlocked, 'WARNING MODIFIED 202 pve1']],
  [{ integrity: 'MODIFIED' }, 'COPY_MODIFIED', [nameBlocked, 'WARNING MODIFIED 202 pve1']],
  [
    { integrity: 'DISK_MISSING' },
    'NO_SPACE',
    [nameBlocked, 'ERROR DISK_MISSING 202 pve1', 'WARNING NO_SPACE 200 pve1'],
  ],
] as const)(
  'an alias holder %j next to its original, with a copy blocked by %s, is reported as %j',
  async (facts, code, expected) => {
    await addReplica(202, 'pve1', facts);
    await saveAliases({ stable: 'debian' });
    const blocker = {
      subject: 'replicas',
      kind: 'BLOCKED',
      vmid: 200,
      node: 'pve1',
      message: 'Blocked',
    } as const;
    if (code) await savePlanBlockers(store.prisma, clusterId, [{ ...blocker, code }], () => true);
    expect(await summarizeProblems()).toEqual(expected);
  },
);

test('an edited replica is only a warning while every alias has a holder on its node', async () => {
  await addReplica(202, 'pve1', { integrity: 'MODIFIED' });
  await addReplica(203, 'pve1');
  await addReplica(204, 'pve2', { integrity: 'MODIFIED' });
  await saveAliases({ stable: 'debian' });
  expect(await summarizeProblems()).toEqual(['WARNING MODIFIED 202 pve1', 'WARNING MODIFIED 204 pve2']);
  await saveAliases({ stable: 'debian', latest: 'debian-next' });
  expect(await summarizeProblems()).toEqual([
    'ERROR ALIAS_MISSING null pve1,pve2',
    'WARNING MODIFIED 202 pve1',
    'WARNING MODIFIED 204 pve2',
  ]);
});

test('a link copy carries one alias itself, and needs a replica for the second', async () => {
  await store.prisma.cluster.create({ data: { id: 'edge', name: 'Edge', host: 'edge', configured: false } });
  await change(200, { sourceClusterId: 'edge' });
  await addReplica(202, 'pve1', { integrity: 'MODIFIED' });
  await saveAliases({ stable: 'debian' });
  expect(await summarizeProblems()).toEqual(['WARNING MODIFIED 202 pve1']);
  await saveAliases({ stable: 'debian', latest: 'debian-next' });
  expect(await summarizeProblems()).toEqual([
    'ERROR ALIAS_MISSING null pve1,pve2',
    'WARNING MODIFIED 202 pve1',
  ]);
});

test.each([
  [100, 'INFO'],
  [200, 'ERROR'],
])('while the channels are at version 200, a blocked copy of %i is %s', async (vmid, severity) => {
  await change(vmid + 1, { state: 'MISSING' });
  const blocker = { subject: 'replicas', kind: 'BLOCKED', code: 'NO_STORAGE', message: 'None' } as const;
  await savePlanBlockers(store.prisma, clusterId, [{ ...blocker, vmid, node: 'pve2' }], () => true);
  expect(await summarizeProblems()).toEqual([`${severity} NO_STORAGE ${vmid} pve2`]);
  await service.rollback(stable);
  expect(await summarizeProblems()).toEqual([`ERROR NO_STORAGE ${vmid} pve2`]);
});

test('a failed copy of an old version matters, because it may have left a guest behind', async () => {
  await change(101, { state: 'MISSING' });
  const { id: runId } = await store.prisma.replicationRun.create({ data: { clusterId, trigger: 'TIMER' } });
  const copy = {
    sourceVmid: 100,
    targetNode: 'pve2',
    method: 'FULL_CLONE',
    name: 'copy',
    token: 't',
  } as const;
  await store.prisma.replicationStep.create({
    data: { ...copy, runId, clusterId, phase: 'FAILED', errorCode: 'STALE_LOCK' },
  });
  expect(await summarizeProblems()).toEqual([expect.stringMatching(/^(WARNING|ERROR) STALE_LOCK 100 pve2$/)]);
});

test('a blocked copy of an old version matters on a node that cannot receive its successor', async () => {
  for (const vmid of [101, 201]) await change(vmid, { state: 'MISSING' });
  const blocker = { subject: 'replicas', kind: 'BLOCKED', node: 'pve2', message: 'None' } as const;
  const old = { ...blocker, vmid: 100, code: 'NO_STORAGE' } as const;
  await savePlanBlockers(store.prisma, clusterId, [old], () => true);
  expect(await summarizeProblems()).toContain('INFO NO_STORAGE 100 pve2');
  const successor = { ...blocker, vmid: 200, code: 'SOURCE_USES_HOST_DEVICES' } as const;
  await savePlanBlockers(store.prisma, clusterId, [old, successor], () => true);
  expect(await summarizeProblems()).toContainEqual(
    expect.stringMatching(/^(WARNING|ERROR) NO_STORAGE 100 pve2$/),
  );
});

test.each(['HAS_REPLICAS', 'USED_BY_CLASS'])(
  'templates with linked clones and an original that waits with %s are one entry',
  async (reasonCode) => {
    await retire('100');
    await addReplica(202, 'pve2', { integrity: 'OUTDATED' });
    const blocker = { subject: 'plan', kind: 'BLOCKED', code: 'HAS_LINKED_CLONES', message: 'Used' } as const;
    await savePlanBlockers(
      store.prisma,
      clusterId,
      [101, 202].map((vmid) => ({ ...blocker, vmid, node: 'pve2' })),
      () => true,
    );
    const original = { clusterId, vmid: 100, name: 'deb-100', node: 'pve1', basis: '' };
    await store.prisma.pendingRemoval.create({
      data: { ...original, cause: 'RETIRED_ORIGINAL', passedGate: true, needsApproval: false, reasonCode },
    });
    expect(await summarizeProblems()).toEqual(['INFO TEMPLATES_IN_USE 100 pve1,pve2']);
  },
);

test('an old template that waits for its successors needs nobody', async () => {
  await retire('100');
  const original = {
    clusterId,
    vmid: 100,
    name: 'deb-100',
    node: 'pve1',
    cause: 'RETIRED_ORIGINAL',
    basis: '',
  };
  await store.prisma.pendingRemoval.create({
    data: { ...original, passedGate: true, needsApproval: false, reasonCode: 'SUCCESSOR_NOT_READY' },
  });
  expect(await summarizeProblems()).toEqual(['INFO SUCCESSOR_NOT_READY 100 pve1']);
});

test('a second replica is only a note, because a run removes it', async () => {
  await addReplica(202, 'pve2');
  expect(await summarizeProblems()).toEqual(['INFO DUPLICATE_REPLICA 202 pve2']);
});

test('a legacy replica is a duplicate only if no alias needs it', async () => {
  await addReplica(202, 'pve2');
  for (const vmid of [201, 202]) await change(vmid, { sourceGeneration: null });
  await saveAliases({ stable: 'debian' });
  expect(await summarizeProblems()).toEqual(['WARNING DUPLICATE_REPLICA 202 pve2', namePending]);
  await saveAliases({ stable: 'debian', latest: 'debian-next' });
  expect(await summarizeProblems()).toEqual([namePending, namePending]);
});

test('a family whose cluster was removed is one problem, and works again when the cluster is back', async () => {
  const originals = { names: ['deb-*'], clusters: [clusterId] };
  await service.save({ family: { name: 'deb', originals, version: { pattern: 'deb-(?<version>.+)' } } });
  await store.prisma.cluster.create({ data: { id: 'edge', name: 'Edge', host: 'edge', status: 'ONLINE' } });
  // Only a cluster that was scanned is ever marked as removed.
  const lastScanAt = new Date(clock.now());
  const setRemoved = async (removed: boolean) => {
    await store.prisma.cluster.update({
      where: { id: clusterId },
      data: { removed, configured: !removed, lastScanAt },
    });
    await reconcileFamilies({ store, clock });
    return listProblems(store, clock);
  };
  expect((await setRemoved(true)).map(withFirstRemedy)).toMatchObject([
    { code: 'FAMILY_CLUSTER_REMOVED', commands: ['template-hub family remove deb'] },
  ]);
  expect(await setRemoved(false)).toEqual([]);
  expect(await resolves('pve2')).toBe(true);
});
