import { describe, expect, it } from 'vitest';
import { toClassStepSpecs } from '../../../../src/features/classes/handlers/step-specs.ts';
import { mergeClassSettings, type ClassRow } from '../../../../src/features/classes/model.ts';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import { planReset } from '../../../../src/features/classes/plan/reset.ts';
import type { CloneStepSpec, StepSpec } from '../../../../src/guests/step-spec.ts';
import { cloneOptionsSchema } from '../../../../src/guests/step-state.ts';
import { applyPlan, generation, createClassFacts, createNodeFacts, shareStorage } from '../support/facts.ts';

const row: ClassRow = {
  id: 7,
  markerKey: null,
  name: 'Linux 101',
  teacher: 'ada',
  description: null,
  ownerId: null,
  owner: null,
  joinToken: null,
  joinExpiresAt: null,
  joinNeverExpires: false,
  clusterId: 'lab',
  sourceVmid: 9000,
  sourceTemplateId: null,
  deletedAt: null,
  sourceName: null,
  sourceBuildId: null,
  sourceProfile: null,
  pool: 'lab-pool',
  nodes: '',
  vmidFirst: 10_000,
  vmidLast: 10_099,
  namePattern: '<class>-<n>',
  tags: 'linux,autumn',
  settings: mergeClassSettings({ settings: '{}' }, { snapshot: 'baseline', start: true }),
  state: 'DRAFT',
  generation: 0,
  imported: false,
  createdAt: new Date(0),
  updatedAt: new Date(0),
};

function toSpecs(plan: Parameters<typeof toClassStepSpecs>[1], found = row): StepSpec[] {
  let count = 0;
  return toClassStepSpecs(found, plan, () => `token-${(count += 1)}`);
}

function findCreateSpec(specs: readonly StepSpec[], kind: StepSpec['kind']): CloneStepSpec[] {
  return specs.flatMap((spec) => (spec.kind === kind && 'method' in spec ? [spec] : []));
}

describe('toClassStepSpecs', () => {
  const facts = createClassFacts({ nodes: [createNodeFacts('pve1'), createNodeFacts('pve2')] });
  const plan = planDeployment(facts, { students: 4, teacher: true });
  const specs = toSpecs(plan);

  it('creates base templates by making full clones and converting them to templates', () => {
    const [base] = findCreateSpec(specs, 'CLASS_BASE');
    expect(base).toMatchObject({
      sourceVmid: 9000,
      sourceGeneration: generation,
      method: 'FULL_CLONE',
      classId: 7,
    });
    expect(base?.recipe).toMatchObject({
      full: true,
      convert: true,
      set: { tags: '' },
      pool: 'lab-pool',
    });
    expect(base?.recipe).toMatchObject({
      start: false,
      snapshot: undefined,
      vmids: { first: 10_000, last: 10_099 },
    });
  });

  it('creates student VMs as linked clones of the planned base template', () => {
    const bases = new Map(
      findCreateSpec(specs, 'CLASS_BASE').map(({ token, targetNode }) => [token, targetNode]),
    );
    const students = findCreateSpec(specs, 'CLASS_STUDENT');
    expect(students).toHaveLength(4);
    for (const { method, targetNode, recipe, sourceVmid } of students) {
      expect([method, sourceVmid]).toEqual(['LINKED_CLONE', 0]);
      expect(bases.get(recipe.sourceStep ?? '')).toBe(targetNode);
      expect(recipe).toMatchObject({ full: false, convert: false, snapshot: 'baseline', start: true });
      expect(recipe.storages).toEqual([`${targetNode}/local-lvm`]);
    }
  });

  it('uses the storage configured for the class only for full clones', () => {
    const found = { ...row, settings: mergeClassSettings({ settings: '{}' }, { storage: 'fast' }) };
    const [base] = findCreateSpec(toSpecs(plan, found), 'CLASS_BASE');
    expect([base?.targetStorage, base?.recipe.cloneStorage]).toEqual(['fast', 'fast']);
    const [student] = findCreateSpec(toSpecs(plan, found), 'CLASS_STUDENT');
    expect([student?.targetStorage, student?.recipe.cloneStorage]).toEqual([undefined, undefined]);
  });

  it('removes the start-at-boot settings from cloned guests', () => {
    const removed = findCreateSpec(specs, 'CLASS_TEACHER').map(({ recipe }) => recipe.remove);
    expect(removed).toEqual([['onboot', 'startup']]);
  });

  it('clones directly to the target node if the storage is shared', () => {
    const shared = toSpecs(planDeployment(shareStorage(facts), { students: 4, teacher: true }));
    const students = findCreateSpec(shared, 'CLASS_STUDENT');
    expect(students).toHaveLength(4);
    expect(students.every(({ recipe }) => recipe.storages?.join() === 'ceph')).toBe(true);
    expect(
      students.map(({ targetNode, recipe }) => recipe.cloneTarget === (targetNode !== 'pve1')),
    ).not.toContain(false);
  });

  it('produces steps that depend only on earlier steps', () => {
    const before = new Set<string>();
    for (const { token, recipe, kind } of specs) {
      if (kind !== 'REMOVE') expect(cloneOptionsSchema.safeParse(recipe).success).toBe(true);
      const waits = 'sourceStep' in recipe ? [recipe.sourceStep] : [];
      expect(waits.every((other) => other === undefined || before.has(other))).toBe(true);
      expect(before.has(token)).toBe(false);
      before.add(token);
    }
  });

  it('removes the old VM before creating its replacement during a reset', () => {
    const reset = toSpecs(planReset(applyPlan(facts, plan), { numbers: [1], refreshBase: false }));
    const [student] = findCreateSpec(reset, 'CLASS_STUDENT');
    const removal = reset.find(({ kind }) => kind === 'REMOVE');
    expect(removal?.recipe).toMatchObject({
      stop: true,
      classId: 7,
      reset: { baseVmid: student?.sourceVmid },
    });
    expect(student?.recipe.after).toEqual([removal?.token]);
  });

  it.each([
    ['CLASS_BASE', ''],
    ['CLASS_TEACHER', 'linux;autumn'],
    ['CLASS_STUDENT', 'linux;autumn'],
  ] as const)('gives the guest of a %s step the tags "%s"', (kind, tags) => {
    expect(findCreateSpec(specs, kind)[0]?.recipe.set).toEqual({ tags });
  });
});
