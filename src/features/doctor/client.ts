import { revealConnection, type ClusterConfig } from '../../config/config.ts';
import { createMemoryIdentityStore, DuplicateClusterGuard } from '../../inventory/duplicate-clusters.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError, type ProxmoxError } from '../../proxmox/errors.ts';

export interface DiagnosticClientOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** Creates the Proxmox clients. Defaults to clients that use HTTPS. */
  readonly createClient?: typeof createProxmoxClient;
  /** Wraps a client so that its requests fail if the cluster is configured twice. */
  readonly guard?: DuplicateClusterGuard['guard'];
}

function createDiagnosticClient(
  cluster: ClusterConfig,
  { clock, random, createClient = createProxmoxClient }: DiagnosticClientOptions,
): ProxmoxClient {
  return createClient({ connection: revealConnection(cluster), clock, random, attempts: 1 });
}

/** Runs `work` with a temporary client that does not retry requests. */
export async function withDiagnosticClient<T>(
  cluster: ClusterConfig,
  { guard = (client) => client, ...options }: DiagnosticClientOptions,
  work: (client: ProxmoxClient) => Promise<T>,
): Promise<T> {
  const client = createDiagnosticClient(cluster, options);
  try {
    return await work(guard(client));
  } finally {
    client.close();
  }
}

/** Runs `work` with a temporary guard that detects clusters that are configured twice. */
export async function withDuplicateClusterGuard<T>(
  clusters: readonly ClusterConfig[],
  options: Omit<DiagnosticClientOptions, 'guard'>,
  work: (guard: DuplicateClusterGuard['guard']) => Promise<T>,
): Promise<T> {
  const clients = new Map(clusters.map((cluster) => [cluster.id, createDiagnosticClient(cluster, options)]));
  const identityStore = createMemoryIdentityStore([...clients.keys()]);
  const detector = new DuplicateClusterGuard({
    entries: clusters,
    clients,
    identityStore,
    clock: options.clock,
  });
  try {
    return await work((client) => detector.guard(client));
  } finally {
    detector.close();
    for (const client of clients.values()) client.close();
  }
}

export type RequestResult<Value> = { readonly value: Value } | { readonly failure: ProxmoxError };

/** Awaits a request, returning a Proxmox error instead of throwing it. */
export async function tryRequest<Value>(request: Promise<Value>): Promise<RequestResult<Value>> {
  try {
    return { value: await request };
  } catch (failure) {
    if (isProxmoxError(failure)) return { failure };
    throw failure;
  }
}
