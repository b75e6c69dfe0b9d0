import { defaultProxmoxPort } from '../domain/defaults.ts';
import type { Clock } from '../lib/clock.ts';
import { abortable, withDeadline } from '../lib/concurrency.ts';
import { formatEndpoint, listEndpoints, type NodeEndpoint } from '../lib/endpoint.ts';
import { createExpiringCache, type ExpiringCache, type Load } from '../lib/expiring-cache.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { getClusterStatus } from '../proxmox/endpoints/cluster.ts';
import { getClusterCaFingerprint } from '../proxmox/endpoints/nodes.ts';
import { isProxmoxError, ProxmoxError } from '../proxmox/errors.ts';
import type { Call, CallOptions } from '../proxmox/http/call.ts';
import { wrapClient } from '../proxmox/wrapper.ts';
import type { Store } from '../store/store.ts';

/** A configured cluster and its endpoints. */
export interface GuardedCluster extends NodeEndpoint {
  readonly id: string;
  readonly alternatives?: readonly NodeEndpoint[];
  readonly skipDuplicateCheck?: boolean;
}

export interface DuplicateClusterGuardOptions {
  /** The cluster entries in configuration order. If several point to the same cluster, the first is used. */
  readonly entries: readonly GuardedCluster[];
  /** Clients for identity lookups, by cluster ID. */
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
  readonly identityStore: ClusterIdentityStore;
  readonly clock: Clock;
}

/** How long a cluster's identity is cached. The cache expires because addresses can be reassigned. */
const identityMaxAgeMs = 3_600_000;
/**
 * How long the result of a duplicate check is cached. The result expires because another cluster may have
 * been unreachable during the check.
 */
const comparisonMaxAgeMs = 60_000;
const identifyTimeoutMs = 15_000;

/** Error codes that mean that every other request to the cluster would fail too. */
const connectionErrorCodes = ['UNREACHABLE', 'TLS_UNTRUSTED', 'UNAUTHENTICATED'] as const;

/** Prevents a cluster that is configured twice from being managed twice. */
export class DuplicateClusterGuard {
  readonly #options: DuplicateClusterGuardOptions;
  readonly #closing = new AbortController();
  readonly #identities: ExpiringCache<string>;
  readonly #duplicates: ExpiringCache<{ duplicate: GuardedCluster | undefined }>;
  /** Identity lookups for clusters that had no stored identity at startup. Each lookup runs only once. */
  readonly #initialLookups = new Map<string, Promise<unknown>>();
  readonly #unidentified: ExpiringCache<readonly string[]>;

  constructor(options: DuplicateClusterGuardOptions) {
    const { clock } = options;
    this.#options = {
      ...options,
      entries: options.entries.filter(({ skipDuplicateCheck }) => !skipDuplicateCheck),
    };
    this.#identities = createExpiringCache(clock, identityMaxAgeMs);
    this.#duplicates = createExpiringCache(clock, comparisonMaxAgeMs);
    this.#unidentified = createExpiringCache(clock);
  }

  /**
   * Wraps a client so that every call fails with `SAME_CLUSTER` while an earlier entry points to the same
   * cluster. Calls are allowed if the cluster's identity is unknown.
   */
  guard(client: ProxmoxClient): ProxmoxClient {
    const { clusterId } = client;
    const { entries } = this.#options;
    if (entries.length < 2 || !entries.some(({ id }) => id === clusterId)) return client;
    const compare = orExpiredValue(async () => ({ duplicate: await this.#findDuplicate(client) }));
    return wrapClient(client, async (call) => {
      const comparison = this.#duplicates.forceFetch(clusterId, { context: compare });
      const { duplicate } = await abortable(comparison, call.signal);
      if (duplicate) throw this.#createError(call, { clusterId, duplicate });
      return client.call(call);
    });
  }

  /** Aborts pending identity lookups. */
  close(): void {
    this.#closing.abort(
      new Error('The operation was aborted because the cluster connections are being closed'),
    );
  }

  /** Finds an earlier configuration entry that points to the same cluster as `client`. */
  async #findDuplicate(client: ProxmoxClient): Promise<GuardedCluster | undefined> {
    const { entries, identityStore } = this.#options;
    const unidentified = await this.#unidentified.forceFetch('', {
      context: () => identityStore.listUnknown(),
    });
    const identity = await this.#identify(client);
    const index = entries.findIndex(({ id }) => id === client.clusterId);
    const earlier = entries.slice(0, Math.max(0, index));
    if (identity === undefined || earlier.length === 0) return undefined;
    await Promise.all(
      earlier.filter(({ id }) => unidentified.includes(id)).map(({ id }) => this.#identifyOnce(id)),
    );
    const same = new Set(await identityStore.find(identity));
    return earlier.find(({ id }) => same.has(id));
  }

  /**
   * Returns the cluster's current identity, falling back to the stored value.
   *
   * @throws {ProxmoxError} On connection and authentication errors.
   */
  async #identify(client: ProxmoxClient): Promise<string | undefined> {
    const { clusterId } = client;
    const load = orExpiredValue(() => this.#fetchIdentity(client));
    const current = await this.#identities.fetch(clusterId, { context: load }).catch((error: unknown) => {
      if (!isProxmoxError(error) || isProxmoxError(error, ...connectionErrorCodes)) throw error;
      return undefined;
    });
    return current ?? this.#options.identityStore.read(clusterId);
  }

  async #fetchIdentity(client: ProxmoxClient): Promise<string | undefined> {
    const identity = await readClusterIdentity(client, { signal: this.#closing.signal });
    if (identity !== undefined) await this.#options.identityStore.write(client.clusterId, identity);
    return identity;
  }

  /**
   * Looks up another cluster's identity once, with a timeout. After that, scans of the other cluster keep the
   * stored identity up to date.
   */
  #identifyOnce(id: string): Promise<unknown> {
    const { clients, clock } = this.#options;
    const client = clients.get(id);
    if (!client) return Promise.resolve();
    return this.#initialLookups.getOrInsertComputed(id, () =>
      withDeadline(clock, identifyTimeoutMs, (signal) => abortable(this.#identify(client), signal)).catch(
        () => undefined,
      ),
    );
  }

  #createError(
    { method, path }: Pick<Call<unknown>, 'method' | 'path'>,
    { clusterId, duplicate }: { clusterId: string; duplicate: GuardedCluster },
  ): ProxmoxError {
    const entries = [duplicate, ...this.#options.entries.filter(({ id }) => id === clusterId)];
    return new ProxmoxError({
      failure: { code: 'SAME_CLUSTER', retryable: 'never' },
      clusterId,
      method,
      path,
      serverMessage: `this entry points to the same cluster as "${duplicate.id}"`,
      advice: `Put both addresses into one entry: host: [${entries.flatMap(listAddresses).join(', ')}]. If this is a separate copy of that cluster behind a tunnel, set "skip_duplicate_check": true in its entry`,
    });
  }
}

/** Formats an entry's endpoints in the syntax of the clusters file. */
function listAddresses(entry: GuardedCluster): string[] {
  return listEndpoints(entry).map(({ host, port }) =>
    formatEndpoint(port === defaultProxmoxPort ? { host } : { host, port }),
  );
}

/**
 * Identifies a cluster by its CA fingerprint and the address of its first node. Both are needed: lab clusters
 * cloned from disk images share a CA, and clusters behind tunnels may share addresses. Returns undefined if
 * either is unavailable.
 */
async function readClusterIdentity(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<string | undefined> {
  const [authority, { members }] = await Promise.all([
    getClusterCaFingerprint(client, options),
    getClusterStatus(client, options),
  ]);
  const [first] = members.toSorted((a, b) => a.nodeId - b.nodeId);
  return authority === undefined || first?.ip === undefined ? undefined : `${authority} ${first.ip}`;
}

/** Maps cluster IDs to the identities returned by `readClusterIdentity`. */
export interface ClusterIdentityStore {
  write(clusterId: string, identity: string): Promise<void>;
  read(clusterId: string): Promise<string | undefined>;
  /** Returns the IDs of clusters with this identity. */
  find(identity: string): Promise<readonly string[]>;
  /** Returns the IDs of clusters without a stored identity. */
  listUnknown(): Promise<readonly string[]>;
}

/** Creates a persistent identity store shared by all servers that use the database. */
export function createDatabaseIdentityStore({ prisma }: Pick<Store, 'prisma'>): ClusterIdentityStore {
  const list = async (identity: string | null) => {
    const rows = await prisma.cluster.findMany({ where: { identity }, select: { id: true } });
    return rows.map(({ id }) => id);
  };
  return {
    write: async (id, identity) => {
      const isNew = { OR: [{ identity: null }, { identity: { not: identity } }] };
      await prisma.cluster.updateMany({ where: { id, ...isNew }, data: { identity } });
    },
    read: async (id) => {
      const row = await prisma.cluster.findUnique({ where: { id }, select: { identity: true } });
      return row?.identity ?? undefined;
    },
    find: list,
    listUnknown: () => list(null),
  };
}

/** Creates an empty in-memory identity store for one-off commands. */
export function createMemoryIdentityStore(clusterIds: readonly string[]): ClusterIdentityStore {
  const identities = new Map<string, string>();
  return {
    write: async (id, identity) => void identities.set(id, identity),
    read: async (id) => identities.get(id),
    find: async (identity) => clusterIds.filter((id) => identities.get(id) === identity),
    listUnknown: async () => clusterIds.filter((id) => !identities.has(id)),
  };
}

/** Keeps the expired value for another period if `load` fails or finds nothing. */
function orExpiredValue<Value>(load: () => Promise<Value | undefined>): Load<Value> {
  return async (expired) => {
    try {
      return (await load()) ?? expired;
    } catch (error) {
      if (expired === undefined) throw error;
      return expired;
    }
  };
}
