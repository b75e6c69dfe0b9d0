/** Determines what a build of a family would do now. Both BUILD runs and `checkFamilySource` use this. */
import type { ClusterObservation } from '../../inventory/observation.ts';
import { listProvenance } from '../../inventory/proof/provenance.ts';
import { getCluster, type Lease } from '../../jobs/index.ts';
import { reportOn, type Finding } from '../doctor/index.ts';
import {
  findFatalSettings,
  listSourceWarnings,
  type FamilySpec,
  type ImageSource,
} from '../families/index.ts';
import { findAliasConflict, suggestAlias } from '../placements/index.ts';
import { scanOnce, readPolicy, type ReplicationRuntime } from '../replication/index.ts';
import { isBuiltFrom, readUnconfirmedVersions } from './confirmation.ts';
import { discoverRelease } from './discovery/discover.ts';
import type { Downloader } from './discovery/download.ts';
import { DiscoveryError, isNotFound } from './discovery/errors.ts';
import type { ImageRelease } from './discovery/release.ts';
import { readPastBuilds } from './history.ts';
import {
  decideBuild,
  findFallbackRelease,
  type BuildDecision,
  type DecisionInput,
  type PastBuild,
} from './plan/decision.ts';
import type { BuildPlacement } from './plan/placement.ts';
import { checkPreconditions, type Preflight } from './preflight.ts';
import { createRecipe, hashSettings } from './recipe.ts';
import { sortBuilds } from './source-status.ts';

export interface BuildContext {
  readonly engine: ReplicationRuntime;
  readonly download: Downloader;
}

export interface CheckRequest extends Pick<DecisionInput, 'force' | 'retry' | 'isAdmin'> {
  readonly family: string;
  readonly source: ImageSource;
  readonly lease?: Lease;
  readonly signal?: AbortSignal;
}

export interface SourceCheck extends Preflight {
  readonly family: string;
  /** The newest published image or, if that was rolled back, the one in use. Undefined if it could not be found or verified. */
  readonly release: ImageRelease | undefined;
  /** BLOCKED includes failures of discovery and, if a build is needed, of the preconditions. */
  readonly decision: BuildDecision;
  readonly observation: ClusterObservation;
}

/**
 * Discovers and verifies the newest image, compares it with the earlier builds and checks the preconditions.
 * Changes nothing in Proxmox.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`
 * @throws {ProxmoxError}
 */
export async function checkSource(context: BuildContext, request: CheckRequest): Promise<SourceCheck> {
  const { engine } = context;
  const { family, source, lease, signal } = request;
  const cluster = getCluster(engine, source.cluster);
  const found = await discover(context, request);
  const release = found instanceof DiscoveryError ? undefined : found;
  // The scan restores builds that the database has lost, and notices deleted templates and disks.
  cluster.reader.note('volumes-needed');
  const observation = await scanOnce({ engine, cluster, lease, signal });
  const policy = await readPolicy(engine, cluster.id);
  const preflight = await checkPreconditions({
    client: cluster.client,
    family,
    source,
    policy,
    observation,
    url: release?.url,
    signal,
  });
  const checks = [...checkRecipe(source), ...preflight.checks];
  const result = { ...preflight, checks, family, release, observation };
  if (found instanceof DiscoveryError)
    return { ...result, decision: { action: 'BLOCKED', code: found.code, message: found.message } };

  const recipeHash = hashSettings(createRecipe(source));
  const builds = (await readPastBuilds(engine, family, observation)).map((build) =>
    isBuiltFrom(engine.store.vault, build, source) ? { ...build, recipeHash } : build,
  );
  const unconfirmed = await readUnconfirmedVersions(engine.store, [{ name: family, source }]);
  const chosen = await chooseRelease(context, {
    ...request,
    release: found,
    recipeHash,
    clusterId: cluster.id,
    builds,
    now: engine.clock.now(),
    unconfirmedVersion: unconfirmed.get(family),
    unreadNode:
      preflight.placement && (await findUnreadNode(engine, observation, { builds, ...preflight.placement })),
  });
  const failures = checks.filter(({ severity }) => severity === 'ERROR');
  const [first] = failures;
  if (chosen.decision.action !== 'BUILD' || first === undefined) return { ...result, ...chosen };
  const message = failures.map((failure) => failure.message).join('\n');
  return { ...result, ...chosen, decision: { action: 'BLOCKED', code: first.code, message } };
}

/** Decides about the image in use after a rollback, if the publisher still has it, and otherwise about the newest. */
async function chooseRelease(
  { download }: BuildContext,
  input: DecisionInput & Pick<CheckRequest, 'signal'>,
): Promise<Pick<SourceCheck, 'release' | 'decision'>> {
  const decide = (release: ImageRelease) => ({ release, decision: decideBuild({ ...input, release }) });
  const release = findFallbackRelease(input);
  if (release === undefined) return decide(input.release);
  const fallback = decide(release);
  if (fallback.decision.action !== 'BUILD') return fallback;
  // Some mirrors reject HEAD requests. This download ends at the size limit, and only its status matters.
  const isGone = await download(release.url, input.signal).then(() => false, isNotFound);
  input.signal?.throwIfAborted();
  return isGone ? decide(input.release) : fallback;
}

/** A family from the clusters file or from the database can have settings that the API refuses. */
function checkRecipe(source: ImageSource): Finding[] {
  const { warn, fail } = reportOn('builds');
  return [
    ...findFatalSettings(source).map(({ path, message }) =>
      fail('INVALID_CLOUD_CONFIG', `source.${path.join('.')} ${message}`),
    ),
    ...listSourceWarnings(source).map((message) => warn('SETTING_INEFFECTIVE', `source.${message}`)),
  ];
}

/** Warns about each alias whose name is taken. That does not block a build, because other guests must not stop updates. */
export function checkAliases(
  { name, aliases }: FamilySpec,
  scan: ClusterObservation,
  families: readonly FamilySpec[],
): Finding[] {
  const findConflict = (alias: string) => findAliasConflict(alias, { name, scan, families });
  return Object.entries(aliases).flatMap(([channel, alias]) => {
    const conflict = findConflict(alias);
    if (!conflict) return [];
    const setting = `"aliases: { ${channel}: ${suggestAlias(alias, findConflict)} }"`;
    const message = `The name ${alias} is taken: ${conflict.message}. Tools that clone by name may get the wrong image. Free the name, or set ${setting} in the definition of family ${name}`;
    return reportOn('builds').warn('ALIAS_TAKEN', message);
  });
}

async function discover(
  { engine, download }: BuildContext,
  { source, signal }: CheckRequest,
): Promise<ImageRelease | DiscoveryError> {
  try {
    return await discoverRelease(source, { download, now: new Date(engine.clock.now()), signal });
  } catch (error) {
    if (error instanceof DiscoveryError) return error;
    throw error;
  }
}

/**
 * Finds a node whose unreadable guests may include a build that the database lacks. If a template of the newest known
 * build is readable, its successor would be, too. On shared storage, however, one node has all of them. Only an
 * unknown guest in the pool and VMID range of builds counts, so that users' guests hold back no update.
 */
async function findUnreadNode(
  { store: { prisma, vault } }: ReplicationRuntime,
  observation: ClusterObservation,
  { builds, pool, vmids }: BuildPlacement & { builds: readonly PastBuild[] },
): Promise<string | undefined> {
  const { clusterId, guests, nodes } = observation;
  const newest = sortBuilds(builds).findLast(({ state, revocation }) => state === 'SUCCEEDED' && !revocation);
  if (!newest || listProvenance(vault, observation).some(({ token }) => token === newest.token))
    return undefined;
  const known = await prisma.template.findMany({
    where: { clusterId, state: { not: 'MISSING' }, buildId: { not: null } },
    select: { vmid: true },
  });
  const candidates = guests.filter(
    (guest) =>
      guest.template !== false &&
      guest.pool === pool &&
      (!vmids || (vmids.first <= guest.vmid && guest.vmid <= vmids.last)) &&
      !known.some(({ vmid }) => vmid === guest.vmid),
  );
  return nodes.find(({ name, listed }) => !listed && candidates.some(({ node }) => node === name))?.name;
}
