/**
 * `npm run -s bench -- reaction [--limit SECONDS]`: measures how long an administrator waits after an everyday change,
 * with default settings and in real time. It converts a VM, edits an original and deletes a replica through the Proxmox
 * API, and then watches only Proxmox.
 *
 * `new_s`, `edited_s` and `lost_s` are the seconds until all three nodes have a matching template under its regular name,
 * or `over` after the limit (180). `idle_calls` counts the server's requests to Proxmox in the minute before the changes.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import got, { type Got } from 'got';
import { z } from 'zod';
import { startProgram, waitFor, type Program } from './support/processes.ts';

const port = 18_152;
const nodes = ['pve1', 'pve2', 'pve3'];
const vmids = { new: 101, edited: 102, lost: 103 };
const editedMemory = '3072';
/** The scans and name changes that follow the first run must end before the server counts as idle. */
const settleMs = 45_000;

const guestSchema = z.object({ vmid: z.int(), node: z.string(), config: z.record(z.string(), z.string()) });
const snapshotSchema = z.object({ clusters: z.tuple([z.object({ guests: z.array(guestSchema) })]) });
const clustersSchema = z.tuple([z.object({ port: z.int(), token: z.string() })]);

const { values } = parseArgs({ options: { limit: { type: 'string', default: '180' } } });
const limitSeconds = z.coerce.number().positive().parse(values.limit);

const folder = mkdtempSync(join(tmpdir(), 'template-hub-reaction-'));
const programs: Program[] = [];
try {
  const proxmox = await start();
  await waitFor(async () => (await isEverywhere(proxmox, 'edited')) || undefined);
  await waitFor(async () => (await isEverywhere(proxmox, 'lost')) || undefined);
  await setTimeout(settleMs);
  const callsBefore = await countCalls();
  await setTimeout(60_000);
  const idleCalls = (await countCalls()) - callsBefore;
  const figures = await measureChanges(proxmox);
  process.stdout.write(`REACTION ${figures.join(' ')} idle_calls=${idleCalls}\n`);
} finally {
  for (const program of programs.toReversed()) await program.stop();
  rmSync(folder, { recursive: true });
}

/** Starts the simulator and a server, and returns a client for the simulator. */
async function start(): Promise<Got> {
  writeFileSync(join(folder, 'world.json'), JSON.stringify({ clusters: [buildCluster()] }));
  const file = join(folder, 'clusters.json');
  const simulator = ['simulator', '--world=world.json', '--port=0', '--speed=1', `--write-clusters=${file}`];
  programs.push(startProgram(folder, simulator));
  await waitFor(async () => existsSync(file) || undefined);
  const [cluster] = clustersSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  const variables = { PORT: String(port), DATABASE_URL: 'file:hub.db', CLUSTERS_FILE: file };
  programs.push(startProgram(folder, ['serve'], { ...variables, LOG_LEVEL: 'error' }));
  return got.extend({
    prefixUrl: `https://127.0.0.1:${cluster.port}`,
    headers: { authorization: `PVEAPIToken=${cluster.token}` },
    // The simulator's certificate is self-signed.
    https: { rejectUnauthorized: false },
  });
}

function buildCluster(): object {
  return {
    id: 'lab',
    name: 'lab',
    nodes: nodes.map((name) => ({ name })),
    storages: [{ id: 'local-lvm', type: 'lvmthin' }],
    users: [{ id: 'hub@pve' }],
    acl: [{ path: '/', id: 'hub@pve', role: 'Administrator' }],
    tokens: [{ user: 'hub@pve', id: 'hub', secret: '00000000-0000-4000-8000-000000000001', privsep: false }],
    guests: Object.entries(vmids).map(([name, vmid]) => ({
      vmid,
      name,
      node: 'pve1',
      template: name !== 'new',
      disks: [{ key: 'scsi0', storage: 'local-lvm', size: '64M' }],
    })),
  };
}

/** Makes the three changes together, and returns a `name=seconds` figure for each. */
async function measureChanges(proxmox: Got): Promise<string[]> {
  const replica = (await listTemplates(proxmox, 'lost')).find(({ node }) => node === 'pve3');
  if (!replica) throw new Error('The replica on pve3 disappeared before the measurement');
  await proxmox.post(`api2/json/nodes/pve1/qemu/${vmids.new}/template`);
  await proxmox.put(`api2/json/nodes/pve1/qemu/${vmids.edited}/config`, { form: { memory: editedMemory } });
  await proxmox.delete(`api2/json/nodes/pve3/qemu/${replica.vmid}`);
  const startedAt = performance.now();
  await waitFor(async () => !(await isEverywhere(proxmox, 'lost')) || undefined);
  const measure = async (name: string, memory?: string) => {
    for (;;) {
      const isDone = await isEverywhere(proxmox, name, memory);
      const seconds = Math.round((performance.now() - startedAt) / 1000);
      if (isDone) return `${name}_s=${seconds}`;
      if (seconds >= limitSeconds) return `${name}_s=over`;
      await setTimeout(1000);
    }
  };
  return Promise.all([measure('new'), measure('edited', editedMemory), measure('lost')]);
}

async function listTemplates(proxmox: Got, name: string): Promise<z.output<typeof guestSchema>[]> {
  const { clusters } = snapshotSchema.parse(await proxmox.get('simulator/snapshot').json());
  const names = [name, `${name}-replica`];
  return clusters[0].guests.filter(
    ({ config }) => config['template'] === '1' && names.includes(config['name'] ?? ''),
  );
}

/** Returns whether each node has exactly one template of this name, with this `memory` if it is given. */
async function isEverywhere(proxmox: Got, name: string, memory?: string): Promise<boolean> {
  const holders = (await listTemplates(proxmox, name))
    .filter(({ config }) => memory === undefined || config['memory'] === memory)
    .map(({ node }) => node);
  return holders.toSorted().join() === nodes.join();
}

/** Returns the number of requests that the server has sent to Proxmox. */
async function countCalls(): Promise<number> {
  const metrics = await got(`http://127.0.0.1:${port}/metrics`).text();
  const counts = [...metrics.matchAll(/^\w*proxmox\w*_count\S* (\S+)$/gm)];
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}
