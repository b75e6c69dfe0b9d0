import { formatMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ProxmoxClient } from '../../../../src/proxmox/client.ts';
import { createTestClient } from '../../../proxmox/support/recorded.ts';

/** Creates a client for a cluster whose only guest is 200 on pve1, optionally with a student marker. */
export function connectToStudent({
  markedClass,
  classKey,
  ...config
}: { markedClass?: number; classKey?: string } & object): ProxmoxClient {
  const vmid = 200;
  const marker = { kind: 'student', vmid, source: 100, generation: '0'.repeat(16), token: 't' } as const;
  const description = markedClass && formatMarker({ ...marker, classId: markedClass, classKey });
  const guest = { id: `qemu/${vmid}`, type: 'qemu', vmid, node: 'pve1', status: 'stopped' };
  const responses = {
    '/cluster/resources': [guest],
    '/config': { description, digest: 'd', ...config },
    '/status/current': guest,
    '/access/permissions': {},
  };
  return createTestClient(async ({ path }) => {
    const data = Object.entries(responses).find(([part]) => path.includes(part))?.[1] ?? [];
    return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
  }).client;
}
