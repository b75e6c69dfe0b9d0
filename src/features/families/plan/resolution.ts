import type { CloneObstacle } from '../../../inventory/cloneable.ts';
import type { EvaluatedOriginal } from '../../placements/index.ts';

/** A request to find the template to clone for a given family, channel and location. */
export interface ResolutionRequest {
  /** A family name, an alias in the cluster or, if it is neither and the channel is `latest`, a template name. */
  readonly family: string;
  /** A channel name or a version name. If both exist with this name, the channel is used. */
  readonly channel: string;
  /** The node on which the clone will be created. Defaults to any node of the cluster. */
  readonly node?: string | null;
  readonly clusterId?: string | null;
  /** Whether the template is chosen for later use, so that a present outage must not change the choice. */
  readonly ignoreObstacles?: boolean;
}

export type ResolutionReason =
  | 'FAMILY_NOT_FOUND'
  | 'CHANNEL_NOT_FOUND'
  | 'CHANNEL_EMPTY'
  | 'REVOKED'
  | 'CLUSTER_NOT_FOUND'
  | 'NODE_NOT_FOUND'
  | 'NODE_AMBIGUOUS'
  | 'NAME_AMBIGUOUS'
  | 'NOT_IN_CLUSTER'
  | 'NOT_ON_NODE'
  | 'NOT_CLONEABLE';

/** An existing template, either an original or a replica, that belongs to a family version. */
export interface VersionInstance {
  readonly id: number;
  readonly vmid: number;
  readonly name: string;
  readonly clusterId: string;
  readonly node: string;
  readonly isReplica: boolean;
  /** Why Proxmox cannot clone it on its own node at present. */
  readonly obstacle?: CloneObstacle;
}

/** The stored data needed to find the template to clone for a family, channel and node. */
export interface ResolutionFacts {
  /** The version that the channel points to. Undefined if the family does not exist. */
  readonly pointer:
    | {
        readonly isChannel: boolean;
        readonly version: string | null;
        readonly revokedFrom: Date | null;
        readonly revokedReason: string | null;
        /** Only for a template name: the VMIDs of the originals that it matches at the requested location. */
        readonly originals?: readonly number[];
      }
    | undefined;
  /** IDs of the clusters that match the requested node and cluster. */
  readonly clusterIds: readonly string[];
  /** The version's templates, sorted by VMID. Outdated replicas are excluded. */
  readonly instances: readonly VersionInstance[];
}

/** The template to clone, or the reason why none is available. */
export interface Resolution {
  readonly family: string;
  readonly version: string | null;
  readonly instance: VersionInstance | null;
  readonly reasonCode: ResolutionReason | null;
  readonly reason: string | null;
}

/**
 * Selects the template to clone. Never falls back to a node other than the requested one. `now` is in epoch
 * milliseconds.
 */
export function resolveTemplate(request: ResolutionRequest, facts: ResolutionFacts, now: number): Resolution {
  const { family } = request;
  const version = facts.pointer?.version ?? null;
  const rejection =
    checkPointer(request, facts, now) ?? checkLocation(request, facts) ?? checkName(family, facts);
  if (rejection) return { family, version, instance: null, reasonCode: rejection[0], reason: rejection[1] };
  const instance = findVersionInstance(facts.instances, request);
  if (instance) return offerInstance({ family, version }, instance, instance.obstacle);
  const others = facts.instances.filter(
    ({ clusterId, obstacle }) => facts.clusterIds.includes(clusterId) && !obstacle,
  );
  const where = others.map(({ node, vmid }) => `${node} (${vmid})`).join(', ');
  const elsewhere =
    where === '' ? 'no node in that cluster has a usable copy' : `it is available on ${where}`;
  const [reasonCode, location] =
    typeof request.node === 'string'
      ? (['NOT_ON_NODE', `node ${request.node}`] as const)
      : (['NOT_IN_CLUSTER', `cluster ${request.clusterId}`] as const);
  const reason = `${describe(family, version)} is not on ${location}: ${elsewhere}.`;
  return { family, version, instance: null, reasonCode, reason };
}

/** Resolves a request to the template that was found for it, unless an obstacle keeps it from being cloned. */
export function offerInstance(
  { family, version }: Pick<Resolution, 'family' | 'version'>,
  instance: VersionInstance,
  obstacle: CloneObstacle | undefined,
): Resolution {
  if (!obstacle) return { family, version, instance, reasonCode: null, reason: null };
  const reason = `${describe(family, version)} cannot be cloned. ${obstacle.message}.`;
  return { family, version, instance: null, reasonCode: 'NOT_CLONEABLE', reason };
}

/** Tells the client to repeat a failed lookup. `wait` is a sentence that says what the lookup waits for. */
export function postpone({ family, version }: Resolution, wait: string): Resolution {
  const reason = `${describe(family, version)} cannot be cloned yet. ${wait} Try again later.`;
  return { family, version, instance: null, reasonCode: 'NOT_CLONEABLE', reason };
}

/** Returns the template at the requested location, preferring one that can be cloned, and then an original. */
function findVersionInstance(
  instances: readonly VersionInstance[],
  request: ResolutionRequest,
): VersionInstance | undefined {
  const matches = instances.filter((instance) => matchesLocation(instance, request));
  const cloneable = matches.filter(({ obstacle }) => !obstacle);
  return cloneable.find(({ isReplica }) => !isReplica) ?? cloneable[0] ?? matches[0];
}

/**
 * Resolves a name that several originals have, if one of them takes the place of all others: the one that serves the
 * requested node or, without a node, any of them, preferably one that is online and selected.
 */
export function findMergedInstance(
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

type ResolutionFailure = readonly [ResolutionReason, string];

function matchesLocation({ clusterId, node }: VersionInstance, request: ResolutionRequest): boolean {
  const isCluster = typeof request.clusterId !== 'string' || request.clusterId === clusterId;
  return isCluster && (typeof request.node !== 'string' || request.node === node);
}

function checkPointer(
  { family, channel }: ResolutionRequest,
  { pointer }: ResolutionFacts,
  now: number,
): ResolutionFailure | undefined {
  const kind = channel === 'latest' ? 'family or template' : 'family';
  if (!pointer) return ['FAMILY_NOT_FOUND', `No ${kind} is named ${family}.`];
  const { version, isChannel, revokedFrom, revokedReason } = pointer;
  if (version === null && isChannel)
    return ['CHANNEL_EMPTY', `Channel ${family}@${channel} does not point to a version yet.`];
  if (version === null && !pointer.originals)
    return ['CHANNEL_NOT_FOUND', `Family ${family} has no channel or version named ${channel}.`];
  if (revokedFrom === null || revokedFrom.getTime() > now) return undefined;
  return ['REVOKED', `${describe(family, version)} was revoked: ${revokedReason}`];
}

function describe(name: string, version: string | null): string {
  return version === null ? `Template ${name}` : `Version ${version} of ${name}`;
}

function checkName(name: string, { pointer }: ResolutionFacts): ResolutionFailure | undefined {
  if (!pointer?.originals || pointer.originals.length <= 1) return undefined;
  const vmids = pointer.originals.join(', ');
  return ['NAME_AMBIGUOUS', `Several templates are named ${name} (${vmids}). Rename all but one.`];
}

function checkLocation(
  request: ResolutionRequest,
  { clusterIds }: ResolutionFacts,
): ResolutionFailure | undefined {
  const { node, clusterId } = request;
  const [first, ...others] = clusterIds;
  if (typeof node !== 'string')
    return first === undefined ? ['CLUSTER_NOT_FOUND', `Cluster ${clusterId} does not exist.`] : undefined;
  const where = typeof clusterId === 'string' ? ` in cluster ${clusterId}` : '';
  if (first === undefined) return ['NODE_NOT_FOUND', `Node ${node} does not exist${where}.`];
  if (others.length === 0) return undefined;
  return [
    'NODE_AMBIGUOUS',
    `Several clusters have a node named ${node}. Specify one of: ${clusterIds.join(', ')}.`,
  ];
}
