/** Advises on recovering an original from its replicas, and reports what a failed recovery has left. */
import { formatDestroyCommand } from '../../domain/host-commands.ts';
import { createProblem, type Remedy } from '../../domain/problem.ts';
import { describeRecovery, unrecoveredSettings } from '../../domain/recovery.ts';
import { isUnchangedCopy, readKeptImages, type KeptImage } from '../../inventory/kept-images.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { Database } from '../../store/database.ts';
import type { ClusterEvaluation, EvaluatedOriginal, Evaluation } from '../placements/index.ts';
import { findRecoveryBlocker } from '../replication/index.ts';
import { createRemedy, createRunRemedy } from './causes.ts';
import { addSentence, formatGuest, type ProblemSource } from './problem.ts';
import { adoptAsOriginal } from './template-remedies.ts';

/** How to recover an original. `advice` completes "To get it back,". */
export interface RecoveryAdvice {
  readonly advice: string;
  readonly remedy: Remedy;
}

interface RecoveryOptions {
  /** Whether the problem is about getting this very image back, so that the command names it. */
  readonly isChosen?: boolean;
  /** The command that frees the VMID of a template that may go. Defaults to its deletion. */
  readonly formatRemoval?: typeof formatDestroyCommand;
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
  { isChosen = false, formatRemoval = formatDestroyCommand }: RecoveryOptions = {},
): RecoveryAdvice | undefined {
  const cluster = evaluation.clusters.find(({ id }) => id === replica.clusterId);
  const images = allImages.filter(({ copy }) => copy.clusterId === replica.clusterId);
  const image = images.find(({ copies }) => copies.some(({ vmid }) => vmid === replica.vmid));
  const isOnline = (node: string | null) =>
    cluster?.nodes.some(({ name, state }) => name === node && state === 'ONLINE');
  const copy = image?.copies.find((row) => isUnchangedCopy(row) && isOnline(row.node));
  if (!cluster || !image || !copy || findRecoveryBlocker(image, evaluation)) return undefined;
  const { name, isEstimate } = image.original;
  const formerVmid = (isEstimate ? copy.sourceVmid : null) ?? image.original.vmid;
  const holder = cluster.originals.find((row) => row.vmid === formerVmid);
  const occupant = holder?.name === name && isDispensable(holder, copy, cluster) ? holder : undefined;
  const isReused = holder !== undefined && !occupant;
  const vmid = isReused ? suggestVmid(formerVmid, cluster) : formerVmid;

  const node = isOnline(copy.sourceNode) ? copy.sourceNode : copy.node;
  const place = node === copy.sourceNode ? '' : ` --node ${quoteShell(node ?? '')}`;
  const from = isChosen ? ` --from ${copy.vmid}` : '';
  const command = `template-hub template recover ${quoteShell(name)} --cluster ${cluster.id}${from}${place}${isReused ? ` --vmid ${vmid}` : ''}`;
  const deletion = occupant ? [formatRemoval(occupant)] : [];
  const first = occupant ? `delete ${formatGuest(occupant)} and then ` : '';
  const where = isReused ? ` under any free VMID, because ${holder.name} has ${formerVmid}` : '';
  const recovery = { name, ...(isReused && { vmid }), ...(place && { node }) };
  // The original may have been deleted because it was broken, so no remedy chooses among several images.
  if (!isChosen && images.some((other) => other !== image && other.original.name === name))
    return {
      advice: `${first}recover it from a copy${where}. Several images are kept, so choose an earlier one if this one was broken`,
      remedy: { commands: [...deletion, command], recovery },
    };
  const advice = `${first}recover it from a copy${where}`;
  const chosen = { ...recovery, from: image.copy.vmid };
  // A mutation can neither delete a template nor ask for another VMID.
  if (holder) return { advice, remedy: { commands: [...deletion, command], recovery: chosen } };
  const action = {
    label: 'Recover',
    mutation: 'recoverTemplate',
    input: { clusterId: cluster.id, name, from: copy.vmid, node },
    confirmation: `${describeRecovery(copy, { name, vmid, node })} ${unrecoveredSettings}.`,
  };
  return { advice, remedy: { ...createRemedy(command, action), recovery: chosen } };
}

/** Suggests adopting a replica whose image cannot be recovered. `name` is that of the lost original. */
export function suggestAdoption(
  replica: Pick<TemplateRow, 'clusterId' | 'vmid' | 'node'>,
  name: string,
): RecoveryAdvice {
  return { advice: 'adopt a copy as the original', remedy: adoptAsOriginal(replica, name) };
}

/** Says how to recover an original that has lost a disk, or returns undefined if no replica allows that. */
export function suggestReplacement(
  original: Pick<TemplateRow, 'id'>,
  images: readonly KeptImage[],
  evaluation: Evaluation,
  formatRemoval = formatDestroyCommand,
): RecoveryAdvice | undefined {
  const image = images.find(({ damagedOriginal }) => damagedOriginal?.id === original.id);
  if (!image?.damagedOriginal) return undefined;
  const cluster = evaluation.clusters.find(({ id }) => id === image.copy.clusterId);
  const { name, pool, discoveredAt } = image.original;
  const successor = cluster?.originals.find(
    ({ profile, integrity }) =>
      integrity === 'VERIFIED' &&
      profile.name === name &&
      profile.pool === pool &&
      profile.discoveredAt > discoveredAt &&
      profile.history === 'RECOVERED',
  );
  if (successor)
    return {
      advice: `delete this template, because it has been recovered as ${formatGuest(successor)}`,
      remedy: { commands: [formatRemoval(image.damagedOriginal)] },
    };
  return suggestRecovery(image.copy, [image], evaluation, { isChosen: true, formatRemoval });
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
  return steps.map(({ clusterId, name, vmid, errorMessage }) =>
    createProblem(
      { clusterId, vmid },
      {
        kind: 'BLOCKED',
        code: 'LEFTOVER_GUEST',
        subject: 'leftovers',
        title: 'Guest left behind',
        message: addSentence(
          `The recovery of ${name} has left the incomplete guest ${vmid}`,
          errorMessage ?? undefined,
        ),
        remedy: createRunRemedy(clusterId, 'Retry removal'),
      },
    ),
  );
};
