import {
  changeDrive,
  type Drive,
  findFixedSize,
  formatDrive,
  isCdrom,
  listDrives,
} from '../engine/drives.ts';
import { describeConfigPath, type Guest, isTemplate } from '../engine/guests.ts';
import { describeVolume } from '../engine/volumes.ts';
import { serverError } from '../errors.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { convertToBase } from '../storage/volumes.ts';
import { supportsFeature } from './features.ts';
import { requireUnlocked, withGuestLock } from './guest-lock.ts';

/** Checks that a VM can become a template. Called by the request handler and again by the worker. */
export function checkConversion(guest: Guest, disk: string | undefined): void {
  requireUnlocked(guest);
  if (guest.snapshots.size > 0) throw serverError('unable to create template, because VM contains snapshots');
  if (isTemplate(guest) && disk === undefined)
    throw serverError(`you can't convert a template to a template`);
  if (guest.running) throw serverError(`you can't convert a VM to template if VM is running`);
}

/** Runs the `qmtemplate` task, which marks a VM as a template and then converts its disks. */
export async function convertVm(call: StorageCall, guest: Guest, disk: string | undefined): Promise<void> {
  await withGuestLock(call, { type: 'qemu', vmid: guest.vmid }, async () => {
    checkConversion(guest, disk);
    call.cluster.requireWritable(call.node, describeConfigPath('qemu', call.node, guest.vmid));
    await convertDisks(call, guest, disk);
    call.cluster.counts.conversions += 1;
  });
}

/** Marks the guest as a template and converts its disks to base volumes if their storage supports it. */
async function convertDisks(call: StorageCall, guest: Guest, disk?: string): Promise<void> {
  const { cluster } = call;
  cluster.guests.write(guest, ({ config }) => config.set('template', '1'));
  const drives = listDrives(guest.config);
  for (const drive of drives.toSorted(
    (left, right) => Number(hasFixedSize(left)) - Number(hasFixedSize(right)),
  )) {
    if (disk !== undefined && drive.key !== disk) continue;
    const line = await convertDrive(call, drive);
    cluster.guests.write(guest, ({ config }) => config.set(drive.key, line));
  }
}

/** Proxmox converts the EFI disk and the TPM state last. */
const hasFixedSize = (drive: Drive): boolean => findFixedSize(drive) !== undefined;

/** Converts a drive to a base volume if its storage allows, and returns the new drive configuration. */
export async function convertDrive(call: StorageCall, drive: Drive): Promise<string> {
  const { cluster, node } = call;
  if (isCdrom(drive) || !supportsFeature(cluster, drive, { feature: 'template' })) return formatDrive(drive);
  const volume = cluster.volumes.findById(drive.volume, node);
  if (!volume) throw serverError(`volume '${drive.volume}' does not exist`);
  return formatDrive(changeDrive(drive, describeVolume(await convertToBase(call, volume))));
}
