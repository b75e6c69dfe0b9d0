import { createHash } from 'node:crypto';
import {
  findHostBlocker,
  getStorageKey,
  listSpaceUses,
  resolveCopySource,
  type CopySource,
  type SpaceLedger,
  type Warning,
} from '../../../guests/index.ts';
import { unknownFacts } from '../../../inventory/cluster-facts.ts';
import type { ClusterModel, ObservedPlanTemplate } from '../../replication/index.ts';
import { mapName } from '../link.ts';
import { chooseDestination, type TransferDestination } from './destination.ts';
import type { LinkPlanInput, LinkReason, PlannedTransfer } from './types.ts';

/** What is free at both ends, less what the plan has taken. */
export interface Ledgers {
  source: SpaceLedger;
  target: SpaceLedger;
}

interface TransferContext {
  input: LinkPlanInput;
  source: ClusterModel;
  target: ClusterModel;
  ledgers: Ledgers;
  taken: ReadonlySet<number>;
}

type TransferResult = { step: PlannedTransfer; warnings: Warning[] } | { reason: LinkReason };

/** The transfer of one original, or why it is not possible: everything that can be known before a byte is copied. Pure. */
export function planTransfer(original: ObservedPlanTemplate, drafting: TransferContext): TransferResult {
  const { input, source } = drafting;
  const { vmid, seen } = original;
  const { kind, node, details } = seen;
  const facts = { ...unknownFacts, isRoot: input.source.isRoot };
  const obstacle = findHostBlocker({ vmid, guest: details, node, target: '', migrates: true, facts });
  if (obstacle) return { reason: obstacle };
  const script = details.needs.files.find(({ key }) => key === 'hookscript');
  if (script && !input.source.isRoot) {
    const message = `Template ${vmid} has a hook script (${script.volume}), which only root may give a guest at the target; take it out: qm set ${vmid} --delete hookscript`;
    return { reason: { code: 'HOOK_SCRIPT', message } };
  }
  const described = resolveCopySource({ kind, node, disks: details.disks }, source.storages);
  if ('reason' in described) return described;
  const chosen = chooseDestination({ original, disks: described.source.disks, ...drafting });
  if ('reason' in chosen) return chosen;
  const free = pickVmid(drafting);
  if (free === undefined) {
    const message = `No id is free in cluster ${input.link.to} that is free in ${input.link.from} as well`;
    return { reason: { code: 'NO_FREE_VMID', message } };
  }
  const step = toPlannedTransfer(original, {
    copy: described.source,
    place: chosen.place,
    vmid: free,
    input,
  });
  const repeated = findPreviousRejection(step, input);
  if (repeated) return { reason: repeated };
  const room = reserveSpace(described.source, { place: chosen.place, drafting });
  return 'reason' in room
    ? room
    : { step, warnings: [...room.warnings, ...listDriveWarnings(original, step)] };
}

/** The lowest id that is free at both ends: at the source the copy's marker names it, and is to name nobody there. */
function pickVmid({ input: { source, target }, taken }: TransferContext): number | undefined {
  const guests = [...source.observation.guests, ...target.observation.guests];
  const used = new Set([...guests.map(({ vmid }) => vmid), ...target.claimed, ...taken]);
  const last = target.firstVmid + used.size;
  for (let vmid = target.firstVmid; vmid <= last; vmid += 1) if (!used.has(vmid)) return vmid;
  return undefined;
}

interface TransferDetails {
  copy: CopySource;
  place: TransferDestination;
  vmid: number;
  input: LinkPlanInput;
}

function toPlannedTransfer(
  original: ObservedPlanTemplate,
  { copy, place, vmid, input }: TransferDetails,
): PlannedTransfer {
  const { seen, name } = original;
  const { details, kind, node } = seen;
  const { protection, onboot, disks, needs } = details;
  const storages = [...new Set(copy.disks.map(({ storage }) => storage.name))].sort();
  const bridges = [...new Set(needs.cards.map(({ bridge }) => bridge))].sort();
  const { link } = input;
  const storage = formatMapping(storages, link.storage);
  // A guest without a card must name one all the same.
  const bridge = formatMapping(bridges, link.bridge) || mapName(link.bridge, 'vmbr0');
  const { permissions, entry } = place.facts;
  const hasScript = needs.files.some(({ key }) => key === 'hookscript');
  return {
    guestKind: kind,
    sourceVmid: original.vmid,
    sourceNode: node,
    sourceGeneration: details.generation,
    name,
    bytes: details.diskBytes,
    node: place.node,
    vmid,
    storage,
    bridge,
    detach: disks.filter((disk) => disk.cdrom && (disk.volume ?? disk.hostDrive)).map(({ drive }) => drive),
    remove: [protection && 'protection', onboot && 'onboot', hasScript && 'hookscript'].filter(
      (key) => key !== false,
    ),
    storages: [...new Set(copy.disks.map((disk) => getStorageKey(disk.storage)))].sort(),
    basis: digest([details.digest, storage, bridge, entry, permissions]),
  };
}

/** `a:b,c:d`, as Proxmox wants it of every name. */
function formatMapping(names: readonly string[], map: Readonly<Record<string, string>>): string {
  return names.map((name) => `${name}:${mapName(map, name)}`).join(',');
}

function digest(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
}

function findPreviousRejection(step: PlannedTransfer, { rejections = [], request, link }: LinkPlanInput) {
  const before = rejections.find(({ sourceVmid }) => sourceVmid === step.sourceVmid);
  if (before === undefined || before.basis !== step.basis || request?.retry) return undefined;
  const message = `${before.message.replace(/\.$/, '')} (run ${before.runId}). It is not sent again until the template, the link or its token's rights change, or somebody asks: hub replicate run --retry --cluster ${link.from} --vmid ${step.sourceVmid}`;
  return { code: 'REFUSED_BEFORE', message } as const;
}

/** The copy lies on the source's storages until it is gone, and on the target's for good. */
function reserveSpace(
  copy: CopySource,
  { place, drafting }: { place: TransferDestination; drafting: TransferContext },
): { warnings: Warning[] } | { reason: LinkReason } {
  const { ledgers, input } = drafting;
  const here = ledgers.source.reserve({
    permanent: [],
    temporary: listSpaceUses(copy.disks, { target: copy.node }),
  });
  if ('reason' in here) return here;
  const permanent = place.disks.map(({ disk, storage }) => ({
    key: getStorageKey(storage),
    bytes: disk.size,
    from: `${input.link.from}: ${getStorageKey(disk.storage)}`,
    target: place.node,
  }));
  const there = ledgers.target.reserve({ permanent, temporary: [] });
  if ('reason' in there)
    return { reason: { ...there.reason, message: `${input.link.to}: ${there.reason.message}` } };
  return { warnings: [...here.warnings, ...there.warnings] };
}

function listDriveWarnings({ vmid }: ObservedPlanTemplate, { detach, node }: PlannedTransfer): Warning[] {
  return detach.map((drive) => ({
    code: 'CD_EMPTIED',
    message: `CD drive ${drive} of the copy on ${node} is empty: what template ${vmid} has in it stays where it is`,
  }));
}
