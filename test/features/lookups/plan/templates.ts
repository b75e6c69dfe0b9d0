import type { CheckedTemplate } from '../../../../src/features/lookups/plan/types.ts';

/** Builds a usable original on pve1, whose VMID equals its ID. */
export function template(id: number, change: Partial<CheckedTemplate> = {}): CheckedTemplate {
  return {
    id,
    vmid: id,
    name: 'debian',
    proxmoxName: 'debian',
    clusterId: 'lab',
    clusterIp: null,
    node: 'pve1',
    isReplica: false,
    isClassTemplate: false,
    hasStaleBase: false,
    replicate: false,
    sourceVmid: null,
    sourceGeneration: null,
    buildId: 'a',
    integrity: 'VERIFIED',
    storageNames: 'lvm',
    cloneStorageNames: change.storageNames === undefined ? 'lvm' : change.storageNames,
    lastVerifiedAt: null,
    unusableReason: undefined,
    ...change,
  };
}

export function toIds(templates: readonly { id: number }[]): number[] {
  return templates.map(({ id }) => id);
}
