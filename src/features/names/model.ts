/** Imitates the writes of `sync.ts` in memory, for a preview (see `features/previews`). It is pure. */
import type { AppliedTags, Template } from '../../../prisma/types.ts';
import {
  computeSyncState,
  hasUnknownAlias,
  planGuests,
  type ManagedCluster,
  type SyncRecords,
} from './drift.ts';
import { mergeTags } from './plan/tags.ts';
import { noFailure } from './sync.ts';

type NamesAndTags = Pick<Template, 'name' | 'assignedName' | 'tags'>;

/** Returns the columns that one pass changes, by template ID, and the records that it leaves. */
export function predictNamesAndTags(
  stored: SyncRecords,
  { evaluation, findFamily }: ManagedCluster,
): { changes: Map<number, NamesAndTags>; records: AppliedTags[] } {
  const plans = planGuests(computeSyncState(stored, findFamily).guests, evaluation);
  const changes = plans
    .filter(({ tagCountChange }) => tagCountChange !== undefined)
    .map(({ guest, facts, name }): [number, NamesAndTags] => {
      const tags = mergeTags({ ...facts, current: guest.tags })
        .toSorted()
        .join(';');
      return [guest.row.id, { name: name.regular, assignedName: name.assigned, tags }];
    });
  const records = plans
    .filter((plan) => !hasUnknownAlias(plan))
    .map(({ guest: { row }, wanted }) => ({
      ...noFailure,
      clusterId: evaluation.id,
      vmid: row.vmid,
      generation: row.generation,
      wanted: wanted.byPolicy?.join(';') ?? null,
      channels: wanted.channels.join(';'),
    }));
  return { changes: new Map(changes), records };
}
