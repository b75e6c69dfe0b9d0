/** Checks whether a cluster can build a family's image, without changing anything. */
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { readSizes } from '../../inventory/storage-sizes.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listPools, readPrivileges } from '../../proxmox/endpoints/access.ts';
import { getNodeVersion } from '../../proxmox/endpoints/nodes.ts';
import { getUrlSize } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { newGuestPath, requiredTo } from '../../proxmox/privileges.ts';
import { readGrantCommands, type PrivilegeRequirement } from '../doctor/index.ts';
import type { ImageSource } from '../families/index.ts';
import type { ReplicationPolicy } from '../replication/index.ts';
import { listStagingFiles } from './handlers/staging.ts';
import { isNamedLikeBuild } from './plan/decision.ts';
import {
  getBuildRequirements,
  isStagingOnly,
  listBuildRequirements,
  placeBuild,
  supportsImport,
  type BuildCheck,
  type BuildPlacement,
  type PlacementInput,
} from './plan/placement.ts';

export interface PreflightInput {
  readonly client: ProxmoxClient;
  readonly family: string;
  readonly source: ImageSource;
  readonly policy: ReplicationPolicy;
  /** A scan of the source's cluster. */
  readonly observation: ClusterObservation;
  /** The image's URL, if it has been discovered. Without it, the space check assumes a typical size. */
  readonly url?: string;
  readonly signal?: AbortSignal;
}

export interface Preflight {
  /** The problems that were found. Empty if there are none. */
  readonly checks: readonly BuildCheck[];
  /** Where the build would run. Undefined if any check failed. */
  readonly placement?: BuildPlacement;
}

/**
 * Checks the Proxmox VE version, storages, space, privileges, pool and bridge for a build.
 *
 * @throws {ProxmoxError}
 */
export async function checkPreconditions(input: PreflightInput): Promise<Preflight> {
  const blocker = findClusterBlocker(input.observation);
  if (blocker) return { checks: [{ level: 'fail', ...blocker }] };
  const { client, source, observation, signal } = input;
  const facts = await readClusterFacts({
    client,
    guests: [getBuildRequirements(source)],
    nodes: listOnlineNodes(observation),
    storages: observation.storages,
    signal,
  });
  const sized = await readSizes(client, { ...observation, templates: [] }, { vmids: [], signal });
  const result = placeBuild({
    ...input,
    observation: sized,
    facts,
    imageBytes: await readImageSize({ ...input, facts }),
  });
  const placement = 'placement' in result ? result.placement : undefined;
  const version = placement
    ? (await getNodeVersion(client, placement.node, { signal })).version
    : observation.version;
  // The commands that fix other problems would not work on an old version.
  if (version !== undefined && !supportsImport(version)) {
    const message = `Proxmox VE ${version} cannot import cloud images. Upgrade to 8.4 or newer`;
    return { checks: [{ level: 'fail', code: 'VERSION_UNSUPPORTED', message }] };
  }
  if ('failure' in result) return { checks: [result.failure] };
  const checks = [...(await checkPlacement(input, result.placement)), ...result.checks];
  return { checks, placement: checks.some(({ level }) => level === 'fail') ? undefined : placement };
}

function findClusterBlocker({ reachable, failure, guestsHidden, quorate }: ClusterObservation) {
  if (!reachable) return failure ?? { code: 'UNREACHABLE', message: 'The cluster is unreachable' };
  const noQuorum = { code: 'NO_QUORUM', message: 'The cluster has no quorum and cannot accept changes' };
  return guestsHidden ?? (quorate === false ? noQuorum : undefined);
}

/** Failures are ignored: some mirrors reject HEAD requests, and the download reports any real problem. */
async function readImageSize({
  client,
  url,
  signal,
  ...input
}: PreflightInput & PlacementInput): Promise<number | undefined> {
  const draft = placeBuild({ ...input, imageBytes: 0 });
  if (url === undefined || !('placement' in draft)) return undefined;
  return ignoreProxmoxError(getUrlSize(client, draft.placement.node, { url, signal }));
}

async function checkPlacement(input: PreflightInput, placement: BuildPlacement): Promise<BuildCheck[]> {
  const checks: BuildCheck[] = [];
  for (const requirement of listBuildRequirements(placement))
    checks.push(...(await checkPrivileges(input, requirement, placement)));
  return [
    ...checks,
    ...(await checkPool(input, placement)),
    ...(await checkStagingFiles(input, placement)),
    ...checkUnfinishedGuests(input),
  ];
}

async function checkPrivileges(
  { client, signal }: PreflightInput,
  requirement: PrivilegeRequirement,
  { imports, seeds = imports }: BuildPlacement,
): Promise<BuildCheck[]> {
  const { path, purpose, optional } = requirement;
  const held = await readHeld(client, path, signal);
  const missing = requirement.privileges.filter((privilege) => !held.has(privilege));
  if (missing.length === 0) return [];
  const message = `The Proxmox account lacks ${missing.join(', ')} on ${path}, which is needed for ${purpose}`;
  const storage = optional ? [imports, seeds].find(({ name }) => path === `/storage/${name}`) : undefined;
  if (storage && !isStagingOnly(storage)) {
    const advice = `That privilege would also allow deleting everything else on ${storage.name}. Delete the files manually, or set source.importStorage to a storage that holds only "import" and "iso" content`;
    return [{ level: 'warn', code: 'PRIVILEGE_MISSING', message: `${message}. ${advice}` }];
  }
  const commands = await readGrantCommands(client, requirement);
  return [{ level: optional ? 'warn' : 'fail', code: 'PRIVILEGE_MISSING', message, commands }];
}

function readHeld(client: ProxmoxClient, path: string, signal?: AbortSignal): Promise<Set<string>> {
  // A guest in a pool has the privileges of both paths.
  const paths = path.startsWith('/pool/') ? [path, newGuestPath] : [path === '/vms' ? newGuestPath : path];
  return readPrivileges(client, paths, signal);
}

async function checkPool(
  { client, signal }: PreflightInput,
  { pool }: BuildPlacement,
): Promise<BuildCheck[]> {
  // Without Pool.Audit, the list omits existing pools.
  if (pool === undefined || !(await readHeld(client, `/pool/${pool}`, signal)).has(requiredTo.readPools))
    return [];
  if ((await listPools(client, { signal })).includes(pool)) return [];
  return [
    {
      level: 'fail',
      code: 'POOL_NOT_FOUND',
      message: `Pool ${pool} does not exist`,
      commands: [`pveum pool add ${pool}`],
    },
  ];
}

async function checkStagingFiles(
  input: PreflightInput,
  { node, imports, seeds }: BuildPlacement,
): Promise<BuildCheck[]> {
  const { family } = input;
  const files = await listStagingFiles(input, {
    family,
    node,
    importStorage: imports.name,
    seedStorage: seeds?.name,
  });
  if (files.length === 0) return [];
  const message = `Staging files of family ${family} remain on node ${node}. Unless a build is in progress, they can be deleted there`;
  return [
    {
      level: 'warn',
      code: 'STAGING_FILES_LEFT',
      message,
      commands: files.map(({ volume }) => `pvesm free ${volume}`),
    },
  ];
}

/** A build that was in progress when the database was lost leaves guests that no step tracks. A name is no reason to delete them. */
function checkUnfinishedGuests({ family, observation }: PreflightInput): BuildCheck[] {
  return observation.guests
    .filter(({ template, name }) => template === false && isNamedLikeBuild(family, name))
    .map(({ vmid, name, node }) => ({
      level: 'warn',
      code: 'LEFTOVER_GUEST',
      message: `VM ${name} (${vmid}) on node ${node} looks like part of an unfinished build. Unless a build is in progress, check its notes and delete it`,
    }));
}
