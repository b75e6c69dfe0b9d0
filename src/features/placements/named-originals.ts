/** Resolves a template name to its original, for commands that accept a name in place of a VMID. */
import type { Template } from '../../../prisma/types.ts';
import { whereActsAsOriginal } from '../../domain/template-role.ts';
import type { Clock } from '../../lib/clock.ts';
import { loadClusterPreference, whereListed } from '../../store/clusters.ts';
import type { Store } from '../../store/store.ts';
import type { Standing } from './current-original.ts';
import { readEvaluation } from './current.ts';
import type { SharedName } from './shared-names.ts';

type Candidate = Pick<Template, 'clusterId' | 'vmid' | 'kind' | 'state' | 'integrity'> & {
  /** The original's status among its namesakes. Undefined if `shared-names.ts` gives it none. */
  readonly standing?: Standing;
  /** Whether it is the current original itself, and not a copy of it that was made by hand. */
  readonly isChosen?: boolean;
};

export interface NamedOriginal<Row = Template> {
  readonly original: Row;
  /** The VMIDs of the original's manual copies. */
  readonly handMadeVmids: number[];
}

/** Lists the originals that a name refers to, sorted by cluster and VMID. The name is ambiguous if there are several. */
export async function findNamedOriginals(
  { store, clock }: { store: Store; clock: Pick<Clock, 'now'> },
  { name, clusterId }: { name: string; clusterId?: string },
): Promise<NamedOriginal[]> {
  const where = { ...whereListed, ...whereActsAsOriginal, clusterId, OR: [{ name }, { proxmoxName: name }] };
  const isPreferredCluster = await loadClusterPreference(store.prisma, where);
  const rows = await store.prisma.template.findMany({
    where,
    orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }],
  });
  // A teacher's evaluation has no clusters, so the unscoped one is used. It only filters rows that the caller may read.
  const { clusters } = await readEvaluation({ store: store.unscoped ?? store, clock });
  return chooseNamedOriginals(
    rows
      .filter(isPreferredCluster)
      .map((row) => addStanding(row, clusters.find(({ id }) => id === row.clusterId)?.sharedNames ?? [])),
  );
}

function addStanding(template: Template, sharedNames: readonly SharedName[]): Template & Candidate {
  for (const { current, namesakes } of sharedNames) {
    const namesake = namesakes.find(({ row }) => row?.id === template.id);
    if (namesake)
      return { ...template, standing: namesake.standing, isChosen: current?.row?.id === template.id };
  }
  return template;
}

/**
 * Selects the originals that a name refers to. An original that has lost the name is never selected, even while the
 * current original is missing. Deleted and untrusted originals are selected only if there are no others.
 */
export function chooseNamedOriginals<Row extends Candidate>(rows: readonly Row[]): NamedOriginal<Row>[] {
  const candidates = rows.filter(({ standing }) => standing !== 'DISPLACED' && standing !== 'OTHER_POOL');
  const usable = candidates.filter(
    ({ state, integrity }) => state !== 'MISSING' && integrity !== 'UNTRUSTED' && integrity !== 'UNVERIFIED',
  );
  const groups = Map.groupBy(usable.length > 0 ? usable : candidates, (row) =>
    row.standing === 'CURRENT' ? `${row.clusterId} ${row.kind}` : row,
  );
  return [...groups.values()].flatMap((group) => {
    const original = group.find(({ isChosen }) => isChosen) ?? group[0];
    const handMadeVmids = group.filter((row) => row !== original).map(({ vmid }) => vmid);
    return original ? { original, handMadeVmids } : [];
  });
}
