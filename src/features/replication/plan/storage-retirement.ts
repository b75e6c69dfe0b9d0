/** Decides what the removal of a storage's replicas warns of, and how to move the guests that stay on it. */
import type { Template } from '../../../../prisma/types.ts';
import { formatDeleteDriveCommand, formatMoveDiskCommand } from '../../../domain/host-commands.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { listDestinations } from '../../../guests/index.ts';
import { isIntactCopy } from '../../../inventory/images.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { fromRowKind } from '../../../inventory/template-rows.ts';
import type { Disk } from '../../../proxmox/guests/disks.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import { getTargetStorage } from '../../placements/index.ts';
import type { RemainingGroup } from '../types.ts';
import type { PlanContext } from './context.ts';
import { listExcludedReplicas } from './excluded-replicas.ts';
import { formatRemoveCommand, type RemainingFacts } from './remaining.ts';
import { listCopies } from './sources.ts';
import { draftStep } from './step-draft.ts';
import { findSourceBlocker } from './work.ts';

export interface StorageRetirement {
  readonly context: PlanContext;
  readonly storage: string;
  readonly facts: RemainingFacts;
  /** The VMIDs of the replicas that are removed. */
  readonly removed: ReadonlySet<number>;
  /** The VMIDs of the selected replicas that stay as last copies. */
  readonly lastCopies: ReadonlySet<number>;
}

/** A guest that may have volumes on the storage. */
export interface StoredGuest extends Pick<Template, 'vmid' | 'name' | 'kind'> {
  readonly node: string;
  /** All of its drives. Undefined if its configuration cannot be read. */
  readonly disks?: readonly Disk[];
  readonly hasSnapshots?: boolean;
  /** Whether its unused volumes can only be what earlier moves have left. */
  readonly isIntactReplica?: boolean;
}

/** Why each kind of guest stays, in the order in which to move them. */
const reasons = {
  ORIGINAL:
    'An original, which Template Hub never moves. Its replicas are copied again after a move, and a promoted version must be promoted again.',
  BUILT: "Built by a family. Also change the family's source.storage if it names this storage.",
  LINK_COPY: "Sent over a link. Also change the link's storage if it names this one.",
  CLASS: 'Part of a class. A class that names this storage keeps putting new bases and copies on it.',
  OTHER_REPLICA: 'A replica that cannot be removed now, but can be moved.',
  LAST_COPY: 'The last copy of an image that has no intact original online.',
  PREVIOUS_IMAGE: 'A previous image. Move it after the originals, whose moves can add more previous images.',
} as const;

/** Returns whether a template has an attached volume on a storage. A cloud-init drive counts, but an ISO image does not. */
export function isOnStorage(row: Template, storage: string, observation: ClusterObservation): boolean {
  const disks = findDisks(row, observation);
  if (!disks) return splitNames(row.storageNames ?? '').includes(storage);
  return listVolumes(disks, storage).some(({ unused }) => !unused);
}

function findDisks({ vmid }: Template, { templates }: ClusterObservation): Disk[] | undefined {
  return templates.find((template) => template.vmid === vmid)?.details?.disks;
}

function listVolumes(disks: readonly Disk[], storage: string): Disk[] {
  return disks.filter((disk) => disk.storage === storage && !disk.cdrom);
}

/** Warns that nodes lack their templates until the next run, and of the replicas that it would not make elsewhere. */
export function listStorageWarnings(retirement: StorageRetirement): string[] {
  const excluded = listExcludedReplicas(retirement.context).map(({ vmid }) => vmid);
  const replicas = retirement.facts.templates.filter(
    ({ vmid, state }) =>
      retirement.removed.has(vmid) &&
      !excluded.includes(vmid) &&
      (state === 'PRESENT' || state === 'OUTDATED'),
  );
  if (replicas.length === 0) return [];
  const list = new Intl.ListFormat('en-GB');
  const nodes = list.format([...new Set(replicas.map(({ node }) => node ?? ''))].sort());
  const byProblem = Map.groupBy(replicas, (replica) => findReplacementProblem(replica, retirement));
  return [
    `Until the next run has made the replicas again, ${nodes} will lack these templates.`,
    ...[...byProblem].flatMap(([problem, rows]) =>
      problem ? `${list.format(rows.map(({ vmid, node }) => `${vmid} on ${node}`))} ${problem}` : [],
    ),
  ];
}

/** Asks the planner where a removed replica would be made again. The result completes a sentence about the replica. */
function findReplacementProblem(replica: Template, retirement: StorageRetirement): string | undefined {
  const { context, removed, storage } = retirement;
  const source = context.originals.find(({ vmid }) => vmid === replica.sourceVmid);
  const copies = source ? listCopies(source, context).filter(({ vmid }) => !removed.has(vmid)) : [];
  const [reference] = copies;
  if (!source || !reference) return 'cannot be made again while the original is unavailable.';
  const blocker =
    source.integrity === 'VERIFIED' ? undefined : findSourceBlocker(source, context.observation);
  const draft = blocker
    ? { reason: blocker }
    : draftStep({ source, reference, copies, target: replica.node ?? '' }, context);
  if ('reason' in draft) return `cannot be made again now: ${draft.reason.message}`;
  const returns = draft.layout.disks.some(
    (disk) => (draft.step.targetStorage ?? disk.storage.name) === storage,
  );
  return returns
    ? `would return to the same storage, ${storage}. First set another storage in the policy.`
    : undefined;
}

/**
 * Lists the guests that stay on the storage, with the commands that move them. The `students` come before their bases,
 * because Proxmox silently keeps the old volume of a template that still has linked clones.
 */
export function listStayingOnStorage(
  retirement: StorageRetirement,
  students: readonly StoredGuest[],
): RemainingGroup[] {
  const { facts, removed, storage, context } = retirement;
  const { clusterId } = facts;
  const templates = facts.templates.flatMap((row) => {
    const { vmid, proxmoxName: name, node, kind, state } = row;
    if (state === 'MISSING' || node === null || removed.has(vmid)) return [];
    const disks = findDisks(row, context.observation);
    if (!disks && !isOnStorage(row, storage, context.observation)) return [];
    const isIntactReplica = getTemplateRole(row) === 'replica' && isIntactCopy(row);
    return { vmid, name, node, kind, disks, isIntactReplica, code: classify(row, retirement) };
  });
  const order = Object.keys(reasons);
  const entries = [...students.map((guest) => ({ ...guest, code: 'CLASS' as const })), ...templates]
    .filter(({ disks }) => !disks || listVolumes(disks, storage).length > 0)
    .sort((a, b) => order.indexOf(a.code) - order.indexOf(b.code));
  const groups = new Map<string, RemainingGroup>();
  for (const { code, ...guest } of entries) {
    const { vmid, name, node } = guest;
    const { advice, commands } = adviseMove(guest, reasons[code], retirement);
    const reason =
      code === 'LAST_COPY'
        ? `${advice} To delete the image instead, run "${formatRemoveCommand([guest], clusterId)}".`
        : advice;
    const key = `${code} ${reason}`;
    const group = groups.get(key) ?? { code, clusterId, reason, guests: [], commands: [] };
    group.guests.push({ vmid, name, node });
    group.commands.push(...commands);
    groups.set(key, group);
  }
  return [...groups.values()];
}

function classify(row: Template, { facts, lastCopies }: StorageRetirement): keyof typeof reasons {
  const role = getTemplateRole(row);
  if (role === 'class-base') return 'CLASS';
  if (role === 'link-copy') return 'LINK_COPY';
  if (role === 'original')
    return facts.builds.some(({ buildId }) => buildId && buildId === row.buildId) ? 'BUILT' : 'ORIGINAL';
  if (row.state === 'PREVIOUS') return 'PREVIOUS_IMAGE';
  return lastCopies.has(row.vmid) ? 'LAST_COPY' : 'OTHER_REPLICA';
}

/** Gives only commands that Proxmox accepts (`move_vm_disk` in qemu-server, `move_volume` in pve-container). */
function adviseMove(guest: StoredGuest, reason: string, retirement: StorageRetirement) {
  const { storage, context } = retirement;
  const { vmid, node, disks } = guest;
  const postpone = (step: string) => ({
    advice: `${reason} ${step}, then repeat this preview.`,
    commands: [],
  });
  if (!disks) return postpone(`Its disks are unknown. Check that ${node} is online`);
  if (!context.storages.find(node, storage)?.active) return postpone(`Make ${storage} available on ${node}`);
  if (guest.hasSnapshots) return postpone('Snapshots cannot be moved. Delete them');
  const volumes = listVolumes(disks, storage);
  const attached = volumes.filter(({ unused }) => !unused);
  const unused = volumes.filter((disk) => disk.unused).map(({ drive }) => drive);
  const deletions = guest.isIntactReplica
    ? unused.map((drive) => formatDeleteDriveCommand(guest, drive))
    : [];
  const unusedAdvice = `Delete its unused volumes on ${storage} (${unused.join(', ')}) if you no longer need them.`;
  if (attached.length === 0) return { advice: unusedAdvice, commands: deletions };
  const observed = context.observation.guests.find((other) => other.vmid === vmid);
  const needsShutdown =
    guest.kind === 'LXC' || attached.some(({ drive, cloudinit }) => cloudinit || drive === 'tpmstate0');
  if (observed?.running && needsShutdown) return postpone('Shut it down');
  const target = chooseTarget(guest, retirement);
  if (!target) return postpone(`Add another storage for its disks to ${node}`);
  const sentences = [
    reason,
    ...(attached.some(({ base }) => base)
      ? ['If it has linked clones, move them before it, or the old volume stays.']
      : []),
    ...(unused.length > 0 ? [unusedAdvice] : []),
  ];
  const moves = attached.map(({ drive }) => formatMoveDiskCommand(guest, drive, target));
  return { advice: sentences.join(' '), commands: [...moves, ...deletions] };
}

/** Chooses the policy's storage if it can take the guest, and otherwise the best other storage of its node. */
function chooseTarget({ node, kind }: StoredGuest, { storage, context }: StorageRetirement) {
  return [getTargetStorage(context.policy, node), undefined]
    .flatMap((named) => listDestinations(context.storages, node, fromRowKind(kind), named))
    .find(({ name }) => name !== storage)?.name;
}
