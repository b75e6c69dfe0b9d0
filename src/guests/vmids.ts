/**
 * Decides which VMID a new guest gets. VMIDs are handed out in rotation, so that a freed VMID is reused as late as
 * possible. Other tools store the VMIDs of templates, and a stored VMID should fail rather than select a different
 * image.
 */
import { z } from 'zod';
import { defaultVmidRange } from '../domain/defaults.ts';
import type { VmidRule } from '../domain/vmid-rule.ts';
import type { VmidRange } from '../domain/vmid.ts';
import type { Database } from '../store/database.ts';

/** Yields each VMID of a range once, starting above `lastUsed` and wrapping around at the end. */
export function* listVmidsAfter({ first, last }: VmidRange, lastUsed = 0): Generator<number, undefined> {
  for (let vmid = Math.max(first, lastUsed + 1); vmid <= last; vmid += 1) yield vmid;
  for (let vmid = first; vmid <= Math.min(last, lastUsed); vmid += 1) yield vmid;
}

/** The most VMIDs in one range about which Proxmox is asked. */
const maxProbes = 64;

/**
 * Orders the candidates for a VMID, and omits most of a long list. Proxmox does not list the VMIDs that were used
 * before, and they come in runs. The steps therefore double after the first few candidates: 0, 1, 2, 3, 4, 8, 16, and so
 * on. The rest of the list is then sampled evenly.
 */
export function listProbeOrder(candidates: readonly number[]): number[] {
  const count = candidates.length;
  const indexes = new Set<number>();
  for (let index = 0; index < count; index += index < 4 ? 1 : index) indexes.add(index);
  const samples = count <= maxProbes ? count : maxProbes - indexes.size;
  for (let sample = 1; sample <= samples; sample += 1) indexes.add(Math.ceil((sample * count) / samples) - 1);
  return [...indexes].flatMap((index) => candidates[index] ?? []);
}

/** Returns the VMIDs that a rule with `unique` forbids, as far as our own records know them. Empty for other rules. */
export async function readFormerVmids(
  database: Database,
  clusterId: string,
  rule: VmidRule | undefined,
): Promise<Set<number>> {
  if (!rule?.isUnique) return new Set();
  const templates = await database.template.findMany({ where: { clusterId }, select: { vmid: true } });
  const steps = await database.replicationStep.findMany({
    where: { clusterId, phase: 'DONE' },
    select: { vmid: true },
  });
  return new Set([...templates, ...steps].flatMap(({ vmid }) => vmid ?? []));
}

async function readCursors(database: Database, id: string) {
  const row = await database.cluster.findUniqueOrThrow({ where: { id }, select: { lastVmids: true } });
  return { stored: row.lastVmids, cursors: z.record(z.string(), z.int()).parse(JSON.parse(row.lastVmids)) };
}

/**
 * Returns the VMID that was last used in a range. If none is recorded, returns the highest VMID of a copy in that
 * range.
 */
export async function readLastVmid(database: Database, clusterId: string, { first, last }: VmidRange) {
  const { cursors } = await readCursors(database, clusterId);
  if (cursors[first] !== undefined) return cursors[first];
  // Built images also take their VMIDs from a range, but their rows look like those of any other original. So every
  // template from the start of the default range upwards counts too.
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
    // Do not move the cursor back for a VMID that is slightly below it: a slower concurrent step is recording that VMID
    // late. A VMID that is more than half the range below it means that allocation has wrapped around.
    const behind = (cursors[range.first] ?? 0) - vmid;
    if (behind >= 0 && behind <= (range.last - range.first) / 2) return;
    const data = { lastVmids: JSON.stringify({ ...cursors, [range.first]: vmid }) };
    if ((await database.cluster.updateMany({ where: { id, lastVmids: stored }, data })).count > 0) return;
  }
}
