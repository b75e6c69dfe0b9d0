/** Says how much space a storage lacks, and offers its previous images if removing them may free that much. */
import type { Problem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { formatBytes, getReserveBytes } from '../../guests/index.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { findMeasurement } from '../../inventory/measurements.ts';
import { readCloneStorages } from '../../inventory/shared-storage.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { Database } from '../../store/database.ts';
import type { Evaluation } from '../placements/index.ts';
import { isCauseOf } from './causes.ts';
import { addSentence } from './problem.ts';
import { createRemoveRemedy } from './template-remedies.ts';

/** Applies `adviseOnSpace` to each problem, with the facts of its storage's cluster. */
export async function addMissingSpace(
  prisma: Database,
  problems: readonly Problem[],
  { clusters }: Evaluation,
  ungrouped: readonly Problem[],
): Promise<readonly Problem[]> {
  if (!problems.some(({ cause }) => cause?.type === 'storage')) return problems;
  const measured = await prisma.cluster.findMany({ select: { id: true, measures: true } });
  const images = await prisma.template.findMany({
    where: { state: 'PREVIOUS', hasLostMarker: false },
    orderBy: { vmid: 'asc' },
  });
  return problems.map((problem) => {
    const clusterId = problem.cause?.clusterId ?? problem.clusterId;
    return adviseOnSpace(problem, {
      measures: measured.find(({ id }) => id === clusterId)?.measures,
      reservePercent: clusters.find(({ id }) => id === clusterId)?.policy.reservePercent ?? 0,
      previousImages: images.filter((row) => row.clusterId === clusterId),
      waitingCopies: ungrouped.filter((copy) => copy.code === 'NO_SPACE' && isCauseOf(problem, copy)),
    });
  });
}

interface SpaceFacts {
  /** The cluster's stored measurements. */
  readonly measures: unknown;
  readonly reservePercent: number;
  readonly previousImages: readonly TemplateRow[];
  /** The copies that the full storage blocks. They take their share of any space that is freed. */
  readonly waitingCopies: readonly Pick<Problem, 'nodes' | 'cause'>[];
}

/** Returns the problem unchanged unless its cause is a storage that the last scan found short of space. */
export function adviseOnSpace(problem: Problem, facts: SpaceFacts): Problem {
  const { cause, nodes, summary, message, remedies } = problem;
  if (cause?.type !== 'storage') return problem;
  const { storage, neededPercent = facts.reservePercent } = cause;
  const shortages = (cause.node ? [cause.node] : nodes).flatMap((node) => {
    const { total, available } = findMeasurement(facts.measures, { node, name: storage });
    if (!total || typeof available !== 'number') return [];
    const waiting = facts.waitingCopies.filter((copy) => copy.nodes.includes(node));
    const neededBytes = sumNeededBytes([problem, ...waiting]);
    const bytes = getReserveBytes(total, neededPercent) + neededBytes - available;
    return bytes > 0 ? { node, bytes } : [];
  });
  const [worst] = shortages.toSorted((a, b) => b.bytes - a.bytes);
  if (!worst) return problem;
  const helpful = shortages.flatMap(({ node, bytes }) => {
    const images = facts.previousImages.filter(
      (row) => readCloneStorages(row).includes(storage) && (row.onSharedStorage || row.node === node),
    );
    // The size of its disks is the most that removing an image can free.
    return images.reduce((sum, { diskBytes }) => sum + Number(diskBytes), 0) >= bytes ? images : [];
  });
  const missing = `At least ${formatBytes(worst.bytes)} is missing on ${worst.node}`;
  const described = {
    ...problem,
    summary: addSentence(summary, missing),
    message: addSentence(message, missing),
  };
  if (helpful.length === 0) return described;
  const images = [...new Set(helpful)];
  const removal = {
    ...createRemoveRemedy('Remove previous images', images),
    caution: `First recover any that you need: ${images.map(formatTemplate).join(', ')}. Thin disks free less than their size, so this may not be enough`,
  };
  const others = remedies.length > 0 ? remedies : [createRemedy(`Free some space on ${storage}`)];
  return { ...described, remedies: [...others, removal] };
}

function sumNeededBytes(problems: readonly Pick<Problem, 'cause'>[]): number {
  return problems.reduce(
    (sum, { cause }) => sum + (cause?.type === 'storage' ? (cause.neededBytes ?? 0) : 0),
    0,
  );
}
