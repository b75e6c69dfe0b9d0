import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createProblemService } from '../../../src/features/status/index.ts';
import {
  openNamesakeSite,
  type NamesakeSite,
  type SiteOptions,
} from '../placements/support/namesake-site.ts';

const problemSchema = z.object({
  key: z.string(),
  code: z.string(),
  acknowledged: z.boolean(),
  commands: z.array(z.string()),
});
const createdLongAgo = { config: { meta: 'ctime=1600000000' } };

async function open(options?: SiteOptions) {
  const site = await openNamesakeSite(options);
  onTestFinished(() => site.hub.close());
  return site;
}

async function expectWarning({ hub, listWarnings }: NamesakeSite) {
  expect(await listWarnings()).toEqual(['SAME_NAME_MISMATCH']);
  const query = '{ result: problems { key code acknowledged commands } }';
  const problems = await hub.query(query, {}, z.array(problemSchema));
  return problemSchema.parse(problems.find(({ code }) => code === 'SAME_NAME_MISMATCH'));
}

async function expectRemedyToSpreadNewImage(site: NamesakeSite) {
  for (const command of (await expectWarning(site)).commands) {
    const [, vmid, name = ''] = /^qm set (\d+) --name (\S+)/.exec(command) ?? [];
    await site.simulator.control({ do: 'set-guest', vmid: Number(vmid), config: { name } });
  }
  await site.settle();
  expect(await site.lookUp()).toEqual(['new', 'new', 'new']);
  await site.settle(3);
  expect(await site.listWarnings()).toEqual([]);
}

async function rebuild(site: NamesakeSite, vmid: number, image: string, node: string) {
  await site.delete(vmid);
  await site.make(vmid, image, { node });
}

test('the first scan finds two builds, and the other nodes get the newer', async () => {
  const site = await open({ moreEdgeNodes: [] });
  await site.make(500, 'old', createdLongAgo);
  await site.make(501, 'new', { node: 'pve2' });
  await site.hub.replaceDatabase('empty');
  await site.settle(3);
  expect(await site.lookUp()).toEqual(['old', 'new', 'new']);
  expect(await site.lookUp('web', 'edge')).toEqual(['new']);
  await expectRemedyToSpreadNewImage(site);
});

test('a fix on another node is reported after two hours', async () => {
  const site = await open();
  await site.make(500, 'old');
  await site.settle(8);
  await site.make(501, 'new', { node: 'pve2' });
  await site.settle(1.8);
  expect(await site.listWarnings()).toEqual([]);
  await site.settle(0.2);
  await expectRemedyToSpreadNewImage(site);
});

test('only one node gets a fix after all were rebuilt', async () => {
  const site = await open();
  const nodes = ['pve1', 'pve2', 'pve3'];
  for (const [index, node] of nodes.entries()) await site.make(500 + index, 'older', { node });
  await site.settle(24);
  for (const [index, node] of nodes.entries()) await rebuild(site, 500 + index, 'old', node);
  await site.settle(8);
  await rebuild(site, 500, 'new', 'pve1');
  await site.settle(3);
  await expectRemedyToSpreadNewImage(site);
});

test('an acknowledgement does not cover a later build', async () => {
  const site = await open();
  await site.make(500, 'old');
  await site.settle(3);
  await site.make(501, 'old', { node: 'pve2' });
  await site.settle(3);
  const { key } = await expectWarning(site);
  // An acknowledgement with a date outlasts the two hours without a warning.
  const until = new Date(site.clock.now() + 48 * 3_600_000);
  await site.hub.runCommand(({ context }) => createProblemService(context).acknowledge(key, until));
  await site.settle(1);
  expect(await expectWarning(site)).toMatchObject({ acknowledged: true });

  await rebuild(site, 501, 'new', 'pve2');
  await site.settle(3);
  expect(await expectWarning(site)).toMatchObject({ acknowledged: false });
});

test.each([
  ['installing', {}],
  ['cloning an old VM', createdLongAgo],
])('%s on six nodes in turn leaves no warning and no replica', async (_, more) => {
  const site = await open({ moreLabNodes: ['pve3', 'pve4', 'pve5', 'pve6'] });
  const otherGuests = site.listGuests();
  const nodes = [1, 2, 3, 4, 5, 6].map((number) => `pve${number}`);
  for (const [index, node] of nodes.entries()) {
    const start = site.clock.now();
    await site.make(500 + index, node, { node, ...more });
    await site.settle();
    site.clock.skip(start + 40 * 60_000 - site.clock.now());
  }
  const expectCalm = async () => {
    await site.settle(3);
    expect(await site.listWarnings()).toEqual([]);
    expect(await site.lookUp()).toEqual(nodes);
    expect(site.listGuests()).toHaveLength(otherGuests.length + nodes.length);
  };
  await expectCalm();
  await site.hub.replaceDatabase('empty');
  await expectCalm();
});
