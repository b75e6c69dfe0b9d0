/** Checks that each fact in the database reaches the gate, both in the plan and just before the deletion. */
import { expect, test } from 'vitest';
import type { FamilyVersion, Template } from '../../../prisma/types.ts';
import { listOperatorBuilds } from '../../../src/features/builds/index.ts';
import {
  parseStoredFamily,
  loadFamilyLookup,
  readGateFamilies,
} from '../../../src/features/families/index.ts';
import { fingerprintRules, formatUnpinnedMark } from '../../../src/features/families/plan/retention.ts';
import { recordDatabaseLoss } from '../../../src/features/removals/database-loss.ts';
import { approveRemovals, authorizeRemoval, gateRemovals } from '../../../src/features/removals/service.ts';
import type { SelectedRemoval } from '../../../src/features/replication/index.ts';
import { StepFailure, type StepContext } from '../../../src/jobs/index.ts';
import { buildPresentGuest } from '../replication/support/inspections.ts';
import { buildRun, buildStep, buildStepData } from '../replication/support/rows.ts';
import {
  clock,
  clusterId,
  definition,
  longAgo,
  now,
  openGate,
  spec,
  type Change,
  type Gate,
} from './stored-versions.ts';

const inputs = { readGateFamilies, loadFamilyLookup, listOperatorBuilds };

/** Saves the gate's decision, and returns the reason for which it holds template 100. */
async function plan({ store, removal }: Gate, vmids = [100]) {
  const decision = await gateRemovals(
    { store, clock, inputs },
    clusterId,
    vmids.map((vmid) => ({ ...removal, vmid })),
  );
  await decision.save(store);
  return decision.reasons.get(100)?.code;
}

async function isAuthorized({ store, removal: { cause } }: Gate, tags = '') {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only these members are read.
  const context = { store, clock } as unknown as StepContext;
  const step = buildStep({ parameters: JSON.stringify({ recipe: { cause } }) });
  try {
    await authorizeRemoval({ ...context, inputs }, step, buildPresentGuest({ tags }));
    return true;
  } catch (error) {
    if (error instanceof StepFailure) return false;
    throw error;
  }
}

const template =
  (vmid: number, data: Partial<Template>): Change =>
  ({ prisma }) =>
    prisma.template.updateMany({ where: { vmid }, data });
const added =
  (data: Partial<Template>): Change =>
  ({ prisma }) =>
    prisma.template.create({
      data: { clusterId, vmid: 500, name: 'other', node: 'pve1', buildId: 'build-1', ...data },
    });
const version =
  (id: number, data: Partial<FamilyVersion>): Change =>
  ({ prisma }) =>
    prisma.familyVersion.update({ where: { id }, data });
const channel =
  (name: string, versionId: number, familyId = 1): Change =>
  ({ prisma }) =>
    prisma.familyChannel.create({ data: { familyId, name, versionId, movedAt: now } });
const because =
  (cause: SelectedRemoval['cause']): Change =>
  ({ removal }) =>
    Object.assign(removal, { cause });

/** Changes the family as if it had always had these rules. */
const rules =
  (change: object): Change =>
  async ({ prisma }) => {
    const json = JSON.stringify({ ...definition, ...change });
    await prisma.family.updateMany({ data: { spec: json } });
    await prisma.familyVersion.updateMany({
      data: { keptByRules: fingerprintRules(parseStoredFamily(json)) },
    });
  };

/** Adds family 2, whose version 3 has the given build. */
const otherFamily =
  (build: string, { dormant = false } = {}): Change =>
  ({ prisma }) =>
    prisma.family.create({
      data: {
        id: 2,
        name: 'other',
        dormant,
        spec: JSON.stringify({ ...definition, name: 'other' }),
        versions: {
          create: { id: 3, name: '1', firstSeenAt: longAgo, builds: JSON.stringify({ accepted: [build] }) },
        },
      },
    });

const copying =
  (columns: object): Change =>
  async ({ prisma }) => {
    await prisma.replicationRun.create({ data: buildRun() });
    await prisma.replicationStep.create({ data: buildStepData(columns) });
  };
const forcedBuild: Change = ({ prisma }) =>
  prisma.imageBuild.create({
    data: {
      clusterId,
      token: 't',
      family: 'debian',
      version: '2',
      origin: '',
      url: '',
      digest: '',
      verification: 'CHECKSUM',
      recipeHash: '',
      startedAt: now,
      plan: '{"isForcedByOperator":true}',
    },
  });
const recovered: Change = ({ prisma }) =>
  prisma.recoveryState.updateMany({ data: { builds: '["build-1"]' } });
const restored: Change = ({ prisma }) => prisma.recoveryState.updateMany({ data: { databaseId: 'earlier' } });
const emptied: Change = ({ prisma }) => prisma.recoveryState.deleteMany();
const scanned: Change = ({ store }) =>
  recordDatabaseLoss({ store, observation: { clusterId, templates: [] } }, now);
const approved: Change = async (gate) => {
  await plan(gate);
  await approveRemovals(gate.store, { clusterId, vmids: [100] });
};
const lostOriginal = [template(9000, { state: 'MISSING' }), template(100, { versionId: 1 })];
const inGracePeriod = [...lostOriginal, rules({ removeOriginals: true }), version(1, { retiredAt: now })];
const damagedOriginal = template(9000, { integrity: 'DISK_MISSING' });
const noSuccessor = template(101, { state: 'MISSING' });
const linkCopy = template(100, { isReplica: false, sourceClusterId: 'former' });
const revoked = version(1, { revokedFrom: longAgo });
const tagged = template(100, { tags: 'channel-qa' });
const orphan = [because('ORPHANED'), template(100, { name: 'orphan', buildId: 'orphan' })];
const outdated = [because('REPLACED'), template(100, { state: 'OUTDATED', buildId: 'earlier' })];
const daysOver = template(100, { keptUntil: longAgo });
const replaced = [...outdated, daysOver];
const lastOrphan = [...orphan, template(100, { state: 'ORPHANED' })];
const remoteProfile = {
  clusterId: 'former',
  vmid: 1,
  name: 'orphan',
  tags: [],
  kind: 'qemu',
  dataDisks: 1,
  discoveredAt: 0,
  history: 'UNKNOWN',
};

test.each<[string, ...Change[]]>([
  ['a routine removal'],
  ['an orphan whose image has had its days', ...lastOrphan, daysOver],
  [
    'the last orphan of a revoked build',
    ...lastOrphan,
    ({ prisma }) => prisma.revokedBuild.create({ data: { buildId: 'orphan', revokedFrom: longAgo } }),
  ],
  [
    'the last orphan of an image that Template Hub built',
    ...lastOrphan,
    forcedBuild,
    ({ prisma }) => prisma.imageBuild.updateMany({ data: { buildId: 'orphan' } }),
  ],
  [
    "the last orphan in a link's target",
    ...lastOrphan,
    template(100, { sourceProfile: JSON.stringify(remoteProfile) }),
  ],
  ['an orphan', ...orphan],
  ['a replica that a newer build replaces', ...replaced],
  ['an approved replica that may be newer', ...replaced, template(100, { mayBeNewer: true }), approved],
  ['an unused link copy', linkCopy],
  ['an approved removal', revoked, approved],
  ['a replica that the same build replaces', because('REPLACED'), channel('stable', 1)],
  ['a tag of a known channel', tagged, channel('qa', 2)],
  ['the last copy after the grace period', ...lostOriginal, rules({ removeOriginals: true })],
  ['a copy of a damaged original after the grace period', damagedOriginal, rules({ removeOriginals: true })],
  ['a version that an administrator revoked', noSuccessor, revoked, version(1, { revokedByAdmin: true })],
  ['a removal in a new installation', emptied, scanned],
])('the gate passes %s', async (_name, ...changes) => {
  const gate = await openGate(...changes);
  expect([await isAuthorized(gate), await plan(gate)]).toEqual([true, undefined]);
});

test.each<[string, string, ...Change[]]>([
  ['PREVIOUS_IMAGE_PENDING', 'the last orphan', ...lastOrphan],
  ['PREVIOUS_IMAGE_PENDING', "a family's last replaced replica", ...outdated],
  [
    'PREVIOUS_IMAGE_PENDING',
    'the last copy of a deleted version',
    ...lostOriginal,
    template(100, { state: 'ORPHANED' }),
  ],
  [
    'PREVIOUS_IMAGE_PENDING',
    'an approved last replica',
    ...outdated,
    template(100, { mayBeNewer: true }),
    approved,
  ],
  ['SUCCESSOR_NOT_READY', 'a successor that is a previous image', template(101, { state: 'PREVIOUS' })],
  ['UNVERIFIED', 'an unrecorded template', template(100, { state: 'MISSING' })],
  ['UNVERIFIED', 'an unverified template', template(100, { integrity: 'UNVERIFIED' })],
  ['UNVERIFIED', 'an untrusted template', template(100, { integrity: 'UNTRUSTED' })],
  ['COPY_MODIFIED', 'an edited template', template(100, { integrity: 'MODIFIED' })],
  [
    'STILL_WANTED',
    'the holder of an alias',
    because('ORPHANED'),
    noSuccessor,
    rules({ aliases: { latest: 'current' } }),
    channel('latest', 2),
    template(100, { assignedName: 'current', generation: 'a' }),
  ],
  ['STILL_WANTED', 'the latest version', channel('latest', 1)],
  ['STILL_WANTED', 'a build that another family promoted', otherFamily('build-1'), channel('stable', 3, 2)],
  [
    'STILL_WANTED',
    'a promoted build that another build replaces',
    because('REPLACED'),
    template(9000, { buildId: 'new' }),
    channel('stable', 1),
  ],
  [
    'STILL_WANTED',
    'a promoted link copy whose source VMID exists locally',
    linkCopy,
    because('REPLACED'),
    channel('stable', 1),
  ],
  [
    'STILL_WANTED',
    'a build whose promotion may be lost',
    rules({ channels: 'tags' }),
    recovered,
    tagged,
    channel('qa', 2),
  ],
  ['STILL_WANTED', 'a version that is not retired', version(1, { retiredAt: null })],
  ['UNKNOWN_CHANNEL_TAG', 'a tagged template', tagged],
  ['UNKNOWN_CHANNEL_TAG', 'a copy of a tagged original', template(9000, { tags: 'channel-qa' })],
  ['UNKNOWN_CHANNEL_TAG', 'a tag of another family', tagged, otherFamily('other'), channel('qa', 3, 2)],
  [
    'UNKNOWN_CHANNEL_TAG',
    'a tag of a former family',
    ...orphan,
    tagged,
    otherFamily('other', { dormant: true }),
    channel('qa', 3, 2),
  ],
  ['MAY_BE_NEWER', 'a replica that a backup replaces', ...replaced, template(100, { mayBeNewer: true })],
  ['SUCCESSOR_NOT_READY', 'an orphan whose name another template has', ...orphan, added({ name: 'orphan' })],
  [
    'SUCCESSOR_NOT_READY',
    'a surplus replica whose original has since lost a disk',
    because('REPLACED'),
    damagedOriginal,
  ],
  [
    'SUCCESSOR_NOT_READY',
    'a surplus replica whose original has since been deleted',
    because('REPLACED'),
    ...lostOriginal,
  ],
  ['SUCCESSOR_NOT_READY', 'a node without the successor', noSuccessor],
  ['SUCCESSOR_NOT_READY', 'a retired successor', noSuccessor, version(2, { retiredAt: now })],
  ['SUCCESSOR_NOT_READY', 'an edited successor', template(101, { integrity: 'MODIFIED' })],
  [
    'SUCCESSOR_NOT_READY',
    'an unverified original of the successor',
    template(9001, { integrity: 'UNVERIFIED' }),
  ],
  ['SUCCESSOR_NOT_READY', 'a successor that belongs to a class', template(101, { isClassTemplate: true })],
  ['SUCCESSOR_NOT_READY', 'a revoked successor', version(2, { revokedFrom: longAgo })],
  ['SUCCESSOR_NOT_READY', 'too few successors', rules({ keep: { versions: 2 } })],
  ['LAST_COPY', 'a replica whose original has lost a disk', damagedOriginal],
  ['LAST_COPY', 'a link copy whose original has lost a disk', linkCopy, damagedOriginal],
  [
    'IN_GRACE_PERIOD',
    'a copy of a damaged original that is due for removal itself',
    damagedOriginal,
    rules({ removeOriginals: true }),
    version(1, { retiredAt: now }),
  ],
  ['IN_GRACE_PERIOD', 'a copy in the grace period', ...inGracePeriod],
  [
    'IN_GRACE_PERIOD',
    'a build that only a class also has',
    ...inGracePeriod,
    added({ isClassTemplate: true }),
  ],
  [
    'IN_GRACE_PERIOD',
    'a build that only a link copy also has',
    ...inGracePeriod,
    added({ sourceClusterId: 'former' }),
  ],
  ['LAST_COPY', 'an original in a former cluster', ...lostOriginal, added({ clusterId: 'former' })],
  ['DATABASE_RECOVERED', 'a restore before its first scan', restored],
  [
    'DATABASE_RECOVERED',
    'a backup without a recovery state',
    emptied,
    copying({}),
    ({ prisma }) => prisma.$executeRaw`PRAGMA user_version = 1`,
    scanned,
  ],
  ['DATABASE_RECOVERED', 'an approval from before a restore', revoked, approved, restored, scanned],
  [
    'DATABASE_RECOVERED',
    'a restored approval before the first scan',
    revoked,
    approved,
    ({ prisma }) => prisma.$executeRaw`PRAGMA user_version = 1`,
  ],
  [
    'DATABASE_RECOVERED',
    'an empty database that finds an alias',
    emptied,
    template(101, { assignedName: 'current' }),
    scanned,
  ],
  [
    'DATABASE_RECOVERED',
    'an empty database that finds a channel tag',
    emptied,
    template(101, { tags: 'channel-qa' }),
    scanned,
  ],
  [
    'RULES_CHANGED',
    'a build that a former family promoted',
    otherFamily('build-1', { dormant: true }),
    channel('stable', 3, 2),
  ],
  ['RULES_CHANGED', 'a version that other rules kept', version(1, { keptByRules: 'other' })],
  ['RETIRED_BY_OPERATOR', 'a moved channel', version(1, { keptByRules: formatUnpinnedMark(spec) })],
  ['RETIRED_BY_OPERATOR', 'a forced build', forcedBuild],
  [
    'REVOKED_BY_OPERATOR',
    'an approval from an earlier selection',
    revoked,
    approved,
    (gate) => plan(gate, []),
  ],
  ['REVOKED_BY_OPERATOR', 'an unconfirmed revocation', revoked],
  [
    'REVOKED_BY_OPERATOR',
    'an approval of another generation',
    revoked,
    approved,
    template(100, { generation: 'new' }),
  ],
  ['REVOKED_BY_OPERATOR', 'an approval of another template', revoked, approved, template(100, { id: 77 })],
  [
    'REVOKED_BY_OPERATOR',
    'an approval of another cause',
    template(100, { name: 'orphan' }),
    revoked,
    approved,
    because('ORPHANED'),
  ],
  ['REVOKED_BY_OPERATOR', 'an approval of another version', revoked, approved, version(1, { id: 7 })],
  [
    'REVOKED_BY_OPERATOR',
    'an approval of an earlier retirement',
    revoked,
    approved,
    version(1, { retiredAt: now }),
  ],
  ['REVOKED_BY_OPERATOR', 'an approval under other rules', revoked, approved, rules({ graceDays: 99 })],
  ['HAS_REPLICAS', 'a link copy with a replica', linkCopy, added({ isReplica: true, sourceVmid: 100 })],
  [
    'HAS_REPLICAS',
    'a link copy with a replica of an unknown build',
    linkCopy,
    added({ isReplica: true, sourceVmid: 100, buildId: null }),
  ],
  [
    'USED_BY_CLASS',
    'a link copy with a class',
    linkCopy,
    ({ prisma }) => prisma.class.create({ data: { clusterId, name: 'Linux', sourceVmid: 100 } }),
  ],
  ['BEING_COPIED', 'a link copy that a step replicates', linkCopy, copying({ sourceVmid: 100 })],
  ['BEING_COPIED', 'a link copy that a step clones', linkCopy, copying({ cloneSourceVmid: 100 })],
])('the gate reports %s for %s', async (code, _name, ...changes) => {
  const gate = await openGate(...changes);
  expect([await isAuthorized(gate), await plan(gate)]).toEqual([false, code]);
});

test('a retired copy whose original was deleted goes without removeOriginals, but only after its successors', async () => {
  expect(await isAuthorized(await openGate(...lostOriginal))).toBe(true);
  expect(await plan(await openGate(...lostOriginal, noSuccessor))).toBe('SUCCESSOR_NOT_READY');
});

test('a channel tag that was added after the last scan prevents the deletion', async () => {
  expect(await isAuthorized(await openGate(), 'channel-qa')).toBe(false);
});

test('the gate keeps the reason for which the plan deferred a removal', async () => {
  const gate = await openGate();
  gate.removal.reason = { code: 'IN_GRACE_PERIOD', message: 'Not yet' };
  expect(await plan(gate)).toBe('IN_GRACE_PERIOD');
});

test('a restore restarts the grace period of an original', async () => {
  const gate = await openGate(restored);
  const { pendingOriginalRemoval } = gate.prisma;
  await pendingOriginalRemoval.create({ data: { templateId: 1, name: '', generation: '', since: longAgo } });
  await scanned(gate);
  expect(await pendingOriginalRemoval.findMany()).toMatchObject([{ since: now }]);
});

const others = [501, 502, 503, 504, 505];
const sixOrphans = [
  ...orphan,
  ...others.map((vmid) => added({ vmid, isReplica: true, buildId: `build-${vmid}` })),
];

test.each<[string, ...Change[]]>([
  ['was held for another reason', tagged, plan, template(100, { tags: '' })],
  ['passed in other circumstances', plan, template(100, { generation: 'new' })],
])('a template that %s counts towards a bulk removal', async (_name, ...changes) => {
  expect(await plan(await openGate(...sixOrphans, ...changes), [100, ...others])).toBe('MANY_BUILDS');
});

/** Adds replicas 501 and 502 of two further retired builds. */
const threeRetired = [501, 502].map((vmid) =>
  added({ vmid, node: 'pve2', buildId: `build-${vmid}`, versionId: 1 }),
);

test.each([
  ['one by one', [[100], [100, 501], [100, 501, 502]], undefined],
  ['at once', [[100, 501, 502]], 'MANY_BUILDS'],
])(
  'waiting for a successor does not change the verdict on builds that were retired %s',
  async (_name, plans, code) => {
    const gate = await openGate(...threeRetired, noSuccessor);
    for (const vmids of plans) expect(await plan(gate, vmids)).toBe('SUCCESSOR_NOT_READY');
    await template(101, { state: 'PRESENT' })(gate);
    expect(await plan(gate, [100, 501, 502])).toBe(code);
  },
);

test.each([
  ['OFFLINE', undefined],
  ['ONLINE', 'MANY_BUILDS'],
] as const)(
  'removals that had passed and that a plan omitted on an %s node return as %s',
  async (state, code) => {
    const gate = await openGate(...threeRetired);
    await plan(gate, [100, 501]);
    await gate.prisma.node.updateMany({ where: { name: 'pve2' }, data: { state } });
    await plan(gate, []);
    await gate.prisma.node.updateMany({ data: { state: 'ONLINE' } });
    expect(await plan(gate, [100, 501, 502])).toBe(code);
  },
);

test('only a confirmed approval of the template itself releases it from a bulk removal', async () => {
  const gate = await openGate(...sixOrphans);
  await plan(gate, [100, ...others]);
  const approve = (request: object) => approveRemovals(gate.store, { clusterId, ...request });
  await expect(approve({})).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  await expect(approve({ vmids: [100], confirm: 'other' })).rejects.toMatchObject({
    code: 'CONFIRMATION_NEEDED',
  });
  await approve({ confirm: clusterId, dryRun: true });
  await approve({ vmids: [501] });
  expect(await isAuthorized(gate)).toBe(false);
  await approve({ confirm: clusterId });
  expect(await isAuthorized(gate)).toBe(true);
});

test('a removal cannot be approved before it needs approval', async () => {
  await expect(openGate(tagged, approved)).rejects.toMatchObject({ code: 'TEMPLATE_NOT_FOUND' });
});
