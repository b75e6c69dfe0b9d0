/** Follows an original whose linked clones get an earlier state of its disks, on a server with default settings. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { openNamesakeSite } from './support/namesake-site.ts';

const located = z.object({ vmid: z.int(), node: z.string() });

test("the original's own node gets a replica, and every lookup returns that", async () => {
  const site = await openNamesakeSite();
  const { hub } = site;
  onTestFinished(() => hub.close());
  await site.make(300, 'one');
  await site.settle();
  await hub.runCommand(({ context: { store } }) =>
    store.transaction(({ template }) =>
      template.updateMany({ where: { vmid: 300 }, data: { hasStaleBase: true } }),
    ),
  );
  await hub.mutate('scanCluster', { clusterId: 'lab' });
  await site.settle();

  const listReplicas = () => site.listGuests().filter(({ name }) => name === 'web-replica');
  const replicas = listReplicas();
  expect(replicas.map(({ node }) => node).sort()).toEqual(['pve1', 'pve2', 'pve3']);
  const expected = { node: 'pve1', vmid: replicas.find(({ node }) => node === 'pve1')?.vmid };
  const lookup = '{ result: resolveTemplate(name: "web", node: "pve1") { vmid node } }';
  expect(await hub.query(lookup, {}, located)).toEqual(expected);
  const distribution = '{ result: nodeDistribution(vmid: 300) { nodes { vmid node } } }';
  const { nodes } = await hub.query(distribution, {}, z.object({ nodes: z.array(located) }));
  expect(nodes.filter(({ node }) => node === 'pve1')).toEqual([expected]);

  await site.settle(3);
  expect(listReplicas()).toEqual(replicas);
  expect(await site.listWarnings()).toEqual([]);
});
