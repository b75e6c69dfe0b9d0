import { describe, expect, test } from 'vitest';
import { Lab, createCluster } from './support.ts';

const readmeRole = [
  'VM.Audit',
  'VM.Clone',
  'VM.Allocate',
  'VM.Migrate',
  'VM.Config.Options',
  'VM.Config.CDROM',
  'VM.Config.Disk',
  'Datastore.Audit',
  'Datastore.AllocateSpace',
  'SDN.Use',
  'Sys.Audit',
  'Pool.Audit',
];
const hub = { authorization: 'PVEAPIToken=hub@pve!hub=hub-secret' };
const rootToken = { authorization: 'PVEAPIToken=root@pam!full=full-secret' };

type Cluster = Parameters<typeof createCluster>[0];

/** Creates a cluster with extra template options and a token that has the documented role. */
function createLab(config: Record<string, string>, overrides: Cluster = {}): Lab {
  const plain = createCluster();
  return new Lab(
    createCluster({
      users: [...(plain.users ?? []), { id: 'hub@pve' }],
      tokens: [...(plain.tokens ?? []), { user: 'hub@pve', id: 'hub', secret: 'hub-secret', privsep: false }],
      roles: [{ id: 'TemplateHub', privileges: readmeRole }],
      acl: [{ path: '/', id: 'hub@pve', role: 'TemplateHub' }],
      guests: (plain.guests ?? []).map((guest) =>
        guest.vmid === 9000 ? { ...guest, config: { ...guest.config, ...config } } : guest,
      ),
      ...overrides,
    }),
  );
}

const clone = (lab: Lab, headers: Record<string, string>) =>
  lab.call('POST', '/nodes/pve1/qemu/9000/clone', { headers, body: { newid: '850', full: '1' } });

describe('the permission check for root-only options', () => {
  test('allows only root@pam to change the hook script of a guest', async () => {
    const lab = createLab({ hookscript: 'local:snippets/hook.pl' });
    const { data } = await clone(lab, hub);
    expect((await lab.finish(String(data))).exit).toBe('OK');
    expect(lab.guest(850)?.config['hookscript']).toBe('local:snippets/hook.pl');
    const remove = (headers: Record<string, string>) =>
      lab.call('PUT', '/nodes/pve1/qemu/850/config', { headers, body: { delete: 'hookscript' } });
    const rejection = { status: 500, reason: "only root can set 'hookscript' config" };
    expect(await remove(hub)).toMatchObject(rejection);
    expect(await remove(rootToken)).toMatchObject(rejection);
    expect((await remove(await lab.login('root@pam', 'secret'))).status).toBe(200);
    expect(await remove(hub)).toMatchObject(rejection);
    const set = { headers: hub, body: { hookscript: 'local:snippets/hook.pl' } };
    expect(await lab.call('PUT', '/nodes/pve1/qemu/850/config', set)).toMatchObject(rejection);
  });

  test.each([
    ['usb0', 'host=046d:c52b', "only root can set 'usb0' config for real devices"],
    ['hostpci0', '0000:01:00,pcie=1', "only root can set 'hostpci0' config for non-mapped devices"],
  ])('lets only root@pam clone a template whose %s option is "%s"', async (key, value, reason) => {
    const lab = createLab({ [key]: value });
    expect(await clone(lab, hub)).toMatchObject({ status: 500, reason });
    expect(await clone(lab, rootToken)).toMatchObject({ status: 500, reason });
    const { data } = await clone(lab, await lab.login('root@pam', 'secret'));
    expect((await lab.finish(String(data))).exit).toBe('OK');
  });

  test.each([
    ['args', '-cpu host'],
    ['serial0', '/dev/ttyS0'],
    ['serial0', 'socket'],
    ['usb0', 'spice'],
  ])('lets an API token clone a template whose %s option is "%s"', async (key, value) => {
    const lab = createLab({ [key]: value });
    const { data } = await clone(lab, hub);
    expect((await lab.finish(String(data))).exit).toBe('OK');
    expect(lab.guest(850)?.config[key]).toBe(value);
  });

  test.each([
    ['delete', 'serial0', "only root can delete 'serial0' config for real devices"],
    ['delete', 'args', "only root can set 'args' config"],
    ['delete', 'parallel0', "only root can set 'parallel0' config"],
    ['usb0', 'host=046d:c52b', "only root can set 'usb0' config for real devices"],
    ['hostpci1', 'host=0000:01:00', "only root can set 'hostpci1' config for non-mapped devices"],
    ['serial1', '/dev/ttyS1', "only root can modify 'serial1' config for real devices"],
    ['lock', 'backup', "only root can set 'lock' config"],
  ])('accepts the configuration change %s=%s only from root@pam', async (key, value, reason) => {
    const lab = createLab({ serial0: '/dev/ttyS0', args: '-cpu host', parallel0: '/dev/parport0' });
    const reply = await lab.call('PUT', '/nodes/pve1/qemu/9000/config', { body: { [key]: value } });
    expect(reply).toMatchObject({ status: 500, reason });
    const headers = await lab.login('root@pam', 'secret');
    const asRoot = await lab.call('PUT', '/nodes/pve1/qemu/9000/config', { headers, body: { [key]: value } });
    expect(asRoot.status).toBe(200);
  });

  test.each([
    ['qemu', { memory: '512' }, 'VM.Config.Memory'],
    ['qemu', { cores: '2' }, 'VM.Config.CPU'],
    ['qemu', { serial0: 'socket' }, 'VM.Config.HWType'],
    ['lxc', { swap: '0' }, 'VM.Config.Memory'],
    ['lxc', { features: 'keyctl=1,nesting=1' }, 'changing feature flags (except nesting)'],
  ])('refuses to give a %s the options %j: %s', async (type, body, reason) => {
    const lab = createLab({});
    const config = { unprivileged: '1' };
    await lab.control({ do: 'add-guest', guest: { vmid: 8000, type: 'lxc', node: 'pve1', config } });
    const path = `/nodes/pve1/${type}/${type === 'lxc' ? 8000 : 9000}/config`;
    expect(await lab.call('PUT', path, { headers: hub, body })).toMatchObject({
      status: 403,
      reason: expect.stringContaining(reason),
    });
  });

  test('does not let an API token create a VM with root-only options', async () => {
    const lab = createLab({});
    const create = (body: Record<string, string>) =>
      lab.call('POST', '/nodes/pve1/qemu', { body: { vmid: '700', ...body } });
    expect((await create({ serial0: '/dev/ttyS0' })).reason).toBe(
      "only root can set 'serial0' config for real devices",
    );
    expect((await create({ hostpci0: '01:00' })).reason).toBe(
      "only root can set 'hostpci0' config for non-mapped devices",
    );
    expect((await create({ hookscript: 'local:snippets/a.sh' })).reason).toBe(
      "only root can set 'hookscript' config",
    );
  });
});

describe('the simulator', () => {
  const mappings = [{ type: 'pci' as const, id: 'gpu', nodes: ['pve1'] }];

  test('requires Mapping.Use to clone a template with a mapped device', async () => {
    const lab = createLab({ hostpci0: 'mapping=gpu,pcie=1' }, { mappings });
    expect(await clone(lab, hub)).toMatchObject({
      status: 403,
      reason: 'Permission check failed (/mapping/pci/gpu, Mapping.Use)',
    });
    await lab.control({
      do: 'set-acl',
      acl: { path: '/mapping/pci/gpu', id: 'hub@pve', role: 'PVEMappingUser' },
    });
    expect((await clone(lab, hub)).status).toBe(200);
  });

  test('migrates a VM with a mapped device only to nodes that provide the device', async () => {
    const move = async (nodes: string[]) => {
      const lab = createLab({ hostpci0: 'mapping=gpu' }, { mappings: [{ type: 'pci', id: 'gpu', nodes }] });
      const checked = await lab.call('GET', '/nodes/pve1/qemu/9000/migrate');
      const moved = await lab.run('POST', '/nodes/pve1/qemu/9000/migrate', { body: { target: 'pve2' } });
      return { checked: checked.data, log: moved.log.join('\n'), exit: moved.exit };
    };
    const missing = await move(['pve1']);
    expect(missing.exit).toBe('migration aborted');
    expect(missing.log).toContain("can't migrate to 'pve2': missing mapped devices hostpci0");
    expect(missing.checked).toMatchObject({
      local_resources: [],
      'mapped-resources': ['hostpci0'],
      'mapped-resource-info': { hostpci0: { name: 'gpu' } },
      allowed_nodes: [],
      not_allowed_nodes: { pve2: { 'unavailable-resources': ['hostpci0'] } },
    });
    const available = await move(['pve1', 'pve2']);
    expect(available.exit).toBe('OK');
    expect(available.log).toContain('migrating VM which uses mapped local devices');
  });
});

describe('the simulator', () => {
  test.each([
    [{ serial0: '/dev/ttyS0' }, 'serial0'],
    [{ usb0: 'host=1-2', hostpci0: '01:00' }, 'hostpci0, usb0'],
    [{ parallel0: '/dev/parport0' }, 'parallel0'],
  ])('aborts the migration of a VM that has the local devices %o', async (config, named) => {
    const lab = createLab(config);
    const checked = await lab.call('GET', '/nodes/pve1/qemu/9000/migrate');
    expect(checked.data).toMatchObject({ local_resources: named.split(', ') });
    const moved = await lab.run('POST', '/nodes/pve1/qemu/9000/migrate', { body: { target: 'pve2' } });
    expect(moved).toMatchObject({ exit: 'migration aborted' });
    expect(moved.log[0]).toMatch(
      new RegExp(
        `ERROR: migration aborted \\(duration 00:00:00\\): can't migrate VM which uses local devices: ${named}$`,
      ),
    );
    expect(lab.guest(9000)).toMatchObject({ node: 'pve1', lock: undefined });
  });

  test('migrates a VM that has only emulated serial and USB devices', async () => {
    const lab = createLab({ serial0: 'socket', usb0: 'spice' });
    expect((await lab.run('POST', '/nodes/pve1/qemu/9000/migrate', { body: { target: 'pve2' } })).exit).toBe(
      'OK',
    );
  });
});
