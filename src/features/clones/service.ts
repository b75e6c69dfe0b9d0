import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { Clock } from '../../lib/clock.ts';
import { HubError } from '../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Store } from '../../store/store.ts';
import { readEvaluation } from '../placements/index.ts';
import { listImages, type NameRecords } from './plan/images.ts';
import { reportClones, type CloneReport } from './plan/report.ts';
import { shareReading } from './reading.ts';

export interface CloneService {
  /**
   * Lists the clones of every image that has the name and pool of template `vmid`, or of its original. A family
   * counts as one name.
   *
   * @throws {HubError} `CLUSTER_NOT_FOUND` or `TEMPLATE_NOT_FOUND`
   * @throws {ProxmoxError} If the cluster cannot be read.
   */
  list(clusterId: string, vmid: number): Promise<CloneReport>;
}

interface CloneContext {
  readonly store: Store;
  readonly clock: Clock;
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
  readonly loadFamilyLookup: (clusterId: string) => Promise<FamilyLookup>;
}

/** @param signal - Ends the readings when the server stops. */
export function createCloneService(context: CloneContext, signal?: AbortSignal): CloneService {
  const { store, clients } = context;
  const readers = new Map([...clients].map(([id, client]) => [id, shareReading(client, signal)]));
  return {
    list: async (clusterId, vmid) => {
      const read = readers.get(clusterId);
      if (!read) throw new HubError('CLUSTER_NOT_FOUND', `This server has no connection to ${clusterId}.`);
      const rows = await store.prisma.template.findMany({ where: { clusterId }, orderBy: { vmid: 'asc' } });
      const images = listImages(vmid, rows, await readNameRecords(context, clusterId));
      if (images.length === 0)
        throw new HubError('TEMPLATE_NOT_FOUND', `${clusterId} has no template ${vmid}.`);
      return { clusterId, ...reportClones(images, rows, await read()) };
    },
  };
}

async function readNameRecords(
  { store, clock, loadFamilyLookup }: CloneContext,
  clusterId: string,
): Promise<NameRecords> {
  const { clusters, families } = await readEvaluation({ store, clock });
  const displaced = (clusters.find(({ id }) => id === clusterId)?.sharedNames ?? [])
    .flatMap(({ namesakes }) => namesakes)
    .flatMap(({ row, standing }) => (row && standing === 'DISPLACED' ? row.vmid : []));
  // The builds of all clusters count, because a link may have brought one here.
  const builds = await store.prisma.imageBuild.findMany({ select: { buildId: true, family: true } });
  return { displaced, families, builds, findFamily: await loadFamilyLookup(clusterId) };
}
