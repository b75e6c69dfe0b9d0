import { resolveArranged } from '../../graphql/fields/resolve-arranged.ts';
import { countedPlacements } from '../../graphql/reads/count-placements.ts';
import { isUnchanged, type TableVersions } from '../../store/revision.ts';
import { nameTables } from '../../store/sql/tables.ts';
import type { Store } from '../../store/store.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Figure } from './store-facts.ts';

/** What is counted is kept at least so long, milliseconds: on a large cluster counting takes a while. */
const keptMs = 60_000;

interface Counted {
  /** Epoch milliseconds. */
  readonly at: number;
  readonly versions: TableVersions;
  readonly figures: readonly Figure[];
}

/** Counts placements by cluster and status, as `placementCounts` does. */
export function createPlacementCounter({ store, clock }: { store: Store; clock: Pick<Clock, 'now'> }) {
  const tables = nameTables(store.tables, countedPlacements.keep ?? []);
  let kept: Counted | undefined;
  const isFresh = ({ at, versions }: Counted) =>
    Math.abs(clock.now() - at) < keptMs || isUnchanged(tables, versions, store.revision.current());
  return async (): Promise<readonly Figure[]> => {
    if (kept && isFresh(kept)) return kept.figures;
    const [at, versions] = [clock.now(), store.revision.current()];
    kept = { at, versions, figures: await countPlacements(store) };
    return kept.figures;
  };
}

async function countPlacements(store: Store): Promise<Figure[]> {
  const counts = await resolveArranged(countedPlacements, {}, store);
  return (counts ?? []).map(({ clusterId: cluster, status: state, count: value }) => ({
    labels: { cluster, state },
    value,
  }));
}
