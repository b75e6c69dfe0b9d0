/** Tests which rebuilds without a pool replace a pool's template, with default settings. */
import { expect, onTestFinished, test } from 'vitest';
import { openNamesakeSite, type SiteOptions } from './support/namesake-site.ts';

const everywhere = (image: string | null) => [image, image, image];
const trust = { pools: ['templates'], vmidRanges: [{ first: 300, last: 399 }] };

/** 300 is in the pool `templates`. */
async function open(options?: SiteOptions) {
  const site = await openNamesakeSite(options);
  onTestFinished(() => site.hub.close());
  await site.make(300, 'old');
  await site.setPool('templates', [300]);
  await site.settle();
  return site;
}

test.each([undefined, trust])('rebuilds and rollbacks need no pool, with the trust rule %j', async (rule) => {
  const site = await open({ trust: rule, moreEdgeNodes: [] });
  await site.make(301, 'new');
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('new'));
  expect(await site.lookUp('web', 'edge')).toEqual(['new']);
  expect(await site.listWarnings()).toEqual([]);

  await site.delete(301);
  await site.make(302, 'bad');
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('bad'));

  await site.delete(302);
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('old'));
});

test("status warns of lost access until the rebuild is in the pool, whose builder's trust lasts", async () => {
  const site = await open();
  await site.grant('packer@pve', '/pool/templates', 'PVEVMAdmin');
  await site.delete(300);
  await site.make(301, 'new');
  await site.settle(3);
  expect(await site.lookUp()).toEqual(everywhere('new'));
  expect(await site.findProblem('POOL_OMITTED')).toMatchObject({
    severity: 'WARNING',
    summary: expect.stringContaining('packer@pve'),
    commands: [expect.stringContaining('pveum pool modify templates --vms 301')],
  });

  await site.make(302, 'next');
  await site.setPool('templates', [302]);
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('next'));
  expect(await site.listWarnings()).toEqual([]);
});

test('status warns of gained access, until the rebuild joins the pool', async () => {
  const site = await open();
  await site.grant('anna@pve', '/vms', 'PVETemplateUser');
  await site.grant('anna@pve', '/pool/templates', 'NoAccess');
  await site.make(301, 'new');
  await site.settle();
  expect((await site.findProblem('POOL_OMITTED'))?.summary).toContain('anna@pve gains');

  await site.setPool('templates', [300, 301]);
  await site.settle();
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('new'));
  expect(await site.listWarnings()).toEqual([]);
});

test("a tenant's template takes no pool's name, although the trust rule covers it", async () => {
  const site = await open({ trust });
  await site.grant('tenant@pve', '/vms/301', 'PVEVMAdmin');
  await site.make(301, 'forged');
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('old'));
});

test('a template that has left another pool stays unrelated', async () => {
  const site = await open();
  await site.make(301, 'theirs', { name: 'shop' });
  await site.setPool('team', [301]);
  await site.settle();
  await site.setPool('team', []);
  await site.simulator.control({ do: 'set-guest', vmid: 301, config: { name: 'web' } });
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('old'));
});

test('the printed command moves the replicas too, so that none is copied again', async () => {
  const site = await open();
  await site.grant('anna@pve', '/pool/templates', 'PVETemplateUser');
  await site.make(301, 'new');
  await site.settle();
  const listNew = () => site.listGuests().flatMap(({ vmid, image }) => (image === 'new' ? vmid : []));
  const before = listNew();
  const command = (await site.findProblem('POOL_OMITTED'))?.remedies[0]?.steps[0]?.command ?? '';
  const vmids = /--vms (\S+)/.exec(command)?.[1]?.split(',').map(Number) ?? [];
  expect(new Set(vmids)).toEqual(new Set(before));

  const old = site.listGuests().flatMap(({ vmid, image }) => (image === 'old' ? vmid : []));
  await site.setPool('templates', [...old, ...vmids]);
  await site.settle(1);
  expect(listNew()).toEqual(before);
  expect(await site.listWarnings()).toEqual([]);
});

test('a policy and a link that select the pool select its rebuild', async () => {
  const templates = { include: { pools: ['templates'] } };
  const site = await open({ policy: { templates }, linkTemplates: templates, moreEdgeNodes: [] });
  await site.make(301, 'new');
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('new'));
  expect(await site.lookUp('web', 'edge')).toEqual(['new']);
  expect(await site.listWarnings()).toEqual([]);
});

test('a policy and a link that exclude the pool exclude its rebuild', async () => {
  const templates = { exclude: { pools: ['templates'] } };
  const site = await open({ policy: { templates }, linkTemplates: templates, moreEdgeNodes: [] });
  await site.make(301, 'new');
  await site.settle();
  expect(site.listGuests().filter(({ image }) => image === 'new')).toHaveLength(1);
});
