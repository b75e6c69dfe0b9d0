/**
 * Keeps a workflow, its server and the cleanup away from the guests outside their VMID range. Permissions cannot do
 * that, because Proxmox deletes the ACL of a VMID together with its guest.
 */
import { HubError } from '../../../src/lib/hub-error.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { ProxmoxError } from '../../../src/proxmox/errors.ts';
import type { Call } from '../../../src/proxmox/http/call.ts';
import { formatRange, isInRange, type VmidRange } from './vmids.ts';

/** The API paths of a guest, its tasks, disks and backups, and its ACL path. Each pattern captures the VMID. */
const guestPaths = [
  /^\/nodes\/[^/]+\/(?:qemu|lxc)\/(\d+)/,
  /\/tasks\/UPID:(?:[^:]*:){5}(\d+):/,
  // A linked clone's volume ID names its base first, and its owner last.
  /\/content\b.*[:/](?:vm|base|subvol|basevol|vzdump-qemu|vzdump-lxc)-(\d+)-/,
  /^\/vms\/(\d+)/,
];
const guestParameters = ['vmid', 'newid', 'vms', 'target-vmid'];

/** Lists the guests that a request would create, change or lock. */
function listAffectedVmids({ method, path, parameters = {} }: Call<unknown>): number[] {
  if (method === 'GET') return [];
  const paths = [decodeURIComponent(path), String(parameters['path'] ?? '')];
  return [
    ...paths.flatMap((text) => guestPaths.flatMap((pattern) => pattern.exec(text)?.[1] ?? [])),
    ...guestParameters.flatMap((name) => String(parameters[name] ?? '').match(/\d+/g) ?? []),
  ].map(Number);
}

function findRefusal(range: VmidRange, vmids: readonly number[]): string | undefined {
  const outside = vmids.find((vmid) => !isInRange(range, vmid));
  if (outside === undefined) return undefined;
  return `The test refuses to act on guest ${outside}, which is outside the VMIDs ${formatRange(range)}`;
}

/** Returns a client that reads everything, but fails with `FORBIDDEN` instead of acting on a guest outside the range. */
export function confineClient(client: ProxmoxClient, range: VmidRange): ProxmoxClient {
  return {
    ...client,
    call: (call) => {
      const serverMessage = findRefusal(range, listAffectedVmids(call));
      if (serverMessage === undefined) return client.call(call);
      const request = { clusterId: client.clusterId, method: call.method, path: call.path };
      const failure = { code: 'FORBIDDEN', retryable: 'never' } as const;
      return Promise.reject(new ProxmoxError({ ...request, failure, serverMessage }));
    },
  };
}

/** Guards an action that bypasses the API. @throws {HubError} `OUTSIDE_RANGE` */
export function requireInRange(range: VmidRange, { vmid }: { vmid: number }): void {
  const refusal = findRefusal(range, [vmid]);
  if (refusal !== undefined) throw new HubError('OUTSIDE_RANGE', refusal);
}
