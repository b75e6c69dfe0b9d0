/** The part of the setup that decides where templates are stored, and shows what each node gets. */

import { listUnservedNodes, type BuildPlacement } from '../../../features/builds/index.ts';
import type { ReplicationPolicy } from '../../../features/placements/index.ts';
import { createStorageMap, listDestinations, supportsLinkedClones } from '../../../guests/index.ts';
import { listStorageNames } from '../../../inventory/lineage/generation.ts';
import {
  listOnlineNodes,
  type ClusterObservation,
  type ObservedTemplate,
} from '../../../inventory/observation.ts';
import { areShared, listCloneStorages } from '../../../inventory/shared-storage.ts';
import { createTable } from '../../output/table.ts';
import type { Block } from '../../output/writer.ts';
import { printWarnings, promptChoice, type SetupContext } from './prompts.ts';

/** Lists the storages for VM disks of each online node that has any, the storage of its guests first. */
function listNodeStorages(scan: ClusterObservation) {
  const storages = createStorageMap(scan.storages);
  return listOnlineNodes(scan).flatMap((node) => {
    const all = listDestinations(storages, node, 'qemu');
    return all[0] ? { node, preferred: all[0], all } : [];
  });
}

/** Asks for the storage of cloud images, if a node has several. Undefined leaves the choice to each build. */
export async function chooseImageStorage(context: SetupContext, scan: ClusterObservation) {
  if (context.options.storage) return context.options.storage;
  const nodes = listNodeStorages(scan);
  if (nodes.every(({ all }) => all.length === 1)) return undefined;
  const preferred = [...new Set(nodes.map((node) => node.preferred.name))].join(', ');
  const byName = Map.groupBy(
    nodes.flatMap(({ all }) => all),
    ({ name }) => name,
  );
  return promptChoice<string | undefined>(context, 'Storage of the templates', [
    [undefined, `Where each node keeps its guests (${preferred})`],
    ...[...byName].map(([name, group]) => {
      const where = group.some(({ shared }) => shared) ? 'shared' : group.map(({ node }) => node).join(', ');
      return [name, `Always build on ${name} (${where})`] as const;
    }),
  ]);
}

export type StoragePolicy = Pick<ReplicationPolicy, 'sharedStorage'> &
  Partial<Pick<ReplicationPolicy, 'storage' | 'fullCloneOnly'>>;

/** Collects the policy's storage settings. Asks only about shared originals that nodes cannot clone to their guests' storage. */
export async function chooseStoragePolicy(
  context: SetupContext,
  scan: ClusterObservation,
  originals: readonly ObservedTemplate[],
): Promise<StoragePolicy> {
  const nodes = listNodeStorages(scan);
  const local = nodes.filter(({ preferred }) => !preferred.shared);
  const find = (name: string) => scan.storages.find((storage) => storage.name === name);
  const shared = originals
    .map(({ node, details }) => ({ node, disks: details?.disks ?? [] }))
    .filter(({ disks }) => areShared(listCloneStorages(disks), find));
  const names = shared
    .filter(({ node }) => local.some((other) => other.node !== node))
    .flatMap(({ disks }) => listStorageNames(disks));
  const list = [...new Set(names)].join(', ');
  const sharedStorage =
    context.options.sharedStorage ??
    (list
      ? await promptChoice(
          context,
          `Some templates are on shared storage (${list}). Give each node a local replica?`,
          [
            ['skip', 'No, clones on other nodes stay on shared storage'],
            ['replicate', 'Yes, so that every node can clone to its own storage'],
          ],
        )
      : 'skip');
  if (list && !context.options.sharedStorage && !context.isInteractive)
    printWarnings(context, [
      `Other nodes cannot clone the templates on ${list} to their local storage. For local replicas, set "sharedStorage: replicate" and each node's "storage" in the cluster's replication policy.`,
    ]);
  if (
    sharedStorage === 'skip' &&
    nodes.length > 1 &&
    shared.some(({ disks }) => listStorageNames(disks).length > 0)
  )
    printWarnings(context, [
      'Undoing a bad rebuild needs a replica, and templates on shared storage get none. For replicas, set "sharedStorage: replicate".',
    ]);
  return {
    sharedStorage,
    storage:
      list && sharedStorage === 'replicate'
        ? Object.fromEntries(local.map(({ node, preferred }) => [node, preferred.name]))
        : undefined,
    fullCloneOnly: needsThickReplicas(scan, originals) ? 'replicate' : undefined,
  };
}

/**
 * Returns whether replicas belong on storage without linked clones, such as thick LVM: a node has no other, or an
 * original that other nodes cannot clone is already there.
 */
function needsThickReplicas(scan: ClusterObservation, originals: readonly ObservedTemplate[]): boolean {
  const find = (name: string) => scan.storages.find((storage) => storage.name === name);
  const sources = originals
    .map(({ details }) => details?.disks ?? [])
    .filter((disks) => !areShared(listCloneStorages(disks), find))
    .flatMap(listStorageNames)
    .flatMap((name) => find(name) ?? []);
  return (
    !sources.every(supportsLinkedClones) ||
    listNodeStorages(scan).some(({ all }) => !all.some(supportsLinkedClones))
  );
}

/** Returns whether every node clones from the shared storage of the build. */
export function isOneCopyEnough({ disks, reach }: Pick<BuildPlacement, 'disks' | 'reach'>): boolean {
  return disks.shared && reach.every(({ storage }) => storage === disks.name);
}

/**
 * Says where a build runs and from which storage each node clones.
 *
 * @param skipsReplicas - Whether nodes use a template on shared storage instead of replicas.
 */
export function describePlacement({ node, disks, reach }: BuildPlacement, skipsReplicas: boolean): Block[] {
  const built = `Templates are built on node ${node} and storage ${disks.name}.`;
  if (skipsReplicas && isOneCopyEnough({ disks, reach }))
    return [`${built} That storage is shared, so one copy is enough: other nodes clone it from ${node}.`];
  const rows = reach.map((item) => [item.node, item.storage ?? 'none']);
  return rows.length > 1 ? [built, createTable(['node', 'template on'], rows)] : [built];
}

/** Asks what to do about the nodes that will not get the template. Returns the nodes to exclude, or `retry`. */
export async function chooseExclusions(
  context: SetupContext,
  placements: readonly BuildPlacement[],
  { canExclude, hasFix }: { canExclude: boolean; hasFix: boolean },
): Promise<string[] | 'retry'> {
  const nodes = [...new Set(placements.flatMap(listUnservedNodes))];
  if (nodes.length === 0) return [];
  const list = nodes.join(', ');
  const proceed: [string[], string] = [[], 'Continue, and let the status report it until it is fixed'];
  const retry = ['retry', 'Check again, after applying the fixes above'] as const;
  // After the first build, the same fix would also need a rebuild.
  const [first, second] = hasFix && context.isInteractive ? [retry, proceed] : [proceed, retry];
  return promptChoice<string[] | 'retry'>(context, `${list} will not get the template.`, [
    first,
    second,
    ...(canExclude ? [[nodes, `Exclude ${list} from all replication`] as const] : []),
  ]);
}
