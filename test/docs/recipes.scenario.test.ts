/**
 * Replays, after the quick start, the requests that bpg 0.111.1, Telmate 3.0.2-rc09 and Packer's plugin 1.2.4 sent to
 * clone by name, as in docs/guides/provisioning-tools.md.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';
import { parseDrive, parseVolumeId } from '../../src/simulator/engine/drives.ts';
import type { Simulator } from '../../src/simulator/simulator.ts';
import { runQuickStart } from '../cli/quick-start.ts';
import { logIn } from '../support/pveum.ts';

/** `scenario` is `<tool>/<world>/<step>`. In `path`, `{upid:…}` stands for the task that was started last. */
const requestSchema = z.object({
  scenario: z.string(),
  method: z.string(),
  path: z.string(),
  parameters: z.record(z.string(), z.string()),
  status: z.number(),
});
const recorded = readFileSync(join(import.meta.dirname, '../data/provisioning-requests.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => requestSchema.parse(JSON.parse(line)));

/** The two logins differ, to show whether a clone has the template's or the recipe's. */
const templateLogin = {
  user: 'alice',
  key: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g alice@desk',
};
const recipeLogin = {
  user: 'admin',
  key: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAILZXK7GpN0suVwNYtV5yiFYlb1xTjzEMoO8shTnqCP5u admin@example.org',
};

/** The storages for guests in each world. */
const worlds = {
  stock: [{ id: 'local-lvm', type: 'lvmthin' }],
  ceph: [
    { id: 'local-lvm', type: 'lvmthin', total: '140G' },
    { id: 'vmpool', type: 'rbd', total: '6T' },
  ],
  nas: [
    { id: 'local-lvm', type: 'lvmthin', total: '350G' },
    { id: 'nas', type: 'nfs', total: '8T', content: ['images', 'iso', 'backup'] },
  ],
};

/** Returns the template that the recipes select for pve2: the node's own copy, or else the shared one. */
function findHolder(simulator: Simulator) {
  const guests = simulator.state().clusters[0]?.guests ?? [];
  const copies = guests.filter(({ name, template }) => template && name === 'debian-13');
  const holder = copies.find(({ node }) => node === 'pve2') ?? copies[0];
  if (!holder) throw new Error('no template is named debian-13');
  return { ...holder, storage: parseVolumeId(holder.config['scsi0'] ?? '')?.storage };
}

/** Sends a scenario's requests for the current holder and a free VMID, checks their statuses, and describes the clone. */
async function replay(simulator: Simulator, scenario: string) {
  const send = await logIn({ simulator });
  const requests = recorded.filter((request) => request.scenario === scenario);
  const holder = findHolder(simulator);
  const recordedId = requests.find(({ path }) => path.endsWith('/clone'))?.parameters['newid'];
  const vmid = z.coerce.number().parse((await send('GET', '/cluster/nextid', {})).data);
  let upid = '';
  for (const { method, path, parameters, status } of requests) {
    const adapted = path
      .replace(new RegExp(`\\b${recordedId}\\b`), String(vmid))
      .replace(/\w+\/qemu\/9\d{4}/, `${holder.node}/qemu/${holder.vmid}`)
      .replace(/\w+\/storage\/[\w-]+\/status/, `${holder.node}/storage/${holder.storage}/status`)
      .replace(/\w+\/tasks\/\{.*\}/, `${upid.split(':')[1]}/tasks/${upid}`);
    const ids = ['newid', 'vmid'].flatMap((key) => (key in parameters ? [[key, String(vmid)] as const] : []));
    const isPoll = path.includes('{upid:');
    if (isPoll) await simulator.control({ do: 'wait-task', upid });
    const reply = await send(method, adapted, { ...parameters, ...Object.fromEntries(ids) });
    expect(reply.status, `${method} ${adapted}: ${reply.reason}`).toBe(status);
    if (isPoll) expect(reply.data).toMatchObject({ exitstatus: 'OK' });
    if (typeof reply.data === 'string' && reply.data.startsWith('UPID:')) upid = reply.data;
  }
  return describeClone(simulator, vmid);
}

function describeClone(simulator: Simulator, vmid: number) {
  const { guests = [], volumes = [] } = simulator.state().clusters[0] ?? {};
  const guest = guests.find((guest) => guest.vmid === vmid);
  if (!guest) throw new Error('the replay created no guest');
  const { node, running, template, config } = guest;
  const findVolume = (key = '') =>
    volumes.find(({ volid }) => volid === parseDrive(key, config[key] ?? '').volume);
  return {
    node,
    running,
    template,
    controller: config['scsihw'],
    bootImage: findVolume(/order=(\w+)/.exec(config['boot'] ?? '')?.[1])?.image,
    hasCloudInit:
      findVolume('scsi1')?.vmid === vmid && /-cloudinit[.\w]*,media=cdrom\b/.test(config['scsi1'] ?? ''),
    bridge: /bridge=(\w+)/.exec(config['net0'] ?? '')?.[1],
    address: config['ipconfig0'],
    user: config['ciuser'],
    key: config['sshkeys'] && decodeURIComponent(config['sshkeys']).trim(),
  };
}

const hardware = {
  node: 'pve2',
  controller: 'virtio-scsi-single',
  bootImage: 'debian',
  hasCloudInit: true,
  bridge: 'vmbr0',
};
const workingVm = { ...hardware, running: true, template: false, address: 'ip=dhcp' };

describe.each(Object.entries(worlds))('after the quick start on %s', (world, storages) => {
  let simulator: Simulator;
  beforeAll(async () => {
    const lab = await runQuickStart(storages, [
      `--user=${templateLogin.user}`,
      `--ssh-key=${templateLogin.key}`,
    ]);
    simulator = lab.simulator;
    return lab.close;
  });

  test("bpg starts a VM with the template's login", async () => {
    expect(await replay(simulator, `bpg/${world}/apply`)).toEqual({ ...workingVm, ...templateLogin });
  });

  test("Telmate starts a VM with the recipe's login", async () => {
    expect(await replay(simulator, `telmate/${world}/apply`)).toEqual({ ...workingVm, ...recipeLogin });
  });

  test('Packer creates a template that leaves the address and the login to its clones', async () => {
    const clone = await replay(simulator, `packer/${world}/build`);
    expect(clone).toEqual({ ...hardware, running: false, template: true });
  });

  // The remaining scenarios were recorded in one world only.
  if (world !== 'stock') return;

  test("bpg's initialization block replaces the login and the cloud-init drive", async () => {
    const clone = await replay(simulator, 'bpg/stock/apply-with-initialization');
    expect(clone).toEqual({ ...workingVm, ...recipeLogin });
  });

  test('a Telmate resource that only names the template gets the same statuses, but a useless VM', async () => {
    expect(await replay(simulator, 'telmate/stock/broken-readme-snippet')).toEqual({
      ...workingVm,
      controller: 'lsi',
      bootImage: undefined,
      hasCloudInit: false,
      bridge: undefined,
      address: undefined,
      user: undefined,
      key: undefined,
    });
  });
});
