import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import {
  applyPlan,
  gib,
  createClassFacts,
  createNodeFacts,
  createStorageFacts,
  shareStorage,
} from '../support/facts.ts';

const complete = { students: 30, teacher: true };

function countByNode(plan: ReturnType<typeof planDeployment>): number[] {
  const nodes = plan.create.filter(({ role }) => role === 'STUDENT').map(({ node }) => node);
  return [...Map.groupBy(nodes, (node) => node).values()].map((group) => group.length);
}

const clusters: fc.Arbitrary<ClassFacts> = fc
  .record({
    nodes: fc.uniqueArray(fc.stringMatching(/^pve[1-9]$/), { minLength: 1, maxLength: 6 }),
    shared: fc.boolean(),
    replicas: fc.nat(3),
  })
  .map(({ nodes, shared, replicas }) => {
    const [first = 'pve1', ...others] = nodes;
    const local = createClassFacts({ nodes: nodes.map((name) => createNodeFacts(name)) });
    const copies = others
      .slice(0, replicas)
      .map((node, index) => ({ vmid: 9100 + index, node, generation: 'a' }));
    const facts = { ...local, source: { ...local.source, node: first, replicas: copies } };
    return shared ? shareStorage(facts) : facts;
  });

describe('planDeployment for 30 students on 3 nodes', () => {
  it('accepts a VMID range of exactly the required size and rejects a smaller one', () => {
    const facts = createClassFacts();
    const needed = planDeployment(facts, complete).create.length;
    const planIn = (size: number) => {
      const vmids = { first: 70_000, last: 70_000 + size - 1 };
      return planDeployment({ ...facts, spec: { ...facts.spec, vmids } }, complete);
    };
    expect(planIn(needed).create).toHaveLength(needed);
    expect(() => planIn(needed - 1)).toThrow(`needs ${needed} VMIDs`);
  });

  it('creates a base template on each node if the storage is local', () => {
    const plan = planDeployment(createClassFacts(), complete);
    expect(plan.create.map(({ role }) => role)).toEqual([
      ...Array.from({ length: 3 }, () => 'BASE'),
      'TEACHER',
      ...Array.from({ length: 30 }, () => 'STUDENT'),
    ]);
    const students = plan.create.filter(({ role }) => role === 'STUDENT');
    expect(
      students.every(
        ({ full, transfer, node, baseKey }) =>
          !full && transfer === 'SAME_NODE' && baseKey === `base-${node}`,
      ),
    ).toBe(true);
    expect(countByNode(plan)).toEqual([10, 10, 10]);
    expect(plan.warnings).toEqual([]);
  });

  it('creates a single base template if the storage is shared', () => {
    const plan = planDeployment(shareStorage(createClassFacts()), complete);
    expect(plan.create.filter(({ role }) => role === 'BASE')).toMatchObject([
      { node: 'pve1', transfer: 'SAME_NODE', full: true },
    ]);
    const students = plan.create.filter(({ role }) => role === 'STUDENT');
    expect(
      students.every(({ transfer, node }) => transfer === (node === 'pve1' ? 'SAME_NODE' : 'TARGET')),
    ).toBe(true);
    expect(students.every(({ full, baseKey }) => !full && baseKey === 'base-pve1')).toBe(true);
    expect(countByNode(plan)).toEqual([10, 10, 10]);
  });

  it('creates the base template from a local replica if the node already has a replica', () => {
    const facts = createClassFacts();
    const replica = { vmid: 9101, node: 'pve2', generation: 'x' };
    const plan = planDeployment({ ...facts, source: { ...facts.source, replicas: [replica] } }, complete);
    expect(plan.create.find(({ key }) => key === 'base-pve2')).toMatchObject({
      transfer: 'SAME_NODE',
      copy: replica,
    });
    expect(plan.create.find(({ key }) => key === 'base-pve3')).toMatchObject({ transfer: 'MIGRATE' });
  });
});

describe('teacher VM placement', () => {
  const place = (...nodes: ReturnType<typeof createNodeFacts>[]) => {
    const plan = planDeployment(createClassFacts({ nodes }), { students: 0, teacher: true });
    return plan.create.find(({ role }) => role === 'TEACHER')?.node;
  };

  it('prefers the node that has the original template', () => {
    const unknown = createNodeFacts('pve2', { freeMemory: undefined });
    const [small, large] = [createNodeFacts('pve3', { freeMemory: gib }), createNodeFacts('pve4')];
    expect(place(small, large, createNodeFacts('pve1'))).toBe('pve1');
    expect(place(small, large, unknown)).toBe('pve4');
    expect(place(unknown, small)).toBe('pve3');
    expect(place(small, unknown)).toBe('pve3');
  });
});

it('planDeployment reuses existing base templates even if the original template was rebuilt', () => {
  const before = applyPlan(
    createClassFacts(),
    planDeployment(createClassFacts(), { students: 3, teacher: false }),
  );
  const facts = { ...before, source: { ...before.source, generation: 'fedcba9876543210' } };
  const { create } = planDeployment(facts, { students: 6, teacher: false });
  expect(create.map(({ role }) => role)).toEqual(['STUDENT', 'STUDENT', 'STUDENT']);
  expect(create.every(({ source }) => before.bases.some(({ vmid }) => vmid === source?.vmid))).toBe(true);
});

it('planDeployment places new student VMs on the nodes that have the fewest student VMs', () => {
  const facts = createClassFacts();
  const few = planDeployment({ ...facts, nodes: facts.nodes.slice(0, 1) }, { students: 4, teacher: false });
  const more = planDeployment({ ...applyPlan(facts, few) }, { students: 12, teacher: false });
  expect(countByNode(more)).toEqual([4, 4]);
});

describe('planDeployment validation', () => {
  it('requires allowFullClones if the storage does not support linked clones', () => {
    const facts = createClassFacts();
    const thick = createStorageFacts({ name: 'vg', type: 'lvm' });
    const onThick = {
      ...facts,
      source: {
        ...facts.source,
        drives: [{ drive: 'scsi0', use: 'DISK' as const, storage: 'vg' }],
        baseVolumes: false,
        canLink: false,
      },
      nodes: facts.nodes.map((node) => ({ ...node, storages: [thick] })),
    };
    expect(() => planDeployment(onThick, complete)).toThrow(
      /vg \(lvm\) does not support linked clones.*allowFullClones/,
    );
    const allowed = { ...onThick, spec: { ...onThick.spec, allowFullClones: true } };
    const students = planDeployment(allowed, complete).create.filter(({ role }) => role === 'STUDENT');
    expect(students).toHaveLength(complete.students);
    expect(students.every(({ full, bytes }) => full && bytes === 8 * gib)).toBe(true);
  });

  it('rejects a source from which Proxmox cannot create linked clones, regardless of storage type', () => {
    const facts = createClassFacts();
    const rejected = { ...facts, source: { ...facts.source, canLink: false } };
    expect(() => planDeployment(rejected, complete)).toThrow(
      expect.objectContaining({ code: 'LINKED_CLONES_NOT_POSSIBLE' }),
    );
  });

  it('rejects a VMID range that is too small', () => {
    const facts = createClassFacts();
    const small = { ...facts, spec: { ...facts.spec, vmids: { first: 10_000, last: 10_032 } } };
    expect(() => planDeployment(small, complete)).toThrow(
      /needs 34 VMIDs, but its range 10000–10032 has only 33 free/,
    );
  });

  it('rejects a requested node that is unusable', () => {
    const facts = createClassFacts({
      nodes: [
        createNodeFacts('pve1'),
        createNodeFacts('pve2', { storages: [] }),
        createNodeFacts('pve3', { state: 'OFFLINE' }),
      ],
    });
    for (const [node, reason] of Object.entries({
      pve2: 'does not accept guest disks',
      pve3: 'is offline',
      pve4: 'does not exist in the cluster',
    })) {
      const request = { ...facts, spec: { ...facts.spec, nodes: ['pve1', node] } };
      expect(() => planDeployment(request, complete)).toThrow(new RegExp(`pve.*${reason}`));
    }
    expect(countByNode(planDeployment(facts, complete))).toEqual([30]);
  });

  it('rejects a cluster without a usable node', () => {
    const facts = createClassFacts({
      nodes: [createNodeFacts('pve1', { storages: [createStorageFacts({ active: false })] })],
    });
    expect(() => planDeployment(facts, complete)).toThrow(expect.objectContaining({ code: 'NO_NODE' }));
  });
});

describe('planDeployment', () => {
  it("chooses the teacher's node by free memory if the source node is offline", async () => {
    const nodes = [
      createNodeFacts('pve1', { state: 'OFFLINE' }),
      createNodeFacts('pve2', { freeMemory: undefined }),
      createNodeFacts('pve3', { freeMemory: gib }),
      createNodeFacts('pve4', { freeMemory: 2 * gib }),
      createNodeFacts('pve5', { freeMemory: undefined }),
    ];
    const inAnyOrder = fc.shuffledSubarray(nodes, { minLength: nodes.length });
    await fc.assert(
      fc.property(inAnyOrder, (shuffled) => {
        const { create } = planDeployment(createClassFacts({ nodes: shuffled }), {
          students: 0,
          teacher: true,
        });
        expect(create).toMatchObject([{ role: 'TEACHER', node: 'pve4' }]);
      }),
    );
  });

  it('places the teacher VM on a node with a replica if the source node is offline', () => {
    const nodes = ['pve1', 'pve2', 'pve3'].map((name) =>
      createNodeFacts(name, { state: name === 'pve1' ? 'OFFLINE' : 'ONLINE' }),
    );
    const facts = createClassFacts({ nodes });
    const source = { ...facts.source, replicas: [{ vmid: 9100, node: 'pve3', generation: 'a' }] };
    const { create } = planDeployment({ ...facts, source }, { students: 0, teacher: true });
    expect(create).toMatchObject([{ role: 'TEACHER', node: 'pve3' }]);
  });

  it('plans nothing when a completed request is repeated', async () => {
    await fc.assert(
      fc.property(clusters, fc.nat(40), fc.boolean(), (facts, students, teacher) => {
        const after = applyPlan(facts, planDeployment(facts, { students, teacher }));
        expect(planDeployment(after, { students, teacher }).create).toEqual([]);
      }),
    );
  });

  it('creates each missing student VM exactly once', async () => {
    await fc.assert(
      fc.property(
        clusters,
        fc.uniqueArray(fc.integer({ min: 1, max: 20 })),
        fc.nat(20),
        (facts, lost, students) => {
          const deployed = applyPlan(facts, planDeployment(facts, { students: 20, teacher: false }));
          const broken = {
            ...deployed,
            students: deployed.students.filter(({ number }) => !lost.includes(number)),
          };
          const { create } = planDeployment(broken, { students, teacher: false });
          expect(create.flatMap(({ number = [] }) => number)).toEqual(
            lost.filter((n) => n <= students).toSorted((a, b) => a - b),
          );
        },
      ),
    );
  });

  it('clones each student VM from a base template that its node can access', async () => {
    await fc.assert(
      fc.property(clusters, fc.nat(40), (facts, students) => {
        const { create } = planDeployment(facts, { students, teacher: true });
        const bases = create.filter(({ role }) => role === 'BASE');
        const shared = facts.nodes.every(({ storages }) => storages.every((storage) => storage.shared));
        expect(bases.length).toBeLessThanOrEqual(shared ? 1 : facts.nodes.length);
        for (const student of create.filter(({ role }) => role === 'STUDENT')) {
          const base = bases.find(({ key }) => key === student.baseKey);
          expect(base?.node === student.node || shared).toBe(true);
          expect(student.full).toBe(false);
        }
      }),
    );
  });

  it('distributes student VMs evenly across the nodes', async () => {
    await fc.assert(
      fc.property(clusters, fc.integer({ min: 6, max: 60 }), (facts, students) => {
        const counts = countByNode(planDeployment(facts, { students, teacher: false }));
        expect(counts).toHaveLength(facts.nodes.length);
        expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
      }),
    );
  });

  it('warns about deployment risks such as low memory', () => {
    const tight = [createStorageFacts({ available: gib, total: 1.5 * gib })];
    const facts = createClassFacts({
      nodes: [createNodeFacts('pve1', { freeMemory: gib, storages: tight })],
    });
    const { warnings } = planDeployment(facts, { students: 2, teacher: false });
    expect(warnings.join('\n')).toMatch(/not enough free memory for 1 .*\n.*thin-provisioned/);
  });
});

describe('the space for full clones of an 8 GiB template', () => {
  const noSpace = expect.objectContaining({ code: 'NO_SPACE' });
  const withFree = (sizes: number[], shared = false) =>
    createClassFacts({
      nodes: sizes.map((free, index) =>
        createNodeFacts(`pve${index + 1}`, {
          storages: [createStorageFacts({ total: 100 * gib, available: free * gib, shared })],
        }),
      ),
    });
  const deploy = (facts: ClassFacts, spec: Partial<ClassFacts['spec']> = {}) =>
    planDeployment({ ...facts, spec: { ...facts.spec, ...spec } }, { students: 4, teacher: true });

  it('is counted per node and excludes linked clones', () => {
    expect(deploy(withFree([34, 18])).warnings).toEqual([]);
  });

  it.each([
    ['a base template', withFree([34, 17]), {}],
    ['the teacher VM', withFree([33, 18]), {}],
    ['the temporary clone', withFree([17, 90]), { nodes: ['pve2'] }],
    ['a clone on shared storage', withFree([25, 25], true), {}],
  ])('is insufficient if %s would use reserved storage space', (_, facts, spec) => {
    expect(() => deploy(facts, spec)).toThrow(noSpace);
    expect(
      deploy({ ...facts, policy: { reservePercent: 0, nodes: { exclude: [] } } }, spec).warnings,
    ).toEqual([]);
  });

  it('is unlimited if the requested storage does not report its free space', () => {
    const storages = [
      createStorageFacts({ available: 0 }),
      createStorageFacts({ name: 'big', available: undefined }),
    ];
    const facts = createClassFacts({ nodes: [createNodeFacts('pve1', { storages })] });
    expect(deploy(facts, { storage: 'big' }).warnings).toEqual([]);
  });
});
