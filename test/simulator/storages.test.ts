import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { Lab, createCluster } from './support.ts';

const gibi = 1024 ** 3;
type Type = 'dir' | 'nfs' | 'lvmthin' | 'lvm' | 'zfspool' | 'rbd' | 'btrfs';

/** Creates a cluster with two storages and a stopped VM whose disk is on the first. */
function createLab(type: Type, second: Type = type, version = '8.4.21'): Lab {
  return new Lab(
    createCluster({
      version,
      storages: [
        { id: 'first', type, content: ['images', 'rootdir'] },
        { id: 'second', type: second, content: ['images', 'rootdir'] },
      ],
      guests: [
        {
          vmid: 100,
          node: 'pve1',
          name: 'vm',
          disks: [{ key: 'scsi0', storage: 'first', size: gibi, data: gibi }],
        },
      ],
    }),
  );
}

const clone = (newid: string, overrides: Record<string, string> = {}) => ({ body: { newid, ...overrides } });

describe.each([
  ['dir', 'first:100/base-100-disk-0.qcow2', 'first:100/base-100-disk-0.qcow2/101/vm-101-disk-0.qcow2'],
  ['nfs', 'first:100/base-100-disk-0.qcow2', 'first:100/base-100-disk-0.qcow2/101/vm-101-disk-0.qcow2'],
  ['lvmthin', 'first:base-100-disk-0', 'first:vm-101-disk-0'],
  ['zfspool', 'first:base-100-disk-0', 'first:base-100-disk-0/vm-101-disk-0'],
  ['rbd', 'first:base-100-disk-0', 'first:base-100-disk-0/vm-101-disk-0'],
  ['btrfs', 'first:100/base-100-disk-0.raw', 'first:101/vm-101-disk-0.raw'],
] as const)('the simulator with %s storage', (type, base, linked) => {
  test('names base volumes and linked clones according to the storage type', async () => {
    const lab = createLab(type);
    expect((await lab.run('POST', '/nodes/pve1/qemu/100/template')).exit).toBe('OK');
    expect(lab.guest(100)?.config['scsi0']).toBe(`${base},size=1G`);
    expect((await lab.run('POST', '/nodes/pve1/qemu/100/clone', clone('101'))).exit).toBe('OK');
    expect(lab.guest(101)?.config['scsi0']).toBe(`${linked},size=1G`);
    expect((await lab.call('GET', '/nodes/pve1/qemu/100/feature?feature=clone')).data).toMatchObject({
      hasFeature: 1,
    });
  });

  test('blocks deleting a template with linked clones only if the storage type tracks linked clones', async () => {
    const lab = createLab(type);
    await lab.run('POST', '/nodes/pve1/qemu/100/template');
    await lab.run('POST', '/nodes/pve1/qemu/100/clone', clone('101'));
    const { exit } = await lab.run('DELETE', '/nodes/pve1/qemu/100');
    const ignoresClones = type === 'lvmthin' || type === 'btrfs';
    expect(exit).toBe(ignoresClones ? 'OK' : `base volume '${base}' is still in use by linked cloned`);
  });

  test('keeps a linked clone dependent on its base after it has become a template', async () => {
    const lab = createLab(type);
    for (const vmid of [100, 101]) {
      await lab.run('POST', `/nodes/pve1/qemu/${vmid}/template`);
      await lab.run('POST', `/nodes/pve1/qemu/${vmid}/clone`, clone(String(vmid + 1)));
    }
    expect(lab.guest(101)?.config['scsi0']).toBe(`${linked.replace('vm-101', 'base-101')},size=1G`);
    expect(lab.guest(102)?.config['scsi0']).not.toContain('base-100');
    for (const vmid of [100, 101]) {
      const { exit } = await lab.run('DELETE', `/nodes/pve1/qemu/${vmid}`);
      expect(exit === 'OK').toBe(type === 'lvmthin' || type === 'btrfs');
    }
  });
});

describe('thick-provisioned LVM storage', () => {
  test('supports only full clones', async () => {
    const lab = createLab('lvm');
    expect((await lab.run('POST', '/nodes/pve1/qemu/100/template')).exit).toBe('OK');
    expect(lab.guest(100)).toMatchObject({
      template: true,
      config: { scsi0: 'first:vm-100-disk-0,size=1G' },
    });
    const linked = await lab.call('POST', '/nodes/pve1/qemu/100/clone', clone('101'));
    expect(linked.reason).toBe("Linked clone feature is not supported for 'first:vm-100-disk-0' (scsi0)");
    expect((await lab.run('POST', '/nodes/pve1/qemu/100/clone', clone('101', { full: '1' }))).exit).toBe(
      'OK',
    );
  });

  test('allocates the full volume size on creation', async () => {
    const storages = [{ id: 'first', type: 'lvm' as const, total: 3 * gibi }];
    const guests = [{ vmid: 100, node: 'pve1', disks: [{ key: 'scsi0', storage: 'first', size: 2 * gibi }] }];
    const lab = new Lab(createCluster({ storages, guests }));
    const { exit } = await lab.run('POST', '/nodes/pve1/qemu/100/clone', clone('101'));
    expect(exit).toBe('clone failed: not enough free space (1.00g < 2.00g)');
  });
});

describe('offline migration', () => {
  test.each([
    ['dir', 'lvmthin', false],
    ['dir', 'btrfs', true],
    ['lvmthin', 'dir', true],
    ['lvmthin', 'lvm', true],
    ['lvmthin', 'zfspool', false],
    ['zfspool', 'zfspool', true],
    ['zfspool', 'dir', false],
    ['lvm', 'rbd', true],
  ] as const)(
    'succeeds only between compatible storage types (%s to %s, compatible: %s)',
    async (from, to, isPossible) => {
      const lab = createLab(from, to);
      const body = { target: 'pve2', targetstorage: 'second' };
      const { exit, log } = await lab.run('POST', '/nodes/pve1/qemu/100/migrate', { body });
      expect(exit).toBe(isPossible ? 'OK' : 'migration aborted');
      expect(log.some((line) => line.includes(`cannot migrate from storage type '${from}' to '${to}'`))).toBe(
        !isPossible,
      );
      expect(lab.guest(100)).toMatchObject({ node: isPossible ? 'pve2' : 'pve1', lock: undefined });
    },
  );
});

describe('the simulator', () => {
  test('rejects an unusable target storage', async () => {
    const lab = new Lab(
      createCluster({
        storages: [
          { id: 'local', type: 'dir', content: ['images'] },
          { id: 'tank', type: 'nfs', nodes: ['pve1'], content: ['images'] },
          { id: 'isos', type: 'nfs', content: ['iso'] },
          { id: 'gone', type: 'nfs', disabled: true },
        ],
      }),
    );
    const attempt = async (overrides: Record<string, string>) =>
      lab.call('POST', '/nodes/pve1/qemu/9001/clone', clone('101', { full: '1', ...overrides }));
    expect((await attempt({ storage: 'tank', target: 'pve2' })).reason).toBe(
      "storage 'tank' is not available on node 'pve2'",
    );
    expect((await attempt({ storage: 'gone' })).reason).toBe("storage 'gone' is disabled");
    expect((await attempt({ storage: 'isos' })).errors).toEqual({
      storage: "storage 'isos' does not support vm images",
    });
    expect((await attempt({ storage: 'local', target: 'pve2' })).reason).toBe(
      "can't clone to non-shared storage 'local'",
    );
    const move = await lab.call('POST', '/nodes/pve1/qemu/9001/migrate', { body: { target: 'pve2' } });
    expect(move.reason).toBe("storage 'tank' is not available on node 'pve2'");
  });

  test('applies the requested filters when listing storages or volumes', async () => {
    const lab = new Lab();
    const { data } = await lab.call('GET', '/nodes/pve1/storage?content=images&target=pve2');
    expect(data).toEqual([expect.objectContaining({ storage: 'tank', shared: 1, active: 1 })]);
    const content = await lab.call('GET', '/nodes/pve1/storage/local/content?vmid=9000');
    expect(content.data).toEqual([
      expect.objectContaining({
        volid: 'local:9000/base-9000-disk-0.qcow2',
        vmid: 9000,
        size: 4 * gibi,
        parent: null,
      }),
    ]);
  });

  test('clones a disk in a supported format if the requested format is unsupported', async () => {
    const lab = createLab('dir', 'lvmthin');
    const before = await lab.call('GET', '/nodes/pve1/storage/second/status');
    expect(before.data).toMatchObject({ used: 0 });
    const { log } = await lab.run(
      'POST',
      '/nodes/pve1/qemu/100/clone',
      clone('101', { full: '1', storage: 'second', format: 'qcow2' }),
    );
    expect(log.join('\n')).not.toContain('not supported');
    expect((await lab.call('GET', '/nodes/pve1/storage/second/status')).data).toMatchObject({ used: gibi });
  });
});

test('on Proxmox VE 9.2, a clone task logs that it replaced an unsupported disk format', async () => {
  const lab = createLab('dir', 'lvmthin', '9.2.11');
  const options = clone('101', { full: '1', storage: 'second', format: 'qcow2' });
  const { log } = await lab.run('POST', '/nodes/pve1/qemu/100/clone', options);
  expect(log).toContain(
    "format 'qcow2' is not supported by the target storage 'second' - using 'raw' instead",
  );
});

describe('the storage status API', () => {
  const lab = new Lab(
    createCluster({
      storages: [
        { id: 'off', type: 'dir', content: ['images'], disabled: true },
        { id: 'elsewhere', type: 'dir', content: ['images'], nodes: ['pve2'] },
      ],
      guests: [],
    }),
  );
  const status = (id: string) => lab.call('GET', `/nodes/pve1/storage/${id}/status`);

  test('reports disabled and node-restricted storages as inactive', async () => {
    for (const id of ['off', 'elsewhere']) {
      expect((await status(id)).data).toEqual({
        type: 'dir',
        content: 'images',
        shared: 0,
        enabled: 0,
        active: 0,
        total: 0,
        used: 0,
        avail: 0,
      });
    }
  });

  test('lists inactive storages unless the `enabled` or `content` filter excludes them', async () => {
    const list = async (query: string) => {
      const { data } = await lab.call('GET', `/nodes/pve1/storage${query}`);
      return Array.isArray(data) ? Object.fromEntries(data.map((row) => [row.storage, row.enabled])) : data;
    };
    expect(await list('')).toEqual({ off: 0, elsewhere: 0 });
    expect(await list('?enabled=1')).toEqual({ elsewhere: 0 });
    expect(await list('?content=images')).toEqual({});
    expect((await lab.call('GET', '/nodes/pve1/storage?storage=nosuch')).errors).toEqual({
      storage: 'No such storage.',
    });
  });

  test('returns a parameter error for an unknown storage', async () => {
    const { status: code, errors } = await status('nosuch');
    expect([code, errors]).toEqual([400, { storage: 'No such storage.' }]);
  });
});

test('a sparse ZFS pool reports compressed sizes', async () => {
  const disks = [{ key: 'scsi0', storage: 'tank', size: '8G', data: '3G' }];
  const lab = new Lab(
    createCluster({
      storages: [{ id: 'tank', type: 'zfspool', compression: 3, options: { sparse: '1' } }],
      guests: [{ vmid: 100, node: 'pve1', template: true, disks }],
    }),
  );
  const read = async (path: string) => (await lab.call('GET', path)).data;
  const storage = '/nodes/pve1/storage/tank';
  expect(await read('/storage')).toMatchObject([{ sparse: 1 }]);
  expect(await read(`${storage}/content/tank:base-100-disk-0`)).toMatchObject({ size: 8 * gibi, used: gibi });
  expect(await read(`${storage}/status`)).toMatchObject({ used: gibi });
});

test.each([
  ['zfspool', 0, 57_344],
  ['lvmthin', gibi, 0],
] as const)('a base volume on %s with %d bytes of data reports %d as used', async (type, data, used) => {
  const disks = [{ key: 'scsi0', storage: 'tank', size: '32G', data }];
  const guests = [{ vmid: 100, node: 'pve1', template: true, disks }];
  const lab = new Lab(createCluster({ storages: [{ id: 'tank', type }], guests }));
  const reply = await lab.call('GET', '/nodes/pve1/storage/tank/content/tank:base-100-disk-0');
  expect(reply.data).toMatchObject({ used });
});

test('the content types of a storage can be replaced', async () => {
  const lab = createLab('dir');
  await lab.call('PUT', '/storage/second', { body: { content: 'iso' } });
  expect((await lab.call('GET', '/storage/second')).data).toMatchObject({ type: 'dir', content: 'iso' });
});

describe('changing a storage', () => {
  const update = (lab: Lab, body: Record<string, string>) => lab.call('PUT', '/storage/first', { body });
  const read = async (lab: Lab) => (await lab.call('GET', '/storage/first')).data;

  test('disables it, restricts its nodes, and undoes both', async () => {
    const lab = createLab('lvmthin');
    await update(lab, { disable: '1', nodes: 'pve2' });
    expect(await read(lab)).toMatchObject({ disable: 1, nodes: 'pve2' });
    await update(lab, { disable: '0' });
    expect((await lab.call('GET', '/nodes/pve1/storage/first/status')).data).toMatchObject({ enabled: 0 });
    expect((await lab.call('GET', '/nodes/pve2/storage/first/status')).data).toMatchObject({ enabled: 1 });
    await update(lab, { disable: '1' });
    await update(lab, { delete: 'disable,nodes' });
    expect(await read(lab)).not.toHaveProperty('disable');
    expect(await read(lab)).not.toHaveProperty('nodes');
  });

  test('sets and deletes the preallocation of file storage', async () => {
    const lab = createLab('dir');
    await update(lab, { preallocation: 'off' });
    expect(await read(lab)).toMatchObject({ preallocation: 'off' });
    await update(lab, { delete: 'preallocation' });
    expect(await read(lab)).not.toHaveProperty('preallocation');
  });

  test.each<Record<string, string>>([
    { preallocation: 'off' },
    { delete: 'unknown' },
    { disable: '1', delete: 'disable' },
  ])('refuses %o on LVM-thin', async (body) => {
    const lab = createLab('lvmthin');
    const before = await read(lab);
    expect((await update(lab, body)).status).toBe(500);
    expect(await read(lab)).toHaveProperty('digest', z.object({ digest: z.string() }).parse(before).digest);
  });
});
