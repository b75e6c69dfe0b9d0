import type { Store } from '../../store/store.ts';
import type { Lease } from './lease.ts';

/** A store whose transactions are refused once another server has the lease; what is written directly is not. */
export function guardStore(store: Store, lease: Pick<Lease, 'guard'>): Store {
  return {
    ...store,
    transaction: (work) =>
      store.transaction(async (database) => {
        await lease.guard(database);
        return work(database);
      }),
  };
}
