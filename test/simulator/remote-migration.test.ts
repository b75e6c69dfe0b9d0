import { beforeEach, describe, expect, test } from 'vitest';
import { classifyExitStatus } from '../../src/proxmox/error-classification.ts';
import { Sites } from './sites.ts';

let sites: Sites;
const send = '/nodes/north1/qemu/700/remote_migrate';

beforeEach(async () => {
  sites = await Sites.open();
});

describe('remote migration', () => {
  test('transfers the configuration and disks of a VM, then deletes the source VM', async () => {
    await sites.clone(9000, 700);
    const before = sites.guest('north', 700)?.config;
    const { exit, log } = await sites.run('POST', send, {
      as: 'hub',
      body: sites.parameters({ 'target-vmid': '500' }),
    });
    expect([exit, log[0]]).toEqual([
      'OK',
      expect.stringMatching(/started tunnel worker 'UPID:south1:.*:qmtunnel:500:link@pve!north:'$/),
    ]);
    expect(sites.guest('north', 700)).toBeUndefined();
    expect(sites.volumes('north', 700)).toEqual([]);
    const after = sites.guest('south', 500)?.config;
    for (const key of ['name', 'description', 'smbios1', 'vmgenid', 'meta', 'ciuser', 'memory', 'boot'])
      expect([key, after?.[key]]).toEqual([key, before?.[key]]);
    expect(after).toMatchObject({
      tags: 'gold;linux',
      net0: before?.['net0']?.replace('vmbr0', 'lan'),
      scsi0: 'vault:500/vm-500-disk-0.qcow2,discard=on,iothread=1,size=8G',
      ide2: 'vault:500/vm-500-cloudinit.qcow2,media=cdrom,size=4M',
    });
    expect(after).not.toHaveProperty('lock');
    expect(sites.counts('south')).toMatchObject({ arrivals: 1 });
    const template = await sites.run('POST', '/nodes/south1/qemu/500/template', {
      site: 'south',
      as: 'link',
    });
    expect([template.exit, sites.guest('south', 500)?.template]).toEqual(['OK', true]);
  });

  test('leaves the source guest locked if the `delete` parameter is not set', async () => {
    await sites.clone(9000, 700);
    const { exit } = await sites.run('POST', send, { body: sites.parameters({ delete: '0' }) });
    expect([exit, sites.guest('north', 700)?.lock, sites.guest('south', 700)?.lock]).toEqual([
      'OK',
      'migrate',
      undefined,
    ]);
    expect((await sites.call('POST', send, { body: sites.parameters() })).reason).toBe(
      'VM is locked (migrate)',
    );
    const removal = await sites.run('DELETE', '/nodes/north1/qemu/700', { as: 'login' });
    expect(removal.exit).toBe('VM is locked (migrate)');
  });

  test('stores only a `create` lock in the target configuration during the transfer', async () => {
    await sites.clone(9000, 700);
    const { data } = await sites.call('POST', send, { body: sites.parameters({ bwlimit: '102400' }) });
    await sites.control({ do: 'pause', ms: 20_000 });
    const response = await sites.call('GET', '/nodes/south1/qemu/700/config', { site: 'south' });
    expect(response.data).toEqual({ lock: 'create', digest: expect.any(String) });
    expect(sites.guest('north', 700)?.lock).toBe('migrate');
    const { exit, log } = await sites.finish(String(data));
    const progress = log.find((line) => line.startsWith('\r')) ?? '';
    expect(exit).toBe('OK');
    expect(progress.split('\r')[5]).toMatch(/^\d+ bytes \(\d+ MB, \d+ MiB\) copied, 5 s, 105 MB\/s$/);
  });

  test('migrates a template only if the template has no linked clones', async () => {
    const path = '/nodes/north1/qemu/9000/remote_migrate';
    const linked = await sites.run('POST', '/nodes/north1/qemu/9000/clone', { body: { newid: '701' } });
    expect(linked.exit).toBe('OK');
    const rejected = await sites.run('POST', path, { body: sites.parameters() });
    expect(rejected.log).toContainEqual(expect.stringContaining(': referenced by linked clone(s)'));
    const clone = await sites.run('POST', '/nodes/north1/qemu/701/remote_migrate', {
      body: sites.parameters(),
    });
    expect(clone.log).toContainEqual(expect.stringContaining(`as it's a clone of 'base-9000-disk-0.qcow2'`));
    await sites.run('DELETE', '/nodes/north1/qemu/701');
    expect((await sites.run('POST', path, { body: sites.parameters() })).exit).toBe('OK');
    expect(sites.guest('south', 9000)).toMatchObject({
      template: true,
      config: { scsi0: expect.stringContaining('vault:9000/base-9000-disk-0') },
    });
  });

  test('transfers EFI and TPM state disks to a different storage type', async () => {
    await sites.clone(9001, 702, 'north2');
    const body = sites.parameters({ 'target-storage': 'thin:ceph', 'target-bridge': 'vmbr1:dmz' });
    expect((await sites.run('POST', '/nodes/north2/qemu/702/remote_migrate', { body })).exit).toBe('OK');
    expect(sites.volumes('south', 702).toSorted()).toEqual([
      'ceph:vm-702-disk-0',
      'ceph:vm-702-disk-1',
      'ceph:vm-702-disk-2',
    ]);
  });

  test('logs one progress line per second if the source runs Proxmox VE 9.2', async () => {
    const token = 'link@pve!south=00000000-0000-4000-8000-0000000000b1';
    const endpoint = ['host=10.40.0.12', `apitoken=PVEAPIToken=${token}`];
    const body = sites.parameters({ 'target-storage': 'files', 'target-bridge': 'vmbr0' }, endpoint);
    const path = '/nodes/south1/qemu/8000/remote_migrate';
    const { exit, log } = await sites.run('POST', path, { site: 'south', body });
    expect([exit, sites.guest('north', 8000)?.node]).toEqual(['OK', 'north2']);
    expect(log.filter((text) => /^\d+ bytes \(.* copied, \d+ s, .*B\/s$/.test(text)).length).toBeGreaterThan(
      10,
    );
  });

  test('connects to the target cluster over HTTPS', async () => {
    const addresses = await sites.simulator.listen();
    try {
      const south = addresses.find(({ cluster }) => cluster === 'south');
      const endpoint = [`host=${south?.host}`, `port=${south?.port}`, `fingerprint=${south?.fingerprint}`];
      await sites.clone(9000, 700);
      expect((await sites.run('POST', send, { body: sites.parameters({}, endpoint) })).exit).toBe('OK');
      const wrong = sites.parameters({}, [...endpoint.slice(0, 2), 'fingerprint=AA:BB']);
      const response = await sites.call('POST', '/nodes/north1/qemu/9000/remote_migrate', { body: wrong });
      expect(response.reason).toBe(`fingerprint '${south?.fingerprint}' not verified, abort!`);
    } finally {
      await sites.simulator.close();
    }
  });

  test('transfers a container, then deletes the source container', async () => {
    await sites.clone(9100, 703, 'north1', 'lxc');
    const { exit, log } = await sites.run('POST', '/nodes/north1/lxc/703/remote_migrate', {
      body: sites.parameters(),
    });
    expect([exit, log[0]]).toEqual(['OK', expect.stringMatching(/:vzmtunnel:703:link@pve!north:'$/)]);
    expect(sites.guest('north', 703)).toBeUndefined();
    expect(sites.guest('south', 703)?.config).toMatchObject({
      hostname: expect.any(String),
      unprivileged: '1',
      rootfs: expect.stringMatching(/^vault:703\/vm-703-disk-0\.raw/),
      net0: expect.stringContaining('bridge=lan'),
    });
  });
});

describe('the remote migration API', () => {
  test.each([
    ['a fingerprint mismatch', ['fingerprint=AA:BB'], /^fingerprint 'AB:.*' not verified, abort!$/],
    ['a missing fingerprint', ['fingerprint='], /^fingerprint 'AB:.*' not verified, abort!$/],
    ['a wrong secret', ['apitoken=PVEAPIToken=link@pve!north=x'], /^401 /],
    ['a token without its prefix', ['apitoken=link@pve!north=x'], /^401 No ticket$/],
    [
      'an unreachable host',
      ['host=10.50.0.99'],
      /^500 Can't connect to 10\.50\.0\.99:8006 \(No route to host\)$/,
    ],
  ])('responds with HTTP 500 if the target endpoint has %s', async (_, endpoint, reason) => {
    await sites.clone(9000, 700);
    const response = await sites.call('POST', send, { body: sites.parameters({}, endpoint) });
    expect([response.status, response.reason]).toEqual([500, expect.stringMatching(reason)]);
    expect(sites.guest('north', 700)?.lock).toBeUndefined();
  });

  test.each([
    [
      'a VMID conflict',
      { 'target-vmid': '8000' },
      `vmid: unable to create empty VM config - VM 8000 already exists on node 'south1'`,
    ],
    ['an unknown storage', { 'target-storage': 'nope' }, `500 storage 'nope' does not exist`],
    ['an unknown bridge', { 'target-bridge': 'vmbr9' }, `500 bridge 'vmbr9' does not exist`],
    [
      'an unsupported image format',
      { 'target-storage': 'ceph' },
      `unsupported format 'qcow2' for storage type rbd`,
    ],
  ])('aborts the migration and logs the reason if it encounters %s', async (_, changes, reason) => {
    await sites.clone(9000, 700);
    const { exit, log } = await sites.run('POST', send, { body: sites.parameters(changes) });
    expect([exit, log.at(-2)]).toEqual(['migration aborted', expect.stringContaining(reason)]);
    expect([sites.guest('north', 700)?.lock, sites.guest('south', 700), sites.volumes('south', 700)]).toEqual(
      [undefined, undefined, []],
    );
  });

  test.each([
    ['an attached ISO image', { ide0: 'local:iso/a.iso,media=cdrom' }, 'local cdrom image'],
    ['a host device', { usb0: 'host=1234:5678' }, `can't migrate VM which uses local devices: usb0`],
  ])('does not migrate a guest with %s', async (_, config, reason) => {
    await sites.clone(9000, 700);
    await sites.control({ do: 'set-guest', vmid: 700, config });
    const { log } = await sites.run('POST', send, { body: sites.parameters({ 'target-storage': 'vault' }) });
    expect(log).toContainEqual(expect.stringContaining(reason));
    expect(sites.guest('south', 700)).toBeUndefined();
  });

  test('does not migrate a guest that has snapshots or is an HA resource', async () => {
    await sites.clone(9000, 700);
    await sites.control({ do: 'snapshot-guest', vmid: 700, name: 's1' });
    const { log } = await sites.run('POST', send, { body: sites.parameters() });
    expect(log).toContainEqual(expect.stringContaining('remote migration with snapshots not supported yet'));
    await sites.control({ do: 'set-guest', vmid: 700, ha: 'stopped' });
    const response = await sites.call('POST', send, { body: sites.parameters() });
    expect(response.errors).toEqual({ vmid: 'cannot remote-migrate VM that is configured for HA' });
  });

  test('refuses to migrate a running guest', async () => {
    await sites.clone(9000, 700);
    await sites.control({ do: 'set-guest', vmid: 700, running: true });
    const rejected = await sites.call('POST', send, { body: sites.parameters() });
    expect(rejected.reason).toBe(`can't migrate running VM without --online`);
    expect((await sites.call('POST', send, { body: sites.parameters({ online: '1' }) })).status).toBe(501);
  });
});

describe('remote migration with a restricted target token', () => {
  const needed = [
    'Sys.Audit',
    'Sys.Incoming',
    'VM.Allocate',
    'VM.Config.CDROM',
    'VM.Config.CPU',
    'VM.Config.Cloudinit',
    'VM.Config.Disk',
    'VM.Config.HWType',
    'VM.Config.Memory',
    'VM.Config.Network',
    'VM.Config.Options',
    'Datastore.AllocateSpace',
    'SDN.Use',
  ];

  test.each(needed)('fails if the %s privilege is missing', async (missing) => {
    await sites.clone(9000, 700);
    const role = { id: 'TemplateLink', privileges: needed.filter((privilege) => privilege !== missing) };
    await sites.control({ do: 'set-role', cluster: 'south', role });
    const response = await sites.call('POST', send, { body: sites.parameters() });
    const output =
      response.status === 200 ? (await sites.finish(String(response.data))).log.join('\n') : response.reason;
    expect(output).toMatch(
      new RegExp(`403 Permission check failed \\(/.*, ${missing.replaceAll('.', String.raw`\.`)}\\)`),
    );
    expect([sites.guest('south', 700), sites.volumes('south', 700)]).toEqual([undefined, []]);
    expect(sites.guest('north', 700)?.lock).toBeUndefined();
  });

  test('succeeds if the token has only the minimum required privileges', async () => {
    await sites.clone(9000, 700);
    await sites.control({
      do: 'set-role',
      cluster: 'south',
      role: { id: 'TemplateLink', privileges: needed },
    });
    expect((await sites.run('POST', send, { as: 'hub', body: sites.parameters() })).exit).toBe('OK');
  });
});

test.each([
  ['qemu', { startup: 'order=1' }, '9.2.11', '403 Permission check failed (/, Sys.Modify)'],
  ['qemu', { args: '-no-hpet' }, '9.2.11', "only root can set 'args' config"],
  ['qemu', { 'allow-ksm': '0' }, '8.4.21', "unknown setting 'allow-ksm'"],
  ['lxc', { features: 'keyctl=1' }, '9.2.11', 'changing feature flags (except nesting)'],
  ['lxc', { unprivileged: null }, '9.2.11', '403 Permission check failed (/, Sys.Modify)'],
])(
  'remote migration of a %s guest with the options %j to Proxmox VE %s fails with a permanent error',
  async (type, config, version, message) => {
    sites = await Sites.open(version);
    await sites.clone(type === 'qemu' ? 9000 : 9100, 700, 'north1', type);
    await sites.control({ do: 'set-guest', cluster: 'north', vmid: 700, config });
    const { exit = '', log } = await sites.run('POST', `/nodes/north1/${type}/700/remote_migrate`, {
      body: sites.parameters(),
    });
    expect(log.join('\n')).toContain(message);
    expect(classifyExitStatus(exit, log)).toMatchObject({ retryable: 'never' });
    expect(sites.guest('south', 700)).toBeUndefined();
  },
);

test('a VM does not start if its machine type is newer than the installed QEMU', async () => {
  await sites.clone(9000, 700);
  await sites.control({ do: 'set-guest', cluster: 'north', vmid: 700, config: { machine: 'pc-q35-99.0' } });
  const { exit } = await sites.run('POST', '/nodes/north1/qemu/700/status/start');
  expect(exit).toContain("too old to run machine type 'pc-q35-99.0'");
});
