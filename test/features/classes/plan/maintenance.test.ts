import { expect, it } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { planReset } from '../../../../src/features/classes/plan/reset.ts';
import { applyPlan, createClassFacts } from '../support/facts.ts';

const fresh = createClassFacts();
const deployed = applyPlan(fresh, planDeployment(fresh, { students: 3, teacher: true }));
const deploy = (facts: ClassFacts) => planDeployment(facts, { students: 6, teacher: true });

/** Puts pve1, which holds the original, in maintenance. */
function drain(facts: ClassFacts, spec: Partial<ClassFacts['spec']> = {}): ClassFacts {
  return {
    ...facts,
    spec: { ...facts.spec, ...spec },
    cluster: { ...facts.cluster, maintenance: new Set(['pve1']) },
  };
}

it.each([
  ['a deployment', () => deploy(drain(fresh))],
  ['a deployment that starts its VMs', () => deploy(drain(fresh, { start: true }))],
  ['a class that names the node and another one', () => deploy(drain(fresh, { nodes: ['pve1', 'pve2'] }))],
  ['adding students', () => deploy(drain(deployed))],
  ['a reset', () => planReset(drain(deployed), { numbers: [1, 2, 3], refreshBase: false })],
])('%s creates nothing on a node in maintenance, and says so', (_title, plan) => {
  const { create, warnings } = plan();
  expect(create.length).toBeGreaterThan(0);
  expect(create.map(({ node }) => node)).not.toContain('pve1');
  expect(warnings).toEqual([expect.stringContaining('pve1')]);
});

it.each([
  ['its only node', drain(fresh, { nodes: ['pve1'] })],
  [
    'the only base of a deleted original',
    drain({
      ...deployed,
      source: { ...deployed.source, gone: true },
      bases: deployed.bases.filter(({ node }) => node === 'pve1'),
    }),
  ],
])('a class is rejected if maintenance affects %s', (_title, facts) => {
  expect(() => deploy(facts)).toThrow(expect.objectContaining({ code: 'NO_NODE' }));
});
