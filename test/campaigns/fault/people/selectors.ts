/** Selects templates as Terraform, Packer and the Kubernetes controllers do. Uses no product code. */
import { z } from 'zod';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import { administratorToken, describeGuest, locations, type Guest } from './world.ts';

/** The name and the template flag come from statistics, which are up to 10 s old and can be missing. */
const resourceSchema = z.object({
  vmid: z.int(),
  node: z.string(),
  name: z.string().optional(),
  template: z.int().optional(),
  tags: z.string().optional(),
});
const responseSchema = z.object({ data: z.array(resourceSchema) });

export type Resource = z.infer<typeof resourceSchema>;

/** Returns the first guest with the name on the node, otherwise the first anywhere. It need not be a template. */
export function selectByName(resources: readonly Resource[], name: string, node: string): number | undefined {
  const matches = resources.filter((resource) => resource.name === name);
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

/** Lists the unfinished copies that one of the names selects. `damaged` has the IDs of guests whose disk people removed. */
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

/**
 * Returns the copy that must keep the alias of a channel that was lost with the database, so that tools go on
 * working until the next promotion. `former` has the guests that had the alias on one node at the time of the loss.
 */
export function findKeptHolder(
  former: readonly Guest[],
  alias: string,
  isUnsafe: (guest: Guest) => boolean,
): Guest | undefined {
  const usable = former.filter(
    (guest) =>
      guest.image !== undefined && !isUnsafe(guest) && !guest.name.endsWith(`-outdated-${guest.vmid}`),
  );
  return usable.find(({ name }) => name === alias) ?? usable[0];
}

export interface AliasExpectation {
  readonly alias: string;
  readonly node: string;
  /** The guest that Template Hub's lookup returns for the node, or that keeps the alias of a lost channel. */
  readonly served: Guest | undefined;
  /** Whether `served` is a user's original, which keeps its name, so that a replica must carry the alias. */
  readonly isOriginal: boolean;
  /** IDs of the guests that Template Hub must not touch. */
  readonly foreign: ReadonlySet<string>;
  /** Whether the status reports that names in the cluster cannot be updated. */
  readonly isReported: boolean;
  /** Whether the status reports a problem with copying `served` to the node. */
  readonly isCopyMissing?: boolean;
  /** Whether a copy is revoked or edited. */
  readonly isUnsafe: (guest: Guest) => boolean;
}

/** Checks that a node has one holder of the alias, which agrees with the lookup, or none if the lookup fails. */
export function checkAlias(
  { resources, guests }: ClusterView,
  { alias, node, served, isOriginal, foreign, isReported, isCopyMissing, isUnsafe }: AliasExpectation,
): string[] {
  const named = guests.filter(({ name }) => name === alias);
  const rivals = named.filter(({ id }) => foreign.has(id));
  const holders = named.filter((guest) => guest.node === node && !foreign.has(guest.id));
  // An original is never renamed, so nothing can carry the alias while the copy next to it cannot be made.
  if (isOriginal && isCopyMissing && holders.length === 0) return [];
  const agrees = ({ vmid, image, config }: Guest) =>
    isOriginal
      ? image === served?.image && config['ciuser'] === served?.config['ciuser']
      : vmid === served?.vmid;
  const isSelected = ({ vmid }: Guest) =>
    [vmid, rivals.find((rival) => rival.node === node)?.vmid ?? vmid].includes(
      selectByName(resources, alias, node) ?? 0,
    );
  // While a user's guest has the name, the alias must not move, but it must leave an unsafe copy.
  const isRight =
    rivals.length > 0 && isReported
      ? holders.length <= 1 && !holders.some(isUnsafe)
      : holders.length === (served ? 1 : 0) && holders.every((guest) => agrees(guest) && isSelected(guest));
  const found = holders.map(describeGuest).join(' and ') || 'nothing';
  const expected = served ? describeGuest(served) : 'nothing';
  return isRight ? [] : [`${alias} on ${node} is ${found}, but the lookup returns ${expected}`];
}
