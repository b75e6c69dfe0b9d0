/**
 * Decides whose an old volume is: a base volume that linked clones use, but that the template with its VMID does not
 * have. Moving a disk with `--delete` leaves one behind. It outlives its template, so it may be an earlier guest's.
 */
import { inheritsMarker, mayUseOldVolume, type LinkedTemplate } from '../../../guests/index.ts';
import { isDestruction, isLifecycleChange } from '../../../inventory/proof/lifecycle.ts';
import type { GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { hasSucceeded, type TaskStatus } from '../../../proxmox/endpoints/tasks.ts';
import { isDiskMove } from '../../../proxmox/tasks/task-types.ts';

export type HistoryTask = Pick<TaskStatus, 'type' | 'startTime' | 'exitStatus'>;

/**
 * Returns whether a guest is linked to an old volume of the template, or undefined if it is not. A shared creation time
 * proves nothing, because a rebuild may inherit it.
 *
 * @param history - The tasks of the template's VMID, in any order. Empty if they are unknown.
 */
export function judgeOldVolume(
  config: GuestConfig,
  template: LinkedTemplate,
  history: readonly HistoryTask[],
): 'PROVEN' | 'UNPROVEN' | undefined {
  if (!mayUseOldVolume(config, template)) return undefined;
  if (inheritsMarker(config, template)) return 'PROVEN';
  const listStarts = (matches: (type: string) => boolean) =>
    history.filter((task) => matches(task.type) && hasSucceeded(task)).map(({ startTime }) => startTime);
  const moves = listStarts(isDiskMove);
  if (moves.length === 0) return 'UNPROVEN';
  const destroyedAt = Math.max(...listStarts(isDestruction));
  if (moves.every((at) => at <= destroyedAt)) return undefined;
  const madeAt = Math.max(...listStarts(isLifecycleChange));
  return moves.every((at) => at > madeAt) ? 'PROVEN' : 'UNPROVEN';
}
