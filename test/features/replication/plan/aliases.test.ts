/** Tests the replicas that exist only to carry the alias of a channel. */
import { expect, it } from 'vitest';
import type { ReplicationPolicyInput } from '../../../../src/features/placements/policy/policy.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { cluster, input, node, template } from './support/observed.ts';
import { withAlias } from './support/plan-case.ts';

const families = {
  'an alias': withAlias('debian'),
  'an alias for each node': withAlias('debian-<node>'),
  'an alias on another version': withAlias('debian', 2),
  'a dormant family': { dormant: true },
  'no family': undefined,
};
const disks = {
  local: 'local:100/base-100-disk-0.qcow2,size=10G',
  san: 'san:100/base-100-disk-0.qcow2,size=10G',
  thin: 'thin:base-100-disk-0,size=10G',
};
const nodes = ['pve1', 'pve2'].map((name) => node(name, { version: '9.0.3' }));

it.each<[keyof typeof disks, keyof typeof families, ReplicationPolicyInput, string[]]>([
  ['local', 'an alias on another version', {}, ['pve2 LOCAL_MIGRATE']],
  ['local', 'an alias', {}, ['pve1 FULL_CLONE', 'pve2 LOCAL_MIGRATE']],
  ['local', 'an alias', { nodes: { exclude: ['pve1'] } }, ['pve2 LOCAL_MIGRATE']],
  ['thin', 'an alias', {}, ['pve1 LINKED_COPY', 'pve2 LINKED_MIGRATE']],
  ['san', 'an alias', { sharedStorage: 'skip' }, ['pve1 FULL_CLONE']],
  ['san', 'an alias', { sharedStorage: 'skip', nodes: { exclude: ['pve1'] } }, ['pve2 SHARED_TARGET']],
  ['san', 'an alias for each node', { sharedStorage: 'skip' }, ['pve1 FULL_CLONE', 'pve2 SHARED_TARGET']],
])('an original on %s with %s and the policy %j gets %j', (storage, kind, policy, expected) => {
  const original = template({ vmid: 100, node: 'pve1', config: { scsi0: disks[storage] } });
  const { steps } = planReplication(
    input({ ...cluster(original), nodes }, { policy, family: families[kind] }),
  );
  expect(steps.map(({ targetNode, method }) => `${targetNode} ${method}`)).toEqual(expected);
});

it.each<[keyof typeof families, number[]]>([
  ['an alias', []],
  ['a dormant family', []],
  ['no family', [101]],
  ['an alias on another version', [101]],
])('with %s, the removals next to the original are %j', (kind, expected) => {
  const replicas = ['pve1', 'pve2', 'pve3'].map((name, index) =>
    template({ vmid: 101 + index, node: name, marker: { source: 100 } }),
  );
  const plan = planReplication(
    input(cluster(template({ vmid: 100, node: 'pve1' }), ...replicas), { family: families[kind] }),
  );
  expect([plan.steps, plan.removals.map(({ vmid }) => vmid)]).toEqual([[], expected]);
});
