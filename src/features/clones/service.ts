import type { Clock } from '../../lib/clock.ts';
import { HubError } from '../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Store } from '../../store/store.ts';
import { readEvaluation } from '../placements/index.ts';
import { listImages } from './plan/images.ts';
import { reportClones, type CloneReport } from './plan/report.ts';
import { shareReading } from './reading.ts';

export interface CloneService {
  /**
   * Lists the clones of every image that has the name and pool of template `vmid`, or of its original.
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
}

/** @param signal - Ends the readings when the server stops. */
export function createCloneService(
  { store, clock, clients }: CloneContext,
  signal?: AbortSignal,
): CloneService {
  const readers = new Map([...clients].map(([id, client]) => [id, shareReading(client, signal)]));
  return {
    list: async (clusterId, vmid) => {
      const read = readers.get(clusterId);
      if (!read) throw new HubError('CLUSTER_NOT_FOUND', `This server has no connection to ${clusterId}.`);
      const rows = await store.prisma.template.findMany({ where: { clusterId }, orderBy: { vmid: 'asc' } });
      const { clusters } = await readEvaluation({ store, clock });
      const displaced = (clusters.find(({ id }) => id === clusterId)?.sharedNames ?? [])
        .flatMap(({ namesakes }) => namesakes)
        .flatMap(({ row, standing }) => (row && standing === 'DISPLACED' ? row.vmid : []));
      const images = listImages(vmid, rows, displaced);
      if (images.length === 0)
        throw new HubError('TEMPLATE_NOT_FOUND', `${clusterId} has no template ${vmid}.`);
      return { clusterId, ...reportClones(images, rows, await read()) };
    },
  };
}
