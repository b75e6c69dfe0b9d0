import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { familyOf, labToEdge, openScenario } from './support/scenario.ts';

const trust = { vmidRanges: [{ first: 9000, last: 9099 }] };

async function openReplicated(world: string) {
  const field = await openScenario(world, { families: [familyOf('debian')] });
  await field.run();
  const show = async (vmid: number | null) =>
    z
      .tuple([z.looseObject({ buildId: z.string() })])
      .parse(await field.hubJson('template', 'show', String(vmid)))[0];
  const adopt = (vmid: number | null, ...args: string[]) =>
    field.hub('template', 'adopt', String(vmid), ...args);
  const listRemedies = async () =>
    z
      .tuple([z.object({ problems: z.array(z.object({ remedy: z.string().nullable() })).min(1) })])
      .parse(await field.hubJson('replicate', 'run'))[0]
      .problems.flatMap(({ remedy }) => remedy ?? []);
  return { ...field, show, adopt, listRemedies };
}

/** Replaces replica 100 with a copy that has its notes but another VMID, as a restored backup does. */
async function openWithRestoredReplica() {
  const field = await openReplicated('one');
  await field.admin('POST', '/nodes/pve2/qemu/100/clone', { newid: '150', full: '1', name: 'restored' });
  await field.admin('POST', '/nodes/pve2/qemu/150/template');
  await field.delete(100);
  return field;
}

test.each(['online', 'offline'])(
  'adopting a replica in place of a deleted original also reassigns another replica on an %s node',
  async (state) => {
    const field = await openReplicated('three');
    field.configure({ trust });
    await field.hub('family', 'promote', 'debian', '1.0.0', 'stable');
    const { buildId } = await field.show(9000);
    const [adopted, sibling] = [await field.resolve('debian', 'pve1'), await field.resolve('debian', 'pve2')];
    await field.delete(9000);
    if (state === 'offline') await field.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
    await field.advance(400_000);
    expect(await field.adopt(adopted, '--as-original')).toMatchObject({ code: 0 });
    await field.apply({ do: 'fault-off' });
    await field.run();
    expect(await field.resolve('debian@stable', 'pve2')).toBe(sibling);
    expect(await field.show(await field.resolve('debian@stable', 'pve3'))).toMatchObject({ buildId });

    field.loseDatabase();
    await field.run();
    expect(field.guests()).toHaveLength(3);
    const expected = { buildId, state: 'PRESENT', integrity: 'VERIFIED' };
    expect(await field.show(adopted)).toMatchObject({ ...expected, name: 'debian-1.0.0', isReplica: false });
    expect(await field.show(sibling)).toMatchObject({ ...expected, sourceVmid: adopted });
  },
);

test('a build stays revoked after one of its replicas is adopted as the original', async () => {
  const field = await openReplicated('one');
  await field.hub('family', 'revoke', 'debian', '1.0.0', '--reason', 'Broken');
  await field.delete(9000);
  expect(await field.adopt(100, '--as-original')).toMatchObject({ code: 0 });
  await field.run();
  expect(await field.resolve('debian@1.0.0', 'pve2')).toBeNull();
});

test('a replica cannot be adopted as the original while the original still exists', async () => {
  const field = await openReplicated('one');
  expect((await field.adopt(100, '--as-original')).stderr).toContain('9000');
  expect(await field.show(100)).toMatchObject({ isReplica: true });
});

test('lookups return a restored backup that was adopted as a replica', async () => {
  const field = await openWithRestoredReplica();
  expect(await field.adopt(150, '--yes')).toMatchObject({ code: 1 });
  expect(await field.adopt(150, '--as-copy')).toMatchObject({ code: 2 });
  expect(await field.show(150)).toMatchObject({ integrity: 'UNVERIFIED' });
  expect(await field.adopt(150, '--as-copy', '--yes')).toMatchObject({ code: 0 });
  expect(await field.resolve('debian@1.0.0', 'pve2')).toBe(150);
  field.loseDatabase();
  await field.run();
  expect(await field.resolve('debian', 'pve2')).toBe(150);
});

test('the remedy for a customized clone of a replica makes it an original, and it cannot become a copy', async () => {
  const field = await openReplicated('one');
  await field.admin('POST', '/nodes/pve2/qemu/100/clone', { newid: '151', full: '1', name: 'docker-host' });
  await field.set(151, { tags: 'channel-stable;docker' });
  await field.admin('POST', '/nodes/pve2/qemu/151/template');
  expect(await field.adopt(151, '--as-copy', '--yes')).toMatchObject({ code: 1 });

  const [remedy = ''] = await field.listRemedies();
  expect(await field.hub(...remedy.split(' ').slice(1))).toMatchObject({ code: 0 });
  expect(await field.show(151)).toMatchObject({ isReplica: false, integrity: 'VERIFIED' });
  expect(await field.admin('GET', '/nodes/pve2/qemu/151/config')).toMatchObject({ tags: 'docker' });
  expect(await field.resolve('debian@1.0.0', 'pve2')).toBe(100);
});

test('no remedy adopts an edited replica or a clone that is named like a replica', async () => {
  const field = await openReplicated('one');
  const name = 'debian-1.0.0-replica-pve2';
  await field.admin('POST', '/nodes/pve2/qemu/100/clone', { newid: '151', full: '1', name });
  await field.admin('POST', '/nodes/pve2/qemu/151/template');
  await field.set(100, { memory: '4096' });
  await field.run();
  await field.delete(9000);
  expect(await field.adopt(100, '--as-original')).toMatchObject({ code: 1 });
  expect(await field.listRemedies()).not.toContainEqual(expect.stringContaining('adopt'));
});

test('an unverified template that is adopted as an original is an independent build', async () => {
  const field = await openWithRestoredReplica();
  expect(await field.adopt(150, '--as-original')).toMatchObject({ code: 0 });
  field.loseDatabase();
  await field.run();
  const adopted = await field.show(150);
  expect(adopted).toMatchObject({ isReplica: false, integrity: 'VERIFIED' });
  expect(adopted.buildId).not.toBe((await field.show(9000)).buildId);
});

test('adopting a modified replica accepts its current edits but not later ones', async () => {
  const field = await openReplicated('one');
  await field.set(100, { memory: '4096' });
  expect(await field.adopt(100)).toMatchObject({ code: 0 });
  await field.run();
  expect(await field.resolve('debian@1.0.0', 'pve2')).toBe(100);
  await field.set(100, { memory: '8192' });
  await field.run();
  expect(await field.show(100)).toMatchObject({ integrity: 'MODIFIED' });
});

test('a link does not transfer a build again after a replica is adopted as the original', async () => {
  const field = await openScenario('link', {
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
  await field.run();
  await field.run();
  const replica = String(await field.resolve('debian@1.0.0', 'pve2'));
  await field.delete(9000);
  expect(await field.hub('template', 'adopt', replica, '--cluster', 'lab', '--as-original')).toMatchObject({
    code: 0,
  });
  await field.run();
  expect(field.guests('edge')).toHaveLength(2);
  expect(await field.resolve('debian@1.0.0', 'edge2')).not.toBeNull();
});

test("a promoted build stays available after its original's node leaves the cluster", async () => {
  const before = await openReplicated('three');
  await before.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  const replica = await before.resolve('debian@stable', 'pve2');
  const [saved] = worldSchema.parse(before.simulator.snapshot()).clusters;
  const field = await openScenario('three', {
    families: [familyOf('debian')],
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.map((node) => (node.name === 'pve3' ? { ...node, name: 'pve4' } : node)),
      guests: saved?.guests.filter(({ node }) => node !== 'pve3') ?? [],
      volumes: saved?.volumes.filter(({ node }) => node !== 'pve3') ?? [],
    }),
  });
  cpSync(join(before.folder, 'data'), join(field.folder, 'data'), { recursive: true });
  await field.advance(3_600_000);

  expect((await field.run()).stdout).toContain('Original 9000 no longer exists');
  expect(await field.resolve('debian@stable', 'pve2')).toBe(replica);
  expect((await field.hub('cluster', 'list')).stdout).toContain('3/3');
  expect(await field.hub('template', 'adopt', String(replica), '--as-original')).toMatchObject({ code: 0 });
  await field.run();
  expect(await field.resolve('debian@stable', 'pve4')).toBe(102);
});
