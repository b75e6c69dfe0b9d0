/**
 * Ensures that the requests for one configured cluster always reach the same Proxmox cluster. An "entry" is a cluster's
 * entry in the clusters file, and may list several hosts. One of those hosts may leave the cluster, or may belong to a
 * different cluster. Each entry therefore has a stored identity, and hosts that do not match it are not used.
 */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Clock } from '../lib/clock.ts';
import { createLimiter } from '../lib/concurrency.ts';
import { formatEndpoint, listEndpoints, type ClusterEndpoints } from '../lib/endpoint.ts';
import { statusResponse, type ClusterStatus } from '../proxmox/endpoints/cluster.ts';
import { caFingerprintResponse, certificatesPath } from '../proxmox/endpoints/nodes.ts';
import { statusPath } from '../proxmox/http/failover.ts';
import type { HostGuard } from '../proxmox/http/https-transport.ts';
import { parseEnvelope } from '../proxmox/http/response.ts';
import { TransportError, type Transport, type TransportRequest } from '../proxmox/http/transport.ts';
import type { Store } from '../store/store.ts';

const hostIdentitySchema = z.object({
  endpoint: z.string(),
  authority: z.string().optional(),
  status: z
    .object({
      name: z.string().optional(),
      members: z.array(z.object({ name: z.string(), ip: z.string().optional() })),
    })
    .optional(),
});

/** What a host reports about its cluster: the fingerprint of the CA, and the status. Either may be unreadable. */
export type HostIdentity = z.output<typeof hostIdentitySchema>;

/**
 * Returns whether the hosts provably belong to different clusters. The CA alone is not enough, because hosts that
 * were cloned from one disk image share it. Nodes can join and leave, so one common member suffices.
 */
export function areDifferentClusters(a: HostIdentity, b: HostIdentity): boolean {
  if (conflict(a.authority, b.authority)) return true;
  if (!a.status || !b.status) return false;
  const { name, members } = b.status;
  const hasCommonMember = a.status.members.some((own) =>
    members.some((other) => own.name === other.name && !conflict(own.ip, other.ip)),
  );
  return a.status.name !== name || !hasCommonMember;
}

function conflict(a: string | undefined, b: string | undefined): boolean {
  return a !== undefined && b !== undefined && a !== b;
}

/**
 * Returns whether a changed identity (`later`) can still describe the same cluster, rather than a host that has left
 * it. A standalone node may create or join any cluster. A cluster of several nodes may get new addresses or a new CA,
 * but must keep its name and at least two of its members. Returns true if either status is unknown.
 */
export function isPlausibleIdentityChange(
  { status }: HostIdentity,
  { status: later }: HostIdentity,
): boolean {
  if (!status || !later || status.members.length <= 1) return true;
  const kept = status.members.filter(({ name }) => later.members.some((member) => member.name === name));
  return status.name === later.name && kept.length > 1;
}

/**
 * Chooses an entry's identity from the identities that its hosts report (`reports`). The first one that matches the
 * stored identity wins. If none matches, a new identity is accepted only from the host that reported the stored one,
 * and only if `isPlausibleIdentityChange` allows the change. Otherwise, the stored identity is kept.
 */
export function chooseIdentity(stored: HostIdentity, reports: readonly HostIdentity[]): HostIdentity {
  return (
    reports.find((reported) => !areDifferentClusters(stored, reported)) ??
    reports.find(
      (reported) => reported.endpoint === stored.endpoint && isPlausibleIdentityChange(stored, reported),
    ) ??
    stored
  );
}

/** Builds the advice for a host that is not in its entry's cluster. `endpoint` is a result of `formatEndpoint`. */
export function describeForeignHost(endpoint: string, reference: HostIdentity): string {
  if (endpoint !== reference.endpoint)
    return `${endpoint} is not in the same cluster as ${reference.endpoint}. Remove it from the entry's hosts. To give it its own entry, then run "template-hub init" for it`;
  return `${endpoint} has left the cluster. Under "host" in the clusters file, list only nodes that are still in it. To follow this host instead, list it alone and run "template-hub init" for it`;
}

const referenceSchema = hostIdentitySchema.extend({ foreign: z.array(z.string()).default([]) });

/**
 * An entry's stored identity. `endpoint` is the host that reported it (the reference host), and `foreign` lists the
 * hosts that were rejected because they belong to another cluster.
 */
export type ReferenceHost = z.output<typeof referenceSchema>;

/** Parses `Cluster.referenceHost`. */
export function parseReferenceHost(json: string | null | undefined): ReferenceHost | undefined {
  return referenceSchema.safeParse(JSON.parse(json ?? 'null')).data;
}

type Entry = ClusterEndpoints & { readonly id: string };

/** Reads an entry's identity. Returns undefined if the entry no longer lists the host that reported it. */
export async function readReferenceHost(
  { prisma }: Pick<Store, 'prisma'>,
  entry: Entry,
): Promise<ReferenceHost | undefined> {
  const row = await prisma.cluster.findUnique({ where: { id: entry.id }, select: { referenceHost: true } });
  const stored = parseReferenceHost(row?.referenceHost);
  return listEndpoints(entry).some((host) => formatEndpoint(host) === stored?.endpoint) ? stored : undefined;
}

/**
 * Returns the identity to store after a host has reported its own (`reported`). If the reference host has left the
 * cluster, a host that still matches the identity becomes the new reference host.
 *
 * @param others - The identities that the entry's other hosts report, if they were queried.
 */
function applyReportedIdentity(
  stored: ReferenceHost,
  reported: HostIdentity,
  others: readonly HostIdentity[],
): ReferenceHost {
  const chosen = chooseIdentity(stored, [reported, ...others]);
  if (chosen !== reported)
    return { ...chosen, foreign: [...new Set([...stored.foreign, reported.endpoint])] };
  if (areDifferentClusters(stored, reported)) return { ...reported, foreign: [] };
  return {
    endpoint: stored.foreign.includes(stored.endpoint) ? reported.endpoint : stored.endpoint,
    authority: reported.authority ?? stored.authority,
    status: reported.status ?? stored.status,
    foreign: stored.foreign.filter((endpoint) => endpoint !== reported.endpoint),
  };
}

/**
 * Updates an entry's stored identity with the identity that one of its hosts has reported, and returns the result. If
 * the database cannot be read, the identity in memory (`known`) is used, so that running tasks can still be polled
 * during a database outage.
 */
async function recordReportedIdentity(
  store: Pick<Store, 'prisma'>,
  entry: Entry,
  reported: HostIdentity,
  { known, queryOthers }: { known: ReferenceHost | undefined; queryOthers: () => Promise<HostIdentity[]> },
): Promise<ReferenceHost> {
  const listed = listEndpoints(entry).map(formatEndpoint);
  const stored = (await readReferenceHost(store, entry).catch(() => known)) ?? { ...reported, foreign: [] };
  if (!listed.includes(reported.endpoint)) return stored;
  const wouldChange = areDifferentClusters(stored, chooseIdentity(stored, [reported]));
  const next = applyReportedIdentity(stored, reported, wouldChange ? await queryOthers() : []);
  const reference = { ...next, foreign: next.foreign.filter((endpoint) => listed.includes(endpoint)) };
  const referenceHost = JSON.stringify(reference);
  const isNew = { OR: [{ referenceHost: null }, { referenceHost: { not: referenceHost } }] };
  await store.prisma.cluster
    .updateMany({ where: { id: entry.id, ...isNew }, data: { referenceHost } })
    .catch(() => undefined);
  return reference;
}

/** How long an identity is reused while its host stays reachable. */
const maxAgeMs = 3_600_000;

/**
 * Creates the guard for an entry's hosts. The first host that responds gives the entry its identity, which is stored
 * and changes only as `chooseIdentity` allows. A host that does not match it gets no request, and fails like an
 * unreachable host, with the `TransportError` `OTHER_CLUSTER`.
 */
export function createHostGuard(
  entry: Entry,
  { store, clock }: { store: Pick<Store, 'prisma'>; clock: Pick<Clock, 'now'> },
): HostGuard {
  let reference: ReferenceHost | undefined;
  const transports = new Map<string, Transport>();
  const recording = createLimiter(1);
  const queryOtherHosts = async (endpoint: string, request: TransportRequest) => {
    const reports = listEndpoints(entry)
      .map(formatEndpoint)
      .map(async (other) => {
        const transport = other === endpoint ? undefined : transports.get(other);
        return transport && identify(other, transport, request).catch(() => undefined);
      });
    return (await Promise.all(reports)).filter((reported) => reported !== undefined);
  };
  return (endpoint, transport) => {
    transports.set(endpoint, transport);
    let checkedAt = -Infinity;
    let hasMismatch = false;
    const check = async (request: TransportRequest) => {
      if (Math.abs(clock.now() - checkedAt) < maxAgeMs) return;
      const reported = await identify(endpoint, transport, request).catch((error: unknown) => {
        const isTrusted =
          !reference ||
          (reference.endpoint === endpoint && !hasMismatch && !reference.foreign.includes(endpoint));
        // The identity request got an HTTP error. If there is no reason to doubt this host, let the caller's request
        // proceed, because its own response describes the error better.
        if (isTrusted && error instanceof TransportError && error.code === 'UNIDENTIFIED') return undefined;
        throw error;
      });
      if (!reported) return;
      reference = await recording.run(() =>
        recordReportedIdentity(store, entry, reported, {
          known: reference,
          queryOthers: () => queryOtherHosts(endpoint, request),
        }),
      );
      hasMismatch = areDifferentClusters(reference, reported);
      if (hasMismatch) {
        const message = describeForeignHost(endpoint, reference);
        throw new TransportError({ phase: 'connect', code: 'OTHER_CLUSTER', message });
      }
      checkedAt = clock.now();
    };
    return async (request) => {
      reference ??= await readReferenceHost(store, entry);
      if (reference) await check(request);
      const response = await transport(request).catch((error: unknown) => {
        // Check the identity again after a connection failure, because another machine may have taken over the address.
        checkedAt = -Infinity;
        throw error;
      });
      if (request.path !== statusPath || ![200, 403].includes(response.status)) return response;
      // Every scan reads the status, which shows whether the host has created, joined or left a cluster.
      const seen = toHostIdentity(
        endpoint,
        undefined,
        statusResponse.safeParse(parseEnvelope(response.body)?.data).data,
      );
      hasMismatch = reference !== undefined && areDifferentClusters(reference, seen);
      if (hasMismatch || (seen.status && !isDeepStrictEqual(listNames(seen), listNames(reference))))
        checkedAt = -Infinity;
      await check(request);
      return response;
    };
  };
}

function listNames(identity: HostIdentity | undefined): string[] | undefined {
  return identity?.status?.members.map(({ name }) => name);
}

/**
 * Asks a host for its identity, with the credentials of `request`. Returns undefined if `request` has no credentials
 * (it is a login) or if the host rejects them. In both cases, `request` itself cannot read or change any guest on that
 * host.
 *
 * @throws {TransportError} In the `connect` phase, because `request` has not been sent.
 */
async function identify(
  endpoint: string,
  transport: Transport,
  { headers: all, signal, path: requested }: TransportRequest,
): Promise<HostIdentity | undefined> {
  if (requested === '/api2/json/access/ticket') return undefined;
  const headers = Object.fromEntries(Object.entries(all).filter(([name]) => !name.startsWith('content-')));
  const read = async (path: string) => {
    const response = await transport({ method: 'GET', path, headers, signal }).catch((error: unknown) => {
      if (!(error instanceof TransportError)) throw error;
      throw new TransportError({ phase: 'connect', code: error.code, message: error.message });
    });
    // A missing privilege (403) or API endpoint (404, 501) is permanent, so continue with a partial identity. The
    // caller handles 401. Any other error may be temporary, and must not weaken the check.
    if ([200, 401, 403, 404, 501].includes(response.status)) return response;
    const message = `cannot identify the host's cluster: HTTP ${response.status}`;
    throw new TransportError({ phase: 'connect', code: 'UNIDENTIFIED', message });
  };
  const status = await read(statusPath);
  if (status.status === 401) return undefined;
  const certificates = await read(`/api2/json${certificatesPath}`);
  return toHostIdentity(
    endpoint,
    caFingerprintResponse.safeParse(parseEnvelope(certificates.body)?.data).data,
    statusResponse.safeParse(parseEnvelope(status.body)?.data).data,
  );
}

/** Keeps only the parts of a host's responses that identify its cluster. */
export function toHostIdentity(endpoint: string, authority?: string, status?: ClusterStatus): HostIdentity {
  return hostIdentitySchema.parse({ endpoint, authority, status });
}
