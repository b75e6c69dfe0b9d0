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

export interface TransferContext {
  input: LinkPlanInput;
  source: ClusterModel;
  target: ClusterModel;
  /** The free space in each cluster after subtracting the space for the transfers planned so far. */
  ledgers: { source: SpaceLedger; target: SpaceLedger };
  /** Target VMIDs already assigned by this plan. */
  taken: Set<number>;
}

type TransferResult = { step: PlannedTransfer; warnings: Warning[] } | { reason: LinkReason };

/** Plans the transfer of one original, or returns the reason why the transfer would fail. */
export function planTransfer(original: ObservedPlanTemplate, context: TransferContext): TransferResult {
  const { input, source } = context;
  const { vmid, seen } = original;
  const { kind, node, details } = seen;
  const facts = { ...unknownFacts, isRoot: input.source.isRoot };
  const blocker = findHostBlocker({ vmid, guest: details, node, target: '', migrates: true, facts });
  if (blocker) return { reason: blocker };
  const script = details.needs.files.find(({ key }) => key === 'hookscript');
  if (script && !input.source.isRoot) {
    const message = `Template ${vmid} has a hook script (${script.volume}), which only root can set in the target cluster; remove it with: qm set ${vmid} --delete hookscript`;
    return { reason: { code: 'HOOK_SCRIPT', message } };
  }
  const described = resolveCopySource({ kind, node, disks: details.disks }, source.storages);
  if ('reason' in described) return described;
  const chosen = chooseDestination({ original, disks: described.source.disks, ...context });
  if ('reason' in chosen) return chosen;
  const { source: copy } = described;
  const { destination } = chosen;
  const free = pickVmid(context);
  if (free === undefined) {
    const message = `No VMID is free in both cluster ${input.link.to} and cluster ${input.link.from}`;
    return { reason: { code: 'NO_FREE_VMID', message } };
  }
  const step = toPlannedTransfer(original, { copy, destination, vmid: free, input });
  const repeated = findPreviousRejection(step, input);
  if (repeated) return { reason: repeated };
  const reservation = reserveSpace(copy, destination, context);
  return 'reason' in reservation
    ? reservation
    : { step, warnings: [...reservation.warnings, ...listDriveWarnings(original, step)] };
}

/**
 * Picks the lowest VMID that is free in both clusters. The clone's lineage marker names this VMID and must
 * not match a guest in the source cluster.
 */
function pickVmid({ input: { source, target }, taken }: TransferContext): number | undefined {
  const guests = [...source.observation.guests, ...target.observation.guests];
  const used = new Set([...guests.map(({ vmid }) => vmid), ...target.claimed, ...taken]);
  const last = target.firstVmid + used.size;
  for (let vmid = target.firstVmid; vmid <= last; vmid += 1) if (!used.has(vmid)) return vmid;
  return undefined;
}

interface TransferDetails {
  copy: CopySource;
  destination: TransferDestination;
  vmid: number;
  input: LinkPlanInput;
}

function toPlannedTransfer(
  original: ObservedPlanTemplate,
  { copy, destination, vmid, input }: TransferDetails,
): PlannedTransfer {
  const { seen, name } = original;
  const { details, kind, node } = seen;
  const { protection, onboot, disks, needs } = details;
  const storages = [...new Set(copy.disks.map(({ storage }) => storage.name))].sort();
  const bridges = [...new Set(needs.cards.map(({ bridge }) => bridge))].sort();
  const { link } = input;
  const storage = formatMapping(storages, link.storage);
  // Proxmox requires a bridge even if the guest has no network device.
  const bridge = formatMapping(bridges, link.bridge) || mapName(link.bridge, 'vmbr0');
  const { permissions, entry } = destination.facts;
  const hasScript = needs.files.some(({ key }) => key === 'hookscript');
  return {
    guestKind: kind,
    sourceVmid: original.vmid,
    sourceNode: node,
    sourceGeneration: details.generation,
    name,
    bytes: details.diskBytes,
    node: destination.node,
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

/** Formats a mapping in the Proxmox syntax `a:b,c:d`, listing every name explicitly. */
export function formatMapping(names: readonly string[], map: Readonly<Record<string, string>>): string {
  return names.map((name) => `${name}:${mapName(map, name)}`).join(',');
}

function digest(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
}

function findPreviousRejection(step: PlannedTransfer, { rejections = [], request, link }: LinkPlanInput) {
  const previous = rejections.find(({ sourceVmid }) => sourceVmid === step.sourceVmid);
  if (previous === undefined || previous.basis !== step.basis || request?.retry) return undefined;
  const message = `${previous.message.replace(/\.$/, '')} (run ${previous.runId}). The transfer is not retried until the template, the link or the token's privileges change. To retry now, run: hub replicate run --retry --cluster ${link.from} --vmid ${step.sourceVmid}`;
  return { code: 'PREVIOUSLY_REJECTED', message } as const;
}

/** Reserves temporary space in the source cluster and permanent space in the target cluster. */
function reserveSpace(
  copy: CopySource,
  destination: TransferDestination,
  { ledgers, input }: TransferContext,
): { warnings: Warning[] } | { reason: LinkReason } {
  const sourceSpace = ledgers.source.reserve({
    permanent: [],
    temporary: listSpaceUses(copy.disks, { target: copy.node }),
  });
  if ('reason' in sourceSpace) return sourceSpace;
  const permanent = destination.disks.map(({ disk, storage }) => ({
    key: getStorageKey(storage),
    bytes: disk.size,
    from: `${input.link.from}: ${getStorageKey(disk.storage)}`,
    target: destination.node,
  }));
  const targetSpace = ledgers.target.reserve({ permanent, temporary: [] });
  if ('reason' in targetSpace)
    return { reason: { ...targetSpace.reason, message: `${input.link.to}: ${targetSpace.reason.message}` } };
  return { warnings: [...sourceSpace.warnings, ...targetSpace.warnings] };
}

function listDriveWarnings({ vmid }: ObservedPlanTemplate, { detach, node }: PlannedTransfer): Warning[] {
  return detach.map((drive) => ({
    code: 'ISO_EJECTED',
    message: `CD drive ${drive} of the copy on ${node} will be empty: the media of template ${vmid} is not transferred`,
  }));
}
