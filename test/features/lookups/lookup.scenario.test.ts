/** A client that repeats a lookup for as long as it gets NOT_CLONEABLE, on a server with default settings. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import {
  minute,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from '../../app/support/followed-cluster.ts';
import { buildTemplate, original, token } from '../../campaigns/fault/sweep/world.ts';

const link = { from: 'lab', to: 'edge', token };
const family = {
  name: 'web',
  originals: { names: ['web-*'] },
  version: { pattern: 'web-(?<version>\\d+)' },
  aliases: { latest: 'www' },
};
const first = { vmid: 7001, name: 'web-1' };

async function lookUp(cluster: FollowedCluster, nameOrVmid: string | number, node: string) {
  const selection = typeof nameOrVmid === 'number' ? `vmid: ${nameOrVmid}` : `name: "${nameOrVmid}"`;
  const source = `{ result: resolveTemplate(${selection}, node: "${node}") { reasonCode } }`;
  const { reasonCode } = await cluster.query(source, z.object({ reasonCode: z.string().nullable() }));
  return reasonCode ?? 'found';
}

/** Expects each lookup to be told to wait, and to get no other failure from then until it succeeds. */
async function expectWaits(
  cluster: FollowedCluster,
  lookups: readonly (readonly [string | number, string])[],
) {
  const clients = lookups.map(([name, node]) => ({ name, node, answers: new Set<string>() }));
  for (let elapsed = 0; elapsed < 5 * minute; elapsed += 3 * second) {
    const waiting = clients.filter(({ answers }) => !answers.has('found'));
    if (waiting.length === 0) break;
    for (const { name, node, answers } of waiting) {
      const answer = await lookUp(cluster, name, node);
      if (answers.size > 0 || answer === 'NOT_CLONEABLE') answers.add(answer);
    }
    await cluster.wait(3 * second);
  }
  expect(clients).toEqual(
    lookups.map(([name, node]) => ({ name, node, answers: new Set(['NOT_CLONEABLE', 'found']) })),
  );
}

test('lookups wait for the copies of a changed original', async () => {
  const cluster = await openFollowedCluster({});
  // This account may change any setting in place, which takes no time. A new UUID needs a new copy.
  const config = { smbios1: 'uuid=00000000-0000-4000-8000-00000000beef' };
  await cluster.change({ do: 'set-guest', vmid: original.vmid, config });
  await expectWaits(cluster, [
    [original.name, 'pve2'],
    [original.vmid, 'pve2'],
    [`${original.name}-replica`, 'pve2'],
  ]);
});

test('lookups wait for the copies and the transfer of a first version', async () => {
  const cluster = await openFollowedCluster({ link, families: [family] });
  await cluster.change({ do: 'add-guest', guest: buildTemplate(first) });
  await expectWaits(cluster, [
    ['web-1', 'edge1'],
    ['web', 'edge1'],
    ['web', 'pve1'],
    [first.vmid, 'pve2'],
    ['www', 'pve2'],
  ]);
});

test('lookups wait from the deletion of an original until its rebuild has arrived', async () => {
  const cluster = await openFollowedCluster({ families: [family] });
  await cluster.change({ do: 'add-guest', guest: buildTemplate(first) });
  await cluster.wait(3 * minute);
  await cluster.change({ do: 'remove-guest', vmid: first.vmid, task: true });
  await cluster.wait(minute);
  const lookups = [
    ['web-1', 'pve2'],
    ['web', 'pve2'],
    ['www', 'pve2'],
  ] as const;
  for (const [name, node] of lookups) expect(await lookUp(cluster, name, node), name).toBe('NOT_CLONEABLE');
  expect(await lookUp(cluster, 'wbe', 'pve2')).toBe('TEMPLATE_NOT_FOUND');

  await cluster.change({ do: 'add-guest', guest: buildTemplate({ ...first, vmid: 7002 }) });
  await expectWaits(cluster, lookups);
});
