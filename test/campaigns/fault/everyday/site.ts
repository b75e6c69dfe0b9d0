/** A server with default settings beside a simulated cluster, and an oracle that watches while time passes. */
import { z } from 'zod';
import type { Random } from '../../../../src/lib/clock.ts';
import { createSimulator, type Simulator } from '../../../../src/simulator/simulator.ts';
import type { WorldCluster, WorldInput } from '../../../../src/simulator/world/schema.ts';
import { ManualClock } from '../../../support/manual-clock.ts';
import { Installation } from '../support/installation.ts';
import { slowPolls } from '../support/slow-polls.ts';
import { configureCluster } from '../sweep/world.ts';
import type { Lookup, Oracle } from './oracle.ts';
import { adminToken, locations, nodes, originals } from './world.ts';

const sampleMs = 30_000;
/** Longer than a poll and the quiet minute. */
const quietMs = 90_000;
const hourMs = 3_600_000;

const places = originals.flatMap((original) => nodes.map((node) => ({ original, node })));
const lookupFields = places.map(
  ({ original, node }, index) =>
    `at${index}: resolveTemplate(name: "${original.name}", node: "${node}") { vmid reason }`,
);
const answerSchema = z.object({ vmid: z.int().nullable(), reason: z.string().nullable() });
const lookupsSchema = z.object({ data: z.record(z.string(), z.unknown()) });
const problemsSchema = z.array(
  z.object({
    code: z.string(),
    severity: z.string(),
    vmid: z.int().nullable(),
    vmids: z.array(z.int()),
    nodes: z.array(z.string()),
    message: z.string(),
  }),
);

interface SiteOptions {
  readonly world: WorldInput;
  readonly random: Random;
  readonly oracle: Oracle;
  readonly log: (line: string) => void;
}

export class Site {
  readonly clock = new ManualClock();
  readonly simulator: Simulator;
  readonly hub: Installation;
  readonly oracle: Oracle;
  readonly #log: SiteOptions['log'];
  #busyAt = 0;

  constructor({ world, random, oracle, log }: SiteOptions) {
    const { clock } = this;
    this.oracle = oracle;
    this.#log = log;
    this.simulator = createSimulator({ world, clock, random });
    this.hub = new Installation({
      ...slowPolls,
      proxmox: {
        handle: (request) => {
          if (request.method !== 'GET') this.#judgeWrite(request.method, request.path);
          return this.simulator.handle(request);
        },
      },
      clock,
      random,
      locations,
      environment: {},
      buildClustersFile: () => ({ clusters: [{ ...configureCluster('lab'), replication: undefined }] }),
    });
  }

  get cluster(): WorldCluster {
    const [cluster] = this.simulator.snapshot().clusters;
    if (!cluster) throw new Error('The site has no cluster');
    return cluster;
  }

  get hasRunningTask(): boolean {
    return this.simulator
      .state()
      .clusters.some(({ tasks }) => tasks.some(({ status }) => status === 'running'));
  }

  /** Sends a request as the second administrator. Throws if Proxmox refuses it. */
  async send(method: string, path: string, parameters: Record<string, string> = {}): Promise<void> {
    const headers = {
      authorization: `PVEAPIToken=${adminToken}`,
      'content-type': 'application/x-www-form-urlencoded',
    };
    const body = method === 'DELETE' ? undefined : String(new URLSearchParams(parameters));
    const response = await this.hub.waitFor(
      this.simulator.handle({ method, path: `/api2/json${path}`, headers, body }),
    );
    if (response.status !== 200)
      throw new Error(`${method} ${path} failed: ${response.reason} ${response.body}`);
  }

  /** Looks up each name on each node, and has the oracle judge the answers. */
  async lookUp(): Promise<Lookup[]> {
    const { cluster } = this;
    const response = await this.hub.request({ query: `{ ${lookupFields.join(' ')} }`, variables: {} }, 0);
    const { data } = lookupsSchema.parse(JSON.parse(response ?? ''));
    const lookups = places.map((place, index) => ({ ...place, ...answerSchema.parse(data[`at${index}`]) }));
    this.oracle.checkLookups(cluster, lookups);
    return lookups;
  }

  async waitUntil(isOver: () => boolean): Promise<void> {
    const latest = this.clock.now() + hourMs;
    while (!isOver()) {
      if (this.clock.now() > latest) throw new Error('The site has been busy for a simulated hour');
      await this.hub.wait(sampleMs);
      await this.lookUp();
    }
  }

  wait(ms: number): Promise<void> {
    const end = this.clock.now() + ms;
    return this.waitUntil(() => this.clock.now() >= end);
  }

  async waitUntilIdle(): Promise<void> {
    this.#busyAt = this.clock.now();
    await this.waitUntil(() => {
      if (this.hasRunningTask) this.#busyAt = this.clock.now();
      return this.clock.now() >= this.#busyAt + quietMs;
    });
  }

  /** Lets an hour pass, and has the oracle judge the result. The clock skips ahead while nothing happens. */
  async settle(): Promise<void> {
    await this.waitUntilIdle();
    this.clock.skip(hourMs);
    await this.waitUntilIdle();
    const query = '{ result: problems { code severity vmid vmids nodes message } }';
    const problems = await this.hub.query(query, {}, problemsSchema);
    for (const { severity, code, message } of problems)
      this.#log(`  status: ${severity} ${code}: ${message}`);
    const warnings = problems.filter(({ severity }) => severity !== 'INFO');
    this.oracle.checkSettled(this.cluster, await this.lookUp(), warnings);
  }

  #judgeWrite(method: string, target: string): void {
    const [path = ''] = target.replace('/api2/json', '').split('?');
    this.#busyAt = this.clock.now();
    this.#log(`  server: ${method} ${path}`);
    const [, vmid, action] = /\/(?:qemu|lxc)\/(\d+)(?:\/(\w+))?$/.exec(path) ?? [];
    if (action === 'clone') this.oracle.checkCopy(this.cluster, Number(vmid));
    if (method === 'DELETE' && vmid && !action) this.oracle.checkDeletion(this.cluster, Number(vmid));
  }
}
