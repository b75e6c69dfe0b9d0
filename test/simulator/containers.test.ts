import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { Lab, createCluster } from './support.ts';

const gibi = 1024 ** 3;

function createLab(type: 'dir' | 'lvmthin' = 'lvmthin', version = '8.4.21'): Lab {
  return new Lab(
    createCluster({
      version,
      storages: [
        { id: 'local', type, content: ['rootdir'] },
        { id: 'tank', type: 'nfs', content: ['rootdir'] },
      ],
      guests: [
        {
          vmid: 9100,
          type: 'lxc',
          node: 'pve1',
          name: 'base',
          template: true,
          config: { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:09', memory: '512' },
          disks: [{ key: 'rootfs', storage: 'local', size: 2 * gibi, data: gibi }],
        },
        {
          vmid: 200,
          type: 'lxc',
          node: 'pve1',
          name: 'plain',
          disks: [{ key: 'rootfs', storage: 'local', size: gibi }],
        },
      ],
    }),
  );
}

const path = '/nodes/pve1/lxc/9100/clone';

describe('the container API', () => {
  test('gives a linked clone the hostname of its template', async () => {
    const lab = createLab();
    expect((await lab.run('POST', path, { body: { newid: '201' } })).exit).toBe('OK');
    expect(lab.guest(201)).toMatchObject({ name: 'base', config: { rootfs: 'local:vm-201-disk-0,size=2G' } });
  });

  test('rejects linked clones on directory storage', async () => {
    const rejected = await createLab('dir').call('POST', path, { body: { newid: '201' } });
    expect(rejected.reason).toBe(
      "Linked clone feature for 'local:9100/base-9100-disk-0.raw' is not available",
    );
  });

  test('locks the source container during a clone', async () => {
    const lab = createLab();
    const first = await lab.call('POST', path, { body: { newid: '201', full: '1' } });
    expect(lab.guest(9100)?.lock).toBe('disk');
    expect((await lab.call('POST', path, { body: { newid: '202', full: '1' } })).reason).toBe(
      'CT is locked (disk)',
    );
    await lab.finish(z.string().parse(first.data));
    expect([lab.guest(9100)?.lock, lab.guest(201)?.lock]).toEqual([undefined, undefined]);
  });

  test('clones a container to another node only if the target storage is shared', async () => {
    const lab = createLab();
    const local = await lab.call('POST', path, { body: { newid: '201', full: '1', target: 'pve2' } });
    expect(local.reason).toBe("can't clone CT to node 'pve2' (CT uses local storage)");
    const shared = await lab.run('POST', path, {
      body: { newid: '201', full: '1', target: 'pve2', storage: 'tank' },
    });
    expect([shared.exit, lab.guest(201)?.node]).toEqual(['OK', 'pve2']);
  });

  test('rejects a clone to a VMID that is already in use', async () => {
    const { reason } = await createLab().call('POST', path, { body: { newid: '200' } });
    expect(reason).toBe("CT 200 already exists on node 'pve1'");
  });

  test('returns null instead of a UPID for a template conversion', async () => {
    const lab = createLab();
    expect((await lab.call('POST', '/nodes/pve1/lxc/200/template')).data).toBeNull();
    await lab.control({ do: 'wait-all-tasks' });
    expect(lab.guest(200)).toMatchObject({
      template: true,
      config: { rootfs: 'local:base-200-disk-0,size=1G' },
    });
  });

  test('refuses to destroy a locked container', async () => {
    const lab = createLab();
    const moved = await lab.run('POST', '/nodes/pve1/lxc/200/migrate', { body: { target: 'pve2' } });
    expect([moved.exit, lab.guest(200)?.node]).toEqual(['OK', 'pve2']);
    await lab.fault({ kind: 'guest-locked', vmid: 200 });
    expect((await lab.call('DELETE', '/nodes/pve2/lxc/200')).reason).toBe('CT is locked (backup)');
    await lab.control({ do: 'fault-off' });
    expect((await lab.run('DELETE', '/nodes/pve2/lxc/200')).exit).toBe('OK');
  });

  test('refuses to start a container that is already running', async () => {
    const lab = createLab();
    const change = async (how: string) =>
      (await lab.call('POST', `/nodes/pve1/lxc/200/status/${how}`)).reason;
    expect(await change('stop')).toBe('CT 200 not running');
    expect((await lab.run('POST', '/nodes/pve1/lxc/200/status/start')).exit).toBe('OK');
    expect(await change('start')).toBe('CT 200 already running');
  });

  test('returns VMIDs as strings on Proxmox VE 7.4', async () => {
    const list = async (version: string) =>
      (await createLab('lvmthin', version).call('GET', '/nodes/pve1/lxc')).data;
    expect(await list('7.4-17')).toContainEqual(
      expect.objectContaining({ vmid: '9100', type: 'lxc', template: 1 }),
    );
    expect(await list('8.4.21')).toContainEqual(expect.objectContaining({ vmid: 9100 }));
    const precheck = async (version: string) =>
      (await createLab('lvmthin', version).call('GET', '/nodes/pve1/lxc/200/migrate')).status;
    expect([await precheck('8.4.21'), await precheck('9.2.11')]).toEqual([501, 200]);
  });
});

describe('creating a container', () => {
  const body = {
    vmid: '300',
    ostemplate: 'files:vztmpl/empty.tar.gz',
    hostname: 'blank',
    rootfs: 'local:0.125',
    net0: 'name=eth0,bridge=vmbr0',
  };

  async function createLabWithArchive(): Promise<Lab> {
    const lab = createLab();
    await lab.control({ do: 'set-storage', storage: { id: 'files', type: 'dir', content: ['vztmpl'] } });
    const archive = { name: 'vztmpl/empty.tar.gz', content: 'vztmpl', format: 'tgz', size: 200 };
    await lab.control({ do: 'add-volume', volume: { storage: 'files', node: 'pve1', ...archive } });
    return lab;
  }

  test('allocates its root file system, and generates a MAC address', async () => {
    const lab = await createLabWithArchive();
    expect((await lab.run('POST', '/nodes/pve1/lxc', { body })).exit).toBe('OK');
    expect(lab.guest(300)).toMatchObject({ type: 'lxc', name: 'blank', lock: undefined });
    expect(lab.guest(300)?.config).toMatchObject({
      rootfs: 'local:vm-300-disk-0,size=128M',
      net0: expect.stringContaining('hwaddr='),
    });
  });

  test('leaves nothing if the node lacks the archive', async () => {
    const lab = await createLabWithArchive();
    const before = lab.volumes();
    expect((await lab.run('POST', '/nodes/pve2/lxc', { body })).exit).not.toBe('OK');
    expect(lab.guest(300)).toBeUndefined();
    expect(lab.volumes()).toEqual(before);
  });

  test('refuses a VMID that is taken', async () => {
    const lab = await createLabWithArchive();
    expect((await lab.call('POST', '/nodes/pve2/lxc', { body: { ...body, vmid: '200' } })).status).toBe(500);
  });
});
