import { getGuestStatus } from '../../../proxmox/endpoints/guests.ts';
import type { StepRow } from '../rows.ts';
import { readMakeState } from '../step-state.ts';
import type { StepContext } from './context.ts';
import { readDoneTasks } from './done-tasks.ts';
import type { PresentGuest } from './look.ts';
import { earliestTask } from './stub.ts';

/**
 * Why what a step still makes is left to somebody: only a person starts what is to be a template. There may be work of
 * theirs in it from then on, so it is neither finished nor removed, whether it runs or not.
 * @throws ProxmoxError when its node does not answer.
 */
export async function findUser(
  { client, signal }: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
): Promise<{ code: 'NOT_OURS'; message: string } | undefined> {
  if (config.template || !readMakeState(step).recipe.convert) return undefined;
  const [{ status }, { starts }] = await Promise.all([
    getGuestStatus(client, address, { signal }),
    readDoneTasks(client, address, { since: earliestTask(step), signal }),
  ]);
  if (status !== 'running' && starts.length === 0) return undefined;
  const { vmid, node } = address;
  const message = `Guest ${vmid} on ${node} was started while it was being made: it is somebody's machine and is left alone.`;
  return { code: 'NOT_OURS', message };
}
