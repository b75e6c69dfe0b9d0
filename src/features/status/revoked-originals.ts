/**
 * Reports revoked originals that belong to no version, so that retention never removes them.
 *
 * A revocation follows an original through a restore, a resize or a move of its disks, but its version accepts no other
 * disk content. Nothing proves that the content is still what was revoked, so only the administrator may delete it.
 */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import {
  findIntegrityExclusion,
  readEvaluation,
  type EvaluatedBase,
  type EvaluatedOriginal,
} from '../placements/index.ts';
import { addSentence, formatGuest, type ProblemSource } from './problem.ts';
import { createDeleteRemedy } from './template-remedies.ts';

/** Returns whether an original is revoked and belongs to no version. One of doubtful origin has a problem of its own. */
export function isRevokedWithoutVersion(original: EvaluatedOriginal | EvaluatedBase): boolean {
  const isOriginal = getTemplateRole(original) === 'original' && !findIntegrityExclusion(original);
  return isOriginal && original.isRevoked && original.versionId === null;
}

export const readRevokedOriginals: ProblemSource = async (store, clusterIds, clock) => {
  const { clusters } = await readEvaluation({ store, clock });
  const ids = clusters
    .filter(({ id }) => clusterIds.includes(id))
    // A run deletes the originals that were discarded with their family.
    .flatMap(({ originals, abandoned }) => originals.filter(({ vmid }) => !abandoned.get(vmid)?.isDiscarded))
    .filter(isRevokedWithoutVersion)
    .map(({ id }) => id);
  if (ids.length === 0) return [];
  const rows = await store.prisma.template.findMany({ where: { id: { in: ids } }, orderBy: { vmid: 'asc' } });
  return rows.map(describeRevokedOriginal);
};

function describeRevokedOriginal(row: TemplateRow): Problem {
  const guest = formatGuest(row);
  const summary = `${guest} is revoked and will not be removed automatically. It belongs to no version, for example because it was restored or its disks were moved`;
  return createProblem(row, {
    kind: 'CONFLICT',
    code: 'VERSION_REVOKED',
    subject: 'templates',
    title: 'Revoked original remains',
    summary,
    message: addSentence(summary, 'Delete it in Proxmox when it is no longer needed'),
    remedies: [createDeleteRemedy(`Delete ${guest}`, [row])],
  });
}
