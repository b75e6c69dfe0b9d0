import { expect, onTestFinished, test } from 'vitest';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { recordConfiguredLinks } from '../../../src/features/links/repository.ts';
import { readResolutionFacts } from '../../../src/features/lookups/lookup.ts';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { logConversion } from '../../support/conversion-task.ts';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { listGuests, northToSouth, openSites, pick } from '../links/support/two-sites.ts';
import { buildTemplate, buildWorld } from './support/small-world.ts';

function template(vmid: number, name: string) {
  return { ...buildTemplate(vmid, 'pve1', { storage: 'data', bytes: 2 ** 20 }), name };
}

async function run(lab: TestEnvironment): Promise<void> {
  await lab.drive(lab.clock.sleep(60_000));
  const server = lab.boot();
  await lab.settle(server);
  await lab.drive(server.jobs.stop());
}

/** Replicates debian-1 (VMID 100) to pve2, where the replica gets VMID 101. */
async function open(policy: object = {}): Promise<TestEnvironment> {
  const world = buildWorld({
    storage: 'data',
    nodes: 2,
    local: 0,
    shared: 0,
    foreign: [template(100, 'debian-1')],
  });
  const lab = await createTestEnvironment({ world, policy });
  onTestFinished(() => lab.close());
  await run(lab);
  return lab;
}

async function rebuild(
  lab: TestEnvironment,
  name: string,
  { vmid = 100, cluster = 'lab', description = '' } = {},
) {
  const now = Math.floor(lab.clock.now() / 1000);
  const { guests = [] } = lab.simulator.state().clusters.find(({ id }) => id === cluster) ?? {};
  const node = guests.find((guest) => guest.vmid === vmid)?.node ?? '';
  await lab.simulator.control(logConversion(lab.clock, { cluster, vmid, node }));
  const config = { name, description, meta: `ctime=${now}` };
  await lab.drive(lab.simulator.control({ do: 'set-guest', cluster, vmid, config }));
}

function saveFamily(lab: TestEnvironment, name: string) {
  const family = {
    name,
    originals: { names: [`${name}-*`] },
    version: { pattern: `${name}-(?<version>.+)` },
  };
  return createFamilyService(lab).save({ family });
}

async function listReplicas({ store }: TestEnvironment): Promise<string[]> {
  const rows = await store.prisma.template.findMany({ where: { node: 'pve2' } });
  return rows.map(({ name, state }) => `${name} ${state}`).sort();
}

test('a VMID is not reused while an orphaned replica refers to it', async () => {
  const lab = await open();
  await lab.simulator.control({ do: 'remove-guest', vmid: 100 });
  await lab.simulator.control({ do: 'add-guest', guest: template(9001, 'rocky-9') });
  await run(lab);
  expect(await lab.store.prisma.template.findMany({ where: { sourceVmid: 9001 } })).toMatchObject([
    { vmid: 102 },
  ]);
});

test("a replica stays orphaned if an unrelated replica reuses its original's VMID", async () => {
  const lab = await open();
  await lab.simulator.control({ do: 'add-guest', guest: template(9001, 'rocky-9') });
  const description = formatMarker({
    kind: 'replica',
    vmid: 100,
    source: 9001,
    generation: '0'.repeat(16),
    token: 'a',
  });
  await rebuild(lab, 'rocky-9-replica', { description });
  // Earlier releases recorded this wrong lineage.
  await lab.store.prisma.template.updateMany({
    where: { vmid: 101 },
    data: { sourceVmid: 9001, sourceGeneration: null },
  });
  await run(lab);
  await saveFamily(lab, 'rocky');
  expect(await listReplicas(lab)).toEqual(['debian-1-replica ORPHANED', 'rocky-9-replica PRESENT']);
  const { instances } = await readResolutionFacts(
    { store: lab.store, channels: familyChannels, now: lab.clock.now() },
    { name: 'rocky', channel: 'latest' },
  );
  expect(instances.filter(({ node }) => node === 'pve2')).toMatchObject([{ name: 'rocky-9-replica' }]);
});

test.each(['between two scans', 'after a scan found it free', 'after the database was lost'])(
  "a deleted original's last replica survives reuse of the original's VMID (reused %s)",
  async (when) => {
    const lab = await open();
    await lab.simulator.control({ do: 'remove-guest', vmid: 100 });
    if (when === 'after a scan found it free') await run(lab);
    if (when === 'after the database was lost') await lab.forgetDatabase();
    await lab.simulator.control({ do: 'add-guest', guest: template(100, 'windows') });
    for (let build = 0; build < 2; build += 1) {
      await rebuild(lab, 'windows');
      await run(lab);
      // The first build existed when the database was lost, so the removal of its replica needs approval.
      const state = when === 'after the database was lost' ? 'OUTDATED' : 'PREVIOUS';
      const held = build > 0 ? [`windows-replica ${state}`] : [];
      expect(await listReplicas(lab)).toEqual(
        ['debian-1-replica ORPHANED', ...held, 'windows-replica PRESENT'].toSorted(),
      );
    }
  },
);

test('the orphan policy applies to a replica if an unrelated template reuses the VMID of its original', async () => {
  const lab = await open({ orphans: 'remove', outdated: 'keep' });
  await rebuild(lab, 'windows');
  await run(lab);
  expect(await listReplicas(lab)).toEqual(['debian-1-replica PREVIOUS', 'windows-replica PRESENT']);
});

test("a replica is replaced if a newer version reuses its original's VMID", async () => {
  const lab = await open({ namePattern: 'copy-<name>' });
  await saveFamily(lab, 'debian');
  await rebuild(lab, 'debian-2');
  await run(lab);
  expect(await listReplicas(lab)).toEqual(['copy-debian-1 PREVIOUS', 'copy-debian-2 PRESENT']);
});

test.each([
  ['windows', ['debian-12', 'windows']],
  ['debian-13', ['debian-13']],
])(
  'if a template named %s reuses the VMID of a transferred original, the templates in the target cluster are %j',
  async (name, expected) => {
    const { exclude } = pick(name);
    const links = [northToSouth({ templates: { include: { ...exclude, vmids: [9000] }, exclude } })];
    const lab = await openSites({ links });
    onTestFinished(() => lab.close());
    await recordConfiguredLinks(
      lab.store.prisma,
      ['north'],
      [{ from: 'north', to: 'south', rules: { bridge: { '*': 'lan' } } }],
    );
    await saveFamily(lab, 'debian');
    await run(lab);
    await rebuild(lab, name, { vmid: 9000, cluster: 'north' });
    await run(lab);
    await run(lab);
    const names = listGuests(lab, 'south').map((guest) => guest.name ?? '');
    expect(names.filter((item) => /^(?:debian|windows)/.test(item)).sort()).toEqual(expected);
    expect(lab.simulator.state().clusters[1]?.counts.arrivals).toBe(2);
  },
);
