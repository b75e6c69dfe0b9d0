/** Tests what the status says while a lock on an original holds up its copies, on a server with default settings. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { token } from '../../campaigns/fault/sweep/world.ts';
import { familyOf } from '../../support/environment/scenario.ts';
import { openNamesakeSite, type SiteOptions } from '../placements/support/namesake-site.ts';

const backupMs = 10 * 60_000;

async function openSite(options?: SiteOptions) {
  const site = await openNamesakeSite(options);
  onTestFinished(() => site.hub.close());
  const { hub, simulator } = site;
  // A backup job would start with these guests.
  for (const { vmid } of site.listGuests().filter(({ node }) => node === 'pve1')) await site.delete(vmid);
  await site.settle();
  return {
    ...site,
    /** Starts the backup job of pve1, and returns its UPID. */
    startBackup: async (msPerGuest = backupMs) => {
      const started = await simulator.control({ do: 'start-backup', node: 'pve1', msPerGuest });
      return z.object({ upid: z.string() }).parse(started).upid;
    },
    /** Lists the headline's states over a period. */
    watchHeadline: async (ms: number) => {
      const states = new Set<string>();
      for (let passed = 0; passed < ms; passed += 20_000) {
        await hub.wait(20_000);
        const query = '{ result: headline { state } }';
        states.add((await hub.query(query, {}, z.object({ state: z.string() }))).state);
      }
      return [...states];
    },
  };
}

test('a backup only delays the replicas and the transfer of a new template', async () => {
  const site = await openSite({ moreEdgeNodes: [] });
  await site.make(300, 'one');
  await site.startBackup();
  await site.hub.wait(30_000);
  expect(await site.watchHeadline(backupMs - 60_000)).toEqual(['PLANNED']);
  expect(await site.lookUp()).toEqual(['one', null, null]);
  expect(await site.watchHeadline(150_000)).not.toContain('WARNING');
  expect(await site.lookUp()).toEqual(['one', 'one', 'one']);
  expect(await site.lookUp('web', 'edge')).toEqual(['one']);
});

test('the old replicas lose their names, without a warning, while a backup delays their replacement', async () => {
  const site = await openSite({ moreEdgeNodes: [] });
  await site.make(300, 'one');
  await site.settle();
  await site.delete(300);
  await site.make(300, 'two');
  await site.startBackup();
  await site.hub.wait(30_000);
  await site.hub.mutate('scanCluster', { clusterId: 'edge' });
  expect(await site.watchHeadline(backupMs - 60_000)).toEqual(['PLANNED']);
  const named = site.listGuests().filter(({ name }) => /^web(-replica)?$/.test(name));
  // A link copy serves until its transfer, whenever that is.
  expect(named.map(({ node, image }) => `${node} ${image}`)).toEqual(['pve1 two', 'edge1 one']);
  await site.settle();
  expect(await site.lookUp()).toEqual(['two', 'two', 'two']);
  expect(await site.lookUp('web', 'edge')).toEqual(['two']);
});

test('a transfer that waits for a backup is planned, also without any replicas', async () => {
  const site = await openSite({ moreEdgeNodes: [], isStandalone: true });
  await site.make(300, 'one');
  await site.startBackup();
  await site.hub.wait(30_000);
  expect(await site.watchHeadline(backupMs - 60_000)).toEqual(['PLANNED']);
});

test('a backup only delays the update of a class base', async () => {
  const site = await openSite();
  await site.make(300, 'plain', { name: 'kali', node: 'pve2' });
  await site.settle();
  await site.hub.mutate('createClass', { clusterId: 'lab', name: 'Net', sourceVmid: 300 });
  await site.make(990, 'week-1');
  await site.hub.mutate('registerClassTemplate', { classId: 1, vmid: 990, sourceVmid: 300, replicate: true });
  await site.settle();
  await site.simulator.control({ do: 'resize-disk', vmid: 990, disk: 'scsi0', size: '128M' });
  await site.startBackup();
  await site.hub.wait(30_000);
  expect(await site.watchHeadline(backupMs - 60_000)).toEqual(['PLANNED']);
});

test('the lock that a killed backup leaves behind is a warning', async () => {
  const site = await openSite({ moreEdgeNodes: [] });
  await site.make(300, 'one');
  const upid = await site.startBackup();
  await site.settle();
  expect(await site.listWarnings()).toEqual([]);
  await site.simulator.control({ do: 'kill-worker', upid });
  await site.settle();
  await site.settle();
  expect(await site.listWarnings()).toEqual(['SOURCE_LOCKED', 'SOURCE_LOCKED']);

  // The next job skips the locked template, but could just as well hold its lock.
  await site.make(400, 'other', { name: 'db', template: false });
  await site.startBackup();
  await site.hub.mutate('scanCluster', { clusterId: 'lab' });
  expect(await site.listWarnings()).toEqual(['SOURCE_LOCKED', 'SOURCE_LOCKED']);
});

test('a backup does not hide what else blocks a copy', async () => {
  const site = await openSite({ moreEdgeNodes: [] });
  await site.make(300, 'one', { config: { hostpci0: '0000:01:00.0' } });
  await site.settle();
  const warnings = await site.listWarnings();
  expect(warnings).toContain('SOURCE_USES_HOST_DEVICES');
  await site.startBackup();
  await site.settle();
  expect(await site.listWarnings()).toEqual(warnings);
});

test('a backup does not hide a failed transfer', async () => {
  const site = await openSite({ moreEdgeNodes: [] });
  const fault = { kind: 'task-fails', type: 'qmclone', message: 'unknown' } as const;
  await site.simulator.control({ do: 'fault-on', fault });
  await site.make(300, 'one');
  await site.settle();
  const warnings = await site.listWarnings();
  expect(warnings).toHaveLength(2);
  await site.startBackup();
  await site.settle();
  expect(await site.listWarnings()).toEqual(warnings);
});

test("a backup only delays the replicas of a family's first version", async () => {
  const site = await openSite();
  await site.hub.mutate('saveFamily', { definition: familyOf('debian') });
  await site.make(300, 'one', { name: 'debian-1' });
  await site.startBackup();
  await site.hub.wait(30_000);
  expect(await site.watchHeadline(backupMs - 60_000)).toEqual(['PLANNED']);
});

/** Moves the original to a node without a replica, and scans while it is there but still locked. */
async function scanDuringMigration({ hub, simulator, ...site }: Awaited<ReturnType<typeof openSite>>) {
  await site.make(300, 'one');
  await hub.wait(20_000);
  const headers = {
    authorization: `PVEAPIToken=${token}`,
    'content-type': 'application/x-www-form-urlencoded',
  };
  const path = '/api2/json/nodes/pve1/lxc/300/migrate';
  await hub.waitFor(simulator.handle({ cluster: 'lab', method: 'POST', path, headers, body: 'target=pve2' }));
  const findOriginal = () => simulator.state().clusters[0]?.guests.find(({ vmid }) => vmid === 300);
  while (findOriginal()?.node !== 'pve2') await hub.wait(100);
  await hub.mutate('scanCluster', { clusterId: 'lab' });
  const query = '{ result: templates(where: { vmid: { eq: 300 } }) { nodes { placements { reasonCode } } } }';
  expect(await hub.query(query, {}, z.unknown())).toMatchObject({
    nodes: [{ placements: expect.arrayContaining([{ reasonCode: 'SOURCE_LOCKED' }]) }],
  });
}

test('a migration only delays the replicas, although its task runs on the old node', async () => {
  const site = await openSite({ type: 'lxc' });
  await scanDuringMigration(site);
  expect(await site.listWarnings()).toEqual([]);
  expect(await site.watchHeadline(120_000)).not.toContain('WARNING');
  expect(await site.lookUp()).toEqual(['one', 'one', 'one']);
});

test('the lock that a failed migration leaves behind is a warning', async () => {
  const site = await openSite({ type: 'lxc' });
  await site.simulator.control({ do: 'fault-on', fault: { kind: 'migration-breaks', when: 'late' } });
  await scanDuringMigration(site);
  await site.settle();
  await site.settle();
  expect(await site.listWarnings()).toEqual(['SOURCE_LOCKED']);
});

test('a backup that hangs becomes a warning', async () => {
  const site = await openSite();
  await site.make(300, 'one');
  await site.startBackup(48 * 3_600_000);
  await site.settle(12);
  expect(await site.listWarnings()).toEqual([]);
  await site.settle(13);
  expect(await site.listWarnings()).toEqual(['SOURCE_LOCKED']);
});

test("a backup of the original does not delay the update of its replicas' settings", async () => {
  const site = await openSite();
  await site.make(300, 'one');
  await site.settle();
  const before = site.listGuests();
  await site.simulator.control({ do: 'set-guest', vmid: 300, config: { memory: '4096' } });
  await site.startBackup();
  await site.hub.wait(60_000);
  const guests = site.simulator.state().clusters.flatMap((cluster) => cluster.guests);
  expect(
    guests.filter(({ template }) => template).map(({ lock, config }) => [lock, config['memory']]),
  ).toEqual([
    ['backup', '4096'],
    [undefined, '4096'],
    [undefined, '4096'],
  ]);
  expect(await site.lookUp()).toEqual(['one', 'one', 'one']);
  expect(site.listGuests()).toEqual(before);
});
