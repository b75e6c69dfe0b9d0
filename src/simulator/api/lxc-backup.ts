import { parseDrive } from '../engine/drives.ts';
import { serverError } from '../errors.ts';
import { requirePrivilege } from '../guests/privileges.ts';
import { requireUsable } from '../storage/access.ts';
import { type ApiCall, forkWorker, requireCallGuest } from './call.ts';

const backupMs = 2000;

/**
 * Handles `POST /nodes/{node}/vzdump` for one container without further mount points, and prunes nothing. It follows
 * pve-manager's `VZDump.pm`. No recording covers it.
 */
export function backUpContainer(call: ApiCall): Promise<string> {
  const { cluster, identity, node, parameters } = call;
  const guest = requireCallGuest(call, 'lxc');
  const storage = requireUsable(cluster, parameters.require('storage'), node);
  requirePrivilege(cluster, identity, `/storage/${storage.id}`, 'Datastore.AllocateSpace');
  requirePrivilege(cluster, identity, `/vms/${guest.vmid}`, 'VM.Backup');
  return forkWorker(call, { type: 'vzdump', id: guest.vmid }, async ({ worker }) => {
    const { rootfs = '', ...config } = Object.fromEntries(guest.config);
    const root = cluster.volumes.findById(parseDrive('rootfs', rootfs).volume, node);
    if (!root || 'lock' in config || !storage.content.includes('backup')) throw serverError('job errors');
    cluster.guests.setLock(guest, 'backup');
    await worker.sleep(backupMs);
    const time = new Date(cluster.clock.now())
      .toISOString()
      .slice(0, 19)
      .replaceAll(/[-:]/g, '_')
      .replace('T', '-');
    const notes = parameters.text('notes-template');
    cluster.volumes.add({
      storage: storage.id,
      node: storage.shared ? undefined : node,
      name: `backup/vzdump-lxc-${guest.vmid}-${time}.tar`,
      vmid: guest.vmid,
      format: 'tar',
      content: 'backup',
      size: root.data,
      data: root.data,
      image: root.image,
      backup: { config, rootSize: root.size, notes },
      createdAt: cluster.nowSeconds(),
    });
    cluster.guests.setLock(guest, undefined);
  });
}
