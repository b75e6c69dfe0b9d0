import { z } from 'zod';
import { onNode } from '../../../domain/host-commands.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { buildPath } from '../../../proxmox/http/call.ts';
import { reportOn, type CheckResult } from '../results.ts';

const { pass, warn, fail } = reportOn('time');

/** The largest clock skew at which a login is still accepted by the cluster's other nodes. */
const maxSkewSeconds = 60;
/** A node is assumed to be simulated if its clock runs this many times faster than real time. */
const simulatedClockSpeed = 1.9;

/**
 * Compares each node's clock with the local clock. An undefined entry means that the node's time could not be
 * read.
 */
export function checkClocks(times: ReadonlyMap<string, NodeTime | undefined>): CheckResult[] {
  const checks = [...times].flatMap(([node, time]) => checkClock(node, time));
  return checks.length > 0 ? checks : [pass('all clocks are in sync')];
}

function checkClock(node: string, time: NodeTime | undefined): CheckResult[] {
  if (time === undefined) return [warn('CHECK_FAILED', `cannot read the clock of node ${node}`)];
  const { ahead, speed = 1 } = time;
  const seconds = Math.abs(Math.round(ahead));
  if (seconds <= toleratedSkewSeconds) return [];
  if (speed >= simulatedClockSpeed) {
    const message = `the clock of ${node} runs at ${Math.round(speed)} times normal speed, which indicates a simulator`;
    return [pass(message)];
  }
  const direction = ahead > 0 ? 'ahead of' : 'behind';
  const message = `${node} is ${seconds} s ${direction} this host; if this host's clock is right, synchronize the node's`;
  const commands = [onNode(node, 'systemctl restart chrony')];
  return [(seconds > maxSkewSeconds ? fail : warn)('CLOCK_SKEW', message, commands)];
}

/** The offset of a node's clock from the local clock, in seconds. */
export interface NodeTime {
  readonly ahead: number;
  /** Speed of the node's clock relative to the local clock. Measured only if the offset is too large. */
  readonly speed?: number;
}

/** The clock skew that is ignored, to allow for request latency and the API's one-second resolution. */
const toleratedSkewSeconds = 5;
/** Delay between the two samples that measure the clock rate. */
const sampleIntervalMs = 2_000;

const nodeTimeSchema = z.object({ time: z.coerce.number() });

/** Reads the clock of each node. A node maps to undefined if its clock cannot be read. */
export async function readNodeTimes(
  client: ProxmoxClient,
  nodes: readonly string[],
): Promise<Map<string, NodeTime | undefined>> {
  const times = nodes.map(async (node) => [node, await readNodeTime(client, node)] as const);
  return new Map(await Promise.all(times));
}

async function readNodeTime(client: ProxmoxClient, node: string): Promise<NodeTime | undefined> {
  const first = await sampleClocks(client, node);
  if (first === undefined) return undefined;
  const ahead = first.remote - first.local;
  if (Math.abs(ahead) <= toleratedSkewSeconds) return { ahead };
  await client.clock.sleep(sampleIntervalMs);
  const second = await sampleClocks(client, node);
  if (second === undefined) return { ahead };
  return { ahead, speed: (second.remote - first.remote) / (second.local - first.local) };
}

/**
 * Reads the node's clock and the local clock, in seconds. The local time is the midpoint of the round trip.
 */
async function sampleClocks(
  client: ProxmoxClient,
  node: string,
): Promise<{ local: number; remote: number } | undefined> {
  const before = client.clock.now();
  const path = `${buildPath('nodes', node)}/time`;
  const response = await ignoreProxmoxError(client.call({ method: 'GET', path, schema: nodeTimeSchema }));
  const local = (before + client.clock.now()) / 2000;
  return response && { local, remote: response.time };
}
