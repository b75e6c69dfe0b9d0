import { expect, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { buildTemplate } from '../replication/support/small-world.ts';
import { buildCluster, openBuildLab } from './support/build-lab.ts';

const source = { bootTest: false };

test('the templates of a removed family are kept, but not replicated', async () => {
  const lab = await openBuildLab({ source, family: { keep: { versions: 1 } } });
  await lab.settle();
  await lab.publish('second');
  await lab.build();
  await lab.replicate();
  const listVmids = () => lab.state().guests.map(({ vmid }) => vmid);
  const before = listVmids();
  expect(before).toHaveLength(3);

  await lab.families().remove({ name: 'linux' });
  await lab.replicate();
  expect(listVmids()).toEqual(before);
  expect(await listProblems(lab.environment.store, lab.environment.clock)).toEqual([]);
});

test("removing a family deletes what it built, but no protected or user's template", async () => {
  const own = {
    ...buildTemplate(9500, 'pve1', { storage: 'local-lvm', bytes: 2 ** 30 }),
    name: 'linux-20200101.1',
  };
  const lab = await openBuildLab({ source, clusters: [buildCluster({ guests: [own] })] });
  const { simulator, store, clock } = lab.environment;
  const listBuilt = () => lab.state().guests.filter(({ name }) => !name?.includes('20200101'));
  await lab.settle();
  const { vmid = 0 } = listBuilt().find(({ node }) => node === 'pve1') ?? {};
  for (let count = 0; count < 3; count += 1) await lab.build({ force: true });
  const lost = listBuilt().findLast(({ node }) => node === 'pve1');
  await simulator.control({ do: 'remove-guest', vmid: lost?.vmid ?? 0 });
  await simulator.control({ do: 'set-guest', vmid, config: { protection: '1' } });

  await lab.families().remove({ name: 'linux', deleteTemplates: true });
  await lab.replicate();
  expect(listBuilt().map((guest) => guest.vmid)).toEqual([vmid]);

  await simulator.control({ do: 'set-guest', vmid, config: { protection: null } });
  await lab.replicate();
  expect(listBuilt()).toEqual([]);
  expect(lab.state().guests).toHaveLength(2);
  expect(await listProblems(store, clock)).toEqual([]);
});

test.each([
  [true, []],
  [false, ['VERSION_REVOKED']],
])(
  'what is reported about a revoked original if deleteTemplates is %s: %j',
  async (deleteTemplates, codes) => {
    const lab = await openBuildLab({ source });
    const { store, clock } = lab.environment;
    await lab.settle();
    await lab
      .families()
      .revoke({ family: 'linux', version: await lab.newestVersion(), reason: 'unsafe', actor: 'alice' });
    await lab.families().remove({ name: 'linux', deleteTemplates });
    expect((await listProblems(store, clock)).map(({ code }) => code)).toEqual(codes);
    await lab.replicate();
    expect(lab.state().guests.length === 0).toBe(deleteTemplates);
  },
);
