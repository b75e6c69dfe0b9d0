import { listConfigVolumes, parseDrive } from '../engine/drives.ts';
import { ApiError, serverError } from '../errors.ts';
import { requirePrivilege } from '../guests/privileges.ts';
import { requireUsable } from '../storage/access.ts';
import { type ApiCall, forkWorker, requireCallGuest } from './call.ts';

const backupMs = 2000;

/**
 * Handles `POST /nodes/{node}/vzdump` for one container without further mount points, or one VM without disks, and
 * prunes nothing. It follows pve-manager's `VZDump.pm`.
 */
export function backUpGuest(call: ApiCall): Promise<string> {
  const { cluster, identity, node, parameters } = call;
  const guest = requireCallGuest(call, cluster.guests.get(parameters.requireInteger('vmid'))?.type ?? 'lxc');
  const storage = requireUsable(cluster, parameters.require('storage'), node);
  requirePrivilege(cluster, identity, `/storage/${storage.id}`, 'Datastore.AllocateSpace');
  requirePrivilege(cluster, identity, `/vms/${guest.vmid}`, 'VM.Backup');
  if (guest.type === 'qemu' && listConfigVolumes(guest.config).length > 0)
    throw new ApiError(
      501,
      'The backup of a VM with disks is not simulated. Use the control step restore-guest.',
    );
  return forkWorker(call, { type: 'vzdump', id: guest.vmid }, async ({ worker }) => {
    const root = cluster.volumes.findById(
      parseDrive('rootfs', guest.config.get('rootfs') ?? '').volume,
      node,
    );
    if ((guest.type === 'lxc' && !root) || guest.config.has('lock') || !storage.content.includes('backup'))
      throw serverError('job errors');
    const { rootfs: _rootfs, ...config } = Object.fromEntries(guest.config);
    const time = new Date(cluster.clock.now())
      .toISOString()
      .slice(0, 19)
      .replaceAll(/[-:]/g, '_')
      .replace('T', '-');
    cluster.guests.setLock(guest, 'backup');
    await worker.sleep(backupMs);
    const format = guest.type === 'qemu' ? 'vma' : 'tar';
    const size = root?.data ?? 0;
    cluster.volumes.add({
      storage: storage.id,
      node: storage.shared ? undefined : node,
      name: `backup/vzdump-${guest.type}-${guest.vmid}-${time}.${format}`,
      vmid: guest.vmid,
      format,
      content: 'backup',
      size,
      data: size,
      image: root?.image,
      backup: {
        config,
        firewall: guest.firewall,
        rootSize: root?.size ?? 0,
        notes: parameters.text('notes-template'),
      },
      createdAt: cluster.nowSeconds(),
    });
    cluster.guests.setLock(guest, undefined);
  });
}
