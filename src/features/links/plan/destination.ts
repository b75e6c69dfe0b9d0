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

/** A node of the target that can take a guest, and where its disks will lie. */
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

/** The entry with the most room left of those that can take the guest, or why the first cannot. Pure. */
export function chooseDestination(
  choice: DestinationQuery,
): { place: TransferDestination } | { reason: LinkReason } {
  const open = choice.input.target.entries.filter(({ node }) => node !== undefined);
  const results = open.map((facts) => evaluateEndpoint(facts, choice));
  const places = results.flatMap((result) => ('place' in result ? [result.place] : []));
  const measure = (place: TransferDestination) => measureFreeSpace(place, choice.ledgers.target);
  const [best] = places.toSorted((a, b) => measure(b) - measure(a));
  if (best) return { place: best };
  const message = `No node of cluster ${choice.input.link.to} can be entered`;
  return results[0] ?? { reason: { code: 'NO_ENTRY', message } };
}

/** What earlier transfers of the same plan were promised counts as taken: so they are spread over the nodes. */
function measureFreeSpace({ disks }: TransferDestination, ledger: SpaceLedger): number {
  const rooms = disks.map(({ storage }) => ledger.getUnreservedBytes(getStorageKey(storage)) ?? 0);
  return Math.min(...rooms, Number.MAX_SAFE_INTEGER);
}

function evaluateEndpoint(
  facts: EndpointFacts,
  choice: DestinationQuery,
): { place: TransferDestination } | { reason: LinkReason } {
  const { input, target, disks, original } = choice;
  const node = target.nodes.find(({ name }) => name === facts.node);
  if (!node) {
    const message = `${facts.entry.host} is node ${facts.node ?? 'unknown'}, which cluster ${input.link.to} does not have`;
    return { reason: { code: 'NODE_UNKNOWN', message } };
  }
  const refused = findNodeBlocker(node, target) ?? findMissingBridge(node.name, choice);
  if (refused) return { reason: refused };
  const placed: TransferDestination['disks'] = [];
  for (const disk of disks) {
    const found = findStorage(disk, { node: node.name, choice });
    if ('reason' in found) return found;
    placed.push({ disk, storage: found.storage });
  }
  const missing = findMissingPrivileges(
    listRequiredPrivileges(
      {
        storages: [...new Set(placed.map(({ storage }) => storage.name))],
        bridges: listBridges(choice),
        cloudinit: original.seen.details.disks.some(({ cloudinit }) => cloudinit),
      },
      input.target.observation.version,
    ),
    facts.permissions,
  );
  if (missing.length > 0)
    return { reason: { code: 'RIGHT_MISSING', message: describeMissingPrivileges(missing, input.link.to) } };
  return { place: { node: node.name, facts, disks: placed } };
}

function listBridges({ original, input }: DestinationQuery): string[] {
  const { cards } = original.seen.details.needs;
  return [...new Set(cards.map(({ bridge }) => mapName(input.link.bridge, bridge)))];
}

function findMissingBridge(node: string, choice: DestinationQuery): LinkReason | undefined {
  const known = choice.input.target.bridges.get(node);
  const missing = listBridges(choice).find((bridge) => known?.has(bridge) === false);
  if (missing === undefined) return undefined;
  const message = `Node ${node} of cluster ${choice.input.link.to} has no bridge ${missing}; name another one in the link's "bridge", or add it there`;
  return { code: 'BRIDGE_MISSING', message };
}

function findStorage(
  disk: CopiedDisk,
  { node, choice }: { node: string; choice: DestinationQuery },
): { storage: ObservedStorage } | { reason: LinkReason } {
  const { input, target, original } = choice;
  const name = mapName(input.link.storage, disk.storage.name);
  const storage = target.storages.find(node, name);
  const where = `of node ${node} in cluster ${input.link.to}`;
  if (!storage || !acceptsDisks(storage, original.seen.kind)) {
    const message = `There is no storage ${name} ${where} that takes disks now; name another one for ${disk.storage.name} in the link's "storage"`;
    return { reason: { code: 'STORAGE_UNAVAILABLE', message } };
  }
  if (!supportsLinkedClones(storage.type)) {
    const message = `Storage ${name} (${storage.type}) ${where} cannot hold the bases of linked clones; name another one in the link's "storage"`;
    return { reason: { code: 'STORAGE_CANNOT_HOLD_BASES', message } };
  }
  if (canMigrateVolume({ from: disk.storage.type, format: disk.format, to: storage.type }))
    return { storage };
  const message = `Disk ${disk.drive} (${disk.format} on ${disk.storage.type}) cannot be carried to storage ${name} (${storage.type}) ${where}; name another one in the link's "storage"`;
  return { reason: { code: 'FORMAT_NOT_CONVERTIBLE', message } };
}
