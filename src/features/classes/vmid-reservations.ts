/** Reads and stores the VMID ranges that classes reserve, and checks a plan's VMIDs with Proxmox. */
import { defaultVmidRange } from '../../domain/defaults.ts';
import { listCopyRanges, type VmidRule } from '../../domain/vmid-rule.ts';
import { intersectRanges, type VmidRange } from '../../domain/vmid.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isVmidUsable } from '../../proxmox/endpoints/vmids.ts';
import { readTrustRule } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import { ClassError } from './errors.ts';
import { parseClassSettings, updateClassSettings, type ClassRow } from './model.ts';
import type { ClassFacts } from './plan/facts.ts';
import type { GuestPlan } from './plan/types.ts';

type RangeColumns = Pick<ClassRow, 'vmidFirst' | 'vmidLast' | 'settings'>;

/** Lists the present range of a class and its earlier ones, in which it may still have guests. */
export function listClassRanges(classRow: RangeColumns): VmidRange[] {
  const { vmidFirst: first, vmidLast: last } = classRow;
  const { earlierRanges = [] } = parseClassSettings(classRow);
  return [...earlierRanges, ...(first === null || last === null ? [] : [{ first, last }])];
}

export interface OwnedRange extends VmidRange {
  /** For messages, such as `class "Linux"`. */
  owner: string;
}

async function readClassRanges(database: Database, clusterId: string, exceptId = 0): Promise<OwnedRange[]> {
  const classes = await database.class.findMany({
    where: { clusterId, state: { not: 'DELETED' }, id: { not: exceptId } },
  });
  return classes.flatMap((row) =>
    listClassRanges(row).map((range) => ({ ...range, owner: `class "${row.name}"` })),
  );
}

interface RangeQuery {
  clusterId: string;
  /** The class that is looking for a range, if it exists already. */
  classId?: number;
  /** The range in the cluster's replication policy, if it has one. */
  replicas: VmidRange | undefined;
  rule: VmidRule | undefined;
}

/** Reads the ranges that a class must avoid, and those of the trust rule, which it should avoid. */
export async function readOtherRanges(
  database: Database,
  { clusterId, classId, replicas = defaultVmidRange, rule }: RangeQuery,
): Promise<{ ranges: OwnedRange[]; trusted: readonly VmidRange[] }> {
  const [copies = replicas] = listCopyRanges(replicas, rule);
  return {
    ranges: [...(await readClassRanges(database, clusterId, classId)), { ...copies, owner: 'replicas' }],
    trusted: (await readTrustRule(database, clusterId))?.vmidRanges ?? [],
  };
}

/** Returns the class as it is once a plan has been accepted. */
export function withPlannedRange<Row extends ClassRow>(classRow: Row, { newRange }: GuestPlan): Row {
  return newRange ? { ...classRow, vmidFirst: newRange.first, vmidLast: newRange.last } : classRow;
}

/**
 * Stores the new range of a class. Call this in the transaction that accepts the plan.
 *
 * @throws {ClassError} `VMID_RANGE_TAKEN` if another class has reserved a part of it during planning.
 */
export async function reserveRange(
  database: Database,
  classRow: ClassRow & { clusterId: string },
  range: VmidRange,
): Promise<void> {
  const { id, clusterId } = classRow;
  if ((await readClassRanges(database, clusterId, id)).some((other) => intersectRanges(other, range)))
    throw new ClassError('VMID_RANGE_TAKEN', 'Another class has just reserved the same VMIDs. Try again.');
  await updateClassSettings(database, id, { earlierRanges: listClassRanges(classRow) });
  await database.class.update({ where: { id }, data: { vmidFirst: range.first, vmidLast: range.last } });
}

/** The most refusals that one request waits for. Each after the first few skips up to a block of VMIDs. */
const maxRefusals = 200;

/**
 * Returns a plan whose new VMIDs Proxmox accepts. Under a rule with `unique`, only Proxmox knows which VMIDs were used
 * before, so the plan is made again without each one that it refuses.
 *
 * @throws {ClassError} `VMID_RANGE_TOO_SMALL`, and the errors of `createPlan`
 */
export async function planWithUsableVmids(
  client: ProxmoxClient,
  facts: ClassFacts,
  createPlan: (facts: ClassFacts) => GuestPlan,
): Promise<GuestPlan> {
  if (!facts.cluster.vmidRule?.isUnique) return createPlan(facts);
  const formerVmids = new Set(facts.formerVmids);
  const usable = new Set<number>();
  let inARow = 0;
  for (let refusals = 0; refusals < maxRefusals; refusals += 1) {
    const plan = createPlan({ ...facts, formerVmids });
    const knownBefore = usable.size;
    const refused = await findRefusedVmid(client, plan.newVmids ?? [], usable);
    if (refused === undefined) return plan;
    // Used VMIDs come in runs, so the steps double after the first few refusals in a row.
    inARow = usable.size > knownBefore ? 1 : inARow + 1;
    const skipped = Math.min(100, 2 ** Math.max(0, inARow - 4));
    for (let vmid = refused; vmid < refused + skipped; vmid += 1)
      if (!usable.has(vmid)) formerVmids.add(vmid);
  }
  const message =
    'Proxmox refuses the free VMIDs because they were used before. Nothing was changed. Widen the datacenter option next-id.';
  throw new ClassError('VMID_RANGE_TOO_SMALL', message);
}

/** Returns the first VMID that a new guest may not have, and adds the ones before it to `usable`. */
async function findRefusedVmid(
  client: ProxmoxClient,
  vmids: readonly number[],
  usable: Set<number>,
): Promise<number | undefined> {
  for (const vmid of new Set(vmids).difference(usable)) {
    if (!(await isVmidUsable(client, vmid))) return vmid;
    usable.add(vmid);
  }
  return undefined;
}
