import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { buildPath, type CallOptions } from '../http/call.ts';
import { listOf, maybe, text } from '../lenient-schemas.ts';

export interface Version {
  /** `9.2.11` */
  version: string;
  /** `9.2` */
  release: string;
  repoid: string;
}

const versionResponse = z.object({ version: text, release: text, repoid: text });

/** The version of the node that answers; nodes of one cluster may differ during an upgrade. */
export function getVersion(client: ProxmoxClient, options?: CallOptions): Promise<Version> {
  return client.call({ method: 'GET', path: '/version', schema: versionResponse, ...options });
}

/** The version of one node. */
export function getNodeVersion(client: ProxmoxClient, node: string, options?: CallOptions): Promise<Version> {
  return client.call({
    method: 'GET',
    path: buildPath('nodes', node, 'version'),
    schema: versionResponse,
    ...options,
  });
}

const bridgesResponse = listOf(z.object({ iface: text }).transform(({ iface }) => iface));

/**
 * Bridges and networks of SDN that guests on a node can be plugged into, cut to those that the caller may use: without
 * SDN.Use or SDN.Audit the list is empty.
 */
export function listBridges(client: ProxmoxClient, node: string, options?: CallOptions): Promise<string[]> {
  const path = buildPath('nodes', node, 'network');
  return client.call({
    method: 'GET',
    path,
    parameters: { type: 'any_bridge' },
    schema: bridgesResponse,
    ...options,
  });
}

const caFingerprintResponse = listOf(
  z.object({ filename: maybe(text), fingerprint: maybe(text), subject: maybe(text) }),
).transform((rows) => rows.find(isClusterCa)?.fingerprint);

/**
 * Fingerprint of the authority that a cluster made for itself when it began: all its nodes have it, and no other cluster.
 * Undefined where there is none, or somebody's own in its place, which may serve several clusters. Everybody may ask.
 */
export function getClusterCaFingerprint(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<string | undefined> {
  return client.call({
    method: 'GET',
    path: '/nodes/localhost/certificates/info',
    schema: caFingerprintResponse,
    ...options,
  });
}

function isClusterCa({ filename, subject }: { filename?: string; subject?: string }): boolean {
  return (
    filename?.endsWith('pve-root-ca.pem') === true && subject?.includes('PVE Cluster Manager CA') === true
  );
}
