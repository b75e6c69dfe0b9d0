import { z } from 'zod';
import type { ControlStepInput } from '../../src/simulator/control/schema.ts';
import type { FaultInput } from '../../src/simulator/faults.ts';
import { createSimulator, type Simulator } from '../../src/simulator/simulator.ts';
import { findWorld, readWorld, type World } from '../../src/simulator/world/schema.ts';
import { drive, ManualClock } from '../support/manual-clock.ts';
import { readReply, type Reply, seededRandom } from './support.ts';

export type Site = 'north' | 'south';

/** The API tokens defined in the world. The `login` caller uses the root@pam password instead. */
const tokens = {
  root: 'root@pam!full=00000000-0000-4000-8000-0000000000c1',
  hub: 'hub@pve!hub=00000000-0000-4000-8000-0000000000a1',
  link: 'link@pve!north=00000000-0000-4000-8000-0000000000b2',
} as const;
export type Caller = keyof typeof tokens | 'login';

export interface Call {
  readonly site?: Site;
  readonly as?: Caller;
  readonly body?: Readonly<Record<string, string>>;
}

const fingerprint = Array.from({ length: 32 }, () => 'AB').join(':');

/** Simulates the `two-sites` world on a manual clock, for migrations from north to south. */
export class Sites {
  readonly clock = new ManualClock();
  readonly simulator: Simulator;

  private constructor(world: World) {
    this.simulator = createSimulator({ world, clock: this.clock, random: seededRandom() });
  }

  /** Opens the world. Without a Proxmox VE `version` for both clusters, they have those of the recorded migrations. */
  static async open(version?: string): Promise<Sites> {
    const world = await readWorld(findWorld('two-sites'));
    const clusters = world.clusters.map((cluster) => ({
      ...cluster,
      version: version ?? (cluster.id === 'north' ? '8.4.21' : '9.2.11'),
      nodes: cluster.nodes.map((node) => ({ ...node, fingerprint })),
    }));
    return new Sites({ clusters });
  }

  async call(method: string, path: string, { site = 'north', as = 'root', body }: Call = {}): Promise<Reply> {
    const headers = as === 'login' ? await this.#login(site) : { authorization: `PVEAPIToken=${tokens[as]}` };
    return this.#send({ cluster: site, method, path, headers, body });
  }

  /** Starts a task, waits for it and returns its exit status and log. */
  async run(
    method: string,
    path: string,
    call: Call = {},
  ): Promise<{ exit: string | undefined; log: string[] }> {
    const { data, reason } = await this.call(method, path, call);
    return this.finish(z.string({ error: reason }).parse(data), call.site);
  }

  async finish(upid: string, site: Site = 'north'): Promise<{ exit: string | undefined; log: string[] }> {
    await this.simulator.control({ do: 'wait-task', cluster: site, upid });
    const path = `/nodes/${upid.split(':')[1]}/tasks/${upid}/log?limit=0`;
    const { data } = await this.call('GET', path, { site });
    const log = z.array(z.object({ t: z.string() })).parse(data);
    return {
      exit: this.tasks(site).find((task) => task.upid === upid)?.exitStatus,
      log: log.map(({ t }) => t),
    };
  }

  /** Creates a full clone in the north cluster to use as a migration source. */
  async clone(vmid: number, newid: number, node = 'north1', type = 'qemu'): Promise<void> {
    const path = `/nodes/${node}/${type}/${vmid}/clone`;
    const { exit } = await this.run('POST', path, { body: { newid: String(newid), full: '1' } });
    if (exit !== 'OK') throw new Error(`Clone failed with exit status ${exit}`);
  }

  /** Builds the `remote_migrate` parameters for the south cluster. */
  parameters(
    changes: Readonly<Record<string, string>> = {},
    endpoint: readonly string[] = [],
  ): Record<string, string> {
    const parts = ['host=10.50.0.11', `apitoken=PVEAPIToken=${tokens.link}`, `fingerprint=${fingerprint}`];
    const keys = new Set(endpoint.map((part) => part.split('=')[0]));
    const retained = parts.filter((part) => !keys.has(part.split('=')[0]));
    return {
      'target-endpoint': [...retained, ...endpoint].filter((part) => !part.endsWith('=')).join(','),
      'target-storage': 'vault',
      'target-bridge': 'lan',
      delete: '1',
      ...changes,
    };
  }

  control(step: ControlStepInput) {
    return this.simulator.control(step);
  }

  fault(fault: FaultInput, cluster: Site = 'north') {
    return this.simulator.control({ do: 'fault-on', cluster, fault });
  }

  guest(site: Site, vmid: number) {
    return this.#state(site)?.guests.find((guest) => guest.vmid === vmid);
  }

  /** Lists the IDs of the volumes that a VMID owns. */
  volumes(site: Site, vmid: number): string[] {
    const volumes = this.#state(site)?.volumes ?? [];
    return volumes.filter((volume) => volume.vmid === vmid).map(({ volid }) => volid);
  }

  tasks(site: Site) {
    return this.#state(site)?.tasks ?? [];
  }

  counts(site: Site) {
    return this.#state(site)?.counts;
  }

  #state(site: Site) {
    return this.simulator.state().clusters.find(({ id }) => id === site);
  }

  async #login(site: Site): Promise<Record<string, string>> {
    const body = { username: 'root@pam', password: 'two-sites' };
    const { data } = await this.#send({
      cluster: site,
      method: 'POST',
      path: '/access/ticket',
      headers: {},
      body,
    });
    const session = z.object({ ticket: z.string(), CSRFPreventionToken: z.string() }).parse(data);
    return {
      cookie: `PVEAuthCookie=${encodeURIComponent(session.ticket)}`,
      csrfpreventiontoken: session.CSRFPreventionToken,
    };
  }

  async #send({ path, body, ...request }: Sending): Promise<Reply> {
    const text = body && new URLSearchParams(body).toString();
    const response = this.simulator.handle({ ...request, path: `/api2/json${path}`, body: text });
    return readReply(await drive(this.clock, response));
  }
}

interface Sending extends Pick<Call, 'body'> {
  readonly cluster: Site;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
}
