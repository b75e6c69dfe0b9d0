import type { ChangeKind } from '../../../prisma/types.ts';
import type { TemplateRow } from '../template-rows.ts';

type CopyState = Pick<TemplateRow, 'state' | 'integrity' | 'integrityDetail' | 'editDecision' | 'isBaseCopy'>;

/** Returns the history entries for a copy that has stopped matching its original. */
export function listStateChanges(
  row: CopyState,
  columns: Partial<CopyState>,
): { kind: ChangeKind; detail?: string }[] {
  const { state, integrity, integrityDetail, editDecision, isBaseCopy } = { ...row, ...columns };
  // The entry ORPHANED announces a deleted original, but a base's copy also gets that state when it is kept.
  const isAnnounced = state === 'OUTDATED' || (state === 'ORPHANED' && !isBaseCopy);
  const changes = state !== row.state && isAnnounced ? [{ kind: state }] : [];
  if (integrity === row.integrity) return changes;
  const detail = integrityDetail ?? undefined;
  if (integrity === 'MODIFIED') return [...changes, { kind: 'MODIFIED', detail }];
  // A copy that is being restored also counts as drifted, although its original has not changed.
  const isBehind = integrity === 'OUTDATED' && state === 'PRESENT' && editDecision !== 'RESTORING';
  return isBehind ? [{ kind: 'OUTDATED', detail }] : changes;
}
