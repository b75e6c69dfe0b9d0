import { formatEndpoint } from '../../lib/endpoint.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError, ProxmoxError } from '../../proxmox/failures/proxmox-error.ts';
import type { Call } from '../../proxmox/http/call.ts';
import { defaultPort } from '../../proxmox/http/connection.ts';
import type { Clock } from '../../lib/clock.ts';
import { unlessAborted } from '../../lib/unless-aborted.ts';
import type { IdentityBook } from './identity-book.ts';
import { keepAnswers, type KeptAnswers } from './keep-answers.ts';
import { readIdentity } from './read-identity.ts';

interface Place {
  readonly host: string;
  readonly port: number;
}

/** An entry of the clusters file, and where its cluster answers. */
export interface GuardedEntry extends Place {
  readonly id: string;
  readonly alternatives?: readonly Place[];
  /** Never taken for the same cluster as another entry. */
  readonly separate?: boolean;
}

export interface TwinGuardOptions {
  /** In the order of the clusters file: of several that lead to one cluster the first one is worked with. */
  readonly entries: readonly GuardedEntry[];
  /** By cluster id; they are asked who they are. */
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
  readonly book: IdentityBook;
  readonly clock: Clock;
}

/** A cluster is asked again who it is after so long, milliseconds: an address may lead elsewhere by then. */
const identityMs = 3_600_000;
/** It is compared again with the others after so long, milliseconds: one of them may have been away. */
const comparisonMs = 60_000;
/** Nobody waits longer for others to tell who they are, milliseconds. */
const patienceMs = 15_000;

/** Failures that every other call would meet as well. */
const away = ['UNREACHABLE', 'TLS_UNTRUSTED', 'UNAUTHENTICATED'] as const;

/** Keeps one cluster under two entries of the clusters file from being worked on twice. */
export class TwinGuard {
  readonly #options: TwinGuardOptions;
  readonly #closing = new AbortController();
  readonly #identities: KeptAnswers<string | undefined>;
  readonly #twins: KeptAnswers<GuardedEntry | undefined>;
  /** What was waited for once, or is: clusters that nobody knew when this process began. */
  readonly #meetings: KeptAnswers<void>;
  readonly #strangers: KeptAnswers<ReadonlySet<string>>;

  constructor(options: TwinGuardOptions) {
    const { clock } = options;
    this.#options = { ...options, entries: options.entries.filter(({ separate }) => !separate) };
    this.#identities = keepAnswers(clock, identityMs, (identity) => identity !== undefined);
    this.#twins = keepAnswers(clock, comparisonMs);
    this.#meetings = keepAnswers(clock, Infinity);
    this.#strangers = keepAnswers(clock, Infinity);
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
        const twin = await unlessAborted(
          this.#twins(clusterId, () => this.#findTwin(client)),
          call.signal,
        );
        if (twin) throw this.#refuse(call, { clusterId, twin });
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
  async #findTwin(client: ProxmoxClient): Promise<GuardedEntry | undefined> {
    const { entries, book } = this.#options;
    const strangers = await this.#strangers('', async () => new Set(await book.listUnknown()));
    const identity = await this.#identify(client);
    const place = entries.findIndex(({ id }) => id === client.clusterId);
    const above = entries.slice(0, Math.max(0, place));
    if (identity === undefined || above.length === 0) return undefined;
    await Promise.all(above.filter(({ id }) => strangers.has(id)).map(({ id }) => this.#meet(id)));
    const same = new Set(await book.find(identity));
    return above.find(({ id }) => same.has(id));
  }

  /**
   * Who it is, as it says or, where it does not, as it said last.
   *
   * @throws what every other call would fail with, too
   */
  async #identify(client: ProxmoxClient): Promise<string | undefined> {
    const { clusterId } = client;
    const told = await this.#identities(clusterId, () => this.#ask(client)).catch((error: unknown) => {
      if (!isProxmoxError(error) || isProxmoxError(error, ...away)) throw error;
      return undefined;
    });
    return told ?? this.#options.book.read(clusterId);
  }

  async #ask(client: ProxmoxClient): Promise<string | undefined> {
    const identity = await readIdentity(client, { signal: this.#closing.signal });
    if (identity !== undefined) await this.#options.book.write(client.clusterId, identity);
    return identity;
  }

  /** Lets a cluster say who it is, once and not for long: later its own scans tell. */
  #meet(id: string): Promise<void> {
    const { clients, clock } = this.#options;
    const client = clients.get(id);
    if (!client) return Promise.resolve();
    return this.#meetings(id, () => waitFor(this.#identify(client), clock).catch(() => undefined));
  }

  #refuse(
    { method, path }: Pick<Call<unknown>, 'method' | 'path'>,
    { clusterId, twin }: { clusterId: string; twin: GuardedEntry },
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
async function waitFor(work: Promise<unknown>, clock: Clock): Promise<void> {
  const over = new AbortController();
  try {
    await Promise.race([work, clock.sleep(patienceMs, over.signal)]);
  } finally {
    over.abort();
  }
}

/** As they are written in a clusters file. */
function listAddresses(entry: GuardedEntry): string[] {
  return [entry, ...(entry.alternatives ?? [])].map(({ host, port }) =>
    formatEndpoint(port === defaultPort ? { host } : { host, port }),
  );
}
