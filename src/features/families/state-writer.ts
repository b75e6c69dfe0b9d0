import type { Prisma } from '../../../prisma/types.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import { findChannelVersion, latestChannel } from './plan/channels.ts';
import type { DesiredFamily, DesiredVersion } from './plan/desired-state.ts';
import type { RemovalNotice } from './plan/retention.ts';
import { computeVersionState } from './plan/versions.ts';

const versionBatchSize = 1000;

/** Returns the ID of a version, or undefined if it does not exist. */
export type FindVersion = (family: string, version: string) => number | undefined;

type FamilyEvent = Omit<Prisma.HubEventCreateManyInput, 'at'>;

/** Returns whether the desired state of a family differs from its stored state. */
export function isChanged({ family, versions, latest, warnings }: DesiredFamily): boolean {
  return (
    versions.length !== family.versions.length ||
    versions.some((version) => version.id === undefined || isVersionChanged(family, version)) ||
    versions.some(({ isRevocationPending }) => isRevocationPending) ||
    listChangedBuilds({ family, versions }).length > 0 ||
    JSON.stringify(warnings) !== family.warnings ||
    isLatestMoved({ family, latest })
  );
}

/** Saves the changes to families in batched statements. */
export async function writeFamilies(
  database: Database,
  desired: readonly DesiredFamily[],
  now: Date,
): Promise<FindVersion> {
  const created = await createVersions(database, desired);
  const ids = new Map(created.map(({ id, familyId, name }) => [`${familyId} ${name}`, id]));
  const familyIds = new Map(desired.map(({ family }) => [family.name, family]));
  const findVersion: FindVersion = (name, version) => {
    const family = familyIds.get(name);
    const stored = family?.versions.find((candidate) => candidate.name === version)?.id;
    return stored ?? ids.get(`${family?.id} ${version}`);
  };
  await updateVersions(database, desired);
  for (const { id, builds } of desired.flatMap(listChangedBuilds))
    await database.familyVersion.update({ where: { id }, data: { builds } });
  await moveLatest(database, desired, { now, findVersion });
  await deleteVersions(database, desired);
  for (const { family, warnings } of desired) {
    const text = JSON.stringify(warnings);
    if (text !== family.warnings)
      await database.family.update({ where: { id: family.id }, data: { warnings: text } });
  }
  const events = desired.flatMap((family) => listEvents(family, now)).map((event) => ({ ...event, at: now }));
  if (events.length > 0) await database.hubEvent.createMany({ data: events });
  return findVersion;
}

async function createVersions(database: Database, desired: readonly DesiredFamily[]) {
  const data = desired.flatMap(({ family, versions }) =>
    versions
      .filter(({ id }) => id === undefined)
      .map(({ name, builds, firstSeenAt, readySince, retiredAt }) => ({
        familyId: family.id,
        name,
        builds,
        firstSeenAt,
        readySince,
        retiredAt,
      })),
  );
  const created: { id: number; familyId: number; name: string }[] = [];
  for (const batch of chunk(data, versionBatchSize))
    created.push(
      ...(await database.familyVersion.createManyAndReturn({
        data: batch,
        select: { id: true, familyId: true, name: true },
      })),
    );
  return created;
}

type VersionTimes = Pick<DesiredVersion, 'readySince' | 'retiredAt'>;

function pickTimes({ readySince, retiredAt }: VersionTimes): VersionTimes {
  return { readySince, retiredAt };
}

function isVersionChanged({ versions }: DesiredFamily['family'], version: DesiredVersion): boolean {
  const before = versions.find(({ id }) => id === version.id);
  return before !== undefined && JSON.stringify(pickTimes(before)) !== JSON.stringify(pickTimes(version));
}

function listChangedBuilds({
  family,
  versions,
}: Pick<DesiredFamily, 'family' | 'versions'>): DesiredVersion[] {
  const stored = new Map(family.versions.map(({ id, builds }) => [id, builds]));
  return versions.filter(({ id, builds }) => id !== undefined && stored.get(id) !== builds);
}

/** Updates changed versions, batching those with identical timestamps. */
async function updateVersions(database: Database, desired: readonly DesiredFamily[]): Promise<void> {
  const changed = desired.flatMap(({ family, versions }) =>
    versions.filter((version) => isVersionChanged(family, version)),
  );
  for (const versions of Map.groupBy(changed, (candidate) => JSON.stringify(pickTimes(candidate))).values()) {
    const [first] = versions;
    const ids = versions.flatMap(({ id }) => id ?? []);
    if (first === undefined) continue;
    for (const batch of chunk(ids, versionBatchSize))
      await database.familyVersion.updateMany({ where: { id: { in: batch } }, data: pickTimes(first) });
  }
}

async function deleteVersions(database: Database, desired: readonly DesiredFamily[]): Promise<void> {
  const obsolete = desired.flatMap(({ family, versions }) => {
    const retained = new Set(versions.map(({ id }) => id));
    return family.versions.filter(({ id }) => !retained.has(id)).map(({ id }) => id);
  });
  for (const batch of chunk(obsolete, versionBatchSize))
    await database.familyVersion.deleteMany({ where: { id: { in: batch } } });
}

function findStoredLatest(family: DesiredFamily['family']) {
  const channel = family.channels.find(({ name }) => name === latestChannel);
  return { channel, version: findChannelVersion(family, latestChannel)?.name };
}

function isLatestMoved({ family, latest }: Pick<DesiredFamily, 'family' | 'latest'>): boolean {
  const { channel, version } = findStoredLatest(family);
  return channel === undefined || version !== latest;
}

async function moveLatest(
  database: Database,
  desired: readonly DesiredFamily[],
  { now, findVersion }: { now: Date; findVersion: FindVersion },
): Promise<void> {
  const moved = desired.filter(isLatestMoved).map(({ family, latest }) => {
    const versionId = latest === undefined ? null : (findVersion(family.name, latest) ?? null);
    return { family, latest, versionId, ...findStoredLatest(family) };
  });
  const missing = moved.filter(({ channel }) => channel === undefined);
  await database.familyChannel.createMany({
    data: missing.map(({ family, versionId }) => ({
      familyId: family.id,
      name: latestChannel,
      versionId,
      movedAt: now,
    })),
  });
  for (const { channel, versionId } of moved)
    if (channel)
      await database.familyChannel.update({ where: { id: channel.id }, data: { versionId, movedAt: now } });
  await database.channelMove.createMany({
    data: moved
      .filter(({ latest, version }) => latest !== version)
      .map(({ family, latest, version }) => ({
        familyId: family.id,
        channel: latestChannel,
        at: now,
        fromVersion: version,
        toVersion: latest,
      })),
  });
}

/**
 * Lists the events to emit for a family's changes. The first reconciliation emits no events, because every
 * version would be reported as new.
 */
function listEvents({ family, versions, latest }: DesiredFamily, now: Date): FamilyEvent[] {
  const { name, channels } = family;
  if (!channels.some((channel) => channel.name === latestChannel)) return [];
  const stored = new Map(family.versions.map((version) => [version.name, version]));
  const events = versions.flatMap((version): FamilyEvent[] => {
    const before = stored.get(version.name);
    const subject = { family: name, version: version.name };
    const appeared = `Version ${version.name} of ${name} was discovered`;
    const ready = `Version ${version.name} of ${name} is ready`;
    return [
      ...(before ? [] : [{ ...subject, kind: 'VERSION_DISCOVERED' as const, message: appeared }]),
      // A retired or revoked version needs no replicas, so it gets a `readySince` too.
      ...(computeVersionState(version, now.getTime()) === 'READY' && !before?.readySince
        ? [{ ...subject, kind: 'VERSION_READY' as const, message: ready }]
        : []),
    ];
  });
  if (!isLatestMoved({ family, latest })) return events;
  const message = `${name}@${latestChannel} now points to ${latest ?? 'no version'}`;
  return [
    ...events,
    { kind: 'CHANNEL_MOVED', family: name, version: latest, channel: latestChannel, message },
  ];
}

/** The template ID of an original and the ID of its version, if any. */
export interface Membership {
  readonly id: number;
  readonly versionId: number | null;
}

const memberBatchSize = 5000;

/**
 * Assigns originals to versions in batches. Inlining the IDs is safe because they are integers from the
 * database.
 */
export async function writeMembers(database: Database, members: readonly Membership[]): Promise<void> {
  for (const batch of chunk(members, memberBatchSize)) {
    const pairs = batch.map(({ id, versionId }) => `(${id},${versionId ?? 0})`).join(',');
    await database.$executeRawUnsafe(
      `WITH known (id, version) AS (VALUES ${pairs})
      UPDATE templates SET version_id = nullif(known.version, 0) FROM known WHERE templates.id = known.id`,
    );
  }
}

export interface RemovalNoticeChanges {
  /** Scheduled removals of original templates that are new or have changed. */
  readonly added: readonly (RemovalNotice & { readonly templateId: number })[];
  /** Template IDs of the originals that are no longer pending removal. */
  readonly removed: readonly number[];
}

/** Reads the scheduled removals of original templates, keyed by template ID. */
export async function readRemovalNotices(
  database: Pick<Database, 'pendingOriginalRemoval'>,
): Promise<ReadonlyMap<number, RemovalNotice>> {
  const rows = await database.pendingOriginalRemoval.findMany();
  return new Map(rows.map(({ templateId, ...notice }) => [templateId, notice]));
}

export function diffRemovalNotices(
  before: ReadonlyMap<number, RemovalNotice>,
  after: ReadonlyMap<number, RemovalNotice>,
): RemovalNoticeChanges {
  return {
    added: [...after].flatMap(([templateId, notice]) =>
      before.get(templateId) === notice ? [] : [{ templateId, ...notice }],
    ),
    removed: [...before.keys()].filter((id) => !after.has(id)),
  };
}

/**
 * Saves changes to removal notices. Withdrawn notices are deleted, so a later notice starts a new grace
 * period.
 */
export async function writeRemovalNotices(
  database: Pick<Database, 'pendingOriginalRemoval' | 'template'>,
  { added, removed }: RemovalNoticeChanges,
): Promise<void> {
  const changed = [...removed, ...added.map(({ templateId }) => templateId)];
  if (changed.length === 0) return;
  await database.pendingOriginalRemoval.deleteMany({ where: { templateId: { in: changed } } });
  if (added.length === 0) return;
  // A removal step may have deleted a template since the changes were computed.
  const templates = await database.template.findMany({
    where: { id: { in: changed } },
    select: { id: true },
  });
  const existing = new Set(templates.map(({ id }) => id));
  await database.pendingOriginalRemoval.createMany({
    data: added.filter(({ templateId }) => existing.has(templateId)),
  });
}
