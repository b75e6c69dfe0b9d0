import { z } from 'zod';
import { clusterId } from '../../../features/replication/support/small-world.ts';
import type { Client, Payload } from './client.ts';

/** Writes something, again and again; `name` is new each time. */
export type Writer = (client: Client, name: string) => Promise<void>;

const numbered = z.object({ databaseId: z.int() });

/** A client for each: they write at the same time, each about things of its own. */
export const writers: readonly Writer[] = [
  writeToken,
  writeWebhook,
  changePolicy,
  writeClass,
  controlReplication,
];

async function writeToken(client: Client, name: string): Promise<void> {
  const thing = `token ${name}`;
  const input = { name, role: 'VIEWER', expiresAt: '2999-01-01T00:00:00Z' };
  const fields = 'apiToken { databaseId }';
  const made = await client.write({ thing, state: 'GOOD', mutation: 'createToken', input, fields });
  const id = readNumber(made, 'apiToken');
  await client.write({ thing, state: 'REVOKED', mutation: 'revokeToken', input: { id } });
}

async function writeWebhook(client: Client, name: string): Promise<void> {
  // Nobody listens there, and templates do not move here.
  const url = `http://127.0.0.1:9/${name}`;
  const thing = `webhook ${url}`;
  const input = { url, secret: 'known to nobody who listens', kinds: ['MOVED'] };
  const fields = 'webhook { databaseId }';
  const made = await client.write({ thing, state: 'ACTIVE', mutation: 'createWebhook', input, fields });
  const id = readNumber(made, 'webhook');
  await client.write({ thing, state: 'SILENT', mutation: 'updateWebhook', input: { id, active: false } });
  await client.write({ thing, state: 'GONE', mutation: 'deleteWebhook', input: { id } });
}

async function changePolicy(client: Client, name: string): Promise<void> {
  // KiB/s: more than the simulated disks can do, and another each time.
  const bandwidthLimit = 100_000_000 + Number(name.split('-')[1]);
  const input = { clusterId, policy: { bandwidthLimit } };
  const thing = `policy of ${clusterId}`;
  await client.write({ thing, state: String(bandwidthLimit), mutation: 'setReplicationPolicy', input });
}

async function writeClass(client: Client, name: string): Promise<void> {
  const input = { clusterId, name, sourceVmid: 9000 };
  await client.write({ thing: `class ${name}`, state: 'THERE', mutation: 'createClass', input });
}

/** Held for a moment, and asked for many times then: it is to get on, too. */
async function controlReplication(client: Client): Promise<void> {
  const common = { thing: `replication of ${clusterId}`, input: { clusterId } };
  await client.write({ ...common, state: 'PAUSED', mutation: 'pauseReplication' });
  await client.write({ ...common, state: 'RUNNING', mutation: 'resumeReplication' });
  const asked = { mutation: 'replicate', input: { clusterId }, fields: 'run { databaseId }' };
  for (let turn = 0; turn < 20; turn += 1) {
    const id = readNumber(await client.mutate(asked), 'run');
    client.tracker.acknowledge(`run ${id}`, 'THERE');
  }
}

function readNumber(payload: Payload, field: string): number {
  return numbered.parse(payload[field]).databaseId;
}
