import { listConfigVolumes } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import type { Volume } from '../engine/volumes.ts';
import { serverError } from '../errors.ts';
import { requireUnlocked } from '../guests/guest-lock.ts';
import { adoptBackupIdentity, checkBackupOwner, readUid } from '../guests/restore.ts';
import { reserveVmid } from '../guests/vmids.ts';
import { describePath } from '../storage/access.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { type ApiCall, forkWorker } from './call.ts';

/** Handles `POST /nodes/{node}/qemu` with an `archive`, which holds a VM without disks. */
export function restoreVm(call: ApiCall): Promise<string> {
  const { cluster, node, parameters } = call;
  const vmid = parameters.requireInteger('vmid');
  const refuse = (reason: string) => serverError(`unable to restore VM ${vmid} - ${reason}`);
  const existing = parameters.flag('force') ? cluster.guests.find(vmid, 'qemu', node) : undefined;
  if (existing) requireUnlocked(existing);
  const archive = cluster.volumes.findById(parameters.require('archive'), node);
  if (!archive?.backup) throw serverError(`volume '${parameters.require('archive')}' does not exist`);
  const { config, firewall } = archive.backup;
  const uids = { previous: readUid(existing?.config.get('meta')), saved: readUid(config['meta']) };
  const guest = existing ?? reserveVmid(cluster, { vmid, type: 'qemu', node }, { refuse });
  return forkWorker(call, { type: 'qmrestore', id: vmid }, async (work) => {
    logExtraction(work, archive);
    checkBackupOwner(work, guest, {
      ...uids,
      allowsMismatch: parameters.flag('allow-identity-mismatch') ?? false,
    });
    // A backup without a firewall leaves the guest's file in place.
    guest.firewall = firewall ?? guest.firewall;
    replaceConfig(work, guest, new Map(Object.entries(config)));
    for (const line of adoptBackupIdentity(cluster, guest, uids)) work.worker.log(line);
  });
}

function logExtraction({ cluster, worker, node }: StorageCall, archive: Volume): void {
  const folder = `/var/tmp/vzdumptmp${cluster.nextPid(node)}`;
  const path = describePath(cluster.requireStorage(archive.storage), archive.name);
  worker.log(`restore vma archive: vma extract -v -r ${folder}.fifo ${path} ${folder}`);
}

/** The disks of an overwritten VM that the backup lacks become unused. */
function replaceConfig({ cluster, worker }: StorageCall, guest: Guest, config: Map<string, string>): void {
  if (config.has('vmgenid')) config.set('vmgenid', cluster.randomUuid());
  worker.log('rescan volumes...');
  for (const [index, { volume }] of listConfigVolumes(guest.config).entries()) {
    worker.log(`VM ${guest.vmid} add unreferenced volume '${volume}' as 'unused${index}' to config`);
    config.set(`unused${index}`, volume);
  }
  cluster.guests.replaceConfig(guest, config);
}
