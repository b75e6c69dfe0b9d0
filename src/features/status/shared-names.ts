/** Reports the originals that have a name, but are not what the name means (see `placements/current-original.ts`). */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy, shellStep, type Remedy } from '../../domain/remedy.ts';
import { formatBytes } from '../../guests/index.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import { isAdoptedOriginal } from '../../inventory/lineage/adoption.ts';
import { compareDiscovery } from '../../inventory/lineage/discovery-order.ts';
import { getHomePool } from '../../inventory/lineage/profile.ts';
import { quoteShell } from '../../lib/shell.ts';
import {
  isAvailable,
  readEvaluation,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type Evaluation,
  type RecordedNamesake,
  type SharedName,
} from '../placements/index.ts';
import { hasReplicaName } from './clones-by-name.ts';
import { addSentence, formatGuest, type ProblemSource } from './problem.ts';
import { listHeldBack } from './rebuilds.ts';
import { readImagesOf, suggestRecovery } from './recoveries.ts';
import { createDeleteRemedy, createRemoveRemedy, createRenameStep } from './template-remedies.ts';

const conflict = { kind: 'CONFLICT', subject: 'templates' } as const;
const notNewer = { ...conflict, code: 'SAME_NAME_NOT_NEWER', title: 'Conflicting templates' } as const;
const older = { ...conflict, code: 'SAME_NAME_OLDER', title: 'Older original' } as const;
const clonedByName = 'It has the name that replicas have, so cloning by name can give its old image';

export const readSharedNames: ProblemSource = async (store, clusterIds, clock) => {
  const evaluation = await readEvaluation({ store, clock });
  const clusters = evaluation.clusters.filter(({ id }) => clusterIds.includes(id));
  const orphans = clusters
    .flatMap(({ sharedNames }) => sharedNames)
    .flatMap(({ current }) => (current?.missing ? current.replicas : []));
  const images = await readImagesOf(store.prisma, orphans);
  return clusters.flatMap((cluster) => [
    ...cluster.sharedNames.flatMap((shared) => listDisplaced(shared, cluster)),
    ...cluster.sharedNames.flatMap((shared) => listHeldBackNamesakes(shared, cluster)),
    ...cluster.sharedNames.flatMap((shared) => listLostLinkCopies(shared, store.scope?.clusters)),
    ...cluster.sharedNames.flatMap((shared) => describePools(shared, cluster, { images, evaluation }) ?? []),
    ...cluster.originals.flatMap((original) => describePassedOver(original, cluster) ?? []),
  ]);
};

/** Nobody is asked to give up an original while the current one is missing, damaged or excluded. */
function listDisplaced({ current, namesakes }: SharedName, cluster: ClusterEvaluation): Problem[] {
  const winner = cluster.originals.find(({ id }) => id === current?.row?.id);
  if (!winner || !current || !isAvailable(current)) return [];
  return namesakes.filter(isAvailable).flatMap((namesake) => {
    const { row, standing } = namesake;
    if (!row || standing !== 'DISPLACED') return [];
    const isOverruled = isBackup(row) && isAdoptedOriginal(winner);
    if (isOverruled || compareDiscovery(namesake, current) > 0) {
      const doubt = isBackup(row)
        ? 'was restored from a backup'
        : 'has fewer disks, or is not known to be a newer build';
      const summary = `${formatGuest(row)} ${doubt}, so the name means ${formatGuest(winner)}. If ${row.vmid} should have the name, rename ${winner.vmid}`;
      const remedies = [createRenameRemedy(row), createDeleteRemedy(`Delete ${row.vmid}`, [row])];
      return createProblem(row, { ...notNewer, summary, remedies });
    }
    // The source cluster reports the original of a link copy.
    return row.sourceClusterId === null ? describeOlder({ ...namesake, row }, winner, cluster) : [];
  });
}

/** Keeps the warning about an older original that tools can clone by name while the current one is rebuilt. */
function listHeldBackNamesakes(shared: SharedName, cluster: ClusterEvaluation): Problem[] {
  return listHeldBack(shared)
    .filter((row) => row.sourceClusterId === null && hasReplicaName(row, cluster))
    .map((row) => {
      const summary = `${formatGuest(row)} is older than the template that is being rebuilt. ${clonedByName}`;
      return createProblem(row, { ...older, summary, remedies: [createRenameRemedy(row)] });
    });
}

function describeOlder(
  { row, replicas }: Required<Pick<RecordedNamesake, 'row' | 'replicas'>>,
  winner: EvaluatedOriginal,
  cluster: ClusterEvaluation,
): Problem {
  const isClonedByName = hasReplicaName(row, cluster);
  const risk = isClonedByName
    ? clonedByName
    : 'Lookups no longer return it, but a tool that searches Proxmox may';
  const bytes = replicas.reduce((sum, { diskBytes }) => sum + Number(diskBytes), 0);
  const space = `${replicas.length === 1 ? 'Its replica takes' : `Its ${replicas.length} replicas take`} up to ${formatBytes(bytes)}`;
  const summary = addSentence(
    `${formatGuest(row)} has given way to ${formatGuest(winner)}. ${risk}`,
    replicas.length > 0 && space,
  );
  const fallback = `While it has the name, the nodes return to it ${replicas.length > 0 ? 'at once ' : ''}if ${winner.vmid} is deleted. Renaming it prevents that`;
  // Displacement by a link copy is always a warning, because nobody in this cluster made the newer template.
  const isUnchosen = winner.sourceClusterId !== null;
  return createProblem(row, {
    ...older,
    severity: isUnchosen || isClonedByName ? 'WARNING' : 'INFO',
    summary,
    message: `${summary}. ${fallback}`,
    remedies: [
      createRenameRemedy(row),
      ...(replicas.length > 0 ? [createRemoveRemedy('Remove only its replicas', replicas)] : []),
      createDeleteRemedy(`Delete ${row.vmid}`, [row]),
    ],
  });
}

/** Reports the link copies that have lost both their original and their name, as `lost-originals.ts` does for replicas. */
function listLostLinkCopies(
  { current, namesakes }: SharedName,
  visibleClusterIds?: readonly string[] | null,
): Problem[] {
  const winner = current && isAvailable(current) ? current.row : undefined;
  return namesakes.flatMap((lost) => {
    const { row, missing, standing } = lost;
    if (!winner || !row || !missing || standing !== 'DISPLACED') return [];
    const isVisible = visibleClusterIds?.some((id) => id === row.sourceClusterId) ?? true;
    const source = isVisible ? `cluster ${row.sourceClusterId}` : 'its source cluster';
    return createProblem(row, {
      kind: 'ORPHANED',
      subject: 'templates',
      code: 'ORIGINAL_MISSING',
      title: 'Original deleted',
      severity: missing === 'WAITING' ? 'INFO' : 'WARNING',
      summary: `The original of ${formatGuest(row)} was deleted in ${source}, and the name now means ${formatGuest(winner)}`,
      remedies: [
        createRemedy(`If you want it back, recover it in ${source}`),
        createRemoveRemedy('Remove this copy and its replicas', lost.replicas, row),
      ],
    });
  });
}

/**
 * Reports a name that several pools use. It is a warning if the name is contested, stays with the copies of a deleted
 * original, or is the one that replicas have. Another pool's template may be a stranger's, so no remedy that gives it
 * the name comes first.
 */
function describePools(
  { name, current, namesakes }: SharedName,
  cluster: ClusterEvaluation,
  { images, evaluation }: { images: readonly KeptImage[]; evaluation: Evaluation },
): Problem | undefined {
  const countInPool = (member: RecordedNamesake) =>
    namesakes.filter((item) => getHomePool(item) === getHomePool(member)).length;
  // The remedy is for the odd one out.
  const others = namesakes
    .filter((item) => isAvailable(item) && (item.standing === 'OTHER_POOL' || item.standing === 'CONTESTED'))
    .toSorted((a, b) => countInPool(a) - countInPool(b) || b.discoveredAt - a.discoveredAt);
  const [odd] = others;
  const owner = current ?? namesakes.find((item) => odd && getHomePool(item) !== getHomePool(odd));
  if (!odd?.row || !owner) return undefined;
  const { clusterId, vmid } = odd.row;
  const move = createMoveRemedy(odd, getHomePool(owner));
  const report = (details: Pick<Problem, 'severity' | 'summary' | 'message' | 'remedies'>) => ({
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
  if (current?.missing && (current.row ?? current.replicas[0])) {
    const deleted = `The pools differ: the deleted ${name} (${current.vmid}) was ${describePool(current)}`;
    const caution = `${vmid} becomes the rebuild of the old copies, and replaces them. To keep their image, recover the deleted original instead`;
    const removal = createRemoveRemedy('Remove the old copies', current.replicas, current.row);
    return report({
      severity: 'WARNING',
      summary: `${deleted}, but ${describePlace(odd)}. The old copies therefore keep the name`,
      message: `${deleted}, but ${places}. The old copies therefore keep the name`,
      remedies: [
        suggestWayBack(current, images, evaluation),
        { ...move, caution },
        markAsHandover(removal, odd),
      ],
    });
  }
  const rename = createRenameRemedy(odd.row);
  const inquiry = createRemedy('Find out which of these templates should have the name');
  const effect = current
    ? `the name stays with ${current.vmid}, which is ${describePool(current)}`
    : 'no further replica gets the name';
  const isClonedByName = others.some(({ row }) => row && hasReplicaName(row, cluster));
  const risk = current && isClonedByName ? 'Cloning by name can give either' : undefined;
  return report({
    severity: current && !isClonedByName ? 'INFO' : 'WARNING',
    summary: addSentence(
      `Several pools have a template of this name. ${describePlace(odd)}, so ${effect}`,
      risk,
    ),
    message: addSentence(`${places}, so ${effect}`, risk),
    remedies: current ? [rename, move] : [inquiry, markAsHandover(rename, owner), move],
  });
}

/** Says how a deleted original comes back. One that has left a link copy was in another cluster. */
function suggestWayBack(
  { row, replicas: [replica] }: RecordedNamesake,
  images: readonly KeptImage[],
  evaluation: Evaluation,
): Remedy {
  if (row) return createRemedy('Recover the deleted original in its source cluster');
  const recovery = replica && suggestRecovery(replica, images, evaluation, { isChosen: true });
  return recovery ?? createRemedy('Restore the deleted original, or build it again');
}

/** Marks a remedy that frees a name for `heir`, a template of another pool. */
function markAsHandover(remedy: Remedy, heir: RecordedNamesake): Remedy {
  const caution = addSentence(
    `The name can then go to ${heir.vmid}, which is ${describePool(heir)}`,
    remedy.caution,
  );
  return { ...remedy, caution, displacesOriginal: true };
}

function describePlace(item: RecordedNamesake): string {
  return `${item.row ? formatGuest(item.row) : item.vmid} is ${describePool(item)}`;
}

function describePool({ pool, inheritedPool }: RecordedNamesake): string {
  if (inheritedPool !== undefined) return `counted in pool ${inheritedPool}`;
  return pool === undefined ? 'in no pool' : `in pool ${pool}`;
}

/** Reports a copy made by hand whose node keeps using a replica, because the copy is not known to be newer. */
function describePassedOver(
  original: EvaluatedOriginal,
  { originals, currentReplicas }: ClusterEvaluation,
): Problem | undefined {
  const servedBy = original.placements.find((placement) => placement.original)?.servedBy;
  if (servedBy === undefined || original.withdrawal) return undefined;
  const source = originals.find(
    ({ vmid, mergedWith }) => vmid === servedBy && mergedWith.includes(original.vmid),
  );
  const replica = source?.placements.find(({ node }) => node === original.node);
  if (!source || !replica?.isUsable || replica.original || replica.vmid === null) return undefined;
  const effect = `lookups on that node still return replica ${replica.vmid} of ${formatGuest(source)}`;
  const rename = createRenameRemedy(original);
  if (isBackup(original)) {
    const summary = `${formatGuest(original)} was restored from a backup, so ${effect}`;
    const remedies = [rename, createDeleteRemedy(`Delete ${original.vmid}`, [original])];
    return createProblem(original, { ...notNewer, summary, remedies });
  }
  const summary = `${formatGuest(original)} is not known to be a newer build, so ${effect}`;
  const rows = currentReplicas.filter(({ vmid }) => vmid === replica.vmid);
  const remedies = [createRemoveRemedy(`Remove the replica to use ${original.vmid}`, rows), rename];
  return createProblem(original, { ...notNewer, summary, remedies });
}

/** Link copies and adopted originals have the history of another guest, so no backup of them is known to exist. */
function isBackup(original: NonNullable<RecordedNamesake['row']>): boolean {
  const hasOwnHistory = original.sourceClusterId === null && !isAdoptedOriginal(original);
  return hasOwnHistory && original.profile.history === 'RESTORED';
}

function createRenameRemedy(original: Parameters<typeof createRenameStep>[0]): Remedy {
  return createRemedy(`Keep ${original.vmid} under a name of its own`, createRenameStep(original));
}

/** Moves an original into a pool, or out of its own. For a link copy, that happens in the source cluster. */
function createMoveRemedy(
  { vmid, pool = '', clusterId }: RecordedNamesake,
  target: string | undefined,
): Remedy {
  if (pool === '' && target === undefined)
    return createRemedy('If they are builds of one template, put them into one pool');
  const command = `pveum pool modify ${quoteShell(target ?? pool)} --vms ${vmid} ${target ? '--allow-move' : '--delete'} 1`;
  const label = `If ${vmid} is a copy or build of the same template, move it ${target ? `into pool ${target}` : 'out of its pool'}`;
  return {
    label,
    caution: `${vmid} can then take the name on every node`,
    displacesOriginal: true,
    steps: [{ ...shellStep(null, command), ...(clusterId && { clusterId }) }],
  };
}
