/** Checks whether a cluster can build a family's image, without changing anything. */
import { onNode } from '../../domain/host-commands.ts';
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import { toRegularName } from '../../inventory/lineage/incomplete-name.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { countGuests, readSizes } from '../../inventory/storage-sizes.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isPoolMissing, readPrivileges } from '../../proxmox/endpoints/access.ts';
import { getNodeVersion } from '../../proxmox/endpoints/nodes.ts';
import { getUrlSize } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { newGuestPath } from '../../proxmox/privileges.ts';
import { firstVersionWith, hasBehavior } from '../../proxmox/versions.ts';
import { readGrant, reportOn, type PrivilegeRequirement, type Finding } from '../doctor/index.ts';
import type { ImageSource } from '../families/index.ts';
import type { ReplicationPolicy } from '../placements/index.ts';
import { listStagingFiles } from './handlers/staging.ts';
import { isNamedLikeBuild } from './plan/decision.ts';
import {
  getBuildRequirements,
  isMeantForStaging,
  listBuildRequirements,
  placeBuild,
  type BuildPlacement,
  type PlacementInput,
} from './plan/placement.ts';

const { note, warn, fail } = reportOn('builds');

export interface PreflightInput extends Pick<PlacementInput, 'imageBytes'> {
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
  /** The problems that were found. An error prevents the build. */
  readonly checks: readonly Finding[];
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
  if (blocker) return { checks: [fail(blocker.code, blocker.message)] };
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
    observation: await countGuests(client, sized, { signal }),
    facts,
    imageBytes: input.imageBytes ?? (await readImageSize({ ...input, facts })),
  });
  const placement = 'placement' in result ? result.placement : undefined;
  const version = placement
    ? (await getNodeVersion(client, placement.node, { signal })).version
    : observation.version;
  // The commands that fix other problems would not work on an old version.
  if (version !== undefined && !hasBehavior(version, 'imageImport')) {
    const message = `Proxmox VE ${version} cannot import cloud images. Upgrade to ${firstVersionWith.imageImport} or newer`;
    return { checks: [fail('VERSION_UNSUPPORTED', message)] };
  }
  const draft = placement ?? { pool: source.pool ?? input.policy.pool };
  const checks = [
    ...('failure' in result ? [result.failure] : result.checks),
    ...(await checkPrivileges(input, draft)),
    ...(await checkPool(input, draft)),
    ...(placement ? await checkStagingFiles(input, placement) : []),
    ...checkUnfinishedGuests(input),
  ];
  return { checks, placement: checks.some(({ severity }) => severity === 'ERROR') ? undefined : placement };
}

function findClusterBlocker({ reachable, failure, guestsHidden, quorate }: ClusterObservation) {
  if (!reachable) return failure ?? { code: 'UNREACHABLE', message: 'The cluster is unreachable' };
  const noQuorum = {
    code: 'NO_QUORUM',
    message: 'The cluster has no quorum and cannot accept changes',
  } as const;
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

/** Reports all required privileges as one problem, and each optional privilege as a note. */
async function checkPrivileges(
  { client, source, signal }: PreflightInput,
  placement: Partial<BuildPlacement>,
): Promise<Finding[]> {
  const missing: PrivilegeRequirement[] = [];
  for (const requirement of listBuildRequirements(source, placement)) {
    const held = await readHeld(client, requirement.path, signal);
    const privileges = requirement.privileges.filter((privilege) => !held.has(privilege));
    if (privileges.length > 0) missing.push({ ...requirement, privileges });
  }
  const groups = Map.groupBy(missing, ({ optional, path }) => optional && path);
  const problems = [...groups].map(async ([optionalPath, needs]) => {
    const list = needs.map(({ privileges, path }) => `${privileges.join(', ')} on ${path}`).join(' and ');
    const message = `For ${needs[0]?.purpose}, the Proxmox account needs ${list}`;
    const storage = [placement.imports, placement.seeds].find(
      (item) => optionalPath === `/storage/${item?.name}`,
    );
    if (storage && !isMeantForStaging(storage)) {
      const advice = `That privilege would also allow deleting everything else on ${storage.name}. Delete the files manually, or set source.importStorage to a storage that holds only "import" and "iso" content`;
      return note('PRIVILEGE_MISSING', `${message}. ${advice}`);
    }
    const { commands, cause } = await readGrant(client, needs);
    return (optionalPath ? note : fail)('PRIVILEGE_MISSING', message + cause, commands);
  });
  return Promise.all(problems);
}

function readHeld(client: ProxmoxClient, path: string, signal?: AbortSignal): Promise<Set<string>> {
  // A guest in a pool has the privileges of both paths.
  const paths = path.startsWith('/pool/') ? [path, newGuestPath] : [path === '/vms' ? newGuestPath : path];
  return readPrivileges(client, paths, signal);
}

async function checkPool(
  { client, signal }: PreflightInput,
  { pool }: Partial<BuildPlacement>,
): Promise<Finding[]> {
  if (pool === undefined || !(await isPoolMissing(client, pool, signal))) return [];
  return [fail('POOL_NOT_FOUND', `Pool ${pool} does not exist`, [`pveum pool add ${quoteShell(pool)}`])];
}

async function checkStagingFiles(
  input: PreflightInput,
  { node, imports, seeds }: BuildPlacement,
): Promise<Finding[]> {
  const { family } = input;
  const files = await listStagingFiles(input, {
    family,
    node,
    importStorage: imports.name,
    seedStorage: seeds?.name,
  });
  if (files.length === 0) return [];
  const message = `Staging files of family ${family} remain on node ${node}. Unless a build is in progress, they can be deleted there`;
  const commands = files.map(({ volume }) => onNode(node, `pvesm free ${quoteShell(volume)}`));
  return [note('STAGING_FILES_LEFT', message, commands)];
}

/** A build that was in progress when the database was lost leaves guests that no step tracks. A name is no reason to delete them. */
function checkUnfinishedGuests({ family, observation }: PreflightInput): Finding[] {
  return observation.guests
    .filter(
      ({ template, name = '', vmid }) =>
        template === false && isNamedLikeBuild(family, toRegularName(name, vmid)),
    )
    .map(({ vmid, name, node }) => {
      const message = `VM ${name} (${vmid}) on node ${node} looks like part of an unfinished build. Unless a build is in progress, check its notes and delete it`;
      return warn('LEFTOVER_GUEST', message);
    });
}
