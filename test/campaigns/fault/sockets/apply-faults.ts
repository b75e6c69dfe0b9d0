/** Applies socket faults to a server process. Nothing restarts it, so every query also shows that it has stayed up. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import type { SimulatorRequest } from '../../../../src/simulator/simulator.ts';
import { buildTemplate, clusterId } from '../../../features/replication/support/small-world.ts';
import { parseCount } from '../../../support/parse-count.ts';
import type { SocketFault } from '../../../support/tcp-proxy.ts';
import { waitUntil } from '../../../support/time-limit.ts';
import { findOrphanedVolumes, findWrongDisks } from '../support/audit.ts';
import { openSocketLab, type SocketLab } from './lab.ts';

const seed = parseCount(process.env['TEST_SEED'] ?? '1');

/** Durations on the server's clock. A stall outlasts the response timeout. */
const faultMs = { min: 2_000, max: 20_000, stall: 65_000 };
const pollMs = 8_000;
const firstCopiedVmid = 9100;

const isWrite = ({ method, path }: SimulatorRequest) => method !== 'GET' && path.includes('/nodes/');
const isGuestRead = ({ method, path }: SimulatorRequest) => method === 'GET' && path.includes('/qemu/');

/** Defines two tests for each fault, during a scan and during a copy. They share one server. */
export function testFaults(faults: readonly SocketFault[]): void {
  const closers: (() => unknown)[] = [];
  let lab: SocketLab;
  let points: { scan: number; copy: number };
  const pick = (count: number) => Math.floor(lab.random() * count);

  beforeAll(async () => {
    lab = await openSocketLab(seed, closers);
    points = await countPoints(lab);
  });
  afterAll(async () => {
    for (const close of closers.toReversed()) await close();
  });

  for (const [index, fault] of faults.entries()) {
    test(`recovers from ${fault} during a scan`, async () => {
      const point = { matches: isGuestRead, skipped: pick(points.scan), later: 0 };
      await withContext(`at read ${point.skipped}`, async () => {
        await Promise.all([failAt(lab, fault, point), scan(lab)]);
        await expect.poll(() => scan(lab)).toBe('ONLINE');
        await waitUntilHealthy(lab);
      });
    });

    test(`finishes a copy after ${fault}`, async () => {
      const point = { matches: isWrite, skipped: pick(points.copy), later: pick(3) };
      await withContext(`${point.later} requests after write ${point.skipped}`, () =>
        copyTemplate(lab, firstCopiedVmid + 1 + index, failAt(lab, fault, point)),
      );
    });
  }
}

/** Runs a copy and a scan without a fault, to see how many points there are to choose from. */
async function countPoints(lab: SocketLab) {
  await waitUntilHealthy(lab);
  const copied = await recordRequests(lab, () => copyTemplate(lab, firstCopiedVmid));
  const scanned = await recordRequests(lab, () => waitUntil(() => scan(lab)));
  const guestReads = new Set(scanned.filter(isGuestRead).map(({ path }) => path));
  expect(guestReads.size).toBeGreaterThanOrEqual(30);
  return { scan: guestReads.size, copy: copied.filter(isWrite).length };
}

async function withContext(description: string, step: () => Promise<void>): Promise<void> {
  try {
    await step();
  } catch (cause) {
    throw new Error(`TEST_SEED=${seed}: ${description}`, { cause });
  }
}

async function recordRequests({ traffic }: SocketLab, work: () => Promise<unknown>) {
  const requests: SimulatorRequest[] = [];
  const record = (request: SimulatorRequest) => void requests.push(request);
  traffic.on('request', record);
  await work();
  traffic.off('request', record);
  return requests;
}

/** Identifies the request whose response is the first to meet a fault. */
interface FaultPoint {
  readonly matches: (request: SimulatorRequest) => boolean;
  /** How many matching requests come before the chosen one. */
  readonly skipped: number;
  /** Moves the point by this many further requests of any kind. */
  readonly later: number;
}

/** Starts a fault at a point, and resolves when it is over. */
async function failAt({ proxy, traffic, clock, random }: SocketLab, fault: SocketFault, point: FaultPoint) {
  const ms = fault === 'stall' ? faultMs.stall : faultMs.min + random() * (faultMs.max - faultMs.min);
  let [matched, following, hasStarted] = [0, 0, false];
  const count = (request: SimulatorRequest) => {
    if (matched > point.skipped) following += 1;
    else if (point.matches(request)) matched += 1;
    if (matched <= point.skipped || following < point.later) return;
    traffic.off('request', count);
    proxy.fail(fault);
    hasStarted = true;
  };
  traffic.on('request', count);
  await waitUntil(() => hasStarted && proxy.hits() > 0);
  await clock.sleep(ms);
  await proxy.recover();
}

/** Requests a scan, and returns the cluster's status after it. */
async function scan({ query }: SocketLab): Promise<string | undefined> {
  const source = `mutation { result: scanCluster(input: { clusterId: "${clusterId}" }) { cluster { status } } }`;
  const result = await query(source, z.object({ cluster: z.object({ status: z.string() }) }));
  return result?.cluster.status;
}

const runsShape = z.object({ nodes: z.array(z.object({ status: z.string() })) });

/** Waits until every run has ended and the headline is green. */
async function waitUntilHealthy({ query, clock }: SocketLab): Promise<void> {
  await waitUntil(async () => {
    await clock.sleep(pollMs);
    const runs = await query(
      '{ result: replicationRuns(includeIdle: true) { nodes { status } } }',
      runsShape,
    );
    if (!runs?.nodes.every(({ status }) => status === 'FINISHED')) return false;
    const headline = await query('{ result: headline { state } }', z.object({ state: z.string() }));
    return headline?.state === 'OK';
  });
}

/** Adds a template to pve1, and requests its replica once. After a fault, the server must finish without help. */
async function copyTemplate(lab: SocketLab, vmid: number, fault?: Promise<void>): Promise<void> {
  const { query, simulator, clock, readCluster } = lab;
  const guest = buildTemplate(vmid, 'pve1', { storage: 'local-lvm', bytes: 256 * 1024 ** 2 });
  await simulator.control({ do: 'add-guest', guest });
  await simulator.control({ do: 'write-data', vmid, image: `disk of ${vmid}` });
  await simulator.control({ do: 'broadcast' });
  const before = readCluster();
  const replicate = `mutation { result: replicate(input: { clusterId: "${clusterId}" }) { userErrors { code } } }`;
  await Promise.all([fault, query(replicate, z.object({ userErrors: z.tuple([]) }))]);

  const replica = await waitUntil(async () => {
    await clock.sleep(pollMs);
    const lookup = `{ result: nearestTemplate(vmid: ${vmid}, node: "pve2") { vmid node } }`;
    const found = await query(lookup, z.object({ vmid: z.int(), node: z.string() }).nullable());
    return found?.node === 'pve2' && found;
  });
  await waitUntilHealthy(lab);

  const after = readCluster();
  const existing = new Set(before.guests.map((old) => old.vmid));
  const added = after.guests.filter((other) => !existing.has(other.vmid));
  expect(added).toMatchObject([
    { ...replica, name: `${guest.name}-replica`, template: true, lock: undefined },
  ]);
  expect(after.guests.filter((other) => existing.has(other.vmid))).toEqual(before.guests);
  expect(findWrongDisks(added, { source: before, target: after })).toEqual([]);
  expect(findOrphanedVolumes(after, before)).toEqual([]);
}
