import type { Clock } from '../../lib/clock.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { FamilyError } from './errors.ts';
import { findPreviousVersion, validateChannelMove } from './plan/channels.ts';
import { computeVersionState, type VersionFacts } from './plan/versions.ts';
import { reconcileFamilies } from './reconciler.ts';
import { findFamily, findVersion, lockFamilies, type StoredFamily } from './repository.ts';
import { familyName } from './spec.ts';

/** What the work on families is done with. */
export interface FamilyContext {
  readonly store: Store;
  readonly clock: Clock;
}

/** A channel that is to go back to what it pointed to before. */
export interface RollbackRequest {
  readonly family: string;
  readonly channel: string;
  /** For the history. */
  readonly reason?: string;
  /** Who asks. */
  readonly who: string;
  /** Only say what would be done. */
  readonly dryRun?: boolean;
}

/** A channel that is to point to a version; one that is not there yet is made. */
export interface PromotionRequest extends RollbackRequest {
  readonly version: string;
  /** Also to a version that is not READY. */
  readonly force?: boolean;
}

/** Where a channel points now, or in a dry run would. */
export interface ChannelMoveResult {
  readonly family: string;
  readonly channel: string;
  readonly from: string | null;
  readonly to: string;
}

/** @throws {FamilyError} */
export function promoteVersion(
  { store, clock }: FamilyContext,
  promotion: PromotionRequest,
): Promise<ChannelMoveResult> {
  const now = clock.now();
  return store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await findFamily(database, promotion.family);
    const { channel, force = false } = promotion;
    if (!familyName.safeParse(channel).success)
      throw new FamilyError(
        'INVALID_INPUT',
        `A channel ${familyName.safeParse(channel).error?.issues[0]?.message}`,
        ['channel'],
      );
    const [version] = await readVersionFacts(database, [findVersion(family, promotion.version)]);
    if (!version) throw new TypeError('a version that was found has facts');
    const refusal = validateChannelMove({ channel, version, force, now });
    if (refusal)
      throw new FamilyError(
        refusal.code,
        refusal.message,
        refusal.code === 'CHANNEL_MOVES_ITSELF' ? ['channel'] : ['version'],
      );
    return moveChannel(database, { family, request: promotion, to: version.id, now });
  });
}

/** @throws {FamilyError} */
export function rollbackChannel(
  { store, clock }: FamilyContext,
  rollback: RollbackRequest,
): Promise<ChannelMoveResult> {
  const now = clock.now();
  return store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await findFamily(database, rollback.family);
    const { channel } = rollback;
    if (!family.channels.some(({ name }) => name === channel))
      throw new FamilyError('CHANNEL_NOT_FOUND', `${family.name} has no channel ${channel}.`, ['channel']);
    const moves = await database.channelMove.findMany({
      where: { familyId: family.id, channel },
      orderBy: { id: 'asc' },
    });
    const facts = await readVersionFacts(database, family.versions);
    const versions = new Map(facts.map((version) => [version.name, version]));
    const former = findPreviousVersion(moves, (name) => {
      const version = versions.get(name);
      return version !== undefined && !['REVOKED', 'GONE'].includes(computeVersionState(version, now));
    });
    const target = former === undefined ? undefined : versions.get(former);
    if (!target) {
      const message = `${family.name}@${channel} pointed to no other version that may be used.`;
      throw new FamilyError('NOTHING_TO_ROLL_BACK', message, ['channel']);
    }
    const refusal = validateChannelMove({ channel, version: target, force: true, now });
    if (refusal) throw new FamilyError(refusal.code, refusal.message, ['channel']);
    return moveChannel(database, { family, request: rollback, to: target.id, now });
  });
}

/** Adds whether any original of each version is there. One that is being removed is not. */
async function readVersionFacts(
  database: Pick<Database, 'template' | 'replicationStep'>,
  versions: StoredFamily['versions'],
): Promise<(VersionFacts & { readonly id: number })[]> {
  const originals = await database.template.findMany({
    where: { versionId: { in: versions.map(({ id }) => id) }, state: { not: 'MISSING' } },
    select: { versionId: true, clusterId: true, vmid: true },
  });
  const removals = await database.replicationStep.findMany({
    where: { kind: 'REMOVE', phase: 'REMOVING' },
    select: { clusterId: true, vmid: true },
  });
  const leaving = new Set(removals.map(({ clusterId, vmid }) => `${clusterId}/${vmid}`));
  const staying = originals.filter(({ clusterId, vmid }) => !leaving.has(`${clusterId}/${vmid}`));
  const there = new Set(staying.map(({ versionId }) => versionId));
  return versions.map((version) => ({ ...version, hasOriginal: there.has(version.id) }));
}

interface Move {
  readonly family: StoredFamily;
  readonly request: RollbackRequest;
  readonly to: number;
  readonly now: number;
}

async function moveChannel(
  database: Database,
  { family, request, to, now }: Move,
): Promise<ChannelMoveResult> {
  const { channel, who, reason, dryRun = false } = request;
  const before = family.channels.find(({ name }) => name === channel);
  const nameOf = (id: number | null | undefined) => family.versions.find((one) => one.id === id)?.name;
  const moved = {
    family: family.name,
    channel,
    from: nameOf(before?.versionId) ?? null,
    to: nameOf(to) ?? '',
  };
  if (dryRun || before?.versionId === to) return moved;
  const at = new Date(now);
  const key = { familyId: family.id, name: channel };
  const target = { versionId: to, movedAt: at };
  await database.familyChannel.upsert({
    where: { familyId_name: key },
    create: { ...key, ...target },
    update: target,
  });
  const { from: fromVersion, to: toVersion } = moved;
  await database.channelMove.create({
    data: { familyId: family.id, channel, at, who, fromVersion, toVersion, reason },
  });
  const message = `${family.name}@${channel} is ${toVersion} now, by ${who}${reason ? `: ${reason}` : ''}`;
  await database.hubEvent.create({
    data: { at, kind: 'CHANNEL_MOVED', family: family.name, version: toVersion, channel, message },
  });
  return moved;
}

/** A version that may not be used any more. */
export interface RevocationRequest {
  readonly family: string;
  readonly version: string;
  /** Told to whoever asks for it. */
  readonly reason: string;
  /** From when on; at once unless told. */
  readonly from?: Date;
  /** Who asks. */
  readonly who: string;
  /** Only say what would be done. */
  readonly dryRun?: boolean;
}

/** What a revocation means. */
export interface RevocationResult {
  readonly family: string;
  readonly version: string;
  readonly from: Date;
  /** Channels that point to it and have to be moved by hand: who asks for them is refused. */
  readonly channels: readonly string[];
  /** Classes that were made from it, by number. */
  readonly classIds: readonly number[];
}

/** Revokes a version; `latest` goes to another one by itself. @throws {FamilyError} */
export async function revokeVersion(
  tools: FamilyContext,
  revocation: RevocationRequest,
): Promise<RevocationResult> {
  const { store, clock } = tools;
  const { reason, who, dryRun = false } = revocation;
  if (reason.trim() === '')
    throw new FamilyError('INVALID_INPUT', 'Say why it is revoked: whoever asks for it is told.', ['reason']);
  const at = new Date(clock.now());
  const from = revocation.from ?? at;
  const revoked = await store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await findFamily(database, revocation.family);
    const version = findVersion(family, revocation.version);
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
    if (!dryRun) {
      const data = { revokedFrom: from, revokedReason: reason, revokedBy: who };
      await database.familyVersion.update({ where: { id: version.id }, data });
      const message = `Version ${version.name} of ${family.name} was revoked by ${who}: ${reason}`;
      const about = { family: family.name, version: version.name };
      await database.hubEvent.create({ data: { at, kind: 'VERSION_REVOKED', ...about, message } });
    }
    return {
      family: family.name,
      version: version.name,
      from,
      channels: channels.map(({ name }) => name).filter((name) => name !== 'latest'),
      classIds: classes.map(({ id }) => id),
    };
  });
  if (!dryRun) await reconcileFamilies(tools);
  return revoked;
}
