import type { ClusterConfig } from '../../../config/config.ts';
import {
  areDifferentClusters,
  chooseIdentity,
  describeForeignHost,
  readReferenceHost,
  toHostIdentity,
  type HostIdentity,
} from '../../../inventory/host-identity.ts';
import type { StoreReader } from '../../../inventory/proof/verification.ts';
import { formatEndpoint, listEndpoints } from '../../../lib/endpoint.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { getClusterStatus } from '../../../proxmox/endpoints/cluster.ts';
import { getClusterCaFingerprint } from '../../../proxmox/endpoints/nodes.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { tryRequest, withDiagnosticClient, type DiagnosticClientOptions } from '../client.ts';
import { reportOn, type CheckResult } from '../results.ts';

/**
 * Checks that each host of an entry is usable and that all belong to one cluster. A host of another cluster fails
 * with `OTHER_CLUSTER`. An entry with one host has no other result.
 *
 * @param readStore - Provides the stored identity. Without it, the first host that answers defines the cluster.
 */
export async function checkHosts(
  cluster: ClusterConfig,
  { clock, random, createClient }: DiagnosticClientOptions,
  readStore?: StoreReader,
): Promise<CheckResult[]> {
  const hosts = listEndpoints(cluster);
  const stored = await readStore?.((store) => readReferenceHost(store, cluster));
  if (hosts.length === 1 && !stored) return [];
  const results = await Promise.all(
    hosts.map(async (host) => {
      const endpoint = formatEndpoint(host);
      const single = { ...cluster, ...host, alternatives: [] };
      const read = (client: ProxmoxClient) => tryRequest(readIdentity(client, endpoint));
      return { endpoint, ...(await withDiagnosticClient(single, { clock, random, createClient }, read)) };
    }),
  );
  const answers = results.flatMap((result) => ('value' in result ? [result.value] : []));
  const reference = stored ? chooseIdentity(stored, answers) : answers[0];
  // The connection check reports an entry without a usable host.
  if (!reference || answers.length === 0) return [];
  const { pass, warn, fail } = reportOn('hosts');
  const findings = results.flatMap(({ endpoint, ...result }) => {
    const foreign = describeForeignHost(endpoint, reference);
    if ('value' in result)
      return areDifferentClusters(reference, result.value) ? fail('OTHER_CLUSTER', foreign) : [];
    const { code, message } = result.failure;
    // The nodes of a cluster share their accounts.
    if (code === 'UNAUTHENTICATED' && endpoint !== reference.endpoint)
      return fail('OTHER_CLUSTER', `judging by its rejection of the credentials, ${foreign}`);
    return warn(code, `${endpoint} is not usable: ${message}`);
  });
  return findings.length > 0 || hosts.length === 1
    ? findings
    : [pass(`all ${hosts.length} hosts are in the same cluster`)];
}

/** Asks the client's host which cluster it is in. @throws {ProxmoxError} */
export async function readIdentity(client: ProxmoxClient, endpoint: string): Promise<HostIdentity> {
  // The status is read last, because it makes the client discover other nodes and fail over to them.
  const authority = await ignoreProxmoxError(getClusterCaFingerprint(client), 'FORBIDDEN', 'NOT_IMPLEMENTED');
  return toHostIdentity(endpoint, authority, await ignoreProxmoxError(getClusterStatus(client), 'FORBIDDEN'));
}
