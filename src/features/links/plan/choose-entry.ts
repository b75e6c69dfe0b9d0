import type { ObservedStorage } from '../../../inventory/observe/observation.ts';
import type { SeenItem } from '../../replication/plan/item.ts';
import type { CopiedDisk } from '../../replication/plan/source-disks.ts';
import type { SpaceLedger } from '../../replication/plan/space.ts';
import { keyOf, takesDisks } from '../../replication/plan/storage-map.ts';
import { canHoldBases, isTransferable } from '../../replication/plan/storage-rules.ts';
import { refuseTarget } from '../../replication/plan/want.ts';
import type { World } from '../../replication/plan/world.ts';
import { translate } from '../link.ts';
import { describeMissingRights, findMissingRights, listNeededRights } from './find-missing-rights.ts';
import type { EntryFacts, LinkPlanInput, LinkReason } from './link-plan.ts';

/** A node of the target that can take a guest, and where its disks will lie. */
export interface Place {
  node: string;
  facts: EntryFacts;
  disks: { disk: CopiedDisk; storage: ObservedStorage }[];
}

interface Choice {
  original: SeenItem;
  disks: readonly CopiedDisk[];
  input: LinkPlanInput;
  target: World;
  ledgers: { target: SpaceLedger };
}

/** The entry with the most room left of those that can take the guest, or why the first cannot. Pure. */
export function chooseEntry(choice: Choice): { place: Place } | { reason: LinkReason } {
  const open = choice.input.target.entries.filter(({ node }) => node !== undefined);
  const results = open.map((facts) => judgeEntry(facts, choice));
  const places = results.flatMap((result) => ('place' in result ? [result.place] : []));
  const measure = (place: Place) => measureRoom(place, choice.ledgers.target);
  const [best] = places.toSorted((a, b) => measure(b) - measure(a));
  if (best) return { place: best };
  const message = `No node of cluster ${choice.input.link.to} can be entered`;
  return results[0] ?? { reason: { code: 'NO_ENTRY', message } };
}

/** What earlier transfers of the same plan were promised counts as taken: so they are spread over the nodes. */
function measureRoom({ disks }: Place, ledger: SpaceLedger): number {
  const rooms = disks.map(({ storage }) => ledger.measureLeft(keyOf(storage)) ?? 0);
  return Math.min(...rooms, Number.MAX_SAFE_INTEGER);
}

function judgeEntry(facts: EntryFacts, choice: Choice): { place: Place } | { reason: LinkReason } {
  const { input, target, disks, original } = choice;
  const node = target.nodes.find(({ name }) => name === facts.node);
  if (!node) {
    const message = `${facts.entry.host} is node ${facts.node ?? 'unknown'}, which cluster ${input.link.to} does not have`;
    return { reason: { code: 'NODE_UNKNOWN', message } };
  }
  const refused = refuseTarget(node, target) ?? findMissingBridge(node.name, choice);
  if (refused) return { reason: refused };
  const placed: Place['disks'] = [];
  for (const disk of disks) {
    const found = findStorage(disk, { node: node.name, choice });
    if ('reason' in found) return found;
    placed.push({ disk, storage: found.storage });
  }
  const missing = findMissingRights(
    listNeededRights(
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
    return { reason: { code: 'RIGHT_MISSING', message: describeMissingRights(missing, input.link.to) } };
  return { place: { node: node.name, facts, disks: placed } };
}

function listBridges({ original, input }: Choice): string[] {
  const { cards } = original.seen.details.needs;
  return [...new Set(cards.map(({ bridge }) => translate(input.link.bridge, bridge)))];
}

function findMissingBridge(node: string, choice: Choice): LinkReason | undefined {
  const known = choice.input.target.bridges.get(node);
  const missing = listBridges(choice).find((bridge) => known?.has(bridge) === false);
  if (missing === undefined) return undefined;
  const message = `Node ${node} of cluster ${choice.input.link.to} has no bridge ${missing}; name another one in the link's "bridge", or add it there`;
  return { code: 'BRIDGE_MISSING', message };
}

function findStorage(
  disk: CopiedDisk,
  { node, choice }: { node: string; choice: Choice },
): { storage: ObservedStorage } | { reason: LinkReason } {
  const { input, target, original } = choice;
  const name = translate(input.link.storage, disk.storage.name);
  const storage = target.storages.find(node, name);
  const where = `of node ${node} in cluster ${input.link.to}`;
  if (!storage || !takesDisks(storage, original.seen.kind)) {
    const message = `There is no storage ${name} ${where} that takes disks now; name another one for ${disk.storage.name} in the link's "storage"`;
    return { reason: { code: 'STORAGE_UNAVAILABLE', message } };
  }
  if (!canHoldBases(storage.type)) {
    const message = `Storage ${name} (${storage.type}) ${where} cannot hold the bases of linked clones; name another one in the link's "storage"`;
    return { reason: { code: 'STORAGE_CANNOT_HOLD_BASES', message } };
  }
  if (isTransferable({ from: disk.storage.type, format: disk.format, to: storage.type })) return { storage };
  const message = `Disk ${disk.drive} (${disk.format} on ${disk.storage.type}) cannot be carried to storage ${name} (${storage.type}) ${where}; name another one in the link's "storage"`;
  return { reason: { code: 'FORMAT_NOT_CONVERTIBLE', message } };
}
