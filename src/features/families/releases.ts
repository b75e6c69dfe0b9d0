import { findPreviousVersion } from '../../domain/channel-history.ts';
import { whereReplica } from '../../domain/template-role.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import type { Clock } from '../../lib/clock.ts';
import { quoteShell } from '../../lib/shell.ts';
import { readDatabaseId } from '../../store/database-id.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { describeGaps, listVersionBlockers, readEvaluation } from '../placements/index.ts';
import { FamilyError } from './errors.ts';
import { hasUnpromotedBuild } from './plan/builds.ts';
import { findChannelVersion, latestChannel, validateChannelMove } from './plan/channels.ts';
import { fingerprintRules, formatUnpinnedMark } from './plan/retention.ts';
import { applyRevocation, findLatestAfterRevocation, type Revocation } from './plan/revocation.ts';
import { computeVersionState, type VersionFacts } from './plan/versions.ts';
import { reconcileFamilies } from './reconciler.ts';
import {
  readFamilies,
  requireFamily,
  requireVersion,
  lockFamilies,
  type StoredFamily,
} from './repository.ts';
import { writeRevocation } from './revocation-writer.ts';
import { familyName } from './spec.ts';

export interface FamilyContext {
  readonly store: Store;
  readonly clock: Clock;
}

/** A request to change a channel. */
export interface ChannelRequest {
  readonly family: string;
  readonly channel: string;
  /** The reason for moving the channel, which is recorded in the channel history. */
  readonly reason?: string;
  /** Name of the caller. */
  readonly actor: string;
  /** Whether the caller is an administrator. If not, the resulting removals need approval. */
  readonly isAdmin?: boolean;
  /** Whether to preview the channel change without applying it. */
  readonly dryRun?: boolean;
}

/** A request to point a channel to a version. */
export interface PromotionRequest extends ChannelRequest {
  readonly version: string;
  /** Whether the channel may point to a version that is not READY. */
  readonly force?: boolean;
}

export interface ChannelMoveResult {
  readonly family: string;
  readonly channel: string;
  readonly from: string | null;
  readonly to: string;
}

/**
 * Points a channel to a version, creating the channel if necessary.
 *
 * @throws {FamilyError} `FAMILY_NOT_FOUND`, `VERSION_NOT_FOUND`, `INVALID_INPUT` or a `MoveRejectionCode`.
 */
export async function promoteVersion(
  { store, clock }: FamilyContext,
  promotion: PromotionRequest,
): Promise<ChannelMoveResult> {
  await acceptRebuild({ store, clock }, promotion);
  const evaluation = await readEvaluation({ store, clock });
  const databaseId = await readDatabaseId(store);
  const now = clock.now();
  return store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, promotion.family);
    const { channel, force = false } = promotion;
    validateChannelName(family, channel);
    const [version] = await readVersionFacts(database, [requireVersion(family, promotion.version)]);
    if (!version) throw new TypeError('readVersionFacts returned no result for an existing version');
    const rejection = validateChannelMove({ channel, version, force, now });
    if (rejection) {
      const { code, message } = rejection;
      const blockers = code === 'VERSION_NOT_READY' ? listVersionBlockers(evaluation, version.id) : [];
      const field = code === 'CHANNEL_READ_ONLY' ? 'channel' : 'version';
      throw new FamilyError(code, [message, ...describeGaps(blockers)].join(' '), [field]);
    }
    return moveChannel(database, family, promotion, { to: version, now, databaseId });
  });
}

/** Lets a promoted version accept a rebuilt original if the promotion is repeated with `force`. */
async function acceptRebuild(context: FamilyContext, promotion: PromotionRequest): Promise<void> {
  const { channel, force, dryRun } = promotion;
  if (!force || dryRun || channel === latestChannel) return;
  const family = await requireFamily(context.store.prisma, promotion.family);
  const { id, revokedFrom } = requireVersion(family, promotion.version);
  const isRepeated = family.channels.some(({ name, versionId }) => name === channel && versionId === id);
  if (isRepeated && revokedFrom === null) await reconcileFamilies(context, id);
}

function validateChannelName({ channels }: StoredFamily, channel: string): void {
  const { error } = familyName.safeParse(channel);
  if (error)
    throw new FamilyError('INVALID_INPUT', `The channel name ${error.issues[0]?.message}`, ['channel']);
  const names = channels.map(({ name }) => name);
  const similar = names.find(
    (name) => name !== latestChannel && name.toLowerCase() === channel.toLowerCase(),
  );
  if (similar === undefined || names.includes(channel)) return;
  const message = `Cannot create channel ${channel}: it differs from channel ${similar} only in case, so both would have the same Proxmox tag. Use ${similar} or another name.`;
  throw new FamilyError('INVALID_INPUT', message, ['channel']);
}

function findChannel(family: StoredFamily, channel: string): StoredFamily['channels'][number] {
  const found = family.channels.find(({ name }) => name === channel);
  if (found) return found;
  throw new FamilyError('CHANNEL_NOT_FOUND', `Family ${family.name} has no channel ${channel}.`, ['channel']);
}

/**
 * Deletes a channel, so that it no longer protects its version from retention. The channel history is kept.
 *
 * @throws {FamilyError} `FAMILY_NOT_FOUND`, `CHANNEL_NOT_FOUND` or `CHANNEL_READ_ONLY`
 */
export async function removeChannel(
  context: FamilyContext,
  removal: ChannelRequest,
): Promise<{ readonly name: string }> {
  const { channel, dryRun = false } = removal;
  const at = new Date(context.clock.now());
  const databaseId = await readDatabaseId(context.store);
  await context.store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, removal.family);
    const { id } = findChannel(family, channel);
    if (channel === latestChannel) {
      const message = `Channel ${latestChannel} is managed automatically and cannot be removed.`;
      throw new FamilyError('CHANNEL_READ_ONLY', message, ['channel']);
    }
    if (dryRun) return;
    await database.familyChannel.delete({ where: { id } });
    await recordMove(database, family, removal, { at, databaseId });
  });
  if (!dryRun) await reconcileFamilies(context);
  return { name: channel };
}

/**
 * Moves a channel back to its previous usable version, skipping versions that were rebuilt since.
 *
 * @throws {FamilyError} `FAMILY_NOT_FOUND`, `CHANNEL_NOT_FOUND` or `NOTHING_TO_ROLL_BACK`
 */
export async function rollbackChannel(
  { store, clock }: FamilyContext,
  rollback: ChannelRequest,
): Promise<ChannelMoveResult> {
  await rejectPlainTemplate(store.prisma, rollback.family);
  if (rollback.channel === latestChannel) return rollbackLatest({ store, clock }, rollback);
  const databaseId = await readDatabaseId(store);
  const now = clock.now();
  return store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, rollback.family);
    const { name: channel } = findChannel(family, rollback.channel);
    const moves = await database.channelMove.findMany({
      where: { familyId: family.id, channel },
      orderBy: { id: 'asc' },
    });
    const unchanged = family.versions.filter((version) => !hasUnpromotedBuild(version, moves));
    const facts = await readVersionFacts(database, unchanged);
    const versions = new Map(facts.map((version) => [version.name, version]));
    const previous = findPreviousVersion(moves, (name) => {
      const version = versions.get(name);
      return version !== undefined && !['REVOKED', 'GONE'].includes(computeVersionState(version, now));
    });
    const target = previous === undefined ? undefined : versions.get(previous);
    if (!target) {
      const message = `Cannot roll back ${family.name}@${channel}: it has no usable previous version. Revoked, deleted and rebuilt versions are skipped. Promote a version instead.`;
      throw await refuseRollback(database, family, message);
    }
    return moveChannel(database, family, { ...rollback, isRollback: true }, { to: target, now, databaseId });
  });
}

/** Points to `template recover` if a rollback names a template instead of a family. */
async function rejectPlainTemplate(database: Database, name: string): Promise<void> {
  if ((await readFamilies(database, [name])).length > 0) return;
  if ((await database.template.count({ where: { name, versionId: null } })) === 0) return;
  const message = `${name} is a template, not a family. To undo its rebuild, recover it.`;
  throw new FamilyError('FAMILY_NOT_FOUND', message, ['family']).suggest(
    `template-hub template recover ${quoteShell(name)}`,
  );
}

/** Builds the error of a rollback without a target, and points to a deleted version that still has replicas. */
async function refuseRollback(
  database: Database,
  family: StoredFamily,
  message: string,
): Promise<FamilyError> {
  const orphan = await database.template.findFirst({
    where: {
      state: 'ORPHANED',
      ...whereReplica,
      version: { familyId: family.id, revokedFrom: null, channels: { none: {} } },
    },
    orderBy: { versionId: 'desc' },
  });
  if (!orphan) return new FamilyError('NOTHING_TO_ROLL_BACK', message, ['channel']);
  const name = readLostName(orphan);
  const advice = `The deleted ${name} still has copies, so you can recover it and then roll back.`;
  return new FamilyError('NOTHING_TO_ROLL_BACK', `${message} ${advice}`, ['channel']).suggest(
    `template-hub template recover ${quoteShell(name)} --cluster ${orphan.clusterId}`,
  );
}

/** `latest` follows the newest usable version, so only the revocation of its version moves it back. */
async function rollbackLatest(context: FamilyContext, rollback: ChannelRequest): Promise<ChannelMoveResult> {
  const { prisma } = context.store;
  const family = await requireFamily(prisma, rollback.family);
  const current = findChannelVersion(family, latestChannel)?.name;
  const versions = await readVersionFacts(prisma, family.versions);
  const to = findLatestAfterRevocation({ family: family.spec, versions, current, now: context.clock.now() });
  if (current === undefined || to === undefined) {
    const reason = current
      ? `no earlier version is ready. If ${current} must not be cloned even so, revoke it`
      : 'it has no version';
    const message = `Cannot roll back ${family.name}@${latestChannel}: ${reason}.`;
    throw await refuseRollback(prisma, family, message);
  }
  const reason = rollback.reason?.trim() || `Rolled back to ${to}`;
  await revokeVersion(context, { ...rollback, version: current, reason });
  return { family: family.name, channel: latestChannel, from: current, to };
}

/** Adds a `hasOriginal` flag to each version, ignoring original templates that are being removed. */
async function readVersionFacts(
  database: Pick<Database, 'template' | 'replicationStep'>,
  versions: StoredFamily['versions'],
): Promise<(VersionFacts & { readonly id: number })[]> {
  const originals = await database.template.findMany({
    where: { versionId: { in: versions.map(({ id }) => id) }, isReplica: false, state: { not: 'MISSING' } },
    select: { versionId: true, clusterId: true, vmid: true },
  });
  const removals = await database.replicationStep.findMany({
    where: { kind: 'REMOVE', phase: 'REMOVING' },
    select: { clusterId: true, vmid: true },
  });
  const removing = new Set(removals.map(({ clusterId, vmid }) => `${clusterId}/${vmid}`));
  const remaining = originals.filter(({ clusterId, vmid }) => !removing.has(`${clusterId}/${vmid}`));
  const presentVersionIds = new Set(remaining.map(({ versionId }) => versionId));
  return versions.map((version) => ({ ...version, hasOriginal: presentVersionIds.has(version.id) }));
}

type MoveRequest = ChannelRequest & { readonly isRollback?: boolean };

/** Records that a channel was moved or, without `toVersion`, removed. `family` is the state before that change. */
async function recordMove(
  database: Database,
  family: StoredFamily,
  { channel, actor, isAdmin, reason, isRollback }: MoveRequest,
  { toVersion, at, databaseId }: { toVersion?: string; at: Date; databaseId: string },
): Promise<void> {
  const from = findChannelVersion(family, channel);
  // An operator who takes a channel from a version may retire that version.
  if (from && from.name !== toVersion && !isAdmin)
    await database.familyVersion.updateMany({
      where: { id: from.id, keptByRules: fingerprintRules(family.spec) },
      data: { keptByRules: formatUnpinnedMark(family.spec) },
    });
  const fromVersion = from?.name;
  // No rollback returns to the version that a rollback left, so retention need not keep it for one.
  const fromBuilds = isRollback ? null : from?.builds;
  await database.channelMove.create({
    data: { familyId: family.id, channel, at, actor, fromVersion, fromBuilds, toVersion, reason, databaseId },
  });
  const change = toVersion === undefined ? 'removed' : `moved to ${toVersion}`;
  const message = `${family.name}@${channel} was ${change} by ${actor}${reason ? `: ${reason}` : ''}`;
  await database.hubEvent.create({
    data: { at, kind: 'CHANNEL_MOVED', family: family.name, version: toVersion, channel, message },
  });
}

async function moveChannel(
  database: Database,
  family: StoredFamily,
  request: MoveRequest,
  { to, now, databaseId }: { to: { id: number; name: string }; now: number; databaseId: string },
): Promise<ChannelMoveResult> {
  const { channel, dryRun } = request;
  const from = findChannelVersion(family, channel);
  const moved = { family: family.name, channel, from: from?.name ?? null, to: to.name };
  const last = await database.channelMove.findFirst({
    where: { familyId: family.id, channel },
    orderBy: { id: 'desc' },
  });
  // In a restored database, repeating the last promotion confirms it.
  if (dryRun || (from?.id === to.id && last?.databaseId === databaseId)) return moved;
  const at = new Date(now);
  const key = { familyId: family.id, name: channel };
  const target = { versionId: to.id, movedAt: at };
  await database.familyChannel.upsert({
    where: { familyId_name: key },
    create: { ...key, ...target },
    update: target,
  });
  await recordMove(database, family, request, { toVersion: to.name, at, databaseId });
  return moved;
}

export interface RevocationRequest extends Revocation {
  readonly family: string;
  readonly version: string;
  /** Whether to preview the revocation without applying it. */
  readonly dryRun?: boolean;
}

export interface RevocationResult {
  readonly family: string;
  readonly version: string;
  readonly from: Date;
  /** Channels that still point to the revoked version. Lookups fail until a user moves these channels. */
  readonly channels: readonly string[];
  /** IDs of the classes created from the version. */
  readonly classIds: readonly number[];
}

/**
 * Revokes a version. `latest` moves to another version automatically. See `applyRevocation` for a repeated request.
 *
 * @throws {FamilyError} `INVALID_INPUT`, `FAMILY_NOT_FOUND` or `VERSION_NOT_FOUND`
 */
export async function revokeVersion(
  context: FamilyContext,
  revocation: RevocationRequest,
): Promise<RevocationResult> {
  const { store, clock } = context;
  const { reason, actor, dryRun = false } = revocation;
  if (reason.trim() === '')
    throw new FamilyError(
      'INVALID_INPUT',
      'A reason is required to revoke a version. The reason is shown to clients that request the revoked version.',
      ['reason'],
    );
  const at = new Date(clock.now());
  const revoked = await store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, revocation.family);
    const version = requireVersion(family, revocation.version);
    const originals = await database.template.findMany({ where: { versionId: version.id } });
    const classes = await database.class.findMany({
      where: {
        state: { not: 'DELETED' },
        OR: originals.map(({ clusterId, vmid }) => ({ clusterId, sourceVmid: vmid })),
      },
      select: { id: true },
      orderBy: { id: 'asc' },
    });
    const channels = family.channels.filter(({ versionId }) => versionId === version.id);
    const data = applyRevocation(version, revocation, at);
    const from = data?.revokedFrom ?? version.revokedFrom ?? at;
    if (data && !dryRun) {
      await writeRevocation(database, version, { ...data, now: at.getTime() });
      const when = from > at ? ` with effect from ${from.toISOString()}` : '';
      const message = `Version ${version.name} of ${family.name} was revoked by ${actor}${when}: ${reason}`;
      const subject = { family: family.name, version: version.name };
      await database.hubEvent.create({ data: { at, kind: 'VERSION_REVOKED', ...subject, message } });
    }
    return {
      family: family.name,
      version: version.name,
      from,
      channels: channels.map(({ name }) => name).filter((name) => name !== 'latest'),
      classIds: classes.map(({ id }) => id),
    };
  });
  if (!dryRun) await reconcileFamilies(context);
  return revoked;
}

export type UnrevokeRequest = Pick<RevocationRequest, 'family' | 'version' | 'dryRun'>;

/**
 * Undoes or cancels the revocation of a version. Has no effect if the version is not revoked.
 *
 * @throws {FamilyError} `FAMILY_NOT_FOUND` or `VERSION_NOT_FOUND`
 */
export async function unrevokeVersion(
  context: FamilyContext,
  { family, version, dryRun = false }: UnrevokeRequest,
): Promise<{ readonly name: string }> {
  await context.store.transaction(async (database) => {
    await lockFamilies(database);
    const stored = requireVersion(await requireFamily(database, family), version);
    if (dryRun || stored.revokedFrom === null) return;
    await writeRevocation(database, stored, {
      revokedFrom: null,
      revokedReason: null,
      revokedBy: null,
      revokedByAdmin: false,
      retiredAt: null,
      now: context.clock.now(),
    });
    await database.versionClone.deleteMany({ where: { versionId: stored.id } });
  });
  if (!dryRun) await reconcileFamilies(context);
  return { name: version };
}
