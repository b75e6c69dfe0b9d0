/** Keeps failover within one cluster, even if the entry lists a host of another one. */
import { z } from 'zod';
import type { Clock } from '../lib/clock.ts';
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

/** Describes a host that must leave its entry. Both arguments are formatted endpoints. */
export function describeForeignHost(endpoint: string, reference: string): string {
  return `${endpoint} is not in the same cluster as ${reference}. Give each cluster and each stand-alone host its own entry: run "template-hub init" once for each`;
}

type Entry = ClusterEndpoints & { readonly id: string };

/** Reads the host that first answered for an entry. Returns undefined if the entry no longer lists that host. */
export async function readReferenceHost(
  { prisma }: Pick<Store, 'prisma'>,
  entry: Entry,
): Promise<HostIdentity | undefined> {
  const row = await prisma.cluster.findUnique({ where: { id: entry.id }, select: { referenceHost: true } });
  const stored = hostIdentitySchema.safeParse(JSON.parse(row?.referenceHost ?? 'null')).data;
  return listEndpoints(entry).some((host) => formatEndpoint(host) === stored?.endpoint) ? stored : undefined;
}

/** How long an identity is reused while its host keeps answering. */
const maxAgeMs = 3_600_000;

/**
 * Creates the guard for an entry's hosts. The first host that answers becomes the reference. Its identity is stored,
 * so it outlasts a restart, and refreshed, so the cluster may change. Any other host must match it before it gets a
 * request, and otherwise fails like an unreachable host, with the `TransportError` `OTHER_CLUSTER`.
 */
export function createHostGuard(
  entry: Entry,
  { store, clock }: { store: Pick<Store, 'prisma'>; clock: Pick<Clock, 'now'> },
): HostGuard {
  let reference: HostIdentity | undefined;
  let isLoaded = listEndpoints(entry).length === 1;
  const load = async () => {
    const stored = await readReferenceHost(store, entry);
    reference ??= stored;
    isLoaded = true;
  };
  const save = async (identity: HostIdentity) => {
    reference = identity;
    const referenceHost = JSON.stringify(identity);
    const isNew = { OR: [{ referenceHost: null }, { referenceHost: { not: referenceHost } }] };
    await store.prisma.cluster.updateMany({ where: { id: entry.id, ...isNew }, data: { referenceHost } });
  };
  return (endpoint, transport) => {
    let checkedAt = -Infinity;
    const check = async (request: TransportRequest) => {
      if (Math.abs(clock.now() - checkedAt) < maxAgeMs) return;
      const identity = await identify(endpoint, transport, request);
      if (!identity) return;
      if (!reference || reference.endpoint === endpoint) await save(identity);
      else if (areDifferentClusters(reference, identity)) {
        const message = describeForeignHost('this host', reference.endpoint);
        throw new TransportError({ phase: 'connect', code: 'OTHER_CLUSTER', message });
      }
      checkedAt = clock.now();
    };
    return async (request) => {
      if (!isLoaded) await load();
      const isReference = (reference?.endpoint ?? endpoint) === endpoint;
      if (!isReference) await check(request);
      const response = await transport(request).catch((error: unknown) => {
        // Another machine may have the address when it answers again.
        if (!isReference) checkedAt = -Infinity;
        throw error;
      });
      if (!isReference || request.path !== statusPath || ![200, 403].includes(response.status))
        return response;
      // Every scan reads the status, which shows whether the host has created, joined or left a cluster.
      const status = statusResponse.safeParse(parseEnvelope(response.body)?.data).data;
      if (reference && areDifferentClusters(reference, { endpoint, status })) checkedAt = -Infinity;
      // If the refresh fails, the next status request repeats it.
      await check(request).catch(() => undefined);
      return response;
    };
  };
}

/**
 * Asks a host for its identity, with the credentials of `request`. Returns undefined if they are missing, as in a
 * login, or rejected. The request itself then gets no access either.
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
    // Only a missing privilege or endpoint is a lasting reason to know less about a host.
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

/** Keeps only the parts of a host's answers that identify its cluster. */
export function toHostIdentity(endpoint: string, authority?: string, status?: ClusterStatus): HostIdentity {
  return hostIdentitySchema.parse({ endpoint, authority, status });
}
