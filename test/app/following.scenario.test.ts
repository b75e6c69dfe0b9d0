/** Tests that a server with default settings follows what people do in Proxmox, without anyone asking it to. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { buildTemplate, original, token } from '../campaigns/fault/sweep/world.ts';
import { machine } from '../features/replication/support/small-world.ts';
import { otherIdentity } from '../support/environment/request-watch.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from './support/followed-cluster.ts';

const { vmid } = original;
const added = { vmid: 8000, name: 'added' };

const edit = (cluster: FollowedCluster, config: Record<string, string> = { ciuser: 'alice' }) =>
  cluster.change({ do: 'set-guest', vmid, config });
const deleteReplica = (cluster: FollowedCluster) =>
  cluster.change({
    do: 'remove-guest',
    vmid: cluster.listTemplates(original.name).at(-1)?.vmid ?? 0,
    task: true,
  });
const listUsers = (cluster: FollowedCluster) =>
  cluster.listTemplates(original.name).map(({ config }) => config['ciuser']);
const listRenames = ({ requests }: FollowedCluster) =>
  requests.filter(({ body }) => body.includes('outdated-'));

async function readNode(cluster: FollowedCluster, wanted: number) {
  const source = '{ result: templates { nodes { vmid node state } } }';
  const shape = z.object({
    nodes: z.array(z.object({ vmid: z.int(), node: z.string(), state: z.string() })),
  });
  const rows = (await cluster.query(source, shape)).nodes;
  return rows.find((row) => row.vmid === wanted && row.state !== 'MISSING')?.node;
}

interface Change {
  make(cluster: FollowedCluster): unknown;
  /** Whether the API shows the change, before any copy is made. */
  isNoticed(cluster: FollowedCluster): Promise<boolean>;
  /** Whether Proxmox has everything that it should have. */
  isFollowed(cluster: FollowedCluster): boolean;
}

const isOn = (cluster: FollowedCluster, wanted: string[], name?: string) =>
  cluster.listNodes(name).join() === wanted.join();
const hasNoLookup = async (cluster: FollowedCluster) =>
  (await cluster.findNearest(vmid, 'pve3')) === undefined;

const changes: Record<string, Change> = {
  'a new original': {
    make: (cluster) => cluster.change({ do: 'add-guest', guest: buildTemplate(added) }),
    isNoticed: async (cluster) => (await readNode(cluster, added.vmid)) === 'pve1',
    isFollowed: (cluster) => isOn(cluster, nodes, added.name),
  },
  'an edited original': {
    make: edit,
    isNoticed: hasNoLookup,
    isFollowed: (cluster) => listUsers(cluster).join() === 'alice,alice,alice',
  },
  'a rebuilt original': {
    make: (cluster) => {
      const guest = buildTemplate(original, { image: 'rebuilt' });
      return cluster.change(
        { do: 'remove-guest', vmid, task: true },
        { do: 'add-guest', guest: { ...guest, config: { ...guest.config, ...otherIdentity } } },
      );
    },
    isNoticed: hasNoLookup,
    isFollowed: (cluster) =>
      isOn(cluster, nodes) &&
      cluster.listTemplates(original.name).every(({ image }) => image === 'rebuilt/scsi0'),
  },
  'a moved original': {
    make: async (cluster) => {
      await deleteReplica(cluster);
      await cluster.migrate(vmid, 'pve3');
    },
    isNoticed: async (cluster) => (await readNode(cluster, vmid)) === 'pve3',
    isFollowed: (cluster) => isOn(cluster, nodes),
  },
  'a deleted original': {
    make: (cluster) => cluster.change({ do: 'remove-guest', vmid, task: true }),
    isNoticed: async (cluster) => (await readNode(cluster, vmid)) === undefined,
    isFollowed: (cluster) => isOn(cluster, ['pve2', 'pve3']),
  },
  'a deleted replica': {
    make: deleteReplica,
    isNoticed: hasNoLookup,
    isFollowed: (cluster) => isOn(cluster, nodes),
  },
  'a new node': {
    make: (cluster) => cluster.join(),
    isNoticed: async (cluster) => {
      const shape = z.array(z.object({ nodes: z.array(z.unknown()) }));
      const [lab] = await cluster.query('{ result: clusters { nodes { name } } }', shape);
      return lab?.nodes.length === 4;
    },
    isFollowed: (cluster) => isOn(cluster, [...nodes, 'pve4']),
  },
};

describe.each(Object.entries(changes))('%s', (_, { make, isNoticed, isFollowed }) => {
  test('is followed within two minutes, without a warning about the work', async () => {
    const cluster = await openFollowedCluster();
    await make(cluster);
    const seen = new Set<string>();
    for (let elapsed = 0; elapsed < 2 * minute; elapsed += 5 * second) {
      await cluster.wait(5 * second);
      for (const code of await cluster.readWarnings()) seen.add(code);
    }
    expect(isFollowed(cluster)).toBe(true);
    expect([...seen]).toEqual([]);
  });

  test('is noticed during a long run, and followed after it', async () => {
    const cluster = await openFollowedCluster();
    await cluster.startLongRun();
    const [long] = await cluster.readRuns();
    const isRunning = async () =>
      (await cluster.readRuns()).some(({ id, status }) => id === long?.id && status === 'RUNNING');
    await make(cluster);
    await cluster.wait(minute);
    expect([await isNoticed(cluster), await isRunning()]).toEqual([true, true]);
    while (await isRunning()) await cluster.wait(30 * second);
    // A new node also gets the large template. The timer's run is much later.
    await cluster.wait(6 * minute);
    expect(isFollowed(cluster)).toBe(true);
  });
});

test('an edited original is followed within 45 seconds, and its replicas keep their names', async () => {
  const cluster = await openFollowedCluster();
  await edit(cluster);
  await cluster.wait(45 * second);
  expect(listUsers(cluster)).toEqual(['alice', 'alice', 'alice']);
  expect([listRenames(cluster), cluster.countClones()]).toEqual([[], 0]);
});

test.each([
  ['the policy has a schedule', { replication: { schedule: '0 0 29 2 *' } }],
  ['timed runs are off', { environment: { REPLICATION_INTERVAL: '0' } }],
])('the replicas of an edited original are withdrawn if %s', async (_, options) => {
  const cluster = await openFollowedCluster(options);
  await edit(cluster);
  await cluster.wait(2 * minute);
  expect([cluster.listNodes(), await cluster.readWarnings()]).toEqual([['pve1'], ['OUTDATED']]);
  expect(await cluster.readRuns()).toHaveLength(1);
});

test('a replica whose update fails is withdrawn, and waits for its retry even after a restart', async () => {
  const cluster = await openFollowedCluster();
  const countUpdates = () => cluster.requests.filter(({ body }) => body.includes('ciuser')).length;
  const fault = {
    kind: 'refuse',
    status: 403,
    reason: 'Forbidden',
    method: 'PUT',
    path: '/config',
    times: 2,
  } as const;
  await cluster.change({ do: 'fault-on', fault });
  await edit(cluster);
  await cluster.wait(minute);
  expect([cluster.listNodes(), countUpdates()]).toEqual([['pve1'], 2]);
  expect(await cluster.readWarnings()).toContain('FORBIDDEN');
  await cluster.installation.stop();
  await cluster.installation.start();
  await cluster.wait(3 * minute);
  expect(countUpdates()).toBe(2);
  await cluster.wait(3 * minute);
  expect(listUsers(cluster)).toEqual(['alice', 'alice', 'alice']);
});

test('an update that waits for a long run is no warning, and the replicas keep their names', async () => {
  const cluster = await openFollowedCluster();
  await cluster.startLongRun();
  await edit(cluster);
  await cluster.wait(2 * minute);
  expect([await cluster.readWarnings(), cluster.listNodes()]).toEqual([[], nodes]);
});

test('a modified replica is withdrawn at once', async () => {
  const cluster = await openFollowedCluster();
  const replica = cluster.listTemplates(original.name).at(-1)?.vmid ?? 0;
  await cluster.change({ do: 'set-guest', vmid: replica, config: { memory: '4096' } });
  await cluster.wait(30 * second);
  expect([cluster.listNodes(), await cluster.readWarnings()]).toEqual([['pve1', 'pve2'], ['MODIFIED']]);
});

test('edits every 25 seconds start no clone of that template, and hold no other back', async () => {
  const cluster = await openFollowedCluster();
  await cluster.change({ do: 'add-guest', guest: buildTemplate(added) });
  await deleteReplica(cluster);
  for (let count = 0; count < 12; count += 1) {
    await cluster.wait(25 * second);
    await cluster.change({ do: 'set-guest', vmid: added.vmid, config: { ciuser: `user${count}` } });
  }
  expect([cluster.countClones(), cluster.listNodes()]).toEqual([1, nodes]);
  await cluster.wait(3 * minute);
  expect(cluster.listTemplates(added.name).map(({ config }) => config['ciuser'])).toEqual(
    nodes.map(() => 'user11'),
  );
});

test('a request does not wait for the quiet minute', async () => {
  const cluster = await openFollowedCluster();
  await cluster.change({ do: 'add-guest', guest: buildTemplate(added) });
  const before = cluster.clock.now();
  await cluster.installation.mutate('replicate', {});
  expect(cluster.listNodes(added.name)).toEqual(nodes);
  expect(cluster.clock.now() - before).toBeLessThan(minute);
});

test('users who create a VM every 20 seconds cause no extra scan', async () => {
  const cluster = await openFollowedCluster();
  const before = cluster.countScans();
  for (let count = 0; count < 30; count += 1) {
    await cluster.change({
      do: 'add-guest',
      guest: { ...machine(300 + count, 'pve2'), running: count % 2 === 0 },
    });
    await cluster.wait(20 * second);
  }
  expect(cluster.countScans() - before).toBe(2);
});

test('an idle server sends three requests every 15 seconds, and none without a scan timer', async () => {
  const watching = await openFollowedCluster();
  await watching.wait(minute);
  expect(watching.requests).toHaveLength(12);
  const idle = await openFollowedCluster({ environment: { SCAN_INTERVAL: '0' } });
  await idle.wait(10 * minute);
  expect(idle.requests).toEqual([]);
});

test('a template that keeps changing causes at most one scan a minute, after the first few', async () => {
  const cluster = await openFollowedCluster({ environment: { REPLICATION_INTERVAL: '0' } });
  const before = cluster.countScans();
  for (let count = 0; count < 60; count += 1) {
    await edit(cluster, { description: `Edit ${count}` });
    await cluster.wait(10 * second);
  }
  expect(cluster.countScans() - before).toBeGreaterThanOrEqual(10);
  expect(cluster.countScans() - before).toBeLessThanOrEqual(14);
});

test('what a cancelled run has left waits for the timer, also if other work starts a run', async () => {
  const cluster = await openFollowedCluster();
  await cluster.startLongRun();
  const [run] = await cluster.readRuns();
  expect(await cluster.installation.mutate('cancelReplicationRun', { id: run?.id })).toBeUndefined();
  const before = cluster.countClones();
  await edit(cluster);
  await cluster.wait(10 * minute);
  expect([cluster.countClones(), listUsers(cluster)]).toEqual([before, ['alice', 'alice', 'alice']]);
});

test('a link follows a new and an edited original, and the copy keeps its name', async () => {
  const cluster = await openFollowedCluster({ link: { from: 'lab', to: 'edge', token } });
  await edit(cluster);
  await cluster.wait(45 * second);
  expect(listUsers(cluster)).toEqual(['alice', 'alice', 'alice', 'alice']);
  expect(listRenames(cluster)).toEqual([]);
  await cluster.change({ do: 'add-guest', guest: buildTemplate(added) });
  await cluster.wait(minute);
  expect(cluster.countClones()).toBe(0);
  await cluster.wait(2 * minute);
  expect(cluster.listNodes(added.name)).toEqual(['edge1', ...nodes]);
});

test('a transfer that keeps failing holds no other template back', async () => {
  const cluster = await openFollowedCluster({ link: { from: 'lab', to: 'edge', token } });
  const path = '/remote_migrate';
  await cluster.change(
    { do: 'fault-on', fault: { kind: 'refuse', status: 403, reason: 'Forbidden', method: 'POST', path } },
    { do: 'add-guest', guest: buildTemplate({ vmid: 8001, name: 'refused' }) },
  );
  await cluster.wait(2 * minute);
  expect([cluster.listNodes('refused'), await cluster.readWarnings()]).toEqual([nodes, ['FORBIDDEN']]);
  await cluster.change({ do: 'add-guest', guest: buildTemplate(added) });
  await cluster.wait(2 * minute);
  expect(cluster.listNodes(added.name)).toEqual(nodes);
});

test('a channel is no error while its deleted replica is about to be replaced', async () => {
  const families = [{ name: 'subject', originals: { names: [original.name] }, version: { from: 'CREATED' } }];
  const cluster = await openFollowedCluster({ families });
  await deleteReplica(cluster);
  await cluster.wait(45 * second);
  expect([await hasNoLookup(cluster), await cluster.readWarnings()]).toEqual([true, []]);
});

test('an edit that needs new replicas is followed without a warning or a missing name', async () => {
  const cluster = await openFollowedCluster();
  await edit(cluster, { cipassword: 'secret' });
  for (let elapsed = 0; elapsed < 2 * minute; elapsed += 5 * second) {
    await cluster.wait(5 * second);
    expect([await cluster.readWarnings(), [...new Set(cluster.listNodes())]]).toEqual([[], nodes]);
  }
  expect([cluster.countClones(), await hasNoLookup(cluster)]).toEqual([2, false]);
});

test('a new version of a family with an alias waits for its quiet minute like any other template', async () => {
  const versions = { originals: { names: [added.name] }, version: { from: 'CREATED' } };
  const families = [{ name: 'os', ...versions, aliases: { latest: 'os' } }];
  // With no other node to wait for, `latest` moves at once.
  const cluster = await openFollowedCluster({ families, replication: { nodes: { include: ['pve1'] } } });
  await cluster.change({ do: 'add-guest', guest: buildTemplate(added) });
  await cluster.wait(minute);
  expect(cluster.countClones()).toBe(0);
  await cluster.wait(2 * minute);
  expect(cluster.listNodes('os')).toEqual(['pve1']);
});

test('a link whose target is paused starts no run', async () => {
  const cluster = await openFollowedCluster({ link: { from: 'lab', to: 'edge', token } });
  await cluster.installation.mutate('pauseReplication', { clusterId: 'edge' });
  const before = (await cluster.readRuns()).length;
  await cluster.change({ do: 'add-guest', guest: buildTemplate(added) });
  await cluster.wait(8 * minute);
  expect(await cluster.readRuns()).toHaveLength(before + 1);
  await cluster.installation.mutate('resumeReplication', { clusterId: 'edge' });
  await cluster.wait(2 * minute);
  expect(cluster.listNodes(added.name)).toContain('edge1');
});

test("an original's changes show the copies that were made and removed", async () => {
  const cluster = await openFollowedCluster();
  await edit(cluster, { cipassword: 'secret' });
  await cluster.wait(2 * minute);
  const shape = z.object({ changes: z.array(z.object({ kind: z.string() })) });
  const { changes: history } = await cluster.query(
    `{ result: template(vmid: ${vmid}) { changes { kind } } }`,
    shape,
  );
  const count = (wanted: string) => history.filter(({ kind }) => kind === wanted).length;
  expect([count('REPLICATED'), count('REMOVED')]).toEqual([4, 2]);
});
