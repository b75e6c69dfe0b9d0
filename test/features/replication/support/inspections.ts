import type { PresentGuest } from '../../../../src/guests/inspection.ts';
import { formatMarker, parseMarker, type Marker } from '../../../../src/inventory/lineage/marker.ts';
import type { GuestConfig } from '../../../../src/proxmox/endpoints/guest-config.ts';
import { parseDisks } from '../../../../src/proxmox/guests/disks.ts';

/** Builds a guest configuration from raw Proxmox options. */
export function buildGuestConfig(options: Record<string, string> = {}): GuestConfig {
  const { name, description, lock, template, parent } = options;
  return {
    name,
    description,
    lock,
    parent,
    template: template === '1',
    tags: (options['tags'] ?? '').split(';').filter((tag) => tag !== ''),
    digest: 'd',
    protection: options['protection'] === '1',
    disks: parseDisks(options),
    options,
  };
}

/** Builds the inspection of replica 100, with the default token of `buildStep`. */
export function buildPresentGuest(
  options: Record<string, string> = {},
  marker: Partial<Marker> = {},
): PresentGuest {
  const vmid = 100;
  const lineage = { vmid, source: 9000, generation: '0123456789abcdef', token: 'token-1' };
  const description = formatMarker({ kind: 'replica', ...lineage, ...marker });
  const config = buildGuestConfig({
    name: 'template-replica',
    description,
    scsi0: 'data:100/disk.qcow2,size=2G',
    ...options,
  });
  return {
    state: 'present',
    address: { kind: 'qemu', node: 'pve2', vmid },
    config,
    marker: parseMarker(config.description, vmid),
  };
}
