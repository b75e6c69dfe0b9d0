/** A cluster that the legacy application has used, its database, and a server with default settings beside them. */
import { equal } from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { formatToken } from '../../../src/domain/account.ts';
import { familySchema } from '../../../src/features/families/index.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { replicationPolicySchema } from '../../../src/features/placements/index.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import type { GuestKind } from '../../../src/proxmox/guests/address.ts';
import { roles } from '../../../src/proxmox/privileges.ts';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { slowPolls } from '../../campaigns/fault/support/slow-polls.ts';
import {
  buildCluster,
  configureCluster,
  locations,
  storages,
  token,
  type StorageKind,
} from '../../campaigns/fault/sweep/world.ts';
import { createTempFolder, runHubInProcess } from '../../cli/support.ts';
import { createLegacyDatabase } from '../../features/legacy-import/support.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { createTestDatabase } from '../../support/database.ts';
import { asOwnUser } from '../../support/local-user.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';
import { reusePrisma } from '../../support/reused-prisma.ts';
import { createSimulatedLabels } from '../../workflows/support/simulated-labels.ts';
import { Cluster, newNode } from './cluster.ts';
import { Portal } from './portal.ts';

export const nodes = ['pve1', 'pve2', 'pve3'];
export const original = { vmid: 111, name: 'ubuntu', node: 'pve1', content: 'ubuntu, first build' };
export const legacyReplica = { ...original, vmid: 201, name: 'ubuntu-replica-pve2', node: 'pve2' };
export const importedBase = { vmid: 301, name: 'python-base', node: 'pve1', content: 'python' };

/** Each disk is full, and the storage is so slow that a full clone takes `copyMs`. */
const diskBytes = 32 * 1024 ** 2;
const copyMs = 23_000;
/** The time within which every node must have a new template: two minutes, and a clone and a migration for each. */
export const promisedMs = 2 * 60_000 + (nodes.length - 1) * 2 * copyMs;
/** A second local storage. */
export const spareStorage = 'spare';

/** The server has only the role that `template-hub init` prints. The portal's token is an administrator's. */
const server = { user: 'template-hub@pve', id: 'hub', secret: '00000000-0000-4000-8000-000000000002' };

interface SiteOptions {
  readonly guestKind?: GuestKind;
  /** The storage of the templates. On a cluster with shared storage, it defaults to `nas`, and `data` is local. */
  readonly storage?: string;
}

const host = locations[0].ip;
/** The cluster's former address. Its rows come first, and their VMIDs now belong to other guests. */
const formerHost = '127.0.9.1';

const legacyRows = `
  CREATE TABLE classes (id INTEGER PRIMARY KEY, name, teacher_id, template_id);
  CREATE TABLE templates (
    id INTEGER PRIMARY KEY, name, proxmox_vmid, cluster_ip, node,
    is_replica, source_vmid, source_node, is_class_template, class_id
  );
  INSERT INTO classes VALUES (1, 'Python', NULL, 5);
  INSERT INTO templates VALUES
    (1, 'ubuntu',              111, '${formerHost}', 'pve1', 0, NULL, NULL,   0, NULL),
    (2, 'ubuntu-replica-pve3', 301, '${formerHost}', 'pve3', 1, 111,  'pve1', 0, NULL),
    (3, 'ubuntu',              111, '${host}',       'pve1', 0, NULL, NULL,   0, NULL),
    (4, 'ubuntu-replica-pve2', 201, '${host}',       'pve2', 1, 111,  'pve1', 0, NULL),
    (5, 'python-base',         301, '${host}',       'pve1', 1, 111,  'pve1', 1, 1);
`;

function formatNetwork(kind: GuestKind, index: number): string {
  const address = `BC:24:11:00:00:0${index}`;
  return `${kind === 'lxc' ? 'name=eth0,hwaddr' : 'virtio'}=${address},bridge=vmbr0,tag=10`;
}

function buildWorld(kind: StorageKind, { guestKind, storage }: Required<SiteOptions>): WorldInput {
  const { users = [], tokens = [], acl = [], ...cluster } = buildCluster('lab', kind);
  const bandwidth = Math.floor(diskBytes / (copyMs / 1000));
  const spare = { id: spareStorage, ...storages[kind === 'shared' ? 'lvmthin' : kind] };
  const key = guestKind === 'lxc' ? 'rootfs' : 'scsi0';
  const guests = [original, legacyReplica, importedBase].map(({ content, ...guest }, index) => ({
    ...guest,
    type: guestKind,
    template: true,
    config: { memory: '512', net0: formatNetwork(guestKind, index) },
    disks: [{ key, storage, size: diskBytes, data: diskBytes, image: content }],
  }));
  const lab = {
    ...cluster,
    nodes: [...cluster.nodes, { name: 'pve3' }, { name: newNode }],
    storages: [...(cluster.storages ?? []), spare].map((entry) => ({ ...entry, bandwidth })),
    guests,
    users: [...users, { id: server.user }],
    tokens: [...tokens, { ...server, privsep: false }],
    roles: [{ id: 'TemplateHub', privileges: roles.TemplateHub }],
    acl: [...acl, { path: '/', id: server.user, role: 'TemplateHub' }],
  };
  return { clusters: [lab] };
}

/** Runs `template-hub import`, and starts a server on simulated time. It stops when the test ends. */
export async function startSite(
  kind: StorageKind,
  { guestKind = 'qemu', storage = kind === 'shared' ? 'nas' : 'data' }: SiteOptions = {},
) {
  const directory = createTempFolder();
  onTestFinished(() => directory.remove());
  const { folder } = directory;
  const clock = new ManualClock();
  const random = createRandom(1);
  const simulator = createSimulator({ world: buildWorld(kind, { guestKind, storage }), clock, random });
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host, token, tls: { mode: 'insecure' } },
    transport: createSimulatorTransport(simulator),
    clock,
    random,
  });
  const cluster = new Cluster(simulator, client, clock);
  const createClient: typeof createProxmoxClient = (options) =>
    createProxmoxClient({ ...options, transport: createSimulatorTransport(cluster) });

  const clusters = [{ ...configureCluster('lab'), token: formatToken(server) }];
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters }));
  const environment = {
    DATABASE_URL: await createTestDatabase(join(folder, 'hub.db')),
    DASHBOARD: 'false',
    PORT: '0',
  };
  const file = createLegacyDatabase(join(folder, 'lab_portal.db'), legacyRows);
  const imported = await runHubInProcess(['import', file], { folder, environment, clock });
  equal(imported.code, 0, imported.stderr);

  const schemas = { replication: replicationPolicySchema, family: familySchema, linkRules: linkRulesSchema };
  const hub = await createTemplateHub({
    ...slowPolls,
    config: loadConfig({ environment, folder, ...schemas }),
    logger: createSilentLogger(),
    folder,
    clock,
    random,
    createClient,
    createPrisma: reusePrisma,
    identifyLocalUser: asOwnUser,
  });
  onTestFinished(async () => {
    await drive(clock, hub.stop());
    clock.end();
  });
  const { url } = await hub.start();
  const portal = new Portal({
    url,
    storage,
    kind: guestKind,
    isShared: storage === 'nas',
    clock,
    client,
    cluster,
    labels: createSimulatedLabels({
      control: (step) => simulator.control(step.do === 'write-data' ? { ...step, bytes: diskBytes } : step),
      state: async () => simulator.state(),
    }),
  });
  return { portal, url, prisma: hub.store.prisma };
}

/** Like `startSite`, for a test that sees only what a portal can. */
export async function importAndStart(kind: StorageKind, options?: SiteOptions): Promise<Portal> {
  return (await startSite(kind, options)).portal;
}
