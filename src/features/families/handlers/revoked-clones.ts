import { matchClone, type CloneSource } from '../../../guests/index.ts';
import { isPublished } from '../../../inventory/lineage/publication.ts';
import type { Clock } from '../../../lib/clock.ts';
import { getGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { Database } from '../../../store/database.ts';
import type { RecordedScan } from '../../replication/index.ts';

/** Minimum interval between searches for clones while the set of revoked versions is unchanged. */
const rescanIntervalMs = 60 * 60_000;

type Guest = RecordedScan['observation']['guests'][number];

/**
 * Returns a scan hook that records the guests cloned from revoked versions. The hook reads guests only if a
 * version is revoked.
 */
export function createRevokedCloneTracker({
  clock,
}: {
  clock: Clock;
}): (scan: RecordedScan) => Promise<void> {
  const lastScans = new Map<string, { readonly revokedKey: string; readonly at: number }>();
  return async (scan) => {
    const { clusterId } = scan.observation;
    const { prisma } = scan.store;
    const revoked = await prisma.familyVersion.findMany({
      where: { revokedFrom: { not: null }, templates: { some: { clusterId } } },
      select: { id: true },
      orderBy: { id: 'asc' },
    });
    const revokedKey = revoked.map(({ id }) => id).join();
    const last = lastScans.get(clusterId);
    const at = clock.now();
    if (
      revoked.length === 0 ||
      (last?.revokedKey === revokedKey && Math.abs(at - last.at) < rescanIntervalMs)
    )
      return;
    await recordClones(scan, await readRevokedTemplates(prisma, clusterId));
    lastScans.set(clusterId, { revokedKey, at });
  };
}

/** Refreshes the stored list of clones of revoked versions. Unreadable guests keep their records. */
async function recordClones(scan: RecordedScan, templates: readonly RevokedTemplate[]): Promise<void> {
  const { clusterId, guests } = scan.observation;
  const templateVmids = new Set(templates.map(({ vmid }) => vmid));
  const results = await Promise.all(
    guests
      .filter(({ vmid }) => !templateVmids.has(vmid))
      .map(async (guest) => ({ guest, cloneSource: await inspectClone(scan, guest, templates) })),
  );
  const unknown = results.flatMap(({ guest, cloneSource }) => (cloneSource === 'UNKNOWN' ? guest.vmid : []));
  const data = results.flatMap(({ guest: { vmid, node, name = `VM ${vmid}` }, cloneSource }) =>
    cloneSource === 'UNKNOWN' || !cloneSource ? [] : [{ clusterId, vmid, node, name, ...cloneSource }],
  );
  await scan.store.transaction(async (database) => {
    const versionId = { in: templates.map((template) => template.versionId) };
    await database.versionClone.deleteMany({ where: { clusterId, versionId, vmid: { notIn: unknown } } });
    const versions = await database.familyVersion.findMany({
      where: { id: versionId },
      select: { id: true },
    });
    const recorded = new Set(versions.map(({ id }) => id));
    await database.versionClone.createMany({ data: data.filter((clone) => recorded.has(clone.versionId)) });
  });
}

async function inspectClone(
  { client, signal }: RecordedScan,
  { kind, node, vmid }: Guest,
  templates: readonly RevokedTemplate[],
): Promise<{ versionId: number; linked: boolean } | 'UNKNOWN' | undefined> {
  try {
    const config = await getGuestConfig(client, { kind, node, vmid }, { signal });
    // Any evidence counts, because missing a clone of a revoked version is worse than listing an unrelated guest.
    const match = matchClone({ node, config }, templates);
    const source = match?.sources[0];
    const linked = match?.evidence === 'BASE_VOLUME';
    return source && (linked || !config.template) ? { versionId: source.versionId, linked } : undefined;
  } catch (error) {
    if (isProxmoxError(error, 'GUEST_NOT_FOUND')) return undefined;
    if (isProxmoxError(error)) return 'UNKNOWN';
    throw error;
  }
}

/** Returns the originals, replicas and class base templates of revoked versions in a cluster. */
async function readRevokedTemplates(
  database: Pick<Database, 'template'>,
  clusterId: string,
): Promise<RevokedTemplate[]> {
  const select = {
    vmid: true,
    versionId: true,
    sourceVmid: true,
    sourceGeneration: true,
    builtAt: true,
    buildId: true,
    state: true,
  } as const;
  const where = { clusterId, version: { revokedFrom: { not: null } } };
  const revoked = await database.template.findMany({ where, select, orderBy: { vmid: 'asc' } });
  const all = await database.template.findMany({ where: { clusterId }, select, orderBy: { vmid: 'asc' } });
  const originals = all.filter(({ sourceVmid, state }) => sourceVmid === null && state !== 'PREVIOUS');
  const found = revoked.flatMap(({ vmid, versionId, builtAt, buildId }): RevokedTemplate[] => {
    const isShared = originals.some(
      (other) => other.vmid !== vmid && other.builtAt?.getTime() === builtAt?.getTime(),
    );
    const createdAt = builtAt === null || isShared ? undefined : builtAt.getTime() / 1000;
    return versionId === null ? [] : [{ vmid, versionId, createdAt, builds: buildId ? [buildId] : [] }];
  });
  // An orphan's source is gone, so any template that now has the source's VMID is unrelated.
  const existing = new Set<number | null>(
    all.flatMap(({ vmid, state }) => (state === 'MISSING' ? [] : vmid)),
  );
  // A published base is never an orphan, but it inherits the creation time of the original that it descends from.
  const descends = (base: (typeof all)[number]) =>
    revoked.some(
      ({ vmid, builtAt }) => vmid === base.sourceVmid && builtAt?.getTime() === base.builtAt?.getTime(),
    );
  const copies = all.filter((copy) =>
    isPublished(copy) ? descends(copy) : copy.state !== 'ORPHANED' || !existing.has(copy.sourceVmid),
  );
  // Entries added during the loop are visited too, because class bases can have replicas.
  for (const { vmid, versionId } of found)
    for (const copy of copies)
      if (copy.sourceVmid === vmid && !found.some((recorded) => recorded.vmid === copy.vmid))
        found.push({ vmid: copy.vmid, versionId, builds: [] });
  return found;
}

/** An original template, replica or class base template that belongs to a revoked version. */
interface RevokedTemplate extends CloneSource {
  readonly versionId: number;
}
