import { hash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { json } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { createSimulatedImage, type SimulatedImageOptions } from '../../src/simulator/images.ts';
import type { Download } from '../../src/simulator/web.ts';
import { drive } from '../support/manual-clock.ts';
import { createCluster, encodeUpload, Lab, readReply } from './support.ts';

const node = '/nodes/pve1';
const vm = `${node}/qemu/700`;
const authorization = 'PVEAPIToken=root@pam!full=full-secret';
const seed = '\xff\0cidata\0power_state: { mode: poweroff }';
const seedDrive = 'local:iso/seed.iso,media=cdrom';
const importDrive = 'tank:0,import-from=local:import/a.qcow2';

function createLab(download?: Download): Lab {
  const storages = [
    { id: 'local', type: 'dir' as const, content: ['iso', 'import'] },
    { id: 'tank', type: 'lvmthin' as const },
  ];
  return new Lab(createCluster({ storages, guests: [] }), download);
}

function serve(options: Partial<SimulatedImageOptions> = {}): Download {
  return async () => ({ status: 200, body: createSimulatedImage({ name: 'debian', ...options }) });
}

async function startDownload(lab: Lab, changes: Record<string, string> = {}): Promise<string> {
  const body = { content: 'import', filename: 'a.qcow2', url: 'https://images.test/a', ...changes };
  return z.string().parse((await lab.call('POST', `${node}/storage/local/download-url`, { body })).data);
}

function encodeSeed(text: string) {
  const file = Buffer.from(text, 'latin1');
  const { contentType, body } = encodeUpload([
    { name: 'content', value: 'iso' },
    { name: 'checksum-algorithm', value: 'sha256' },
    { name: 'checksum', value: hash('sha256', file) },
    { name: 'filename', filename: 'seed.iso', value: file },
  ]);
  return { headers: { authorization, 'content-type': contentType }, body };
}

async function uploadSeed(lab: Lab, text: string, target = node): Promise<string> {
  const upload = { method: 'POST', path: `/api2/json${target}/storage/local/upload`, ...encodeSeed(text) };
  return z.string().parse(readReply(await drive(lab.clock, lab.simulator.handle(upload))).data);
}

interface Boot extends Partial<SimulatedImageOptions> {
  readonly text?: string;
  readonly config?: Record<string, string>;
}

/** Imports an image into VM 700 and starts the VM with a seed. */
async function boot({ text = seed, config = {}, ...image }: Boot = {}): Promise<Lab> {
  const lab = createLab(serve(image));
  await lab.finish(await startDownload(lab));
  await lab.finish(await uploadSeed(lab, text));
  await lab.run('POST', `${node}/qemu`, { body: { vmid: '700', net0: 'virtio,bridge=vmbr0' } });
  await lab.run('POST', `${vm}/config`, { body: { scsi0: importDrive, scsi1: seedDrive } });
  await lab.call('PUT', `${vm}/config`, { body: { boot: 'order=scsi0' } });
  await lab.call('PUT', `${vm}/config`, { body: { name: 'build', ...config } });
  expect((await lab.run('POST', `${vm}/status/start`)).exit).toBe('OK');
  return lab;
}

function findVolume(lab: Lab, volid: string) {
  return lab.simulator.state().clusters[0]?.volumes.find((volume) => volume.volid === volid);
}

it('releases the lock of a VM whose configuration task fails before it starts', async () => {
  const lab = new Lab(createCluster({ version: '8.4.21', guests: [] }));
  await lab.run('POST', `${node}/qemu`, { body: { vmid: '700' } });
  await lab.simulator.control({
    do: 'fault-on',
    fault: { kind: 'task-fails', type: 'qmconfig', message: 'no' },
  });
  expect((await lab.run('POST', `${vm}/config`, { body: { cores: '2' } })).exit).toBe('no');
  expect((await lab.run('DELETE', vm)).exit).toBe('OK');
});

describe('a guest with a seed', () => {
  it('powers itself off without a task, and its copies keep the image', async () => {
    const lab = await boot({ virtualBytes: 3 * 1024 ** 3 });
    const tasks = lab.simulator.state().clusters[0]?.tasks;
    await lab.clock.advance(50_000);
    expect(lab.guest(700)?.running).toBe(true);
    await lab.clock.advance(10_000);
    expect(lab.guest(700)?.running).toBe(false);
    expect(lab.simulator.state().clusters[0]?.tasks).toEqual(tasks);

    await lab.run('POST', `${vm}/clone`, { body: { newid: '701', full: '1' } });
    await lab.run('POST', `${node}/qemu/701/status/start`);
    await lab.clock.advance(60_000);
    expect(lab.guest(701)?.running).toBe(false);
    await lab.call('PUT', `${vm}/config`, { body: { scsi1: 'tank:cloudinit' } });
    await lab.run('POST', `${vm}/template`);
    await lab.run('POST', `${vm}/clone`, { body: { newid: '702' } });
    for (const name of ['base-700', 'vm-701', 'vm-702']) {
      const disk = findVolume(lab, `tank:${name}-disk-0`);
      expect(disk).toMatchObject({ image: 'debian', seeded: 'finished', size: 3 * 1024 ** 3 });
    }
  });

  it.each<[string, Boot]>([
    ['the image hangs', { behavior: 'hangs' }],
    ['cloud-init fails', { behavior: 'cloud-init-error' }],
    ['a package is unknown', { text: `${seed}\npackages: [no-such-package]` }],
    ['the agent has no port', { text: `${seed}\nruncmd: [systemctl enable --now qemu-guest-agent]` }],
    ['the seed has no power_state', { text: 'cidata' }],
    ['the ISO has another label', { text: 'power_state' }],
    ['a cloud-init drive is also attached', { config: { ide2: 'tank:cloudinit' } }],
    ['the disk is not in the boot order', { config: { boot: 'order=net0' } }],
  ])('keeps running if %s', async (_, options) => {
    const lab = await boot(options);
    await lab.clock.advance(600_000);
    expect(lab.guest(700)?.running).toBe(true);
    expect(findVolume(lab, 'tank:vm-700-disk-0')?.seeded).not.toBe('finished');
  });

  it('stops unfinished when its node reboots', async () => {
    const lab = await boot();
    await lab.fault({ kind: 'node-off', node: 'pve1' });
    await lab.control({ do: 'fault-off' });
    await lab.clock.advance(90_000);
    expect((await lab.call('GET', `${node}/status`)).data).toMatchObject({ uptime: 90 });
    expect(lab.guest(700)?.running).toBe(false);
    expect(findVolume(lab, 'tank:vm-700-disk-0')?.seeded).toBe('started');
  });
});

describe('staging files', () => {
  it('appear in the state until they are deleted', async () => {
    const lab = createLab(serve());
    await lab.finish(await startDownload(lab));
    expect(findVolume(lab, 'local:import/a.qcow2')).toMatchObject({ content: 'import', image: 'debian' });
    await lab.run('DELETE', `${node}/storage/local/content/local:import/a.qcow2`);
    expect(lab.volumes()).toEqual([]);
  });

  it('are not stored if the worker is killed while the server stalls', async () => {
    const lab = createLab(() => new Promise(() => undefined));
    const upid = await startDownload(lab);
    await lab.control({ do: 'kill-worker', upid });
    expect([(await lab.finish(upid)).exit, lab.volumes()]).toEqual(['unexpected status', []]);
  });

  it('are uploaded by a task on the contacted node', async () => {
    const lab = createLab();
    const upid = await uploadSeed(lab, seed, '/nodes/pve2');
    await lab.finish(upid);
    expect([upid.split(':')[1], lab.volumes()]).toEqual(['pve1', ['pve2 local:iso/seed.iso']]);
  });

  it('arrive unchanged over HTTPS, even above the size limit of other requests', async () => {
    const lab = createLab();
    const [address] = await lab.simulator.listen();
    onTestFinished(() => lab.simulator.close());
    const { headers, body } = encodeSeed(seed.repeat(20_000));
    const url = `${address?.url}/api2/json${node}/storage/local/upload`;
    const sent = new Promise<IncomingMessage>((resolve, reject) => {
      const options = { method: 'POST', headers, agent: false, rejectUnauthorized: false };
      request(url, options, resolve).on('error', reject).end(body);
    });
    const { data } = z.object({ data: z.string() }).parse(await json(await drive(lab.clock, sent)));
    expect((await lab.finish(data)).exit).toBe('OK');
  });

  it('are downloaded only from loopback by default, also after a redirect', async () => {
    const server = createServer(({ url }, response) => {
      if (url === '/a') response.end(createSimulatedImage({ name: 'real' }));
      else response.writeHead(302, { location: url === '/latest' ? '/a' : 'http://images.test/a' }).end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const base = `http://127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}`;
    const lab = createLab();
    const { exit } = await lab.finish(await startDownload(lab, { url: `${base}/away` }));
    expect(exit).toContain('unable to resolve host');
    await lab.finish(await startDownload(lab, { url: `${base}/latest` }));
    expect(findVolume(lab, 'local:import/a.qcow2')?.image).toBe('real');
  });
});

it('a boot order that is sent together with an ejection is sometimes lost', async () => {
  const lab = createLab();
  const orders = new Set<string | undefined>();
  const ide0 = 'none,media=cdrom';
  await lab.run('POST', `${node}/qemu`, { body: { vmid: '700', scsi0: 'tank:1', ide0, bootdisk: 'scsi0' } });
  for (let attempt = 0; attempt < 10; attempt += 1) {
    await lab.call('PUT', `${vm}/config`, { body: { boot: 'order=scsi0' } });
    await lab.call('PUT', `${vm}/config`, { body: { boot: 'order=scsi0', ide0 } });
    orders.add(lab.guest(700)?.config['boot']);
  }
  expect(orders).toEqual(new Set(['order=scsi0', 'order=scsi0;ide0']));
  expect(lab.guest(700)?.config).not.toHaveProperty('bootdisk');
});

it('a boot order that is sent together with a new CD-ROM drive is sometimes lost', async () => {
  const lab = createLab();
  const orders = new Set<string | undefined>();
  await lab.run('POST', `${node}/qemu`, {
    body: { vmid: '700', net0: 'virtio,bridge=vmbr0', scsi0: 'tank:1' },
  });
  for (let attempt = 0; attempt < 10; attempt += 1) {
    await lab.call('PUT', `${vm}/config`, { body: { boot: 'order=net0', delete: 'scsi1' } });
    await lab.call('PUT', `${vm}/config`, { body: { boot: 'order=scsi0', scsi1: 'tank:cloudinit' } });
    orders.add(lab.guest(700)?.config['boot']);
  }
  expect(orders).toEqual(new Set(['order=scsi0', 'order=net0;scsi1']));
});

it.each([
  ['8.4.21', true],
  ['9.2.11', false],
])('on Proxmox VE %s, whether pool privileges allow tags at creation is %s', async (version, isAllowed) => {
  const acl = [{ path: '/pool/builds', id: 'low@pve', role: 'PVEVMAdmin' }];
  const lab = new Lab(createCluster({ version, acl, pools: [{ id: 'builds' }] }));
  const headers = await lab.login('low@pve', 'low-secret');
  await lab.run('POST', `${node}/qemu`, { headers, body: { vmid: '700', pool: 'builds', tags: 'base' } });
  expect(lab.guest(700) !== undefined).toBe(isAllowed);
});
