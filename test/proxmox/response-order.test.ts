import { expect, test } from 'vitest';
import type { ProxmoxClient } from '../../src/proxmox/client.ts';
import { getPermissions } from '../../src/proxmox/endpoints/access.ts';
import { listClusterResources } from '../../src/proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus } from '../../src/proxmox/endpoints/cluster.ts';
import { getGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import { listStorageDefinitions } from '../../src/proxmox/endpoints/storages.ts';
import { simulateCluster } from '../inventory/support/simulated-cluster.ts';

test.each<[string, (client: ProxmoxClient) => Promise<unknown>]>([
  ['permissions', getPermissions],
  ['resources', listClusterResources],
  ['members', getClusterStatus],
  ['storages', listStorageDefinitions],
  ['guest options', (client) => getGuestConfig(client, { kind: 'qemu', node: 'pve1', vmid: 100 })],
])(
  'the Proxmox client returns the same %s regardless of their order in the response',
  async (_name, read) => {
    const cluster = simulateCluster();
    const client = cluster.connect();
    const results = await cluster.run(Promise.all(Array.from({ length: 8 }, () => read(client))));
    expect(new Set(results.map((result) => JSON.stringify(result))).size).toBe(1);
  },
);
