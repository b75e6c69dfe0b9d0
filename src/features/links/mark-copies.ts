import type { Store } from '../../store/store.ts';
import type { LinkPlan } from './plan/link-plan.ts';

/** Writes which copies are outdated, and which are not any more: only who sees both clusters can tell. */
export async function markCopies(
  store: Pick<Store, 'transaction'>,
  { from, to, lines }: LinkPlan,
): Promise<void> {
  const copies = { clusterId: to, sourceClusterId: from, isReplica: false } as const;
  const outdated = lines.flatMap(({ status, vmid, replacesVmid }) =>
    status === 'OUTDATED' ? (replacesVmid ?? vmid ?? []) : [],
  );
  // An original can go back to what it was, by a backup say.
  const current = lines.flatMap(({ status, vmid }) => (status === 'PRESENT' && vmid ? vmid : []));
  if (outdated.length + current.length === 0) return;
  await store.transaction(async ({ template }) => {
    await template.updateMany({
      where: { ...copies, vmid: { in: outdated }, state: 'PRESENT' },
      data: { state: 'OUTDATED' },
    });
    await template.updateMany({
      where: { ...copies, vmid: { in: current }, state: 'OUTDATED' },
      data: { state: 'PRESENT' },
    });
  });
}
