/** Advises on recovering a deleted original from its replicas, and reports what a failed recovery has left. */
import { formatDestroyCommand } from '../../domain/host-commands.ts';
import { createProblem, type Remedy } from '../../domain/problem.ts';
import { describeRecovery, unrecoveredSettings } from '../../domain/recovery.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { ClusterEvaluation, Evaluation } from '../placements/index.ts';
import { isRecoverable, needsAdoption } from '../replication/index.ts';
import { createRemedy, createRunRemedy } from './causes.ts';
import { addSentence, type ProblemSource } from './problem.ts';

/** How to recover an original. `advice` completes "To get it back,". */
interface RecoveryAdvice {
  readonly advice: string;
  readonly remedy: Remedy;
}

/**
 * Returns undefined if the command would be refused: the image needs adoption, or its VMID belongs to a namesake that
 * must not be deleted.
 *
 * @param images - The kept images of the orphan's cluster.
 */
export function suggestRecovery(
  orphan: Pick<TemplateRow, 'clusterId' | 'vmid'>,
  images: readonly KeptImage[],
  evaluation: Evaluation,
): RecoveryAdvice | undefined {
  const cluster = evaluation.clusters.find(({ id }) => id === orphan.clusterId);
  const image = images.find(({ copies }) => copies.some(({ vmid }) => vmid === orphan.vmid));
  const isOnline = (node: string | null) =>
    cluster?.nodes.some(({ name, state }) => name === node && state === 'ONLINE');
  const copy = image?.copies.find((row) => isRecoverable(row) && isOnline(row.node));
  if (!cluster || !image || !copy || needsAdoption(image, evaluation)) return undefined;
  const { name, isEstimate } = image.original;
  const formerVmid = (isEstimate ? copy.sourceVmid : null) ?? image.original.vmid;
  const holder = cluster.originals.find((row) => row.vmid === formerVmid);
  const isReused = holder !== undefined && holder.name !== name;
  const vmid = isReused ? suggestVmid(formerVmid, cluster) : formerVmid;
  const occupant = isReused ? undefined : holder;
  if (occupant && occupant.integrityCode !== 'EMPTY') return undefined;
  // Only that template keeps a run from removing the copies.
  if (occupant && cluster.policy.orphans === 'remove') return undefined;

  const node = isOnline(copy.sourceNode) ? copy.sourceNode : copy.node;
  const place = node === copy.sourceNode ? '' : ` --node ${quoteShell(node ?? '')}`;
  const command = `template-hub template recover ${quoteShell(name)} --cluster ${cluster.id}${place}${isReused ? ` --vmid ${vmid}` : ''}`;
  const deletion = occupant ? [formatDestroyCommand(occupant)] : [];
  const first = occupant ? 'delete the empty template and ' : '';
  const where = isReused ? ` under any free VMID, because ${holder.name} now has ${formerVmid}` : '';
  // The original may have been deleted because it was broken, so no remedy chooses among several images.
  if (images.some((other) => other !== image && other.original.name === name))
    return {
      advice: `${first}recover it${where}. Several images are kept, so choose an earlier one if this one was broken`,
      remedy: { commands: [...deletion, command] },
    };
  const advice = `${first}recover it from a copy${where}`;
  // A button can neither delete a template nor ask for another VMID.
  if (holder) return { advice, remedy: { commands: [...deletion, command] } };
  const action = {
    label: 'Recover',
    mutation: 'recoverTemplate',
    input: { clusterId: cluster.id, name, from: copy.vmid, node },
    confirmation: `${describeRecovery(copy, { name, vmid, node })} ${unrecoveredSettings}.`,
  };
  return { advice, remedy: createRemedy(command, action) };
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
