import { expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

const statusSchema = z.array(z.object({ code: z.string(), commands: z.array(z.string()) }));
const aliased = [familyOf('debian', { aliases: { latest: 'debian' } })];
const select = (include: object, exclude = {}) => ({ mode: 'SELECTED', templates: { include, exclude } });

/** Replicates template 9000, which has the tag `debian` and is in the pool `gold`, from pve1 to 100 on pve2. */
async function openReplicated(options: Parameters<typeof openScenario>[1]) {
  const lab = await openScenario('one-template', options);
  for (const poolid of ['gold', 'copies']) await lab.admin('POST', '/pools', { poolid });
  await lab.admin('PUT', '/pools', { poolid: 'gold', vms: '9000' });
  await lab.run();
  const listProblems = async () => {
    await lab.hub('scan');
    return statusSchema.parse(await lab.hubJson('status'));
  };
  return {
    ...lab,
    listProblems,
    listCodes: async () => (await listProblems()).map(({ code }) => code),
    listNodes: () =>
      lab
        .guests()
        .map(({ node }) => node)
        .sort(),
    adopt: async () => {
      for (const { vmid, node } of lab.guests()) if (node === 'pve1') await lab.delete(vmid);
      return lab.hub('template', 'adopt', String(lab.guests()[0]?.vmid), '--as-original');
    },
  };
}

test.each([
  select({ tags: ['debian'] }),
  { ...select({ tags: ['debian'] }), tags: { copy: true, add: ['copy'] } },
  select({ pools: ['gold'] }),
  select({ names: ['debian-1.0.0'] }),
])('an adopted original stays in the policy %j', async (policy) => {
  const lab = await openReplicated({ policy });
  await lab.adopt();
  await lab.run();
  expect(lab.listNodes()).toEqual(['pve1', 'pve2']);
  expect(await lab.listCodes()).toEqual([]);
});

test.each([
  [select({ vmids: [9000] }), select({ vmids: [100] })],
  [{ ...select({ pools: ['gold'] }), pool: 'copies' }, select({ pools: ['gold'] }, { vmids: [100] })],
])(
  'an adopted original that leaves the policy %j is reported until that is decided',
  async (policy, decided) => {
    const lab = await openReplicated({ policy });
    expect((await lab.adopt()).stdout).toContain('templates.exclude.vmids');
    expect(await lab.listCodes()).toContain('ADOPTED_NOT_SELECTED');
    lab.configure({ replication: decided });
    await lab.run();
    expect(await lab.listCodes()).toEqual([]);
  },
);

test('an adopted original is not reported after "Stop copying"', async () => {
  const lab = await openReplicated({ policy: select({ pools: ['gold'] }) });
  await lab.adopt();
  await lab.hub('replicate', 'remove', '--source', 'debian-1.0.0', '--exclude-sources', '--yes');
  await lab.run();
  expect(lab.listNodes()).toEqual(['pve2']);
  expect(await lab.listCodes()).not.toContain('ADOPTED_NOT_SELECTED');
});

test('an adopted original that holds the alias counts as current', async () => {
  const lab = await openReplicated({ families: aliased, policy: select({ vmids: [9000] }) });
  await lab.adopt();
  expect(await lab.listCodes()).not.toContain('ALIAS_BEHIND');
  expect(lab.guests()).toMatchObject([{ name: 'debian' }]);
});

test.each([false, true])(
  'no adoption is offered beside a restored original (VMID reused: %s)',
  async (isReused) => {
    const lab = await openReplicated({ families: [familyOf('debian')] });
    await lab.hub('family', 'promote', 'debian', '1.0.0', 'stable');
    const { smbios1 = '', meta = '' } = lab.guests().find(({ vmid }) => vmid === 9000)?.config ?? {};
    await lab.delete(9000);
    await lab.add(9001, 'debian-1.0.0', { config: { smbios1, meta } });
    if (isReused) await lab.add(9000, 'tools');
    const problems = await lab.listProblems();
    expect(problems.map(({ code }) => code)).toContain('REPLICA_OUTDATED');
    expect(problems.flatMap(({ commands }) => commands).join()).not.toContain('adopt');
  },
);

test('an unverified template that is named like an alias is not offered as an original', async () => {
  const lab = await openReplicated({ families: aliased });
  const { vmid = 0, config } = lab.guests().find(({ node }) => node === 'pve2') ?? {};
  await lab.delete(vmid);
  const smbios1 = 'uuid=00000000-0000-4000-8000-000000000150';
  await lab.add(150, 'debian', { node: 'pve2', config: { ...config, smbios1 } });
  await lab.logRestore(150, 'pve2');
  expect(await lab.listProblems()).toContainEqual({ code: 'UNVERIFIED', commands: [] });
  await lab.hub('template', 'adopt', '150', '--as-copy', '--yes');
  await lab.run();
  expect(await lab.listCodes()).toEqual([]);
});
