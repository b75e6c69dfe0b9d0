import { dependsOnTemplate, referencesBase } from '../../../guests/index.ts';
import type { Clock } from '../../../lib/clock.ts';
import { getGuestConfig, type GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { Database } from '../../../store/database.ts';
import type { RecordedScan } from '../../replication/index.ts';

/** Milliseconds. As long as no other version is revoked, guests are not all read again before. */
const rescanIntervalMs = 60 * 60_000;

type Guest = RecordedScan['observation']['guests'][number];

/** Writes down after scans what was cloned from revoked versions. Where there is none no guest is read for that. */
export function createRevokedCloneTracker({
  clock,
}: {
  clock: Clock;
}): (scan: RecordedScan) => Promise<void> {
  const looks = new Map<string, { readonly about: string; readonly at: number }>();
  return async (stock) => {
    const { clusterId } = stock.observation;
    const { prisma } = stock.store;
    const revoked = await prisma.familyVersion.findMany({
      where: { revokedFrom: { not: null }, templates: { some: { clusterId } } },
      select: { id: true },
      orderBy: { id: 'asc' },
    });
    const about = revoked.map(({ id }) => id).join();
    const last = looks.get(clusterId);
    const at = clock.now();
    if (revoked.length === 0 || (last?.about === about && at - last.at < rescanIntervalMs)) return;
    await recordClones(stock, await readRevokedTemplates(prisma, clusterId));
    looks.set(clusterId, { about, at });
  };
}

/** Of a guest that cannot be read now stays what was written. */
async function recordClones(stock: RecordedScan, templates: readonly RevokedTemplate[]): Promise<void> {
  const { clusterId, guests } = stock.observation;
  const own = new Set(templates.map(({ vmid }) => vmid));
  const read = await Promise.all(
    guests
      .filter(({ vmid }) => !own.has(vmid))
      .map(async (guest) => ({ guest, verdict: await inspectClone(stock, guest, templates) })),
  );
  const unknown = read.flatMap(({ guest, verdict }) => (verdict === 'UNKNOWN' ? guest.vmid : []));
  const data = read.flatMap(({ guest: { vmid, node, name = `VM ${vmid}` }, verdict }) =>
    verdict === 'UNKNOWN' || !verdict ? [] : [{ clusterId, vmid, node, name, ...verdict }],
  );
  await stock.store.transaction(async (database) => {
    const versionId = { in: templates.map((template) => template.versionId) };
    await database.versionClone.deleteMany({ where: { clusterId, versionId, vmid: { notIn: unknown } } });
    const there = await database.familyVersion.findMany({ where: { id: versionId }, select: { id: true } });
    const known = new Set(there.map(({ id }) => id));
    await database.versionClone.createMany({ data: data.filter((one) => known.has(one.versionId)) });
  });
}

async function inspectClone(
  { client, signal }: RecordedScan,
  { kind, node, vmid }: Guest,
  templates: readonly RevokedTemplate[],
): Promise<CloneSource | 'UNKNOWN' | undefined> {
  try {
    return findCloneSource(await getGuestConfig(client, { kind, node, vmid }, { signal }), templates);
  } catch (error) {
    if (isProxmoxError(error, 'GUEST_NOT_FOUND')) return undefined;
    if (isProxmoxError(error)) return 'UNKNOWN';
    throw error;
  }
}

/** The templates of a cluster that are of revoked versions, with the replicas and class bases that were made of them. */
async function readRevokedTemplates(
  database: Pick<Database, 'template'>,
  clusterId: string,
): Promise<RevokedTemplate[]> {
  const select = { vmid: true, versionId: true, sourceVmid: true, builtAt: true, state: true } as const;
  const where = { clusterId, version: { revokedFrom: { not: null } } };
  const revoked = await database.template.findMany({ where, select, orderBy: { vmid: 'asc' } });
  const all = await database.template.findMany({ where: { clusterId }, select, orderBy: { vmid: 'asc' } });
  const originals = all.filter(({ sourceVmid }) => sourceVmid === null);
  const found = revoked.flatMap(({ vmid, versionId, builtAt }): RevokedTemplate[] => {
    const isShared = originals.some(
      (other) => other.vmid !== vmid && other.builtAt?.getTime() === builtAt?.getTime(),
    );
    const stamp = builtAt === null || isShared ? undefined : builtAt.getTime() / 1000;
    return versionId === null ? [] : [{ vmid, versionId, stamp }];
  });
  // An existing template at the source VMID of an orphan only reuses that VMID.
  const existing = new Set<number | null>(
    all.flatMap(({ vmid, state }) => (state === 'MISSING' ? [] : vmid)),
  );
  const copies = all.filter(({ state, sourceVmid }) => state !== 'ORPHANED' || !existing.has(sourceVmid));
  // Bases of classes have replicas, too.
  for (const { vmid, versionId } of found)
    for (const copy of copies)
      if (copy.sourceVmid === vmid && !found.some((known) => known.vmid === copy.vmid))
        found.push({ vmid: copy.vmid, versionId, stamp: undefined });
  return found;
}

/** A template of a revoked version: an original, or what was made of it. */
export interface RevokedTemplate {
  readonly vmid: number;
  readonly versionId: number;
  /** Time of creation that its clones inherit, epoch seconds; undefined where other templates have the same. */
  readonly stamp: number | undefined;
}

/** The revoked version that a guest was cloned from. */
export interface CloneSource {
  readonly versionId: number;
  /** Its disks stand on those of the template. */
  readonly linked: boolean;
}

type CloneConfig = Pick<GuestConfig, 'disks' | 'description' | 'template' | 'createdAt'>;

/** What a guest was cloned from, as far as its configuration tells: by its volumes, an inherited marker or its age. */
function findCloneSource(
  config: CloneConfig,
  templates: readonly RevokedTemplate[],
): CloneSource | undefined {
  const base = templates.find(({ vmid }) => referencesBase(config, vmid));
  if (base) return { versionId: base.versionId, linked: true };
  if (config.template) return undefined;
  const source = templates.find(
    ({ vmid, stamp }) =>
      dependsOnTemplate(config, vmid) || (stamp !== undefined && stamp === config.createdAt),
  );
  return source && { versionId: source.versionId, linked: false };
}
