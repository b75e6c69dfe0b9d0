/** Clusters whose templates were copied to several nodes by hand. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { token } from '../../cli/commands/init/open-cluster.ts';
import { runHubInProcess } from '../../cli/support.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const name = 'debian-1.0.0';
const nodes = ['pve1', 'pve2', 'pve3'];

async function resolveEverywhere(lab: Awaited<ReturnType<typeof openScenario>>, wanted: string) {
  const vmids = [];
  for (const node of nodes) vmids.push(await lab.resolve(wanted, node));
  return vmids;
}

test('the setup names the copies, and only a node without the name gets a replica', async () => {
  const lab = await openScenario('hand-made-copies', { tls: true });
  await lab.set(9001, { memory: '2048' });
  rmSync(join(lab.folder, 'clusters.json'));
  const { url, fingerprint } = lab.addresses[0] ?? {};
  const setup = await runHubInProcess(
    ['init', '--yes', '--select-by=name', `--address=${url}`, `--fingerprint=${fingerprint}`],
    { folder: lab.folder, clock: lab.clock, environment: { PVE_TOKEN: token, COLUMNS: '80' } },
  );
  expect(setup.stdout).toContain('9000 on pve1, 9001 on pve2');
  await lab.run();
  expect(
    lab
      .guests()
      .map(({ node }) => node)
      .sort(),
  ).toEqual(nodes);
  const replica = lab.guests().find(({ node }) => node === 'pve3');
  expect(await resolveEverywhere(lab, name)).toEqual([9000, 9001, replica?.vmid]);
  expect(await lab.hub('status')).toMatchObject({ code: 0 });
  expect(await lab.hubJson('status')).toMatchObject([{ severity: 'INFO' }]);
});

test('replicas beside merged originals serve their nodes until someone removes them', async () => {
  const lab = await openScenario('hand-made-copies', { policy: { sameName: 'separate' } });
  await lab.add(9002, name, { node: 'pve3' });
  await lab.run();
  expect(await lab.resolve(name, 'pve1')).toBeNull();

  lab.configure({ replication: {} });
  await lab.hub('scan');
  expect(lab.guests()).toHaveLength(9);
  // Only 9002 is newer than the other originals.
  const served = await resolveEverywhere(lab, name);
  const names = served.map((vmid) => lab.guests().find((guest) => guest.vmid === vmid)?.name);
  expect(names).toEqual([`${name}-replica`, `${name}-replica`, name]);

  const removal = await lab.hub('replicate', 'remove', '--excluded', '--cluster', 'lab', '--yes');
  expect(removal).toMatchObject({ code: 0 });
  expect(await resolveEverywhere(lab, name)).toEqual([9000, 9001, 9002]);
  expect(await lab.hub('template', 'resolve', name, '--cluster', 'lab')).toMatchObject({ stdout: '9000\n' });

  await lab.run();
  expect(lab.guests().map(({ vmid }) => vmid)).toEqual([9000, 9001, 9002]);
});

test('the copies of a version give every node its alias', async () => {
  const lab = await openScenario('hand-made-copies', {
    families: [familyOf('debian', { aliases: { latest: 'os' } })],
  });
  await lab.run();
  await lab.run();
  expect(
    lab
      .guests()
      .flatMap((guest) => (guest.name === 'os' ? guest.node : []))
      .sort(),
  ).toEqual(nodes);
  expect(lab.guests()).toHaveLength(5);
});

test('a new version with the same name becomes the latest only once it is replicated', async () => {
  const lab = await openScenario('hand-made-copies', {
    families: [familyOf('debian', { version: { from: 'CREATED' } })],
  });
  await lab.run();
  expect(lab.guests()).toHaveLength(6);
  await lab.add(9002, name, { node: 'pve3' });
  await lab.hub('scan');
  expect(await lab.resolve('debian', 'pve2')).toBe(9001);
  await lab.run();
  expect(await resolveEverywhere(lab, 'debian')).toEqual([expect.any(Number), expect.any(Number), 9002]);
});

test('a link transfers one of the copies, and no name that its target has', async () => {
  const lab = await openScenario('link', {
    families: [familyOf('debian')],
    links: [labToEdge],
    change: (cluster) =>
      cluster.id === 'lab'
        ? {
            ...cluster,
            nodes: cluster.nodes.flatMap((node) => [
              node,
              { ...node, name: 'pve2', ip: '127.0.0.12', host: '127.0.0.12' },
            ]),
          }
        : cluster,
  });
  const edgeNodes = lab.simulator.state().clusters[1]?.nodes.map((node) => node.name) ?? [];
  await lab.add(9001, name, { node: 'pve2' });
  await lab.add(9002, 'tools');
  await lab.add(9003, 'tools', { node: edgeNodes[0] }, 'edge');
  await lab.run();
  await lab.run();
  for (const original of [name, 'tools'])
    expect(
      lab
        .guests('edge')
        .flatMap((guest) => (guest.name.includes(original) ? guest.node : []))
        .sort(),
    ).toEqual(edgeNodes);
  expect(await lab.resolve('debian', 'pve2')).toBe(9001);
});
