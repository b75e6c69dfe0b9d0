/** Advises on recovering an original from its replicas, and reports what a failed recovery has left. */
import { createProblem } from '../../domain/problem.ts';
import { describeRecovery, unrecoveredSettings } from '../../domain/recovery.ts';
import { mutationStep, type Remedy, type RemedyStep } from '../../domain/remedy.ts';
import { isTrusted } from '../../domain/trust.ts';
import { isUnchangedCopy } from '../../inventory/images.ts';
import { readKeptImages, type KeptImage } from '../../inventory/kept-images.ts';
import { getHomePool } from '../../inventory/lineage/profile.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { hasBehavior, isTooOldToReceive } from '../../proxmox/versions.ts';
import type { Database } from '../../store/database.ts';
import type { ClusterEvaluation, EvaluatedOriginal, Evaluation } from '../placements/index.ts';
import { findRecoveryBlocker } from '../replication/index.ts';
import { addSentence, formatGuest, type ProblemSource } from './problem.ts';
import { createDeleteRemedy } from './template-remedies.ts';

interface RecoveryOptions {
  /** Whether the problem is about getting this very image back, so that the command names it. */
  readonly isChosen?: boolean;
  /** Frees the VMID of a damaged original that Proxmox cannot delete, and then takes the `next` steps. */
  readonly setAside?: (...next: RemedyStep[]) => Remedy;
}

/** Reads the kept images of the clusters that these templates are in. */
export async function readImagesOf(
  database: Database,
  templates: readonly Pick<TemplateRow, 'clusterId'>[],
): Promise<KeptImage[]> {
  const images = [];
  for (const clusterId of new Set(templates.flatMap((row) => row.clusterId ?? [])))
    images.push(...(await readKeptImages(database, clusterId)));
  return images;
}

/** Says how to recover the image of a replica. Returns undefined if the command would be refused. */
export function suggestRecovery(
  replica: Pick<TemplateRow, 'clusterId' | 'vmid'>,
  allImages: readonly KeptImage[],
  evaluation: Evaluation,
  { isChosen = false, setAside }: RecoveryOptions = {},
): Remedy | undefined {
  const cluster = evaluation.clusters.find(({ id }) => id === replica.clusterId);
  const images = allImages.filter(({ copy }) => copy.clusterId === replica.clusterId);
  const image = images.find(({ copies }) => copies.some(({ vmid }) => vmid === replica.vmid));
  // While a cluster is unreachable, the state of its nodes is unknown. The recovery will work once it is back.
  const isOnline = (node: string | null) =>
    cluster?.nodes.some(
      ({ name, state }) => name === node && (cluster.isAvailable ? state === 'ONLINE' : state !== 'OFFLINE'),
    );
  const getVersion = (node: string | null) => cluster?.nodes.find(({ name }) => name === node)?.version;
  const formerNode = image?.copy.sourceNode ?? null;
  // During a rolling upgrade, Proxmox sends no guest from an upgraded node back to an old one.
  const canReturn = ({ node }: TemplateRow) =>
    isOnline(formerNode) && !isTooOldToReceive(getVersion(formerNode), getVersion(node));
  const usable = image?.copies.filter((row) => isUnchangedCopy(row) && isOnline(row.node));
  const copy = usable?.find(canReturn) ?? usable?.[0];
  if (!cluster || !image || !copy || findRecoveryBlocker(image, evaluation)) return undefined;
  const { name, isEstimate } = image.original;
  const formerVmid = (isEstimate ? copy.sourceVmid : null) ?? image.original.vmid;
  const holder = cluster.originals.find((row) => row.vmid === formerVmid);
  const occupant = holder?.name === name && isDispensable(holder, copy, cluster) ? holder : undefined;
  const isReused = holder !== undefined && !occupant;
  const vmid = isReused ? suggestVmid(formerVmid, cluster) : formerVmid;

  const node = canReturn(copy) ? formerNode : copy.node;
  // The original may have been deleted because it was broken, so no remedy chooses among several images.
  const needsChoice = !isChosen && images.some((other) => other !== image && other.original.name === name);
  const recovery = mutationStep('recoverTemplate', {
    clusterId: cluster.id,
    name,
    ...(!needsChoice && { from: copy.vmid }),
    ...(node !== null && node !== formerNode && { node }),
    ...(isReused && { vmid }),
  });
  const effect = needsChoice
    ? 'Several images are kept, so choose an earlier one if this one was broken.'
    : describeRecovery(copy, { name, vmid, node });
  const caution = addSentence(
    `${effect} ${unrecoveredSettings}`,
    isReused && `It needs another VMID, because ${holder.name} has ${formerVmid}`,
  );
  if (!occupant) return { label: 'Recover', caution, steps: [recovery] };
  if (!setAside && mayLackVmid(image, cluster)) {
    const check = `If ${formatGuest(occupant)} must be deleted first, the recovery says so and changes nothing`;
    return { label: 'Recover', caution: addSentence(caution, check), steps: [recovery] };
  }
  const label = `Delete ${formatGuest(occupant)}, and recover the original from a copy`;
  return { caution, ...(setAside?.(recovery) ?? createDeleteRemedy(label, [occupant], recovery)) };
}

/**
 * Returns whether the datacenter option `next-id` could leave no trusted VMID for a recovery. Only the recovery itself
 * reads that option (see `replaceForbiddenVmid`), so no remedy may delete a template before it.
 */
function mayLackVmid({ original: { pool } }: KeptImage, { nodes, trust }: ClusterEvaluation): boolean {
  const canForbid = nodes.some(({ version }) => version && hasBehavior(version, 'nextIdFlags'));
  return canForbid && !isTrusted(trust, { vmid: 0, pool });
}

/** Says how to recover an original that has lost a disk, or returns undefined if no replica allows that. */
export function suggestReplacement(
  original: Pick<TemplateRow, 'id'>,
  images: readonly KeptImage[],
  evaluation: Evaluation,
  setAside?: RecoveryOptions['setAside'],
): Remedy | undefined {
  const image = images.find(({ damagedOriginal }) => damagedOriginal?.id === original.id);
  if (!image?.damagedOriginal) return undefined;
  const cluster = evaluation.clusters.find(({ id }) => id === image.copy.clusterId);
  const { name, discoveredAt } = image.original;
  const successor = cluster?.originals.find(
    ({ profile, integrity }) =>
      integrity === 'VERIFIED' &&
      profile.name === name &&
      getHomePool(profile) === getHomePool(image.original) &&
      profile.discoveredAt > discoveredAt &&
      profile.history === 'RECOVERED',
  );
  if (!successor) return suggestRecovery(image.copy, [image], evaluation, { isChosen: true, setAside });
  const label = `Delete it, because it has been recovered as ${formatGuest(successor)}`;
  return setAside?.() ?? createDeleteRemedy(label, [image.damagedOriginal]);
}

/**
 * Returns whether a remedy may delete the namesake that has the original's VMID: it is empty, or the copy follows it as
 * its damaged original or its rebuild. Any other may be a stranger's, or have a detached disk.
 */
function isDispensable(holder: EvaluatedOriginal, copy: TemplateRow, { policy }: ClusterEvaluation): boolean {
  // Without that template, a run may remove the copies before the recovery starts, unless they await approval.
  if (policy.orphans === 'remove' && !copy.mayBeNewer) return false;
  return holder.integrityCode === 'EMPTY' || (copy.state !== 'ORPHANED' && copy.sourceVmid === holder.vmid);
}

/** Returns the next VMID that no original or replica has. Other guests are not recorded, so the command checks it. */
function suggestVmid(former: number, { originals, orphans, previousImages }: ClusterEvaluation): number {
  const replicas = originals.flatMap(({ placements }) => placements);
  const used = new Set([...originals, ...replicas, ...orphans, ...previousImages].map(({ vmid }) => vmid));
  let vmid = former;
  while (used.has(vmid)) vmid += 1;
  return vmid;
}

/** Reports the guests that failed recoveries have left. Each replication run tries to remove them. */
export const readRecoveryLeftovers: ProblemSource = async ({ prisma }, clusterIds) => {
  const steps = await prisma.replicationStep.findMany({
    where: {
      clusterId: { in: clusterIds },
      kind: 'RECOVER',
      phase: { in: ['FAILED', 'CANCELLED'] },
      vmid: { not: null },
    },
    select: { clusterId: true, name: true, vmid: true, errorMessage: true },
  });
  return steps.map(({ clusterId, name, vmid, errorMessage }) => {
    const summary = `The recovery of ${name} has left the incomplete guest ${vmid}`;
    const retry = { ...mutationStep('replicate', { clusterId }), isDestructive: true };
    return createProblem(
      { clusterId, vmid },
      {
        kind: 'BLOCKED',
        code: 'LEFTOVER_GUEST',
        subject: 'leftovers',
        title: 'Guest left behind',
        summary,
        message: addSentence(summary, errorMessage ?? undefined),
        remedies: [{ label: 'Retry removal', caution: `It deletes guest ${vmid}`, steps: [retry] }],
      },
    );
  });
};
