import { expect, it } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { planReset } from '../../../../src/features/classes/plan/reset.ts';
import { applyPlan, createClassFacts, shareStorage } from '../support/facts.ts';

const local = createClassFacts();
const shared = shareStorage(local);
const deploy = (facts: ClassFacts) => planDeployment(facts, { students: 3, teacher: true });
const reset = (facts: ClassFacts, refreshBase = false) =>
  planReset(facts, { numbers: [], all: true, refreshBase });
const refusal = expect.objectContaining({
  code: 'COPY_NOT_POSSIBLE',
  message: expect.stringMatching(/^Node pve3 /),
});

/** Upgrades every node but one. The original is on pve1. */
function upgrade(facts: ClassFacts, except = 'pve3'): ClassFacts {
  const versions = new Map(facts.nodes.map(({ name }) => [name, name === except ? '9.2.11' : '9.3.1']));
  return { ...facts, cluster: { ...facts.cluster, versions } };
}

it.each([
  ['local', local],
  ['shared', shared],
])('a deployment on %s storage skips a node that is too old, and names it', (_storage, facts) => {
  const { create, warnings } = deploy(upgrade(facts));
  expect(create.filter(({ role }) => role === 'STUDENT')).toHaveLength(3);
  expect(new Set(create.map(({ node }) => node))).toEqual(new Set(['pve1', 'pve2']));
  expect(warnings).toEqual([expect.stringMatching(/^Node pve3 /)]);
});

it('a deployment uses an old node that has the original or a replica', () => {
  const replica = { ...local, source: { ...local.source, replicas: [{ vmid: 100, node: 'pve3' }] } };
  expect(deploy(upgrade(local, 'pve1')).warnings).toEqual([]);
  const { create, warnings } = deploy(upgrade(replica));
  expect(warnings).toEqual([]);
  expect(create.find(({ key }) => key === 'base-pve3')).toMatchObject({
    copy: { vmid: 100 },
    alternatives: [],
  });
});

it('a deployment is refused if its only node is too old', () => {
  expect(() => deploy(upgrade({ ...local, spec: { ...local.spec, nodes: ['pve3'] } }))).toThrow(refusal);
});

it('a reset is refused if the base is on a newer node', () => {
  expect(() => reset(upgrade(applyPlan(shared, deploy(shared))))).toThrow(refusal);
});

it('a reset works from a base on the old node, unless that base must be replaced', () => {
  const deployed = upgrade(applyPlan(local, deploy(local)));
  expect(reset(deployed).create.map(({ node }) => node)).toContain('pve3');
  const rebuilt = { ...deployed, source: { ...deployed.source, generation: 'fedcba9876543210' } };
  expect(() => reset(rebuilt, true)).toThrow(refusal);
});
