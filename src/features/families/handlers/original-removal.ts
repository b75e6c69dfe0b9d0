import {
  checkOriginalIdentity,
  findDependentBlocker,
  inspectVmid,
  readRemoveOptions,
  requireVmid,
  type PresentGuest,
  type RetiredOriginal,
} from '../../../guests/index.ts';
import { StepFailure, type StepContext, type StepRow } from '../../../jobs/index.ts';
import type { Clock } from '../../../lib/clock.ts';
import type { GuestAddress } from '../../../proxmox/guests/address.ts';
import type { Database } from '../../../store/database.ts';
import type { Store } from '../../../store/store.ts';
import type { DeferralReason, PendingOriginalRemoval, PlanInput } from '../../replication/index.ts';
import { computeRemovalDate } from '../plan/retention.ts';
import { reconcileFamilies } from '../reconciler.ts';
import { lockFamilies } from '../repository.ts';
import { parseStoredFamily } from '../spec.ts';

/**
 * Authorizes and audits the deletion of a retired original, the only guest without a lineage marker that is ever removed.
 * Evaluates the family again and rereads the guest.
 *
 * @throws {StepFailure} If the original must be kept.
 */
export async function authorizeOriginalRemoval(
  context: StepContext,
  step: StepRow,
  original: RetiredOriginal,
): Promise<GuestAddress> {
  const { clock, journal, logger } = context;
  const { address } = await verifyStillRetired(context, step, original);
  const begun = { original, outcome: 'BEGUN', at: new Date(clock.now()) } as const;
  await journal.transaction((database) => writeAuditEntry(database, step, begun));
  const { clusterId, runId } = step;
  logger.warn({ clusterId, runId, ...address, ...original }, 'An original of a retired version is removed');
  return address;
}

/** Completes the audit entry if the step removed an original. */
export async function auditOriginalRemoved(database: Database, step: StepRow, at: Date): Promise<void> {
  const { original } = readRemoveOptions(step);
  if (original) await writeAuditEntry(database, step, { original, outcome: 'DONE', at });
}

/** Completes the audit entry if the step failed to remove an original. */
export async function auditOriginalFailure(
  { clock, journal }: StepContext,
  step: StepRow,
  code: string,
): Promise<void> {
  const { original } = readRemoveOptions(step);
  if (!original) return;
  const entry = { original, outcome: 'FAILED', code, at: new Date(clock.now()) } as const;
  await journal.transaction((database) => writeAuditEntry(database, step, entry));
}

/** @throws StepFailure when anything is not as it was when the removal was planned. */
async function verifyStillRetired(
  context: StepContext,
  step: StepRow,
  original: RetiredOriginal,
): Promise<PresentGuest> {
  const { client, clock, store, signal } = context;
  const vmid = requireVmid(step);
  const place = { clusterId: step.clusterId, vmid };
  const leaving = await confirmPendingOriginal({ store, clock }, place);
  const isGivenUp =
    leaving !== undefined &&
    leaving.goesAt.getTime() <= clock.now() &&
    leaving.family === original.family &&
    leaving.version === original.version;
  const tie = await findDependentBlocker(store.prisma, place);
  if (tie) throw new StepFailure('leave', tie);
  const guest = await inspectVmid(client, vmid, signal);
  if (!isGivenUp || guest.state !== 'present' || !hasTags(guest, leaving.tags)) {
    const message = `Original ${vmid} stays: ${original.family} does not give it up any more.`;
    throw new StepFailure('leave', { code: 'STILL_WANTED', message });
  }
  const other = checkOriginalIdentity(guest, original);
  if (other) throw new StepFailure('leave', other);
  return guest;
}

/** Its family may go by them, and no scan has seen yet that they are others. */
function hasTags({ config }: PresentGuest, tags: string): boolean {
  return [...config.tags].sort().join(';') === tags;
}

interface AuditEntry {
  readonly original: RetiredOriginal;
  readonly outcome: 'BEGUN' | 'DONE' | 'FAILED';
  readonly code?: string;
  readonly at: Date;
}

/** Notes in the audit what becomes of an original: one row a step, begun before the call. */
async function writeAuditEntry(
  database: Pick<Database, 'auditEvent'>,
  step: StepRow,
  { original, outcome, code, at }: AuditEntry,
): Promise<void> {
  const { clusterId, runId } = step;
  const { family, version, name } = original;
  const input = JSON.stringify({ clusterId, vmid: requireVmid(step), name, family, version });
  const about = { who: 'retention', what: 'removeOriginal', runId, input };
  const data = { outcome, code: code ?? null };
  const { count } = await database.auditEvent.updateMany({ where: about, data });
  // What was never begun has no end.
  if (count === 0 && outcome === 'BEGUN')
    await database.auditEvent.create({ data: { ...about, ...data, at } });
}

/** The originals of a cluster that their families give up, with what keeps them for now as far as the store knows. */
export async function listOriginalRemovals(
  { store, clock }: { store: Store; clock: Clock },
  clusterId: string,
): Promise<NonNullable<PlanInput['leaving']>> {
  const originals = await readPendingOriginals(store.prisma, clusterId);
  const now = clock.now();
  return Promise.all(
    originals.map(async (original) => {
      const { vmid } = original;
      return {
        ...original,
        stays:
          findGracePeriodBlocker(original, now) ??
          (await findDependentBlocker(store.prisma, { clusterId, vmid })),
      };
    }),
  );
}

function findGracePeriodBlocker(
  { vmid, family, version, goesAt }: PendingOriginalRemoval,
  now: number,
): DeferralReason | undefined {
  if (goesAt.getTime() <= now) return undefined;
  const day = goesAt.toISOString().slice(0, 10);
  const message = `Original ${vmid} goes on ${day}: ${family} has retired ${version} and removes its originals. To keep it, let a channel point to ${version}.`;
  return { code: 'IN_GRACE', message };
}

/** Evaluates all families again, and returns the original if it is still pending removal. */
export async function confirmPendingOriginal(
  tools: { store: Store; clock: Clock },
  { clusterId, vmid }: { clusterId: string; vmid: number },
): Promise<PendingOriginalRemoval | undefined> {
  // Whoever moves a channel now is waited for; whoever comes later sees that the original is being removed.
  await tools.store.transaction(lockFamilies);
  // Rules and versions may be others than at the last scan.
  await reconcileFamilies(tools);
  return (await readPendingOriginals(tools.store.prisma, clusterId)).find(
    (original) => original.vmid === vmid,
  );
}

/** Reads the originals of a cluster that are recorded as pending removal. */
export async function readPendingOriginals(
  database: Pick<Database, 'leavingOriginal'>,
  clusterId: string,
): Promise<PendingOriginalRemoval[]> {
  const isOriginal = { clusterId, state: 'PRESENT', isReplica: false, isClassTemplate: false } as const;
  const version = { retiredAt: { not: null }, channels: { none: {} } };
  const rows = await database.leavingOriginal.findMany({
    where: { template: { ...isOriginal, version } },
    include: { template: { include: { version: { include: { family: true } } } } },
    orderBy: { templateId: 'asc' },
  });
  return rows.flatMap(({ name, generation, since, template }) => {
    const { vmid, tags, version: own } = template;
    const isSame = template.name === name && template.generation === generation;
    if (!own || !isSame) return [];
    const spec = parseStoredFamily(own.family.spec);
    if (!spec.removeOriginals) return [];
    const goesAt = computeRemovalDate(spec, { since });
    return [{ vmid, name, generation, tags, family: own.family.name, version: own.name, goesAt }];
  });
}
