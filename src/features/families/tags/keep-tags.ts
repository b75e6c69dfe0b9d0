import type { TagWork } from './find-tag-work.ts';
import { forgetGone, noteWanted } from './tag-notes.ts';
import { tendGuest, type TagTools } from './tend-guest.ts';

/**
 * Puts the tags of a cluster's templates right, one after the other; those that get a tag go first, so that a channel is on
 * something at each moment. What stands in the way of one stops no other.
 *
 * @param findWork reads what there is to be done by what is known at that moment.
 */
export async function keepTags(tools: TagTools, findWork: () => Promise<TagWork | undefined>): Promise<void> {
  const { store, client, signal } = tools;
  const { clusterId } = client;
  const { gone, right, wrong } = (await findWork()) ?? { gone: [], right: [], wrong: [] };
  if (gone.length > 0) await store.transaction((database) => forgetGone({ database, clusterId }, gone));
  for (const { guest, wanted } of right)
    await store.transaction((database) => noteWanted({ database, clusterId }, guest, wanted));
  for (const one of wrong) {
    signal.throwIfAborted();
    const { vmid } = one.guest.row;
    const judgeAnew = async () => (await findWork())?.wrong.find(({ guest }) => guest.row.vmid === vmid);
    if (!(await tendGuest(tools, one, judgeAnew))) return;
  }
}
