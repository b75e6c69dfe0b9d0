/** Derives which transfers, updates and renames over links are planned or running, from the evaluations of both clusters. */
import { waitsForTask } from './blockers.ts';
import { createDueFinder, type DueWork } from './due-work.ts';
import type { Evaluation } from './evaluate.ts';
import { planLinkRenames } from './link-names.ts';
import { listTransfers } from './outstanding.ts';
import type { SnapshotLink } from './snapshot.ts';

/** Returns the links with their `transfers` and `renames` at `now` (epoch milliseconds). */
export function addTransfers(evaluation: Evaluation, now: number): SnapshotLink[] {
  return evaluation.links.map((link) => {
    const cluster = evaluation.clusters.find(({ id }) => id === link.fromId);
    const to = evaluation.clusters.find(({ id }) => id === link.toId);
    if (cluster === undefined || to === undefined) return link;
    const findDue = createDueFinder(cluster);
    const running = cluster.originals.flatMap(({ vmid, transfersTo }) =>
      transfersTo.includes(link.toId) ? { vmid } : [],
    );
    const blockers = cluster.blockers.filter((blocker) => !waitsForTask(blocker));
    const planned = listTransfers({ ...evaluation, cluster: { ...cluster, blockers }, now }, link, evaluation)
      .filter(({ isPossible }) => isPossible)
      .flatMap(
        ({ target, retryAt }): DueWork | [] => findDue(target, retryAt === undefined ? [] : [target]) ?? [],
      );
    const renames = planLinkRenames({ link, from: cluster, to, families: evaluation.families });
    return { ...link, transfers: [...running, ...planned], renames };
  });
}
