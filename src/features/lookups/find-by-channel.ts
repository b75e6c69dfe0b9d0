/** The first step of a lookup by channel, version or alias. The families feature resolves those through `ChannelSource`. */
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { Evaluation } from '../placements/index.ts';
import { readUnscopedCluster, type LookupContext } from './context.ts';
import { listSharedIds, needsSharedStorage } from './plan/choose-for-node.ts';
import { getOriginalVmid, listServingIds } from './plan/namesakes.ts';
import type {
  Destination,
  FoundImage,
  ImagePointer,
  ResolutionFacts,
  ResolutionRequest,
} from './plan/types.ts';
import type { LookupSubject } from './plan/wait.ts';
import { findServableWithReplicas } from './servable.ts';

/**
 * The queries that the families feature implements for lookups. The first two find the image, and the rest explain a
 * failure.
 */
export interface ChannelSource {
  /** Replaces an alias with its family and channel. Undefined if the request names no alias in those clusters. */
  followAlias(
    context: LookupContext,
    request: ResolutionRequest,
    clusterIds: readonly string[],
  ): Promise<ResolutionRequest | undefined>;
  /** Finds the version that a request means. Undefined if the caller sees no such family. */
  findVersion(
    context: LookupContext,
    request: ResolutionRequest,
  ): Promise<{ pointer: ImagePointer; versionId: number | undefined } | undefined>;
  /** Returns the reason that was given for revoking one of these builds, if any. */
  findRevocationReason(context: LookupContext, buildIds: string[]): Promise<string | undefined>;
  /** Finds the versions that would satisfy a request once they are replicated. Undefined if no version could. */
  findAwaitedVersions(
    context: LookupContext,
    request: ResolutionRequest,
    facts: ResolutionFacts,
  ): Promise<LookupSubject | undefined>;
  /** Returns a function that determines which family a template of the cluster belongs to. */
  loadFamilyLookup(context: LookupContext, clusterId: string): Promise<FamilyLookup>;
  /** Returns sentences that say why the requested version is unavailable. */
  explainUnavailable(
    context: LookupContext & { evaluation: Evaluation },
    request: ResolutionRequest,
    facts: ResolutionFacts,
  ): Promise<string[]>;
}

/** The context of a lookup that may concern a family. */
export interface ChannelContext extends LookupContext {
  readonly channels: ChannelSource;
}

/** Finds the image that a channel or version means. Undefined if the caller sees no such family. */
export async function findImageByChannel(
  context: ChannelContext,
  request: ResolutionRequest,
  { clusterIds, availability }: Destination,
): Promise<FoundImage | undefined> {
  const found = await context.channels.findVersion(context, request);
  if (!found) return undefined;
  const { pointer, versionId } = found;
  if (versionId === undefined) return { pointer, instances: [] };
  const instances = await findServableWithReplicas(context, { versionId });
  const { node } = request;
  if (typeof node !== 'string') return { pointer, instances };
  const inCluster = instances.filter((row) => row.clusterId === clusterIds[0]);
  const own = inCluster.filter((row) => row.node === node);
  // An evaluation is costly, so it is read only to choose between originals or to use shared storage.
  const hasChoice = own.length > 1 && new Set(inCluster.map(getOriginalVmid)).size > 1;
  if (!hasChoice && !needsSharedStorage(inCluster, node, availability)) return { pointer, instances };
  const { originals = [] } = (await readUnscopedCluster(context, clusterIds[0])) ?? {};
  return {
    pointer,
    instances,
    preferredIds: listServingIds(own, originals),
    sharedIds: listSharedIds(originals, node),
  };
}
