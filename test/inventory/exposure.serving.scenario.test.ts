/** Tests how a server with default settings replaces the replicas whose access differs from their original's. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { minute, nodes, openFollowedCluster, second } from '../app/support/followed-cluster.ts';
import { original } from '../campaigns/fault/sweep/world.ts';

const { vmid } = original;
const user = 'terraform@pve';

async function openSite(options: Parameters<typeof openFollowedCluster>[0] = {}) {
  const cluster = await openFollowedCluster(options);
  await cluster.change(
    { do: 'set-user', user: { id: user } },
    { do: 'set-pool', pool: { id: 'gold' } },
    { do: 'set-acl', acl: { path: '/pool/gold', id: user, role: 'PVETemplateUser' } },
  );
  const listVmids = () => cluster.listTemplates(original.name).map((guest) => guest.vmid);
  return {
    ...cluster,
    listVmids,
    setGold: (guests: number[]) => cluster.change({ do: 'set-pool', pool: { id: 'gold', guests } }),
    listGold: () => cluster.simulator.snapshot().clusters[0]?.pools.find(({ id }) => id === 'gold')?.guests,
    /** Waits, and returns the failed lookups, lost names and warnings of that time. */
    watch: async (ms: number) => {
      const seen = new Set<string>();
      for (let elapsed = 0; elapsed < ms; elapsed += 5 * second) {
        await cluster.wait(5 * second);
        for (const code of await cluster.readWarnings()) seen.add(code);
        for (const node of nodes) {
          if ((await cluster.findNearest(vmid, node)) === undefined) seen.add(`lookup on ${node}`);
          if (!cluster.listNodes().includes(node)) seen.add(`name on ${node}`);
        }
      }
      return [...seen];
    },
  };
}

test('replicas follow their original into a pool and out of it, and serve until then', async () => {
  const site = await openSite();
  await site.setGold([vmid]);
  expect(await site.watch(3 * minute)).toEqual([]);
  expect(site.listGold()?.toSorted((a, b) => a - b)).toEqual(site.listVmids().toSorted((a, b) => a - b));

  await site.setGold(site.listVmids().filter((other) => other !== vmid));
  expect(await site.watch(3 * minute)).toEqual([]);
  expect([site.listGold(), site.listNodes(), site.countClones()]).toEqual([[], nodes, 4]);
  const changes = await site.query(
    '{ result: templateChanges(first: 2) { nodes { kind detail } } }',
    z.object({ nodes: z.array(z.unknown()) }),
  );
  const removal = { kind: 'REMOVED', detail: expect.stringContaining(user) };
  expect(changes.nodes).toEqual([removal, removal]);
});

test('replicas stay outside the pool if the policy keeps outdated ones', async () => {
  const site = await openSite({ replication: { outdated: 'keep' } });
  await site.setGold([vmid]);
  expect(await site.watch(3 * minute)).toEqual(['GRANT_NOT_INHERITED']);
  expect(site.countClones()).toBe(0);
});

test('if its successor fails, an exposed replica is deleted, and one that lacks a grant serves on', async () => {
  const site = await openSite();
  const [, exposed = 0, lacking] = site.listVmids();
  await site.change(
    {
      do: 'fault-on',
      fault: { kind: 'task-fails', type: 'qmclone', message: 'no space left on device' },
    },
    { do: 'set-user', user: { id: 'student@pve' } },
    { do: 'set-pool', pool: { id: 'public', guests: [exposed] } },
    { do: 'set-acl', acl: { path: '/pool/public', id: 'student@pve', role: 'PVETemplateUser' } },
  );
  await site.setGold([vmid]);
  await site.wait(4 * minute);
  expect([site.hasGuest(exposed), await site.findNearest(vmid, 'pve3')]).toEqual([false, lacking]);
});
