/** Reports the originals that have a name, but are not what the name means (see `placements/current-original.ts`). */
import { inCluster } from '../../domain/host-commands.ts';
import { createProblem, type Problem, type Remedy } from '../../domain/problem.ts';
import { isAdoptedOriginal } from '../../inventory/lineage/adoption.ts';
import { isWaitingSince } from '../../inventory/waiting-period.ts';
import { quoteShell } from '../../lib/shell.ts';
import {
  isAvailable,
  readEvaluation,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type RecordedNamesake,
  type SharedName,
} from '../placements/index.ts';
import { formatGuest, type ProblemSource } from './problem.ts';
import {
  createDeleteRemedy,
  createRemovalRequest,
  createRemoveRemedy,
  createRenameRemedy,
} from './template-remedies.ts';

const conflict = { kind: 'CONFLICT', subject: 'templates' } as const;
const notNewer = { ...conflict, code: 'SAME_NAME_NOT_NEWER', title: 'Conflicting templates' } as const;

export const readSharedNames: ProblemSource = async (store, clusterIds, clock) => {
  const { clusters } = await readEvaluation({ store, clock });
  return clusters
    .filter(({ id }) => clusterIds.includes(id))
    .flatMap((cluster) => [
      ...cluster.sharedNames.flatMap((shared) => listDisplaced(shared, cluster, clock.now())),
      ...cluster.sharedNames.flatMap(listLostLinkCopies),
      ...cluster.sharedNames.flatMap((shared) => describePools(shared) ?? []),
      ...cluster.originals.flatMap((original) => describePassedOver(original, cluster) ?? []),
    ]);
};

/** Nobody is asked to give up an original while the current one is missing, damaged or excluded. */
function listDisplaced(
  { current, namesakes }: SharedName,
  { originals }: ClusterEvaluation,
  now: number,
): Problem[] {
  const winner = originals.find(({ id }) => id === current?.row?.id);
  if (!winner || !current || !isAvailable(current)) return [];
  return namesakes.filter(isAvailable).flatMap(({ row, standing, discoveredAt, replicas }) => {
    if (!row || standing !== 'DISPLACED') return [];
    const remedy = { ...createRenameRemedy(row), alternative: createDeleteRemedy(row) };
    const isOverruled = isBackup(row) && isAdoptedOriginal(winner);
    if (isOverruled || discoveredAt > current.discoveredAt) {
      const doubt = isBackup(row)
        ? 'was restored from a backup'
        : 'has fewer disks, or is not known to be a newer build';
      const message = `${formatGuest(row)} ${doubt}, so the name means ${formatGuest(winner)}. Rename or delete ${row.vmid}. If it should have the name, rename ${winner.vmid} instead`;
      return createProblem(row, { ...notNewer, message, remedy: isOverruled ? remedy.alternative : remedy });
    }
    // The source cluster reports the original of a link copy.
    if (row.sourceClusterId !== null) return [];
    const servesNode = winner.placements.some(({ servedBy }) => servedBy === row.vmid);
    const effect = servesNode
      ? `${row.node} still clones the older image. Rebuild, rename or delete ${row.vmid}`
      : `Lookups by name no longer return it, but a tool that searches Proxmox may. Rename ${row.vmid}, or delete it once no linked clone needs it`;
    const fallback = `While it has the name, the nodes return to it ${replicas.length > 0 ? 'at once ' : ''}if ${winner.vmid} is deleted. Renaming it prevents that, and keeps what may be the last copy of its image`;
    // Someone may be building on each node in turn.
    const isWaiting = isWaitingSince(current.discoveredAt, now);
    return createProblem(row, {
      ...conflict,
      code: 'SAME_NAME_OLDER',
      title: 'Older original',
      severity: servesNode && !isWaiting ? 'WARNING' : 'INFO',
      message: `${formatGuest(row)} has given way to ${formatGuest(winner)}. ${effect}. ${fallback}`,
      remedy,
    });
  });
}

/** Reports the link copies that have lost both their original and their name, as `lost-originals.ts` does for replicas. */
function listLostLinkCopies({ current, namesakes }: SharedName): Problem[] {
  const winner = current && isAvailable(current) ? current.row : undefined;
  return namesakes.flatMap((lost) => {
    const { row, missing, standing } = lost;
    if (!winner || !row || !missing || standing !== 'DISPLACED') return [];
    return createProblem(row, {
      kind: 'ORPHANED',
      subject: 'templates',
      code: 'ORIGINAL_MISSING',
      title: 'Original deleted',
      severity: missing === 'WAITING' ? 'INFO' : 'WARNING',
      message: `The original of ${formatGuest(row)} was deleted in cluster ${row.sourceClusterId}, and the name now means ${formatGuest(winner)}. This copy and its replicas may be the last of their image. If you want it back, recover it in that cluster first. Otherwise, remove them`,
      remedy: createCleanupRemedy(row.clusterId, lost),
    });
  });
}

/** Reports a name that several pools use. It is only a note while its current original exists. */
function describePools({ name, current, namesakes }: SharedName): Problem | undefined {
  const countInPool = ({ pool }: RecordedNamesake) => namesakes.filter((item) => item.pool === pool).length;
  // The remedy is for the odd one out.
  const others = namesakes
    .filter((item) => isAvailable(item) && (item.standing === 'OTHER_POOL' || item.standing === 'CONTESTED'))
    .toSorted((a, b) => countInPool(a) - countInPool(b) || b.discoveredAt - a.discoveredAt);
  const [odd] = others;
  const owner = current ?? namesakes.find(({ pool }) => pool !== odd?.pool);
  if (!odd?.row || !owner) return undefined;
  const { clusterId, vmid } = odd.row;
  const move = createMoveRemedy(odd, owner.pool);
  const report = (details: Pick<Problem, 'severity' | 'message' | 'remedy'>) => ({
    ...createProblem(
      { clusterId, nodes: [...new Set(others.flatMap(({ row }) => row?.node ?? []))].sort() },
      {
        ...conflict,
        code: 'SAME_NAME_OTHER_POOL',
        title: 'Same name in several pools',
        discriminator: name,
        ...details,
      },
    ),
    templateName: name,
  });
  const places = others.map(describePlace).join(', and ');
  if (current?.missing) {
    const alternative = createCleanupRemedy(clusterId, current);
    const message = `The pools differ: the deleted ${name} (${current.vmid}) was ${describePool(current)}, but ${places}. The old copies therefore keep the name. If ${vmid} should replace them, move it, which makes it their rebuild, or remove them, which deletes the last copies of their image. To keep that image, recover the deleted original instead`;
    return report({ severity: 'WARNING', message, remedy: { ...move, alternative } });
  }
  const effect = current
    ? `the name stays with ${current.vmid}, which is ${describePool(current)}`
    : 'no further replica gets the name';
  const message = `${places}, so ${effect}. Rename an unrelated template, or move copies and builds of one template into one pool`;
  const remedy = { ...createRenameRemedy(odd.row), alternative: move };
  return report({ severity: current ? 'INFO' : 'WARNING', message, remedy });
}

function describePlace(item: RecordedNamesake): string {
  return `${item.row ? formatGuest(item.row) : item.vmid} is ${describePool(item)}`;
}

function describePool({ pool }: RecordedNamesake): string {
  return pool === undefined ? 'in no pool' : `in pool ${pool}`;
}

/** Reports a copy made by hand whose node goes on using a replica, because the copy is not known to be newer. */
function describePassedOver(
  original: EvaluatedOriginal,
  { originals }: ClusterEvaluation,
): Problem | undefined {
  const servedBy = original.placements.find((placement) => placement.original)?.servedBy;
  if (servedBy === undefined || original.withdrawal) return undefined;
  const source = originals.find(
    ({ vmid, mergedWith }) => vmid === servedBy && mergedWith.includes(original.vmid),
  );
  const replica = source?.placements.find(({ node }) => node === original.node);
  if (!source || !replica?.isUsable || replica.original || replica.vmid === null) return undefined;
  const effect = `lookups on that node still return replica ${replica.vmid} of ${formatGuest(source)}`;
  if (isBackup(original)) {
    const message = `${formatGuest(original)} was restored from a backup, so ${effect}. Delete the restored template, or rename it to keep it`;
    return createProblem(original, { ...notNewer, message, remedy: createDeleteRemedy(original) });
  }
  const message = `${formatGuest(original)} is not known to be a newer build, so ${effect}. Remove the replica if the node should use ${original.vmid}. Otherwise, rename ${original.vmid}`;
  return createProblem(original, {
    ...notNewer,
    message,
    remedy: createRemovalRequest(original.clusterId, [replica.vmid]),
  });
}

/** Link copies and adopted originals have the history of another guest, so no backup of them is known to exist. */
function isBackup(original: NonNullable<RecordedNamesake['row']>): boolean {
  const hasOwnHistory = original.sourceClusterId === null && !isAdoptedOriginal(original);
  return hasOwnHistory && original.profile.history === 'RESTORED';
}

/** Removes what a cluster has left of a missing original. A link copy goes first, or it would get new replicas. */
function createCleanupRemedy(clusterId: string | null, { row, replicas }: RecordedNamesake): Remedy {
  const remove = createRemoveRemedy(clusterId, replicas);
  return row ? { commands: [...createDeleteRemedy(row).commands, ...remove.commands] } : remove;
}

/** Moves an original into a pool, or out of its own. For a link copy, that happens in the source cluster. */
function createMoveRemedy(
  { vmid, pool = '', clusterId }: RecordedNamesake,
  target: string | undefined,
): Remedy {
  const command = `pveum pool modify ${quoteShell(target ?? pool)} --vms ${vmid} ${target ? '--allow-move' : '--delete'} 1`;
  return { commands: [clusterId ? inCluster(clusterId, command) : command] };
}
