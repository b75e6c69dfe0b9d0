/** Tests that no node keeps serving an image that is known to be older, on a server with default settings. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { token } from '../../campaigns/fault/sweep/world.ts';
import { openNamesakeSite, type SiteOptions } from './support/namesake-site.ts';

const minute = 60_000;
const everywhere = (image: string | null) => [image, image, image];

async function openSite(options?: SiteOptions) {
  const site = await openNamesakeSite(options);
  onTestFinished(() => site.hub.close());
  const { hub, simulator, clock } = site;
  return {
    ...site,
    /** Lists what a tool gets that clones `web-replica` in Proxmox. */
    listReplicas: () =>
      site
        .listGuests()
        .filter(({ name, clusterId }) => name === 'web-replica' && clusterId === 'lab')
        .map(({ node, image }) => `${node} ${image}`)
        .sort(),
    whileStopped: async (act: () => Promise<unknown>) => {
      await hub.stop();
      clock.skip(minute);
      await act();
      clock.skip(minute);
      await hub.start();
    },
    /** Starts a backup job on pve1 that hangs on its first guest. */
    hangBackup: () => simulator.control({ do: 'start-backup', node: 'pve1', msPerGuest: 6000 * minute }),
  };
}

type Site = Awaited<ReturnType<typeof openSite>>;

async function expectFixEverywhere(site: Site) {
  expect(await site.lookUp()).toEqual(everywhere('fix'));
  expect(site.listReplicas()).toEqual(['pve1 fix', 'pve3 fix']);
  await site.settle(24);
  expect(await site.lookUp()).toEqual(everywhere('fix'));
  expect(await site.listWarnings()).toEqual([]);
  expect(site.listGuests()).toContainEqual(expect.objectContaining({ name: 'web', image: 'old' }));
}

describe('a fix that is built on another node reaches every node', () => {
  test.each([
    ['qemu', 0],
    ['qemu', 24],
    ['lxc', 1],
  ] as const)('%s, after %i hours', async (type, hours) => {
    const site = await openSite({ type, moreEdgeNodes: [] });
    await site.make(300, 'old');
    await site.settle(hours);
    await site.make(301, 'fix', { node: 'pve2' });
    await site.settle();
    await expectFixEverywhere(site);
    expect(await site.lookUp('web', 'edge')).toEqual(['fix']);
  });

  test.each([300, 302])('as %i, if one scan finds both and their ctime is the same', async (vmid) => {
    const site = await openSite();
    const config = { meta: 'ctime=1600000000' };
    await site.whileStopped(async () => {
      await site.make(301, 'old', { config });
      site.clock.skip(minute);
      await site.make(vmid, 'fix', { node: 'pve2', config });
    });
    await site.settle();
    await expectFixEverywhere(site);
  });

  test('if the old one is found later, because its node was off', async () => {
    const site = await openSite();
    await site.whileStopped(async () => {
      await site.make(300, 'old', { node: 'pve3' });
      await site.turnOff('pve3');
      site.clock.skip(minute);
      await site.make(301, 'fix', { node: 'pve2' });
    });
    await site.settle(1);
    await site.turnOn();
    await site.settle();
    expect(await site.lookUp()).toEqual(everywhere('fix'));
  });
});

describe('while a backup that hangs locks the new image, no name gives the old one', () => {
  test.each([300, 299])('if the new one has VMID %i', async (vmid) => {
    const site = await openSite();
    // The backup job would start with these guests.
    for (const guest of site.listGuests()) if (guest.node === 'pve1') await site.delete(guest.vmid);
    await site.make(300, 'old');
    await site.settle(1);
    if (vmid === 300) await site.delete(300);
    await site.make(vmid, 'fix');
    await site.hangBackup();
    await site.settle(20);
    expect(site.listReplicas()).toEqual([]);
    expect(await site.lookUp()).toEqual(['fix', null, null]);
  });
});

test('a node serves the older image while the new one is on its way, but not if it cannot come', async () => {
  const site = await openSite();
  await site.make(300, 'old');
  await site.settle(1);
  const fault = { kind: 'task-fails', type: 'qmclone', message: 'unknown' } as const;
  await site.simulator.control({ do: 'fault-on', fault });
  await site.make(301, 'fix', { node: 'pve2' });
  await site.hub.wait(40_000);
  expect(await site.lookUp()).toEqual(['old', 'fix', 'old']);
  expect(site.listReplicas()).toContain('pve3 old');

  await site.settle();
  expect(await site.lookUp()).toEqual([null, 'fix', null]);
  expect(site.listReplicas()).toEqual([]);
  expect(await site.listWarnings()).not.toEqual([]);

  await site.simulator.control({ do: 'fault-off' });
  await site.settle(2);
  await expectFixEverywhere(site);
});

describe('copies made by hand before the first scan stay one template', () => {
  async function openWithCopies(beforeFirstScan: (site: Site) => Promise<unknown> = async () => {}) {
    const site = await openSite({ moreLabNodes: ['pve3', 'pve4'] });
    await site.hub.stop();
    for (const [index, node] of ['pve1', 'pve2', 'pve3'].entries()) {
      await site.make(300 + index, 'same', { node });
      site.clock.skip(10 * minute);
    }
    await beforeFirstScan(site);
    await site.hub.replaceDatabase('empty');
    await site.settle();
    return site;
  }

  async function expectOneReplica(site: Site, node = 'pve4') {
    await site.settle(24);
    expect(site.listGuests().filter(({ image }) => image === 'same')).toHaveLength(4);
    expect(site.listReplicas()).toEqual([`${node} same`]);
    expect(await site.listWarnings()).toEqual([]);
  }

  test('after a restart', async () => {
    const site = await openWithCopies();
    await site.whileStopped(async () => site.clock.skip(600 * minute));
    await expectOneReplica(site);
  });

  test('after a migration', async () => {
    const site = await openWithCopies();
    const headers = {
      authorization: `PVEAPIToken=${token}`,
      'content-type': 'application/x-www-form-urlencoded',
    };
    const request = {
      cluster: 'lab',
      method: 'POST',
      path: '/api2/json/nodes/pve3/qemu/302/migrate',
      headers,
    };
    await site.hub.waitFor(site.simulator.handle({ ...request, body: 'target=pve4' }));
    await site.settle();
    await expectOneReplica(site, 'pve3');
  });

  test('if a node was off during that scan', async () => {
    const site = await openWithCopies(({ turnOff }) => turnOff('pve3'));
    await site.settle(24);
    await site.turnOn();
    await site.settle();
    await expectOneReplica(site);
  });

  test('if that scan could not read one of them', async () => {
    const fault = { kind: 'refuse', status: 500, reason: 'busy', path: '/qemu/302/config' } as const;
    const site = await openWithCopies(({ simulator }) => simulator.control({ do: 'fault-on', fault }));
    await site.simulator.control({ do: 'fault-off' });
    await site.settle(1);
    await expectOneReplica(site);
  });
});

test("a container of unknown age that holds a name in a link's target is a warning", async () => {
  const site = await openSite({ type: 'lxc', moreEdgeNodes: [] });
  await site.hub.stop();
  await site.make(800, 'last-year', { node: 'edge1', cluster: 'edge' });
  await site.simulator.control({ do: 'set-guest', cluster: 'edge', vmid: 800, config: { meta: null } });
  await site.make(300, 'new');
  await site.hub.replaceDatabase('empty');
  await site.settle(3);
  expect(await site.listWarnings()).toEqual(['LINK_NAME_DIFFERS']);
});
