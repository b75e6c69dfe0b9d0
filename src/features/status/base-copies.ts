/**
 * Notes the copies of class bases that no node relies on. A copy that a node does need is reported like a replica, by
 * `placements.ts` and `templates.ts`.
 */
import { whereNotOfDeletedClass } from '../../domain/class-deletion.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { getBaseImageKey, isIntactCopy } from '../../inventory/images.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { findOrderedBase, listBaseGaps, type ClusterEvaluation } from '../placements/index.ts';
import type { Suggestion } from './lost-builds.ts';
import { formatGuest, type ProblemSource } from './problem.ts';
import { createRemoveRemedy } from './template-remedies.ts';

/** Turns the integrity problem of a base's copy into a note, if its node has another copy or needs none. */
export function suggestForSpareCopy(
  copy: TemplateRow,
  cluster: ClusterEvaluation | undefined,
): (Suggestion & { discriminator: number }) | undefined {
  const base = findOrderedBase(copy, cluster);
  if (!base || listBaseGaps(base).includes(copy.node ?? '')) return undefined;
  return {
    severity: 'INFO',
    // The note must not be merged with the warning about a copy that is needed.
    discriminator: copy.vmid,
    note: 'Its class does not need it',
    remedies: [createRemoveRemedy('Remove the copy', [copy])],
  };
}

/** Notes each image that only orphaned copies hold. Those of a deleted class are reported with its other bases. */
export const readOrphanedBaseCopies: ProblemSource = async ({ prisma }, clusterIds) => {
  const orphans = await prisma.template.findMany({
    where: { clusterId: { in: clusterIds }, isBaseCopy: true, state: 'ORPHANED', ...whereNotOfDeletedClass },
    orderBy: { vmid: 'asc' },
  });
  const images = Map.groupBy(orphans, (copy) => `${copy.clusterId} ${getBaseImageKey(copy)}`);
  return [...images.values()].flatMap((copies) => (copies[0] ? describeOrphans(copies[0], copies) : []));
};

/** More VMIDs would not fit a summary. The message names all copies. */
const maxListedCopies = 6;

function describeOrphans(first: TemplateRow, copies: readonly TemplateRow[]): Problem {
  const { classId, sourceVmid } = first;
  const owner = classId === null ? 'an unknown class' : `class ${classId}`;
  const content = `Earlier content of base ${readLostName(first)} (${sourceVmid}) of ${owner}`;
  const vmids =
    copies.length > maxListedCopies ? `${copies.length} copies` : copies.map(({ vmid }) => vmid).join(', ');
  const best = copies.find(isIntactCopy) ?? copies.find(({ integrity }) => integrity !== 'DISK_MISSING');
  const use =
    best &&
    createRemedy(
      `To use it, make a full clone of ${best.vmid}, convert the clone to a template, and register it for a class at once`,
    );
  const removal = createRemoveRemedy(copies.length === 1 ? 'Remove the copy' : 'Remove the copies', copies);
  return createProblem(
    { ...first, nodes: [...new Set(copies.flatMap(({ node }) => node ?? []))].toSorted() },
    {
      kind: 'DEGRADED',
      severity: 'INFO',
      code: 'BASE_COPIES_KEPT',
      subject: 'templates',
      title: 'Copies of a base kept',
      summary: `${content} remains in ${vmids}. No lookup returns it, and no run removes it`,
      message: `${content} remains in ${copies.map(formatGuest).join(', ')}. It matches no registered base, so no lookup returns it, and no run removes it`,
      remedies: use ? [use, removal] : [removal],
    },
  );
}
