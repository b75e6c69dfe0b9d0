/** Tests the consequences of a rebuild or a deletion beyond the replicas, which `test/workflows/` covers. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { buildTemplate, original, token } from '../campaigns/fault/sweep/world.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from './support/followed-cluster.ts';

const deleteOriginal = (cluster: FollowedCluster) =>
  cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
const rebuild = (cluster: FollowedCluster) =>
  cluster.change({ do: 'add-guest', guest: buildTemplate({ ...original, vmid: 9001 }, { image: 'new' }) });
const listReplicas = (cluster: FollowedCluster) =>
  cluster.listTemplates(original.name).flatMap(({ vmid, node }) => (node === 'pve1' ? [] : vmid));

test('a rebuild under a new VMID replaces the link copy', async () => {
  const cluster = await openFollowedCluster({ link: { from: 'lab', to: 'edge', token } });
  await deleteOriginal(cluster);
  await rebuild(cluster);
  await cluster.wait(5 * minute);
  expect(cluster.listTemplates(original.name).map(({ node, image }) => [node, image])).toEqual(
    ['edge1', ...nodes].map((node) => [node, 'new/scsi0']),
  );
  const left = await cluster.query(
    '{ result: templates { nodes { state } } }',
    z.object({ nodes: z.array(z.object({ state: z.string() })) }),
  );
  const states = left.nodes.flatMap(({ state }) => (state === 'MISSING' ? [] : state));
  expect(states.toSorted()).toEqual(['PRESENT', 'PRESENT', 'PRESENT', 'PRESENT', 'PREVIOUS']);
  expect(await cluster.readWarnings()).toEqual([]);
});

test('a replica that a rebuild under a new VMID has outdated can be removed on request', async () => {
  const cluster = await openFollowedCluster({ replication: { outdated: 'keep' } });
  const vmids = listReplicas(cluster);
  await deleteOriginal(cluster);
  await rebuild(cluster);
  await cluster.wait(30 * second);
  await cluster.installation.mutate('removeReplicas', { clusterId: 'lab', vmids });
  await cluster.wait(2 * minute);
  expect(cluster.listTemplates(original.name).map(({ image }) => image)).toEqual(
    nodes.map(() => 'new/scsi0'),
  );
});

const readHeadline = (cluster: FollowedCluster) =>
  cluster.query('{ result: headline { state text } }', z.object({ state: z.string(), text: z.string() }));

test.each([
  { cause: 'is never converted', change: { template: false }, replication: {} },
  {
    cause: 'is never converted, under orphans: remove',
    change: { template: false },
    replication: { orphans: 'remove' },
  },
  {
    cause: 'keeps its excluded tag',
    change: { config: { tags: 'building' } },
    replication: { templates: { exclude: { tags: ['building'] } } },
  },
])(
  'a repeated rebuild that $cause is a note for two hours, and then a warning',
  async ({ change, replication }) => {
    const cluster = await openFollowedCluster({ replication });
    for (const _ of [1, 2]) {
      await deleteOriginal(cluster);
      await cluster.change({ do: 'add-guest', guest: { ...buildTemplate(original), ...change } });
      await cluster.wait(minute);
      cluster.clock.skip(57 * minute);
      await cluster.wait(minute);
      expect(await readHeadline(cluster)).toEqual({
        state: 'INFO',
        text: `${original.name} was deleted; its 2 replicas are kept`,
      });
    }
    await cluster.wait(3 * minute);
    expect(await readHeadline(cluster)).toEqual({
      state: 'WARNING',
      text: `Original deleted (${original.name})`,
    });
  },
);

test('removing orphans does not exclude the next template that gets the VMID of their original', async () => {
  const cluster = await openFollowedCluster();
  const vmids = listReplicas(cluster);
  await deleteOriginal(cluster);
  await cluster.wait(30 * second);
  await cluster.installation.mutate('removeReplicas', { clusterId: 'lab', vmids, excludeSources: true });
  await cluster.change({ do: 'add-guest', guest: buildTemplate({ ...original, name: 'firewall' }) });
  await cluster.wait(2 * minute);
  expect([cluster.listNodes(), cluster.listNodes('firewall')]).toEqual([[], nodes]);
});

test('the restored backup of a replica that no row remembers is not taken for a clone', async () => {
  const cluster = await openFollowedCluster();
  const [vmid = 0] = listReplicas(cluster);
  await cluster.change(
    { do: 'restore-guest', vmid, as: 150 },
    { do: 'set-guest', vmid: 150, config: { smbios1: 'uuid=00000000-0000-4000-8000-000000000150' } },
  );
  await cluster.wait(2 * minute);
  // The task log of the new node knows nothing of the restore.
  await cluster.change({ do: 'move-guest', vmid: 150, node: 'pve1' });
  await cluster.wait(2 * minute);
  expect([cluster.countClones(), await cluster.readWarnings()]).toEqual([0, ['UNVERIFIED']]);
});
