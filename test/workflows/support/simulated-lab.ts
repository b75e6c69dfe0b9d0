/** A lab on simulated time. */
import { formatToken } from '../../../src/domain/account.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../../src/proxmox/client.ts';
import { roles } from '../../../src/proxmox/privileges.ts';
import { createSimulatedImage } from '../../../src/simulator/images.ts';
import { createSimulator, type Simulator, type SimulatorOptions } from '../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import { Installation } from '../../campaigns/fault/support/installation.ts';
import { confirmCommand, withServer } from '../../campaigns/fault/support/printed-commands.ts';
import { slowPolls } from '../../campaigns/fault/support/slow-polls.ts';
import {
  buildCluster,
  configureCluster,
  listGuests,
  locations,
  storages,
  token,
  type StorageKind,
} from '../../campaigns/fault/sweep/world.ts';
import { createMirror, type Mirror } from '../../features/builds/support/mirror.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';
import { stockVersion } from '../../support/stock-storages.ts';
import { Commits } from './commits.ts';
import type { Lab, LabSettings } from './lab.ts';
import { MessageWatch } from './message-watch.ts';
import { createSimulatedLabels } from './simulated-labels.ts';
import { createSimulation } from './simulation.ts';

const minuteMs = 60_000;
const secondStorage = 'spare';
const archive = {
  storage: 'local',
  name: 'vztmpl/empty.tar.gz',
  content: 'vztmpl',
  format: 'tgz',
  size: 200,
};

/** The server has the role that `template-hub init` prints, and not the administrator's. */
const server = { user: 'template-hub@pve', id: 'hub', secret: '00000000-0000-4000-8000-000000000002' };

/** What only a test that never runs on a real cluster can ask for. */
export interface SimulatedLabSettings extends LabSettings, Pick<SimulatorOptions, 'onRequest'> {
  /** The type of the lab's storage. It takes precedence over `hasZfs`. */
  readonly storage?: StorageKind;
  /** The type of the second storage, if the workflow asks for one. Defaults to that of the first. */
  readonly secondKind?: StorageKind;
  /** The Proxmox VE version of all nodes. Defaults to that of a new installation. */
  readonly version?: string;
}

export interface SimulatedLab extends Lab {
  readonly simulator: Simulator;
  close(): Promise<void>;
}

function buildWorld(
  moreNodes: readonly string[],
  storage: StorageKind,
  {
    hasCloudImage,
    hasLink,
    hasSecondStorage,
    secondKind = storage,
    version = stockVersion,
  }: SimulatedLabSettings,
): WorldInput {
  const { nodes, users = [], tokens = [], acl = [], ...cluster } = buildCluster('lab', storage);
  const privileges = [...roles.TemplateHub, ...(hasCloudImage ? roles.TemplateHubBuilds : [])];
  const staging = hasCloudImage
    ? [{ path: '/storage/local', id: server.user, role: 'PVEDatastoreAdmin' }]
    : [];
  const lab = {
    ...cluster,
    version,
    storages: [
      ...(cluster.storages ?? []),
      ...(hasSecondStorage ? [{ id: secondStorage, ...storages[secondKind] }] : []),
    ],
    nodes: [...nodes, ...moreNodes.map((name) => ({ name }))],
    volumes: ['pve1', 'pve2', ...moreNodes].map((node) => ({ ...archive, node })),
    users: [...users, { id: server.user }],
    tokens: [...tokens, { ...server, privsep: false }],
    roles: [{ id: 'TemplateHub', privileges }],
    acl: [...acl, { path: '/', id: server.user, role: 'TemplateHub' }, ...staging],
  };
  const edge = buildCluster('edge', storage);
  return {
    clusters: hasLink ? [lab, { ...edge, version, nodes: [...edge.nodes, { name: 'edge2' }] }] : [lab],
  };
}

/** Publishes a cloud image, and returns the family that builds it. */
async function publishCloudImage(mirror: Mirror, now: number): Promise<object> {
  const image = 'debian-13';
  const date = new Date(now - 10 * 24 * 60 * minuteMs);
  await mirror.publish(image, { image: createSimulatedImage({ name: 'cloud' }), date });
  return { name: 'cloud', source: { image, cluster: 'lab', node: 'pve1', mirror: mirror.url } };
}

/** Starts a server beside a simulated cluster. The caller must close the lab. */
export async function openSimulatedLab({
  policy,
  families = [],
  hasTwoNodes = false,
  hasCloudImage = false,
  hasLink = false,
  hasSecondStorage = false,
  hasZfs = false,
  storage = hasZfs ? 'zfs' : 'lvmthin',
  secondKind,
  version,
  onRequest,
}: SimulatedLabSettings): Promise<SimulatedLab> {
  const clock = new ManualClock();
  const random = createRandom(1);
  const mirror = hasCloudImage ? await createMirror() : undefined;
  const images = mirror ? [await publishCloudImage(mirror, clock.now())] : [];
  const moreNodes = hasTwoNodes ? [] : ['pve3'];
  const simulator = createSimulator({
    world: buildWorld(moreNodes, storage, { hasCloudImage, hasLink, hasSecondStorage, secondKind, version }),
    onRequest,
    clock,
    random,
    download: mirror?.fetch,
  });
  const commits = new Commits();
  const messages = new MessageWatch();
  const installation: Installation = new Installation({
    ...slowPolls,
    proxmox: simulator,
    clock,
    random,
    locations,
    environment: {},
    wrapStore: (store) =>
      commits.wrapStore(messages.wrapStore(store, (source, shape) => installation.peek(source, shape))),
    download: mirror?.download,
    buildClustersFile: () => ({
      clusters: [
        { ...configureCluster('lab'), token: formatToken(server), replication: policy },
        ...(hasLink ? [{ ...configureCluster('edge'), replication: policy }] : []),
      ],
      links: hasLink ? [{ from: 'lab', to: 'edge', token, templates: { include: { names: ['*'] } } }] : [],
      families: [...families, ...images],
    }),
  });
  await installation.start();
  await installation.wait(hasCloudImage ? 5 * minuteMs : 1000);
  const otherVmids = new Set(listGuests(simulator.state()).map(({ vmid }) => vmid));
  const isOwnGuest: Lab['isOwnGuest'] = ({ vmid }) => !otherVmids.has(vmid);
  const site = { simulator, installation, clock, token, storage: storage === 'shared' ? 'nas' : 'data' };
  return {
    ...accessSimulator(site),
    simulator,
    linkTarget: hasLink
      ? { ...accessSimulator(site, 'edge'), id: 'edge', nodes: ['edge1', 'edge2'], isOwnGuest }
      : undefined,
    nodes: ['pve1', 'pve2', ...moreNodes],
    database: {
      watchCommits: (look) =>
        commits.watch(async () => {
          if (installation.hasServer) await look((source, shape) => installation.peek(source, shape));
        }),
      listAlerts: () => installation.waitFor(commits.listAlerts()),
      listMessageDefects: () => messages.defects,
    },
    secondStorage: hasSecondStorage ? secondStorage : undefined,
    firstVmid: 9000,
    containerArchive: `${archive.storage}:${archive.name}`,
    isOwnGuest,
    isOwnProblem: () => true,
    close: () => installation.close(),
  };
}

interface SimulatedSite {
  readonly simulator: Simulator;
  readonly installation: Installation;
  readonly clock: ManualClock;
  /** An administrator's API token. */
  readonly token: string;
  /** A storage that each node has. */
  readonly storage: string;
}

type Access = Omit<Lab, 'nodes' | 'firstVmid' | 'isOwnGuest' | 'isOwnProblem'>;

/** Connects a lab to a cluster of a simulator. The server works whenever the lab waits. */
export function accessSimulator(
  { simulator, installation, clock, storage, token: secret }: SimulatedSite,
  cluster = 'lab',
): Access {
  const client = createProxmoxClient({
    connection: { clusterId: cluster, host: 'lab.test', token: secret, tls: { mode: 'insecure' } },
    transport: createSimulatorTransport(simulator, { cluster }),
    clock,
    random: createRandom(1),
  });
  let isRunning = true;
  const waitFor = <Result>(promise: Promise<Result>) =>
    isRunning ? installation.waitFor(promise) : drive(clock, promise);
  const call: ProxmoxClient['call'] = (request) => waitFor(client.call(request));
  return {
    ...createSimulatedLabels({
      control: (step) => simulator.control(step),
      state: async () => simulator.state(),
    }),
    client: { ...client, call },
    simulation: createSimulation(simulator, storage),
    storage,
    bridge: 'vmbr0',
    namePrefix: '',
    poolPrefix: '',
    slackMs: 0,
    query: (source, shape) => installation.query(source, {}, shape),
    get: (path, shape) => installation.get(path, shape),
    runCommand: (command) => withServer(installation, (url) => confirmCommand(command, url)),
    stopServer: async () => {
      await installation.stop();
      isRunning = false;
    },
    killServer: async () => {
      installation.kill();
      isRunning = false;
    },
    startServer: async () => {
      await installation.start();
      isRunning = true;
    },
    isServerRunning: () => isRunning,
    now: () => clock.now(),
    sleep: (ms) => waitFor(clock.sleep(ms)),
    skip: async (ms) => {
      clock.skip(ms);
      await installation.wait(minuteMs);
    },
    reboot: async (node) => {
      await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node } });
      await installation.wait(2 * minuteMs);
      await simulator.control({ do: 'fault-off', kind: 'node-off' });
    },
  };
}
