/** Finds what a link has done to the templates that people in its target made. No warning excuses that. */
import type { ClusterState } from '../../../src/simulator/state.ts';
import { listHolders, listOnlineNodes, readImage } from './disks.ts';
import type { Site } from './oracle.ts';

/** An image that people in a link's target have made and not given up. They may have deleted its original by accident. */
export interface OwnTemplate {
  readonly clusterId: string;
  readonly name: string;
  /** The image on its first disk. */
  readonly content: string;
  /** Whether its name must give no other image. */
  readonly ownsName: boolean;
  /** The images that had the name before it did. They may keep it in Proxmox, but no lookup may give them. */
  readonly rivals?: readonly string[];
}

export interface Harm {
  readonly kind: 'image_lost' | 'name_taken';
  readonly message: string;
}

type Target = Pick<Site, 'simulator' | 'lookUp'>;

/** Lists the images that have no copy left except one that is about to expire, and the names that give other images. */
export async function listHarm(site: Target, templates: readonly OwnTemplate[]): Promise<Harm[]> {
  const harm: Harm[] = [];
  for (const cluster of site.simulator.state().clusters)
    for (const own of templates.filter(({ clusterId }) => clusterId === cluster.id)) {
      if (!hasLastingCopy(cluster, own.content))
        harm.push({ kind: 'image_lost', message: `${cluster.id} has lost its ${own.name} (${own.content})` });
      for (const taker of own.ownsName ? await listTakers(site, cluster, own) : [])
        harm.push({ kind: 'name_taken', message: `${own.name} belongs to ${own.content}, but ${taker}` });
    }
  return harm;
}

function hasLastingCopy(cluster: ClusterState, image: string): boolean {
  return cluster.guests.some(
    (guest) => guest.template && !guest.name.startsWith('previous-') && readImage(guest, cluster) === image,
  );
}

/** Describes each lookup and each template in Proxmox that gives another image under the name. */
async function listTakers(site: Target, cluster: ClusterState, own: OwnTemplate): Promise<string[]> {
  const { name, content, rivals = [] } = own;
  const takers: string[] = [];
  for (const node of listOnlineNodes(cluster))
    for (const [title, vmid] of Object.entries(await site.lookUp(own, node))) {
      const guest = cluster.guests.find((other) => other.vmid === vmid);
      const image = guest ? readImage(guest, cluster) : content;
      if (image !== content) takers.push(`${title} gives ${image} on ${node}`);
    }
  for (const guest of listHolders(cluster, [name, `${name}-replica`])) {
    const image = readImage(guest, cluster);
    if (image !== content && !rivals.includes(image))
      takers.push(`${guest.name} (${guest.vmid} on ${guest.node}) has ${image}`);
  }
  return takers;
}
