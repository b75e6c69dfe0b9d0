/**
 * Measures the CPU time and SQL statements of a portal's lookups: `npm run -s bench -- lookups [--sizes
 * 3x5,16x100,16x600] [--baseline <checkout>]`. A size is the number of nodes times the templates per node, from the
 * smallest to the largest. `--baseline` also measures the built checkout of an earlier version.
 * docs/development/benchmarks.md explains the result lines.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { scanCluster, startServer, type LookupServer, type Size } from './lookups/server.ts';
import { print } from './scale/rounds.ts';
import { medianCost, type Cost } from './support/cost.ts';

const { values } = parseArgs({
  options: { sizes: { type: 'string', default: '3x5,16x100,16x600' }, baseline: { type: 'string' } },
});
/** The smallest size has enough different requests for a round in which none is repeated. */
const sizeSchema = z.tuple([z.int().min(3), z.int().min(5).max(1000)]);
const sizes = values.sizes.split(',').map((text): Size => {
  const [nodes, templates] = sizeSchema.parse(text.split('x').map(Number));
  return { nodes, templates };
});
const current = join(import.meta.dirname, '..');
const checkouts = new Map([['current', current]]);
if (values.baseline !== undefined) checkouts.set('baseline', values.baseline);

const byName =
  'query($name: String!, $node: String!) { resolveTemplate(name: $name, node: $node) { vmid node } }';
const byVmid =
  'query($vmid: Int!, $node: String!) { resolveTemplate(vmid: $vmid, node: $node) { vmid node } }';
const lookups = {
  name: byName,
  vmid: byVmid,
  nearest: 'query($vmid: Int!, $node: String!) { nearestTemplate(vmid: $vmid, node: $node) { vmid node } }',
  distribution: 'query($vmid: Int!) { nodeDistribution(vmid: $vmid) { nodes { vmid node } } }',
};

/** Records a running copy of a template that no lookup asks for. */
const startCopy = `
  INSERT INTO replication_runs (cluster_id, "trigger", status, updated_at)
    SELECT id, 'TIMER', 'RUNNING', last_scan_at FROM clusters;
  INSERT INTO replication_steps (run_id, cluster_id, phase, source_vmid, target_node, method, name, token, updated_at)
    SELECT id, cluster_id, 'CLONING', 900, 'pve2', 'bench', 'copy', 'bench', updated_at FROM replication_runs`;
const progress = `bytes_done = bytes_done + 1, bytes_per_second = bytes_done,
  progress_at = strftime('%FT%H:%M:%f+00:00'), updated_at = strftime('%FT%H:%M:%f+00:00')`;

/** A round makes the write, if there is one, and then sends its requests one after the other. */
interface Situation {
  readonly write?: string;
  readonly requests: number;
}

const idle = { requests: 15 };
const situations: Record<string, Situation> = {
  idle,
  after_progress: {
    write: `UPDATE replication_steps SET ${progress}; UPDATE replication_runs SET ${progress}`,
    requests: 1,
  },
  after_template: {
    write: 'UPDATE templates SET cores = coalesce(cores, 1) + 1 WHERE proxmox_vmid = 10004',
    requests: 1,
  },
};
const rounds = 3;
const students = 300;

/** The costs at one size, by checkout and label. */
type Costs = Map<string, Cost>;

const folder = mkdtempSync(join(tmpdir(), 'template-hub-lookups-'));
try {
  const results: Costs[] = [];
  for (const size of sizes) results.push(await measureSize(size));
  for (const checkout of checkouts.keys()) printResult(checkout, results);
} finally {
  rmSync(folder, { recursive: true });
}

async function measureSize(size: Size): Promise<Costs> {
  print(`${size.nodes * size.templates} templates, CPU milliseconds / statements`);
  // The earlier version scans, because only its database can be opened by both.
  const scanned = await scanCluster(values.baseline ?? current, size, folder);
  const servers = new Map<string, LookupServer>();
  try {
    for (const [name, checkout] of checkouts) servers.set(name, await startServer(checkout, scanned));
    await Promise.all([...servers.values()].map((server) => prepare(server, size)));
    return await compareServers(servers, size);
  } finally {
    for (const server of servers.values()) await server.stop();
  }
}

/** Starts the copy, and warms up the JIT compiler. */
async function prepare(server: LookupServer, size: Size): Promise<void> {
  server.write(startCopy);
  for (let round = 0; round < rounds; round += 1)
    for (const query of Object.values(lookups)) await measureRound(server, { query, size, ...idle });
}

async function compareServers(servers: ReadonlyMap<string, LookupServer>, size: Size): Promise<Costs> {
  const costs: Costs = new Map();
  const compare = async (label: string, measure: (server: LookupServer) => Promise<Cost>) => {
    const cells = [label.padEnd(27)];
    for (const [name, server] of servers) {
      const cost = await measure(server);
      costs.set(`${name} ${label}`, cost);
      cells.push(`${name} ${cost.cpuMs.toFixed(1)} / ${cost.statements.toFixed(0)}`.padEnd(22));
    }
    print(cells.join(' ').trimEnd());
  };
  // The bursts come first, so that they do not pay for an evaluation that a single lookup left undone.
  await compare(`${students} at once, spread`, (server) => measureBurst(server, size));
  await compare(`${students} at once, one class`, (server) =>
    measureBurst(server, { nodes: 3, templates: 1 }),
  );
  for (const [name, situation] of Object.entries(situations))
    for (const [lookup, query] of Object.entries(lookups))
      await compare(`${name} ${lookup}`, (server) => measureMedian(server, { query, size, ...situation }));
  return costs;
}

interface Round extends Situation {
  readonly query: string;
  readonly size: Size;
}

async function measureMedian(server: LookupServer, round: Round): Promise<Cost> {
  const samples: Cost[] = [];
  while (samples.length < rounds) samples.push(await measureRound(server, round));
  return medianCost(samples);
}

/** Returns the cost per request. */
async function measureRound(server: LookupServer, { query, size, write, requests }: Round): Promise<Cost> {
  const { cpuMs, statements } = await server.measure(async () => {
    if (write) server.write(write);
    for (let index = 1; index <= requests; index += 1) await server.ask(buildRequest(query, size, index));
  });
  return { cpuMs: cpuMs / requests, statements: statements / requests };
}

/** Returns the total cost of simultaneous lookups, half of them by name and half by VMID. */
function measureBurst(server: LookupServer, size: Size): Promise<Cost> {
  const bodies = Array.from({ length: students }, (_, index) =>
    buildRequest(index % 2 === 0 ? byName : byVmid, size, index),
  );
  return server.measure(() => Promise.all(bodies.map((body) => server.ask(body))));
}

/** Successive indexes ask for every template on every node before they repeat a request. */
function buildRequest(query: string, { nodes, templates }: Size, index: number): string {
  const vmid = 10_000 + (Math.floor(index / nodes) % templates);
  const variables = { vmid, name: `template-${vmid}`, node: `pve${1 + (index % nodes)}` };
  return JSON.stringify({ query, variables });
}

function printResult(checkout: string, results: readonly Costs[]): void {
  const getCpuMs = (index: number, label: string) =>
    results.at(index)?.get(`${checkout} ${label}`)?.cpuMs ?? Number.NaN;
  const fields = Object.keys(situations).map((situation) => {
    const ratios = Object.keys(lookups).map(
      (lookup) => getCpuMs(-1, `${situation} ${lookup}`) / getCpuMs(0, `idle ${lookup}`),
    );
    return `${situation}=${Math.max(...ratios).toFixed(2)}`;
  });
  process.stdout.write(`LOOKUPS ${checkout} ${fields.join(' ')}\n`);
}
