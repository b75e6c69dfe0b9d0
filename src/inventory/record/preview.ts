/** Applies the row changes of a scan in memory, for a plan that is made before, or without, recording it. It is pure. */
import { getProxmoxName } from '../assigned-name.ts';
import type { TemplateRow } from '../template-rows.ts';
import { blankRow } from './blank-row.ts';
import { findChangedColumns } from './columns.ts';
import { isReplacement, reconcileTemplates, type ReconcileInput } from './template-changes.ts';

/**
 * Returns the rows as `recordObservation` would leave them, in the order of their IDs. A new template that could not be
 * read gets a row too: on a node that is off, it may be the original of replicas that must not be made a second time.
 *
 * @param input.isRecorded - Whether the rows have these changes already. They may have later ones too, such as a new name.
 */
export function previewRows(input: ReconcileInput & { isRecorded?: boolean }): TemplateRow[] {
  const { rows, observation } = input;
  // A later scan may have been recorded meanwhile. What it has found missing stays so.
  const settled = rows.filter(
    ({ missingSince }) => input.isRecorded || Number(missingSince) > observation.at,
  );
  const removedVmids = [...(input.removedVmids ?? []), ...settled.map(({ vmid }) => vmid)];
  const { creates, updates, changes } = reconcileTemplates({ ...input, removedVmids, createsUnread: true });
  const updated = new Map(updates.map(({ id, columns }) => [id, columns]));
  const replaced = new Set(changes.filter(isReplacement).map(({ rowId }) => rowId));
  const createdAt = new Date(observation.at);
  const nextId = (rows.at(-1)?.id ?? 0) + 1;
  return [
    ...rows.map((row) => {
      const columns = updated.get(row.id);
      // A replacement may be another version, which the families find out once it is recorded.
      return columns
        ? withColumns(row, { ...columns, ...(replaced.has(row.id) && { versionId: null }) })
        : row;
    }),
    ...creates.map((columns, index) => withColumns({ ...blankRow, id: nextId + index, createdAt }, columns)),
  ];
}

function withColumns(row: TemplateRow, columns: Partial<TemplateRow>): TemplateRow {
  const changed = { ...row, ...findChangedColumns(row, columns) };
  return { ...changed, proxmoxName: getProxmoxName(changed) };
}
