import { getDisplayState } from '../../../domain/display-state.ts';
import { isCode } from '../../../domain/problem-codes.ts';
import { stripReplicaSuffix } from '../../../domain/replica-name.ts';
import type { Placement, TemplateRow } from '../../live/fragments.ts';
import { compareNames } from '../../texts/format.ts';
import type { DisplayState } from '../../texts/states.ts';

/** Template filter names, also used as URL parameters. */
export const filterNames = ['cluster', 'state', 'node', 'tag', 'pool', 'os', 'storage'] as const;
export type FilterName = (typeof filterNames)[number];

/** Criteria for filtering templates. A field that is not set matches every template. */
export type Filter = Partial<Record<FilterName | 'text', string>>;

/** Returns the VMID of the original or replica on a node, but not one that is only reserved for a copy. */
export function findVmid({ vmid, integrity }: Placement): number | null {
  return integrity === null ? null : vmid;
}

/** Returns the VMID of a template's replica on a node, if the node has a replica. */
export function findReplica({ isOriginal, vmid, status }: Placement): number | undefined {
  const exists = status === 'PRESENT' || status === 'OUTDATED' || status === 'ORPHANED';
  return exists && !isOriginal ? (vmid ?? undefined) : undefined;
}

export function hasReplicas({ placements }: Pick<TemplateRow, 'placements'>): boolean {
  return placements.some((placement) => findReplica(placement) !== undefined);
}

/** Returns whether the policy has a template copied to another node, at least on request. */
export function isCopied({ placements }: Pick<TemplateRow, 'placements'>): boolean {
  return placements.some(
    ({ isOriginal, required, reasonCode }) => !isOriginal && (required || isCode(reasonCode, 'ON_DEMAND')),
  );
}

const copyableStates: readonly DisplayState[] = [
  'MISSING',
  'FAILED',
  'OUTDATED',
  'ON_DEMAND',
  'BLOCKED',
  'DISK_MISSING',
];

/** Returns whether a request to replicate could give a node the copy that it lacks, or start a planned one now. */
export function isCopyable(placement: Placement): boolean {
  const state = getDisplayState(placement);
  return copyableStates.includes(state) || (state === 'WAITING' && placement.step === null);
}

export function lacksCopies({ placements }: Pick<TemplateRow, 'placements'>): boolean {
  return placements.some(isCopyable);
}

/** Returns whether a run would copy a template. A blocked copy does not count, because a run would skip it. */
export function isReadyToCopy({ placements }: Pick<TemplateRow, 'placements'>): boolean {
  return placements.some((placement) => isCopyable(placement) && placement.status !== 'BLOCKED');
}

/** Maps each filter name to a function that returns a template's values for that filter. */
const values: Readonly<Record<FilterName, (row: TemplateRow) => readonly (string | null)[]>> = {
  cluster: ({ clusterId }) => [clusterId],
  state: ({ placements }) => placements.map(getDisplayState),
  node: ({ placements }) => placements.filter(({ cloneable }) => cloneable).map(({ node }) => node),
  tag: ({ tags }) => tags,
  pool: ({ pool }) => [pool],
  os: ({ osType }) => [osType],
  storage: ({ storages }) => storages,
};

/** Returns whether a template matches the search text (by name or VMID) and all selected filters. */
export function matches(row: TemplateRow, filter: Filter): boolean {
  const text = filter.text?.trim().toLowerCase() ?? '';
  // The name of a replica finds its original.
  const name = hasReplicas(row) ? stripReplicaSuffix(text) : text;
  const hasVmid = [row, ...row.placements].some(({ vmid }) => String(vmid ?? '').startsWith(text));
  if (!`${row.name} ${row.versionedName}`.toLowerCase().includes(name) && !hasVmid) return false;
  return filterNames.every((facet) => {
    const chosen = filter[facet];
    return chosen === undefined || values[facet](row).includes(chosen);
  });
}

/** Counts how many templates each option of a filter would match, given the other active filters. */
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
  return [...counts].sort(([a], [b]) => compareNames(a, b));
}
