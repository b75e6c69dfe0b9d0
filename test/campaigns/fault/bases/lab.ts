/** Three nodes and a server with default settings, whose requests can fail and which restarts after a crash. */
import assert from 'node:assert/strict';
import { z } from 'zod';
import { createProxmoxClient, type ProxmoxClient } from '../../../../src/proxmox/client.ts';
import type { Transport } from '../../../../src/proxmox/http/transport.ts';
import { createSimulator, type Simulator } from '../../../../src/simulator/simulator.ts';
import type { ClusterState } from '../../../../src/simulator/state.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import type { Store } from '../../../../src/store/store.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { createSimulatorTransport } from '../../../proxmox/support/simulator-transport.ts';
import { ManualClock } from '../../../support/manual-clock.ts';
import { runTask } from '../../../workflows/support/tasks.ts';
import { followAdvice } from '../support/administrator.ts';
import { createFaultInjector, type FaultInjector } from '../support/injector.ts';
import { Installation } from '../support/installation.ts';
import { slowPolls } from '../support/slow-polls.ts';
import {
  buildCluster,
  buildTemplate,
  configureCluster,
  locations,
  original,
  type StorageKind,
} from '../sweep/world.ts';
import type { BaseRun, Stage } from './plan.ts';

export const nodes = ['pve1', 'pve2', 'pve3'];

/** Only pve1 has this bridge at first. */
export const labBridge = 'vmbr1';
/** Every node has this mapped device. */
export const gpu = 'gpu';
/** Keeps the server's account from using mapped devices. */
export const mappingRestriction = { path: '/mapping', id: 'hub@pve', role: 'PVEAuditor' };

const catchUpMs = 100_000;

const teacher = { user: 'teacher@pve', id: 'shell', secret: '00000000-0000-4000-8000-000000000002' };

const responseSchema = z.object({
  data: z.object({ result: z.object({ userErrors: z.array(z.object({ message: z.string() })) }) }),
});

interface Disturbance extends Stage {
  writes: number;
  readonly reached: PromiseWithResolvers<void>;
}

export class Lab {
  readonly clock = new ManualClock();
  readonly simulator: Simulator;
  readonly hub: Installation;
  readonly injector: FaultInjector;
  readonly killedAt: string[] = [];
  /** People's own access to Proxmox, without faults. */
  readonly #client: ProxmoxClient;
  #store: Store | undefined;
  #hasFaults = false;
  #disturbance: Disturbance | undefined;

  constructor({ seed, share, storage }: BaseRun) {
    const common = { clock: this.clock, random: createRandom(seed) };
    this.simulator = createSimulator({ ...common, world: buildWorld(storage) });
    this.injector = createFaultInjector({
      ...common,
      share,
      cluster: 'lab',
      control: this.simulator.control,
    });
    const token = `${teacher.user}!${teacher.id}=${teacher.secret}`;
    this.#client = createProxmoxClient({
      ...common,
      connection: { clusterId: 'lab', host: locations[0].ip, token, tls: { mode: 'insecure' } },
      transport: createSimulatorTransport(this.simulator),
    });
    this.hub = new Installation({
      ...common,
      ...slowPolls,
      proxmox: this.simulator,
      locations,
      environment: {},
      buildClustersFile: () => ({ clusters: [configureCluster('lab')] }),
      wrapStore: (store) => (this.#store = store),
      wrapTransport: (transport) => this.#wrap(transport),
    });
  }

  get cluster(): ClusterState {
    const [cluster] = this.simulator.state().clusters;
    assert(cluster);
    return cluster;
  }

  /** Whether it is time for the next stage, although the server is still copying. */
  get isOverlapDue(): boolean {
    const { disruption, writes = 0, atWrite = 0 } = this.#disturbance ?? {};
    return disruption === 'next stage' && writes >= atWrite;
  }

  get isDisruptionPending(): boolean {
    const { writes = 0, atWrite = 0 } = this.#disturbance ?? {};
    return writes < atWrite;
  }

  /** Lets `ms` simulated milliseconds pass at once, and then lets the server catch up. */
  async skip(ms: number): Promise<void> {
    this.clock.skip(ms);
    await this.wait(catchUpMs);
  }

  /** Lets requests fail, and starts counting the writes until a stage's disruption. */
  disturb(stage: Stage): void {
    this.#disturbance = { ...stage, writes: 0, reached: Promise.withResolvers() };
    this.#hasFaults = true;
  }

  cancelDisruption(): void {
    this.#disturbance = undefined;
  }

  async endFaults(): Promise<void> {
    this.#hasFaults = false;
    await this.simulator.control({ do: 'fault-off' });
  }

  /** Lets the server work for `ms` simulated milliseconds, or until it crashes or the next stage is due. */
  async wait(ms: number): Promise<void> {
    const disturbance = this.#disturbance;
    if (disturbance?.disruption === 'next stage')
      await this.hub.waitFor(Promise.race([this.clock.sleep(ms), disturbance.reached.promise]));
    else await this.hub.wait(ms);
    if (!this.hub.hasServer) await this.hub.start();
  }

  /** Sends a mutation until it is accepted, as a portal does. It does not wait for the work. */
  async request(name: string, input: string): Promise<void> {
    const query = `mutation { result: ${name}(input: { ${input} }) { userErrors { code message } } }`;
    let response: string | undefined;
    for (let attempt = 1; attempt <= 25; attempt += 1) {
      response = await this.hub.request({ query, variables: {} }, 0);
      if (!this.hub.hasServer) await this.hub.start();
      const errors = responseSchema.safeParse(JSON.parse(response ?? '{}')).data?.data.result.userErrors;
      if (errors?.length === 0) return;
      await this.hub.wait(attempt * 10_000);
      if (!this.hub.hasServer) await this.hub.start();
    }
    throw new Error(`${name} was never accepted: ${response}`);
  }

  /** Runs a person's task in Proxmox, while the server continues. */
  runTask(start: (client: ProxmoxClient) => Promise<string>): Promise<void> {
    const { clock } = this;
    const context = { client: this.#client, now: () => clock.now(), sleep: (ms: number) => clock.sleep(ms) };
    return this.hub.waitFor(runTask(context, () => start(this.#client)));
  }

  /** Runs the cleanup commands that only root may run. */
  async followAdvice(): Promise<void> {
    assert(this.#store);
    const { simulator } = this;
    const access = { cluster: 'lab', control: simulator.control, state: () => simulator.state() };
    await this.hub.waitFor(followAdvice({ ...access, store: this.#store }));
  }

  #wrap(direct: Transport): Transport {
    const counted: Transport = async (request) => {
      const response = await direct(request);
      if (request.method !== 'GET') this.#countWrite(`${request.method} ${request.path}`);
      return response;
    };
    const faulty = this.injector.wrap(counted);
    return (request) => (this.#hasFaults ? faulty(request) : counted(request));
  }

  #countWrite(request: string): void {
    const disturbance = this.#disturbance;
    if (!disturbance) return;
    const { action, disruption, atWrite, reached } = disturbance;
    if (disruption === 'next stage' && disturbance.writes === 0 && !request.endsWith('/clone')) return;
    disturbance.writes += 1;
    if (disturbance.writes !== atWrite) return;
    if (disruption === 'next stage') reached.resolve();
    else {
      this.killedAt.push(`${action} (after ${request})`);
      this.hub.kill();
    }
  }
}

function buildWorld(storage: StorageKind): WorldInput {
  const cluster = buildCluster('lab', storage, [buildTemplate(original)]);
  const { users = [], tokens = [], acl = [] } = cluster;
  const lab = {
    ...cluster,
    nodes: [...cluster.nodes, { name: 'pve3' }].map((node) =>
      node.name === 'pve1' ? { ...node, bridges: ['vmbr0', labBridge] } : node,
    ),
    mappings: [{ type: 'pci' as const, id: gpu, nodes }],
    users: [...users, { id: teacher.user }],
    tokens: [...tokens, { ...teacher, privsep: false }],
    acl: [...acl, mappingRestriction, { path: '/', id: teacher.user, role: 'Administrator' }],
  };
  return { clusters: [lab] };
}
