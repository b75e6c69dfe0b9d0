/** Backs up and restores a container through Proxmox's API. */
import { ok } from 'node:assert/strict';
import { listStorageContent } from '../../../src/proxmox/endpoints/storages.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import { buildPath, type Parameters } from '../../../src/proxmox/http/call.ts';
import { upidSchema } from '../../../src/proxmox/tasks/upid.ts';
import type { Backup, Lab } from './lab.ts';
import { runTask, type TaskContext } from './tasks.ts';

/**
 * The backup's notes hold the container's name, by which the cleanup tells it from other backups of that VMID. Unless
 * the backup storage is shared, it can be restored only on the container's node.
 */
export async function backUpContainer(
  tasks: TaskContext,
  { kind, node, vmid, name }: GuestAddress & { name: string },
  { storage, backupStorage }: Pick<Lab, 'storage' | 'backupStorage'>,
): Promise<Backup> {
  ok(kind === 'lxc' && backupStorage !== undefined, 'This workflow must declare hasBackup');
  const { client } = tasks;
  const post = (path: string, parameters: Parameters) =>
    runTask(tasks, () => client.call({ method: 'POST', path, parameters, schema: upidSchema }));
  // By default, Proxmox would prune the backups of an earlier guest with this VMID.
  await post(buildPath('nodes', node, 'vzdump'), {
    vmid,
    storage: backupStorage,
    remove: false,
    'notes-template': name,
  });
  const backups = await listStorageContent(
    client,
    { node, storage: backupStorage },
    { content: 'backup', vmid },
  );
  const archive = backups.find(({ notes }) => notes === name);
  ok(archive, `${backupStorage} on ${node} lists no backup of ${name}`);
  return {
    restore: (place) =>
      post(buildPath('nodes', place.node, 'lxc'), {
        vmid: place.vmid,
        ostemplate: archive.volume,
        restore: true,
        storage,
      }),
  };
}
