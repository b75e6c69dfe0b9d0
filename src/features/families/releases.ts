import { findPreviousVersion } from '../../domain/channel-history.ts';
import { assertUnchanged, type Confirmed, type Digested } from '../../domain/confirmation.ts';
import { whereReplica } from '../../domain/template-role.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import { digest } from '../../lib/digest.ts';
import { quoteShell } from '../../lib/shell.ts';
import { readDatabaseId } from '../../store/database-id.ts';
import type { Database } from '../../store/database.ts';
import { describeGaps, listVersionBlockers, readEvaluation, type Evaluation } from '../placements/index.ts';
import { FamilyError } from './errors.ts';
import { hasUnpromotedBuild } from './plan/builds.ts';
import { findChannelNameIssue } from './plan/channel-names.ts';
import { findChannelVersion, latestChannel, validateChannelMove } from './plan/channels.ts';
import { assertSameFamily } from './plan/digest.ts';
import { warnOfMissingCopies } from './plan/missing-copies.ts';
import { fingerprintRules, formatUnpinnedMark } from './plan/retention.ts';
import { computeVersionState } from './plan/versions.ts';
import { reconcileFamilies } from './reconciler.ts';
import {
  readFamilies,
  readVersionFacts,
  requireFamily,
  requireVersion,
  lockFamilies,
  type FamilyContext,
  type StoredFamily,
} from './repository.ts';
import { revokeVersion } from './revocations.ts';

/** A request to change a channel. */
export interface ChannelRequest extends Confirmed {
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

/** Only a rollback has a digest. A promotion is confirmed with that of its family. */
export interface ChannelMoveResult extends Partial<Digested> {
  readonly family: string;
  readonly channel: string;
  readonly from: string | null;
  readonly to: string;
  /** Says which nodes lack the new version. */
  readonly warnings: readonly string[];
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
  const repeatedId = await findRepeatedPromotion({ store, clock }, promotion);
  if (repeatedId !== undefined) await reconcileFamilies({ store, clock }, repeatedId);
  const evaluation = await readEvaluation({ store, clock });
  const databaseId = await readDatabaseId(store);
  const now = clock.now();
  return store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, promotion.family);
    const { channel, force = false } = promotion;
    // Accepting a rebuild has changed the family after its check.
    if (repeatedId === undefined) assertSameFamily(promotion, family.name, family);
    const issue = findChannelNameIssue(family, channel);
    if (issue) throw new FamilyError('INVALID_INPUT', issue, ['channel']);
    const [version] = await readVersionFacts(database, [requireVersion(family, promotion.version)]);
    if (!version) throw new TypeError('readVersionFacts returned no result for an existing version');
    const rejection = validateChannelMove({ channel, version, force, now });
    if (rejection) {
      const { code, message } = rejection;
      const blockers = code === 'VERSION_NOT_READY' ? listVersionBlockers(evaluation, version.id) : [];
      const field = code === 'CHANNEL_READ_ONLY' ? 'channel' : 'version';
      throw new FamilyError(code, [message, ...describeGaps(blockers)].join(' '), [field]);
    }
    return moveChannel(database, family, promotion, { to: version, now, databaseId, evaluation });
  });
}

/** Returns the ID of a promoted version whose promotion is repeated with `force`. It may then accept a rebuilt original. */
async function findRepeatedPromotion(
  { store }: FamilyContext,
  promotion: PromotionRequest,
): Promise<number | undefined> {
  const { channel, force, dryRun } = promotion;
  if (!force || dryRun || channel === latestChannel) return undefined;
  const family = await requireFamily(store.prisma, promotion.family);
  assertSameFamily(promotion, family.name, family);
  const { id, revokedFrom } = requireVersion(family, promotion.version);
  const isRepeated = family.channels.some(({ name, versionId }) => name === channel && versionId === id);
  return isRepeated && revokedFrom === null ? id : undefined;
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
    assertSameFamily(removal, family.name, family);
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
  const evaluation = await readEvaluation({ store, clock });
  const databaseId = await readDatabaseId(store);
  const now = clock.now();
  return store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, rollback.family);
    const { name: channel, versionId } = findChannel(family, rollback.channel);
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
    const effects = digest([versionId, target.id]);
    assertUnchanged(rollback, effects, `The rollback of ${family.name}@${channel}`);
    const move = { to: target, now, databaseId, evaluation };
    return {
      ...(await moveChannel(database, family, { ...rollback, isRollback: true }, move)),
      digest: effects,
    };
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
  const request = { ...rollback, version: current ?? '', reason: 'Rolled back' };
  const preview =
    current === undefined ? undefined : await revokeVersion(context, { ...request, dryRun: true });
  const to = preview?.latestVersion;
  if (!preview || !to) {
    const reason = current
      ? `no earlier version is ready. If ${current} must not be cloned even so, revoke it`
      : 'it has no version';
    const message = `Cannot roll back ${family.name}@${latestChannel}: ${reason}.`;
    throw await refuseRollback(prisma, family, message);
  }
  const { version, warnings } = preview;
  const reason = rollback.reason?.trim() || `Rolled back to ${to}`;
  if (!rollback.dryRun) await revokeVersion(context, { ...request, reason, expectedDigest: preview.digest });
  return { family: family.name, channel: latestChannel, from: version, to, digest: preview.digest, warnings };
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

interface Move {
  readonly to: { readonly id: number; readonly name: string };
  readonly now: number;
  readonly databaseId: string;
  readonly evaluation: Evaluation;
}

async function moveChannel(
  database: Database,
  family: StoredFamily,
  request: MoveRequest,
  { to, now, databaseId, evaluation }: Move,
): Promise<ChannelMoveResult> {
  const { channel, dryRun } = request;
  const from = findChannelVersion(family, channel);
  const fromIds = (from ? [from] : family.versions).map(({ id }) => id);
  const warnings = warnOfMissingCopies(evaluation, { fromIds, to });
  const moved = { family: family.name, channel, from: from?.name ?? null, to: to.name, warnings };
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
