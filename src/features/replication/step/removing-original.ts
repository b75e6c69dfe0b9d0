import { deleteGuest } from '../../../proxmox/endpoints/guest-tasks.ts';
import type { GivenUp } from '../retention.ts';
import type { StepRow } from '../rows.ts';
import { bookOriginal } from './book-original.ts';
import type { StepContext } from './context.ts';
import { checkQuorum } from './delete-guest.ts';
import { StepFailure } from './failure.ts';
import { findTie } from '../places/find-tie.ts';
import { lookAt, type PresentGuest } from './look.ts';
import { lookAtOriginal, refuseOther } from './look-at-original.ts';
import { vmidOf } from './vmid-of.ts';

/**
 * Begins the deletion of an original that its family gives up, the only guest without our marker that is ever removed.
 * After everything else was looked at, its family is judged anew, and the guest is read once more.
 */
export async function beginOriginalDeletion(
  context: StepContext,
  step: StepRow,
  { guest, original }: { guest: PresentGuest; original: GivenUp },
): Promise<StepRow> {
  const { client, clock, journal, logger, signal } = context;
  await checkQuorum(context);
  const obstacle = await lookAtOriginal({ client, signal, guest, original });
  if (obstacle) throw new StepFailure('leave', obstacle);
  const { address } = await confirm(context, step, original);
  const begun = { original, outcome: 'BEGUN', at: new Date(clock.now()) } as const;
  await journal.transaction((database) => bookOriginal(database, step, begun));
  const { clusterId, runId } = step;
  logger.warn({ clusterId, runId, ...address, ...original }, 'An original of a retired version is removed');
  return journal.writeStep(step, { upid: await deleteGuest(client, address, { signal }) });
}

/** @throws StepFailure when anything is not as it was when the removal was planned. */
async function confirm(context: StepContext, step: StepRow, original: GivenUp): Promise<PresentGuest> {
  const { client, clock, retention, store, signal } = context;
  const vmid = vmidOf(step);
  const place = { clusterId: step.clusterId, vmid };
  const leaving = await retention?.confirm(place);
  const isGivenUp =
    leaving !== undefined &&
    leaving.goesAt.getTime() <= clock.now() &&
    leaving.family === original.family &&
    leaving.version === original.version;
  const tie = await findTie(store.prisma, place);
  if (tie) throw new StepFailure('leave', tie);
  const guest = await lookAt(client, vmid, signal);
  if (!isGivenUp || guest.state !== 'present' || !hasTags(guest, leaving.tags)) {
    const message = `Original ${vmid} stays: ${original.family} does not give it up any more.`;
    throw new StepFailure('leave', { code: 'STILL_WANTED', message });
  }
  const other = refuseOther(guest, original);
  if (other) throw new StepFailure('leave', other);
  return guest;
}

/** Its family may go by them, and no scan has seen yet that they are others. */
function hasTags({ config }: PresentGuest, tags: string): boolean {
  return [...config.tags].sort().join(';') === tags;
}
