import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { findOlderBases, planReset } from '../../../../src/features/classes/plan/reset.ts';
import {
  applyPlan,
  createBaseFacts,
  createClassFacts,
  createNodeFacts,
  shareStorage,
} from '../support/facts.ts';

function deploy(students = 6, facts = createClassFacts()) {
  return applyPlan(facts, planDeployment(facts, { students, teacher: true }));
}

function rebuild(facts: ClassFacts): ClassFacts {
  return { ...facts, source: { ...facts.source, generation: 'fedcba9876543210' } };
}

describe('planReset', () => {
  it('replaces the old VM with a clone that has the same VMID', () => {
    const facts = deploy();
    const old = facts.students.find(({ number }) => number === 2);
    const plan = planReset(facts, { numbers: [2], refreshBase: false });
    expect(plan.create).toMatchObject([
      {
        key: 'student-2',
        vmid: old?.vmid,
        after: [`remove-${old?.vmid}`],
        node: old?.node,
        full: false,
        source: { vmid: old?.baseVmid },
      },
    ]);
    expect(plan.remove).toMatchObject([{ vmid: old?.vmid, after: [] }]);
  });

  it('recreates student VMs from the rebuilt original template', () => {
    let facts = rebuild(deploy(3, createClassFacts({ nodes: [createNodeFacts('pve1')] })));
    const [oldBase] = facts.bases;
    for (const number of [1, 2, 3]) {
      const plan = planReset(facts, { numbers: [number], refreshBase: true });
      expect(plan.create.filter(({ role }) => role === 'BASE')).toHaveLength(number === 1 ? 1 : 0);
      expect(plan.remove.some(({ vmid }) => vmid === oldBase?.vmid)).toBe(number === 3);
      facts = applyPlan(facts, plan);
    }
    expect(facts.bases).toHaveLength(1);
    expect(facts.students.every(({ baseVmid }) => baseVmid === facts.bases[0]?.vmid)).toBe(true);
  });

  it('keeps base templates that were registered manually, or have the current image', () => {
    const image = { kind: 'ORIGINAL', generation: 'old' } as const;
    const facts = createClassFacts({
      bases: [
        createBaseFacts(1, 'pve1', { image }),
        createBaseFacts(2, 'pve1', { image, removable: false }),
        createBaseFacts(3, 'pve1'),
      ],
    });
    expect(findOlderBases(facts).map(({ vmid }) => vmid)).toEqual([1]);
  });

  it('keeps all older base templates if any VM was cloned from an unknown base template', () => {
    const deployed = rebuild(deploy(3, createClassFacts({ nodes: [createNodeFacts('pve1')] })));
    const students = deployed.students.map((student) =>
      student.number === 2 ? { ...student, baseVmid: undefined } : { ...student, baseVmid: 4711 },
    );
    const plan = planReset({ ...deployed, students }, { numbers: [1], refreshBase: true });
    expect(plan.remove.map(({ role }) => role)).toEqual(['STUDENT']);
  });

  it('moves a student VM off an unusable node', () => {
    const facts = deploy();
    const nodes = facts.nodes.map((node) => (node.name === 'pve2' ? { ...node, storages: [] } : node));
    const lost = facts.students.find(({ node }) => node === 'pve2');
    const [machine] = planReset(
      { ...facts, nodes },
      { numbers: [lost?.number ?? 0], refreshBase: false },
    ).create;
    expect(['pve1', 'pve3']).toContain(machine?.node);
    // All other students are now on pve1, so pve3 has the fewest.
    const students = facts.students.map((student) =>
      student.number === lost?.number ? student : { ...student, node: 'pve1' },
    );
    const [other] = planReset(
      { ...facts, nodes, students },
      { numbers: [lost?.number ?? 0], refreshBase: false },
    ).create;
    expect(other?.node).toBe('pve3');
  });

  it('rejects a reset if the node of the VM is offline', () => {
    const facts = deploy();
    const nodes = facts.nodes.map((node) =>
      node.name === facts.students[0]?.node ? { ...node, state: 'OFFLINE' as const } : node,
    );
    expect(() => planReset({ ...facts, nodes }, { numbers: [1], refreshBase: false })).toThrow(
      expect.objectContaining({ code: 'RESET_BLOCKED' }),
    );
  });

  it('rejects a reset if the student has no managed VM', () => {
    const facts = deploy();
    expect(() => planReset(facts, { numbers: [99], refreshBase: false })).toThrow(/no VM for student 99/);
    const attached = facts.students.map((student) => ({ ...student, managed: false }));
    expect(() => planReset({ ...facts, students: attached }, { numbers: [1], refreshBase: false })).toThrow(
      expect.objectContaining({ code: 'NOT_MANAGED' }),
    );
  });

  it('resets only the VMs of the selected students', async () => {
    await fc.assert(
      fc.property(
        fc.subarray([1, 2, 3, 4, 5, 6, 7], { minLength: 1 }),
        fc.boolean(),
        fc.boolean(),
        (numbers, shared, newer) => {
          const deployed = deploy(7, shared ? shareStorage(createClassFacts()) : createClassFacts());
          const facts = newer ? rebuild(deployed) : deployed;
          const plan = planReset(facts, { numbers, refreshBase: newer });
          const students = plan.create.filter(({ role }) => role === 'STUDENT').map(({ number }) => number);
          expect(students).toEqual(numbers);
          const after = applyPlan(facts, plan);
          expect(after.students).toHaveLength(7);
          const others = facts.students.filter(({ number }) => !numbers.includes(number));
          expect(after.students).toEqual(expect.arrayContaining(others));
          const bases = new Set(after.bases.map(({ vmid }) => vmid));
          expect(after.students.every(({ baseVmid = 0 }) => bases.has(baseVmid))).toBe(true);
        },
      ),
    );
  });
});
