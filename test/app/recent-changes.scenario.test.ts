/** The dashboard's summary of what a server with default settings really records. */
import { print } from '@0no-co/graphql.web';
import { expect, test } from 'vitest';
import { z } from 'zod';
import {
  describeChangeGroup,
  groupChanges,
  recentChangeFields,
  type RecentChange,
} from '../../src/dashboard/pages/overview/change-groups.ts';
import { buildTemplate, original } from '../campaigns/fault/sweep/world.ts';
import { minute, openFollowedCluster, type FollowedCluster } from './support/followed-cluster.ts';

const firstLine = 'subject is new on pve1, and was copied to pve2, pve3';

async function readLines(cluster: FollowedCluster): Promise<string[]> {
  await cluster.wait(8 * minute);
  const { nodes } = await cluster.query(
    `{ result: templateChanges(first: 100) { nodes { ...RecentChange } } } ${print(recentChangeFields)}`,
    z.object({ nodes: z.array(z.custom<RecentChange>()) }),
  );
  return groupChanges(nodes).map((group) => `${group.name} ${describeChangeGroup(group)}`);
}

test.each([
  { vmid: original.vmid, gapMs: 0 },
  { vmid: original.vmid, gapMs: 3 * minute },
  { vmid: 9001, gapMs: 0 },
  { vmid: 9001, gapMs: 3 * minute },
])('a rebuild as $vmid, $gapMs ms after the deletion, is one line', async ({ vmid, gapMs }) => {
  const cluster = await openFollowedCluster();
  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await cluster.wait(gapMs);
  const guest = buildTemplate({ ...original, vmid }, { image: 'new' });
  const uuid = '00000000-0000-4000-9000-000000000001';
  const meta = `creation-qemu=9.0.0,ctime=${Math.floor(cluster.clock.now() / 1000)}`;
  const config = { ...guest.config, smbios1: `uuid=${uuid}`, vmgenid: uuid, meta };
  await cluster.change({ do: 'add-guest', guest: { ...guest, config } });
  expect(await readLines(cluster)).toEqual(['subject rebuilt, and copied to pve2, pve3', firstLine]);
});

test('an edit is one line, which remains after its replicas are replaced', async () => {
  const cluster = await openFollowedCluster();
  await cluster.change({ do: 'set-guest', vmid: original.vmid, config: { memory: '4096' } });
  expect(await readLines(cluster)).toEqual(['subject edited, and updated on pve2, pve3', firstLine]);
  // The server records any change to a disk as a rebuild.
  await cluster.change({ do: 'resize-disk', vmid: original.vmid, size: 2 ** 30 });
  expect(await readLines(cluster)).toEqual([
    'subject rebuilt, and copied to pve2, pve3',
    'subject edited',
    firstLine,
  ]);
});

test('a lost replica is one line', async () => {
  const cluster = await openFollowedCluster();
  const vmid = (await cluster.findNearest(original.vmid, 'pve3')) ?? 0;
  await cluster.change({ do: 'remove-guest', vmid, task: true });
  expect(await readLines(cluster)).toEqual([
    'subject lost its replica on pve3, and was copied to pve3',
    firstLine,
  ]);
});
