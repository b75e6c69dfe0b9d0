import { getGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { Stock, StepExtension } from '../../replication/order.ts';
import type { Clock } from '../../../lib/clock.ts';
import { judgeClone, type CloneVerdict, type RevokedTemplate } from '../rules/judge-clone.ts';
import { readRevoked } from './read-revoked.ts';

/** Milliseconds. As long as no other version is revoked, guests are not all read again before. */
const rest = 60 * 60_000;

type Guest = Stock['observation']['guests'][number];

/** Writes down after scans what was cloned from revoked versions. Where there is none no guest is read for that. */
export function createCloneBook({ clock }: { clock: Clock }): StepExtension {
  const looks = new Map<string, { readonly about: string; readonly at: number }>();
  return {
    kinds: [],
    takeStock: async (stock) => {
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
      if (revoked.length === 0 || (last?.about === about && at - last.at < rest)) return;
      await look(stock, await readRevoked(prisma, clusterId));
      looks.set(clusterId, { about, at });
    },
  };
}

/** Of a guest that cannot be read now stays what was written. */
async function look(stock: Stock, templates: readonly RevokedTemplate[]): Promise<void> {
  const { clusterId, guests } = stock.observation;
  const own = new Set(templates.map(({ vmid }) => vmid));
  const read = await Promise.all(
    guests
      .filter(({ vmid }) => !own.has(vmid))
      .map(async (guest) => ({ guest, verdict: await judge(stock, guest, templates) })),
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

async function judge(
  { client, signal }: Stock,
  { kind, node, vmid }: Guest,
  templates: readonly RevokedTemplate[],
): Promise<CloneVerdict | 'UNKNOWN' | undefined> {
  try {
    return judgeClone(await getGuestConfig(client, { kind, node, vmid }, { signal }), templates);
  } catch (error) {
    if (isProxmoxError(error, 'GUEST_NOT_FOUND')) return undefined;
    if (isProxmoxError(error)) return 'UNKNOWN';
    throw error;
  }
}
