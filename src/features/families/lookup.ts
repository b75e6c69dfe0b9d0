import type { Store } from '../../store/store.ts';
import { describeBlockers, readGaps, readVersionBlockers } from './coverage.ts';
import {
  resolveTemplate,
  type Resolution,
  type ResolutionFacts,
  type ResolutionRequest,
  type VersionInstance,
} from './plan/resolution.ts';
import { computeVersionState } from './plan/versions.ts';
import { readResolutionFacts } from './resolution-query.ts';
import { listVisibleFamilies, listVisibleVersions } from './views.ts';

/**
 * Finds the template to clone, within the caller's access scope. If the requested node has no template of its
 * own, the result is a template on shared storage or the reason why the version is not available.
 *
 * @param now - The current time in epoch milliseconds.
 */
export async function lookUpTemplate(
  store: Store,
  request: ResolutionRequest,
  now: number,
): Promise<Resolution> {
  const facts = await readResolutionFacts(store, request);
  const resolution = resolveTemplate(request, facts, now);
  const { reasonCode, reason } = resolution;
  if (reasonCode !== 'CHANNEL_EMPTY' && reasonCode !== 'NOT_ON_NODE' && reasonCode !== 'NOT_IN_CLUSTER')
    return resolution;
  const shared = await findSharedInstance(store, request, facts);
  if (shared) return { ...resolution, instance: shared, reasonCode: null, reason: null };
  const details = await explainUnavailable(store, request, facts, now);
  return { ...resolution, reason: [reason, ...details].join(' ') };
}

/** Finds a template on another online node whose disks the requested node can use (`sharedStorage: skip`). */
async function findSharedInstance(
  { prisma }: Store,
  { node }: ResolutionRequest,
  { instances, clusterIds: [clusterId] }: ResolutionFacts,
): Promise<VersionInstance | undefined> {
  if (typeof node !== 'string') return undefined;
  for (const instance of instances.filter((item) => item.clusterId === clusterId && !item.isReplica)) {
    const { id, vmid: sourceVmid, node: name } = instance;
    const matches = await prisma.template.count({
      where: {
        id,
        onSharedStorage: true,
        cluster: {
          nodes: { some: { name, state: 'ONLINE' } },
          placementDecisions: { some: { sourceVmid, node, status: 'SHARED' } },
        },
      },
    });
    if (matches > 0) return instance;
  }
  return undefined;
}

/** Describes the blockers of the requested version or, if the channel is empty, of the newest pending version. */
async function explainUnavailable(
  store: Store,
  request: ResolutionRequest,
  { pointer, clusterIds }: ResolutionFacts,
  now: number,
): Promise<string[]> {
  const [family] = await listVisibleFamilies(store, { name: request.family });
  const versions = family ? await listVisibleVersions(store, family) : [];
  const requested = versions.find(({ name }) => name === pointer?.version);
  const version = requested ?? versions.find((item) => computeVersionState(item, now) === 'REPLICATING');
  if (!version) return [];
  if (!requested)
    return [
      `Version ${version.name} is not ready.`,
      ...describeBlockers(await readVersionBlockers(store, version.id)),
    ];
  const gaps = await readGaps(store, version.id);
  return describeBlockers(
    gaps.filter(
      ({ clusterId, node }) => clusterIds.includes(clusterId) && (node === null || node === request.node),
    ),
  );
}
