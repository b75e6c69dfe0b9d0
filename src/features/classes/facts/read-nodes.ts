import type { GuestKind } from '../../../proxmox/guests/guest.ts';
import { findMeasure } from '../../../inventory/measures.ts';
import type { Database } from '../../../store/database.ts';
import type { NodeFacts } from './class-facts.ts';
import { splitList } from '../class-settings.ts';

/** The nodes of a cluster with their storages, as the last scan saw them. */
export async function readNodes(
  database: Pick<Database, 'cluster' | 'node' | 'storage'>,
  clusterId: string,
  kind: GuestKind,
): Promise<Omit<NodeFacts, 'obstacles' | 'moveRefusal'>[]> {
  const nodes = await database.node.findMany({ where: { clusterId }, orderBy: { name: 'asc' } });
  const storages = await database.storage.findMany({ where: { clusterId }, orderBy: { name: 'asc' } });
  const cluster = await database.cluster.findUnique({ where: { id: clusterId }, select: { measures: true } });
  const measures = cluster?.measures;
  const content = kind === 'qemu' ? 'images' : 'rootdir';
  return nodes.map(({ name, state, memoryTotal }) => ({
    name,
    online: state === 'ONLINE',
    freeMemory: subtract(memoryTotal, findMeasure(measures, { name }).used),
    storages: storages
      .filter(({ node }) => node === name)
      .map((storage) => ({
        name: storage.name,
        type: storage.type,
        shared: storage.shared,
        usable: storage.active && storage.enabled && splitList(storage.content).includes(content),
        available: findMeasure(measures, storage).available ?? undefined,
      })),
  }));
}

function subtract(total: bigint | null, used: number | null | undefined): number | undefined {
  return total === null || used === null || used === undefined ? undefined : Number(total) - used;
}
