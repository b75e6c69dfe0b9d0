/** Turns the facts of a lookup into its result: a template, or the reason why there is none. */
import { findCloneBlocker, type Availability } from '../../../inventory/cloneable.ts';
import { suggestAlternatives } from '../../../lib/suggestions.ts';
import { chooseForNode } from './choose-for-node.ts';
import type {
  Candidates,
  Resolution,
  ResolutionFacts,
  ResolutionReason,
  ResolutionRequest,
  VmidFacts,
  VmidRequest,
} from './types.ts';

/** Selects the template to clone for a name or a channel. `now` is in epoch milliseconds. */
export function resolveTemplate(request: ResolutionRequest, facts: ResolutionFacts, now: number): Resolution {
  const { name } = request;
  const version = facts.pointer?.version ?? null;
  const rejection =
    checkPointer(request, facts, now) ?? checkLocation(request, facts) ?? checkName(name, facts);
  if (rejection) return { name, version, instance: null, reasonCode: rejection[0], reason: rejection[1] };
  const instances = facts.instances.filter(({ clusterId }) => clusterId === facts.clusterIds[0]);
  return selectTemplate({ ...request, version }, { ...facts, instances }, facts.availability);
}

/** Selects the template to clone for a VMID. */
export function resolveVmid(request: VmidRequest, facts: VmidFacts): Resolution {
  const subject = { name: String(request.vmid), version: null };
  const rejection = checkVmid(request, facts);
  if (rejection) return { ...subject, instance: null, reasonCode: rejection[0], reason: rejection[1] };
  return selectTemplate({ ...request, ...subject }, facts.image ?? { instances: [] }, facts.availability);
}

/** Chooses among the templates of one cluster, or explains why the requested location can clone none of them. */
function selectTemplate(
  request: Pick<Resolution, 'name' | 'version'> & Pick<ResolutionRequest, 'node' | 'clusterId'>,
  candidates: Candidates,
  availability: Availability,
): Resolution {
  const { name, version } = request;
  const choice = chooseForNode(candidates, request.node, availability);
  if (choice?.blocker) {
    const reason = `${describe(name, version)} cannot be cloned. ${choice.blocker.message}.`;
    return { name, version, instance: null, reasonCode: 'NOT_CLONEABLE', reason };
  }
  if (choice) return { name, version, instance: choice.template, reasonCode: null, reason: null };
  const others = candidates.instances.filter(
    (row) => row.node !== null && !findCloneBlocker(row, row.node, availability),
  );
  const where = others.map(({ node, vmid }) => `${node} (${vmid})`).join(', ');
  const elsewhere =
    where === '' ? 'no node in that cluster has a usable copy' : `it is available on ${where}`;
  const [reasonCode, location] =
    typeof request.node === 'string'
      ? (['NOT_ON_NODE', `node ${request.node}`] as const)
      : (['NOT_IN_CLUSTER', `cluster ${request.clusterId}`] as const);
  const reason = `${describe(name, version)} is not on ${location}: ${elsewhere}.`;
  return { name, version, instance: null, reasonCode, reason };
}

/** Tells the client to repeat a failed lookup. `wait` is a sentence that says what the lookup waits for. */
export function toRetryLater({ name, version }: Resolution, wait: string): Resolution {
  const reason = `${describe(name, version)} cannot be cloned yet. ${wait} Try again later.`;
  return { name, version, instance: null, reasonCode: 'NOT_CLONEABLE', reason, isPending: true };
}

type ResolutionFailure = readonly [ResolutionReason, string];

function checkVmid({ vmid, node }: VmidRequest, facts: VmidFacts): ResolutionFailure | undefined {
  const { clusterIds, image, availability } = facts;
  if (clusterIds.length > 1)
    return [
      'VMID_AMBIGUOUS',
      `Several clusters have a template ${vmid} and a node ${node}. Set "clusterId" to one of: ${clusterIds.join(', ')}.`,
    ];
  // A cluster that was never scanned has no nodes on record.
  const nodes = availability.nodes.map(({ name }) => name).sort();
  if (image && typeof node === 'string' && nodes.length > 0 && !nodes.includes(node))
    return ['NODE_NOT_FOUND', `${image.clusterId} has no node "${node}"${suggestAlternatives(node, nodes)}`];
  if (facts.isRevoked) return ['REVOKED', `Template ${vmid} was revoked.`];
  return image ? undefined : ['TEMPLATE_NOT_FOUND', `No template that may be cloned has VMID ${vmid}.`];
}

function checkPointer(
  { name, channel }: ResolutionRequest,
  { pointer }: ResolutionFacts,
  now: number,
): ResolutionFailure | undefined {
  if (!pointer)
    return channel === 'latest'
      ? ['TEMPLATE_NOT_FOUND', `No family or template is named ${name}.`]
      : ['FAMILY_NOT_FOUND', `No family is named ${name}.`];
  const { version, isChannel, revokedFrom, revokedReason } = pointer;
  if (pointer.isAmbiguous)
    return [
      'NAME_AMBIGUOUS',
      `Family ${name} has both a channel and a version named ${channel}. Use another channel, and remove this one.`,
    ];
  if (version === null && isChannel)
    return ['CHANNEL_EMPTY', `Channel ${name}@${channel} does not point to a version yet.`];
  if (version === null && !pointer.matchingVmids)
    return ['CHANNEL_NOT_FOUND', `Family ${name} has no channel or version named ${channel}.`];
  if (revokedFrom === null || revokedFrom.getTime() > now) return undefined;
  return ['REVOKED', `${describe(name, version)} was revoked: ${revokedReason}`];
}

function describe(name: string, version: string | null): string {
  return version === null ? `Template ${name}` : `Version ${version} of ${name}`;
}

function checkName(name: string, { pointer }: ResolutionFacts): ResolutionFailure | undefined {
  if (!pointer?.matchingVmids || pointer.matchingVmids.length <= 1) return undefined;
  const vmids = pointer.matchingVmids.join(', ');
  return [
    'NAME_AMBIGUOUS',
    `Several templates are named ${name} (${vmids}). Rename all but one, or look one up by its VMID.`,
  ];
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
