import { z } from 'zod';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { buildPath } from '../../../proxmox/http/call.ts';
import { orUndefined } from '../client.ts';
import type { DoctorCheck } from '../types.ts';

/** More than this makes logins fail on other nodes of the cluster. Seconds. */
const maxSkewSeconds = 60;
/** No broken clock runs so fast: time is sped up there. */
const simulatedClockSpeed = 1.9;

/** Nodes' clocks against ours; undefined = the node did not tell. */
export function checkClocks(times: ReadonlyMap<string, NodeTime | undefined>): DoctorCheck[] {
  const checks = [...times].flatMap(([node, time]) => checkClock(node, time));
  return checks.length > 0 ? checks : [{ level: 'ok', subject: 'time', message: 'all clocks agree' }];
}

function checkClock(node: string, time: NodeTime | undefined): DoctorCheck[] {
  if (time === undefined)
    return [{ level: 'warn', subject: 'time', message: `${node} does not tell its time` }];
  const { ahead, speed = 1 } = time;
  const seconds = Math.abs(Math.round(ahead));
  if (seconds <= toleratedSkewSeconds) return [];
  if (speed >= simulatedClockSpeed) {
    const message = `time passes ${Math.round(speed)} times as fast on ${node} as here, as in a simulator`;
    return [{ level: 'ok', subject: 'time', message }];
  }
  const direction = ahead > 0 ? 'ahead of' : 'behind';
  const message = `${node} is ${seconds} s ${direction} this machine`;
  const commands = ['systemctl restart chrony   # on the machine that is wrong'];
  return [{ level: seconds > maxSkewSeconds ? 'fail' : 'warn', subject: 'time', message, commands }];
}

/** How far a node's clock is ahead of ours, seconds, and how many seconds pass there in one of ours. */
export interface NodeTime {
  readonly ahead: number;
  /** Asked for only where the clocks differ. */
  readonly speed?: number;
}

/** So much is no difference: answers take their time, and are in whole seconds. */
const toleratedSkewSeconds = 5;
/** Between two looks, so that a clock that runs faster than ours is known by it. */
const sampleIntervalMs = 2_000;

const nodeTimeSchema = z.object({ time: z.coerce.number() });

/** Every node's time; undefined where a node does not tell it. */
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
  const ahead = first.there - first.here;
  if (Math.abs(ahead) <= toleratedSkewSeconds) return { ahead };
  await client.clock.sleep(sampleIntervalMs);
  const second = await sampleClocks(client, node);
  if (second === undefined) return { ahead };
  return { ahead, speed: (second.there - first.there) / (second.here - first.here) };
}

/** Both clocks at one moment, seconds; half of the way there and back is taken off. */
async function sampleClocks(
  client: ProxmoxClient,
  node: string,
): Promise<{ here: number; there: number } | undefined> {
  const before = client.clock.now();
  const path = `${buildPath('nodes', node)}/time`;
  const found = await orUndefined(client.call({ method: 'GET', path, schema: nodeTimeSchema }));
  const here = (before + client.clock.now()) / 2000;
  return found && { here, there: found.time };
}
