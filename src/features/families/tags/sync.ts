import type { AppliedTags } from '../../../../prisma/generated/sqlite/client.ts';
import { findGuestConfig } from '../../../guests/index.ts';
import { fingerprintGeneration } from '../../../inventory/lineage/generation.ts';
import { fromRowKind } from '../../../inventory/template-rows.ts';
import { computeBackoff } from '../../../lib/backoff.ts';
import type { Clock, Random } from '../../../lib/clock.ts';
import { describeError } from '../../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError, type ProxmoxErrorCode } from '../../../proxmox/errors.ts';
import type { GuestAddress } from '../../../proxmox/guests/address.ts';
import type { Database } from '../../../store/database.ts';
import type { Store } from '../../../store/store.ts';
import { isSameTags, mergeTags, type DesiredTags, type TagFacts } from '../plan/tags.ts';
import type { DriftedGuest, GuestTagPlan, GuestTagState, TagDrift } from './drift.ts';

/**
 * Updates the tags of a cluster's templates sequentially. Additions come first, so that a channel's tag is
 * always on some template. A failure on one template does not stop the others.
 *
 * @param findWork - Computes the current drift.
 */
export async function syncClusterTags(
  context: TagSyncContext,
  findWork: () => Promise<TagDrift | undefined>,
): Promise<void> {
  const { store, client, signal } = context;
  const { clusterId } = client;
  const { gone, unrecorded, drifted } = (await findWork()) ?? { gone: [], unrecorded: [], drifted: [] };
  if (gone.length > 0) await store.transaction((database) => deleteTagRecords({ database, clusterId }, gone));
  for (const { guest, wanted } of unrecorded)
    await store.transaction((database) => recordAppliedTags({ database, clusterId }, guest, wanted));
  for (const plan of drifted) {
    signal.throwIfAborted();
    const { vmid } = plan.guest.row;
    const replan = async () => (await findWork())?.drifted.find(({ guest }) => guest.row.vmid === vmid);
    if (!(await syncGuestTags(context, plan, replan))) return;
  }
}

/** Dependencies for updating tags. Valid only while this server holds the cluster's tag lease. */
export interface TagSyncContext {
  readonly client: ProxmoxClient;
  readonly store: Pick<Store, 'transaction'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: {
    info(fields: object, message: string): void;
    warn(fields: object, message: string): void;
  };
  readonly signal: AbortSignal;
}

/** Error codes that affect the whole cluster and stop the tag sync until the next successful scan. */
const clusterErrorCodes: readonly ProxmoxErrorCode[] = [
  'UNREACHABLE',
  'TLS_UNTRUSTED',
  'SAME_CLUSTER',
  'TIMEOUT',
  'UNAUTHENTICATED',
  'NO_QUORUM',
];

const backOff = { firstMs: 60_000, maxMs: 3_600_000 };

/**
 * Updates a template's tags or records the failure. After a concurrent modification, recomputes the plan and
 * retries once.
 *
 * @returns False after a cluster-wide error, which would make the remaining updates fail too.
 */
async function syncGuestTags(
  context: TagSyncContext,
  { isReachable, ...drifted }: DriftedGuest,
  replan: () => Promise<GuestTagPlan | undefined>,
): Promise<boolean> {
  const { clock, random } = context;
  const { row, note } = drifted.guest;
  if (!isReachable) {
    const message = `node ${row.node} is not online`;
    await reportFailure(context, drifted.guest, { code: 'NODE_OFFLINE', message, retryAt: null });
    return true;
  }
  try {
    await applyTags(context, drifted).catch(async (error: unknown) => {
      if (!isProxmoxError(error, 'DIGEST_MISMATCH')) throw error;
      const updated = await replan();
      if (updated) await applyTags(context, updated);
    });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (clusterErrorCodes.includes(error.code)) return false;
    const delayMs = computeBackoff((note?.failures ?? 0) + 1, backOff, random);
    const retryAt = new Date(clock.now() + delayMs);
    await reportFailure(context, drifted.guest, { code: error.code, message: describeError(error), retryAt });
  }
  return true;
}

async function applyTags(
  { store, client, logger, signal }: TagSyncContext,
  { guest, facts, wanted }: GuestTagPlan,
): Promise<void> {
  const { clusterId } = client;
  const { id, vmid } = guest.row;
  await store.transaction((database) => recordIntent({ database, clusterId }, guest));
  const tags = await writeTags(client, guest, facts, signal);
  if (tags === undefined) return;
  await store.transaction(async (database) => {
    await recordAppliedTags({ database, clusterId }, guest, wanted);
    // Use the same format as a scan.
    await database.template.updateMany({ where: { id }, data: { tags: tags.toSorted().join(';') } });
  });
  logger.info({ clusterId, vmid, before: guest.tags, tags }, 'Updated template tags');
}

async function reportFailure(
  { store, client: { clusterId }, logger }: TagSyncContext,
  guest: GuestTagState,
  { code, message: cause, retryAt }: TagFailure,
): Promise<void> {
  const { vmid, name } = guest.row;
  const message = `Failed to update the tags of ${name} (${vmid} in ${clusterId}); the update will be retried: ${cause}`;
  logger.warn({ clusterId, vmid, code }, message);
  const failures = (guest.note?.failures ?? 0) + 1;
  const failure = { failures, errorCode: code, errorMessage: message, retryAt, family: guest.family ?? null };
  await store.transaction((database) => upsertTagRecord({ database, clusterId }, guest, failure));
}

/**
 * Merges the desired tags with the template's current tags and writes the result to Proxmox.
 *
 * @returns The resulting tags, or undefined if the template is gone or another guest has its VMID.
 * @throws {ProxmoxError} `DIGEST_MISMATCH` if the configuration was modified concurrently.
 */
async function writeTags(
  client: ProxmoxClient,
  { row: { vmid, node, kind, generation } }: GuestTagState,
  facts: Omit<TagFacts, 'current'>,
  signal: AbortSignal,
): Promise<readonly string[] | undefined> {
  const guest: GuestAddress = { vmid, node, kind: fromRowKind(kind) };
  const config = await findGuestConfig(client, guest, signal);
  if (!config?.template || fingerprintGeneration(guest.kind, config, generation) !== generation)
    return undefined;
  const tags = mergeTags({ ...facts, current: config.tags });
  if (isSameTags(tags, config.tags)) return tags;
  const change = tags.length > 0 ? { set: { tags: tags.join(';') } } : { remove: ['tags'] };
  await updateGuestConfig(client, guest, { ...change, digest: config.digest, signal });
  return tags;
}

export interface TagFailure {
  readonly code: string;
  readonly message: string;
  /** The earliest time to retry, or null to retry as soon as the node is back online. */
  readonly retryAt: Date | null;
}

interface RecordContext {
  readonly database: Pick<Database, 'appliedTags'>;
  readonly clusterId: string;
}

const noFailure = { failures: 0, errorCode: null, errorMessage: null, retryAt: null, family: null };

async function deleteTagRecords(
  { database, clusterId }: RecordContext,
  vmids: readonly number[],
): Promise<void> {
  await database.appliedTags.deleteMany({ where: { clusterId, vmid: { in: [...vmids] } } });
}

/** Saves channel tags before applying them, so that they are not mistaken for manual tags after a crash. */
async function recordIntent(context: RecordContext, guest: GuestTagState): Promise<void> {
  const recorded = guest.last?.channels ?? [];
  const channels = [...new Set([...recorded, ...guest.channels.wanted])];
  if (channels.length > recorded.length)
    await upsertTagRecord(context, guest, { channels: channels.join(';') });
}

/** Records the desired tags after a successful sync, or deletes the record if no tags are managed. */
async function recordAppliedTags(
  context: RecordContext,
  guest: GuestTagState,
  { byPolicy, channels }: DesiredTags,
): Promise<void> {
  const { database, clusterId } = context;
  const { vmid } = guest.row;
  if (byPolicy === null && channels.length === 0)
    await database.appliedTags.deleteMany({ where: { clusterId, vmid } });
  else {
    const wanted = byPolicy?.join(';') ?? null;
    await upsertTagRecord(context, guest, { wanted, channels: channels.join(';'), ...noFailure });
  }
}

async function upsertTagRecord(
  { database, clusterId }: RecordContext,
  { row: { vmid, generation }, note }: GuestTagState,
  change: Partial<AppliedTags>,
): Promise<void> {
  // Discard any values recorded for a previous guest with this VMID.
  const fresh = { wanted: null, channels: '', ...noFailure };
  await database.appliedTags.upsert({
    where: { clusterId_vmid: { clusterId, vmid } },
    create: { clusterId, vmid, generation, ...change },
    update: { generation, ...(note ? {} : fresh), ...change },
  });
}
