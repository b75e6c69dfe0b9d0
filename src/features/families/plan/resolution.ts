/** What a clone is to be made of, and where. */
export interface ResolutionRequest {
  readonly family: string;
  /** Name of a channel, or else of a version. */
  readonly channel: string;
  /** Name of the node that the clone is to be on; any of the cluster when absent. */
  readonly node?: string | null;
  readonly clusterId?: string | null;
}

/** Why there is no template to clone from. */
export type ResolutionReason =
  | 'FAMILY_NOT_FOUND'
  | 'CHANNEL_NOT_FOUND'
  | 'CHANNEL_EMPTY'
  | 'REVOKED'
  | 'CLUSTER_NOT_FOUND'
  | 'NODE_NOT_FOUND'
  | 'NODE_AMBIGUOUS'
  | 'NOT_IN_CLUSTER'
  | 'NOT_ON_NODE';

/** A template of the version that is there. */
export interface VersionInstance {
  readonly id: number;
  readonly vmid: number;
  readonly name: string;
  readonly clusterId: string;
  readonly node: string;
  readonly isReplica: boolean;
}

/** What is known of what was asked for. */
export interface ResolutionFacts {
  /** What the family and the channel lead to; undefined where there is no such family. */
  readonly pointer:
    | {
        readonly isChannel: boolean;
        readonly version: string | null;
        readonly revokedFrom: Date | null;
        readonly revokedReason: string | null;
      }
    | undefined;
  /** Ids of the clusters that have the node, or of the cluster that is meant. */
  readonly clusterIds: readonly string[];
  /** By VMID, replicas that are out of date left out. */
  readonly instances: readonly VersionInstance[];
}

/** The template to clone from, or why there is none. */
export interface Resolution {
  readonly family: string;
  readonly version: string | null;
  readonly instance: VersionInstance | null;
  readonly reasonCode: ResolutionReason | null;
  readonly reason: string | null;
}

/** Picks the template to clone from: on the node that is meant, never one of another node. `now`: epoch milliseconds. */
export function resolveTemplate(request: ResolutionRequest, facts: ResolutionFacts, now: number): Resolution {
  const { family } = request;
  const version = facts.pointer?.version ?? null;
  const refusal = checkPointer(request, facts, now) ?? checkLocation(request, facts);
  if (refusal) return { family, version, instance: null, reasonCode: refusal[0], reason: refusal[1] };
  const instance = findVersionInstance(facts.instances, request);
  if (instance) return { family, version, instance, reasonCode: null, reason: null };
  const others = facts.instances.filter(({ clusterId }) => facts.clusterIds.includes(clusterId));
  const where = others.map(({ node, vmid }) => `${node} (${vmid})`).join(', ');
  const elsewhere = where === '' ? 'it is nowhere in that cluster' : `it is on ${where}`;
  const [reasonCode, place] =
    typeof request.node === 'string'
      ? (['NOT_ON_NODE', `node ${request.node}`] as const)
      : (['NOT_IN_CLUSTER', `cluster ${request.clusterId}`] as const);
  const reason = `Version ${version} of ${family} is not on ${place}: ${elsewhere}.`;
  return { family, version, instance: null, reasonCode, reason };
}

/** The template at the place that is meant; an original goes before replicas. */
export function findVersionInstance<Found extends VersionInstance>(
  instances: readonly Found[],
  request: ResolutionRequest,
): Found | undefined {
  const here = instances.filter((one) => matchesLocation(one, request));
  return here.find(({ isReplica }) => !isReplica) ?? here[0];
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
  if (!pointer) return ['FAMILY_NOT_FOUND', `There is no family ${family}.`];
  const { version, isChannel, revokedFrom, revokedReason } = pointer;
  if (version === null && isChannel)
    return ['CHANNEL_EMPTY', `The channel ${family}@${channel} points to no version yet.`];
  if (version === null)
    return ['CHANNEL_NOT_FOUND', `${family} has neither a channel nor a version ${channel}.`];
  if (revokedFrom === null || revokedFrom.getTime() > now) return undefined;
  return ['REVOKED', `Version ${version} of ${family} was revoked: ${revokedReason}`];
}

function checkLocation(
  request: ResolutionRequest,
  { clusterIds }: ResolutionFacts,
): ResolutionFailure | undefined {
  const { node, clusterId } = request;
  const [first, ...others] = clusterIds;
  if (typeof node !== 'string')
    return first === undefined ? ['CLUSTER_NOT_FOUND', `There is no cluster ${clusterId}.`] : undefined;
  const where = typeof clusterId === 'string' ? ` in the cluster ${clusterId}` : '';
  if (first === undefined) return ['NODE_NOT_FOUND', `There is no node ${node}${where}.`];
  if (others.length === 0) return undefined;
  return [
    'NODE_AMBIGUOUS',
    `Several clusters have a node ${node}; say which is meant: ${clusterIds.join(', ')}.`,
  ];
}
