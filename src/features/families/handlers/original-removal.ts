import type { Reason } from '../../../domain/reason.ts';
import { whereActsAsOriginal } from '../../../domain/template-role.ts';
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
import { readClusterEvaluation } from '../../placements/index.ts';
import type { GateBlockerCode, PendingOriginalRemoval, PlanInput } from '../../replication/index.ts';
import { computeRemovalDate } from '../plan/retention.ts';
import { reconcileFamilies } from '../reconciler.ts';
import { lockFamilies } from '../repository.ts';
import { parseStoredFamily } from '../spec.ts';

/**
 * Authorizes and audits the removal of a retired original, after evaluating its family and reading the guest
 * again. This is the only case in which Template Hub removes a guest that has no lineage marker.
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
  const entry = { original, outcome: 'STARTED', at: new Date(clock.now()) } as const;
  await journal.transaction((database) => writeAuditEntry(database, step, entry));
  const { clusterId, runId } = step;
  logger.warn(
    { clusterId, runId, ...address, ...original },
    'Removing an original template whose version was retired',
  );
  return address;
}

/** Records in the audit log that an original was removed. Ignores steps that remove other guests. */
export async function auditOriginalRemoved(database: Database, step: StepRow, at: Date): Promise<void> {
  const { original } = readRemoveOptions(step);
  if (original) await writeAuditEntry(database, step, { original, outcome: 'DONE', at });
}

/** Records in the audit log that an original could not be removed. Ignores other removal steps. */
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

/** Throws `StepFailure` if the original template is no longer due for removal. */
async function verifyStillRetired(
  context: StepContext,
  step: StepRow,
  original: RetiredOriginal,
): Promise<PresentGuest> {
  const { client, clock, store, signal } = context;
  const vmid = requireVmid(step);
  const guestKey = { clusterId: step.clusterId, vmid };
  const pending = await confirmPendingOriginal({ store, clock }, guestKey);
  const isDue =
    pending !== undefined &&
    pending.removeAfter.getTime() <= clock.now() &&
    pending.family === original.family &&
    pending.version === original.version;
  const dependent = await findDependentBlocker(store.prisma, guestKey);
  if (dependent) throw new StepFailure('leave', dependent);
  const guest = await inspectVmid(client, vmid, signal);
  if (!isDue || guest.state !== 'present' || !hasTags(guest, pending.tags)) {
    const message = `Original template ${vmid} was not deleted because the template or its retention status in family ${original.family} changed after the removal was planned.`;
    throw new StepFailure('leave', { code: 'STILL_WANTED', message });
  }
  const mismatch = checkOriginalIdentity(guest, original);
  if (mismatch) throw new StepFailure('leave', mismatch);
  return guest;
}

/** Checks that the tags are unchanged since the last scan, because family membership may depend on them. */
function hasTags({ config }: PresentGuest, tags: string): boolean {
  return [...config.tags].sort().join(';') === tags;
}

interface AuditEntry {
  readonly original: RetiredOriginal;
  readonly outcome: 'STARTED' | 'DONE' | 'FAILED';
  readonly code?: string;
  readonly at: Date;
}

/** Creates or updates the audit log entry for the removal of an original. */
async function writeAuditEntry(
  database: Pick<Database, 'auditEvent'>,
  step: StepRow,
  { original, outcome, code, at }: AuditEntry,
): Promise<void> {
  const { clusterId, runId } = step;
  const { family, version, name } = original;
  const input = JSON.stringify({ clusterId, vmid: requireVmid(step), name, family, version });
  const key = { actor: 'retention', action: 'removeOriginal', runId, input };
  const data = { outcome, code: code ?? null };
  const { count } = await database.auditEvent.updateMany({ where: key, data });
  // A removal that never started is not audited.
  if (count === 0 && outcome === 'STARTED')
    await database.auditEvent.create({
      data: { ...key, ...data, at, target: `cluster ${clusterId}, VMID ${step.vmid}` },
    });
}

/** Lists a cluster's original templates that are pending removal, with the reason if removal is blocked. */
export async function listOriginalRemovals(
  { store, clock }: { store: Store; clock: Clock },
  clusterId: string,
): Promise<NonNullable<PlanInput['pendingRemovals']>> {
  const originals = await readUnwantedOriginals({ store, clock }, clusterId);
  const now = clock.now();
  return Promise.all(
    originals.map(async (original) => ({
      ...original,
      blocker:
        findGracePeriodBlocker(original, now) ??
        (await findDependentBlocker(store.prisma, { clusterId, vmid: original.vmid })),
    })),
  );
}

function findGracePeriodBlocker(
  { vmid, family, version, removeAfter }: PendingOriginalRemoval,
  now: number,
): Reason<GateBlockerCode> | undefined {
  if (removeAfter.getTime() <= now) return undefined;
  const day = removeAfter.toISOString().slice(0, 10);
  const message = `Original template ${vmid} will be removed on ${day} because family ${family} has retired version ${version}. To keep the template, point a channel to ${version}, after undoing any revocation.`;
  return { code: 'IN_GRACE_PERIOD', message };
}

/** Re-evaluates all template families and returns the original template if it is still pending removal. */
export async function confirmPendingOriginal(
  context: { store: Store; clock: Clock },
  { clusterId, vmid }: { clusterId: string; vmid: number },
): Promise<PendingOriginalRemoval | undefined> {
  // Wait for any channel move in progress. Later moves see that the original is being removed.
  await context.store.transaction(lockFamilies);
  // Definitions and versions may have changed since the last scan.
  await reconcileFamilies(context);
  return (await readUnwantedOriginals(context, clusterId)).find((original) => original.vmid === vmid);
}

/** Reads the originals that retention has scheduled for removal, and those that were discarded with their family. */
async function readUnwantedOriginals(
  context: { store: Store; clock: Clock },
  clusterId: string,
): Promise<PendingOriginalRemoval[]> {
  const { originals = [], abandoned } = (await readClusterEvaluation(context, clusterId)) ?? {};
  const removeAfter = new Date(context.clock.now());
  const discarded = originals.flatMap(({ vmid, name, generation, tags }) => {
    const build = abandoned?.get(vmid);
    if (!build?.isDiscarded || generation === null) return [];
    return { vmid, name, generation, tags, family: build.family, version: build.version, removeAfter };
  });
  return [...(await readPendingOriginals(context.store.prisma, clusterId)), ...discarded];
}

/** Reads the originals of a cluster that are recorded as pending removal. */
export async function readPendingOriginals(
  database: Pick<Database, 'pendingOriginalRemoval'>,
  clusterId: string,
): Promise<PendingOriginalRemoval[]> {
  const version = { retiredAt: { not: null }, channels: { none: {} } };
  const rows = await database.pendingOriginalRemoval.findMany({
    where: { template: { ...whereActsAsOriginal, clusterId, state: 'PRESENT', version } },
    include: { template: { include: { version: { include: { family: true } } } } },
    orderBy: { templateId: 'asc' },
  });
  return rows.flatMap(({ name, generation, since, template }) => {
    const { vmid, tags, version: templateVersion } = template;
    const isSame = template.name === name && template.generation === generation;
    if (!templateVersion || !isSame) return [];
    const { family, name: versionName } = templateVersion;
    const spec = parseStoredFamily(family.spec);
    if (!spec.removeOriginals) return [];
    const removeAfter = computeRemovalDate(spec, { since });
    return [{ vmid, name, generation, tags, family: family.name, version: versionName, removeAfter }];
  });
}
