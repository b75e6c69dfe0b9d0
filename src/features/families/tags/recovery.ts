import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import type { Database } from '../../../store/database.ts';
import { channelTagPrefix, revocationTagPrefix } from '../../replication/index.ts';
import type { Recovery, TaggedTemplate } from '../plan/recovery.ts';
import { readLostRevocation } from '../plan/tags.ts';
import { originalColumns } from '../repository.ts';

/** Reads the templates that may have an alias, channel tags or revocation tags. Omits templates of doubtful origin. */
export async function readTaggedTemplates({
  template,
}: Pick<Database, 'template'>): Promise<TaggedTemplate[]> {
  const rows = await template.findMany({
    where: {
      OR: [
        ...[channelTagPrefix, revocationTagPrefix].map((prefix) => ({ tags: { contains: prefix } })),
        { assignedName: { not: null } },
      ],
      isClassTemplate: false,
      state: { not: 'MISSING' },
      integrity: { notIn: ['UNVERIFIED', 'UNTRUSTED'] },
      cluster: { configured: true },
    },
    select: { ...originalColumns, assignedName: true, node: true, sourceVmid: true },
  });
  if (rows.length === 0) return [];
  const clusters = await template.groupBy({ by: ['clusterId'], _min: { createdAt: true } });
  const firstScans = new Map(clusters.map(({ clusterId, _min }) => [clusterId, _min.createdAt?.getTime()]));
  return rows.map(({ clusterId, builtAt, createdAt, tags, pool, ...row }) => ({
    ...row,
    clusterId: clusterId ?? '',
    tags: splitNames(tags),
    pool: pool ?? undefined,
    builtAt: createdAt,
    ctime: builtAt?.getTime() ?? null,
    isFromFirstScan: createdAt.getTime() === firstScans.get(clusterId),
  }));
}

/** Returns whether an original in the cluster has a revocation tag that the database does not reflect. */
export async function hasLostRevocation(
  { template }: Pick<Database, 'template'>,
  clusterId: string,
): Promise<boolean> {
  const rows = await template.findMany({
    where: {
      clusterId,
      isReplica: false,
      state: { not: 'MISSING' },
      tags: { contains: revocationTagPrefix },
    },
    select: { tags: true, machineId: true, generation: true, version: true },
  });
  return rows.some(
    ({ version, tags, ...row }) =>
      readLostRevocation({ ...row, tags: splitNames(tags) }, version) !== undefined,
  );
}

const reason = 'Recovered from a tag in Proxmox';

/** Saves recovered revocations and channels, creating their versions if necessary. */
export async function writeRecoveries(
  database: Database,
  recoveries: readonly Recovery[],
  at: Date,
): Promise<void> {
  for (const { family, version, builds, revokedFrom, channels } of recoveries) {
    const familyId = family.id;
    const key = { familyId, name: version };
    const revokedReason = family.versions.find(({ name }) => name === version)?.revokedReason ?? reason;
    const data = {
      builds: JSON.stringify(builds),
      ...(revokedFrom && {
        revokedFrom,
        revokedReason,
        revokedByAdmin: false,
        revokesLater: revokedFrom > at,
      }),
    };
    const { id: versionId } = await database.familyVersion.upsert({
      where: { familyId_name: key },
      create: { ...key, ...data, firstSeenAt: at },
      update: data,
    });
    for (const channel of channels) {
      await database.familyChannel.create({ data: { familyId, name: channel, versionId, movedAt: at } });
      await database.channelMove.create({ data: { familyId, channel, at, toVersion: version, reason } });
    }
    if (revokedFrom === undefined) continue;
    const message = `The revocation of version ${version} of ${family.name} was recovered from a tag in Proxmox`;
    await database.hubEvent.create({
      data: { at, kind: 'VERSION_REVOKED', family: family.name, version, message },
    });
  }
}
