/**
 * `npm run -s bench -- reaction [--limit SECONDS]`: measures how long an administrator waits after an everyday change,
 * with default settings and in real time. It converts a VM, edits an original and deletes a replica through the Proxmox
 * API, and then watches only Proxmox.
 *
 * `new_s`, `edited_s` and `lost_s` are the seconds until all three nodes have a matching template under its regular name,
 * or `over` after the limit (180). `idle_calls` counts the server's requests to Proxmox in the minute before the changes.
 *
 * `rebuilt_s` is measured afterwards, in a cluster with 40 originals. One of them is rebuilt between two polls with the
 * same VMID, name and size, so that the resource list shows no change.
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
const hardware = { cores: '1', memory: '1024', boot: 'order=scsi0' };
const rebuiltVmid = 220;
const originalCount = 40;
const hub = { user: 'hub@pve', id: 'hub', secret: '00000000-0000-4000-8000-000000000001', privsep: false };
const admin = { ...hub, user: 'admin@pve', id: 'script' };
/** The scans and name changes that follow the first run must end before the server counts as idle. */
const settleMs = 45_000;

const guestSchema = z.object({ vmid: z.int(), node: z.string(), config: z.record(z.string(), z.string()) });
const snapshotSchema = z.object({ clusters: z.tuple([z.object({ guests: z.array(guestSchema) })]) });
const clustersSchema = z.tuple([z.object({ port: z.int() })]);
const upidSchema = z.object({ data: z.string() });
const taskSchema = z.object({ data: z.object({ exitstatus: z.string().optional() }) });

const { values } = parseArgs({ options: { limit: { type: 'string', default: '180' } } });
const limitSeconds = z.coerce.number().positive().parse(values.limit);

const everydayGuests = Object.entries(vmids).map(([name, vmid]) => ({
  ...buildTemplate(vmid, name, 'local-lvm'),
  template: name !== 'new',
}));
// The other originals are on shared storage, so that the benchmark need not wait for their replicas.
const manyOriginals = Array.from({ length: originalCount }, (_, index) => 200 + index).map((vmid) =>
  vmid === rebuiltVmid
    ? buildTemplate(vmid, 'rebuilt', 'local-lvm')
    : buildTemplate(vmid, `other-${vmid}`, 'nas'),
);

const { idleCalls, figures } = await withCluster(everydayGuests, async (proxmox) => {
  await waitUntilIdle(proxmox, ['edited', 'lost']);
  const callsBefore = await countCalls();
  await setTimeout(60_000);
  return { idleCalls: (await countCalls()) - callsBefore, figures: await measureChanges(proxmox) };
});
const rebuilt = await withCluster(manyOriginals, measureRebuild);
process.stdout.write(`REACTION ${figures.join(' ')} ${rebuilt} idle_calls=${idleCalls}\n`);

/** Calls `use` with an administrator's client for a new cluster that a server follows. */
async function withCluster<Result>(
  guests: object[],
  use: (proxmox: Got) => Promise<Result>,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-reaction-'));
  const programs: Program[] = [];
  try {
    writeFileSync(join(folder, 'world.json'), JSON.stringify({ clusters: [buildCluster(guests)] }));
    return await use(await start(folder, programs));
  } finally {
    for (const program of programs.toReversed()) await program.stop();
    rmSync(folder, { recursive: true });
  }
}

/** Starts the simulator and a server, adds them to `programs`, and returns a client for the simulator. */
async function start(folder: string, programs: Program[]): Promise<Got> {
  const file = join(folder, 'clusters.json');
  const simulator = ['simulator', '--world=world.json', '--port=0', '--speed=1', `--write-clusters=${file}`];
  programs.push(startProgram(folder, simulator));
  await waitFor(async () => existsSync(file) || undefined);
  const [cluster] = clustersSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  const variables = { PORT: String(port), DATABASE_URL: 'file:hub.db', CLUSTERS_FILE: file };
  programs.push(startProgram(folder, ['serve'], { ...variables, LOG_LEVEL: 'error' }));
  return got.extend({
    prefixUrl: `https://127.0.0.1:${cluster.port}`,
    headers: { authorization: `PVEAPIToken=${admin.user}!${admin.id}=${admin.secret}` },
    // The simulator's certificate is self-signed.
    https: { rejectUnauthorized: false },
  });
}

function buildCluster(guests: object[]): object {
  return {
    id: 'lab',
    name: 'lab',
    nodes: nodes.map((name) => ({ name })),
    storages: [
      { id: 'local-lvm', type: 'lvmthin' },
      { id: 'nas', type: 'nfs', shared: true },
    ],
    users: [hub, admin].map(({ user }) => ({ id: user })),
    acl: [hub, admin].map(({ user }) => ({ path: '/', id: user, role: 'Administrator' })),
    tokens: [hub, admin],
    guests,
  };
}

function buildTemplate(vmid: number, name: string, storage: string): object {
  const disks = [{ key: 'scsi0', storage, size: '64M' }];
  return { vmid, name, node: 'pve1', template: true, config: hardware, disks };
}

async function waitUntilIdle(proxmox: Got, names: readonly string[]): Promise<void> {
  for (const name of names) await waitFor(async () => (await isEverywhere(proxmox, name)) || undefined);
  await setTimeout(settleMs);
}

/** Makes the three changes together, and returns a `name=seconds` figure for each. */
async function measureChanges(proxmox: Got): Promise<string[]> {
  const replica = (await listTemplates(proxmox, 'lost')).find(({ node }) => node === 'pve3');
  if (!replica) throw new Error('The replica on pve3 disappeared before the measurement');
  const edit = { memory: '3072' };
  await proxmox.post(`api2/json/nodes/pve1/qemu/${vmids.new}/template`);
  await proxmox.put(`api2/json/nodes/pve1/qemu/${vmids.edited}/config`, { form: edit });
  await proxmox.delete(`api2/json/nodes/pve3/qemu/${replica.vmid}`);
  const startedAt = performance.now();
  await waitFor(async () => !(await isEverywhere(proxmox, 'lost')) || undefined);
  return Promise.all([
    measure(proxmox, 'new', { startedAt }),
    measure(proxmox, 'edited', { startedAt, settings: edit }),
    measure(proxmox, 'lost', { startedAt }),
  ]);
}

/** Rebuilds an original just after a poll, and returns the figure `rebuilt_s`. */
async function measureRebuild(proxmox: Got): Promise<string> {
  await waitUntilIdle(proxmox, ['rebuilt']);
  const callsBeforePoll = await countCalls();
  await waitFor(async () => (await countCalls()) > callsBeforePoll || undefined);
  await setTimeout(500);
  const callsAfterPoll = await countCalls();
  // This setting identifies the new build and its replicas, and is not in the resource list.
  const settings = { ciuser: 'rebuilt' };
  const form = { vmid: rebuiltVmid, name: 'rebuilt', scsi0: 'local-lvm:0.0625', ...hardware, ...settings };
  const path = 'api2/json/nodes/pve1/qemu';
  await waitForTask(proxmox, await proxmox.delete(`${path}/${rebuiltVmid}`).json());
  await waitForTask(proxmox, await proxmox.post(path, { form }).json());
  await waitForTask(proxmox, await proxmox.post(`${path}/${rebuiltVmid}/template`).json());
  if ((await countCalls()) !== callsAfterPoll) throw new Error('The rebuild did not fit between two polls');
  return measure(proxmox, 'rebuilt', { startedAt: performance.now(), settings });
}

async function waitForTask(proxmox: Got, response: unknown): Promise<void> {
  const upid = upidSchema.parse(response).data;
  const path = `api2/json/nodes/pve1/tasks/${encodeURIComponent(upid)}/status`;
  const status = await waitFor(async () => taskSchema.parse(await proxmox.get(path).json()).data.exitstatus);
  if (status !== 'OK') throw new Error(`Task ${upid} failed: ${status}`);
}

/** Waits until a template is on all nodes, and returns its `name=seconds` figure. */
async function measure(
  proxmox: Got,
  name: string,
  { startedAt, settings }: { startedAt: number; settings?: Record<string, string> },
): Promise<string> {
  for (;;) {
    const isDone = await isEverywhere(proxmox, name, settings);
    const seconds = Math.round((performance.now() - startedAt) / 1000);
    if (isDone) return `${name}_s=${seconds}`;
    if (seconds >= limitSeconds) return `${name}_s=over`;
    await setTimeout(1000);
  }
}

async function listTemplates(proxmox: Got, name: string): Promise<z.output<typeof guestSchema>[]> {
  const { clusters } = snapshotSchema.parse(await proxmox.get('simulator/snapshot').json());
  const names = [name, `${name}-replica`];
  return clusters[0].guests.filter(
    ({ config }) => config['template'] === '1' && names.includes(config['name'] ?? ''),
  );
}

/** Returns whether each node has exactly one template of this name with these settings. */
async function isEverywhere(
  proxmox: Got,
  name: string,
  settings: Record<string, string> = {},
): Promise<boolean> {
  const holders = (await listTemplates(proxmox, name))
    .filter(({ config }) => Object.entries(settings).every(([key, value]) => config[key] === value))
    .map(({ node }) => node);
  return holders.toSorted().join() === nodes.join();
}

/** Returns the number of requests that the server has sent to Proxmox. */
async function countCalls(): Promise<number> {
  const metrics = await got(`http://127.0.0.1:${port}/metrics`).text();
  const counts = [...metrics.matchAll(/^\w*proxmox\w*_count\S* (\S+)$/gm)];
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}
