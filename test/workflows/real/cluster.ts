/** Finds out what the cluster offers to the test. Nothing here changes it. */
import { HubError } from '../../../src/lib/hub-error.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { readPrivileges } from '../../../src/proxmox/endpoints/access.ts';
import { listClusterResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus } from '../../../src/proxmox/endpoints/cluster.ts';
import { getVersion, listBridges } from '../../../src/proxmox/endpoints/nodes.ts';
import { requiredTo } from '../../../src/proxmox/privileges.ts';
import { isFileStorage } from '../../../src/proxmox/storage-types.ts';
import type { Settings } from './settings.ts';

export interface TestCluster {
  /** An administrator's client. */
  readonly client: ProxmoxClient;
  readonly version: string;
  /** The first three online nodes that have the storage. */
  readonly nodes: readonly [string, string, string];
  /** The IP address of each node, by name. */
  readonly addresses: ReadonlyMap<string, string>;
  readonly storage: string;
  /** Another storage of those nodes, for the same kinds of guests. */
  readonly secondStorage: string | undefined;
  readonly bridge: string;
  /** A storage on the first node for container archives. Undefined if the test cannot create containers. */
  readonly archiveStorage: string | undefined;
  /** A file storage on the first node for backups, if there is one. */
  readonly backupStorage: string | undefined;
}

/** @throws {HubError} `UNSUITABLE_CLUSTER`, or a `ProxmoxError`. */
export async function inspectCluster(
  client: ProxmoxClient,
  { storage, secondStorage }: Settings,
): Promise<TestCluster> {
  const held = await readPrivileges(client, ['/']);
  if (!held.has(requiredTo.assignAnyRole) || !held.has(requiredTo.readGuests))
    throw refuse('The token needs the role Administrator on /. Create one with "--privsep 0".');
  const { version } = await getVersion(client);
  const { quorate, members } = await getClusterStatus(client);
  if (!quorate) throw refuse('The cluster has no quorum. Start its other nodes.');
  const available = (await listClusterResources(client)).storages.filter((row) => row.available);
  const allows = (node: string, content: string, id = storage) =>
    available.some((row) => row.node === node && row.storage === id && row.content.includes(content));
  const suitable = members
    .filter(({ name, online }) => online && allows(name, 'images'))
    .map(({ name }) => name);
  const [first, second, third] = suitable;
  if (first === undefined || second === undefined || third === undefined)
    throw refuse(
      `The test needs three online nodes on which the storage "${storage}" is active and allows disk images, ` +
        `but found ${suitable.join(' and ') || 'none'}. Start the other nodes, or correct PROXMOX_TEST_STORAGE.`,
    );
  const nodes = [first, second, third] as const;
  const contents = ['images', 'rootdir'].filter((content) => allows(first, content));
  const canMoveTo = (id: string) =>
    id !== storage && nodes.every((node) => contents.every((content) => allows(node, content, id)));
  if (secondStorage !== undefined && !canMoveTo(secondStorage))
    throw refuse(
      `PROXMOX_TEST_SECOND_STORAGE must name a storage other than "${storage}" that is active on ` +
        `${nodes.join(', ')} and allows ${contents.join(' and ')}. Correct or unset it.`,
    );
  const archives = available.find(({ node, content }) => node === first && content.includes('vztmpl'));
  // Sorted, so that a later cleanup chooses the same one.
  const [backupStorage] = available
    .filter(
      ({ node, type = '', content }) => node === first && isFileStorage(type) && content.includes('backup'),
    )
    .map((row) => row.storage)
    .sort();
  return {
    client,
    version,
    nodes,
    addresses: new Map(members.map(({ name, ip }) => [name, ip ?? name])),
    storage,
    secondStorage,
    bridge: await findCommonBridge(client, nodes),
    archiveStorage: allows(first, 'rootdir') ? archives?.storage : undefined,
    backupStorage,
  };
}

/** Lists the storages on which the test creates disks. */
export function listTestStorages({ storage, secondStorage }: TestCluster): string[] {
  return secondStorage === undefined ? [storage] : [storage, secondStorage];
}

/** No guest is started, so any bridge will do. */
async function findCommonBridge(client: ProxmoxClient, nodes: readonly string[]): Promise<string> {
  const lists = await Promise.all(
    nodes.map(async (node) => (await listBridges(client, node)).map(({ name }) => name)),
  );
  const bridge = ['vmbr0', ...lists.flat()].find((name) => lists.every((list) => list.includes(name)));
  if (bridge === undefined) throw refuse(`The nodes ${nodes.join(', ')} need a bridge with the same name.`);
  return bridge;
}

function refuse(message: string): HubError {
  return new HubError('UNSUITABLE_CLUSTER', message);
}
