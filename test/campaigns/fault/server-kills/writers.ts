import { z } from 'zod';
import { clusterId } from '../../../features/replication/support/small-world.ts';
import type { Client, Payload } from './client.ts';

/** Performs one sequence of writes. `name` is unique to each call. */
export type Writer = (client: Client, name: string) => Promise<void>;

const numbered = z.object({ databaseId: z.int() });

/** The writers run concurrently, each on its own resources. */
export const writers: readonly Writer[] = [
  writeToken,
  writeWebhook,
  changePolicy,
  writeClass,
  controlReplication,
];

async function writeToken(client: Client, name: string): Promise<void> {
  const resource = `token ${name}`;
  const input = { name, role: 'VIEWER', expiresAt: '2999-01-01T00:00:00Z' };
  const fields = 'apiToken { databaseId }';
  const created = await client.write({ resource, state: 'GOOD', mutation: 'createToken', input, fields });
  const id = readNumber(created, 'apiToken');
  await client.write({ resource, state: 'REVOKED', mutation: 'revokeToken', input: { id } });
}

async function writeWebhook(client: Client, name: string): Promise<void> {
  // Nothing listens on this port, and this campaign emits no MOVED events.
  const url = `http://127.0.0.1:9/${name}`;
  const resource = `webhook ${url}`;
  const input = { url, secret: 'webhook secret for this campaign', kinds: ['MOVED'] };
  const fields = 'webhook { databaseId }';
  const created = await client.write({ resource, state: 'ACTIVE', mutation: 'createWebhook', input, fields });
  const id = readNumber(created, 'webhook');
  await client.write({ resource, state: 'SILENT', mutation: 'updateWebhook', input: { id, active: false } });
  await client.write({ resource, state: 'GONE', mutation: 'deleteWebhook', input: { id } });
}

async function changePolicy(client: Client, name: string): Promise<void> {
  // A unique limit in KiB/s that is too high to slow down the simulated disks.
  const bandwidthLimit = 100_000_000 + Number(name.split('-')[1]);
  const input = { clusterId, policy: { bandwidthLimit } };
  const resource = `policy of ${clusterId}`;
  await client.write({ resource, state: String(bandwidthLimit), mutation: 'setReplicationPolicy', input });
}

async function writeClass(client: Client, name: string): Promise<void> {
  const input = { clusterId, name, sourceVmid: 9000 };
  await client.write({ resource: `class ${name}`, state: 'THERE', mutation: 'createClass', input });
}

/** Pauses and resumes replication, then requests many runs so that replication is active most of the time. */
async function controlReplication(client: Client): Promise<void> {
  const common = { resource: `replication of ${clusterId}`, input: { clusterId } };
  await client.write({ ...common, state: 'PAUSED', mutation: 'pauseReplication' });
  await client.write({ ...common, state: 'RUNNING', mutation: 'resumeReplication' });
  const request = { mutation: 'replicate', input: { clusterId }, fields: 'runs { databaseId }' };
  for (let iteration = 0; iteration < 20; iteration += 1) {
    const [{ databaseId: id }] = z.tuple([numbered]).parse((await client.mutate(request))['runs']);
    client.tracker.acknowledge(`run ${id}`, 'THERE');
  }
}

function readNumber(payload: Payload, field: string): number {
  return numbered.parse(payload[field]).databaseId;
}
