import { defaultVmidRange } from '../../domain/defaults.ts';
import { mapName } from '../../domain/name-map.ts';
import { listCopyRanges } from '../../domain/vmid-rule.ts';
import {
  lacksGuestPrivilege,
  readFormerVmids,
  readLastVmid,
  readReservedVmids,
  updateLeftoverReports,
} from '../../guests/index.ts';
import {
  listClonePrivileges,
  readClusterFacts,
  type ClusterFacts,
  type FactsRequest,
} from '../../inventory/cluster-facts.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { unlessScanSuperseded } from '../../inventory/record/recorder.ts';
import { assumeSmallestSizes } from '../../inventory/storage-sizes.ts';
import { finalPhases } from '../../jobs/index.ts';
import type { NodeEndpoint } from '../../lib/endpoint.ts';
import { describeError } from '../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import {
  getPermissions,
  readAccountAccess,
  type AccountAccess,
  type Permissions,
} from '../../proxmox/endpoints/access.ts';
import { getClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo, toNetworkPath, roles } from '../../proxmox/privileges.ts';
import { readClusterEvaluation } from '../placements/index.ts';
import { listFailures, type PlanRequest } from '../replication/index.ts';
import {
  confirmLinkedCluster,
  expireLinkedClusters,
  getClient,
  getReader,
  loadLinkSide,
  observeLinkedCluster,
  type LinkContext,
} from './context.ts';
import { checkPlanFirewalls } from './firewalls.ts';
import { type Link } from './link.ts';
import { planLink } from './plan/planner.ts';
import { findCloudInitBlocker } from './plan/source-account.ts';
import type { EndpointFacts, LinkPlan, LinkPlanInput } from './plan/types.ts';

export interface LinkPlanOptions {
  /** The current state of the source cluster, as read from Proxmox. */
  observation: ClusterObservation;
  /** The state of the target cluster, if a scan has just read it. */
  target?: ClusterObservation;
  request?: PlanRequest;
  postponed?: LinkPlanInput['postponed'];
  signal?: AbortSignal;
}

/** A link plan and the data it was computed from. */
export interface LinkPlanResult {
  target: ClusterObservation;
  plan: LinkPlan;
  input: LinkPlanInput;
}

/**
 * Reads the target cluster and plans a link's transfers. If the plan contains transfers, queries each target
 * node and plans again. After a database loss, this is the only way to detect a copy that has just arrived.
 */
export async function loadLinkPlan(
  context: LinkContext,
  link: Link,
  options: LinkPlanOptions,
): Promise<LinkPlanResult> {
  if (options.request !== undefined) expireLinkedClusters(context, link);
  const target = options.target ?? (await observeLinkedCluster(context, link.to, options.signal));
  const loaded = await loadPlanInput(context, { link, target, options });
  const source = loaded.source.observation;
  const draft = planLink(
    replaceObservations(loaded, assumeSmallestSizes(source), assumeSmallestSizes(loaded.target.observation)),
  );
  const { signal } = options;
  const input = { ...loaded, firewalls: await checkPlanFirewalls(context, { input: loaded, draft, signal }) };
  const steps = draft.steps.filter(
    ({ sourceVmid }) => input.firewalls.originals.get(sourceVmid)?.code !== 'FIREWALL_OBJECT_MISSING',
  );
  if (steps.length === 0) return { target, plan: planLink(input), input };
  const confirmed = await confirmLinkedCluster(context, target, signal);
  const vmids = steps.map(({ sourceVmid }) => sourceVmid);
  const confirmedInput = replaceObservations(
    input,
    await getReader(context, link.from).addSizes(source, { vmids, signal }),
    await getReader(context, link.to).addSizes(confirmed, { vmids: [], signal }),
  );
  return { target: confirmed, plan: planLink(confirmedInput), input: confirmedInput };
}

function replaceObservations(
  input: LinkPlanInput,
  from: ClusterObservation,
  to: ClusterObservation,
): LinkPlanInput {
  return {
    ...input,
    source: { ...input.source, observation: from },
    target: { ...input.target, observation: to },
  };
}

interface PlanInputQuery {
  link: Link;
  target: ClusterObservation;
  options: LinkPlanOptions;
}

async function loadPlanInput(
  context: LinkContext,
  { link, target, options }: PlanInputQuery,
): Promise<LinkPlanInput> {
  const { observation, request, signal } = options;
  const { prisma } = context.store;
  const paths = listAclPaths(observation, link);
  await unlessScanSuperseded(context.store, target, (store) =>
    updateLeftoverReports(
      { store, client: getClient(context, link.to), observation: target, signal },
      new Date(context.clock.now()),
    ),
  );
  const leftovers = await prisma.leftoverGuest.findMany({ where: { clusterId: link.to, role: 'TRANSFER' } });
  const [source, targetSide, endpoints, facts, reserved, running, evaluation] = await Promise.all([
    loadLinkSide(context, observation),
    loadLinkSide(context, target),
    probeEndpoints(context, { link, paths, signal }),
    readFacts(context, { link, target, options }),
    readReservedVmids(prisma, link.to),
    readRunning(context, link),
    readClusterEvaluation(context, link.from),
  ]);
  // The transfer checks its VMID again when it starts.
  const range = targetSide.policy.vmidRange ?? defaultVmidRange;
  const { vmidRule } = facts.target;
  const [preferred = range] = listCopyRanges(range, vmidRule);
  const vmids = { range, lastUsed: await readLastVmid(prisma, link.to, preferred) };
  const claimed = reserved.union(await readFormerVmids(prisma, link.to, vmidRule));
  return {
    link,
    source: {
      ...source,
      facts: facts.source,
      access: await readSourceAccess(context, observation, facts.source),
    },
    target: { ...targetSide, endpoints, facts: facts.target, vmids, claimed },
    leftovers: leftovers.flatMap(({ reason }) => reason ?? []),
    running,
    failures: evaluation && listFailures(evaluation),
    storedFindings: evaluation?.blockers.filter(({ linkTo }) => linkTo === link.to),
    request,
    postponed: options.postponed,
  };
}

/**
 * Lists the ACL paths to check in the target cluster. They cover guests, and the storages, bridges, devices and files that
 * the transferred templates will use.
 */
function listAclPaths({ templates }: ClusterObservation, link: Link): string[] {
  const details = templates.flatMap((template) => template.details ?? []);
  const storages = details.flatMap(({ disks }) => disks.flatMap(({ storage }) => storage ?? []));
  const bridges = details.flatMap(({ needs }) => needs.networkDevices.map(({ bridge }) => bridge));
  const storagePaths = new Set(storages.map((name) => `/storage/${mapName(link.storage, name)}`));
  const bridgePaths = new Set(bridges.map((name) => toNetworkPath(mapName(link.bridge, name))));
  const devicePaths = details.flatMap(listClonePrivileges).map(({ path }) => path);
  const filePaths = details.flatMap(({ needs }) => needs.files.map(({ storage }) => `/storage/${storage}`));
  return [...new Set(['/', '/vms', ...storagePaths, ...bridgePaths, ...devicePaths, ...filePaths])];
}

/**
 * Reads the cluster details needed to check that the templates can be cloned in the source cluster and that
 * their clones can start in the target cluster.
 */
async function readFacts(
  context: LinkContext,
  { link, target, options: { observation, signal } }: PlanInputQuery,
): Promise<{ source: ClusterFacts; target: ClusterFacts }> {
  const guests = observation.templates.flatMap(({ details }) => details ?? []);
  const read = (
    { clusterId, storages }: ClusterObservation,
    scope: Pick<FactsRequest, 'nodes' | 'sourceNodes' | 'mapBridge'>,
  ) => readClusterFacts({ client: getClient(context, clusterId), guests, storages, signal, ...scope });
  const source = await read(observation, { nodes: [], sourceNodes: listOnlineNodes(observation) });
  const needsPool = lacksGuestPrivilege(source, requiredTo.createGuests, {});
  return {
    source: needsPool
      ? await getReader(context, observation.clusterId).addGuestAccess(source, signal)
      : source,
    target: await read(target, {
      nodes: listOnlineNodes(target),
      mapBridge: (name) => mapName(link.bridge, name),
    }),
  };
}

/** Reads the source account's roles, if a transfer may need a grant. */
async function readSourceAccess(
  context: LinkContext,
  { clusterId, templates }: ClusterObservation,
  facts: ClusterFacts,
): Promise<AccountAccess | undefined> {
  const needsGrant = templates.some((template) => findCloudInitBlocker(template, facts, {}));
  return needsGrant ? ignoreProxmoxError(readAccountAccess(getClient(context, clusterId))) : undefined;
}

async function readRunning({ store }: LinkContext, { from, to }: Link): Promise<ReadonlySet<number>> {
  const steps = await store.prisma.replicationStep.findMany({
    where: { clusterId: from, remoteClusterId: to, phase: { notIn: [...finalPhases] } },
    select: { sourceVmid: true },
  });
  return new Set(steps.map(({ sourceVmid }) => sourceVmid));
}

interface ProbeOptions {
  link: Link;
  /** ACL paths on which the token needs privileges. */
  paths: readonly string[];
  signal?: AbortSignal;
}

/** Connects to each endpoint with the link's token and reads the node name and the token's privileges. */
export function probeEndpoints(context: LinkContext, probe: ProbeOptions): Promise<EndpointFacts[]> {
  return Promise.all(probe.link.endpoints.map((entry) => probeEndpoint(context, entry, probe)));
}

async function probeEndpoint(
  context: LinkContext,
  entry: NodeEndpoint,
  { link, paths, signal }: ProbeOptions,
): Promise<EndpointFacts> {
  const client = context.connect(link, entry);
  const facts: EndpointFacts = { entry };
  try {
    facts.permissions = await readPermissions(client, paths, signal);
    const held = Object.values(facts.permissions);
    if (roles.TemplateHubLink.some((name) => held.some((granted) => !(name in granted))))
      facts.access = await ignoreProxmoxError(readAccountAccess(client));
    const { members } = await getClusterStatus(client, { signal });
    const node = members.find(({ local }) => local)?.name;
    const error = node === undefined ? `${entry.host} did not report its node name` : undefined;
    return { ...facts, node, error };
  } catch (error) {
    signal?.throwIfAborted();
    if (!isProxmoxError(error)) throw error;
    if (error.code !== 'TLS_UNTRUSTED') return { ...facts, error: describeError(error) };
    // The usual advice, to pin the cluster again, does not change a link's own fingerprints.
    const advice = `Run "pvenode cert info" on the node and add its fingerprint to the link's "fingerprint" list, which defaults to the fingerprints of cluster ${link.to}`;
    return { entry, error: `Cannot verify ${entry.host}: ${error.serverMessage}. ${advice}` };
  } finally {
    client.close();
  }
}

/**
 * Reads the token's privileges one path at a time, because the full listing includes only paths with explicit
 * ACL entries.
 */
async function readPermissions(
  client: ProxmoxClient,
  paths: readonly string[],
  signal?: AbortSignal,
): Promise<Permissions> {
  const results = await Promise.all(
    paths.map(async (path) => {
      const granted = await getPermissions(client, { path, signal });
      return [path, granted[path] ?? {}] as const;
    }),
  );
  return Object.fromEntries(results);
}
