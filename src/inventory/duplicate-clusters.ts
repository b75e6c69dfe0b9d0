import type { Clock } from '../lib/clock.ts';
import { abortable } from '../lib/concurrency.ts';
import { formatEndpoint } from '../lib/endpoint.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { getClusterStatus } from '../proxmox/endpoints/cluster.ts';
import { getClusterCaFingerprint } from '../proxmox/endpoints/nodes.ts';
import { isProxmoxError, ProxmoxError } from '../proxmox/errors.ts';
import type { Call, CallOptions } from '../proxmox/http/call.ts';
import { defaultPort } from '../proxmox/http/connection.ts';
import type { Store } from '../store/store.ts';

interface ClusterEndpoint {
  readonly host: string;
  readonly port: number;
}

/** An entry of the clusters file, and where its cluster answers. */
export interface GuardedCluster extends ClusterEndpoint {
  readonly id: string;
  readonly alternatives?: readonly ClusterEndpoint[];
  /** Never taken for the same cluster as another entry. */
  readonly separate?: boolean;
}

export interface DuplicateClusterGuardOptions {
  /** In the order of the clusters file: of several that lead to one cluster the first one is worked with. */
  readonly entries: readonly GuardedCluster[];
  /** By cluster id; they are asked who they are. */
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
  readonly identityStore: ClusterIdentityStore;
  readonly clock: Clock;
}

/** A cluster is asked again who it is after so long, milliseconds: an address may lead elsewhere by then. */
const identityMaxAgeMs = 3_600_000;
/** It is compared again with the others after so long, milliseconds: one of them may have been away. */
const comparisonMaxAgeMs = 60_000;
/** Nobody waits longer for others to tell who they are, milliseconds. */
const identifyTimeoutMs = 15_000;

/** Failures that every other call would meet as well. */
const connectionErrorCodes = ['UNREACHABLE', 'TLS_UNTRUSTED', 'UNAUTHENTICATED'] as const;

/** Keeps one cluster under two entries of the clusters file from being worked on twice. */
export class DuplicateClusterGuard {
  readonly #options: DuplicateClusterGuardOptions;
  readonly #closing = new AbortController();
  readonly #identities: ResultCache<string | undefined>;
  readonly #duplicates: ResultCache<GuardedCluster | undefined>;
  /** What was waited for once, or is: clusters that nobody knew when this process began. */
  readonly #initialLookups: ResultCache<void>;
  readonly #unidentified: ResultCache<ReadonlySet<string>>;

  constructor(options: DuplicateClusterGuardOptions) {
    const { clock } = options;
    this.#options = { ...options, entries: options.entries.filter(({ separate }) => !separate) };
    this.#identities = createResultCache(clock, identityMaxAgeMs, (identity) => identity !== undefined);
    this.#duplicates = createResultCache(clock, comparisonMaxAgeMs);
    this.#initialLookups = createResultCache(clock, Infinity);
    this.#unidentified = createResultCache(clock, Infinity);
  }

  /**
   * A client that refuses every call with SAME_CLUSTER while an entry further up leads to the same cluster. Who cannot be
   * compared, because it does not tell who it is, is let through.
   */
  guard(client: ProxmoxClient): ProxmoxClient {
    const { clusterId, isRoot, clock, random } = client;
    const { entries } = this.#options;
    // An only one has no twin.
    if (entries.length < 2 || !entries.some(({ id }) => id === clusterId)) return client;
    return {
      clusterId,
      isRoot,
      clock,
      random,
      call: async (call) => {
        const twin = await abortable(
          this.#duplicates(clusterId, () => this.#findDuplicate(client)),
          call.signal,
        );
        if (twin) throw this.#createError(call, { clusterId, twin });
        return client.call(call);
      },
      certificateEnd: () => client.certificateEnd(),
      close: () => client.close(),
    };
  }

  /** Breaks off what is being asked. */
  close(): void {
    this.#closing.abort(new Error('the clusters are let go of'));
  }

  /** The first entry above that leads to the same cluster, as far as anybody knows. */
  async #findDuplicate(client: ProxmoxClient): Promise<GuardedCluster | undefined> {
    const { entries, identityStore } = this.#options;
    const strangers = await this.#unidentified('', async () => new Set(await identityStore.listUnknown()));
    const identity = await this.#identify(client);
    const place = entries.findIndex(({ id }) => id === client.clusterId);
    const above = entries.slice(0, Math.max(0, place));
    if (identity === undefined || above.length === 0) return undefined;
    await Promise.all(above.filter(({ id }) => strangers.has(id)).map(({ id }) => this.#identifyOnce(id)));
    const same = new Set(await identityStore.find(identity));
    return above.find(({ id }) => same.has(id));
  }

  /**
   * Who it is, as it says or, where it does not, as it said last.
   *
   * @throws what every other call would fail with, too
   */
  async #identify(client: ProxmoxClient): Promise<string | undefined> {
    const { clusterId } = client;
    const told = await this.#identities(clusterId, () => this.#fetchIdentity(client)).catch(
      (error: unknown) => {
        if (!isProxmoxError(error) || isProxmoxError(error, ...connectionErrorCodes)) throw error;
        return undefined;
      },
    );
    return told ?? this.#options.identityStore.read(clusterId);
  }

  async #fetchIdentity(client: ProxmoxClient): Promise<string | undefined> {
    const identity = await readClusterIdentity(client, { signal: this.#closing.signal });
    if (identity !== undefined) await this.#options.identityStore.write(client.clusterId, identity);
    return identity;
  }

  /** Lets a cluster say who it is, once and not for long: later its own scans tell. */
  #identifyOnce(id: string): Promise<void> {
    const { clients, clock } = this.#options;
    const client = clients.get(id);
    if (!client) return Promise.resolve();
    return this.#initialLookups(id, () =>
      waitWithTimeout(this.#identify(client), clock).catch(() => undefined),
    );
  }

  #createError(
    { method, path }: Pick<Call<unknown>, 'method' | 'path'>,
    { clusterId, twin }: { clusterId: string; twin: GuardedCluster },
  ): ProxmoxError {
    const entries = [twin, ...this.#options.entries.filter(({ id }) => id === clusterId)];
    return new ProxmoxError({
      failure: { code: 'SAME_CLUSTER', retryable: 'never' },
      clusterId,
      method,
      path,
      serverMessage: `it is the same cluster as "${twin.id}"`,
      advice: `Put both addresses into one entry: host: [${entries.flatMap(listAddresses).join(', ')}]. If it is a copy of that one behind a tunnel, say "separate": true in its entry`,
    });
  }
}

/** Waits for what others do, but not for ever. */
async function waitWithTimeout(work: Promise<unknown>, clock: Clock): Promise<void> {
  const over = new AbortController();
  try {
    await Promise.race([work, clock.sleep(identifyTimeoutMs, over.signal)]);
  } finally {
    over.abort();
  }
}

/** As they are written in a clusters file. */
function listAddresses(entry: GuardedCluster): string[] {
  return [entry, ...(entry.alternatives ?? [])].map(({ host, port }) =>
    formatEndpoint(port === defaultPort ? { host } : { host, port }),
  );
}

/**
 * What a cluster has and no other: the authority that it made for itself, and the address of its first node. Each alone is not
 * enough: laboratories that are copied with their disks share the authority, and those behind tunnels may share addresses.
 * Undefined where one of them is not told.
 */
async function readClusterIdentity(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<string | undefined> {
  const [authority, { members }] = await Promise.all([
    getClusterCaFingerprint(client, options),
    getClusterStatus(client, options),
  ]);
  const [first] = members.toSorted((one, other) => one.nodeId - other.nodeId);
  return authority === undefined || first?.ip === undefined ? undefined : `${authority} ${first.ip}`;
}

/** Which cluster has which identity (`readClusterIdentity`). Clusters are named by their ids. */
export interface ClusterIdentityStore {
  write(clusterId: string, identity: string): Promise<void>;
  /** What was last written of a cluster. */
  read(clusterId: string): Promise<string | undefined>;
  /** The clusters that have this identity. */
  find(identity: string): Promise<readonly string[]>;
  /** The clusters of which nobody knows it. */
  listUnknown(): Promise<readonly string[]>;
}

/** The book that all servers on a store share, and that outlasts them. */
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

/** A book for one look at these clusters, of which nothing is known yet. */
export function createMemoryIdentityStore(clusterIds: readonly string[]): ClusterIdentityStore {
  const known = new Map<string, string>();
  return {
    write: async (id, identity) => void known.set(id, identity),
    read: async (id) => known.get(id),
    find: async (identity) => clusterIds.filter((id) => known.get(id) === identity),
    listUnknown: async () => clusterIds.filter((id) => !known.has(id)),
  };
}

/** The kept answer for a key, else what `ask` answers now. */
export type ResultCache<Answer> = (key: string, ask: () => Promise<Answer>) => Promise<Answer>;

/**
 * Asks once for each key and keeps the answer for `ageMs`; who asks meanwhile shares it. An answer that cannot be renewed is
 * good for as long again. A first failure is not kept, nor is an answer that `isTold` does not take for one.
 */
function createResultCache<Answer>(
  clock: Pick<Clock, 'now'>,
  ageMs: number,
  isTold: (answer: Answer) => boolean = () => true,
): ResultCache<Answer> {
  const kept = new Map<string, { readonly at: number; readonly answer: Promise<Answer> }>();
  return (key, ask) => {
    const former = kept.get(key);
    const now = clock.now();
    // A clock that was set back counts as well.
    if (former && Math.abs(now - former.at) < ageMs) return former.answer;
    const asked = ask();
    const answer = asked
      .then(isTold, () => false)
      .then((told) => {
        if (told) return asked;
        if (former) return former.answer;
        kept.delete(key);
        return asked;
      });
    kept.set(key, { at: now, answer });
    return answer;
  };
}
