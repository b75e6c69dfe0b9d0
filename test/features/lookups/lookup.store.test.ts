import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Prisma } from '../../../prisma/types.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { lookUpTemplate } from '../../../src/features/lookups/lookup.ts';
import { formatProfile, readProfile } from '../../../src/inventory/lineage/profile.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { watchStatements } from '../../support/watch-statements.ts';

type Row = Prisma.TemplateCreateManyInput;

const clusterId = 'lab';
const nodes = ['pve1', 'pve2', 'pve3'];
const now = Date.parse('2026-06-01T00:00:00Z');
const justNow = new Date(now - 60_000);
const onNas = { onSharedStorage: true, storageNames: 'nas', cloneStorageNames: 'nas' };
const scopes = {
  administrator: undefined,
  'cluster viewer': { clusters: [clusterId], hub: false },
  teacher: { clusters: null, hub: false, ownerId: 'anna' },
};
type Role = keyof typeof scopes;
const roles: Role[] = ['administrator', 'cluster viewer', 'teacher'];

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true });
  const { prisma } = hub.store;
  const filePolicy = JSON.stringify({ sharedStorage: 'skip' });
  await prisma.cluster.createMany({
    data: [clusterId, 'edge'].map((id) => ({ id, name: id, host: `${id}.test`, filePolicy })),
  });
  await prisma.node.createMany({ data: nodes.map((name) => ({ clusterId, name, state: 'ONLINE' })) });
  const nas = {
    clusterId,
    name: 'nas',
    type: 'nfs',
    shared: true,
    content: 'images',
    active: true,
    enabled: true,
  };
  await prisma.storage.createMany({ data: nodes.map((node) => ({ ...nas, node })) });
  await prisma.class.create({ data: { id: 1, clusterId, name: 'Networks', ownerId: 'anna' } });
  await prisma.revokedBuild.create({ data: { buildId: 'revoked', revokedFrom: justNow } });
  const { id: familyId } = await addFamily('linux', { latest: 'os-<node>' }, clusterId);
  await prisma.familyVersion.create({ data: { id: 1, familyId, name: '1', firstSeenAt: justNow } });
  await prisma.familyChannel.create({ data: { familyId, name: 'latest', versionId: 1, movedAt: justNow } });
});
afterAll(() => hub.close());

function addFamily(name: string, aliases: Record<string, string>, home: string) {
  const originals = { names: [`${name}-*`], clusters: [home] };
  const spec = JSON.stringify({ name, aliases, originals, version: { pattern: `${name}-(?<version>.+)` } });
  return hub.store.prisma.family.create({ data: { name, spec } });
}

async function setTemplates(rows: readonly Row[]) {
  const { prisma } = hub.store;
  await prisma.family.deleteMany({ where: { name: 'decoy' } });
  await prisma.template.deleteMany();
  const member = { ...onNas, vmid: 800, name: 'linux-1', node: 'pve1', versionId: 1 };
  await prisma.template.createMany({ data: [member, ...rows].map((row) => ({ clusterId, ...row })) });
}

/** Looks up a name or a VMID, and tells whether that read the evaluation, which starts at the change feed. */
async function lookUp(role: Role, key: string | number, node: string | undefined) {
  let isEvaluated = false;
  const root = {
    ...hub.store,
    changes: new Proxy(hub.store.changes, {
      get(changes, property): unknown {
        isEvaluated = true;
        const value: unknown = Reflect.get(changes, property);
        return typeof value === 'function' ? value.bind(changes) : value;
      },
    }),
  };
  const scope = scopes[role];
  const store = scope ? createScopedStore(root, scope) : root;
  const subject = typeof key === 'number' ? { vmid: key } : { name: key, channel: 'latest' };
  const answer = await lookUpTemplate(
    { store, channels: familyChannels, now },
    { ...subject, node, clusterId },
  );
  return { answer, isEvaluated };
}

describe('a lookup without a choice', () => {
  const base = { isReplica: true, isClassTemplate: true, classId: 1, name: 'base' };
  const versionReplica = { name: 'linux-1-replica', isReplica: true, sourceVmid: 800 };
  beforeAll(() =>
    setTemplates([
      { ...versionReplica, vmid: 801, node: 'pve2' },
      // A node has a replica for each alias of a version.
      { ...versionReplica, vmid: 802, node: 'pve3' },
      { ...versionReplica, vmid: 803, node: 'pve3' },
      { vmid: 9000, name: 'debian', node: 'pve1' },
      { vmid: 8999, name: 'debian', node: 'pve1', state: 'MISSING', missingSince: new Date(0) },
      { vmid: 100, name: 'debian-replica', node: 'pve2', isReplica: true, sourceVmid: 9000 },
      { vmid: 101, name: 'rocky-replica', node: 'pve2', isReplica: true, sourceVmid: 7, state: 'ORPHANED' },
      { ...base, vmid: 400, node: 'pve1', sourceVmid: 9000, generation: 'a', replicate: true },
      { ...base, vmid: 401, node: 'pve2', sourceVmid: 400, sourceGeneration: 'a', isBaseCopy: true },
    ]),
  );

  test.each<{ role: Role; key: string | number; node: string; vmid: number; limit: number }>([
    { role: 'administrator', key: 'debian', node: 'pve2', vmid: 100, limit: 11 },
    { role: 'administrator', key: 100, node: 'pve1', vmid: 9000, limit: 8 },
    { role: 'administrator', key: 'linux', node: 'pve2', vmid: 801, limit: 11 },
    { role: 'administrator', key: 'linux', node: 'pve3', vmid: 802, limit: 11 },
    ...roles.flatMap((role) => [
      { role, key: 'debian', node: 'pve1', vmid: 9000, limit: 11 },
      { role, key: 'linux', node: 'pve1', vmid: 800, limit: 11 },
      { role, key: 'base', node: 'pve2', vmid: 401, limit: 12 },
      { role, key: 9000, node: 'pve1', vmid: 9000, limit: 8 },
      { role, key: 400, node: 'pve2', vmid: 401, limit: 8 },
    ]),
  ])(
    'of $key on $node by $role sends at most $limit statements',
    async ({ role, key, node, vmid, limit }) => {
      const statements: string[] = [];
      const stop = watchStatements((text) => statements.push(text));
      const result = await lookUp(role, key, node).finally(stop);
      expect(result).toMatchObject({ answer: { instance: { vmid } }, isEvaluated: false });
      expect(statements.length).toBeGreaterThan(0);
      expect(statements.length).toBeLessThanOrEqual(limit);
    },
  );
});

const variants = {
  plain: {},
  adopted: { buildId: 'earlier' },
  shared: onNas,
  revoked: { buildId: 'revoked' },
  hiddenFromTeachers: { integrity: 'DISK_MISSING' },
  deleted: { state: 'MISSING', missingSince: justNow },
  deletedLongAgo: { state: 'MISSING', missingSince: new Date(0) },
  unrecorded: { clusterId: 'edge' },
  linkCopy: { sourceClusterId: 'edge', sourceVmid: 1 },
  unscannedLinkCopy: { sourceClusterId: 'edge', sourceVmid: 1, generation: null },
  base: { isReplica: true, isClassTemplate: true, classId: 1 },
  baseWithOrder: { isReplica: true, isClassTemplate: true, classId: 1, replicate: true },
} satisfies Record<string, Partial<Row>>;

/** An original or a base, and its replicas. */
interface Image {
  readonly variant: Partial<Row>;
  readonly node: string;
  readonly pool: string | null;
  readonly ageDays: number;
  readonly replicaName: string;
  readonly replicaNodes: readonly string[];
  readonly replicaState?: Row['state'];
}

const images = fc.record<Image>({
  variant: fc.oneof(fc.constant(variants.plain), fc.constantFrom(...Object.values(variants))),
  node: fc.constantFrom(...nodes),
  pool: fc.constantFrom(null, 'staff'),
  ageDays: fc.integer({ min: 1, max: 2 }),
  replicaName: fc.constantFrom('debian', 'debian-replica', 'debian-replica-2', 'namesake-1-debian', 'copy'),
  replicaNodes: fc.subarray(nodes),
  replicaState: fc.constantFrom('PRESENT', 'PRESENT', 'OUTDATED', 'PREVIOUS'),
});

function toRows(image: Image, index: number): Row[] {
  const { variant, node, pool, ageDays, replicaName, replicaNodes, replicaState } = image;
  const common = {
    pool,
    buildId: `g${index}`,
    generation: `g${index}`,
    discoveredAt: new Date(now - ageDays * 86_400_000),
  };
  const original = { ...common, vmid: 9000 + index, name: 'debian', node };
  const orphan = {
    state: 'ORPHANED',
    orphanedAt: justNow,
    sourceProfile: formatProfile(readProfile(original)),
  } as const;
  const replicas = replicaNodes.map((target, offset) => ({
    ...common,
    vmid: 100 + 10 * index + offset,
    name: replicaName,
    node: target,
    state: replicaState,
    isReplica: true,
    sourceVmid: original.vmid,
    ...(variant.state === 'MISSING' && orphan),
  }));
  return [{ ...original, ...variant }, ...replicas];
}

/**
 * Makes lookups read the evaluation without changing what it decides. It ignores untrusted originals, and the aliases
 * of a family that has nothing in the cluster.
 */
async function addDecoys() {
  const decoy = {
    ...variants.deleted,
    clusterId,
    name: 'debian',
    node: 'pve1',
    integrity: 'UNTRUSTED',
  } as const;
  await hub.store.prisma.template.createMany({ data: [7000, 7001].map((vmid) => ({ ...decoy, vmid })) });
  await addFamily('decoy', { latest: 'os-pve1' }, 'edge');
}

test.each(roles)(
  'the %s gets the same answers as with the evaluation',
  async (role) => {
    const plain: Image = {
      variant: {},
      node: 'pve1',
      pool: null,
      ageDays: 1,
      replicaName: 'copy',
      replicaNodes: [],
    };
    const rival = { ...plain, node: 'pve2', pool: 'staff', ageDays: 2, replicaNodes: ['pve3'] };
    const older = { ...plain, ageDays: 2 };
    const newer = { ...rival, pool: null, ageDays: 1 };
    const examples: [Image[], string | undefined][] = [
      // Only the profile of an orphan, or only the name of a replica, shows that there is a namesake.
      [[older, { ...newer, variant: { ...variants.deleted, name: 'reused' } }], undefined],
      [
        [
          { ...older, pool: 'staff' },
          { ...newer, variant: variants.unrecorded, replicaName: 'debian-replica' },
        ],
        undefined,
      ],
      [[plain], 'pve1'],
      [[plain, { ...rival, variant: variants.deleted }], 'pve1'],
      [[{ ...plain, variant: variants.shared }], 'pve2'],
      [[plain, { ...plain, node: 'pve2' }], 'pve2'],
      [[plain, { ...rival, variant: variants.deletedLongAgo }], 'pve1'],
      ...Object.values(variants).map((variant): [Image[], string] => [
        [plain, { ...rival, variant, replicaName: 'debian-replica' }],
        'pve1',
      ]),
    ];
    const servedWithoutEvaluation = new Set<string>();
    const property = fc.property(
      fc.array(images, { minLength: 1, maxLength: 3 }),
      fc.constantFrom(...nodes, undefined),
      async (inventory, node) => {
        const lookUpAll = async () => {
          const results = [];
          // Simultaneous lookups would share one read of the evaluation.
          for (const key of ['debian', 'os-pve1', 9000, 100]) results.push(await lookUp(role, key, node));
          return results;
        };
        await setTemplates(inventory.flatMap(toRows));
        const actual = await lookUpAll();
        await addDecoys();
        const expected = await lookUpAll();
        expect(actual.map(({ answer }) => answer)).toEqual(expected.map(({ answer }) => answer));
        // Check that the decoys work. A base that is found never needs the evaluation.
        const served = expected.filter(({ answer }) => answer.instance?.isClassTemplate === false);
        expect(served.filter(({ isEvaluated }) => !isEvaluated)).toEqual([]);
        for (const { answer, isEvaluated } of actual)
          if (answer.instance && !isEvaluated) servedWithoutEvaluation.add(answer.name);
      },
    );
    // The examples count as runs.
    await fc.assert(property, { examples, numRuns: examples.length + 30 });
    expect([...servedWithoutEvaluation]).toEqual(expect.arrayContaining(['debian', '9000']));
  },
  60_000,
);
