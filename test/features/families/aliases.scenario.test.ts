/** Tests the names that tools clone, from the command line to the guests in Proxmox. */
import { expect, test, vi } from 'vitest';
import { roles } from '../../../src/proxmox/privileges.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

type Lab = Awaited<ReturnType<typeof openScenario>>;

const including = (...items: object[]): unknown =>
  expect.arrayContaining(items.map((item) => expect.objectContaining(item)));

const debian = (aliases: object) => [familyOf('debian', { aliases })];
const fullPool = { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } as const;
const promote = (lab: Lab, version: string, ...args: string[]) =>
  lab.hub('family', 'promote', 'debian', version, 'stable', ...args);

/** Lists the guests that a tool finds by name, each with the VMID of its original, or its own if it is no copy. */
function findByName(lab: Lab, alias: string, cluster = 'lab'): string[] {
  return lab
    .guests(cluster)
    .filter(({ name }) => name === alias)
    .map(
      ({ node, vmid, config }) =>
        `${node} ${/\bsource=(\d+)/.exec(config['description'] ?? '')?.[1] ?? vmid}`,
    )
    .sort();
}

/** Returns a list to which the result of `look` is added after every request to Proxmox. */
function watchRequests<Seen>({ simulator }: Lab, look: () => Seen): Seen[] {
  const seen: Seen[] = [];
  const handle = simulator.handle.bind(simulator);
  vi.spyOn(simulator, 'handle').mockImplementation((request) =>
    handle(request).finally(() => seen.push(look())),
  );
  return seen;
}

test('a node that cannot receive a version keeps the previous one, and holds back no other', async () => {
  const lab = await openScenario('one-template', { families: debian({ latest: 'base' }) });
  await lab.run();
  await lab.run();
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault: fullPool });
  await lab.add(9001, 'debian-2.0.0');
  await lab.run();
  await lab.run();
  expect(findByName(lab, 'base')).toEqual(['pve1 9001', 'pve2 9000']);
  expect(await lab.hubJson('status')).toEqual(including({ code: 'ALIAS_BEHIND', nodes: ['pve2'] }));
  const behind = { node: 'pve2', version: '1.0.0', status: 'BLOCKED' };
  expect(await lab.hubJson('family', 'show', 'debian')).toMatchObject({
    channels: [{ version: '2.0.0', aliasPlacements: [{ status: 'CURRENT' }, behind] }],
  });
  // A channel without an alias waits for the lookups.
  expect(await promote(lab, '2.0.0', '--wait')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/pve2.*local-lvm/s),
  });

  await lab.hub('family', 'revoke', 'debian', '1.0.0', '--reason', 'Leaked key');
  expect(findByName(lab, 'base')).toEqual(['pve1 9001']);
  expect(await lab.hubJson('status')).toEqual(including({ code: 'ALIAS_MISSING', nodes: ['pve2'] }));
});

test('promote --wait does not wait for the schedule, and no node is ever without the alias', async () => {
  const policy = { schedule: '0 0 29 2 *' };
  const lab = await openScenario('one-template', { families: debian({ stable: 'base' }), policy });
  await lab.add(9001, 'debian-2.0.0');
  await lab.run();
  expect((await promote(lab, '1.0.0', '--wait')).code).toBe(0);
  const seen = watchRequests(
    lab,
    () => new Set(findByName(lab, 'base').map((holder) => holder.split(' ')[0])).size,
  );

  expect((await promote(lab, '2.0.0')).stdout).toMatch(/pve1.*1\.0\.0/);
  expect(findByName(lab, 'base')).toEqual(['pve1 9000', 'pve2 9001']);
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault: { ...fullPool, node: 'pve1' } });
  expect(await promote(lab, '2.0.0', '--wait')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/pve1.*1\.0\.0.*local-lvm/s),
  });
  await lab.apply({ do: 'fault-off', cluster: 'lab' });
  expect((await promote(lab, '2.0.0', '--wait')).code).toBe(0);
  expect(findByName(lab, 'base')).toEqual(['pve1 9001', 'pve2 9001']);
  expect((await lab.hub('family', 'rollback', 'debian', 'stable', '--wait')).code).toBe(0);
  expect(findByName(lab, 'base')).toEqual(['pve1 9000', 'pve2 9000']);
  expect(new Set(seen)).toEqual(new Set([2]));
});

test("an alias is withheld while a user's template has the name, and no copy of that template gets it", async () => {
  const policy = { namePattern: '<name>' };
  const lab = await openScenario('one-template', { families: debian({ stable: 'base' }), policy });
  await lab.add(500, 'base');
  const seen = watchRequests(lab, () => findByName(lab, 'base').join());
  await lab.run();
  expect(await promote(lab, '1.0.0', '--wait')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('500'),
  });
  expect(new Set(seen)).toEqual(new Set(['pve1 500']));
  expect(await lab.hubJson('status')).toMatchObject([{ code: 'ALIAS_TAKEN', severity: 'ERROR', vmid: 500 }]);
  expect((await lab.hub('family', 'show', 'debian')).stdout).not.toContain('Name to clone');

  await lab.set(500, { name: 'by-hand' });
  expect((await promote(lab, '1.0.0', '--wait')).stdout).toContain('Name to clone');
  expect(findByName(lab, 'base')).toEqual(['pve1 9000', 'pve2 9000']);
});

test('a guest that takes the name later is reported, and the alias still follows its channel', async () => {
  const lab = await openScenario('one-template', { families: debian({ stable: 'base' }) });
  await lab.add(9001, 'debian-2.0.0');
  await lab.run();
  for (const version of ['1.0.0', '2.0.0']) await promote(lab, version, '--wait');
  await lab.add(510, 'base', { template: false });
  await lab.hub('scan');
  expect(await lab.hubJson('status')).toMatchObject([{ code: 'ALIAS_TAKEN', severity: 'ERROR', vmid: 510 }]);
  await lab.hub('family', 'revoke', 'debian', '2.0.0', '--reason', 'Vulnerable');
  await lab.hub('family', 'rollback', 'debian', 'stable');
  expect(findByName(lab, 'base')).toEqual(['pve1 510', 'pve1 9000', 'pve2 9000']);
});

test('a container that inherits the alias as its host name is reported, and stops no update', async () => {
  const lab = await openScenario('one-template', {
    families: [familyOf('ct', { aliases: { latest: 'base' } })],
  });
  const role = { id: 'TemplateHub', privileges: [...roles.TemplateHub, 'VM.Config.Network'] };
  await lab.apply({ do: 'set-role', cluster: 'lab', role });
  const addVersion = async (vmid: number, name: string) => {
    const disks = [{ key: 'rootfs', storage: 'local-lvm', size: '2G' }];
    const guest = { vmid, name, type: 'lxc', node: 'pve1', template: true } as const;
    await lab.apply({ do: 'add-guest', cluster: 'lab', guest: { ...guest, disks } });
    await lab.run();
    await lab.run();
  };
  await addVersion(9101, 'ct-1.0.0');
  const holder = lab.guests().find(({ name, node }) => name === 'base' && node === 'pve2');
  await lab.admin('POST', `/nodes/pve2/lxc/${holder?.vmid}/clone`, { newid: '510', full: '1' });
  await addVersion(9102, 'ct-2.0.0');
  // The clone has also inherited the notes that name the first version.
  expect(findByName(lab, 'base')).toEqual(['pve1 9102', 'pve2 9101', 'pve2 9102']);
  expect(lab.guests().find(({ vmid }) => vmid === 510)).toMatchObject({ name: 'base', template: false });
  expect(await lab.hubJson('status')).toMatchObject([{ code: 'ALIAS_TAKEN', severity: 'ERROR', vmid: 510 }]);
});

test('a link copy never has the name of an alias of the target cluster', async () => {
  const families = [familyOf('ubuntu', { aliases: { stable: 'base' } })];
  const lab = await openScenario('link', { families, links: [labToEdge] });
  await lab.add(8000, 'ubuntu-1.0.0', { node: 'edge1' }, 'edge');
  await lab.add(500, 'base');
  await lab.hub('scan');
  const seen = watchRequests(lab, () => findByName(lab, 'base', 'edge'));
  expect((await lab.run()).code).toBe(0);
  expect(seen.flat()).toEqual([]);
  expect(await lab.resolve('base', 'edge1')).not.toBeNull();
});
