import { getTemplateRole, type RoleColumns } from '../../../domain/template-role.ts';

interface Listed extends RoleColumns {
  readonly id: string;
  readonly source: { readonly id: string } | null;
}

/** Marks the replicas that follow their original. At the start of a page, the original may be on the page before. */
export function nestReplicas<Row extends Listed>(rows: readonly Row[]): (Row & { isNested?: true })[] {
  let head: Row | undefined;
  return rows.map((row) => {
    if (head && getTemplateRole(row) === 'replica' && row.source?.id === head.id)
      return { ...row, isNested: true };
    head = row;
    return row;
  });
}
