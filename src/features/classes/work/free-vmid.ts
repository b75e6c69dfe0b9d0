import type { Database } from '../../../store/database.ts';
import { releaseLoose, type BookedAs } from '../leaving/loose-guests.ts';

/** A guest was made with an id that was free: what rows still name by it is gone, and the new guest is not theirs. */
export async function freeVmid(database: Database, { clusterId, vmid }: BookedAs): Promise<void> {
  await releaseLoose(database, { clusterId, vmid });
  await database.classMachine.updateMany({
    where: { clusterId, vmid },
    data: { vmid: null, state: 'MISSING' },
  });
}
