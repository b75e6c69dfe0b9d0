import type { ChangeKind } from '../../../prisma/generated/sqlite/enums.ts';
import type { TemplateRow } from '../template-rows.ts';

type CopyState = Pick<TemplateRow, 'state' | 'integrity' | 'integrityDetail' | 'editDecision'>;

/** Returns the history entries for a copy that has stopped matching its original. */
export function listStateChanges(
  row: CopyState,
  columns: Partial<CopyState>,
): { kind: ChangeKind; detail?: string }[] {
  const { state, integrity, integrityDetail, editDecision } = { ...row, ...columns };
  const changes =
    state !== row.state && (state === 'OUTDATED' || state === 'ORPHANED') ? [{ kind: state }] : [];
  if (integrity === row.integrity) return changes;
  const detail = integrityDetail ?? undefined;
  if (integrity === 'MODIFIED') return [...changes, { kind: 'MODIFIED', detail }];
  // A copy that is being restored also counts as drifted, although its original has not changed.
  const isBehind = integrity === 'OUTDATED' && state === 'PRESENT' && editDecision !== 'RESTORING';
  return isBehind ? [{ kind: 'OUTDATED', detail }] : changes;
}
