/** A server with default settings whose cluster people change. Template `subject` starts with a replica on each node. */
import { onTestFinished } from 'vitest';
import { z } from 'zod';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { cloneGuest, migrateGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { listNodeTasks, stopTask } from '../../../src/proxmox/endpoints/tasks.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import { Installation, type InstallationOptions } from '../../campaigns/fault/support/installation.ts';
import { slowPolls } from '../../campaigns/fault/support/slow-polls.ts';
import {
  buildCluster,
  buildTemplate,
  configureCluster,
  listDisks,
  listGuests,
  locations,
  original,
  token,
  type GuestInput,
  type StorageKind,
} from '../../campaigns/fault/sweep/world.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { createSimulatorTransport, type RequestHandler } from '../../proxmox/support/simulator-transport.ts';
import { ManualClock } from '../../support/manual-clock.ts';

export const second = 1000;
export const minute = 60 * second;
export const nodes = ['pve1', 'pve2', 'pve3'];

const gibibyte = 1024 ** 3;
const listSchema = z.object({
  data: z.array(z.looseObject({ node: z.unknown(), name: z.unknown() }).partial()),
});

interface Options extends Pick<InstallationOptions, 'features'> {
  readonly environment?: Record<string, string>;
  /** The kind of storage `data`. Default: LVM-thin. */
  readonly storage?: StorageKind;
  /** The version of Proxmox VE. */
  readonly version?: string;
  /** Replaces template `subject`. */
  readonly template?: GuestInput;
  readonly replication?: object;
  readonly families?: object[];
  /** The entry of a link to cluster `edge`. */
  readonly link?: object;
  /** The nodes of cluster `edge` besides edge1. */
  readonly edgeNodes?: readonly string[];
  /** Uses the default heartbeat, which makes a test slower. */
  readonly hasHeartbeat?: boolean;
}

type LongRun = Partial<{ vmid: number; name: string; gibibytes: number; others: number[] }>;

type Change = readonly ControlStepInput[] | (() => Promise<void>);

export type FollowedCluster = Awaited<ReturnType<typeof openFollowedCluster>>;

export async function openFollowedCluster({
  environment = {},
  features,
  storage = 'lvmthin',
  version,
  template = buildTemplate(original),
  replication,
  families,
  link,
  edgeNodes = [],
  hasHeartbeat = false,
}: Options = {}) {
  const clock = new ManualClock();
  const random = createRandom(1);
  const base = buildCluster('lab', storage, [template]);
  const lab = {
    ...base,
    version: version ?? base.version,
    nodes: [...base.nodes, { name: 'pve3' }, { name: 'pve4' }],
    storages: base.storages?.map((entry) => ({ ...entry, total: 4000 * gibibyte })),
  };
  const edge = buildCluster('edge', storage);
  const linked = { ...edge, nodes: [...edge.nodes, ...edgeNodes.map((name) => ({ name }))] };
  const simulator = createSimulator({
    world: { clusters: [lab, ...(link ? [linked] : [])] },
    clock,
    random,
  });
  const requests: { method: string; path: string; body: string }[] = [];
  let hasJoined = false;
  let trap: { suffix: string; steps: Change } | undefined;
  // The simulator cannot add a node, so the lists omit pve4 until it joins.
  const handle: RequestHandler['handle'] = async (request) => {
    const { method, path, body } = request;
    requests.push({ method, path, body: typeof body === 'string' ? body : '' });
    if (trap && path.endsWith(trap.suffix)) {
      const { steps } = trap;
      trap = undefined;
      if (typeof steps === 'function') await steps();
      else for (const step of steps) await simulator.control(step);
    }
    const response = await simulator.handle(request);
    if (hasJoined || response.status !== 200 || !/\/(?:cluster\/(?:resources|status)|nodes)$/.test(path))
      return response;
    const { data } = listSchema.parse(JSON.parse(response.body));
    return {
      ...response,
      body: JSON.stringify({ data: data.filter(({ node, name }) => (node ?? name) !== 'pve4') }),
    };
  };
  let scans = 0;
  const installation = new Installation({
    proxmox: { handle },
    clock,
    random,
    locations,
    environment,
    features,
    ...(hasHeartbeat ? {} : slowPolls),
    buildClustersFile: () => ({
      clusters: [{ ...configureCluster('lab'), replication }, ...(link ? [configureCluster('edge')] : [])],
      families,
      links: link && [link],
    }),
    observe: ({ jobs }) => jobs?.events.on('scan', () => (scans += 1)),
  });
  onTestFinished(() => installation.close());
  const query = <Result>(source: string, shape: z.ZodType<Result>) => installation.query(source, {}, shape);
  const listTemplates = (name: string) => {
    const state = simulator.state();
    return listGuests(state)
      .filter((guest) => guest.template && [name, `${name}-replica`].includes(guest.name))
      .map((guest) => ({ ...guest, image: listDisks(state, guest)[0]?.volume?.image }))
      .toSorted((a, b) => a.node.localeCompare(b.node));
  };
  const readRuns = async () => {
    const shape = z.object({
      nodes: z.array(z.object({ id: z.string(), status: z.string(), trigger: z.string() })),
    });
    return (await query('{ result: replicationRuns { nodes { id status trigger } } }', shape)).nodes;
  };
  const transport = createSimulatorTransport(simulator, { cluster: 'lab' });
  const connection = { clusterId: 'lab', host: 'lab.test', token, tls: { mode: 'insecure' } as const };
  const client = createProxmoxClient({ connection, clock, random, transport });
  const cluster = {
    clock,
    simulator,
    installation,
    /** A client with the same token as the server. */
    client,
    /** Every request of the server. Tests may empty the list. */
    requests,
    query,
    readRuns,
    /** Lists the templates that tools find under a regular name, sorted by node. */
    listTemplates,
    listNodes: (name = original.name) => listTemplates(name).map(({ node }) => node),
    countScans: () => scans,
    countClones: () => requests.filter(({ path }) => path.endsWith('/clone')).length,
    join: () => void (hasJoined = true),
    change: async (...steps: ControlStepInput[]) => {
      for (const step of steps) await simulator.control(step);
    },
    /** Changes the cluster once, just before the next request whose path ends with `suffix` reaches Proxmox. */
    beforeRequest: (suffix: string, steps: Change) => void (trap = { suffix, steps }),
    migrate: async (vmid: number, target: string) => {
      const started = migrateGuest(client, { kind: 'qemu', node: 'pve1', vmid }, { target });
      await Promise.all([started, cluster.wait(second)]);
    },
    /** Starts a user's full clone, which locks its source until `stopClones`. The caller must advance the clock. */
    startEndlessClone: async (node: string, vmid: number) => {
      // The task hangs while it copies the first disk, when it no longer holds the storage's lock.
      await simulator.control({
        do: 'fault-on',
        fault: { kind: 'task-hangs', type: 'qmclone', vmid, afterMs: 120 },
      });
      await cloneGuest(client, { kind: 'qemu', node, vmid }, { newid: 500, full: true });
    },
    stopClones: async (node: string) => {
      const tasks = await installation.waitFor(
        listNodeTasks(client, node, { source: 'active', typefilter: 'qmclone' }),
      );
      for (const { upid } of tasks) await installation.waitFor(stopTask(client, upid));
    },
    listGuests: () => listGuests(simulator.state()),
    hasGuest: (vmid: number) => listGuests(simulator.state()).some((guest) => guest.vmid === vmid),
    wait: (ms: number) => installation.wait(ms),
    /** Lists the codes of the warnings and errors. */
    readWarnings: async () => {
      const shape = z.array(z.object({ code: z.string(), severity: z.string() }));
      const problems = await query('{ result: problems { code severity } }', shape);
      return problems.flatMap(({ code, severity }) => (severity === 'INFO' ? [] : code));
    },
    findNearest: async (vmid: number, node: string) => {
      const source = `{ result: nearestTemplate(clusterId: "lab", vmid: ${vmid}, node: "${node}") { vmid node } }`;
      const found = await query(source, z.object({ vmid: z.int(), node: z.string() }).nullable());
      return found?.node === node ? found.vmid : undefined;
    },
    /** Starts a run that copies a large template for several minutes by default, and then any `others`. */
    startLongRun: async ({ vmid = 7000, name = 'large', gibibytes = 20, others = [] }: LongRun = {}) => {
      const size = gibibytes * gibibyte;
      const disks = [{ key: 'scsi0', storage: 'data', size, data: size }];
      const guest = { ...buildTemplate({ vmid, name }), disks };
      await cluster.change({ do: 'add-guest', guest }, { do: 'broadcast' });
      const vmids = [vmid, ...others].join();
      await query(`mutation { result: replicate(input: { vmids: [${vmids}] }) { __typename } }`, z.unknown());
      await cluster.wait(20 * second);
    },
  };
  await installation.start();
  await cluster.wait(3 * minute);
  requests.length = 0;
  return cluster;
}
