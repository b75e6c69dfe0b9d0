/**
 * A preliminary **draft** plan shows whether an observation can be used as it is, or must first be **confirmed** by
 * querying each node. A plan's **work** is its copies (`steps`), updates and removals. `plan.blocker` stops the whole
 * cluster, which is then unreachable, paused, without quorum or without visible guests. Such a plan has no work.
 */
import { assumeSmallestSizes } from '../../../inventory/storage-sizes.ts';
import { planReplication } from './planner.ts';
import type { Plan, PlanInput, PlanRequest } from './types.ts';

/**
 * Computes a draft: an optimistic plan that stores nothing. A draft includes the copies that are waiting after a
 * failure, and those that may not fit, such as a thin 100 GiB disk on a storage with 20 GiB free. Whether they are
 * possible is known only after `addCopyFacts` has queried Proxmox, which it does only for the work in a draft.
 */
export function computeDraft(input: PlanInput): Plan {
  return planReplication({ ...input, observation: assumeSmallestSizes(input.observation), failures: [] });
}

/**
 * Returns whether an observation must be confirmed by querying each node, which costs extra requests. Proxmox's
 * cluster-wide lists lag by about 10 s, because they rely on the statistics that pvestatd broadcasts (`$updatetime`
 * in pve-manager, `PVE/Service/pvestatd.pm`). The first matching row applies.
 *
 * | Case                   | Confirm | Example                                                   |
 * | ---------------------- | ------- | --------------------------------------------------------- |
 * | The draft has work     | yes     | pve2 seems to lack a replica, which may just have arrived |
 * | The cluster is blocked | no      | There is no quorum, so nothing could start                |
 * | Someone has asked      | yes     | `replicate` is called a second after a template was made  |
 * | Otherwise              | no      | A timer's run finds every replica in place                |
 */
export function needsConfirmation(draft: Plan, request: PlanRequest | undefined): boolean {
  if (hasWork(draft)) return true;
  if (draft.blocker !== undefined) return false;
  return request !== undefined;
}

/** Returns whether a plan has any work, which need not be executable. */
export function hasWork({ steps, updates, removals }: Plan): boolean {
  return steps.length > 0 || updates.length > 0 || removals.length > 0;
}
