/** Finds the other nodes of a new cluster, so that it stays reachable while the entered node reboots. */
import { isIP } from 'node:net';
import type { ClusterConfig } from '../../../config/config.ts';
import { isLoopback } from '../../../config/environment.ts';
import { defaultProxmoxPort } from '../../../domain/defaults.ts';
import { withDiagnosticClient } from '../../../features/doctor/index.ts';
import { formatEndpoint, listEndpoints, parseEndpoint, type NodeEndpoint } from '../../../lib/endpoint.ts';
import { getClusterStatus, type ClusterMember } from '../../../proxmox/endpoints/cluster.ts';
import { listNodeFingerprints } from '../../../proxmox/endpoints/nodes.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { fetchServerCertificates, type ServerCertificate } from '../../../proxmox/http/tls.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks } from '../../output/writer.ts';
import { areAllExpected } from '../clusters/pin.ts';
import { printWarnings, type SetupContext } from './prompts.ts';

/** An address, and the certificate that it presented. */
export type VerifiedHost = NodeEndpoint & Pick<ServerCertificate, 'sha256' | 'isVerified'>;

/** All addresses are tried at once, so this is the longest wait for nodes that are off or filtered. */
export const handshakeTimeoutMs = 3000;

/**
 * Lists the addresses at which a node may respond, the preferred one first. A public authority certifies names, so the
 * node's name in the entered domain is tried, too. Behind a tunnel, other networks are not the cluster's.
 */
export function listCandidates(
  { name, ip }: Pick<ClusterMember, 'name' | 'ip'>,
  entered: NodeEndpoint,
): NodeEndpoint[] {
  const domain = isIP(entered.host) ? undefined : /\..+/.exec(entered.host)?.[0];
  return [ip, domain && name + domain]
    .flatMap((text) => parseEndpoint(text ?? '')?.host ?? [])
    .filter((host) => isLoopback(host) || !isLoopback(entered.host))
    .flatMap((host) => [...new Set([entered.port, defaultProxmoxPort])].map((port) => ({ host, port })));
}

/**
 * Chooses the address of a node that may receive the token, or returns why there is none.
 *
 * @param trust.reported - The node's fingerprint according to the already trusted connection.
 * @param trust.isPinned - Whether the entry has pins. Otherwise it gets none, because they would refuse renewals.
 */
export function chooseHost(
  answers: readonly VerifiedHost[],
  { reported = '', isPinned }: { reported: string | undefined; isPinned: boolean },
): VerifiedHost | string {
  if (answers.length === 0) return 'not reachable';
  const genuine = answers.filter(({ sha256 }) => areAllExpected([sha256], [reported]));
  if (genuine.length === 0) return 'not the certificate that the cluster reports';
  return genuine.find(({ isVerified }) => isPinned || isVerified) ?? 'no certificate of a trusted authority';
}

/** Returns an address for each further node, and names the nodes without one. Sends them only a TLS handshake. */
export async function findOtherHosts(context: SetupContext, cluster: ClusterConfig): Promise<VerifiedHost[]> {
  const { signal } = context;
  const entered = listEndpoints(cluster);
  const views = await Promise.all(entered.map((endpoint) => readMembers(context, cluster, endpoint)));
  const members = views.flat();
  const others = (views.find((view) => view.length > 0) ?? []).filter(
    ({ name }) => !members.some((member) => member.local && member.name === name),
  );
  const results = await Promise.all(
    others.map(async ({ reported, ...member }) => {
      const answers = listCandidates(member, cluster).map(async (endpoint) => {
        const seen = await fetchServerCertificates([endpoint], { signal, timeoutMs: handshakeTimeoutMs });
        return seen.certificates.map(({ sha256, isVerified }) => ({ ...endpoint, sha256, isVerified }));
      });
      const trust = { reported, isPinned: cluster.tls.mode === 'fingerprint' };
      return { name: member.name, host: chooseHost((await Promise.all(answers)).flat(), trust) };
    }),
  );
  const added = new Map(
    results.flatMap(({ host }) => (typeof host === 'string' ? [] : [[formatEndpoint(host), host] as const])),
  );
  for (const endpoint of entered) added.delete(formatEndpoint(endpoint));
  if (results.length > 0) writeBlocks(context, ['']);
  const message = `Verified and added for failover: ${[...added.keys()].join(', ')}`;
  if (added.size > 0) writeBlocks(context, [createNote(styled('green', '✓'), message)]);
  const missing = results.flatMap(({ name, host }) => (typeof host === 'string' ? `${name} (${host})` : []));
  const limit = isLoopback(cluster.host)
    ? ' Only loopback addresses were tried, because you entered one.'
    : '';
  if (missing.length > 0)
    printWarnings(context, [
      `Not added for failover: ${missing.join(', ')}.${limit} To add a node later, see "Hosts and failover" in docs/installation.md.`,
    ]);
  return [...added.values()];
}

/** Asks one entered address for the members and their fingerprints. The list is empty if it does not tell. */
function readMembers(context: SetupContext, cluster: ClusterConfig, endpoint: NodeEndpoint) {
  const { signal } = context;
  return withDiagnosticClient({ ...cluster, ...endpoint, alternatives: [] }, context, async (client) => {
    const fingerprints = await ignoreProxmoxError(listNodeFingerprints(client, { signal }));
    const status = await ignoreProxmoxError(getClusterStatus(client, { signal }));
    return (status?.members ?? []).map((member) => ({ ...member, reported: fingerprints?.get(member.name) }));
  });
}
