/** The current original is not stored, so it must be found again after whatever happens to the server. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { openNamesakeSite, type NamesakeSite } from './support/namesake-site.ts';

/** The image that each name gives on pve1, pve2 and pve3. */
const meanings = {
  beside: ['new', 'new', 'new'],
  elsewhere: ['new', 'new', 'new'],
  forgotten: ['new', 'new', 'new'],
  undone: ['good', 'good', 'good'],
  pools: ['ours', 'ours', 'ours'],
  manual: ['second', 'second', 'third'],
};

async function makeNamesakes(site: NamesakeSite): Promise<void> {
  await site.make(500, 'old', { name: 'beside', node: 'pve2' });
  await site.make(510, 'old', { name: 'elsewhere', node: 'pve2' });
  await site.make(520, 'old', { name: 'forgotten', node: 'pve2' });
  await site.make(521, 'old', { name: 'forgotten', node: 'pve3' });
  await site.make(530, 'good', { name: 'undone', node: 'pve2' });
  await site.make(541, 'ours', { name: 'pools', node: 'pve2' });
  await site.make(550, 'second', { name: 'manual', node: 'pve2' });
  await site.make(551, 'third', { name: 'manual', node: 'pve3' });
  await site.settle(24);
  await site.make(501, 'new', { name: 'beside', node: 'pve2' });
  await site.make(511, 'new', { name: 'elsewhere', node: 'pve3' });
  await site.delete(520);
  await site.make(520, 'new', { name: 'forgotten', node: 'pve2' });
  await site.make(531, 'bad', { name: 'undone', node: 'pve2' });
  await site.make(540, 'tenant', { name: 'pools', node: 'pve3' });
  await site.setPool('tenant', [540]);
  await site.settle();
  await site.delete(531);
  await site.settle(3);
}

async function lookUpAll(site: NamesakeSite) {
  const entries = [];
  for (const name of Object.keys(meanings)) entries.push([name, await site.lookUp(name)] as const);
  return Object.fromEntries(entries);
}

describe.each(['qemu', 'lxc'] as const)('with %s templates', (type) => {
  test.each([
    { event: 'a restart', nodes: [], losesDatabase: false },
    { event: 'a lost database', nodes: [], losesDatabase: true },
    { event: 'a node that is off', nodes: ['pve2', 'pve3'], losesDatabase: false },
    { event: 'a lost database while pve2 is off', nodes: ['pve2'], losesDatabase: true },
    { event: 'a lost database while pve3 is off', nodes: ['pve3'], losesDatabase: true },
  ])('the choice survives $event', async ({ nodes, losesDatabase }) => {
    const site = await openNamesakeSite({ type });
    onTestFinished(() => site.hub.close());
    await makeNamesakes(site);
    expect(await lookUpAll(site)).toEqual(meanings);
    const guests = site.listGuests();
    const restart = async () => {
      await site.hub.stop();
      await (losesDatabase ? site.hub.replaceDatabase('empty') : site.hub.start());
      await site.settle(24);
    };

    if (nodes.length === 0) await restart();
    for (const node of nodes) {
      await site.turnOff(node);
      await site.settle(1);
      await restart();
      expect(site.listGuests()).toEqual(guests);
      // A lookup may fail during the outage, but must not give another image.
      for (const [name, images] of Object.entries(meanings)) {
        const found = await site.lookUp(name);
        expect(
          found.map((image, index) => image ?? images[index]),
          name,
        ).toEqual(images);
      }
      await site.turnOn();
      await site.settle();
    }

    expect(await lookUpAll(site)).toEqual(meanings);
    expect(site.listGuests()).toEqual(guests);
  });
});
