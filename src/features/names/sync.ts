import type { AppliedTags } from '../../../prisma/types.ts';
import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Reason } from '../../domain/reason.ts';
import { findGuestConfig, isBeingCloned } from '../../guests/index.ts';
import { getProxmoxName, readNameNote, writeNameNote } from '../../inventory/assigned-name.ts';
import { hasGeneration } from '../../inventory/moves/evidence.ts';
import { isRevocationTag } from '../../inventory/revocations.ts';
import { hasLostDisk } from '../../inventory/scan/volumes.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import type { JobLogger } from '../../jobs/index.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { describeError } from '../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { updateGuestConfig, type GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError, listRefusedTags, type ProxmoxErrorCode } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { recordUsedAliases, toProxmoxName, type DesiredName } from '../placements/index.ts';
import {
  syncBackoff,
  hasUnknownAlias,
  isNamed,
  isRenameOverdue,
  type DriftedGuest,
  type SyncPlan,
  type SyncState,
  type Drift,
} from './drift.ts';
import { handOverBeforeRename } from './handover.ts';
import { computeAppliedTags, isSameTags, mergeTags, undoRefusedTags } from './plan/tags.ts';

/**
 * Updates the names and tags of a cluster's templates sequentially. Additions come first, so that a channel's tag
 * is always on some template. A failure on one template does not stop the others.
 *
 * @param findWork - Computes the current drift.
 */
export async function syncNamesAndTags(
  context: SyncContext,
  findWork: () => Promise<Drift | undefined>,
): Promise<void> {
  const { store, client, signal } = context;
  const { clusterId } = client;
  const attempted = new Set<string>();
  const toKey = ({ guest, name }: SyncPlan) => `${guest.row.vmid} ${toProxmoxName(name)}`;
  // A template gives up its name only after its successor has it, which takes another pass.
  for (let work = await findWork(); work; work = await findWork()) {
    const { gone, unrecorded, newUsedAliases } = work;
    if (newUsedAliases) await recordUsedAliases(store, clusterId, newUsedAliases);
    if (gone.length > 0)
      await store.transaction(({ appliedTags }) =>
        appliedTags.deleteMany({ where: { clusterId, vmid: { in: [...gone] } } }),
      );
    for (const plan of unrecorded)
      await store.transaction((database) => recordAppliedTags({ database, clusterId }, plan));
    const drifted = work.drifted.filter((plan) => !attempted.has(toKey(plan)));
    if (drifted.length === 0) return;
    for (const plan of drifted) {
      signal.throwIfAborted();
      attempted.add(toKey(plan));
      const { vmid } = plan.guest.row;
      const replan = async () => (await findWork())?.drifted.find(({ guest }) => guest.row.vmid === vmid);
      if (!(await syncTemplate(context, plan, replan))) return;
    }
  }
}

/** Dependencies for updating names and tags. Valid only while this server holds the cluster's tag lease. */
export interface SyncContext {
  readonly client: ProxmoxClient;
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Pick<JobLogger, 'info' | 'warn'>;
  readonly signal: AbortSignal;
  /** Called when a template cannot be updated because it is being cloned. */
  readonly onInUse: () => void;
}

/** Error codes that affect the whole cluster and stop the sync until the next successful scan. */
const clusterErrorCodes: readonly ProxmoxErrorCode[] = [
  'UNREACHABLE',
  'TLS_UNTRUSTED',
  'SAME_CLUSTER',
  'TIMEOUT',
  'UNAUTHENTICATED',
  'NO_QUORUM',
];

/**
 * Updates a template or records the failure. After a concurrent modification or a lost response, recomputes the
 * plan and retries once. That is safe because each attempt reads the configuration and writes only what differs.
 *
 * @returns False after a cluster-wide error, which would make the remaining updates fail too.
 */
async function syncTemplate(
  context: SyncContext,
  { isReachable, ...drifted }: DriftedGuest,
  replan: () => Promise<SyncPlan | undefined>,
): Promise<boolean> {
  const { row } = drifted.guest;
  if (!isReachable) {
    const message = `node ${row.node} is not online`;
    await reportFailure(context, drifted.guest, { code: 'NODE_OFFLINE', message, retryAt: null });
    return true;
  }
  try {
    await applyPlan(context, drifted).catch(async (error: unknown) => {
      if (!isProxmoxError(error, 'DIGEST_MISMATCH', 'OUTCOME_UNKNOWN')) throw error;
      const updated = await replan();
      if (updated) await applyPlan(context, updated);
    });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (clusterErrorCodes.includes(error.code)) return false;
    // A lock file is always held by a running process, whereas the lock in a container's configuration may be stale.
    if (error.code === 'LOCK_TIMEOUT' || (error.code === 'LOCKED' && (await isBeingCloned(context, row)))) {
      await recordInUse(context, drifted);
      return true;
    }
    const retryAt = computeRetryTime(context, drifted.guest);
    await reportFailure(context, drifted.guest, { code: error.code, message: describeError(error), retryAt });
  }
  return true;
}

function computeRetryTime({ clock, random }: SyncContext, { record }: SyncState): Date {
  return new Date(clock.now() + computeBackoff((record?.failures ?? 0) + 1, syncBackoff, random));
}

/** The parts of an update that Proxmox has refused. */
interface Refusals {
  readonly isNameRefused: boolean;
  readonly tags: readonly string[];
  readonly messages: readonly string[];
}

/** Updates a template. A refused name or tag is reported, and does not block the rest of the update. */
async function applyPlan(context: SyncContext, plan: SyncPlan): Promise<void> {
  const { store, client, logger } = context;
  const { clusterId } = client;
  const { guest } = plan;
  const { id, vmid } = guest.row;
  const awaited = await handOverBeforeRename(context, plan);
  // The next scan or the end of the successor's run starts another reconciliation.
  if (awaited && !awaited.isRefused) return;
  if (!hasUnknownAlias(plan))
    await store.transaction((database) => recordIntent({ database, clusterId }, guest));
  const { data, refusals } = await writeAllowedChanges(context, plan, {
    isNameRefused: awaited !== undefined,
    tags: [],
    messages: awaited
      ? [`template ${awaited.vmid} must get this name first, but the account may not rename it`]
      : [],
  });
  if (data === undefined) return;
  const wanted = computeAppliedTags(plan, guest.last, refusals.tags);
  const failure =
    refusals.messages.length === 0
      ? undefined
      : logFailure(context, guest, {
          code: 'FORBIDDEN',
          message: refusals.messages.join('; '),
          refusedTags: refusals.tags,
          retryAt: refusals.isNameRefused ? null : computeRetryTime(context, guest),
        });
  await store.transaction(async (database) => {
    await database.template.updateMany({ where: { id }, data });
    const record = hasUnknownAlias(plan)
      ? undefined
      : await recordAppliedTags({ database, clusterId }, { ...plan, wanted });
    if (failure) await upsertTagRecord({ database, clusterId }, { ...guest, record }, failure);
  });
  if (!failure)
    logger.info({ clusterId, vmid, before: guest.tags, ...data }, 'Updated template name and tags');
}

/** Repeats an update without each part that Proxmox refuses. A refusal names only one part, and fails the request. */
async function writeAllowedChanges(
  context: SyncContext,
  plan: SyncPlan,
  refusals: Refusals,
): Promise<{ data: Awaited<ReturnType<typeof writeNameAndTags>>; refusals: Refusals }> {
  try {
    return { data: await writeNameAndTags(context, plan, refusals), refusals };
  } catch (error) {
    if (!isProxmoxError(error, 'FORBIDDEN')) throw error;
    const retryWithout = (part: Partial<Refusals>, message: string) =>
      writeAllowedChanges(context, plan, { ...refusals, ...part, messages: [...refusals.messages, message] });
    const tag = listRefusedTags(error.message).find((refused) => !refusals.tags.includes(refused));
    if (tag !== undefined) return retryWithout({ tags: [...refusals.tags, tag] }, error.message);
    // Only a container's name needs a privilege that its tags do not need.
    if (plan.guest.row.kind !== 'LXC' || refusals.isNameRefused) throw error;
    const message = `renaming a container to ${toProxmoxName(plan.name)} requires VM.Config.Network`;
    return retryWithout({ isNameRefused: true }, message);
  }
}

/**
 * Records that a running clone blocks an update. The retry has no backoff, and a message is stored only once it is
 * overdue.
 */
async function recordInUse(
  { store, client: { clusterId }, clock, onInUse }: SyncContext,
  { guest, name }: SyncPlan,
): Promise<void> {
  onInUse();
  const { row, record } = guest;
  const errorCode: ProblemCode = 'BEING_CLONED';
  const inUseSince = record?.inUseSince ?? new Date(clock.now());
  const errorMessage = isRenameOverdue(row, name, clock.now() - inUseSince.getTime())
    ? `Clones have kept ${getProxmoxName(row)} (${row.vmid} in ${clusterId}) locked for over ten minutes, so it cannot be renamed to ${toProxmoxName(name)}. Tools on ${row.node} may still select it, even if a newer template has the same name. Pause them until their clones have finished`
    : null;
  if (record?.errorCode === errorCode && record.errorMessage === errorMessage) return;
  const change = {
    ...noFailure,
    errorCode,
    errorMessage,
    inUseSince,
    family: guest.familyTags?.family ?? null,
  };
  await store.transaction((database) => upsertTagRecord({ database, clusterId }, guest, change));
}

async function reportFailure(context: SyncContext, guest: SyncState, failure: SyncFailure): Promise<void> {
  const { clusterId } = context.client;
  const columns = logFailure(context, guest, failure);
  await context.store.transaction((database) => upsertTagRecord({ database, clusterId }, guest, columns));
}

/** Logs a failure, and returns the columns that record it. */
function logFailure(
  { client: { clusterId }, logger }: SyncContext,
  guest: SyncState,
  { code, message: cause, refusedTags = [], retryAt }: SyncFailure,
): Partial<AppliedTags> {
  const { vmid } = guest.row;
  const message = `Failed to update the name or tags of ${getProxmoxName(guest.row)} (${vmid} in ${clusterId}); the update will be retried: ${cause}`;
  logger.warn({ clusterId, vmid, code }, message);
  const failures = (guest.record?.failures ?? 0) + 1;
  return {
    failures,
    errorCode: code,
    errorMessage: message,
    refusedTags: refusedTags.join(';'),
    retryAt,
    family: guest.familyTags?.family ?? null,
  };
}

/**
 * Merges the desired tags with the template's current tags and writes them and the name in one request.
 *
 * @returns The resulting columns, or undefined if the template is gone, has lost a disk, or another guest has its VMID.
 * @throws {ProxmoxError} `DIGEST_MISMATCH` if the configuration was modified concurrently.
 */
async function writeNameAndTags(
  { client, store, signal }: SyncContext,
  { guest: { row }, facts, wanted, name }: SyncPlan,
  refusals: Refusals,
): Promise<{ tags: string; name?: string; assignedName?: string | null } | undefined> {
  const { vmid, node, kind, generation } = row;
  const guest: GuestAddress = { vmid, node, kind: fromRowKind(kind) };
  const config = await findGuestConfig(client, guest, signal);
  if (
    !config?.template ||
    !(await hasGeneration({ store, client, signal }, { address: guest, config }, generation))
  )
    return undefined;
  const merged = mergeTags({ ...facts, current: config.tags });
  const tags = undoRefusedTags({ before: config.tags, after: merged }, refusals.tags);
  const isRenamed = !refusals.isNameRefused && !isNamed(row, name);
  const gainsChannel =
    (isRenamed && name.role === 'alias') ||
    wanted.channels.some((tag) => !isRevocationTag(tag) && !config.tags.includes(tag));
  // The last volume listing may be an hour old. Without a digest, the next scan checks and reports the template.
  if (gainsChannel && (await hasLostDisk({ node, disks: config.disks }, { client, signal }))) {
    const where = { id: row.id, configDigest: { not: null } };
    await store.transaction(({ template }) => template.updateMany({ where, data: { configDigest: null } }));
    return undefined;
  }
  const changes = Object.entries({
    ...(!isSameTags(tags, config.tags) && { tags: tags.join(';') }),
    ...(isRenamed && computeRename(guest, config, name)),
  });
  const set = Object.fromEntries(changes.filter(([, value]) => value !== ''));
  const remove = changes.filter(([, value]) => value === '').map(([key]) => key);
  if (changes.length > 0)
    await updateGuestConfig(client, guest, { set, remove, digest: config.digest, signal });
  // Use the same format as a scan.
  return {
    tags: tags.toSorted().join(';'),
    ...(changes.length > 0 && { configDigest: null }),
    ...(isRenamed && { name: name.regular, assignedName: name.assigned }),
  };
}

/** Returns the options that give a guest the desired name. They keep the regular name in the notes. */
function computeRename(
  { vmid, kind }: GuestAddress,
  config: GuestConfig,
  name: DesiredName,
): Record<string, string> {
  const note = name.assigned === null ? undefined : name.regular;
  if (config.name === toProxmoxName(name) && readNameNote(vmid, config) === note) return {};
  const description = writeNameNote(config.description ?? '', { vmid, ...name });
  return { [kind === 'lxc' ? 'hostname' : 'name']: toProxmoxName(name), description };
}

export interface SyncFailure extends Reason {
  readonly refusedTags?: readonly string[];
  /** The earliest time to retry, or null to retry as soon as the node is back online. */
  readonly retryAt: Date | null;
}

interface RecordContext {
  readonly database: Pick<Database, 'appliedTags'>;
  readonly clusterId: string;
}

export const noFailure = {
  failures: 0,
  errorCode: null,
  errorMessage: null,
  refusedTags: '',
  retryAt: null,
  inUseSince: null,
  family: null,
};

/** Saves channel tags before applying them, so that they are not mistaken for manual tags after a crash. */
async function recordIntent(context: RecordContext, guest: SyncState): Promise<void> {
  const recorded = guest.last?.channels ?? [];
  const channels = [...new Set([...recorded, ...guest.channels.wanted])];
  if (channels.length > recorded.length)
    await upsertTagRecord(context, guest, { channels: channels.join(';') });
}

/** Records the desired tags after a successful sync, or deletes the record if no tag or alias is managed. */
async function recordAppliedTags(
  context: RecordContext,
  { guest, name, wanted: { byPolicy, channels } }: SyncPlan,
): Promise<AppliedTags | undefined> {
  const { database, clusterId } = context;
  const { vmid } = guest.row;
  const hasAlias = name.role === 'alias' || (name.role === 'kept' && guest.record !== undefined);
  const wanted = byPolicy?.join(';') ?? null;
  if (wanted !== null || channels.length > 0 || hasAlias)
    return upsertTagRecord(context, guest, { wanted, channels: channels.join(';'), ...noFailure });
  await database.appliedTags.deleteMany({ where: { clusterId, vmid } });
  return undefined;
}

function upsertTagRecord(
  { database, clusterId }: RecordContext,
  { row: { vmid, generation }, record }: SyncState,
  change: Partial<AppliedTags>,
): Promise<AppliedTags> {
  // Discard any values recorded for a previous guest with this VMID.
  const fresh = { wanted: null, channels: '', ...noFailure };
  return database.appliedTags.upsert({
    where: { clusterId_vmid: { clusterId, vmid } },
    create: { clusterId, vmid, generation, ...change },
    update: { generation, ...(record ? {} : fresh), ...change },
  });
}
