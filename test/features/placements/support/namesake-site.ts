/** A server with default settings, beside clusters in which people give several templates the same name. */
import { z } from 'zod';
import { createSimulator, type Simulator } from '../../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { Installation, type DatabaseFiles } from '../../../campaigns/fault/support/installation.ts';
import { slowPolls } from '../../../campaigns/fault/support/slow-polls.ts';
import {
  buildCluster,
  configureCluster,
  listDisks,
  listGuests,
  locations,
  token,
  type GuestInput,
} from '../../../campaigns/fault/sweep/world.ts';
import { ManualClock } from '../../../support/manual-clock.ts';
import { createRandom } from '../../replication/support/random.ts';

export interface SiteOptions {
  readonly type?: 'qemu' | 'lxc';
  readonly policy?: object;
  /** The trust rule of every cluster. */
  readonly trust?: object;
  /** The nodes of the cluster `lab` besides pve1 and pve2. Default: pve3. */
  readonly moreLabNodes?: readonly string[];
  /** The nodes of the cluster `edge` besides edge1. Without this, there is no such cluster and no link. */
  readonly moreEdgeNodes?: readonly string[];
  /** The link's `templates` setting. By default, it selects all. */
  readonly linkTemplates?: object;
  /** Whether containers have a network device. Without its MAC address, a rebuild looks like the same guest. */
  readonly hasNetwork?: boolean;
  /** Whether `lab` has only pve1. */
  readonly isStandalone?: boolean;
  /** Whether the server polls its database as often as by default, which makes a test slower. */
  readonly hasDefaultPolls?: boolean;
  /** Continues where a release has stopped. `now` is in epoch milliseconds. */
  readonly recorded?: { world: WorldInput; now: number; files: DatabaseFiles };
  /** Changes the clusters while no server is running. */
  readonly beforeStart?: (simulator: Simulator, clock: ManualClock) => Promise<void>;
}

const problemFields = 'code severity vmid nodes summary message commands remedies { steps { command } }';

const problemSchema = z.looseObject({
  code: z.string(),
  summary: z.string(),
  message: z.string(),
  remedies: z.array(z.object({ steps: z.array(z.object({ command: z.string() })) })),
});

export type NamesakeSite = Awaited<ReturnType<typeof openNamesakeSite>>;

function buildWorld({ moreLabNodes = ['pve3'], moreEdgeNodes, isStandalone }: SiteOptions): WorldInput {
  const build = (id: 'lab' | 'edge', moreNodes: readonly string[]) => {
    const cluster = buildCluster(id, 'shared');
    const nodes = [...cluster.nodes, ...moreNodes.map((name) => ({ name }))];
    if (isStandalone) return { ...cluster, name: null, nodes: nodes.slice(0, 1), guests: [] };
    const gpu = { type: 'pci' as const, id: 'gpu', nodes: nodes.map(({ name }) => name) };
    return { ...cluster, nodes, mappings: [gpu] };
  };
  return { clusters: [build('lab', moreLabNodes), ...(moreEdgeNodes ? [build('edge', moreEdgeNodes)] : [])] };
}

/** Starts a server, which talks to pve1. The caller must close `hub`. */
export async function openNamesakeSite(options: SiteOptions = {}) {
  const { type = 'qemu', moreEdgeNodes, recorded } = options;
  const clock = new ManualClock(recorded?.now);
  const random = createRandom(recorded ? 2 : 1);
  const world = recorded?.world ?? buildWorld(options);
  const simulator = createSimulator({ world, clock, random });
  await options.beforeStart?.(simulator, clock);
  const link = { from: 'lab', to: 'edge', token, templates: { include: { names: ['*'] } } };
  Object.assign(link, options.linkTemplates && { templates: options.linkTemplates });
  const hub = new Installation({
    ...(!options.hasDefaultPolls && slowPolls),
    proxmox: simulator,
    clock,
    random,
    locations,
    environment: {},
    files: recorded?.files,
    buildClustersFile: () => ({
      clusters: world.clusters.map(({ id }) => ({
        ...configureCluster(id),
        replication: options.policy,
        trust: options.trust,
      })),
      links: moreEdgeNodes ? [link] : [],
    }),
  });
  await hub.start();
  await hub.wait(1000);

  const list = () =>
    listGuests(simulator.state()).map((guest) => {
      const { vmid, node, name, clusterId } = guest;
      return { vmid, node, name, clusterId, image: listDisks(simulator.state(), guest)[0]?.volume?.image };
    });
  const readImage = (vmid: number | null, clusterId = 'lab') =>
    list().find((guest) => guest.vmid === vmid && guest.clusterId === clusterId)?.image;
  return {
    hub,
    simulator,
    clock,
    link,
    readImage,
    listGuests: list,
    /** Builds a template, by default `web` on the local storage of pve1. */
    make: (
      vmid: number,
      image: string,
      more: Partial<GuestInput> & { storage?: string; cluster?: string } = {},
    ) => {
      const { storage = 'data', cluster, ...overrides } = more;
      const ctime = Math.floor(clock.now() / 1000);
      const uuid = `${String(vmid).padStart(8, '0')}-0000-4000-9000-${String(ctime).padStart(12, '0')}`;
      const net0 = `name=eth0,bridge=vmbr0,hwaddr=BC:24${ctime.toString(16).toUpperCase().replaceAll(/../g, ':$&')}`;
      const config: Record<string, string> =
        type === 'lxc'
          ? { unprivileged: '1', ...(options.hasNetwork && { net0 }) }
          : { smbios1: `uuid=${uuid}`, meta: `ctime=${ctime}` };
      const disks = [{ key: type === 'lxc' ? 'rootfs' : 'scsi0', storage, size: '64M', image }];
      const guest = { vmid, type, name: 'web', node: 'pve1', template: true, config, disks, ...overrides };
      return simulator.control({ do: 'add-guest', cluster, guest });
    },
    delete: (vmid: number) => simulator.control({ do: 'remove-guest', vmid, task: true }),
    setPool: (id: string, guests: number[]) => simulator.control({ do: 'set-pool', pool: { id, guests } }),
    /** Creates a user who has a role on a path. */
    grant: async (id: string, path: string, role: string) => {
      await simulator.control({ do: 'set-user', user: { id } });
      await simulator.control({ do: 'set-acl', acl: { path, id, role } });
    },
    turnOff: (node: string) => simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node } }),
    turnOn: () => simulator.control({ do: 'fault-off', kind: 'node-off' }),
    /** Lets the server react, and then lets some hours pass. */
    settle: async (hours = 0) => {
      await hub.wait(200_000);
      if (hours === 0) return;
      clock.skip(hours * 3_600_000);
      await hub.wait(120_000);
    },
    /** Returns the image that a lookup by name gives on each node of a cluster, or null where it fails. */
    lookUp: async (name = 'web', clusterId = 'lab') => {
      const images = [];
      for (const node of world.clusters.find(({ id }) => id === clusterId)?.nodes ?? []) {
        const query = `{ result: resolveTemplate(name: "${name}", node: "${node.name}", clusterId: "${clusterId}") { vmid } }`;
        const { vmid } = await hub.query(query, {}, z.object({ vmid: z.int().nullable() }));
        images.push(vmid && readImage(vmid, clusterId));
      }
      return images;
    },
    findProblem: async (code: string) => {
      const problems = await hub.query(
        `{ result: problems { ${problemFields} } }`,
        {},
        problemSchema.array(),
      );
      return problems.find((problem) => problem.code === code);
    },
    /** Lists the codes of the problems that are more than a note. */
    listWarnings: async () => {
      const shape = z.array(z.object({ code: z.string(), severity: z.string() }));
      const problems = await hub.query('{ result: problems { code severity } }', {}, shape);
      return problems.filter(({ severity }) => severity !== 'INFO').map(({ code }) => code);
    },
  };
}
