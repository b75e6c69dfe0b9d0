import { assertUnchanged, type Confirmed, type Digested } from '../../domain/confirmation.ts';
import { digest } from '../../lib/digest.ts';
import type { Database } from '../../store/database.ts';
import { readEvaluation } from '../placements/index.ts';
import { FamilyError } from './errors.ts';
import { findChannelVersion, latestChannel } from './plan/channels.ts';
import { parseVersionBuilds } from './plan/claims.ts';
import { assertSameFamily } from './plan/digest.ts';
import { warnOfMissingCopies } from './plan/missing-copies.ts';
import { applyRevocation, findLatestAfterRevocation, type Revocation } from './plan/revocation.ts';
import { reconcileFamilies } from './reconciler.ts';
import {
  lockFamilies,
  readVersionFacts,
  requireFamily,
  requireVersion,
  type FamilyContext,
  type StoredFamily,
} from './repository.ts';
import { writeRevocation } from './revocation-writer.ts';

export interface RevocationRequest extends Revocation, Confirmed {
  readonly family: string;
  readonly version: string;
  /** Whether to preview the revocation without applying it. */
  readonly dryRun?: boolean;
}

export interface RevocationResult extends Digested {
  readonly family: string;
  readonly version: string;
  readonly from: Date;
  /** Channels that still point to the revoked version. Lookups fail until a user moves these channels. */
  readonly channels: readonly string[];
  /** IDs of the classes created from the version. */
  readonly classIds: readonly number[];
  /** The version that `latest` returns to. Null if it has none left, and undefined if it is on another version. */
  readonly latestVersion?: string | null;
  /** Says which nodes lack `latestVersion`. */
  readonly warnings: readonly string[];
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
  const evaluation = await readEvaluation(context);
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
    const channels = family.channels.flatMap(({ name, versionId }) => (versionId === version.id ? name : []));
    const isLatest = channels.includes(latestChannel);
    const to = isLatest ? await findFallback(database, family, at.getTime()) : undefined;
    const effects = digest([version.id, parseVersionBuilds(version).accepted, channels, to?.id]);
    assertUnchanged(revocation, effects, `The effect of revoking a version of ${family.name}`);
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
      channels: channels.filter((name) => name !== latestChannel),
      classIds: classes.map(({ id }) => id),
      latestVersion: isLatest ? (to?.name ?? null) : undefined,
      warnings: to ? warnOfMissingCopies(evaluation, { fromIds: [version.id], to }) : [],
      digest: effects,
    };
  });
  if (!dryRun) await reconcileFamilies(context);
  return revoked;
}

/** Returns the version that `latest` returns to if its version is revoked. */
async function findFallback(database: Database, family: StoredFamily, now: number) {
  const versions = await readVersionFacts(database, family.versions);
  const current = findChannelVersion(family, latestChannel)?.name;
  const fallback = findLatestAfterRevocation({ family: family.spec, versions, current, now });
  return versions.find(({ name }) => name === fallback);
}

export type UnrevokeRequest = Pick<RevocationRequest, 'family' | 'version' | 'dryRun' | 'expectedDigest'>;

/**
 * Undoes or cancels the revocation of a version. Has no effect if the version is not revoked.
 *
 * @throws {FamilyError} `FAMILY_NOT_FOUND` or `VERSION_NOT_FOUND`
 */
export async function unrevokeVersion(
  context: FamilyContext,
  request: UnrevokeRequest,
): Promise<{ readonly name: string }> {
  const { version, dryRun = false } = request;
  await context.store.transaction(async (database) => {
    await lockFamilies(database);
    const family = await requireFamily(database, request.family);
    const stored = requireVersion(family, version);
    assertSameFamily(request, family.name, family);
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
