import { revealConnection, type ClusterConfig } from '../../config/config.ts';
import { createMemoryIdentityStore, DuplicateClusterGuard } from '../../inventory/duplicate-clusters.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import type { createProxmoxClient, ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError, type ProxmoxError } from '../../proxmox/errors.ts';

export interface DiagnosticClientOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** Creates the Proxmox clients. Defaults to clients that use HTTPS. */
  readonly createClient?: typeof createProxmoxClient;
  /** Wraps a client so that its requests fail if the cluster is configured twice. */
  readonly guard?: DuplicateClusterGuard['guard'];
}

async function loadClientFactory({ clock, random, createClient }: DiagnosticClientOptions) {
  // Commands that only read the database import this module too, and need no HTTP client.
  const create = createClient ?? (await import('../../proxmox/client.ts')).createProxmoxClient;
  return (cluster: ClusterConfig) =>
    create({ connection: revealConnection(cluster), clock, random, attempts: 1 });
}

/** Runs `work` with a temporary client that does not retry requests. */
export async function withDiagnosticClient<T>(
  cluster: ClusterConfig,
  { guard = (client) => client, ...options }: DiagnosticClientOptions,
  work: (client: ProxmoxClient) => Promise<T>,
): Promise<T> {
  const createClient = await loadClientFactory(options);
  const client = createClient(cluster);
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
  const createClient = await loadClientFactory(options);
  const clients = new Map(clusters.map((cluster) => [cluster.id, createClient(cluster)]));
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
