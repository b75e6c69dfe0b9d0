/**
 * A revocation belongs to a build, so it applies to every copy of that build, whatever its name, family or version.
 * Users revoke a version, which revokes its builds. A scan also records the revocations that it finds evidence for in
 * the cluster (see `findUnrecordedRevocation`).
 */
import type { RevokedBuild, Template } from '../../prisma/types.ts';
import { splitNames } from '../proxmox/lenient-schemas.ts';
import type { Database } from '../store/database.ts';
import { readStamp } from './stamps/stamp.ts';

export type Build = Pick<Template, 'id' | 'buildId'>;

export type RevocationTimes = Pick<RevokedBuild, 'revokedFrom' | 'unrevokedAt'>;

/** Returns the build ID, or a unique placeholder if the template has never been read. */
export function getBuildKey({ buildId, id }: Build): string {
  return buildId ?? `template ${id}`;
}

/**
 * Returns whether a revocation is in effect at `now` (epoch milliseconds). Database queries that do not know the
 * current time use the `revokesLater` column instead, which is true while a revocation is still in the future.
 */
export function isRevoked({ revokedFrom }: Pick<RevokedBuild, 'revokedFrom'>, now: number): boolean {
  return revokedFrom !== null && revokedFrom.getTime() <= now;
}

/**
 * Returns the columns of a build that is revoked from a given time or, if `revokedFrom` is null, no longer revoked. If
 * a revocation is undone or postponed, the tags that record it must stop counting. Tags dated up to `unrevokedAt` are
 * ignored, so that time is set no earlier than the old start of the revocation, which may be in the future.
 */
export function changeRevocation(stored: RevocationTimes | undefined, revokedFrom: Date | null, now: number) {
  const { revokedFrom: before = null, unrevokedAt = null } = stored ?? {};
  const isUndone = before !== null && (revokedFrom === null || revokedFrom > before);
  return {
    revokedFrom,
    revokesLater: revokedFrom !== null && !isRevoked({ revokedFrom }, now),
    unrevokedAt: isUndone ? new Date(Math.max(now, before.getTime(), Number(unrevokedAt))) : unrevokedAt,
  };
}

/** Returns the earliest of the given times, or null if there is none. */
export function findEarliest(times: readonly (Date | null | undefined)[]): Date | null {
  return times.reduce<Date | null>((first, time) => (time && (!first || time < first) ? time : first), null);
}

/** Prefix of the Proxmox tags that record a revocation. */
export const revocationTagPrefix = 'revoked-';

/**
 * Matches `revoked-<guest>-<time>`. The guest's fingerprint keeps the tag from applying to the clones that inherit
 * it. The time is the start of the revocation, in epoch milliseconds in base 36. The tag is not signed, so that it
 * also survives the loss of the secret key.
 */
const revocationTag = /^revoked-([0-9a-f]{8})-([0-9a-z]{1,10})$/;

export function isRevocationTag(tag: string): boolean {
  return revocationTag.test(tag);
}

export interface RevocableGuest extends Pick<Template, 'machineId' | 'generation'> {
  readonly tags: readonly string[];
}

function fingerprintGuest({ machineId, generation }: RevocableGuest): string {
  return (machineId ?? generation ?? '').slice(0, 8);
}

/** Reads the start of a revocation from a guest's own tag. Ignores a revocation that was undone. */
function readRevocationTag(guest: RevocableGuest, stored: RevocationTimes | undefined): Date | null {
  const times = guest.tags.flatMap((tag) => {
    const [, fingerprint, time = ''] = revocationTag.exec(tag) ?? [];
    return fingerprint === fingerprintGuest(guest) ? new Date(Number.parseInt(time, 36)) : [];
  });
  const undone = stored?.unrevokedAt;
  // Tags are untrusted input, and the database cannot store years with more than four digits.
  return findEarliest(times.filter((from) => from.getUTCFullYear() <= 9999 && (!undone || from > undone)));
}

/**
 * Computes the revocation tag that a guest should have (`wanted`), and the tags that Template Hub may replace or remove
 * (`own`). An existing tag stays until the revocation is undone, even if the database has no record of that revocation.
 */
export function computeRevocationTags(guest: RevocableGuest, stored: RevocationTimes | undefined) {
  const from = findEarliest([readRevocationTag(guest, stored), stored?.revokedFrom]);
  const wanted = from
    ? [`${revocationTagPrefix}${fingerprintGuest(guest)}-${Math.max(0, from.getTime()).toString(36)}`]
    : [];
  return { wanted, own: stored ? [...wanted, ...guest.tags.filter(isRevocationTag)] : wanted };
}

type ScannedTemplate = RevocableGuest &
  Build &
  Pick<Template, 'versionId' | 'isReplica'> &
  Partial<Pick<Template, 'kind' | 'history' | 'discoveredAt' | 'contentStamp'>>;

/**
 * Returns when a template became a new build although it may have the machine ID of an earlier one, in epoch
 * milliseconds. Scripts give each build of a container the same MAC address, under any VMID.
 */
function findNewBuildTime(template: ScannedTemplate): number | undefined {
  const { kind, history, discoveredAt } = template;
  const isBuiltContainer = kind === 'LXC' && history === 'CONVERTED';
  return readStamp(template)?.reconvertedAt ?? (isBuiltContainer ? discoveredAt?.getTime() : undefined);
}

/**
 * Returns the time from which a template's build is revoked, if the database has no such revocation or only a later
 * one. There are two kinds of evidence: the template's own revocation tag, or a machine ID equal to that of a revoked
 * original, which shows that the template is a restored backup of that original. A new conversion has other content, so
 * an earlier revocation of its machine does not count.
 */
export function findUnrecordedRevocation(
  template: ScannedTemplate,
  rows: readonly Omit<RevokedBuild, 'revokesLater'>[],
): Date | undefined {
  const { machineId, versionId, isReplica } = template;
  const stored = rows.find(({ buildId }) => buildId === getBuildKey(template));
  // A guest owner who copies the UUID of another version's build must not cause that build to be revoked.
  const mayBeBackup = machineId !== null && versionId === null && !isReplica;
  const builtAt = findNewBuildTime(template) ?? -Infinity;
  const sources = mayBeBackup
    ? rows.filter((row) => row.machineId === machineId && Number(row.revokedFrom) > builtAt)
    : [];
  const from = findEarliest([readRevocationTag(template, stored), ...sources.map((row) => row.revokedFrom)]);
  return from && !(stored && isRevoked(stored, from.getTime())) ? from : undefined;
}

/** Reads all revocations, including scheduled and undone ones, by build key. */
export async function readRevokedBuilds({
  revokedBuild,
}: Pick<Database, 'revokedBuild'>): Promise<Map<string, RevokedBuild>> {
  return new Map((await revokedBuild.findMany()).map((row) => [row.buildId, row]));
}

/**
 * Records the revocations that a cluster's templates prove. Templates of doubtful origin and class templates prove
 * nothing, because their owners could otherwise revoke another build.
 */
export async function recordRevocations(database: Database, clusterId: string, now: number): Promise<void> {
  const rows = await readRevokedBuilds(database);
  const machines = [...rows.values()].flatMap(({ machineId }) => machineId ?? []);
  const templates = await database.template.findMany({
    where: {
      clusterId,
      isClassTemplate: false,
      classId: null,
      state: { not: 'MISSING' },
      integrity: { notIn: ['UNVERIFIED', 'UNTRUSTED'] },
      OR: [{ tags: { contains: revocationTagPrefix } }, { machineId: { in: machines } }],
    },
  });
  for (const template of templates) {
    const buildId = getBuildKey(template);
    const { reconvertedAt } = readStamp(template) ?? {};
    // A guest that was converted again in place still has the tag of its old content, which must stop counting.
    if (
      reconvertedAt !== undefined &&
      !rows.has(buildId) &&
      splitNames(template.tags).some(isRevocationTag)
    ) {
      const create = { buildId, revokedFrom: null, unrevokedAt: new Date(reconvertedAt) };
      rows.set(buildId, await database.revokedBuild.upsert({ where: { buildId }, create, update: {} }));
    }
    const from = findUnrecordedRevocation({ ...template, tags: splitNames(template.tags) }, [
      ...rows.values(),
    ]);
    if (from === undefined) continue;
    const update = changeRevocation(rows.get(buildId), from, now);
    const create = { buildId, ...update };
    rows.set(buildId, await database.revokedBuild.upsert({ where: { buildId }, create, update }));
  }
}
