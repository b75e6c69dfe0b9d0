import type { DisplayState } from '../../components/state-icon.tsx';
import type { Placement, TemplateRow } from '../../live/fragments.ts';

/** By what templates can be narrowed, each a word of the page's address. */
export const filterNames = ['cluster', 'state', 'node', 'tag', 'pool', 'os', 'storage'] as const;
export type FilterName = (typeof filterNames)[number];

/** What is chosen; what is absent is not narrowed. */
export type Filter = Partial<Record<FilterName | 'text', string>>;

/** How a place is shown: the original by itself. */
export function getDisplayState({ original, status }: Placement): DisplayState {
  return original && status === 'PRESENT' ? 'ORIGINAL' : status;
}

/** Whether a node has what is wanted there. */
export function isCovered({ status }: Pick<Placement, 'status'>): boolean {
  return status === 'PRESENT' || status === 'SHARED' || status === 'OUTDATED';
}

/** The replica that is on a node, for somebody to remove; undefined where none is. */
export function findReplica({ original, vmid, status }: Placement): number | undefined {
  const isThere = status === 'PRESENT' || status === 'OUTDATED';
  return isThere && !original ? (vmid ?? undefined) : undefined;
}

/** Whether something is wanted on a node, whether it can be there or not. */
export function isRequired({ status }: Pick<Placement, 'status'>): boolean {
  return status !== 'NOT_WANTED';
}

/** What a template has of each thing that it can be narrowed by. */
const values: Readonly<Record<FilterName, (row: TemplateRow) => readonly (string | null)[]>> = {
  cluster: ({ clusterId }) => [clusterId],
  state: ({ placements }) => placements.map(({ status }) => status),
  node: ({ placements }) => placements.filter(isCovered).map(({ node }) => node),
  tag: ({ tags }) => tags,
  pool: ({ pool }) => [pool],
  os: ({ osType }) => [osType],
  storage: ({ storages }) => storages,
};

/** Whether a template is shown: its name or VMID has the text, and it has one of each thing that is chosen. */
export function matches(row: TemplateRow, filter: Filter): boolean {
  const text = filter.text?.toLowerCase() ?? '';
  if (!row.name.toLowerCase().includes(text) && !String(row.vmid).startsWith(text)) return false;
  return filterNames.every((name) => {
    const chosen = filter[name];
    return chosen === undefined || values[name](row).includes(chosen);
  });
}

/** What there is to choose, and how many templates each choice would leave with the others as they are. */
export function countChoices(
  rows: readonly TemplateRow[],
  filter: Filter,
  name: FilterName,
): [string, number][] {
  const others = { ...filter, [name]: undefined };
  const counts = new Map<string, number>();
  for (const row of rows.filter((candidate) => matches(candidate, others))) {
    for (const value of new Set(values[name](row))) {
      if (value !== null) counts.set(value, (counts.get(value) ?? 0) + 1);
    }
  }
  return [...counts].sort(([a], [b]) => a.localeCompare(b));
}
