/** Tests that commands take an original's name in place of its VMID. */
import { expect, test } from 'vitest';
import { familyOf, openScenario } from '../support/environment/scenario.ts';
import { confirmInProcess } from './terminal.ts';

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

test('a name shows a deleted original, and selects all but its last copy', async () => {
  const lab = await openLab();
  await lab.run('--vmid', '9100');
  await lab.delete(9100);
  expect(await lab.json('replicate remove --dry-run --source noble')).toMatchObject({
    remove: [{ node: 'pve3' }],
    remaining: [{ code: 'LAST_COPY', guests: [{ node: 'pve2' }] }],
  });
  expect(await lab.json('template show noble')).toMatchObject([{ vmid: 9100, state: 'MISSING' }]);
  await lab.add(9100, 'firewall');
  await lab.json('replicate remove --yes --source firewall');
  expect(lab.listReplicas()).toEqual(['noble-replica pve2', 'noble-replica pve3']);
  await lab.run('--vmid', '9100');
  await lab.drive(confirmInProcess(['replicate', 'remove', '--source', 'noble'], 'lab', lab));
  await lab.json('replicate remove --yes --source noble');
  expect(lab.listReplicas()).toEqual([
    'firewall-replica pve2',
    'firewall-replica pve3',
    'noble-replica pve2',
  ]);
});

test('the name of deleted originals in different pools selects nothing', async () => {
  const lab = await openLab();
  await lab.admin('POST', '/pools', { poolid: 'tenant' });
  await lab.add(9101, 'noble');
  await lab.admin('PUT', '/pools/tenant', { vms: '9101' });
  await lab.run('--vmid', '9100', '9101');
  await lab.delete(9100);
  await lab.delete(9101);
  expect(await lab.fail('replicate remove --yes --source noble')).toMatchObject({
    error: { code: 'IMAGE_AMBIGUOUS' },
  });
});

/** Opens two clusters, of which only the second has `jammy` (9200). */
async function openTwoClusters() {
  const lab = await openLab('link');
  await lab.add(9200, 'jammy', { node: 'edge1' }, 'edge');
  return lab;
}

test('two clusters: only the one that has the VMID gets a run, and the one that has the node is first', async () => {
  const lab = await openTwoClusters();
  const edgeFirst = [{ clusterId: 'edge' }, { clusterId: 'lab' }];
  expect(await lab.json('replicate plan --vmid 9200')).toMatchObject([{ clusterId: 'edge' }]);
  // The later requests join these runs, whose IDs are in the other order.
  expect(await lab.json('replicate run --no-wait')).toMatchObject(edgeFirst.toReversed());
  expect(await lab.json('replicate run --no-wait --vmid 9200')).toMatchObject([{ clusterId: 'edge' }]);
  expect(await lab.json('replicate run --no-wait --node edge2')).toMatchObject(edgeFirst);
});

test('two clusters: no command needs --cluster for what only one has', async () => {
  const lab = await openTwoClusters();
  await lab.run();
  const replica = lab.guests('edge').find(({ node }) => node === 'edge2')?.vmid;
  for (const line of [
    'replicate remove --dry-run --source jammy',
    'replicate remove --dry-run --source 9200',
    `replicate remove --dry-run ${replica}`,
    'class create Rust --dry-run --source jammy',
    'class create Rust --dry-run --source 9200',
    'template resolve jammy',
    'template recover jammy',
    'template discard-edits 9200',
    'template adopt jammy --as-copy',
    'removal approve jammy',
  ])
    expect(await lab.hub(...line.split(' '))).toEqual(await lab.hub(...line.split(' '), '--cluster', 'edge'));
  expect((await lab.hub('replicate', 'remove', '--dry-run', `${replica}`)).stdout).toContain('cluster edge');
  expect(await lab.fail('replicate remove 777')).toMatchObject({ error: { code: 'TEMPLATE_NOT_FOUND' } });
});

test('two clusters: the copies of a deleted original select its cluster', async () => {
  const lab = await openTwoClusters();
  await lab.run();
  await lab.delete(9200, 'edge');
  lab.loseDatabase();
  expect(await lab.json('template recover jammy --node edge1 --dry-run')).toMatchObject({ vmid: 9200 });
  expect(await lab.json('replicate remove --source 9200 --dry-run')).toMatchObject({
    clusterId: 'edge',
    remaining: [{ code: 'LAST_COPY', guests: [{ node: 'edge2' }] }],
  });
  await lab.add(9300, 'jammy');
  expect(await lab.fail('template recover jammy --yes')).toMatchObject({ error: { code: 'NAME_AMBIGUOUS' } });
});

test('two clusters: nothing is deleted if both have the name or VMID, even since the last scan', async () => {
  const lab = await openTwoClusters();
  await lab.run();
  await lab.add(9200, 'jammy');
  expect(await lab.fail('replicate remove --yes --source 9200')).toMatchObject({ error: { code: 'USAGE' } });
  expect(await lab.fail('replicate remove --yes --source jammy')).toMatchObject({
    error: { code: 'NAME_AMBIGUOUS' },
  });
  expect(await lab.fail('replicate remove --yes --all')).toMatchObject({ error: { code: 'USAGE' } });
  expect(lab.listReplicas('edge')).toEqual(['jammy-replica edge2']);
});

test('two clusters with the same node names: a channel selects the one that has it', async () => {
  const lab = await openScenario('one-template', {
    families: [familyOf('debian')],
    beside: (cluster) => ({ ...cluster, id: 'west', name: 'west', guests: [] }),
  });
  await lab.run();
  expect(await lab.resolve('debian@latest', 'pve1')).toBe(9000);
  expect(await lab.hub('class', 'create', 'Go', '--source', 'debian@latest')).toMatchObject({ code: 0 });
});
