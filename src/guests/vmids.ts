/** Decides which VMID a new guest gets. Other tools store VMIDs, so a stale one must not select another image. */
import { z } from 'zod';
import { defaultVmidRange } from '../domain/defaults.ts';
import type { VmidRange } from '../domain/vmid.ts';
import type { Database } from '../store/database.ts';

/** Yields each VMID of a range once, starting above `lastUsed` and wrapping around at the end. */
export function* listVmidsAfter({ first, last }: VmidRange, lastUsed = 0): Generator<number, undefined> {
  for (let vmid = Math.max(first, lastUsed + 1); vmid <= last; vmid += 1) yield vmid;
  for (let vmid = first; vmid <= Math.min(last, lastUsed); vmid += 1) yield vmid;
}

async function readCursors(database: Database, id: string) {
  const row = await database.cluster.findUniqueOrThrow({ where: { id }, select: { lastVmids: true } });
  return { stored: row.lastVmids, cursors: z.record(z.string(), z.int()).parse(JSON.parse(row.lastVmids)) };
}

/** Returns the VMID that was last used in a range or, without a record, that of the highest copy in it. */
export async function readLastVmid(database: Database, clusterId: string, { first, last }: VmidRange) {
  const { cursors } = await readCursors(database, clusterId);
  if (cursors[first] !== undefined) return cursors[first];
  // The row of a built image looks like that of any original, so every template in the default range counts.
  const OR = [
    { isReplica: true },
    { sourceClusterId: { not: null } },
    { vmid: { gte: defaultVmidRange.first } },
  ];
  const where = { clusterId, vmid: { gte: first, lte: last }, isClassTemplate: false, OR };
  return (await database.template.aggregate({ where, _max: { vmid: true } }))._max.vmid ?? undefined;
}

/** Records the use of a VMID. Safe to call from several servers at once. */
export async function recordVmid(database: Database, id: string, range: VmidRange, vmid: number) {
  for (;;) {
    const { stored, cursors } = await readCursors(database, id);
    // A VMID just below the last one belongs to a slower step. One far below it means that the range has wrapped.
    const behind = (cursors[range.first] ?? 0) - vmid;
    if (behind >= 0 && behind <= (range.last - range.first) / 2) return;
    const data = { lastVmids: JSON.stringify({ ...cursors, [range.first]: vmid }) };
    if ((await database.cluster.updateMany({ where: { id, lastVmids: stored }, data })).count > 0) return;
  }
}
