import {
  describePoolShortage,
  findPoolShortage,
  stagingStorage,
  supportsLinkedClones,
} from '../../../guests/index.ts';
import { describeError } from '../../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { getThinPoolUsage, type StorageDefinition } from '../../../proxmox/endpoints/storages.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { buildContentCommand } from '../../../proxmox/storage-types.ts';
import { tryRequest } from '../client.ts';
import { reportOn, type CheckResult } from '../results.ts';

const { pass, warn, fail } = reportOn('storages');

/** Storage types that support disk images. */
const imageTypes = new Set(['dir', 'nfs', 'cifs', 'lvm', 'lvmthin', 'zfspool', 'rbd', 'btrfs']);

/** Returns the enabled storages that accept the disks of guests. */
export function listImageStorages(definitions: readonly StorageDefinition[]): StorageDefinition[] {
  return definitions.filter((storage) => storage.content.includes('images') && isCandidate(storage));
}

/** Returns the nodes on which none of the storages is available. */
export function listNodesWithoutStorage(
  storages: readonly StorageDefinition[],
  nodes: readonly string[],
): string[] {
  return nodes.filter((node) => !storages.some((storage) => isAvailableOn(storage, node)));
}

/** Reports the LVM-thin pools whose data or metadata space is exhausted. */
export async function checkThinPools(
  client: ProxmoxClient,
  definitions: readonly StorageDefinition[],
  nodes: readonly string[],
): Promise<CheckResult[]> {
  const pools = listImageStorages(definitions)
    .filter(({ type }) => type === 'lvmthin')
    .flatMap((pool) => nodes.filter((node) => isAvailableOn(pool, node)).map((node) => ({ ...pool, node })));
  const checks = pools.map(async (pool): Promise<CheckResult[]> => {
    const name = `${pool.storage} on ${pool.node}`;
    const result = await tryRequest(getThinPoolUsage(client, pool));
    if ('failure' in result)
      return [warn('CHECK_FAILED', `cannot read the usage of ${name}: ${describeError(result.failure)}`)];
    const part = findPoolShortage(result.value);
    if (part === undefined) return [];
    const message = `${name} cannot receive copies: ${describePoolShortage(result.value, part)}; free some space or extend the pool`;
    return [fail('STORAGE_FULL', message)];
  });
  return (await Promise.all(checks)).flat();
}

/**
 * Checks that every node has an image storage and that each image storage supports linked clones.
 *
 * @param findings - The problems that other storage checks have found on the nodes.
 */
export function checkStorages(
  definitions: readonly StorageDefinition[],
  nodes: readonly string[],
  findings: readonly CheckResult[] = [],
): CheckResult[] {
  const usable = listImageStorages(definitions);
  // Every node has at least one storage, so an empty list means missing privileges.
  if (definitions.length === 0)
    return [
      fail('NO_STORAGES_VISIBLE', `no storage is visible: ${requiredTo.readStorages} is missing on /storage`),
    ];
  const fullCloneOnly = usable.filter((storage) => !supportsLinkedClones(storage));
  const checks: CheckResult[] = [
    ...findings,
    ...fullCloneOnly.map(({ storage, type }) => {
      const message = `${storage} (${type}) does not support linked clones: templates stored there allow only full clones`;
      return warn('STORAGE_CANNOT_HOLD_BASES', message);
    }),
    ...listNodesWithoutStorage(usable, nodes).map((node) => reportNodeWithoutStorage(node, definitions)),
  ];
  const names = usable.map((storage) => storage.storage).join(', ');
  return checks.length > 0 ? checks : [pass(`available for disk images: ${names}`)];
}

function reportNodeWithoutStorage(node: string, definitions: readonly StorageDefinition[]): CheckResult {
  const candidate = definitions.find(
    (storage) => imageTypes.has(storage.type) && isCandidate(storage) && isAvailableOn(storage, node),
  );
  const message = `${node} has no visible storage for disk images, so it cannot receive replicas: add a storage, or grant ${requiredTo.readStorages} on /storage`;
  const commands = candidate && [buildContentCommand(candidate.storage, candidate.content, ['images'])];
  return fail('NO_STORAGE', message, commands);
}

function isCandidate({ storage, disabled }: StorageDefinition): boolean {
  return !disabled && storage !== stagingStorage;
}

function isAvailableOn({ nodes }: StorageDefinition, node: string): boolean {
  return nodes?.includes(node) ?? true;
}
