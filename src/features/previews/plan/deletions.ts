/** Finds the removals that plans would select, and asks the removal gate about them. It is pure. */
import { computeKeptUntil } from '../../../inventory/previous-images.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import type { ClusterEvaluation } from '../../placements/index.ts';
import { describeCandidates, findGateBlockers, type GateRecords } from '../../removals/index.ts';
import { createCauseFinder, type PlannedRemoval } from '../../replication/index.ts';

/** Times are in epoch milliseconds. */
export interface Deletion {
  readonly cause: PlannedRemoval['cause'];
  readonly at: number;
  readonly needsApproval: boolean;
  /** Set if one replica of the template's image stays until then. A run chooses which one. */
  readonly keptUntil?: number;
}

/** Lists the deletions in a cluster that are due or scheduled, each with the ID of its template. */
export function predictDeletions(
  records: GateRecords,
  evaluation: ClusterEvaluation,
  findRemovalDate: (original: TemplateRow) => Date | undefined,
): [number, Deletion][] {
  const { rows, now } = records;
  const findCause = createCauseFinder(evaluation);
  const selected = rows.flatMap((row) => {
    const removalDate = row.sourceClusterId === null ? findRemovalDate(row) : undefined;
    const cause = removalDate ? ('RETIRED_ORIGINAL' as const) : findCause(row);
    const at = Math.max(now, Number(cause === 'EXPIRED' ? row.keptUntil : (removalDate ?? now)));
    return cause ? { row, vmid: row.vmid, node: row.node ?? '', cause, at } : [];
  });
  if (selected.length === 0) return [];
  const candidates = describeCandidates({ ...records, evaluation }, selected);
  // The waits for a previous image end by themselves, so they postpone a deletion rather than prevent it.
  const blockers = findGateBlockers(
    candidates.map((candidate) => ({ ...candidate, isKeptImage: false, lacksPreviousImage: false })),
  );
  return candidates.flatMap(({ vmid, lacksPreviousImage, selection: { row, cause, at } }) => {
    const blocker = blockers.get(vmid);
    if (blocker && !blocker.needsApproval) return [];
    const keptUntil = row.keptUntil ?? computeKeptUntil(now, evaluation.policy.keepPreviousDays);
    const deletion = { cause, at, needsApproval: blocker !== undefined };
    return [[row.id, lacksPreviousImage ? { ...deletion, keptUntil: keptUntil.getTime() } : deletion]];
  });
}
