/** Tests the replicas that exist only to carry the alias of a channel. */
import { expect, it } from 'vitest';
import type { AliasDemand } from '../../../../src/features/placements/index.ts';
import type { ReplicationPolicyInput } from '../../../../src/features/placements/policy/policy.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { cluster, input, node, template } from './support/observed.ts';

const ownNode = { count: 1, ownNode: 1, everyNode: false };
const everyNode = { count: 1, ownNode: 0, everyNode: true };
const unneeded = { count: 0, ownNode: 0, everyNode: false };
const disks = {
  local: 'local:100/base-100-disk-0.qcow2,size=10G',
  san: 'san:100/base-100-disk-0.qcow2,size=10G',
  thin: 'thin:base-100-disk-0,size=10G',
};
const nodes = ['pve1', 'pve2'].map((name) => node(name, { version: '9.0.3' }));

it.each<[keyof typeof disks, AliasDemand, ReplicationPolicyInput, string[]]>([
  ['local', unneeded, {}, ['pve2 LOCAL_MIGRATE']],
  ['local', ownNode, {}, ['pve1 FULL_CLONE', 'pve2 LOCAL_MIGRATE']],
  ['local', ownNode, { nodes: { exclude: ['pve1'] } }, ['pve2 LOCAL_MIGRATE']],
  ['thin', ownNode, {}, ['pve1 LINKED_COPY', 'pve2 LINKED_MIGRATE']],
  ['san', ownNode, { sharedStorage: 'skip' }, ['pve1 FULL_CLONE']],
  ['san', ownNode, { sharedStorage: 'skip', nodes: { exclude: ['pve1'] } }, ['pve2 SHARED_TARGET']],
  ['san', everyNode, { sharedStorage: 'skip' }, ['pve2 SHARED_TARGET']],
])('an original on %s with the demand %j and the policy %j gets %j', (storage, demand, policy, expected) => {
  const original = template({ vmid: 100, node: 'pve1', config: { scsi0: disks[storage] } });
  const aliases = new Map([[100, demand]]);
  const { steps } = planReplication(input({ ...cluster(original), nodes }, { policy, aliases }));
  expect(steps.map(({ targetNode, method }) => `${targetNode} ${method}`)).toEqual(expected);
});

it.each([
  [ownNode, []],
  [{ ...unneeded, keepsReplicas: true as const }, []],
  [undefined, [101]],
  [unneeded, [101]],
])('with the demand %j, the removals next to the original are %j', (demand, expected) => {
  const replicas = ['pve1', 'pve2', 'pve3'].map((name, index) =>
    template({ vmid: 101 + index, node: name, marker: { source: 100 } }),
  );
  const aliases = new Map(demand && [[100, demand]]);
  const plan = planReplication(
    input(cluster(template({ vmid: 100, node: 'pve1' }), ...replicas), { aliases }),
  );
  expect([plan.steps, plan.removals.map(({ vmid }) => vmid)]).toEqual([[], expected]);
});
