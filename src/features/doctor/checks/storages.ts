import { supportsLinkedClones } from '../../../guests/index.ts';
import type { StorageDefinition } from '../../../proxmox/endpoints/storages.ts';
import type { DoctorCheck } from '../types.ts';

/** Types that disk images can lie on. */
const imageTypes = new Set(['dir', 'nfs', 'cifs', 'lvm', 'lvmthin', 'zfspool', 'rbd', 'btrfs']);

/** Storages that take disk images. */
export function listImageStorages(definitions: readonly StorageDefinition[]): StorageDefinition[] {
  return definitions.filter(({ content, disabled }) => content.includes('images') && !disabled);
}

/** Nodes that none of these storages is on. */
export function listNodesWithoutStorage(
  storages: readonly StorageDefinition[],
  nodes: readonly string[],
): string[] {
  return nodes.filter((node) => !storages.some((storage) => isAvailableOn(storage, node)));
}

/** Storages for images: whether linked clones can be made on them, and whether every node has one. */
export function checkStorages(
  definitions: readonly StorageDefinition[],
  nodes: readonly string[],
): DoctorCheck[] {
  const usable = listImageStorages(definitions);
  if (definitions.length === 0) {
    // Every node has one at least: it is the account that does not see them.
    const message = 'no storage is shown: Datastore.Audit on /storage is missing';
    return [{ level: 'fail', subject: 'storages', message }];
  }
  const poor = usable.filter((storage) => !supportsLinkedClones(storage.type));
  const checks: DoctorCheck[] = [
    ...poor.map(({ storage, type }): DoctorCheck => ({
      level: 'warn',
      subject: 'storages',
      message: `${storage} (${type}) cannot hold the bases of linked clones: copies there are full clones only`,
    })),
    ...listNodesWithoutStorage(usable, nodes).map((node) => reportNodeWithoutStorage(node, definitions)),
  ];
  const names = usable.map((storage) => storage.storage).join(', ');
  return checks.length > 0
    ? checks
    : [{ level: 'ok', subject: 'storages', message: `disk images may lie on ${names}` }];
}

function reportNodeWithoutStorage(node: string, definitions: readonly StorageDefinition[]): DoctorCheck {
  const able = definitions.find(
    (storage) => imageTypes.has(storage.type) && !storage.disabled && isAvailableOn(storage, node),
  );
  const message = `${node} shows no storage for disk images, so no template can be copied there: add one, or let the account see it (Datastore.Audit on /storage)`;
  // What it holds already stays in the list.
  const commands = able && [`pvesm set ${able.storage} --content ${[...able.content, 'images'].join(',')}`];
  return { level: 'fail', subject: 'storages', message, ...(commands && { commands }) };
}

function isAvailableOn({ nodes }: StorageDefinition, node: string): boolean {
  return nodes?.includes(node) ?? true;
}
