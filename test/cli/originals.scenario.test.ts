/** Tests that commands take an original's name in place of its VMID. */
import { expect, test } from 'vitest';
import { openScenario } from '../support/environment/scenario.ts';

async function openLab(world = 'three-nodes') {
  const scenario = await openScenario(world);
  await scenario.add(9100, 'noble');
  return {
    ...scenario,
    json: (line: string) => scenario.hubJson(...line.split(' ')),
    fail: async (line: string): Promise<unknown> =>
      JSON.parse((await scenario.hub(...line.split(' '), '--json')).stderr),
    listReplicas: (cluster?: string) =>
      scenario
        .guests(cluster)
        .flatMap(({ name, node }) => (name?.endsWith('-replica') ? `${name} ${node}` : []))
        .sort(),
  };
}

test('a name gives the same result as the VMID of its current original', async () => {
  const lab = await openLab();
  await lab.run();
  await lab.add(9101, 'noble');
  await lab.run();
  await lab.json('class create Go --cluster lab --source noble');
  await lab.add(9200, 'base');
  for (const line of [
    'replicate plan --vmid %',
    'replicate remove --dry-run --source %',
    'template show %',
    'template nodes %',
    'template history %',
    'class create Rust --cluster lab --dry-run --source %',
    'class register-template Go 9200 --dry-run --source %',
  ])
    expect(await lab.json(line.replace('%', 'noble'))).toEqual(await lab.json(line.replace('%', '9101')));
  for (const line of ['template adopt % --as-copy', 'removal approve %'])
    expect(await lab.fail(line.replace('%', 'noble'))).toEqual(await lab.fail(line.replace('%', '9101')));
});

test('a name follows a rebuild that no scan has seen', async () => {
  const lab = await openLab();
  await lab.run();
  await lab.add(9101, 'noble');
  expect(await lab.json('replicate run --vmid noble --node pve2')).toMatchObject([
    { steps: [{ sourceVmid: 9101 }] },
  ]);
});

test('copies made by hand count as one original', async () => {
  const lab = await openLab();
  await lab.add(9101, 'noble', { node: 'pve2' });
  await lab.json('replicate run --vmid noble');
  expect(lab.listReplicas()).toEqual(['noble-replica pve3']);
  await lab.json('replicate remove --yes --source noble');
  expect(lab.listReplicas()).toEqual([]);
});

test('a name does not select the template with the same VMID in another cluster', async () => {
  const lab = await openLab('link');
  await lab.add(9100, 'other', { node: 'edge1', disks: [] }, 'edge');
  expect(await lab.json('replicate run --vmid noble')).toMatchObject([{ clusterId: 'lab' }]);
  expect(await lab.json('template show noble')).toMatchObject([{ clusterId: 'lab' }]);
  expect(await lab.fail('replicate plan --vmid noble other')).toMatchObject({ error: { code: 'USAGE' } });
  await lab.add(9101, 'noble', { node: 'edge1', disks: [] }, 'edge');
  expect(await lab.fail('replicate plan --vmid noble')).toMatchObject({ error: { code: 'NAME_AMBIGUOUS' } });
  expect(await lab.json('template show noble --cluster edge')).toMatchObject([{ vmid: 9101 }]);
});

test('an ambiguous or unknown name is an error that gives the choices', async () => {
  const lab = await openLab();
  await lab.admin('POST', '/pools', { poolid: 'tenant' });
  await lab.add(9101, 'noble');
  await lab.admin('PUT', '/pools/tenant', { vms: '9101' });
  expect(await lab.fail('replicate run --vmid noble')).toMatchObject({
    error: { code: 'NAME_AMBIGUOUS', message: expect.stringMatching(/9100.*\n.*9101.*tenant/) },
  });
  expect(await lab.fail('template show nobel')).toMatchObject({
    error: { code: 'TEMPLATE_NOT_FOUND', message: expect.stringContaining('"noble"') },
  });
});

test('a name shows a deleted original, but never selects its last copies', async () => {
  const lab = await openLab();
  await lab.run('--vmid', '9100');
  await lab.delete(9100);
  expect(await lab.fail('replicate remove --yes --source noble')).toMatchObject({
    error: { code: 'TEMPLATE_NOT_FOUND' },
  });
  expect(await lab.json('template show noble')).toMatchObject([{ vmid: 9100, state: 'MISSING' }]);
  await lab.add(9100, 'firewall');
  await lab.json('replicate remove --yes --source firewall');
  expect(lab.listReplicas()).toEqual(['noble-replica pve2', 'noble-replica pve3']);
});
