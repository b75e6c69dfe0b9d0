/** LVM-thin reports only the size of a template: here 64 GiB, for 12 GiB of data. Each pool has 400 GiB. */
import { expect, test } from 'vitest';
import { minute, openFollowedCluster } from '../../app/support/followed-cluster.ts';
import { buildTemplate, storages } from '../../campaigns/fault/sweep/world.ts';
import { openScenario } from '../../support/environment/scenario.ts';

const hour = 3_600_000;
const day = 24 * hour;
const nodes = ['pve1', 'pve2', 'pve3'];
const vmids = { desktop: 500, server: 501, kali: 502 };
const names = ['desktop', 'server', 'kali'] as const;
type Name = (typeof names)[number];

const thinDisks = (size: string, data: string) => [{ key: 'scsi0', storage: 'local-lvm', size, data }];

/** Replicates build 1 of each template. A VM on each node fills the rest of `percentUsed`. */
async function openLab(percentUsed: number, options?: Parameters<typeof openScenario>[1]) {
  const lab = await openScenario('three-nodes', options);
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
  await lab.apply({
    do: 'set-storage',
    storage: {
      id: 'local-lvm',
      type: 'lvmthin',
      total: '400G',
      bandwidth: '1000G',
      options: { vgname: 'pve', thinpool: 'data' },
    },
  });
  const disks = thinDisks('300G', `${4 * percentUsed - 12 * names.length}G`);
  for (const [index, node] of nodes.entries())
    await lab.add(700 + index, `database-${index}`, { node, template: false, disks });
  /** The CPU weight tells the builds apart. */
  const build = async (name: Name, number: number) => {
    if (number > 1) await lab.delete(vmids[name]);
    await lab.add(vmids[name], name, {
      disks: thinDisks('64G', '12G'),
      config: { cpuunits: String(number) },
    });
  };
  for (const name of names) await build(name, 1);
  await lab.run();
  const listCopies = (name: Name, number: number) =>
    lab.guests().filter((guest) => guest.name.includes(name) && Number(guest.config['cpuunits']) === number);
  return { ...lab, build, listCopies };
}

test('a pool that is 42% full keeps the good image through four bad builds', async () => {
  const lab = await openLab(42);
  for (const number of [2, 3, 4, 5]) {
    lab.clock.skip(day);
    await lab.build('server', number);
    await lab.run();
  }
  expect(lab.listCopies('server', 1)).toHaveLength(1);
  expect(await lab.hubJson('status')).toEqual([]);
});

test('it keeps the image of a deleted original under orphans: remove', async () => {
  const lab = await openLab(42, { policy: { orphans: 'remove' } });
  lab.clock.skip(day);
  await lab.delete(vmids.desktop);
  await lab.run();
  lab.clock.skip(hour);
  await lab.run();
  expect(lab.listCopies('desktop', 1)).toMatchObject([{ name: expect.stringMatching(/^previous-/) }]);
});

test('nightly builds reach pools that are two thirds full, also once images displace each other', async () => {
  const lab = await openLab(67);
  for (let number = 2; number <= 5; number += 1) {
    lab.clock.skip(day);
    for (const name of names) await lab.build(name, number);
    // A plan reserves 64 GiB for each copy, so the 92 GiB above the reserve admit one template in each run.
    for (const delay of [0, hour, hour]) {
      lab.clock.skip(delay);
      await lab.run();
    }
    for (const name of names) {
      const reached = lab.listCopies(name, number).map(({ node }) => node);
      expect(reached.toSorted(), `build ${number} of ${name}`).toEqual(nodes);
    }
  }
});

test('a server with default settings starts those further runs by itself', async () => {
  const cluster = await openFollowedCluster();
  const storage = { id: 'local-lvm', ...storages.lvmthin, total: '400G', bandwidth: '1000G' };
  await cluster.change({ do: 'set-storage', storage });
  for (const [index, node] of nodes.entries()) {
    const guest = { vmid: 700 + index, name: `database-${index}`, node, disks: thinDisks('300G', '232G') };
    await cluster.change({ do: 'add-guest', guest });
  }
  for (const number of [1, 2]) {
    for (const name of names) {
      const vmid = vmids[name];
      if (number > 1) await cluster.change({ do: 'remove-guest', vmid, task: true });
      const disks = thinDisks('64G', '12G').map((disk) => ({ ...disk, image: `build-${number}` }));
      await cluster.change({ do: 'add-guest', guest: { ...buildTemplate({ vmid, name }), disks } });
    }
    await cluster.wait(15 * minute);
    for (const name of names)
      expect(cluster.listTemplates(name)).toMatchObject(
        nodes.map((node) => ({ node, image: `build-${number}` })),
      );
  }
  expect(await cluster.readWarnings()).toEqual([]);
});
