import type { Database } from '../../../store/database.ts';
import type { Store } from '../../../store/store.ts';
import type { Clock } from '../../../lib/clock.ts';
import { FamilyError } from '../family-error.ts';
import { lockFamilies } from '../record/lock-families.ts';
import type { KnownFamily } from '../record/read-families.ts';
import { refuseMove } from '../rules/check-move.ts';
import { familyName } from '../rules/family-spec.ts';
import { findFormer } from '../rules/find-former.ts';
import { judgeVersion, type VersionFacts } from '../rules/version-state.ts';
import { findFamily, findVersion } from './find-family.ts';

/** What the work on families is done with. */
export interface FamilyTools {
  readonly store: Store;
  readonly clock: Clock;
}

/** A channel that is to go back to what it pointed to before. */
export interface Rollback {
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
export interface Promotion extends Rollback {
  readonly version: string;
  /** Also to a version that is not READY. */
  readonly force?: boolean;
}

/** Where a channel points now, or in a dry run would. */
export interface ChannelMoved {
  readonly family: string;
  readonly channel: string;
  readonly from: string | null;
  readonly to: string;
}

/** @throws {FamilyError} */
export function promoteVersion({ store, clock }: FamilyTools, promotion: Promotion): Promise<ChannelMoved> {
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
    const [version] = await readFacts(database, [findVersion(family, promotion.version)]);
    if (!version) throw new TypeError('a version that was found has facts');
    const refusal = refuseMove({ channel, version, force, now });
    if (refusal)
      throw new FamilyError(
        refusal.code,
        refusal.message,
        refusal.code === 'CHANNEL_MOVES_ITSELF' ? ['channel'] : ['version'],
      );
    return move(database, { family, request: promotion, to: version.id, now });
  });
}

/** @throws {FamilyError} */
export function rollbackChannel({ store, clock }: FamilyTools, rollback: Rollback): Promise<ChannelMoved> {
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
    const facts = await readFacts(database, family.versions);
    const versions = new Map(facts.map((version) => [version.name, version]));
    const former = findFormer(moves, (name) => {
      const version = versions.get(name);
      return version !== undefined && !['REVOKED', 'GONE'].includes(judgeVersion(version, now));
    });
    const target = former === undefined ? undefined : versions.get(former);
    if (!target) {
      const message = `${family.name}@${channel} pointed to no other version that may be used.`;
      throw new FamilyError('NOTHING_TO_ROLL_BACK', message, ['channel']);
    }
    const refusal = refuseMove({ channel, version: target, force: true, now });
    if (refusal) throw new FamilyError(refusal.code, refusal.message, ['channel']);
    return move(database, { family, request: rollback, to: target.id, now });
  });
}

/** Adds whether any original of each version is there. One that is being removed is not. */
async function readFacts(
  database: Pick<Database, 'template' | 'replicationStep'>,
  versions: KnownFamily['versions'],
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
  return versions.map((version) => ({ ...version, isThere: there.has(version.id) }));
}

interface Move {
  readonly family: KnownFamily;
  readonly request: Rollback;
  readonly to: number;
  readonly now: number;
}

async function move(database: Database, { family, request, to, now }: Move): Promise<ChannelMoved> {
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
