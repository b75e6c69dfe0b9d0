import {
  acceptsDisks,
  canMigrateVolume,
  findNodeBlocker,
  getStorageKey,
  supportsLinkedClones,
  type CopiedDisk,
  type SpaceLedger,
} from '../../../guests/index.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import type { ClusterModel, ObservedPlanTemplate } from '../../replication/index.ts';
import { mapName } from '../link.ts';
import { describeMissingPrivileges, findMissingPrivileges, listRequiredPrivileges } from './privileges.ts';
import type { EndpointFacts, LinkPlanInput, LinkReason } from './types.ts';

/** The target node of a transfer and the target storage of each disk. */
export interface TransferDestination {
  node: string;
  facts: EndpointFacts;
  disks: { disk: CopiedDisk; storage: ObservedStorage }[];
}

interface DestinationQuery {
  original: ObservedPlanTemplate;
  disks: readonly CopiedDisk[];
  input: LinkPlanInput;
  target: ClusterModel;
  ledgers: { target: SpaceLedger };
}

/** Chooses the eligible target node with the most free space, or explains why no node is eligible. */
export function chooseDestination(
  query: DestinationQuery,
): { destination: TransferDestination } | { reason: LinkReason } {
  const reachable = query.input.target.endpoints.filter(({ node }) => node !== undefined);
  const results = reachable.map((facts) => evaluateEndpoint(facts, query));
  const destinations = results.flatMap((result) => ('destination' in result ? [result.destination] : []));
  const measure = (destination: TransferDestination) => measureFreeSpace(destination, query.ledgers.target);
  const [best] = destinations.toSorted((a, b) => measure(b) - measure(a));
  if (best) return { destination: best };
  const message = `No endpoint of cluster ${query.input.link.to} is reachable`;
  return results[0] ?? { reason: { code: 'NO_ENDPOINT', message } };
}

/** Returns the bytes that will remain free at a destination after the transfers planned so far. */
function measureFreeSpace({ disks }: TransferDestination, ledger: SpaceLedger): number {
  const freeBytes = disks.map(({ storage }) => ledger.getUnreservedBytes(getStorageKey(storage)) ?? 0);
  return Math.min(...freeBytes, Number.MAX_SAFE_INTEGER);
}

function evaluateEndpoint(
  facts: EndpointFacts,
  query: DestinationQuery,
): { destination: TransferDestination } | { reason: LinkReason } {
  const { input, target, disks, original } = query;
  const node = target.nodes.find(({ name }) => name === facts.node);
  if (!node) {
    const message = `${facts.entry.host} identifies itself as node ${facts.node ?? 'unknown'}, which is not a member of cluster ${input.link.to}`;
    return { reason: { code: 'NODE_UNKNOWN', message } };
  }
  const blocker = findNodeBlocker(node, target) ?? findMissingBridge(node.name, query);
  if (blocker) return { reason: blocker };
  const placed: TransferDestination['disks'] = [];
  for (const disk of disks) {
    const found = findStorage(disk, { node: node.name, query });
    if ('reason' in found) return found;
    placed.push({ disk, storage: found.storage });
  }
  const missing = findMissingPrivileges(
    listRequiredPrivileges(
      {
        storages: [...new Set(placed.map(({ storage }) => storage.name))],
        bridges: listBridges(query),
        cloudinit: original.seen.details.disks.some(({ cloudinit }) => cloudinit),
      },
      input.target.observation.version,
    ),
    facts.permissions,
  );
  if (missing.length > 0)
    return {
      reason: { code: 'PRIVILEGE_MISSING', message: describeMissingPrivileges(missing, input.link.to) },
    };
  return { destination: { node: node.name, facts, disks: placed } };
}

function listBridges({ original, input }: DestinationQuery): string[] {
  const { cards } = original.seen.details.needs;
  return [...new Set(cards.map(({ bridge }) => mapName(input.link.bridge, bridge)))];
}

function findMissingBridge(node: string, query: DestinationQuery): LinkReason | undefined {
  const bridges = query.input.target.bridges.get(node);
  const missing = listBridges(query).find((bridge) => bridges?.has(bridge) === false);
  if (missing === undefined) return undefined;
  const message = `Node ${node} of cluster ${query.input.link.to} has no bridge ${missing}; create the bridge or change the link's "bridge" mapping`;
  return { code: 'BRIDGE_MISSING', message };
}

function findStorage(
  disk: CopiedDisk,
  { node, query }: { node: string; query: DestinationQuery },
): { storage: ObservedStorage } | { reason: LinkReason } {
  const { input, target, original } = query;
  const name = mapName(input.link.storage, disk.storage.name);
  const storage = target.storages.find(node, name);
  const where = `on node ${node} in cluster ${input.link.to}`;
  if (!storage || !acceptsDisks(storage, original.seen.kind)) {
    const message = `Storage ${name} ${where} is unavailable or does not accept guest disks; change the link's "storage" mapping for ${disk.storage.name}`;
    return { reason: { code: 'STORAGE_UNAVAILABLE', message } };
  }
  if (!supportsLinkedClones(storage.type)) {
    const message = `Storage ${name} (${storage.type}) ${where} does not support linked clones; change the link's "storage" mapping`;
    return { reason: { code: 'STORAGE_CANNOT_HOLD_BASES', message } };
  }
  if (canMigrateVolume({ from: disk.storage.type, format: disk.format, to: storage.type }))
    return { storage };
  const message = `Disk ${disk.drive} (${disk.format} on ${disk.storage.type}) cannot be migrated to storage ${name} (${storage.type}) ${where}; change the link's "storage" mapping`;
  return { reason: { code: 'FORMAT_NOT_CONVERTIBLE', message } };
}
