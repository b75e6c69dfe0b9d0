import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { ignoreProxmoxError } from '../errors.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import { listOf, maybe, maybeFlag, number, sortedListOf, text } from '../lenient-schemas.ts';

export interface Version {
  /** The full version, such as `9.2.11`. */
  version: string;
  /** The major and minor version, such as `9.2`. */
  release: string;
  repoid: string;
}

const versionResponse = z.object({ version: text, release: text, repoid: text });

/** Fetches the responding node's version. During an upgrade, other nodes may run another version. */
export function getVersion(client: ProxmoxClient, options?: CallOptions): Promise<Version> {
  return client.call(get('/version', versionResponse, options));
}

/** Fetches a specific node's Proxmox VE version. */
export function getNodeVersion(client: ProxmoxClient, node: string, options?: CallOptions): Promise<Version> {
  return client.call(get(buildPath('nodes', node, 'version'), versionResponse, options));
}

const versionTimeoutMs = 5_000;

/** Returns a node's version, such as `9.2.11`, or undefined if the node does not report it within a few seconds. */
export async function findNodeVersion(
  client: ProxmoxClient,
  node: string,
  signal?: AbortSignal,
): Promise<string | undefined> {
  const request = getNodeVersion(client, node, { signal, timeoutMs: versionTimeoutMs });
  return (await ignoreProxmoxError(request))?.version;
}

/** Fetches the time since a node booted, in seconds. Requires Sys.Audit. */
export async function getNodeUptime(
  client: ProxmoxClient,
  node: string,
  options?: CallOptions,
): Promise<number> {
  return (await client.call(get(buildPath('nodes', node, 'status'), z.object({ uptime: number }), options)))
    .uptime;
}

const cpuFlagsResponse = z
  .object({ cpuinfo: z.object({ flags: text }) })
  .transform(({ cpuinfo }) => cpuinfo.flags.split(' '));

/** Lists the flags of a node's CPU, as `/proc/cpuinfo` spells them. Requires Sys.Audit. */
export function listCpuFlags(client: ProxmoxClient, node: string, options?: CallOptions): Promise<string[]> {
  return client.call(get(buildPath('nodes', node, 'status'), cpuFlagsResponse, options));
}

/** Applies Proxmox's test for Intel VT or AMD-V to the flags of an x86-64 CPU, which always has SSE2. */
export function lacksKvm(cpuFlags: Iterable<string> | undefined): boolean {
  const flags = new Set(cpuFlags);
  return flags.has('sse2') && !flags.has('vmx') && !flags.has('svm');
}

const bridgesResponse = sortedListOf(
  z
    .object({ iface: text, type: maybe(text), active: maybeFlag })
    .transform(({ iface, type, active }) => ({ name: iface, isPending: type === 'bridge' && !active })),
  ({ name }) => name,
);

/**
 * Lists a node's bridges and SDN networks, except those in `/etc/network/interfaces.d`. A Linux bridge `isPending` until
 * its configuration is applied (observed on Proxmox VE 9.2). The list is empty without SDN.Use or SDN.Audit.
 */
export function listBridges(client: ProxmoxClient, node: string, options?: CallOptions) {
  const path = buildPath('nodes', node, 'network');
  return client.call(get(path, bridgesResponse, { parameters: { type: 'any_bridge' }, ...options }));
}

const machinesResponse = listOf(z.object({ version: text }).transform(({ version }) => version));

/** Lists the machine versions that a node's QEMU supports, such as `9.2` and `9.2+pve1`. */
export function listMachineVersions(
  client: ProxmoxClient,
  node: string,
  options?: CallOptions,
): Promise<string[]> {
  return client.call(
    get(buildPath('nodes', node, 'capabilities', 'qemu', 'machines'), machinesResponse, options),
  );
}

const fingerprintsResponse = listOf(z.object({ node: text, ssl_fingerprint: maybe(text) })).transform(
  (rows) => new Map(rows.map(({ node, ssl_fingerprint: sha256 }) => [node, sha256])),
);

/**
 * Fetches the SHA-256 fingerprint of the certificate that each node serves, by node name. The responding node reads
 * them from the cluster file system, so a node that is off causes no delay. Requires no privileges.
 */
export function listNodeFingerprints(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<ReadonlyMap<string, string | undefined>> {
  return client.call(get('/nodes', fingerprintsResponse, options));
}

export const certificatesPath = '/nodes/localhost/certificates/info';

export const caFingerprintResponse = listOf(
  z.object({ filename: maybe(text), fingerprint: maybe(text), subject: maybe(text) }),
).transform((rows) => rows.find(isClusterCa)?.fingerprint);

/**
 * Fetches the fingerprint of the CA that Proxmox generated for the cluster. Returns undefined if the CA is
 * missing or was replaced by a custom CA, which several clusters may share. Requires no privileges.
 */
export function getClusterCaFingerprint(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<string | undefined> {
  return client.call(get(certificatesPath, caFingerprintResponse, options));
}

function isClusterCa({ filename, subject }: { filename?: string; subject?: string }): boolean {
  return (
    filename?.endsWith('pve-root-ca.pem') === true && subject?.includes('PVE Cluster Manager CA') === true
  );
}
