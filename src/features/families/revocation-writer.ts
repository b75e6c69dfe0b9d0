import type { FamilyVersion } from '../../../prisma/types.ts';
import { getTemplateRole, whereActsAsOriginal } from '../../domain/template-role.ts';
import { changeRevocation, getBuildKey, readRevokedBuilds } from '../../inventory/revocations.ts';
import type { Database } from '../../store/database.ts';
import { parseVersionBuilds } from './plan/claims.ts';
import type { DesiredFamily } from './plan/desired-state.ts';

type RevocationColumns = Pick<FamilyVersion, 'revokedFrom'> &
  Partial<Pick<FamilyVersion, 'revokedReason' | 'revokedBy' | 'revokedByAdmin' | 'retiredAt'>>;

/** Sets or clears the revocation of a version, of its builds, and of their restored backups that have no version. */
export async function writeRevocation(
  database: Database,
  version: Pick<FamilyVersion, 'id' | 'name' | 'builds' | 'revokedFrom'>,
  { now, ...columns }: RevocationColumns & { now: number },
): Promise<void> {
  const { revokesLater } = changeRevocation(undefined, columns.revokedFrom, now);
  await database.familyVersion.update({ where: { id: version.id }, data: { ...columns, revokesLater } });
  const { accepted, machines: recorded = {} } = parseVersionBuilds(version);
  const originals = await database.template.findMany({
    where: { ...whereActsAsOriginal, OR: [{ versionId: version.id }, { buildId: { in: accepted } }] },
  });
  const machines = new Map<string | null, string>(Object.entries(recorded));
  for (const row of originals)
    if (getTemplateRole(row) === 'original' && row.machineId) machines.set(row.buildId, row.machineId);
  const stored = await readRevokedBuilds(database);
  const machineIds = accepted.flatMap((id) => machines.get(id) ?? stored.get(id)?.machineId ?? []);
  const backups = await database.template.findMany({
    where: {
      ...whereActsAsOriginal,
      versionId: null,
      state: { not: 'MISSING' },
      machineId: { in: machineIds },
    },
  });
  for (const buildId of new Set([...accepted, ...[...originals, ...backups].map(getBuildKey)])) {
    const times = changeRevocation(stored.get(buildId), columns.revokedFrom, now);
    const update = { ...times, machineId: machines.get(buildId) };
    await database.revokedBuild.upsert({ where: { buildId }, create: { buildId, ...update }, update });
  }
  if (version.revokedFrom?.getTime() === columns.revokedFrom?.getTime()) return;
  const { revokedFrom, revokedBy, revokedReason } = columns;
  const kind = revokedFrom ? 'REVOKED' : 'UNREVOKED';
  const detail = [
    `version ${version.name}`,
    revokedBy && `, by ${revokedBy}`,
    revokesLater && `, with effect from ${revokedFrom?.toISOString()}`,
    revokedReason && `: ${revokedReason}`,
  ]
    .filter(Boolean)
    .join('');
  for (const { id: templateId, clusterId, vmid, proxmoxName: name, node } of originals)
    await database.templateChange.create({
      data: { at: new Date(now), kind, templateId, clusterId, vmid, name, node, detail },
    });
}

/** Saves the revocations that versions got from their builds, or builds from their versions. */
export async function writePendingRevocations(
  database: Database,
  desired: readonly DesiredFamily[],
  now: number,
): Promise<void> {
  for (const { family, versions } of desired)
    for (const { name, revokedFrom } of versions.filter((item) => item.isRevocationPending)) {
      const where = { familyId_name: { familyId: family.id, name } };
      const version = await database.familyVersion.findUniqueOrThrow({ where });
      const isKnown = version.revokedFrom?.getTime() === revokedFrom?.getTime();
      const revokedReason = version.revokedReason ?? 'Its disk content was revoked earlier';
      const revokedByAdmin = isKnown && version.revokedByAdmin;
      await writeRevocation(database, version, { revokedFrom, revokedReason, revokedByAdmin, now });
      if (isKnown) continue;
      const message = `Version ${name} of ${family.name} is revoked because its disk content was revoked earlier`;
      await database.hubEvent.create({
        data: { at: new Date(now), kind: 'VERSION_REVOKED', family: family.name, version: name, message },
      });
    }
}

/** Keeps `revokesLater` in sync with the clock. Writes nothing if every value is current. */
export async function updateScheduledRevocations(database: Database, now: Date): Promise<void> {
  const changes = [
    { where: { revokesLater: false, revokedFrom: { gt: now } }, data: { revokesLater: true } },
    { where: { revokesLater: true, revokedFrom: { lte: now } }, data: { revokesLater: false } },
  ];
  const stale = { where: { OR: changes.map(({ where }) => where) } };
  if ((await database.revokedBuild.count(stale)) + (await database.familyVersion.count(stale)) === 0) return;
  await rewindImmediateRevocations(database, now);
  for (const { where, data } of changes) {
    await database.revokedBuild.updateMany({ where, data });
    await database.familyVersion.updateMany({ where, data });
  }
}

/**
 * Keeps the revocations in effect that were made while the clock was ahead, by dating them `now`. Unlike a scheduled
 * revocation, an immediate one has the same time as its event.
 */
async function rewindImmediateRevocations(database: Database, now: Date): Promise<void> {
  const events = await database.hubEvent.findMany({ where: { kind: 'VERSION_REVOKED', at: { gt: now } } });
  for (const { at } of events) {
    const change = { where: { revokedFrom: at, revokesLater: false }, data: { revokedFrom: now } };
    await database.familyVersion.updateMany(change);
    await database.revokedBuild.updateMany(change);
  }
}
