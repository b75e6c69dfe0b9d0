/** A cluster that the legacy application has used, its database, and a server with default settings beside them. */
import { equal } from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { familySchema } from '../../../src/features/families/index.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { replicationPolicySchema } from '../../../src/features/placements/index.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { slowPolls } from '../../campaigns/fault/support/slow-polls.ts';
import {
  buildCluster,
  configureCluster,
  locations,
  token,
  type StorageKind,
} from '../../campaigns/fault/sweep/world.ts';
import { createTempFolder, runHubInProcess } from '../../cli/support.ts';
import { createLegacyDatabase } from '../../features/legacy-import/support.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { createTestDatabase } from '../../support/database.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';
import { reusePrisma } from '../../support/reused-prisma.ts';
import { createSimulatedLabels } from '../../workflows/support/simulated-labels.ts';
import { Portal } from './portal.ts';

export const nodes = ['pve1', 'pve2', 'pve3'];
export const original = { vmid: 111, name: 'ubuntu', node: 'pve1', content: 'ubuntu, first build' };
export const legacyReplica = { ...original, vmid: 201, name: 'ubuntu-replica-pve2', node: 'pve2' };
export const importedBase = { vmid: 301, name: 'python-base', node: 'pve1', content: 'python' };

/** Each disk is full, and the storage is so slow that a full clone takes `copyMs`. */
const diskBytes = 32 * 1024 ** 2;
export const copyMs = 23_000;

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

function buildWorld(kind: StorageKind, storage: string): WorldInput {
  const cluster = buildCluster('lab', kind);
  const bandwidth = Math.floor(diskBytes / (copyMs / 1000));
  const storages = cluster.storages?.map((entry) => ({ ...entry, bandwidth }));
  const guests = [original, legacyReplica, importedBase].map(({ content, ...guest }) => ({
    ...guest,
    template: true,
    config: { memory: '512' },
    disks: [{ key: 'scsi0', storage, size: diskBytes, data: diskBytes, image: content }],
  }));
  return { clusters: [{ ...cluster, nodes: [...cluster.nodes, { name: 'pve3' }], storages, guests }] };
}

/** Runs `template-hub import`, and starts a server on simulated time. It stops when the test ends. */
export async function importAndStart(kind: StorageKind): Promise<Portal> {
  const storage = kind === 'shared' ? 'nas' : 'data';
  const directory = createTempFolder();
  onTestFinished(() => directory.remove());
  const { folder } = directory;
  const clock = new ManualClock();
  const random = createRandom(1);
  const simulator = createSimulator({ world: buildWorld(kind, storage), clock, random });
  const createClient: typeof createProxmoxClient = (options) =>
    createProxmoxClient({ ...options, transport: createSimulatorTransport(simulator) });

  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters: [configureCluster('lab')] }));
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
  });
  onTestFinished(async () => {
    await drive(clock, hub.stop());
    clock.end();
  });
  const { url } = await hub.start();
  return new Portal({
    url,
    storage,
    isShared: kind === 'shared',
    clock,
    client: createClient({
      connection: { clusterId: 'lab', host, token, tls: { mode: 'insecure' } },
      clock,
      random,
    }),
    labels: createSimulatedLabels({
      control: (step) => simulator.control(step.do === 'write-data' ? { ...step, bytes: diskBytes } : step),
      state: async () => simulator.state(),
    }),
  });
}
