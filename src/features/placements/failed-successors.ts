/** Finds a failed successor: a template that looks like the rebuild of a lost original, but cannot replace it. */
import { actsAsOriginal } from '../../domain/template-role.ts';
import type { EvaluatedOriginal } from './evaluate.ts';

/**
 * Returns the last discovered original that has the name of an orphan's lost original, or is a damaged version of its
 * family. While there is one, `orphans: remove` keeps the orphan, and status does not suggest its removal first.
 */
export function findFailedSuccessor(
  { name, family }: { name: string; family: { versions: readonly { id: number }[] } | undefined },
  originals: readonly EvaluatedOriginal[],
): EvaluatedOriginal | undefined {
  const isDamagedVersion = ({ integrity, versionId }: EvaluatedOriginal) =>
    integrity === 'DISK_MISSING' && family?.versions.some(({ id }) => id === versionId);
  return originals
    .filter((row) => actsAsOriginal(row) && (row.name === name || isDamagedVersion(row)))
    .toSorted((a, b) => a.profile.discoveredAt - b.profile.discoveredAt)
    .at(-1);
}
