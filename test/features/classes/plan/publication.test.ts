import { describe, expect, it } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { planPublication } from '../../../../src/features/classes/plan/publication.ts';
import { planReset } from '../../../../src/features/classes/plan/reset.ts';
import { unknownFacts } from '../../../../src/inventory/cluster-facts.ts';
import {
  applyPlan,
  createBaseFacts,
  createClassFacts,
  createNodeFacts,
  createStorageFacts,
  gib,
  shareStorage,
} from '../support/facts.ts';
import { createBaseImage } from '../support/images.ts';

const teacher = { vmid: 10_050, node: 'pve2' };
const generation = 'published-1-0123abcd';

function withSource(facts: ClassFacts, source: Partial<ClassFacts['source']>): ClassFacts {
  return { ...facts, source: { ...facts.source, generation, ...source } };
}

const fromTeacher = (facts: ClassFacts) =>
  withSource(facts, { node: teacher.node, substitute: teacher, publication: 'NEW' });
const deploy = (students: number, facts = createClassFacts()) =>
  applyPlan(facts, planDeployment(facts, { students, teacher: true }));
const withNode = (facts: ClassFacts, node: ClassFacts['nodes'][number]) => ({
  ...facts,
  nodes: facts.nodes.map((other) => (other.name === node.name ? node : other)),
});

describe('planPublication', () => {
  it('says that it replaces a registered base', () => {
    const base = createBaseFacts(500, 'pve1', { image: createBaseImage(500, 'lab'), removable: false });
    const warn = (facts: ClassFacts) => planPublication(fromTeacher(facts), { students: 3 }).warnings.join();
    expect(warn({ ...createClassFacts(), bases: [base] })).toContain('instead of the registered base');
    expect(warn(createClassFacts())).not.toContain('registered base');
  });

  it.each([
    ['a new class', createClassFacts(), ['pve2', 'pve1', 'pve3'], 3],
    ['a deployed class', deploy(3), ['pve2', 'pve1', 'pve3'], 0],
    ['shared storage', shareStorage(createClassFacts()), ['pve2'], 3],
    [
      'an offline node',
      withNode(deploy(3), createNodeFacts('pve3', { state: 'OFFLINE' })),
      ['pve2', 'pve1'],
      0,
    ],
  ])('copies the teacher VM once for %s', (_name, facts, nodes, students) => {
    const plan = planPublication(fromTeacher(facts), { students: 3 });
    const [first, ...others] = plan.create.filter(({ role }) => role === 'BASE');
    expect([first, ...others].map((base) => base?.node)).toEqual(nodes);
    expect(first).toMatchObject({
      capture: true,
      copy: teacher,
      full: true,
      source: { vmid: 9000, generation },
    });
    expect(first?.viaLink).toBeUndefined();
    for (const base of others) expect(base).toMatchObject({ baseKey: first?.key, copy: undefined });
    expect(plan.create.filter(({ role, baseKey }) => role === 'STUDENT' && baseKey)).toHaveLength(students);
    expect(plan.remove).toEqual([]);
  });

  it('removes an unused base only after the teacher VM was copied', () => {
    const facts = deploy(2);
    const [gone, ...students] = facts.students;
    const plan = planPublication(fromTeacher({ ...facts, students }), { students: 2, removed: [1] });
    expect(plan.remove).toMatchObject([{ vmid: gone?.baseVmid, after: ['base-pve2'] }]);
  });

  const storages = [createStorageFacts({ available: gib, total: 100 * gib })];
  it.each([
    ['NO_SPACE', withNode(createClassFacts(), createNodeFacts('pve2', { storages }))],
    ['COPY_NOT_POSSIBLE', createClassFacts({ cluster: { ...unknownFacts, maintenance: new Set(['pve2']) } })],
    [
      'VMID_RANGE_TOO_SMALL',
      createClassFacts({ taken: new Set(Array.from({ length: 95 }, (_, n) => 10_000 + n)) }),
    ],
  ])('fails with %s', (code, facts) => {
    expect(() => planPublication(fromTeacher(facts), { students: 3 })).toThrow(
      expect.objectContaining({ code }),
    );
  });
});

it('a reset after a publication copies the published base to a node that has only an older base', () => {
  const deployed = deploy(1);
  const base = createBaseFacts(10_060, 'pve2', { image: { kind: 'PUBLICATION', generation } });
  const source = { node: 'pve2', substitute: base, replicas: [base], publication: 'EXISTING' } as const;
  const facts = withSource({ ...deployed, bases: [...deployed.bases, base] }, source);
  const plan = planReset(facts, { numbers: [1], refreshBase: false });
  expect(plan.create).toMatchObject([
    { key: 'base-pve1', copy: { vmid: base.vmid } },
    { baseKey: 'base-pve1' },
  ]);
  expect(plan.remove.map(({ vmid }) => vmid)).toEqual([deployed.students[0]?.vmid, deployed.bases[0]?.vmid]);
});
