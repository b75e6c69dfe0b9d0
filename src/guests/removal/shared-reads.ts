import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources, type ClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { findGuestConfig } from '../inspection.ts';

/**
 * The reads that the removal checks of several templates have in common: the search for linked clones reads every guest
 * on a node. Only a plan may share them. The check before a deletion must read everything again.
 */
export interface SharedReads {
  listResources(): Promise<ClusterResources>;
  /** Returns undefined if the guest no longer exists at that address. */
  findConfig(address: GuestAddress): Promise<GuestConfig | undefined>;
}

/** Reuses the response to each request. A request that has failed is sent again. */
export function shareReads(client: ProxmoxClient, signal?: AbortSignal): SharedReads {
  let resources: ClusterResources | undefined;
  const configs = new Map<number, GuestConfig | undefined>();
  return {
    listResources: async () => (resources ??= await listClusterResources(client, { signal })),
    findConfig: async (address) => {
      const { vmid } = address;
      if (!configs.has(vmid)) configs.set(vmid, await findGuestConfig(client, address, signal));
      return configs.get(vmid);
    },
  };
}
