/** Tests templates with the same name that were created manually on several nodes. */
import { describe, expect, it } from 'vitest';
import { toBlockerRow } from '../../../../src/features/placements/blockers.ts';
import type { ReplicationPolicyInput } from '../../../../src/features/placements/policy/policy.ts';
import { reevaluate } from '../../../../src/features/replication/plan/evaluated-scan.ts';
import { listExcludedReplicas } from '../../../../src/features/replication/plan/excluded-replicas.ts';
import { listPlanBlockers } from '../../../../src/features/replication/plan/findings.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { cluster, input, node, row, storage, template } from './support/observed.ts';

const byHand = [
  template({ vmid: 100, node: 'pve1', name: 'debian' }),
  template({ vmid: 101, node: 'pve2', name: 'debian' }),
];

function plan(policy: ReplicationPolicyInput, templates = byHand) {
  const planned = planReplication(input(cluster(...templates), { policy }));
  const steps = planned.steps.map((step) => `${step.sourceVmid}→${step.targetNode}`).sort();
  return { ...planned, steps };
}

describe('originals with the same name', () => {
  it('are replicated separately with a warning if sameName is "separate"', () => {
    const { steps, placements } = plan({ sameName: 'separate' });
    expect(steps).toEqual(['100→pve2', '100→pve3', '101→pve1', '101→pve3']);
    const [warning] = placements.find(({ method }) => method !== undefined)?.warnings ?? [];
    expect(warning?.code).toBe('SAME_NAME');
    expect(warning?.message).toMatch(/100 on pve1, 101 on pve2.*sameName: merge/);
  });

  it('count as one template by default', () => {
    const { steps, placements, notes } = plan({});
    expect(notes).toEqual([expect.stringContaining('100 on pve1, 101 on pve2')]);
    expect(steps).toEqual(['100→pve3']);
    const unwanted = placements.filter(({ reason }) => reason?.code === 'SAME_NAME');
    expect(unwanted.map(({ sourceVmid, node }) => `${sourceVmid} ${node}`)).toEqual([
      '100 pve2',
      '101 pve1',
      '101 pve3',
    ]);
  });

  it('get one note for each pool', () => {
    const inPool = byHand.map(({ vmid, node }) => ({
      ...template({ vmid: vmid + 100, node, name: 'debian' }),
      pool: 'tenant',
    }));
    expect(plan({}, [...byHand, ...inPool]).notes).toEqual([
      expect.stringContaining('100 on pve1, 101 on pve2'),
      expect.stringContaining('200 on pve1, 201 on pve2'),
    ]);
  });

  it('are not merged with the base templates of classes', () => {
    const marker = { kind: 'class-base', source: 900, classId: 5 } as const;
    const base = template({ vmid: 300, node: 'pve3', name: 'debian', marker });
    expect(plan({ sameName: 'merge' }, [...byHand, base]).steps).toEqual(['100→pve3']);
  });

  it('stay merged while one of their nodes is offline', () => {
    const replica = template({ vmid: 102, node: 'pve3', name: 'copy', marker: { source: 100 } });
    const seen = cluster(...byHand, replica);
    const off = {
      ...seen,
      nodes: seen.nodes.map((node) => (node.name === 'pve1' ? { ...node, state: 'OFFLINE' as const } : node)),
      templates: seen.templates.map((item) => (item.node === 'pve1' ? { ...item, isRead: false } : item)),
    };
    expect(planReplication(input(off, { policy: { sameName: 'merge' } })).steps).toEqual([]);
  });

  it('are merged only if they have the same guest type and are on different nodes', () => {
    const other = [
      template({ vmid: 100, node: 'pve1', name: 'debian' }),
      template({ vmid: 101, node: 'pve1', name: 'debian' }),
      template({
        vmid: 102,
        node: 'pve2',
        name: 'debian',
        kind: 'lxc',
        config: { rootfs: 'thin:base-102-disk-0,size=1G' },
      }),
    ];
    const { steps, placements } = plan({ sameName: 'merge' }, other);
    // Of the two VMs, the one that the name means is copied.
    expect(steps).toEqual(['100→pve2', '100→pve3', '102→pve1', '102→pve3']);
    expect(placements.flatMap(({ warnings = [] }) => warnings)).toEqual([]);
  });

  it('are not confused with a replica that also has the same name', () => {
    const generation = byHand[0]?.details?.generation;
    const replica = template({
      vmid: 102,
      node: 'pve3',
      name: 'debian',
      marker: { source: 100, generation },
    });
    const { placements } = plan({ sameName: 'merge' }, [...byHand, replica]);
    expect(placements.find(({ vmid }) => vmid === 102)).toMatchObject({ status: 'PRESENT', sourceVmid: 100 });
  });
});

function copyOf(source: number, vmid: number, target: string) {
  const generation = byHand.find((item) => item.vmid === source)?.details?.generation;
  return template({ vmid, node: target, name: 'debian-replica', marker: { source, generation } });
}

describe('the source for a node without the name', () => {
  const seen = cluster(...byHand);
  const versions = (...ids: (number | null)[]) =>
    ids.map((versionId, index) => row(100 + index, { name: 'debian', node: `pve${index + 1}`, versionId }));
  const onNas = template({
    vmid: 101,
    node: 'pve2',
    name: 'debian',
    config: { scsi0: 'san:101/base-101-disk-0.raw,size=1G' },
  });
  const containers = [100, 101].map((vmid) =>
    template({
      vmid,
      node: `pve${vmid - 99}`,
      name: 'debian',
      kind: 'lxc',
      config: { rootfs: `thin:base-${vmid}-disk-0,size=1G` },
    }),
  );
  const offline = {
    ...cluster(...byHand.slice(1)),
    nodes: [node('pve1', { state: 'OFFLINE' }), node('pve2'), node('pve3')],
  };
  const running = [{ kind: 'REPLICA', sourceVmid: 101, targetNode: 'pve3', vmid: null }] as const;
  const rows = [row(100, { name: 'debian', kind: 'QEMU' })];
  const onZfs = template({
    vmid: 101,
    node: 'pve2',
    name: 'debian',
    config: { scsi0: 'zfs:base-101-disk-0,size=1G' },
  });
  const mixed = {
    ...cluster(...byHand.slice(0, 1), onZfs),
    storages: [
      storage('pve1/local'),
      ...['pve2/zfs', 'pve3/zfs'].map((where) => storage(where, { type: 'zfspool' })),
    ],
  };
  const full = {
    ...seen,
    storages: [storage('pve1/local', { available: 0 }), storage('pve2/local'), storage('pve3/local')],
  };

  it.each([
    [
      'is selected by the policy',
      input(seen, { policy: { templates: { exclude: { vmids: [100] } } } }),
      ['101→pve1', '101→pve3'],
    ],
    ['may be on an excluded node', input(seen, { policy: { nodes: { exclude: ['pve1'] } } }), ['100→pve3']],
    ['can be copied to its storage', input(mixed), ['101→pve3']],
    ['has room for the temporary clone', input(full), ['101→pve3']],
    ['is online', input(offline, { rows }), ['101→pve3']],
    [
      'stays the same during an outage',
      input({ ...offline, templates: [...offline.templates, copyOf(100, 200, 'pve3')] }, { rows }),
      [],
    ],
    ['is the one whose replica it has', input(cluster(...byHand, copyOf(101, 200, 'pve3'))), []],
    ['is the one that is being copied', input(seen, { running }), []],
    [
      'is the one on shared storage',
      input(cluster(...byHand.slice(0, 1), onNas), { policy: { sharedStorage: 'skip' } }),
      [],
    ],
    [
      'is the one requested on demand',
      input(seen, { policy: { mode: 'ON_DEMAND' }, request: { vmids: [101] } }),
      ['101→pve3'],
    ],
    ['is not revoked', input(seen, { revoked: new Set([100]) }), ['101→pve1', '101→pve3']],
    ['is one of several containers', input(cluster(...containers)), ['100→pve3']],
    ['is one original of a version', input(seen, { rows: versions(1, 1) }), ['100→pve3']],
    [
      'is a version rather than its namesake',
      input(seen, { rows: versions(null, 1) }),
      ['101→pve1', '101→pve3'],
    ],
    [
      'is each version of a family',
      input(seen, { rows: versions(1, 2) }),
      ['100→pve2', '100→pve3', '101→pve1', '101→pve3'],
    ],
  ])('%s', (_, given, expected) => {
    const { steps } = planReplication(given);
    expect(steps.map((step) => `${step.sourceVmid}→${step.targetNode}`).sort()).toEqual(expected);
  });
});

it.each(['ALL_NODES', 'ON_DEMAND'] as const)(
  'a replica beside a newer namesake is removed, and any other only on request (%s)',
  (mode) => {
    const replicas = [
      copyOf(100, 200, 'pve2'),
      copyOf(100, 201, 'pve3'),
      copyOf(101, 202, 'pve1'),
      copyOf(101, 203, 'pve3'),
    ];
    const merged = row(101, {
      discoveredAt: new Date(1000),
      history: 'CONVERTED',
      sameBuildSince: new Date(0),
    });
    const rows = [row(100), merged];
    const given = input(cluster(...byHand, ...replicas), { rows, policy: { mode, orphans: 'remove' } });
    expect(planReplication(given)).toMatchObject({
      steps: [],
      removals: [{ vmid: 200 }],
      laterRemovals: [],
    });
    expect(listExcludedReplicas(given).map(({ vmid }) => vmid)).toEqual([200, 202, 203]);
  },
);

it('a surplus replica stays until a scan has found the disks of its original', () => {
  const original = template({ vmid: 100, node: 'pve1', name: 'debian' });
  const unchecked = { ...original, details: original.details && { ...original.details, missingDisks: null } };
  expect(plan({}, [original, copyOf(100, 200, 'pve1')]).removals).toMatchObject([{ vmid: 200 }]);
  expect(plan({}, [unchecked, copyOf(100, 200, 'pve1')])).toMatchObject({
    removals: [],
    deferredRemovals: [{ vmid: 200, reason: { code: 'SUCCESSOR_NOT_READY' } }],
  });
});

it('a node gets another merged original if the copy of the first is blocked, and status then names the same one', () => {
  const locked = template({ vmid: 100, node: 'pve1', name: 'debian', more: { lock: 'backup' } });
  const given = input(cluster(locked, ...byHand.slice(1)));
  const planned = planReplication(given);
  expect(planned.steps).toMatchObject([{ sourceVmid: 101, targetNode: 'pve3' }]);

  const blockers = listPlanBlockers(planned).map((blocker) =>
    toBlockerRow(blocker, given.originals[0], given.policy),
  );
  const needs = reevaluate(given, { blockers }).originals.map(({ placements }) => placements[2]?.status);
  expect(needs).toEqual(['EXCLUDED', 'MISSING']);
});

it('if the copies of all merged originals are blocked, the plan reports the first', () => {
  const locked = byHand.map((original) => ({ ...original, lock: 'backup' }));
  const { placements } = planReplication(input(cluster(...locked)));
  const statuses = placements.filter(({ node }) => node === 'pve3').map(({ status }) => status);
  expect(statuses).toEqual(['BLOCKED', 'EXCLUDED']);
});
