import { revealConnection, type ClusterConfig } from '../../config/config.ts';
import { createMemoryIdentityStore, DuplicateClusterGuard } from '../../inventory/duplicate-clusters.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError, type ProxmoxError } from '../../proxmox/errors.ts';

export interface DiagnosticClientOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** Keeps a cluster under two entries from being taken for two. */
  readonly guard?: DuplicateClusterGuard['guard'];
}

/** A client of one cluster that asks everything once. */
function createDiagnosticClient(
  cluster: ClusterConfig,
  { clock, random }: Pick<DiagnosticClientOptions, 'clock' | 'random'>,
): ProxmoxClient {
  return createProxmoxClient({ connection: revealConnection(cluster), clock, random, attempts: 1 });
}

/** Works with a client of one cluster that asks everything once, and closes it. */
export async function withDiagnosticClient<T>(
  cluster: ClusterConfig,
  { guard = (client) => client, ...tools }: DiagnosticClientOptions,
  work: (client: ProxmoxClient) => Promise<T>,
): Promise<T> {
  const client = createDiagnosticClient(cluster, tools);
  try {
    return await work(guard(client));
  } finally {
    client.close();
  }
}

/** Works with a guard that compares the clusters of a clusters file as they answer now. */
export async function withDuplicateClusterGuard<T>(
  clusters: readonly ClusterConfig[],
  tools: { readonly clock: Clock; readonly random: Random },
  work: (guard: DuplicateClusterGuard['guard']) => Promise<T>,
): Promise<T> {
  const clients = new Map(clusters.map((cluster) => [cluster.id, createDiagnosticClient(cluster, tools)]));
  const identityStore = createMemoryIdentityStore([...clients.keys()]);
  const twins = new DuplicateClusterGuard({ entries: clusters, clients, identityStore, clock: tools.clock });
  try {
    return await work((client) => twins.guard(client));
  } finally {
    twins.close();
    for (const client of clients.values()) client.close();
  }
}

/** What a question to a cluster came to. */
export type RequestResult<Value> = { readonly value: Value } | { readonly failure: ProxmoxError };

/** Waits for an answer; a failure of the cluster is one, too. */
export async function tryRequest<Value>(question: Promise<Value>): Promise<RequestResult<Value>> {
  try {
    return { value: await question };
  } catch (failure) {
    if (isProxmoxError(failure)) return { failure };
    throw failure;
  }
}

/** What a call gives, or undefined where Proxmox refuses it, or answers oddly. */
export async function orUndefined<Value>(question: Promise<Value>): Promise<Value | undefined> {
  const answer = await tryRequest(question);
  return 'value' in answer ? answer.value : undefined;
}
