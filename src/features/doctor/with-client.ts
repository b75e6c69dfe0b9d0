import type { ClusterConfig } from '../../config/config.ts';
import { revealConnection } from '../../config/reveal-connection.ts';
import type { TwinGuard } from '../../inventory/twins/twin-guard.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../proxmox/client.ts';
import type { Clock, Random } from '../../lib/clock.ts';

export interface ConnectingTools {
  readonly clock: Clock;
  readonly random: Random;
  /** Keeps a cluster under two entries from being taken for two. */
  readonly guard?: TwinGuard['guard'];
}

/** A client of one cluster that asks everything once. */
export function connectOnce(
  cluster: ClusterConfig,
  { clock, random }: Pick<ConnectingTools, 'clock' | 'random'>,
): ProxmoxClient {
  return createProxmoxClient({ connection: revealConnection(cluster), clock, random, attempts: 1 });
}

/** Works with a client of one cluster that asks everything once, and closes it. */
export async function withClient<T>(
  cluster: ClusterConfig,
  { guard = (client) => client, ...tools }: ConnectingTools,
  work: (client: ProxmoxClient) => Promise<T>,
): Promise<T> {
  const client = connectOnce(cluster, tools);
  try {
    return await work(guard(client));
  } finally {
    client.close();
  }
}
