import type { Command } from 'commander';
import type { ClusterConfig } from '../../../config/config.ts';
import { defaultProxmoxPort } from '../../../domain/defaults.ts';
import { withDiagnosticClient } from '../../../features/doctor/index.ts';
import { parseEndpoint, type Endpoint } from '../../../lib/endpoint.ts';
import { didYouMean } from '../../../lib/suggestions.ts';
import { listClusterResources, type ClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getVersion } from '../../../proxmox/endpoints/nodes.ts';
import { fetchServerCertificate, type ServerCertificate } from '../../../proxmox/http/tls.ts';
import { TransportError } from '../../../proxmox/http/transport.ts';
import { listConfiguredContent } from '../../../proxmox/storage-types.ts';
import { parsePortArgument } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { formatBytes } from '../../output/format.ts';
import { createTable } from '../../output/table.ts';
import { writeBlocks, writeJson, writeLine, type Block } from '../../output/writer.ts';
import { addStoreOptions, loadSettings, type SettingOptions } from '../../settings.ts';

interface ProbeOptions extends SettingOptions {
  readonly pvePort?: number;
}

/** Cluster information that Proxmox returns only to authenticated clients. */
interface ClusterDetails extends Pick<ClusterResources, 'nodes' | 'storages'> {
  readonly version: string;
}

export function registerProbe(group: Command, context: CliContext): void {
  const command = group
    .command('probe')
    .description("show a host's certificate and, for a configured cluster, its version, nodes and storages")
    .argument('<host>', 'host[:port], or the ID of a configured cluster')
    .option('--pve-port <number>', `Proxmox API port (default: ${defaultProxmoxPort})`, parsePortArgument)
    .option('--json', 'print JSON');
  addStoreOptions(command).action((host: string, options: ProbeOptions) => probe(host, options, context));
}

async function probe(target: string, options: ProbeOptions, context: CliContext): Promise<void> {
  const { clusters } = loadSettings(context, options);
  const { cluster, endpoint } = resolveTarget(target, clusters, options.pvePort);
  const certificate = await fetchCertificate(endpoint, clusters, context.signal);
  const { stdout } = context;
  if (!options.json) for (const line of describeCertificate(certificate, cluster)) writeLine(stdout, line);
  const details = cluster ? await fetchClusterDetails(cluster, context) : undefined;
  const { pem: _pem, isVerified: _isVerified, ...summary } = certificate;
  if (options.json) writeJson(stdout, { certificate: summary, clusterId: cluster?.id, ...details });
  else writeBlocks(context, details ? describeClusterDetails(details) : unconfiguredHostHint);
}

/** Fetches a host's certificate. An unresolvable host name is treated as a mistyped cluster ID. */
async function fetchCertificate(
  endpoint: Endpoint,
  clusters: readonly ClusterConfig[],
  signal: AbortSignal,
): Promise<ServerCertificate> {
  try {
    return await fetchServerCertificate({ ...endpoint, signal });
  } catch (error) {
    const { host } = endpoint;
    if (!(error instanceof TransportError) || !/^(ENOTFOUND|EAI_AGAIN)$/.test(error.code)) throw error;
    if (clusters.some((cluster) => cluster.host === host)) throw error;
    const ids = clusters.map(({ id }) => id);
    const message = `${host} is neither a configured cluster (${ids.join(', ') || 'none'}) nor a resolvable host name${didYouMean(host, ids)}`;
    throw new CommandFailed('CLUSTER_NOT_FOUND', message);
  }
}

/** Resolves a cluster ID or host to an endpoint and the matching configured cluster, if any. */
function resolveTarget(
  target: string,
  clusters: readonly ClusterConfig[],
  port: number | undefined,
): { cluster?: ClusterConfig; endpoint: Endpoint } {
  const named = clusters.find(({ id }) => id === target);
  if (named) return { cluster: named, endpoint: { host: named.host, port: port ?? named.port } };
  const parsed = parseEndpoint(target);
  if (!parsed)
    throw new UsageError(
      `${target} is neither a configured cluster ID nor a host such as pve1 or [::1]:8006`,
    );
  const targetPort = parsed.port ?? port;
  const cluster = clusters.find(
    (entry) => entry.host === parsed.host && entry.port === (targetPort ?? entry.port),
  );
  return { cluster, endpoint: { host: parsed.host, port: targetPort ?? cluster?.port } };
}

const unconfiguredHostHint = [
  'Verify the fingerprint with "pvenode cert info" on a node. To see the version,',
  'nodes and storages, add the host to the clusters file with credentials and',
  'this fingerprint.',
];

/** Fetches the version, nodes and storages. Credentials are sent only if the certificate is trusted. */
function fetchClusterDetails(cluster: ClusterConfig, context: CliContext): Promise<ClusterDetails> {
  return withDiagnosticClient(cluster, context, async (client) => {
    const { version } = await getVersion(client);
    const { nodes, storages } = await listClusterResources(client);
    return { version, nodes, storages };
  });
}

function describeCertificate(certificate: ServerCertificate, cluster: ClusterConfig | undefined): string[] {
  const { subject, issuer, validFrom, validTo, sha256 } = certificate;
  return [
    `subject      ${subject}`,
    `issuer       ${issuer}`,
    `valid        ${validFrom} to ${validTo}`,
    `fingerprint  ${sha256}`,
    ...(cluster ? [`trust        ${cluster.tls.mode}`] : [`to pin       "fingerprint": "${sha256}"`]),
  ];
}

function describeClusterDetails({ version, nodes, storages }: ClusterDetails): Block[] {
  return [
    `version      Proxmox VE ${version}`,
    createTable(
      ['node', 'status', 'cores', 'memory'],
      nodes.map((node) => [node.node, node.status, node.cores, formatSize(node.memory)]),
    ),
    createTable(
      ['storage', 'node', 'type', 'shared', 'content', 'used', 'size'],
      storages.map((entry) => [
        entry.storage,
        entry.node,
        entry.type,
        entry.shared,
        listConfiguredContent(entry.content).join(' '),
        formatSize(entry.used),
        formatSize(entry.total),
      ]),
    ),
  ];
}

function formatSize(bytes: number | undefined): string | undefined {
  return bytes === undefined ? undefined : formatBytes(bytes);
}
