import { describe, expect, it } from 'vitest';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { PlannedPlacement, PlanInput } from '../../../../src/features/replication/plan/types.ts';
import type { ObservedGuest } from '../../../../src/inventory/observation.ts';
import { cluster, gibibyte, input, node, row, template } from './support/observed.ts';

const generationOf = (item: ReturnType<typeof template>) => item.details?.generation ?? '';

/** Formats each placement as `source@node status method-or-reason`. */
function placements(planned: PlanInput): string[] {
  return planReplication(planned).placements.map(describePlacement);
}

function describePlacement({ sourceVmid, node, status, reason, method }: PlannedPlacement): string {
  return [`${sourceVmid}@${node}`, status, reason?.code ?? method ?? ''].join(' ').trim();
}

function steps(planned: PlanInput): string[] {
  return planReplication(planned).steps.map(({ sourceVmid, targetNode }) => `${sourceVmid}→${targetNode}`);
}

describe('planReplication', () => {
  it('planReplication replicates every template to every node by default', () => {
    expect(placements(input(cluster(template({ vmid: 100, node: 'pve1' }))))).toEqual([
      '100@pve1 PRESENT',
      '100@pve2 WAITING LOCAL_MIGRATE',
      '100@pve3 WAITING LOCAL_MIGRATE',
    ]);
  });

  it('planReplication populates every field of a step', () => {
    const source = template({ vmid: 100, node: 'pve1', name: 'debian' });
    const [step] = planReplication(input(cluster(source), { policy: { bandwidthLimit: 5000 } })).steps;
    expect(step).toEqual({
      expected: { space: 10 * 1024 ** 3, traffic: 10 * 1024 ** 3 },
      tags: [],
      kind: 'REPLICA',
      guestKind: 'qemu',
      method: 'LOCAL_MIGRATE',
      sourceVmid: 100,
      sourceNode: 'pve1',
      sourceGeneration: generationOf(source),
      content: expect.stringMatching(/^[0-9a-f]{16}$/),
      sources: [expect.objectContaining({ holders: [{ node: 'pve1', vmid: 100 }, { node: 'pve3' }] })],
      cloneSourceVmid: 100,
      cloneSourceNode: 'pve1',
      targetNode: 'pve2',
      targetStorage: undefined,
      clone: {},
      migrate: { target: 'pve2' },
      prepare: { detach: [], remove: [] },
      name: 'debian-replica',
      bytes: 10 * gibibyte,
      bandwidthLimit: 5000,
      storages: ['pve1/local', 'pve2/local'],
      replacesVmid: undefined,
      classId: undefined,
      inputs: {
        template: expect.any(String),
        policy: expect.any(String),
        storages: expect.any(String),
        rights: undefined,
        method: expect.any(String),
        rooms: ['pve1', 'pve2'].map((node) => ({
          clusterId: 'lab',
          node,
          storage: 'local',
          bytes: 900 * gibibyte,
        })),
      },
    });
  });

  it('planReplication schedules the largest copies first', () => {
    const sized = (vmid: number, size: string) =>
      template({
        vmid,
        node: 'pve1',
        config: { scsi0: `local:${vmid}/base-${vmid}-disk-0.raw,size=${size}` },
      });
    const observation = cluster(sized(100, '2G'), sized(101, '30G'), sized(102, '8G'));
    expect(steps(input(observation, { policy: { nodes: { include: ['pve2'] } } }))).toEqual([
      '101→pve2',
      '102→pve2',
      '100→pve2',
    ]);
  });

  it('planReplication recognizes a replica by its lineage marker, database row or legacy name', () => {
    const observation = cluster(
      template({ vmid: 100, node: 'pve1', name: 'a' }),
      template({ vmid: 201, node: 'pve2', marker: { source: 100 } }),
      template({ vmid: 202, node: 'pve3', name: 'a-replica-pve3' }),
      template({ vmid: 110, node: 'pve1', name: 'b' }),
      template({ vmid: 211, node: 'pve2' }),
    );
    const rows = [row(211, { isReplica: true, sourceVmid: 110, node: 'pve2' })];
    expect(steps(input(observation, { rows }))).toEqual(['110→pve3']);
  });

  it('planReplication does not replicate templates that the legacy application cloned from other replicas', () => {
    const observation = cluster(
      template({ vmid: 100, node: 'pve1', name: 'a' }),
      template({ vmid: 101, node: 'pve2', name: 'a-replica-pve2' }),
      template({ vmid: 102, node: 'pve3', name: 'a-replica-pve2-replica-pve3' }),
    );
    expect(planReplication(input(observation)).steps).toEqual([]);
  });

  it('planReplication assumes that a recorded replica still exists even if it is absent from the scan', () => {
    const observation = cluster(template({ vmid: 100, node: 'pve1' }));
    const rows = [
      row(201, { isReplica: true, sourceVmid: 100, node: 'pve2' }),
      row(202, { isReplica: true, sourceVmid: 100, node: 'pve3', state: 'MISSING' }),
    ];
    expect(steps(input(observation, { rows }))).toEqual(['100→pve3']);
    // A confirmed deletion overrides the database row.
    expect(steps(input({ ...observation, gone: [201] }, { rows }))).toEqual(['100→pve2', '100→pve3']);
  });

  it('planReplication skips a copy that is already in progress', () => {
    const running = [{ sourceVmid: 100, targetNode: 'pve2', vmid: 300 }];
    const planned = input(cluster(template({ vmid: 100, node: 'pve1' })), { running });
    expect(placements(planned)[1]).toBe('100@pve2 IN_PROGRESS');
    expect(planReplication(planned).placements[1]?.vmid).toBe(300);
    expect(steps(planned)).toEqual(['100→pve3']);
  });

  it('planReplication returns no steps if the cluster has no quorum, is paused or is unreachable', () => {
    const observation = cluster(template({ vmid: 100, node: 'pve1' }));
    const plans = [
      input({ ...observation, quorate: false }),
      input(observation, { policy: { paused: true } }),
      input({ ...observation, reachable: false, nodes: [], storages: [], templates: [] }),
    ].map((item) => planReplication(item));
    expect(plans.map((plan) => [plan.blocker?.code, plan.steps, plan.placements.length])).toEqual([
      ['NO_QUORUM', [], 3],
      ['PAUSED', [], 3],
      ['CLUSTER_UNREACHABLE', [], 0],
    ]);
  });

  it('planReplication reports why a target node or source template is blocked', () => {
    const observation = cluster(
      template({ vmid: 100, node: 'pve1' }),
      template({ vmid: 101, node: 'pve1', more: { lock: 'backup' } }),
      template({ vmid: 102, node: 'pve1', more: { isRead: false } }),
    );
    observation.nodes[1] = node('pve2', { state: 'OFFLINE', listed: false });
    observation.nodes.push(
      node('pve4', { listed: false }),
      node('pve5', { state: 'UNKNOWN', listed: false }),
    );
    expect(placements(input(observation))).toEqual([
      '100@pve1 PRESENT',
      '100@pve2 BLOCKED NODE_OFFLINE',
      '100@pve3 WAITING LOCAL_MIGRATE',
      '100@pve4 BLOCKED NODE_NOT_LISTED',
      '100@pve5 BLOCKED NODE_UNKNOWN',
      '101@pve1 PRESENT',
      '101@pve2 BLOCKED NODE_OFFLINE',
      '101@pve3 BLOCKED SOURCE_LOCKED',
      '101@pve4 BLOCKED NODE_NOT_LISTED',
      '101@pve5 BLOCKED NODE_UNKNOWN',
      '102@pve1 PRESENT',
      '102@pve2 BLOCKED NODE_OFFLINE',
      '102@pve3 BLOCKED SOURCE_UNAVAILABLE',
      '102@pve4 BLOCKED NODE_NOT_LISTED',
      '102@pve5 BLOCKED NODE_UNKNOWN',
    ]);
  });

  it.each([
    ['NOT_REQUESTED', undefined],
    ['SOURCE_UNAVAILABLE', { code: 'FORBIDDEN', message: 'no' }],
  ] as const)(
    'while another node is off, an original that is listed as a VM is %s if its read failure is %j',
    (code, failure) => {
      const observation = { ...cluster(), complete: false };
      observation.nodes[2] = node('pve3', { state: 'OFFLINE', listed: false });
      observation.guests = [
        { vmid: 100, kind: 'qemu', node: 'pve1', template: false, running: false, tags: [], failure },
      ];
      const plan = planReplication(input(observation, { rows: [row(100)] }));
      expect(plan.placements.find((item) => item.node === 'pve2')?.reason?.code).toBe(code);
    },
  );

  it('planReplication accounts for the storage space reserved by earlier steps', () => {
    const observation = cluster(template({ vmid: 100, node: 'pve1' }), template({ vmid: 101, node: 'pve1' }));
    for (const item of observation.storages) if (item.node === 'pve2') item.available = 15 * gibibyte;
    expect(
      placements(input(observation, { policy: { reservePercent: 0 } })).filter((item) =>
        item.includes('pve2'),
      ),
    ).toEqual(['100@pve2 WAITING LOCAL_MIGRATE', '101@pve2 BLOCKED NO_SPACE']);
    for (const item of observation.storages) if (item.node === 'pve1') item.available = 5 * gibibyte;
    expect(placements(input(observation)).filter((item) => item.includes('pve3'))).toEqual([
      '100@pve3 BLOCKED NO_SPACE_ON_SOURCE',
      '101@pve3 BLOCKED NO_SPACE_ON_SOURCE',
    ]);
  });
});

describe('the replication policy', () => {
  const observation = cluster(
    template({ vmid: 100, node: 'pve1', name: 'debian-12', more: { tags: ['gold'], pool: 'base' } }),
    template({ vmid: 101, node: 'pve1', name: 'windows', more: { tags: ['test'] } }),
  );

  it.each<[string, PlanInput, string[]]>([
    [
      'selects templates by name',
      input(observation, { policy: { templates: { include: { names: ['debian-*'] } } } }),
      ['100'],
    ],
    [
      'excludes templates by tag',
      input(observation, { policy: { templates: { exclude: { tags: ['gold'] } } } }),
      ['101'],
    ],
    [
      'selects templates by pool',
      input(observation, { policy: { templates: { include: { pools: ['base'] } } } }),
      ['100'],
    ],
    [
      'selects templates by VMID',
      input(observation, { policy: { templates: { include: { vmids: [101] } } } }),
      ['101'],
    ],
    [
      'excludes a template that matches both the include and the exclude selector',
      input(observation, { policy: { templates: { include: { names: ['*'] }, exclude: { vmids: [100] } } } }),
      ['101'],
    ],
    [
      'selects no templates in SELECTED mode without a selector',
      input(observation, { policy: { mode: 'SELECTED' } }),
      [],
    ],
    [
      'selects only matching templates in SELECTED mode',
      input(observation, { policy: { mode: 'SELECTED', templates: { include: { vmids: [100] } } } }),
      ['100'],
    ],
    [
      'selects no templates in ON_DEMAND mode without a request',
      input(observation, { policy: { mode: 'ON_DEMAND' } }),
      [],
    ],
    [
      'selects only the requested templates in ON_DEMAND mode',
      input(observation, { policy: { mode: 'ON_DEMAND' }, request: { vmids: [101] } }),
      ['101'],
    ],
    [
      'allows a request to select a subset of the templates in the default mode',
      input(observation, { request: { vmids: [101] } }),
      ['101'],
    ],
  ])('%s', (_, planned, vmids) => {
    const chosen = new Set(planReplication(planned).steps.map(({ sourceVmid }) => String(sourceVmid)));
    expect([...chosen].sort()).toEqual(vmids);
  });

  it('can exclude both nodes and templates', () => {
    const policy = { nodes: { exclude: ['*3'] }, templates: { exclude: { vmids: [101] } } };
    expect(placements(input(observation, { policy }))).toEqual([
      '100@pve1 PRESENT',
      '100@pve2 WAITING LOCAL_MIGRATE',
      '100@pve3 EXCLUDED EXCLUDED_NODE',
      '101@pve1 PRESENT',
      '101@pve2 EXCLUDED EXCLUDED_TEMPLATE',
      '101@pve3 EXCLUDED EXCLUDED_NODE',
    ]);
  });

  it('cannot be overridden by a request', () => {
    const policy = { templates: { exclude: { vmids: [101] } } };
    expect(steps(input(observation, { policy, request: { vmids: [101] } }))).toEqual([]);
  });

  it('allows a request to select a subset of the nodes', () => {
    const planned = input(observation, { request: { vmids: [100], nodes: ['pve3'] } });
    expect(steps(planned)).toEqual(['100→pve3']);
    expect(placements(planned)).toContain('100@pve2 WAITING NOT_REQUESTED');
  });

  it('can be configured to skip templates on shared storage', () => {
    const shared = cluster(
      template({ vmid: 100, node: 'pve1', config: { scsi0: 'san:100/base-100-disk-0.raw,size=1G' } }),
    );
    expect(steps(input(shared))).toEqual(['100→pve2', '100→pve3']);
    expect(placements(input(shared, { policy: { sharedStorage: 'skip' } }))).toEqual([
      '100@pve1 PRESENT',
      '100@pve2 EXCLUDED SHARED_STORAGE',
      '100@pve3 EXCLUDED SHARED_STORAGE',
    ]);
    const unavailable = {
      ...shared,
      storages: shared.storages.map((item) => (item.node === 'pve2' ? { ...item, active: false } : item)),
    };
    expect(placements(input(unavailable, { policy: { sharedStorage: 'skip' } }))).toContain(
      '100@pve2 BLOCKED STORAGE_UNAVAILABLE',
    );
  });
});

describe('class bases', () => {
  const observation = cluster(
    template({ vmid: 100, node: 'pve1' }),
    template({ vmid: 201, node: 'pve2', marker: { source: 100 } }),
    template({ vmid: 202, node: 'pve3', marker: { source: 100 } }),
    template({ vmid: 300, node: 'pve2', marker: { kind: 'class-base', source: 100, classId: 5 } }),
  );

  it('are not replicated', () => {
    expect(steps(input(observation))).toEqual([]);
    expect(placements(input(observation))).toContain('300@pve3 EXCLUDED NOT_REQUIRED_BY_CLASS');
  });

  it('do not count as replicas of their original', () => {
    const without = { ...observation, templates: observation.templates.filter(({ vmid }) => vmid !== 201) };
    expect(steps(input(without))).toEqual(['100→pve2']);
  });
});

describe('planReplication for a rebuilt original', () => {
  const source = template({ vmid: 100, node: 'pve1' });
  const old = template({ vmid: 201, node: 'pve2', marker: { generation: 'a'.repeat(16) } });
  const current = template({ vmid: 202, node: 'pve3', marker: { generation: generationOf(source) } });

  it('replaces the outdated replica', () => {
    const plan = planReplication(input(cluster(source, old, current)));
    expect(plan.steps).toMatchObject([{ targetNode: 'pve2', replacesVmid: 201 }]);
    expect(plan.placements.map(describePlacement)).toContain('100@pve2 OUTDATED LOCAL_MIGRATE');
    expect(plan.removals).toEqual([]);
    expect(plan.laterRemovals).toMatchObject([{ vmid: 201, node: 'pve2', cause: 'REPLACED' }]);
  });

  it('keeps an outdated replica if no replacement is planned', () => {
    const plan = planReplication(input(cluster(source, old, current), { request: { nodes: ['pve3'] } }));
    expect([plan.steps, plan.removals, plan.laterRemovals]).toEqual([[], [], []]);
  });

  it('removes the outdated replica only after the replacement is complete', () => {
    const created = template({ vmid: 203, node: 'pve2', marker: { generation: generationOf(source) } });
    const plan = planReplication(input(cluster(source, old, current, created)));
    expect(plan.steps).toEqual([]);
    expect(plan.removals).toMatchObject([{ vmid: 201, node: 'pve2', cause: 'REPLACED' }]);
    const running = [{ sourceVmid: 100, targetNode: 'pve2', vmid: 203 }];
    expect(planReplication(input(cluster(source, old, current, created), { running })).removals).toEqual([]);
  });

  it('keeps the outdated replica if the policy sets "outdated" to "keep"', () => {
    const planned = input(cluster(source, old, current), { policy: { outdated: 'keep' } });
    expect(steps(planned)).toEqual([]);
    expect(placements(planned)).toContain('100@pve2 OUTDATED OUTDATED_KEPT');
  });

  it('does not remove an outdated replica that has no lineage marker', () => {
    const foreign = template({ vmid: 201, node: 'pve2' });
    const rows = [
      row(201, { isReplica: true, sourceVmid: 100, sourceGeneration: 'a'.repeat(16), node: 'pve2' }),
    ];
    const created = template({ vmid: 203, node: 'pve2', marker: { generation: generationOf(source) } });
    expect(planReplication(input(cluster(source, foreign, current, created), { rows })).removals).toEqual([]);
  });
});

describe('a superseded copy from another cluster', () => {
  const arrival = (vmid: number, at: number) => {
    const transfer = { from: 'north', to: 'lab', via: 105, at };
    return template({ vmid, node: 'pve1', marker: { kind: 'link-copy', source: 9000, transfer } });
  };
  const last = arrival(701, 2);
  const current = template({
    vmid: 703,
    node: 'pve2',
    marker: { source: 701, generation: generationOf(last) },
  });
  const removals = (...overrides: ReturnType<typeof template>[]) =>
    planReplication(input(cluster(arrival(700, 1), last, current, ...overrides))).removals.map(
      ({ vmid }) => vmid,
    );

  it('is removed only after its replicas have been removed', () => {
    expect(removals(template({ vmid: 702, node: 'pve2', marker: { source: 700 } }))).toEqual([702]);
    expect(removals()).toEqual([700]);
  });
});

describe('a source that was temporarily converted to a VM', () => {
  const source = template({ vmid: 100, node: 'pve1' });
  const copy = template({ vmid: 201, node: 'pve2', marker: { generation: generationOf(source) } });
  const rows = (copiedAt: Date) => [
    row(100, { reopenedAt: new Date(10) }),
    row(201, { isReplica: true, sourceVmid: 100, node: 'pve2', copiedAt }),
  ];

  it('is copied again if its replica predates the conversion', () => {
    const planOf = (copiedAt: Date) => placements(input(cluster(source, copy), { rows: rows(copiedAt) }));
    expect(planOf(new Date(9))).toContain('100@pve2 OUTDATED LOCAL_MIGRATE');
    expect(planOf(new Date(11))).toContain('100@pve2 PRESENT');
  });
});

describe('planReplication for a missing original', () => {
  const observation = {
    ...cluster(template({ vmid: 201, node: 'pve2', marker: { source: 100 } })),
    gone: [100],
  };

  it('neither removes nor replicates the orphaned replicas by default', () => {
    const plan = planReplication(input(observation));
    expect([plan.steps, plan.removals, plan.placements]).toEqual([[], [], []]);
  });

  it('removes the orphaned replicas if the orphan policy is "remove"', () => {
    const policy = { orphans: 'remove' as const };
    expect(planReplication(input(observation, { policy })).removals).toMatchObject([
      { vmid: 201, cause: 'ORPHANED' },
    ]);
    // An unobserved source does not count as deleted.
    expect(planReplication(input({ ...observation, gone: [] }, { policy })).removals).toEqual([]);
  });

  it.each<[string, Partial<ObservedGuest>, number]>([
    ['keeps the replicas while the original is being edited as a VM', { name: 'renamed' }, 0],
    ['keeps the replicas while the original is being rebuilt', { builtAt: 2000 }, 0],
    [
      'removes the replicas if another VM reuses the VMID of the original',
      { builtAt: 2000, name: 'payroll' },
      1,
    ],
    ['removes the replicas if a container reuses the VMID of the original', { kind: 'lxc' }, 1],
  ])('%s', (_title, overrides, count) => {
    const guest = { vmid: 100, kind: 'qemu', node: 'pve1', name: 't100', template: false } as const;
    const guests = [{ ...guest, running: false, tags: [], builtAt: 1000, ...overrides }];
    const rows = [row(100, { state: 'MISSING', builtAt: new Date(1000) })];
    const policy = { orphans: 'remove' as const };
    expect(planReplication(input({ ...observation, guests }, { policy, rows })).removals).toHaveLength(count);
  });
});

describe('an original whose version was retired', () => {
  const source = template({ vmid: 100, node: 'pve1' });
  const ours = template({ vmid: 201, node: 'pve2', marker: { generation: generationOf(source) } });
  const plain = template({ vmid: 301, node: 'pve3' });
  const rows = [row(301, { isReplica: true, sourceVmid: 100, node: 'pve3' })];
  const retired = new Set([100]);

  it('is no longer replicated, and its managed replicas are removed', () => {
    const planned = planReplication(input(cluster(source, ours), { retired }));
    expect(planned.steps).toEqual([]);
    expect(planned.removals).toMatchObject([{ vmid: 201, cause: 'RETIRED' }]);
    expect(planned.placements.map(describePlacement)).toContain('100@pve3 EXCLUDED VERSION_RETIRED');
  });

  it('is kept, along with any replicas that have no lineage marker', () => {
    expect(planReplication(input(cluster(source, plain), { rows, retired })).removals).toEqual([]);
  });

  it('keeps its replicas while the cluster has no quorum', () => {
    const observation = { ...cluster(source, ours), quorate: false };
    expect(planReplication(input(observation, { retired })).removals).toEqual([]);
  });
});

it('an original is not removed while it still has replicas', () => {
  const source = template({ vmid: 100, node: 'pve1' });
  const about = { generation: 'a', family: 'x', version: '1', tags: '', removeAfter: new Date(0) };
  const pendingRemovals = [{ ...about, vmid: 100, name: 't100' }];
  const list = (observation: PlanInput['observation']) => {
    const { removals, deferredRemovals } = planReplication(input(observation, { pendingRemovals }));
    return [removals.map(({ vmid }) => vmid), deferredRemovals.map(({ vmid }) => vmid)];
  };
  const seen = cluster(source);
  expect(list(seen)).toEqual([[100], []]);
  const nodes = seen.nodes.map((item) => (item.name === 'pve1' ? node('pve1', { state: 'OFFLINE' }) : item));
  expect(list({ ...seen, nodes })).toEqual([[], []]);
  const copy = template({ vmid: 201, node: 'pve2', marker: { generation: generationOf(source) } });
  expect(list(cluster(source, copy))).toEqual([[], [100]]);
});
