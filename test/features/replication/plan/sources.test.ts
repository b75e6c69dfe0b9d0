import { assert, expect, test } from 'vitest';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { ClusterObservation } from '../../../../src/inventory/observation.ts';
import { omittedScriptNote } from '../../../../src/inventory/settings.ts';
import { cluster, gibibyte, input, template } from './support/observed.ts';

/** Lists the nodes from which pve3 can get its replica. */
function listSourceNodes(observation: ClusterObservation, policy = {}) {
  const { steps } = planReplication(input(observation, { policy }));
  const step = steps.find(({ targetNode }) => targetNode === 'pve3');
  return step?.sources?.flatMap(({ holders }) => holders.map(({ node }) => node));
}

test.each([
  ['local', [100, 201]],
  ['san', [100]],
])('a replica is not cloned if it is missing a required ISO (storage: %s)', (storage, vmids) => {
  const original = template({
    vmid: 100,
    node: 'pve1',
    config: { scsi0: 'local:100/base-100-disk-0.raw,size=10G', ide2: `${storage}:iso/a.iso,media=cdrom` },
  });
  const replica = template({
    vmid: 201,
    node: 'pve2',
    config: { scsi0: 'local:201/base-201-disk-0.raw,size=10G', ide2: 'none,media=cdrom' },
    marker: { generation: original.details?.generation },
  });
  const { steps } = planReplication(input(cluster(original, replica)));
  const sources = steps.find(({ targetNode }) => targetNode === 'pve3')?.sources;
  expect(sources?.flatMap(({ holders }) => holders.flatMap(({ vmid }) => vmid ?? []))).toEqual(vmids);
});

test('only the original is cloned if the policy says so', () => {
  const original = template({ vmid: 100, node: 'pve1' });
  const replica = template({ vmid: 201, node: 'pve2', marker: { generation: original.details?.generation } });
  for (const observation of [cluster(original), cluster(original, replica)]) {
    expect(listSourceNodes(observation)).toEqual(['pve1', 'pve2']);
    expect(listSourceNodes(observation, { copyFrom: 'originals' })).toEqual(['pve1']);
  }
});

test('a replica is not cloned if it lost a hook script that the new copy can keep', () => {
  const original = template({
    vmid: 100,
    node: 'pve1',
    config: { scsi0: 'local:100/base-100-disk-0.raw,size=10G', hookscript: 'san:snippets/hook.sh' },
  });
  const { details, ...replica } = template({
    vmid: 201,
    node: 'pve2',
    config: { scsi0: 'local:201/base-201-disk-0.raw,size=10G' },
    marker: { generation: original.details?.generation },
  });
  assert(details);
  const observation = cluster(original, {
    ...replica,
    details: { ...details, description: omittedScriptNote },
  });
  expect(planReplication(input(observation)).steps).toMatchObject([{ targetNode: 'pve3' }]);
  expect(listSourceNodes(observation)).toEqual(['pve1']);
});

test.each([
  [125, ['pve1', 'pve2']],
  [115, ['pve1']],
])('a node needs enough space to be a clone source (free space: %i GiB)', (free, nodes) => {
  const observation = cluster(template({ vmid: 100, node: 'pve1' }));
  const storages = observation.storages.map((storage) =>
    storage.node === 'pve2' ? { ...storage, available: free * gibibyte } : storage,
  );
  expect(listSourceNodes({ ...observation, storages })).toEqual(nodes);
});
