/** Tests that status warns whenever a tool that clones by name gets another template than a lookup, or none. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { openNamesakeSite, type SiteOptions } from '../placements/support/namesake-site.ts';

const minute = 60_000;
const policy = { namePattern: '<name>' };

async function open(options?: SiteOptions) {
  const site = await openNamesakeSite(options);
  onTestFinished(() => site.hub.close());
  await site.make(300, 'old');
  await site.settle();
  return site;
}

test('a displaced original with the name of the replicas is a warning until it is renamed', async () => {
  const site = await open({ policy });
  await site.make(301, 'new');
  await site.settle();
  expect(await site.findProblem('SAME_NAME_OLDER')).toMatchObject({
    severity: 'WARNING',
    vmid: 300,
    commands: [expect.stringContaining('qm set 300 --name web-300')],
  });
  expect(site.listGuests()).toContainEqual(expect.objectContaining({ vmid: 300, name: 'web' }));

  await site.simulator.control({ do: 'set-guest', vmid: 300, config: { name: 'web-300' } });
  await site.settle();
  expect(await site.listWarnings()).toEqual([]);
});

test('that warning lasts while the current original is rebuilt', async () => {
  const site = await open({ policy });
  await site.make(301, 'new');
  await site.settle();
  await site.delete(301);
  await site.make(301, 'installing', { template: false });
  await site.settle();
  expect(await site.listWarnings()).toEqual(['SAME_NAME_OLDER']);
  expect(await site.lookUp()).not.toContain('old');
});

test('the note about an older original has the size of its replicas, and removes them for good', async () => {
  const site = await open();
  await site.make(301, 'new');
  await site.settle();
  const listOld = () => site.listGuests().flatMap(({ vmid, image }) => (image === 'old' ? vmid : []));
  const vmids = listOld().filter((vmid) => vmid !== 300);
  const note = await site.findProblem('SAME_NAME_OLDER');
  expect(note).toMatchObject({ severity: 'INFO', summary: expect.stringContaining('128.0 MiB') });
  expect(note?.remedies.flatMap(({ steps }) => steps.map(({ command }) => command))).toContain(
    `template-hub replicate remove ${vmids.join(' ')} --cluster lab`,
  );

  await site.hub.mutate('removeReplicas', { clusterId: 'lab', vmids });
  await site.settle(24);
  expect(listOld()).toEqual([300]);
  expect((await site.findProblem('SAME_NAME_OLDER'))?.summary).not.toContain('MiB');
});

test.each([
  ['a limited account could change', undefined],
  ['the trust rule omits', { vmidRanges: [{ first: 300, last: 399 }] }],
])('a namesake of the replicas that %s is a warning', async (_reason, trust) => {
  const site = await open({ policy, trust });
  await site.grant('tenant@pve', '/vms/500', 'PVEVMAdmin');
  await site.make(500, 'forged', { node: 'pve2' });
  await site.settle();
  const warning = await site.findProblem('UNTRUSTED');
  expect(warning).toMatchObject({
    severity: 'WARNING',
    commands: [expect.stringContaining('qm set 500 --name own-500')],
  });
  expect(`${warning?.summary} ${warning?.message}`).not.toContain('not used');
});

test("another pool's namesake of the replicas is a warning", async () => {
  const site = await open({ policy });
  await site.make(500, 'theirs', { node: 'pve2' });
  await site.setPool('team', [500]);
  await site.settle();
  expect(await site.findProblem('SAME_NAME_OTHER_POOL')).toMatchObject({
    severity: 'WARNING',
    commands: [expect.stringContaining('qm set 500 --name web-500')],
  });
});

describe('replicas that have lost their name to a backup are a warning after ten minutes', () => {
  test.each(['rebuilt', 'displaced', 'edited'] as const)('if their original was %s', async (change) => {
    const site = await open();
    const { hub, simulator } = site;
    // The backup job would start with these guests.
    for (const { vmid, node } of site.listGuests())
      if (node === 'pve1' && vmid !== 300) await site.delete(vmid);
    if (change === 'rebuilt') await site.delete(300);
    // No update in place can set `startup`, so it needs a new copy.
    if (change === 'edited')
      await simulator.control({ do: 'set-guest', vmid: 300, config: { startup: 'order=1' } });
    else await site.make(299, 'new');
    await simulator.control({ do: 'start-backup', node: 'pve1', msPerGuest: 15 * minute });
    await hub.wait(9 * minute);
    expect(site.listGuests().filter(({ name }) => name === 'web-replica')).toEqual([]);
    expect(await site.listWarnings()).toEqual([]);

    await hub.wait(3 * minute);
    expect(await site.listWarnings()).toEqual(['SOURCE_LOCKED']);
    expect(await site.findProblem('SOURCE_LOCKED')).toMatchObject({ nodes: ['pve2', 'pve3'] });
    const headline = await hub.query('{ result: headline { state } }', {}, z.object({ state: z.string() }));
    expect(headline.state).toBe('WARNING');

    await hub.wait(7 * minute);
    expect(await site.listWarnings()).toEqual([]);
  });
});
