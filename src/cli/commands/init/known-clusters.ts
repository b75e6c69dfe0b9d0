/** Recognizes a cluster of the clusters file at a new address, and lets an entry follow a host that left its cluster. */
import type { ClusterConfig } from '../../../config/config.ts';
import { loadDatabaseUrl } from '../../../config/loader.ts';
import { readIdentity, withDiagnosticClient } from '../../../features/doctor/index.ts';
import {
  areDifferentClusters,
  isPlausibleIdentityChange,
  readReferenceHost,
  type HostIdentity,
} from '../../../inventory/host-identity.ts';
import type { StoreReader } from '../../../inventory/proof/verification.ts';
import { formatEndpoint, listEndpoints } from '../../../lib/endpoint.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { fetchServerCertificates } from '../../../proxmox/http/tls.ts';
import { UsageError } from '../../errors.ts';
import { areAllExpected } from '../clusters/pin.ts';
import { createStoreReader } from '../doctor.ts';
import { handshakeTimeoutMs } from './hosts.ts';
import { printWarnings, promptChoice, type SetupContext } from './prompts.ts';

export function createSetupStoreReader(context: SetupContext): StoreReader {
  return createStoreReader({ databaseUrl: loadDatabaseUrl(context) }, context.folder);
}

export function listPins({ tls }: ClusterConfig): string[] {
  return tls.mode === 'fingerprint' ? [tls.sha256].flat() : [];
}

/**
 * Lists the clusters that respond at none of their addresses. Only these can have moved: a host that has left a
 * cluster, or was cloned from a node's disk, has the same certificate and CA too.
 */
export async function listUnreachable(
  { signal }: SetupContext,
  clusters: readonly ClusterConfig[],
): Promise<ClusterConfig[]> {
  const results = clusters.map(async (cluster) => {
    const seen = await fetchServerCertificates(listEndpoints(cluster), {
      signal,
      timeoutMs: handshakeTimeoutMs,
    });
    const pins = listPins(cluster);
    return seen.certificates.some(({ sha256 }) => pins.length === 0 || areAllExpected([sha256], pins))
      ? []
      : [cluster];
  });
  return (await Promise.all(results)).flat();
}

/** Returns whether a host has a cluster's pinned certificate or CA, and is not known to have left that cluster. */
function isSameCluster(
  stored: HostIdentity | undefined,
  answer: HostIdentity | undefined,
  isPinned: boolean,
): boolean {
  if (!stored || !answer) return isPinned;
  const hasSameAuthority = stored.authority !== undefined && stored.authority === answer.authority;
  return (
    (isPinned || hasSameAuthority) &&
    (!areDifferentClusters(stored, answer) || isPlausibleIdentityChange(stored, answer))
  );
}

/**
 * Finds the candidate that now answers at another address.
 *
 * @param options.connect - Returns the settings with which the new address is asked.
 * @param options.isPinned - Whether the candidates pin the certificate of the new address.
 */
export async function findMovedCluster(
  context: SetupContext,
  candidates: readonly ClusterConfig[],
  { connect, isPinned }: { connect: (saved: ClusterConfig) => ClusterConfig; isPinned: boolean },
): Promise<ClusterConfig | undefined> {
  for (const saved of candidates) {
    const stored = await createSetupStoreReader(context)((store) => readReferenceHost(store, saved));
    if (isSameCluster(stored, stored && (await askHost(context, connect(saved))), isPinned)) return saved;
  }
  return undefined;
}

/**
 * Lets the administrator decide whether a host that only reports a cluster's CA gets that entry's credentials, because
 * any host can report any CA. Naming the entry with `--id`, or entering all its credentials, is such a decision.
 *
 * @param token - The API token that was entered for the host.
 * @throws {UsageError} If the move is not confirmed.
 */
export async function confirmMove(context: SetupContext, saved: ClusterConfig, token: string): Promise<void> {
  const hasCredentials = token === saved.token?.reveal() && !saved.password && !saved.headers;
  if (hasCredentials || context.options.id === saved.id) return;
  const isConfirmed = await promptChoice(context, `Is this cluster ${saved.id} at a new address?`, [
    [false, 'No, cancel the setup'],
    [true, 'Yes, update its entry and send its credentials to this host'],
  ]);
  if (isConfirmed) return;
  throw new UsageError(
    `This host reports the CA of cluster ${saved.id}. To update that entry and send its credentials to this host, pass --id ${saved.id}. If it is a separate copy, run the setup while ${saved.id} is reachable.`,
  );
}

async function askHost(context: SetupContext, cluster: ClusterConfig): Promise<HostIdentity | undefined> {
  if (!cluster.token && !cluster.password) return undefined;
  return withDiagnosticClient(cluster, context, (client) =>
    ignoreProxmoxError(readIdentity(client, formatEndpoint(cluster))),
  );
}

/** Forgets the identity of an entry whose only host was refused, as the message about that host offers. */
export async function followOnlyHost(context: SetupContext, cluster: ClusterConfig): Promise<void> {
  if (listEndpoints(cluster).length > 1) return;
  const endpoint = formatEndpoint(cluster);
  await createSetupStoreReader(context)(async (store) => {
    if (!(await readReferenceHost(store, cluster))?.foreign.includes(endpoint)) return;
    await store.prisma.cluster.update({ where: { id: cluster.id }, data: { referenceHost: null } });
    printWarnings(context, [
      `${endpoint} has left its former cluster. Entry ${cluster.id} now follows this host.`,
    ]);
  });
}
