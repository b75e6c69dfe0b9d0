import { describe, expect, it } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { planPublication } from '../../../../src/features/classes/plan/publication.ts';
import { planReset } from '../../../../src/features/classes/plan/reset.ts';
import type { GuestPlan } from '../../../../src/features/classes/plan/types.ts';
import { applyPlan, createClassFacts, shareStorage } from '../support/facts.ts';

const fresh = createClassFacts();
const deployed = applyPlan(fresh, planDeployment(fresh, { students: 6, teacher: true }));
const deploy = (facts: ClassFacts) => planDeployment(facts, { students: 9, teacher: true });
const reset = (facts: ClassFacts) => planReset(facts, { numbers: [], all: true, refreshBase: false });
const listNodes = ({ create }: GuestPlan) => create.map(({ node }) => node).sort();

function publish(facts: ClassFacts, node = 'pve2'): GuestPlan {
  const teacher = { node, substitute: { vmid: 10_050, node }, generation: 'published-1-0123abcd' };
  return planPublication(
    { ...facts, source: { ...facts.source, ...teacher, publication: 'NEW' } },
    { students: 9 },
  );
}

/** By default, excludes pve1, which holds the original. */
function restrict(
  facts: ClassFacts,
  nodes: ClassFacts['policy']['nodes'] = { exclude: ['pve1'] },
): ClassFacts {
  return { ...facts, policy: { ...facts.policy, nodes } };
}

describe.each([
  ['a deployment', fresh, deploy],
  ['a deployment on shared storage', shareStorage(fresh), deploy],
  ['adding students', deployed, deploy],
  ['a publication', deployed, publish],
  ['a reset', deployed, reset],
])('%s', (_title, facts, plan) => {
  it.each([{ exclude: ['*1'] }, { include: ['pve2', 'pve3'], exclude: [] }])('follows %j', (nodes) => {
    expect(new Set(listNodes(plan(restrict(facts, nodes))))).toEqual(new Set(['pve2', 'pve3']));
  });

  it('uses an excluded node that the class names', () => {
    const named = { ...facts, spec: { ...facts.spec, nodes: ['pve1', 'pve2'] } };
    expect(listNodes(plan(restrict(named)))).toContain('pve1');
  });

  it('is rejected if no node remains', () => {
    expect(() => plan(restrict(facts, { exclude: ['*'] }))).toThrow(
      expect.objectContaining({ code: 'NO_NODE' }),
    );
  });
});

it('leaves the existing VMs and their bases alone', () => {
  expect(deploy(restrict(deployed)).remove).toEqual([]);
  expect(publish(restrict(deployed)).remove).toEqual([]);
});

it('spreads the VMs that a reset moves, and warns about each', () => {
  const plan = reset(restrict(deployed));
  expect(listNodes(plan)).toEqual(['pve2', 'pve2', 'pve2', 'pve3', 'pve3', 'pve3']);
  expect(plan.warnings).toHaveLength(2);
});

it('publishes a teacher VM that is on an excluded node', () => {
  const { create } = publish(restrict(deployed), 'pve1');
  expect(create.filter(({ node }) => node === 'pve1')).toMatchObject([{ role: 'BASE', capture: true }]);
});
