import type { GivenTags } from '../../../../prisma/generated/sqlite/client.ts';
import { fingerprintGeneration } from '../../../inventory/lineage/generation.ts';
import { fromRowKind } from '../../../inventory/template-rows.ts';
import { computeBackoff } from '../../../lib/backoff.ts';
import type { Clock, Random } from '../../../lib/clock.ts';
import { describeError } from '../../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { getGuestConfig, updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError, type ProxmoxErrorCode } from '../../../proxmox/errors.ts';
import type { GuestAddress } from '../../../proxmox/guests/address.ts';
import type { Database } from '../../../store/database.ts';
import type { Store } from '../../../store/store.ts';
import { isSameTags, mergeTags, type DesiredTags, type TagFacts } from '../plan/tags.ts';
import type { DriftedGuest, GuestTagPlan, GuestTagState, TagDrift } from './drift.ts';

/**
 * Puts the tags of a cluster's templates right, one after the other; those that get a tag go first, so that a channel is on
 * something at each moment. What stands in the way of one stops no other.
 *
 * @param findWork reads what there is to be done by what is known at that moment.
 */
export async function syncClusterTags(
  tools: TagSyncContext,
  findWork: () => Promise<TagDrift | undefined>,
): Promise<void> {
  const { store, client, signal } = tools;
  const { clusterId } = client;
  const { gone, unrecorded, drifted } = (await findWork()) ?? { gone: [], unrecorded: [], drifted: [] };
  if (gone.length > 0) await store.transaction((database) => deleteTagRecords({ database, clusterId }, gone));
  for (const { guest, wanted } of unrecorded)
    await store.transaction((database) => recordAppliedTags({ database, clusterId }, guest, wanted));
  for (const one of drifted) {
    signal.throwIfAborted();
    const { vmid } = one.guest.row;
    const judgeAnew = async () => (await findWork())?.drifted.find(({ guest }) => guest.row.vmid === vmid);
    if (!(await syncGuestTags(tools, one, judgeAnew))) return;
  }
}

/** What the tags of a cluster's templates are put right with, as long as no other server does that. */
export interface TagSyncContext {
  readonly client: ProxmoxClient;
  /** What is written goes through its transactions. */
  readonly store: Pick<Store, 'transaction'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: {
    info(fields: object, message: string): void;
    warn(fields: object, message: string): void;
  };
  readonly signal: AbortSignal;
}

/** Of these the cluster suffers, not the guest: its scans tell, and the one that reaches it begins anew. */
const clusterErrorCodes: readonly ProxmoxErrorCode[] = [
  'UNREACHABLE',
  'TLS_UNTRUSTED',
  'SAME_CLUSTER',
  'TIMEOUT',
  'UNAUTHENTICATED',
  'NO_QUORUM',
];

/** A minute after the first failure, later up to an hour. */
const backOff = { firstMs: 60_000, maxMs: 3_600_000 };

/**
 * Puts the tags of a template right, or writes down with words why that has to wait. Where somebody else changed it at the
 * same moment it is tried once more, by what is known then: `judgeAnew` tells, undefined where nothing is to be done.
 *
 * @returns false when the cluster does not answer, so that others would fail as well.
 */
async function syncGuestTags(
  tools: TagSyncContext,
  { isReachable, ...drifted }: DriftedGuest,
  judgeAnew: () => Promise<GuestTagPlan | undefined>,
): Promise<boolean> {
  const { clock, random } = tools;
  const { row, note } = drifted.guest;
  if (!isReachable) {
    const message = `node ${row.node} is not online`;
    await reportFailure(tools, drifted.guest, { code: 'NODE_OFFLINE', message, retryAt: null });
    return true;
  }
  try {
    await applyTags(tools, drifted).catch(async (error: unknown) => {
      if (!isProxmoxError(error, 'DIGEST_MISMATCH')) throw error;
      const anew = await judgeAnew();
      if (anew) await applyTags(tools, anew);
    });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (clusterErrorCodes.includes(error.code)) return false;
    const pause = computeBackoff((note?.failures ?? 0) + 1, backOff, random);
    const retryAt = new Date(clock.now() + pause);
    await reportFailure(tools, drifted.guest, { code: error.code, message: describeError(error), retryAt });
  }
  return true;
}

async function applyTags(
  { store, client, logger, signal }: TagSyncContext,
  { guest, facts, wanted }: GuestTagPlan,
): Promise<void> {
  const { clusterId } = client;
  const { id, vmid, node, kind, generation } = guest.row;
  await store.transaction((database) => recordIntent({ database, clusterId }, guest));
  const address = { vmid, node, kind: fromRowKind(kind) };
  const tags = await writeTags(client, { guest: address, generation, facts }, signal);
  if (tags === undefined) return;
  await store.transaction(async (database) => {
    await recordAppliedTags({ database, clusterId }, guest, wanted);
    // As the next scan would find it.
    await database.template.updateMany({ where: { id }, data: { tags: tags.toSorted().join(';') } });
  });
  logger.info({ clusterId, vmid, before: guest.tags, tags }, 'tags of a template were put right');
}

async function reportFailure(
  { store, client: { clusterId }, logger }: TagSyncContext,
  guest: GuestTagState,
  { code, message: why, retryAt }: TagFailure,
): Promise<void> {
  const { vmid, name } = guest.row;
  const message = `The tags of ${name} (${vmid} in ${clusterId}) are not right yet, and are tried again: ${why}`;
  logger.warn({ clusterId, vmid, code }, message);
  const trouble = { code, message, retryAt };
  await store.transaction((database) => recordFailure({ database, clusterId }, guest, trouble));
}

/** A guest whose tags are to be put right. */
export interface TagChange {
  readonly guest: GuestAddress;
  /** Fingerprint of the template that is meant. */
  readonly generation: string;
  readonly facts: Omit<TagFacts, 'current'>;
}

/**
 * Puts the tags of a template right in Proxmox, by those that it has at this moment.
 *
 * @returns the tags that it has now; undefined where it is not there any more: another guest in its place is left alone.
 * @throws ProxmoxError DIGEST_MISMATCH when somebody else changed it meanwhile
 */
async function writeTags(
  client: ProxmoxClient,
  { guest, generation, facts }: TagChange,
  signal: AbortSignal,
): Promise<readonly string[] | undefined> {
  const config = await getGuestConfig(client, guest, { signal }).catch((error: unknown) => {
    if (isProxmoxError(error, 'GUEST_NOT_FOUND')) return undefined;
    throw error;
  });
  if (!config?.template || fingerprintGeneration(guest.kind, config) !== generation) return undefined;
  const tags = mergeTags({ ...facts, current: config.tags });
  if (isSameTags(tags, config.tags)) return tags;
  const change = tags.length > 0 ? { set: { tags: tags.join(';') } } : { remove: ['tags'] };
  await updateGuestConfig(client, guest, { ...change, digest: config.digest, signal });
  return tags;
}

/** What keeps the tags of a guest from being put right. */
export interface TagFailure {
  readonly code: string;
  readonly message: string;
  /** It is not tried again before; null: as soon as what stands in the way is gone. */
  readonly retryAt: Date | null;
}

/** Where notes are written, and of which cluster. */
interface RecordContext {
  readonly database: Pick<Database, 'givenTags'>;
  readonly clusterId: string;
}

const noFailure = { failures: 0, errorCode: null, errorMessage: null, retryAt: null, family: null };

/** Of guests that are gone nothing is kept. */
async function deleteTagRecords(
  { database, clusterId }: RecordContext,
  vmids: readonly number[],
): Promise<void> {
  await database.givenTags.deleteMany({ where: { clusterId, vmid: { in: [...vmids] } } });
}

/** Writes down that a guest is about to get tags of channels: whatever happens, they are known as ours. */
async function recordIntent(notebook: RecordContext, guest: GuestTagState): Promise<void> {
  const known = guest.last?.channels ?? [];
  const channels = [...new Set([...known, ...guest.channels.wanted])];
  if (channels.length > known.length)
    await upsertTagRecord(notebook, guest, { channels: channels.join(';') });
}

/** Writes down what is wanted of a guest's tags, now that they are right. Where that is nothing, nothing is kept. */
async function recordAppliedTags(
  notebook: RecordContext,
  guest: GuestTagState,
  { byPolicy, channels }: DesiredTags,
): Promise<void> {
  const { database, clusterId } = notebook;
  const { vmid } = guest.row;
  if (byPolicy === null && channels.length === 0)
    await database.givenTags.deleteMany({ where: { clusterId, vmid } });
  else {
    const wanted = byPolicy?.join(';') ?? null;
    await upsertTagRecord(notebook, guest, { wanted, channels: channels.join(';'), ...noFailure });
  }
}

/** Writes down why a guest's tags are not right. */
async function recordFailure(
  notebook: RecordContext,
  guest: GuestTagState,
  { code, message, retryAt }: TagFailure,
): Promise<void> {
  const failures = (guest.note?.failures ?? 0) + 1;
  const { family = null } = guest;
  await upsertTagRecord(notebook, guest, {
    failures,
    errorCode: code,
    errorMessage: message,
    retryAt,
    family,
  });
}

async function upsertTagRecord(
  { database, clusterId }: RecordContext,
  { row: { vmid, generation }, note }: GuestTagState,
  change: Partial<GivenTags>,
): Promise<void> {
  // What was written of another guest under the id counts no more.
  const fresh = { wanted: null, channels: '', ...noFailure };
  await database.givenTags.upsert({
    where: { clusterId_vmid: { clusterId, vmid } },
    create: { clusterId, vmid, generation, ...change },
    update: { generation, ...(note ? {} : fresh), ...change },
  });
}
