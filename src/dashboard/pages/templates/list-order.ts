import { getTemplateRole, type RoleColumns } from '../../../domain/template-role.ts';
import { compareNames } from '../../texts/format.ts';

interface Listed extends RoleColumns {
  readonly name: string;
  readonly node: string | null;
  readonly id: string;
  readonly source: { readonly id: string } | null;
}

/**
 * Sorts one page by name, as people expect: the server pages by code point, which puts upper case first. A replica
 * whose original is on the page is nested below it.
 */
export function nestReplicas<Row extends Listed>(
  rows: readonly Row[],
  direction: 'ASC' | 'DESC',
): (Row & { isNested?: true })[] {
  const ids = new Set(rows.map(({ id }) => id));
  const children = Map.groupBy(
    rows.toSorted((a, b) => compareNames(a.node ?? '', b.node ?? '')),
    (row) =>
      getTemplateRole(row) === 'replica' && row.source && ids.has(row.source.id) ? row.source.id : null,
  );
  const listReplicas = ({ id }: Row): (Row & { isNested: true })[] =>
    (children.get(id) ?? []).flatMap((row) => [{ ...row, isNested: true as const }, ...listReplicas(row)]);
  return (children.get(null) ?? [])
    .toSorted((a, b) => compareNames(a.name, b.name) * (direction === 'ASC' ? 1 : -1))
    .flatMap((row) => [row, ...listReplicas(row)]);
}
