import type { Store } from '../../store/store.ts';
import {
  describeGaps,
  listGaps,
  listVersionBlockers,
  readEvaluation,
  type Evaluation,
} from '../placements/index.ts';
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
  const evaluation = await readEvaluation({ store, clock: { now: () => now } });
  const shared = findSharedInstance(evaluation, request, facts);
  if (shared) return { ...resolution, instance: shared, reasonCode: null, reason: null };
  const details = await explainUnavailable({ store, evaluation, now }, request, facts);
  return { ...resolution, reason: [reason, ...details].join(' ') };
}

/** Finds a template on another online node whose disks the requested node can use (`sharedStorage: skip`). */
function findSharedInstance(
  { clusters }: Evaluation,
  { node }: ResolutionRequest,
  { instances, clusterIds: [clusterId] }: ResolutionFacts,
): VersionInstance | undefined {
  const shared = (clusters.find(({ id }) => id === clusterId)?.originals ?? []).filter(({ placements }) =>
    placements.some(
      (item) => item.node === node && item.exclusion?.code === 'SHARED_STORAGE' && item.isUsable,
    ),
  );
  return instances.find((instance) => shared.some(({ id }) => id === instance.id));
}

/** Describes the blockers of the requested version or, if the channel is empty, of the newest pending version. */
async function explainUnavailable(
  { store, evaluation, now }: { store: Store; evaluation: Evaluation; now: number },
  request: ResolutionRequest,
  { pointer, clusterIds }: ResolutionFacts,
): Promise<string[]> {
  const [family] = await listVisibleFamilies(store, { name: request.family });
  const versions = family ? await listVisibleVersions(store, family) : [];
  const requested = versions.find(({ name }) => name === pointer?.version);
  const version = requested ?? versions.find((item) => computeVersionState(item, now) === 'REPLICATING');
  if (!version) return [];
  if (!requested)
    return [
      `Version ${version.name} is not ready.`,
      ...describeGaps(listVersionBlockers(evaluation, version.id)),
    ];
  const gaps = listGaps(evaluation, ({ versionId }) => versionId === version.id);
  return describeGaps(
    gaps.filter(
      ({ clusterId, node }) => clusterIds.includes(clusterId) && (node === null || node === request.node),
    ),
  );
}
