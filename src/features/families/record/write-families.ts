import type { HubEventKind } from '../../../../prisma/generated/sqlite/enums.ts';
import type { Database } from '../../../store/database.ts';
import { latestChannel } from '../rules/find-latest.ts';
import type { JudgedFamily, JudgedVersion } from './judge-family.ts';

/** Rows that are written by one statement. */
const batch = 1000;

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
export function isChanged({ family, versions, latest, remarks }: JudgedFamily): boolean {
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
  judged: readonly JudgedFamily[],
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

async function createVersions(database: Database, judged: readonly JudgedFamily[]) {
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
  for (let start = 0; start < data.length; start += batch)
    created.push(
      ...(await database.familyVersion.createManyAndReturn({
        data: data.slice(start, start + batch),
        select: { id: true, familyId: true, name: true },
      })),
    );
  return created;
}

type VersionTimes = Pick<JudgedVersion, 'readySince' | 'retiredAt'>;

function pickTimes({ readySince, retiredAt }: VersionTimes): VersionTimes {
  return { readySince, retiredAt };
}

function isVersionChanged({ versions }: JudgedFamily['family'], version: JudgedVersion): boolean {
  const before = versions.find(({ id }) => id === version.id);
  return before !== undefined && JSON.stringify(pickTimes(before)) !== JSON.stringify(pickTimes(version));
}

/** Versions that get the same times are written together. */
async function updateVersions(database: Database, judged: readonly JudgedFamily[]): Promise<void> {
  const changed = judged.flatMap(({ family, versions }) =>
    versions.filter((version) => isVersionChanged(family, version)),
  );
  for (const versions of Map.groupBy(changed, (one) => JSON.stringify(pickTimes(one))).values()) {
    const [first] = versions;
    const ids = versions.flatMap(({ id }) => id ?? []);
    if (first === undefined) continue;
    for (let start = 0; start < ids.length; start += batch)
      await database.familyVersion.updateMany({
        where: { id: { in: ids.slice(start, start + batch) } },
        data: pickTimes(first),
      });
  }
}

async function deleteVersions(database: Database, judged: readonly JudgedFamily[]): Promise<void> {
  const gone = judged.flatMap(({ family, versions }) => {
    const kept = new Set(versions.map(({ id }) => id));
    return family.versions.filter(({ id }) => !kept.has(id)).map(({ id }) => id);
  });
  for (let start = 0; start < gone.length; start += batch)
    await database.familyVersion.deleteMany({ where: { id: { in: gone.slice(start, start + batch) } } });
}

function findLatestBefore({ channels, versions }: JudgedFamily['family']) {
  const channel = channels.find(({ name }) => name === latestChannel);
  const version = versions.find(({ id }) => id === channel?.versionId);
  return { channel, version: version?.name };
}

function isLatestMoved({ family, latest }: Pick<JudgedFamily, 'family' | 'latest'>): boolean {
  const { channel, version } = findLatestBefore(family);
  return channel === undefined || version !== latest;
}

async function moveLatest(
  database: Database,
  judged: readonly JudgedFamily[],
  { now, findVersion }: { now: Date; findVersion: FindVersion },
): Promise<void> {
  const moved = judged.filter(isLatestMoved).map(({ family, latest }) => {
    const versionId = latest === undefined ? null : (findVersion(family.name, latest) ?? null);
    return { family, latest, versionId, ...findLatestBefore(family) };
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
function listEvents({ family, versions, latest }: JudgedFamily): FamilyEvent[] {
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
