/** Loads the input for `planBaseCopies`. */
import { findCloneBlocker, readAvailability } from '../../inventory/cloneable.ts';
import { findMatchingBase } from '../../inventory/lineage/base-copies.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import type { Database } from '../../store/database.ts';
import { listBaseCandidates, readClassBases } from '../lookups/index.ts';
import { findManagedBaseVmids, readBases } from './bases.ts';
import { getRetryingClient, type ClassContext, type DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import { loadClassFacts } from './fact-loader.ts';
import { inspectClassGuest } from './guest-inspection.ts';
import type { TemplateRow } from './model.ts';
import { planBaseCopies, type BaseCopyPlan } from './plan/base-copies.ts';
import type { ClassGuest } from './plan/deletion.ts';
import type { SourceFacts } from './plan/facts.ts';
import { assertPoolUsable } from './privileges.ts';
import { describeGuest } from './source.ts';

type BaseRow = TemplateRow & { node: string };

/** Returns the row of the template to copy. @throws {ClassError} `SOURCE_NOT_USABLE` */
export async function readBaseToCopy(
  database: Database,
  { clusterId, vmid }: { clusterId: string; vmid: number },
): Promise<BaseRow> {
  const row = await database.template.findFirst({ where: { clusterId, vmid, state: { not: 'MISSING' } } });
  if (row?.node) return { ...row, node: row.node };
  throw new ClassError('SOURCE_NOT_USABLE', 'The last scan did not find it. Scan the cluster and try again.');
}

/**
 * Scans the cluster and plans the copies of a base. In a dry run, the template may not be registered yet.
 *
 * @throws {ClassError} `SOURCE_NOT_USABLE`, `POOL_NOT_FOUND`, and the errors of `loadClassFacts` and `planBaseCopies`
 */
export async function loadBaseCopyPlan(
  context: ClassContext,
  classRow: DeployableClass,
  base: BaseRow,
): Promise<BaseCopyPlan> {
  const { prisma } = context.store;
  const facts = await loadClassFacts(context, classRow, () => describeBase(context, base));
  const availability = await readAvailability(prisma, classRow.clusterId);
  const source = { ...facts.source, blocker: findCloneBlocker(base, base.node, availability) };
  const { matches, all } = await readClassBases(prisma, { id: base.id });
  if (matches.some(({ isServable }) => !isServable)) {
    const message = 'It is not verified, or its version was revoked. Register another template.';
    throw new ClassError('SOURCE_NOT_USABLE', message);
  }
  const holders = [base, ...listBaseCandidates(matches, all).instances];
  const outdated = await inspectOutdatedCopies(context, classRow, base);
  await assertPoolUsable(context, classRow);
  return planBaseCopies({ ...facts, source }, { holders, availability, outdated });
}

async function describeBase(context: ClassContext, base: BaseRow): Promise<SourceFacts> {
  const address = { kind: fromRowKind(base.kind), node: base.node, vmid: base.vmid };
  const source = await describeGuest(getRetryingClient(context, base.clusterId), address, base);
  if (source.generation === base.generation) return source;
  throw new ClassError('SOURCE_NOT_USABLE', 'It has just been rebuilt or replaced. Register it again.');
}

async function inspectOutdatedCopies(
  context: ClassContext,
  classRow: DeployableClass,
  base: BaseRow,
): Promise<ClassGuest[]> {
  const client = getRetryingClient(context, classRow.clusterId);
  const rows = await readBases(context.store.prisma, classRow);
  const managedVmids = await findManagedBaseVmids(context.store.prisma, classRow.id);
  const outdated = rows.filter((row) => row.sourceVmid === base.vmid && !findMatchingBase(row, rows));
  return Promise.all(
    outdated.map(async ({ vmid, node, name }): Promise<ClassGuest> => {
      const inspection = await inspectClassGuest(client, { vmid, owner: classRow });
      const managed = managedVmids.has(vmid);
      return { ...inspection, role: 'BASE', vmid, node: inspection.node ?? node, name, managed };
    }),
  );
}
