/** Failover to discovered members if the configured node goes down. */
import { afterEach, expect, test } from 'vitest';
import type { TlsTrust } from '../../../src/lib/endpoint.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../../src/proxmox/client.ts';
import { getClusterStatus } from '../../../src/proxmox/endpoints/cluster.ts';
import { getVersion } from '../../../src/proxmox/endpoints/nodes.ts';
import { startSimulator, type StartedSimulator } from '../../../src/simulator/simulator.ts';
import { buildWorld, clusterId, password, user } from '../../features/replication/support/small-world.ts';
import { waitUntil } from '../../support/time-limit.ts';
import { fastClock } from '../support/raw-server.ts';

let started: StartedSimulator;
let client: ProxmoxClient;
let requestPaths: string[];

afterEach(async () => {
  client.close();
  await started.close();
});

/** Starts a cluster with one address per node. `ips` overrides the advertised addresses. */
async function open(
  ips: readonly string[],
  trust: (first: { ca: string; fingerprint: string }) => TlsTrust,
): Promise<void> {
  const world = buildWorld({ nodes: 3 });
  const hosts = ['127.0.0.11', '127.0.0.12', '127.0.0.13'];
  const nodes = hosts.map((host, index) => ({ name: `pve${index + 1}`, host, ip: ips[index] ?? host }));
  const clusters = world.clusters.map((cluster) => ({ ...cluster, nodes }));
  requestPaths = [];
  started = await startSimulator({ world: { clusters }, onRequest: ({ path }) => requestPaths.push(path) });
  const first = started.addresses.find(({ node }) => node === 'pve1');
  if (first === undefined) throw new Error('pve1 has no address');
  const { host, port } = first;
  const connection = { clusterId, host, port, user, password, tls: trust(first) };
  client = createProxmoxClient({ connection, clock: fastClock, random: () => 0.5 });
}

/** Stops the configured node after discovery and returns the name of the node that takes over. */
async function loseFirst({ fingerprints = false } = {}): Promise<string | undefined> {
  await getClusterStatus(client);
  if (fingerprints) await waitUntil(() => requestPaths.some((path) => path.endsWith('/nodes')));
  await getVersion(client);
  await started.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } });
  const { members } = await getClusterStatus(client);
  return members.find(({ local }) => local)?.name;
}

test('the Proxmox client fails over to a discovered node whose certificate is signed by the cluster CA', async () => {
  await open([], ({ ca }) => ({ mode: 'ca', ca }));
  expect(await loseFirst()).toBe('pve2');
});

test('the Proxmox client trusts fingerprints reported by a node with a pinned certificate', async () => {
  await open([], ({ fingerprint }) => ({ mode: 'fingerprint', sha256: fingerprint }));
  expect(await loseFirst({ fingerprints: true })).toBe('pve2');
});

test("node discovery is skipped if a node's advertised address differs from its configured address", async () => {
  await open(['127.0.0.21'], ({ ca }) => ({ mode: 'ca', ca }));
  await expect(loseFirst()).rejects.toMatchObject({ code: 'UNREACHABLE' });
});

test('the Proxmox client does not use a discovered node whose certificate cannot be verified', async () => {
  await open([], ({ fingerprint }) => ({ mode: 'fingerprint', sha256: fingerprint }));
  await started.simulator.control({
    do: 'fault-on',
    fault: { kind: 'refuse', path: '/nodes$', status: 403, reason: 'Permission check failed' },
  });
  await expect(loseFirst({ fingerprints: true })).rejects.toMatchObject({
    code: 'UNREACHABLE',
    serverMessage: expect.stringMatching(/127\.0\.0\.1[23]/),
  });
});
