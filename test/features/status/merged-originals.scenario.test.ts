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

test('an acknowledgement silences the warning, and a later build ends it', async () => {
  const site = await open();
  await site.make(500, 'old', createdLongAgo);
  await site.make(501, 'old', { node: 'pve2' });
  await site.hub.replaceDatabase('empty');
  await site.settle(3);
  const { key } = await expectWarning(site);
  await site.hub.runCommand(({ context }) => createProblemService(context).acknowledge(key, null));
  await site.settle(1);
  expect(await expectWarning(site)).toMatchObject({ acknowledged: true });

  await site.delete(501);
  await site.make(501, 'new', { node: 'pve2' });
  await site.settle(3);
  expect(await site.lookUp()).toEqual(['new', 'new', 'new']);
  expect(await site.listWarnings()).toEqual([]);
});

test('builds that were made on six nodes in turn before the first scan cause no warning and no replica', async () => {
  const site = await open({ moreLabNodes: ['pve3', 'pve4', 'pve5', 'pve6'] });
  await site.settle();
  const otherGuests = site.listGuests();
  const nodes = [1, 2, 3, 4, 5, 6].map((number) => `pve${number}`);
  await site.hub.stop();
  for (const [index, node] of nodes.entries()) {
    await site.make(500 + index, node, { node });
    site.clock.skip(40 * 60_000);
  }
  await site.hub.replaceDatabase('empty');
  await site.settle(3);
  expect(await site.listWarnings()).toEqual([]);
  expect(await site.lookUp()).toEqual(nodes);
  expect(site.listGuests()).toHaveLength(otherGuests.length + nodes.length);
});

test('a note names the firewall in which copies made by hand differ', async () => {
  const site = await open();
  await site.make(500, 'same');
  await site.make(501, 'same', { node: 'pve2' });
  await site.hub.replaceDatabase('empty');
  await site.settle();
  const listNotes = async () => {
    const shape = z.array(z.object({ code: z.string(), message: z.string() }));
    const problems = await site.hub.query('{ result: problems { code message } }', {}, shape);
    return problems.flatMap(({ code, message }) => (code === 'SAME_NAME_MISMATCH' ? message : []));
  };
  expect(await listNotes()).toEqual([]);
  await site.simulator.control({ do: 'set-guest', vmid: 501, firewall: { options: { enable: 1 } } });
  await site.settle(1);
  expect(await listNotes()).toEqual([expect.stringContaining('differ (firewall)')]);
});
