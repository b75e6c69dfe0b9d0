import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { worldSchema } from '../../../src/simulator/world/schema.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const trust = { vmidRanges: [{ first: 9000, last: 9099 }] };

async function openReplicated(world: string) {
  const scenario = await openScenario(world, { families: [familyOf('debian')] });
  await scenario.run();
  const show = async (vmid: number | null) =>
    z
      .tuple([z.looseObject({ buildId: z.string() })])
      .parse(await scenario.hubJson('template', 'show', String(vmid)))[0];
  const adopt = (vmid: number | null, ...args: string[]) =>
    scenario.hub('template', 'adopt', String(vmid), ...args);
  const listRemedies = async () =>
    z
      .tuple([z.object({ problems: z.array(z.object({ commands: z.array(z.string()) })).min(1) })])
      .parse(await scenario.hubJson('replicate', 'run'))[0]
      .problems.flatMap(({ commands }) => commands);
  return { ...scenario, show, adopt, listRemedies };
}

/** Replaces replica 100 with a copy that has its notes but another VMID, as a restored backup does. */
async function openWithRestoredReplica() {
  const scenario = await openReplicated('one-template');
  await scenario.admin('POST', '/nodes/pve2/qemu/100/clone', { newid: '150', full: '1', name: 'restored' });
  await scenario.admin('POST', '/nodes/pve2/qemu/150/template');
  await scenario.logRestore(150, 'pve2');
  await scenario.delete(100);
  return scenario;
}

test('adopting a replica in place of a deleted original also reassigns a replica on an offline node', async () => {
  const scenario = await openReplicated('three-nodes');
  scenario.configure({ trust });
  await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  const { buildId } = await scenario.show(9000);
  const [adopted, sibling] = [
    await scenario.resolve('debian', 'pve1'),
    await scenario.resolve('debian', 'pve2'),
  ];
  await scenario.delete(9000);

  await scenario.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
  await scenario.advance(400_000);
  expect(await scenario.adopt(adopted, '--as-original')).toMatchObject({ code: 0 });
  await scenario.apply({ do: 'fault-off' });
  await scenario.run();
  expect(await scenario.resolve('debian@stable', 'pve2')).toBe(sibling);
  expect(await scenario.show(await scenario.resolve('debian@stable', 'pve3'))).toMatchObject({ buildId });

  scenario.loseDatabase();
  await scenario.run();
  expect(scenario.guests()).toHaveLength(3);
  const expected = { buildId, state: 'PRESENT', integrity: 'VERIFIED' };
  expect(await scenario.show(adopted)).toMatchObject({
    ...expected,
    name: 'debian-1.0.0',
    isReplica: false,
  });
  expect(await scenario.show(sibling)).toMatchObject({ ...expected, sourceVmid: adopted });
});

test('lookups return a restored backup that was adopted as a replica', async () => {
  const scenario = await openWithRestoredReplica();
  expect(await scenario.adopt(150, '--yes')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/--as-original.*--as-copy/),
  });
  expect(await scenario.adopt(150, '--as-copy')).toMatchObject({ code: 2 });
  expect(await scenario.show(150)).toMatchObject({ integrity: 'UNVERIFIED' });
  expect(await scenario.adopt(150, '--as-copy', '--yes')).toMatchObject({ code: 0 });
  expect(await scenario.resolve('debian@1.0.0', 'pve2')).toBe(150);
  scenario.loseDatabase();
  await scenario.run();
  expect(await scenario.resolve('debian', 'pve2')).toBe(150);
});

test('the remedy for the restored backup of a customized replica makes it an original, and it cannot become a copy', async () => {
  const scenario = await openReplicated('one-template');
  await scenario.admin('POST', '/nodes/pve2/qemu/100/clone', {
    newid: '151',
    full: '1',
    name: 'docker-host',
  });
  await scenario.set(151, { tags: 'channel-stable;docker' });
  await scenario.admin('POST', '/nodes/pve2/qemu/151/template');
  await scenario.logRestore(151, 'pve2');
  expect(await scenario.adopt(151, '--as-copy', '--yes')).toMatchObject({ code: 1 });

  const [remedy = ''] = await scenario.listRemedies();
  expect(await scenario.hub(...remedy.split(' ').slice(1))).toMatchObject({ code: 0 });
  expect(await scenario.show(151)).toMatchObject({ isReplica: false, integrity: 'VERIFIED' });
  expect(await scenario.admin('GET', '/nodes/pve2/qemu/151/config')).toMatchObject({ tags: 'docker' });
  expect(await scenario.resolve('debian@1.0.0', 'pve2')).toBe(100);
});

test('no remedy adopts an edited replica or a clone that is named like a replica', async () => {
  const scenario = await openReplicated('one-template');
  const name = 'debian-1.0.0-replica-pve2';
  await scenario.admin('POST', '/nodes/pve2/qemu/100/clone', { newid: '151', full: '1', name });
  await scenario.admin('POST', '/nodes/pve2/qemu/151/template');
  await scenario.set(100, { memory: '4096' });
  await scenario.run();
  await scenario.delete(9000);
  expect(await scenario.adopt(100, '--as-original')).toMatchObject({ code: 1 });
  expect(await scenario.listRemedies()).not.toContainEqual(expect.stringContaining('adopt'));
});

test('a link does not transfer a build again after a replica is adopted as the original', async () => {
  const scenario = await openScenario('link', {
    families: [familyOf('debian')],
    links: [labToEdge],
    change: (cluster) => ({
      ...cluster,
      name: cluster.id,
      nodes: cluster.nodes.flatMap((node) =>
        node.name === 'pve1' ? [node, { ...node, name: 'pve2', ip: '10.0.0.12' }] : node,
      ),
    }),
  });
  await scenario.run();
  await scenario.run();
  const replica = String(await scenario.resolve('debian@1.0.0', 'pve2'));
  await scenario.delete(9000);
  expect(await scenario.hub('template', 'adopt', replica, '--cluster', 'lab', '--as-original')).toMatchObject(
    {
      code: 0,
    },
  );
  await scenario.run();
  expect(scenario.guests('edge')).toHaveLength(2);
  expect(await scenario.resolve('debian@1.0.0', 'edge2')).not.toBeNull();
});

test("a promoted build stays available after its original's node leaves the cluster", async () => {
  const before = await openReplicated('three-nodes');
  await before.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  const replica = await before.resolve('debian@stable', 'pve2');
  const [saved] = worldSchema.parse(before.simulator.snapshot()).clusters;
  const scenario = await openScenario('three-nodes', {
    families: [familyOf('debian')],
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.map((node) => (node.name === 'pve3' ? { ...node, name: 'pve4' } : node)),
      guests: saved?.guests.filter(({ node }) => node !== 'pve3') ?? [],
      volumes: saved?.volumes.filter(({ node }) => node !== 'pve3') ?? [],
    }),
  });
  cpSync(join(before.folder, 'data'), join(scenario.folder, 'data'), { recursive: true });
  await scenario.advance(3_600_000);

  expect((await scenario.run()).stdout).toContain('debian-1.0.0 (9000) was deleted');
  expect(await scenario.resolve('debian@stable', 'pve2')).toBe(replica);
  expect((await scenario.hub('cluster', 'list')).stdout).toContain('3/3');
  expect(await scenario.hub('template', 'adopt', String(replica), '--as-original')).toMatchObject({
    code: 0,
  });
  await scenario.run();
  expect(await scenario.resolve('debian@stable', 'pve4')).toBe(102);
});
