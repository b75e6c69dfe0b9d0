/** Selects templates as Terraform, Packer and the Kubernetes controllers do. Uses no product code. */
import { z } from 'zod';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import { administratorToken, describeGuest, locations, type Guest } from './world.ts';

/** The name and the template flag come from statistics, which are up to 10 s old and can be missing. */
const resourceSchema = z.object({
  vmid: z.int(),
  node: z.string(),
  type: z.string().optional(),
  name: z.string().optional(),
  template: z.int().optional(),
  tags: z.string().optional(),
});
const responseSchema = z.object({ data: z.array(resourceSchema) });

export type Resource = z.infer<typeof resourceSchema>;

/** Returns the first VM with the name on the node, otherwise the first anywhere. It need not be a template. */
export function selectByName(resources: readonly Resource[], name: string, node: string): number | undefined {
  const matches = resources.filter((resource) => resource.name === name && resource.type !== 'lxc');
  return (matches.find((resource) => resource.node === node) ?? matches[0])?.vmid;
}

/** Returns the only template in the cluster that has all the tags. */
function selectByTags(
  resources: readonly Resource[],
  tags: readonly string[],
): number | 'ambiguous' | undefined {
  const matches = resources.filter(
    (resource) => resource.template === 1 && tags.every((tag) => resource.tags?.split(';').includes(tag)),
  );
  return matches.length > 1 ? 'ambiguous' : matches[0]?.vmid;
}

/** Returns the body of `GET /cluster/resources`, which is the same text for as long as nothing changes. */
export async function readResources(simulator: Simulator, cluster: string): Promise<string> {
  const path = '/api2/json/cluster/resources?type=vm';
  const headers = { authorization: administratorToken };
  return (await simulator.handle({ cluster, method: 'GET', path, headers })).body;
}

export function parseResources(body: string): Resource[] {
  return responseSchema.parse(JSON.parse(body)).data;
}

/** One cluster, as the tools see it and as it really is. */
export interface ClusterView {
  readonly resources: readonly Resource[];
  readonly guests: readonly Guest[];
}

/** Lists the unfinished copies that one of the names selects. `damaged` has the IDs of guests whose disk was removed. */
export function checkFinished(
  { resources, guests }: ClusterView,
  names: readonly string[],
  damaged: ReadonlySet<string>,
): string[] {
  const unfinished = guests.filter(
    ({ id, template, lock, image }) =>
      !template || ['clone', 'create'].includes(lock ?? '') || (image === undefined && !damaged.has(id)),
  );
  return unfinished.flatMap((guest) =>
    names
      .filter((name) => locations.some(({ node }) => selectByName(resources, name, node) === guest.vmid))
      .map((name) => `the name ${name} selects the unfinished ${describeGuest(guest)}`),
  );
}

/** Checks that an original's tags select it, and select nothing in a cluster that does not have it. */
export function checkTags({ resources, guests }: ClusterView, tags: readonly string[], originalId: string) {
  const original = guests.find(({ id }) => id === originalId)?.vmid;
  // Proxmox does not list a guest as a template while its node sends no statistics.
  const isListed = resources.some(({ vmid, template }) => vmid === original && template !== undefined);
  const selected = selectByTags(resources, tags);
  return selected === (isListed ? original : undefined)
    ? []
    : [`the tags ${tags.join(';')} select ${selected ?? 'nothing'} instead of ${original ?? 'nothing'}`];
}
