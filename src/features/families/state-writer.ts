import type { HubEventKind } from '../../../prisma/generated/sqlite/enums.ts';
import type { Database } from '../../store/database.ts';
import { latestChannel } from './plan/channels.ts';
import type { DesiredFamily, DesiredVersion } from './plan/desired-state.ts';
import type { RemovalNotice } from './plan/retention.ts';

/** Rows that are written by one statement. */
const versionBatchSize = 1000;

/** Finds the number of a version's row; undefined where there is none. */
export type FindVersion = (family: string, version: string) => number | undefined;

/** Something to be told of a family. */
interface FamilyEvent {
  readonly kind: HubEventKind;
  readonly family: string;
  readonly version: string | undefined;
  readonly channel?: string;
  readonly message: string;
}

/** Whether anything of a family has to be written. */
export function isChanged({ family, versions, latest, remarks }: DesiredFamily): boolean {
  return (
    versions.length !== family.versions.length ||
    versions.some((version) => version.id === undefined || isVersionChanged(family, version)) ||
    JSON.stringify(remarks) !== family.remarks ||
    isLatestMoved({ family, latest })
  );
}

/** Writes what has changed of families, in few statements however many there are. */
export async function writeFamilies(
  database: Database,
  judged: readonly DesiredFamily[],
  now: Date,
): Promise<FindVersion> {
  const created = await createVersions(database, judged);
  const ids = new Map(created.map(({ id, familyId, name }) => [`${familyId} ${name}`, id]));
  const familyIds = new Map(judged.map(({ family }) => [family.name, family]));
  const findVersion: FindVersion = (name, version) => {
    const family = familyIds.get(name);
    const known = family?.versions.find((one) => one.name === version)?.id;
    return known ?? ids.get(`${family?.id} ${version}`);
  };
  await updateVersions(database, judged);
  await moveLatest(database, judged, { now, findVersion });
  await deleteVersions(database, judged);
  for (const { family, remarks } of judged) {
    const text = JSON.stringify(remarks);
    if (text !== family.remarks)
      await database.family.update({ where: { id: family.id }, data: { remarks: text } });
  }
  const events = judged.flatMap(listEvents).map((event) => ({ ...event, at: now }));
  if (events.length > 0) await database.hubEvent.createMany({ data: events });
  return findVersion;
}

async function createVersions(database: Database, judged: readonly DesiredFamily[]) {
  const data = judged.flatMap(({ family, versions }) =>
    versions
      .filter(({ id }) => id === undefined)
      .map(({ name, appearedAt, readySince, retiredAt }) => ({
        familyId: family.id,
        name,
        appearedAt,
        readySince,
        retiredAt,
      })),
  );
  const created: { id: number; familyId: number; name: string }[] = [];
  for (let start = 0; start < data.length; start += versionBatchSize)
    created.push(
      ...(await database.familyVersion.createManyAndReturn({
        data: data.slice(start, start + versionBatchSize),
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

/** Versions that get the same times are written together. */
async function updateVersions(database: Database, judged: readonly DesiredFamily[]): Promise<void> {
  const changed = judged.flatMap(({ family, versions }) =>
    versions.filter((version) => isVersionChanged(family, version)),
  );
  for (const versions of Map.groupBy(changed, (one) => JSON.stringify(pickTimes(one))).values()) {
    const [first] = versions;
    const ids = versions.flatMap(({ id }) => id ?? []);
    if (first === undefined) continue;
    for (let start = 0; start < ids.length; start += versionBatchSize)
      await database.familyVersion.updateMany({
        where: { id: { in: ids.slice(start, start + versionBatchSize) } },
        data: pickTimes(first),
      });
  }
}

async function deleteVersions(database: Database, judged: readonly DesiredFamily[]): Promise<void> {
  const gone = judged.flatMap(({ family, versions }) => {
    const kept = new Set(versions.map(({ id }) => id));
    return family.versions.filter(({ id }) => !kept.has(id)).map(({ id }) => id);
  });
  for (let start = 0; start < gone.length; start += versionBatchSize)
    await database.familyVersion.deleteMany({
      where: { id: { in: gone.slice(start, start + versionBatchSize) } },
    });
}

function findStoredLatest({ channels, versions }: DesiredFamily['family']) {
  const channel = channels.find(({ name }) => name === latestChannel);
  const version = versions.find(({ id }) => id === channel?.versionId);
  return { channel, version: version?.name };
}

function isLatestMoved({ family, latest }: Pick<DesiredFamily, 'family' | 'latest'>): boolean {
  const { channel, version } = findStoredLatest(family);
  return channel === undefined || version !== latest;
}

async function moveLatest(
  database: Database,
  judged: readonly DesiredFamily[],
  { now, findVersion }: { now: Date; findVersion: FindVersion },
): Promise<void> {
  const moved = judged.filter(isLatestMoved).map(({ family, latest }) => {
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

/** Of a family that is seen for the first time nothing is told: all of it would be new. */
function listEvents({ family, versions, latest }: DesiredFamily): FamilyEvent[] {
  const { name, channels } = family;
  if (!channels.some((channel) => channel.name === latestChannel)) return [];
  const known = new Map(family.versions.map((version) => [version.name, version]));
  const told = versions.flatMap((version): FamilyEvent[] => {
    const before = known.get(version.name);
    const about = { family: name, version: version.name };
    const appeared = `Version ${version.name} of ${name} appeared`;
    const ready = `Version ${version.name} of ${name} is on every node where it is wanted`;
    return [
      ...(before ? [] : [{ ...about, kind: 'VERSION_APPEARED' as const, message: appeared }]),
      ...(version.readySince && !before?.readySince
        ? [{ ...about, kind: 'VERSION_READY' as const, message: ready }]
        : []),
    ];
  });
  if (!isLatestMoved({ family, latest })) return told;
  const message = `${name}@${latestChannel} is ${latest ?? 'no version'} now`;
  return [...told, { kind: 'CHANNEL_MOVED', family: name, version: latest, channel: latestChannel, message }];
}

/** An original and the version that it is; null for none. */
export interface Membership {
  readonly id: number;
  readonly versionId: number | null;
}

/** Originals that are written by one statement. */
const memberBatchSize = 5000;

/** Writes which version originals are, thousands by one statement. The numbers are the store's own. */
export async function writeMembers(database: Database, members: readonly Membership[]): Promise<void> {
  for (let start = 0; start < members.length; start += memberBatchSize) {
    const pairs = members
      .slice(start, start + memberBatchSize)
      .map(({ id, versionId }) => `(${id},${versionId ?? 0})`)
      .join(',');
    await database.$executeRawUnsafe(
      `WITH known (id, version) AS (VALUES ${pairs})
      UPDATE templates SET version_id = nullif(known.version, 0) FROM known WHERE templates.id = known.id`,
    );
  }
}

/** What is to be written of the originals that are to go. */
export interface RemovalNoticeChanges {
  /** New ones, and those that are others now. */
  readonly added: readonly (RemovalNotice & { readonly templateId: number })[];
  /** Numbers of the rows of those that stay after all. */
  readonly removed: readonly number[];
}

/** What was settled so far, by the numbers of the originals' rows. */
export async function readRemovalNotices(
  database: Pick<Database, 'leavingOriginal'>,
): Promise<ReadonlyMap<number, RemovalNotice>> {
  const rows = await database.leavingOriginal.findMany();
  return new Map(rows.map(({ templateId, ...notice }) => [templateId, notice]));
}

/** What has changed. */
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

/** Writes which originals are to go. Those whose family changed its mind are forgotten: their days begin anew. */
export async function writeRemovalNotices(
  database: Pick<Database, 'leavingOriginal'>,
  { added, removed }: RemovalNoticeChanges,
): Promise<void> {
  const changed = [...removed, ...added.map(({ templateId }) => templateId)];
  if (changed.length === 0) return;
  await database.leavingOriginal.deleteMany({ where: { templateId: { in: changed } } });
  if (added.length > 0) await database.leavingOriginal.createMany({ data: [...added] });
}
