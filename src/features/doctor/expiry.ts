import type { ClusterConfig } from '../../config/config.ts';
import { parseTokenId } from '../../domain/account.ts';
import { listEndpoints } from '../../lib/endpoint.ts';
import { getTokenExpiry } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { fetchServerCertificates } from '../../proxmox/http/tls.ts';
import type { RecordedScan } from '../replication/index.ts';

const intervalMs = 10 * 60_000;
/** Short, because the scan waits for a host that is off. */
const handshakeTimeoutMs = 2000;

/** Creates a scan listener that stores when the pinned certificates and the API token expire, every ten minutes. */
export function createExpiryMonitor(
  clusters: readonly ClusterConfig[],
): (scan: RecordedScan) => Promise<void> {
  const checkedAt = new Map<string, number>();
  return async (scan) => {
    const { store, observation } = scan;
    const { clusterId: id, at } = observation;
    const cluster = clusters.find((candidate) => candidate.id === id);
    if (!cluster || Math.abs(at - (checkedAt.get(id) ?? -Infinity)) < intervalMs) return;
    // After a failed request, the token's date is undefined, which keeps the stored one.
    const data = {
      pinExpiresAt: await readPinExpiry(cluster, scan),
      tokenExpiresAt: await ignoreProxmoxError(readTokenExpiry(scan)),
    };
    await store.transaction((database) => database.cluster.updateMany({ where: { id }, data }));
    checkedAt.set(id, at);
  };
}

/** Returns the earliest expiry time among the hosts that respond, including those that only serve as fallbacks. */
async function readPinExpiry(cluster: ClusterConfig, { client, signal }: RecordedScan): Promise<Date | null> {
  if (cluster.tls.mode !== 'fingerprint') return null;
  const hosts = listEndpoints(cluster);
  const { certificates } = await fetchServerCertificates(hosts.length > 1 ? hosts : [], {
    signal,
    timeoutMs: handshakeTimeoutMs,
  });
  const ends = [client.certificateEnd(), ...certificates.map(({ validTo }) => Date.parse(validTo))];
  const earliest = Math.min(...ends.map((end) => end || Infinity));
  return earliest === Infinity ? null : new Date(earliest);
}

async function readTokenExpiry({ client, signal }: RecordedScan): Promise<Date | null> {
  const token = parseTokenId(client.account ?? '');
  return (
    (token && (await ignoreProxmoxError(getTokenExpiry(client, token, { signal }), 'FORBIDDEN'))) ?? null
  );
}
