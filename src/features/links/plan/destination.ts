import { mapName } from '../../../domain/name-map.ts';
import type { Reason } from '../../../domain/reason.ts';
import {
  blockedBy,
  canCloneInPlace,
  canMigrateVolume,
  createStorageMap,
  findBlocker,
  findConversion,
  getStorageKey,
  planPreparation,
  type CopiedDisk,
  type CopyPreparation,
  type CopySource,
  type DiskConversion,
  type SpaceLedger,
} from '../../../guests/index.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import type { ObservedNode, ObservedStorage } from '../../../inventory/observation.ts';
import type { ClusterHosts, ObservedPlanTemplate } from '../../replication/index.ts';
import { mapNetworkDevices } from '../link.ts';
import { findOptionBlocker } from './options.ts';
import { describeMissingPrivileges, findMissingPrivileges, listRequiredPrivileges } from './privileges.ts';
import type { EndpointFacts, LinkPlanInput } from './types.ts';

interface DiskPlacement {
  /** The target storage of each disk. */
  disks: { disk: CopiedDisk; storage: ObservedStorage }[];
  /** The disk conversion to apply, if the disks cannot be transferred unchanged. */
  conversion?: Partial<DiskConversion>;
}

/** The target node of a transfer, and the changes required to migrate the clone to that node. */
export interface TransferDestination extends DiskPlacement {
  node: string;
  facts: EndpointFacts;
  prepare: CopyPreparation;
  warnings: Reason[];
}

interface DestinationQuery {
  original: ObservedPlanTemplate;
  copy: CopySource;
  input: LinkPlanInput;
  source: ClusterHosts;
  target: ClusterHosts;
  ledgers: { target: SpaceLedger };
}

type DestinationResult = { destination: TransferDestination } | { reason: Reason };

/** Chooses the eligible target node with the most free space, or explains why no node is eligible. */
export function chooseDestination(query: DestinationQuery): DestinationResult {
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

function evaluateEndpoint(facts: EndpointFacts, query: DestinationQuery): DestinationResult {
  const { input, target } = query;
  const node = target.nodes.find(({ name }) => name === facts.node);
  if (!node) {
    const message = `${facts.entry.host} identifies itself as node ${facts.node ?? 'unknown'}, which is not a member of cluster ${input.link.to}`;
    return blockedBy('NODE_UNKNOWN', message);
  }
  const prepared = prepareForNode(node.name, query);
  if ('reason' in prepared) return prepared;
  const placed = placeDisks(node.name, query);
  if ('reason' in placed) return placed;
  const destination = { node: node.name, facts, ...prepared, ...placed };
  const reason = findTokenBlocker(destination, node, query);
  return reason ? { reason } : { destination };
}

/** Checks the target node, and plans the changes that the clone needs in order to migrate there. */
function prepareForNode(
  node: string,
  { original: { vmid, observed }, copy, input: { link, source, target } }: DestinationQuery,
): Pick<TransferDestination, 'prepare' | 'warnings'> | { reason: Reason } {
  const { needs } = observed.details;
  const guest = {
    ...observed.details,
    needs: { ...needs, networkDevices: mapNetworkDevices(link, needs.networkDevices) },
  };
  const cluster = {
    nodes: target.observation.nodes,
    facts: { ...target.facts, isRoot: source.facts.isRoot },
    // A storage that the target's nodes share is not shared with the source cluster.
    storages: createStorageMap(target.observation.storages.map((storage) => ({ ...storage, shared: false }))),
  };
  const reason = findBlocker(
    cluster,
    {
      node,
      purpose: 'transfer',
      guest,
      source: { vmid, node: observed.node, migrates: true, facts: source.facts },
      disks: {
        kind: copy.kind,
        storages: copy.disks.map(({ storage }) => mapName(link.storage, storage.name)),
        linkedClones: target.policy.fullCloneOnly !== 'replicate',
      },
    },
    {
      NODE_TOO_OLD: `That node is in cluster ${link.to}`,
      BRIDGE_MISSING: `Create and apply the bridge in cluster ${link.to}, or change the link's "bridge" mapping. Proxmox does not list a bridge in /etc/network/interfaces.d, so move such a bridge to /etc/network/interfaces`,
      STORAGE_UNAVAILABLE: `Correct the storage in cluster ${link.to} or change the link's "storage" mapping`,
      STORAGE_CANNOT_HOLD_BASES: `Change the link's "storage" mapping, or set fullCloneOnly: replicate in the policy of cluster ${link.to}`,
    },
  );
  if (reason) return { reason };
  return planPreparation({
    ...cluster,
    template: formatTemplate(observed),
    guest,
    origin: { node: observed.node, facts: source.facts },
    node,
    migration: 'remote',
  });
}

/** Checks that the link's token may create the guest, with all of its options, on the target node. */
function findTokenBlocker(
  { disks, facts: { permissions }, prepare }: TransferDestination,
  node: ObservedNode,
  { original: { observed }, input: { link, target } }: DestinationQuery,
): Reason | undefined {
  const version = target.facts.versions.get(node.name) ?? node.version ?? target.observation.version;
  const guest = {
    storages: [...new Set(disks.map(({ storage }) => storage.name))],
    bridges: [
      ...new Set(observed.details.needs.networkDevices.map(({ bridge }) => mapName(link.bridge, bridge))),
    ],
    cloudinit: observed.details.disks.some(({ cloudinit }) => cloudinit),
  };
  const missing = findMissingPrivileges(listRequiredPrivileges(guest, version), permissions);
  const other = findOptionBlocker(observed, {
    clusterId: link.to,
    version,
    permissions,
    removed: prepare.remove,
    missingStorages: target.facts.missingStorages,
  });
  if (missing.length === 0) return other;
  const message = `${describeMissingPrivileges(missing, link.to)}. See: template-hub link check`;
  return { code: 'PRIVILEGE_MISSING', message: other ? `${other.message}. ${message}` : message };
}

/**
 * Assigns each disk to the storage that the link maps it to. Plans a conversion during cloning if the disks
 * cannot be migrated there as they are.
 */
function placeDisks(
  node: string,
  { input, source, target, copy }: DestinationQuery,
): DiskPlacement | { reason: Reason } {
  const disks = copy.disks.flatMap((disk) => {
    const storage = target.storages.find(node, mapName(input.link.storage, disk.storage.name));
    return storage ? [{ disk, storage }] : [];
  });
  const canSend = (format?: 'raw') =>
    canCloneInPlace(copy) &&
    disks.every(({ disk, storage }) =>
      canMigrateVolume({ from: disk.storage.type, format: format ?? disk.format, to: storage.type }),
    );
  const [storage, ...others] = new Set(disks.map((placed) => placed.storage));
  if (!storage || canSend()) return { disks };
  if (others.length > 0) {
    if (copy.kind === 'qemu' && canSend('raw')) return { disks, conversion: { format: 'raw' } };
    const message = `The disks must be converted for cluster ${input.link.to}, which puts them all on one storage; change the link's "storage" mapping to a single target`;
    return blockedBy('FORMAT_NOT_CONVERTIBLE', message);
  }
  // A remote migration copies shared disks too, so every storage is a candidate.
  const result = findConversion(copy, source.storages.usable(copy.node, copy.kind), storage);
  return 'reason' in result ? result : { disks, conversion: result };
}
