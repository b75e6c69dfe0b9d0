import { expect, test } from 'vitest';
import { roles } from '../../../src/proxmox/privileges.ts';
import { buildTemplate, original } from '../../campaigns/fault/sweep/world.ts';
import { listImages } from '../../inventory/stamps/support.ts';
import { labToEdge } from '../../support/environment/scenario.ts';
import { minute, openFollowedCluster } from '../support/followed-cluster.ts';
import { listProblems, listTemplateNodes, openCurrent } from './support.ts';

const older = () => ({ version: '9.2.11' });
const tooOld = (node: string) => ({
  code: 'NODE_TOO_OLD',
  message: expect.stringContaining(`Upgrade the target node ${node}`),
});

test.for(['9.2.11', '8.4.21'])(
  'a link to Proxmox VE %s clones nothing until the target is upgraded',
  async (version) => {
    const lab = await openCurrent('link', {
      links: [labToEdge],
      change: ({ id }) => (id === 'edge' ? { version } : {}),
    });
    await lab.run();
    expect(lab.state().counts.clones).toBe(0);
    expect(await listProblems(lab)).toMatchObject([tooOld('edge1')]);
    expect(await lab.hub('link', 'check')).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('Upgrade'),
    });

    await lab.apply({ do: 'upgrade', cluster: 'edge', version: '9.3.1' });
    expect(await lab.hub('link', 'check')).toMatchObject({ code: 0 });
    await lab.run();
    expect(listTemplateNodes(lab, 'edge')).not.toEqual([]);
  },
);

test('a link whose copies are current fails its check once the source is upgraded', async () => {
  const lab = await openCurrent('link', { links: [labToEdge], change: older });
  await lab.run();
  await lab.apply({ do: 'upgrade', cluster: 'lab', version: '9.3.1' });
  expect(await lab.hub('link', 'check')).toMatchObject({ code: 1 });
});

test('an upgraded node copies to the other upgraded node, and to the old one after its upgrade', async () => {
  const lab = await openCurrent('three-nodes', { change: older });
  await lab.hub('scan');
  await lab.apply({ do: 'upgrade', version: '9.3.1', nodes: ['pve2', 'pve3'] });
  await lab.run();
  expect(listTemplateNodes(lab)).toEqual(['pve2', 'pve3']);
  expect(lab.state().counts.clones).toBe(1);
  expect(await listProblems(lab)).toMatchObject([tooOld('pve1')]);

  await lab.apply({ do: 'upgrade', version: '9.3.1' });
  await lab.run();
  expect(listTemplateNodes(lab)).toEqual(['pve1', 'pve2', 'pve3']);
  expect(await listProblems(lab)).toEqual([]);
});

test('an old node copies to the other old node, without a detour through an upgraded one', async () => {
  const lab = await openCurrent('three-nodes', { change: older });
  await lab.apply({ do: 'upgrade', version: '9.3.1', nodes: ['pve1'] });
  await lab.run('--node=pve1');
  await lab.run();
  expect(listTemplateNodes(lab)).toEqual(['pve1', 'pve2', 'pve3']);
  expect(lab.state().counts.clones).toBe(2);
});

test('a reset deletes no VM that Proxmox would not clone to its old node again', async () => {
  const privileges = [...roles.TemplateHub, ...roles.TemplateHubClasses, 'VM.PowerMgmt'];
  const lab = await openCurrent('ceph', { privileges, change: older });
  await lab.hub('scan');
  await lab.hub('class', 'create', 'Net', '--source=9000', '--students=2');
  expect(await lab.hub('class', 'deploy', 'Net')).toMatchObject({ code: 0 });
  await lab.apply({ do: 'upgrade', version: '9.3.1', nodes: ['pve1'] });
  const before = lab.guests();
  const { stderr } = await lab.hub('class', 'reset', 'Net', '--all', '--yes');
  expect(lab.guests()).toEqual(before);
  expect(stderr).toContain('Node pve2');

  await lab.apply({ do: 'upgrade', version: '9.3.1' });
  expect(await lab.hub('class', 'reset', 'Net', '--all', '--yes')).toMatchObject({ code: 0 });
});

test('a lookup offers an old node no shared template of an upgraded one, until the next scan after its upgrade', async () => {
  const template = buildTemplate(original, { storage: 'nas' });
  const replication = { sharedStorage: 'skip' };
  const cluster = await openFollowedCluster({ storage: 'shared', version: '9.2.11', template, replication });
  await cluster.change({ do: 'upgrade', version: '9.3.1', nodes: ['pve1', 'pve3'] });
  cluster.clock.skip(60 * minute);
  await cluster.wait(6 * minute);
  expect(await listImages(cluster)).toEqual(['subject', undefined, 'subject']);
  expect(await cluster.readWarnings()).toEqual(['REPLICA_BLOCKED']);

  await cluster.change({ do: 'upgrade', version: '9.3.1' });
  await cluster.wait(6 * minute);
  expect(await listImages(cluster)).toEqual(['subject', 'subject', 'subject']);
  expect([await cluster.readWarnings(), cluster.countClones()]).toEqual([[], 0]);
});

test('a class with a registered base on shared storage skips an old node', async () => {
  const privileges = [...roles.TemplateHub, ...roles.TemplateHubClasses];
  const lab = await openCurrent('ceph', { privileges, change: older });
  await lab.add(9100, 'base', { disks: [{ key: 'scsi0', storage: 'ceph', size: '2G' }] });
  await lab.apply({ do: 'upgrade', version: '9.3.1', nodes: ['pve1'] });
  await lab.hub('scan');
  await lab.hub('class', 'create', 'Net', '--source=9000', '--students=3');
  expect(await lab.hub('class', 'register-template', 'Net', '9100', '--source=9000')).toMatchObject({
    code: 0,
  });
  expect(await lab.hub('class', 'deploy', 'Net')).toMatchObject({ code: 0 });
});

test.for([
  { upgraded: ['pve1', 'pve2'], flags: ['--node', 'pve1'], node: 'pve1' },
  { upgraded: ['pve1'], flags: [], node: 'pve3' },
])(
  'with $upgraded upgraded, status recovers a damaged original of pve3 on $node',
  async ({ upgraded, flags, node }) => {
    const lab = await openCurrent('three-nodes', { change: older });
    await lab.run();
    await lab.apply({ do: 'upgrade', version: '9.3.1', nodes: upgraded });
    await lab.apply({ do: 'remove-volume', storage: 'local-lvm', node: 'pve3', name: 'base-9000-disk-0' });
    await lab.hub('scan');
    const { stdout } = await lab.hub('status');
    expect(stdout).toContain('qm destroy 9000');
    const command = /template-hub (template recover .*)/.exec(stdout)?.[1]?.split(' ') ?? [];

    await lab.admin('DELETE', '/nodes/pve3/qemu/9000', {});
    await lab.hub('scan');
    const { code, stderr } = await lab.hub(...command, '--yes');
    expect(lab.guests()).toContainEqual(expect.objectContaining({ vmid: 9000, node, template: true }));
    expect(command.slice(7)).toEqual(flags);
    // An old node that has lost the original gets no replica until its upgrade, and the command says so.
    const isLacking = node !== 'pve3';
    expect([code, stderr.includes('Node pve3 cannot clone')]).toEqual([Number(isLacking), isLacking]);
  },
);
