/**
 * The second step of a lookup: which of an image's templates a node clones.
 *
 * A lookup by VMID uses `chooseNearest`, and a lookup by name or channel uses the other functions. Both prefer the
 * node's own template, but they differ about shared storage. `chooseNearest` accepts any template that Proxmox can
 * clone to the node. `chooseShared` accepts only an original, and only if the policy plans no copy for that reason.
 */
import { findCloneObstacle, type Availability } from '../../../inventory/cloneable.ts';
import type { EvaluatedOriginal, Evaluation } from '../../placements/index.ts';
import type { ServableTemplate } from '../servable.ts';
import type { ResolutionFacts, ResolutionRequest, VersionInstance } from './types.ts';

/**
 * Chooses the instance to clone to a node: the one on that node, or else one on shared storage that the node has.
 * Returns null if Proxmox would refuse each of them. A node whose state is unknown is assumed to work.
 */
export function chooseNearest(
  instances: readonly ServableTemplate[],
  target: string,
  availability: Availability,
): ServableTemplate | null {
  const usable = instances.filter((row) => !findCloneObstacle(row, target, availability));
  const isOnline = ({ node }: ServableTemplate) =>
    availability.nodes.some(({ name, state }) => name === node && state === 'ONLINE');
  return usable.find(({ node }) => node === target) ?? usable.find(isOnline) ?? usable[0] ?? null;
}

/** Returns the template at the requested location, preferring one that can be cloned, and then an original. */
export function chooseAtLocation(
  instances: readonly VersionInstance[],
  request: ResolutionRequest,
): VersionInstance | undefined {
  const matches = instances.filter((instance) => matchesLocation(instance, request));
  const cloneable = matches.filter(({ obstacle }) => !obstacle);
  return cloneable.find(({ isReplica }) => !isReplica) ?? cloneable[0] ?? matches[0];
}

function matchesLocation({ clusterId, node }: VersionInstance, request: ResolutionRequest): boolean {
  const isCluster = typeof request.clusterId !== 'string' || request.clusterId === clusterId;
  return isCluster && (typeof request.node !== 'string' || request.node === node);
}

/** Finds a template on another online node whose disks the requested node can use (`sharedStorage: skip`). */
export function chooseShared(
  { clusters }: Evaluation,
  { node }: ResolutionRequest,
  { instances, clusterIds: [clusterId] }: ResolutionFacts,
) {
  const originals = clusters.find(({ id }) => id === clusterId)?.originals ?? [];
  const shared = instances.flatMap((instance) => {
    const placement = originals
      .find(({ id }) => id === instance.id)
      ?.placements.find((item) => item.node === node);
    const isShared = placement?.exclusion?.code === 'SHARED_STORAGE' && placement.isUsable;
    return isShared ? { instance, obstacle: placement.cloneObstacle ?? instance.obstacle } : [];
  });
  return shared.find(({ obstacle }) => !obstacle) ?? shared[0];
}

/**
 * Resolves a name that several originals have, if one of them takes the place of all others: the one that serves the
 * requested node or, without a node, any of them, preferably one that is online and selected.
 */
export function chooseMerged(
  { node }: ResolutionRequest,
  { pointer, instances }: ResolutionFacts,
  originals: readonly EvaluatedOriginal[],
): VersionInstance | undefined {
  const vmids = pointer?.originals ?? [];
  const matches = originals
    .filter(({ vmid }) => vmids.includes(vmid))
    .flatMap((original) =>
      original.placements
        .filter((placement) => placement.node === (node ?? original.node))
        .map((placement) => ({ ...placement, source: original })),
    )
    .sort((a, b) => Number(b.cloneable) - Number(a.cloneable) || Number(!b.exclusion) - Number(!a.exclusion));
  const chosen = matches.find(({ source: { vmid } }) => {
    const replaced = matches.filter(({ servedBy, source }) =>
      node ? servedBy === vmid : source.mergedWith.includes(vmid),
    );
    return replaced.length === vmids.length - 1;
  });
  return instances.find(({ id }) => id === chosen?.templateId);
}

/** Where the requested node has templates of several merged originals, leaves only those that serve the node. */
export function keepServing(
  { node }: ResolutionRequest,
  facts: ResolutionFacts,
  originals: readonly EvaluatedOriginal[],
): ResolutionFacts {
  const onNode = facts.instances.filter((instance) => instance.node === node);
  const passedOver = new Set(
    originals
      .flatMap(({ placements }) => placements)
      .flatMap((item) => (item.node === node && item.servedBy !== undefined ? item.templateId : [])),
  );
  if (onNode.every(({ id }) => passedOver.has(id))) return facts;
  return { ...facts, instances: facts.instances.filter(({ id }) => !passedOver.has(id)) };
}
