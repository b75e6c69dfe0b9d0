import type { ProxmoxClient } from '../../../proxmox/client.ts';
import type { Lease } from '../lease.ts';

/**
 * A client that changes nothing once the lease of its cluster may be another server's. That is looked at when a request is sent,
 * not when it was asked for: this process may have stood still in between.
 */
export function guardClient(client: ProxmoxClient, lease: Pick<Lease, 'assertHeld'>): ProxmoxClient {
  const { clusterId, isRoot, clock, random } = client;
  const beforeSending = () => lease.assertHeld();
  return {
    clusterId,
    isRoot,
    clock,
    random,
    call: (call) => client.call(call.method === 'GET' ? call : { ...call, beforeSending }),
    certificateEnd: () => client.certificateEnd(),
    close: () => client.close(),
  };
}
