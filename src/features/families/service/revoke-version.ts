import { FamilyError } from '../family-error.ts';
import { lockFamilies } from '../record/lock-families.ts';
import { recordFamilies } from '../record/record-families.ts';
import { findFamily, findVersion } from './find-family.ts';
import type { FamilyTools } from './move-channel.ts';

/** A version that may not be used any more. */
export interface Revocation {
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
export interface Revoked {
  readonly family: string;
  readonly version: string;
  readonly from: Date;
  /** Channels that point to it and have to be moved by hand: who asks for them is refused. */
  readonly channels: readonly string[];
  /** Classes that were made from it, by number. */
  readonly classIds: readonly number[];
}

/** Revokes a version; `latest` goes to another one by itself. @throws {FamilyError} */
export async function revokeVersion(tools: FamilyTools, revocation: Revocation): Promise<Revoked> {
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
  if (!dryRun) await recordFamilies(tools);
  return revoked;
}
