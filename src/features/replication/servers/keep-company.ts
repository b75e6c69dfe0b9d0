import { createBell } from '../../../lib/bell.ts';
import type { Engine } from '../engine.ts';
import { nameLease } from '../lease.ts';
import { createRoster } from './roster.ts';

/** The signal that a server has come or gone. */
const companyChanged = 'servers';

export interface CompanyOptions {
  /** Whether this process takes its share of the clusters. */
  shares: boolean;
  signal: AbortSignal;
}

/**
 * Hears what other processes on the store tell, and takes part in sharing the clusters, until `signal` is aborted.
 *
 * @returns what is to be called last of all: then the others take over.
 */
export async function keepCompany(
  engine: Engine,
  { shares, signal }: CompanyOptions,
): Promise<() => Promise<void>> {
  const { store, intervals, clusters, events } = engine;
  const bell = createBell(engine.clock);
  const stopListening = store.signals.listen((word) => {
    if (word === '' || word === companyChanged) bell.ring();
    for (const cluster of clusters.values())
      if (word === '' || word === nameLease(cluster.id)) {
        cluster.bell.ring();
        events.emit('elsewhere', cluster.id);
      }
  });
  if (!shares) return async () => stopListening();
  const roster = createRoster({
    ...engine,
    clusterIds: [...clusters.keys()],
    leaseMs: intervals.leaseMs,
    onNew: (ids) => {
      for (const id of ids) clusters.get(id)?.bell.ring();
      if (ids.length > 0) events.emit('taken', ids);
    },
  });
  engine.roster = roster;
  await roster.look();
  await store.signals.send(companyChanged);
  const looking = lookAgainAndAgain();
  return async () => {
    stopListening();
    await looking;
    await roster.leave();
    await store.signals.send(companyChanged);
  };

  async function lookAgainAndAgain(): Promise<void> {
    while (!signal.aborted) {
      await bell.wait(intervals.pollMs, signal).catch(() => undefined);
      if (!signal.aborted) await roster.look();
    }
  }
}
