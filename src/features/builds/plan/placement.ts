/** Chooses the node, storages, pool and VMIDs of a build, and lists the privileges that the build needs. */
import type { ProblemCode } from '../../../domain/problem-codes.ts';
import { isTrusted, type TrustRule } from '../../../domain/trust.ts';
import {
  findExcludedRange,
  listCopyRanges,
  restrictRange,
  type VmidRule,
} from '../../../domain/vmid-rule.ts';
import {
  checkNode,
  createSpaceLedger,
  createStorageMap,
  findBlocker,
  getStorageKey,
  isCpuProblem,
  isThinStorage,
  listDestinations,
  stagingContent,
  stagingStorage,
  type TargetCluster,
} from '../../../guests/index.ts';
import type { ClusterFacts, GuestRequirements } from '../../../inventory/cluster-facts.ts';
import type { ClusterObservation, ObservedStorage } from '../../../inventory/observation.ts';
import { parseHostRequirements } from '../../../proxmox/guests/host-requirements.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { buildContentCommand } from '../../../proxmox/storage-types.ts';
import { reportOn, type PrivilegeRequirement, type Finding } from '../../doctor/index.ts';
import { needsCustomization, type ImageSource } from '../../families/index.ts';
import { findNodeExclusion, getTargetStorage, type ReplicationPolicy } from '../../placements/index.ts';
import { createRecipe } from '../recipe.ts';
import { compareReach, listReach, type NodeReach } from './reach.ts';

const report = reportOn('builds');

export interface BuildPlacement {
  readonly node: string;
  /** The storage for the template's disks. */
  readonly disks: ObservedStorage;
  /** The storage for the downloaded image. */
  readonly imports: ObservedStorage;
  /** The storage for the cloud-init seed. Undefined if the build boots no guest. */
  readonly seeds: ObservedStorage | undefined;
  readonly pool: string | undefined;
  readonly vmids: ReplicationPolicy['vmidRange'];
  /** What each node gets once the template is replicated. */
  readonly reach: readonly NodeReach[];
}

export interface PlacementInput {
  readonly source: ImageSource;
  readonly policy: ReplicationPolicy;
  readonly observation: Pick<ClusterObservation, 'nodes' | 'storages' | 'trust'>;
  readonly facts: ClusterFacts;
  /** The size of the image file in bytes, if known. */
  readonly imageBytes?: number;
}

/** `checks` lists the host resources that the node lacks, and the nodes that will not get the template. */
type PlacementResult = { placement: BuildPlacement; checks: Finding[] } | { failure: Finding };

function fail(code: ProblemCode, message: string, commands?: string[]): { failure: Finding } {
  return { failure: report.fail(code, message, commands) };
}

/** Returns the host resources that the built VM needs. */
export function getBuildRequirements(source: ImageSource): GuestRequirements {
  const options = Object.entries(createRecipe(source).options).map(
    ([key, value]) => [key, String(typeof value === 'boolean' ? Number(value) : value)] as const,
  );
  return { needs: parseHostRequirements('qemu', Object.fromEntries(options)), disks: [] };
}

/**
 * Returns the placement from which the most nodes get the template, and names the others. If no node is suitable,
 * returns the problem of the first node.
 */
export function placeBuild(input: PlacementInput): PlacementResult {
  const result = choosePlacement(input);
  if ('failure' in result) return result;
  const { reach } = result.placement;
  const commands = listConversionCommands(input, reach);
  const warnings = reach.flatMap(({ node, reason }) => {
    if (!reason) return [];
    const warn = (text: string, remedy?: string[]) =>
      report.warn(reason.code, `Node ${node} will not get the template. ${text}`, remedy);
    if (reason.code === 'NODE_TOO_OLD')
      return report.warn(reason.code, `${reason.message}, so that it can receive the template`);
    if (temporaryCodes.has(reason.code))
      return report.warn(
        reason.code,
        `${reason.message}, so it is not known whether it can receive the template`,
      );
    const exclude = 'If it needs no templates, add it to nodes.exclude in the replication policy';
    if (reason.code !== 'FORMAT_NOT_CONVERTIBLE') return warn(`${reason.message}. ${exclude}`);
    const differs = `Proxmox cannot migrate disks from ${result.placement.disks.name} to its type of storage`;
    if (commands) return warn(`${differs}. Run this on any node before the next build`, commands);
    const own = choosePlacement({ ...input, source: { ...input.source, node } });
    const cause = 'failure' in own ? own.failure : own.checks.find(({ severity }) => severity === 'ERROR');
    return warn(
      `${differs}${cause ? `, and it cannot build the template: ${cause.message}` : ''}. ${exclude}`,
    );
  });
  return { ...result, checks: [...result.checks, ...warnings] };
}

const temporaryCodes: ReadonlySet<ProblemCode> = new Set([
  'NODE_OFFLINE',
  'NODE_UNKNOWN',
  'NODE_IN_MAINTENANCE',
  'NODE_NOT_LISTED',
  'NODE_TOO_OLD',
]);

/** Lists the nodes that will not get the template until someone changes their storage or the policy. */
export function listUnservedNodes({ reach }: BuildPlacement): string[] {
  return reach.flatMap(({ node, reason }) => (reason && !temporaryCodes.has(reason.code) ? node : []));
}

/** Returns the command that allows conversions on the staging storage, if more nodes would then get the template. */
function listConversionCommands(input: PlacementInput, reach: readonly NodeReach[]): string[] | undefined {
  const { observation } = input;
  const staging = observation.storages.find(({ name }) => name === stagingStorage);
  if (!staging || !reach.some(({ reason }) => reason?.code === 'FORMAT_NOT_CONVERTIBLE')) return undefined;
  const content = [...staging.content, 'images'];
  const storages = observation.storages.map((item) =>
    item.name === staging.name ? { ...item, content } : item,
  );
  const result = choosePlacement({ ...input, observation: { ...observation, storages } });
  const countServed = (list: readonly NodeReach[]) => list.filter(({ storage }) => storage).length;
  return 'placement' in result && countServed(result.placement.reach) > countServed(reach)
    ? [buildContentCommand(staging.name, staging.content, ['images'])]
    : undefined;
}

function choosePlacement(input: PlacementInput): PlacementResult {
  const { source, policy, observation, facts } = input;
  const cluster = { nodes: observation.nodes, storages: createStorageMap(observation.storages), facts };
  const candidates = source.node
    ? [source.node]
    : observation.nodes.map(({ name }) => name).filter((node) => !findNodeExclusion(policy, node));
  const blockers = candidates.map((node) => findBlocker(cluster, { node, purpose: 'build' }));
  const results = candidates
    .filter((_, index) => !blockers[index])
    .map((node) => placeOnNode(node, cluster, input));
  const placed = results
    .filter((result) => 'placement' in result)
    .sort((a, b) => compareReach(a.placement.reach, b.placement.reach));
  const problem =
    blockers.map((blocker) => blocker?.message).join('; ') || 'The replication policy includes no node';
  return (
    placed.find(({ checks }) => checks.every(({ severity }) => severity !== 'ERROR')) ??
    placed[0] ??
    results[0] ??
    fail('NODE_UNAVAILABLE', `${problem}. Try again later, or set source.node to an available node`)
  );
}

/** The storage types that can hold `import` content. */
const importTypes: ReadonlySet<string> = new Set(['dir', 'nfs', 'cifs', 'cephfs', 'btrfs']);

function placeOnNode(node: string, cluster: TargetCluster, input: PlacementInput): PlacementResult {
  const { source, policy, observation } = input;
  const { storages } = cluster;
  const wanted = source.storage ?? getTargetStorage(policy, node);
  const bytes = source.diskGiB * gib;
  // The node's own free space does not count here: a full storage is reported, rather than replaced with a NAS.
  const [best] = listDestinations(storages, node, 'qemu', wanted)
    .map((disks) => ({ disks, reach: listReach(disks, { cluster, policy, bytes }) }))
    .sort((a, b) => compareReach(a.reach, b.reach));
  if (best === undefined)
    return fail(
      'STORAGE_UNAVAILABLE',
      `Node ${node} has no active storage ${wanted ? `named ${wanted} ` : ''}that accepts VM disks. Correct source.storage, and check that the account has ${requiredTo.readStorages} on the storage`,
    );

  const files = storages
    .all(node)
    .filter(({ active, type }) => active && importTypes.has(type))
    .toSorted(
      (a, b) =>
        Number(isMeantForStaging(b)) - Number(isMeantForStaging(a)) ||
        (b.available ?? 0) - (a.available ?? 0),
    );
  const candidates = files.filter(({ name }) => name === (source.importStorage ?? name));
  const imports = candidates.find(({ content }) => content.includes('import'));
  if (imports === undefined) return describeMissingContent(node, 'import', candidates[0], source);
  const boots = source.bootTest || needsCustomization(source);
  const seeds = boots ? [imports, ...files].find(({ content }) => content.includes('iso')) : undefined;
  if (boots && seeds === undefined) return describeMissingContent(node, 'iso', imports, source);

  const location = chooseLocation(source, policy, observation.trust, input.facts.vmidRule);
  if (location === undefined)
    return fail(
      'SOURCE_UNTRUSTED',
      "The template would be outside the cluster's trust rule, so it could not be replicated. Set source.pool or source.vmidRange to a trusted pool or VMID range",
    );
  const setting = source.vmidRange ? 'source.vmidRange' : undefined;
  const excluded = findExcludedRange(location.vmids, input.facts.vmidRule, setting);
  if (excluded) return fail(excluded.code, excluded.message);
  const placement = { node, ...best, imports, seeds, ...location };
  const guest = getBuildRequirements(source);
  const { blockers, warnings } = checkNode(cluster, { node, purpose: 'build', guest });
  const olderCpus = observation.nodes
    .filter(({ name }) => name !== node && !findNodeExclusion(policy, name))
    .flatMap(({ name }) => checkNode(cluster, { node: name, purpose: 'copy', guest }).warnings)
    .filter(isCpuProblem);
  const checks = [
    ...blockers.map(({ code, message }) =>
      (code === 'KVM_UNAVAILABLE' && !boots ? report.warn : report.fail)(
        code,
        message + (advice[code] ?? ''),
      ),
    ),
    ...[...warnings, ...olderCpus].map(({ code, message }) =>
      report.warn(code, message + (advice[code] ?? '')),
    ),
  ];
  return checkSpace(placement, input) ?? { placement, checks };
}

export const kvmAdvice =
  'Set source.options.kvm: false to emulate the CPU, which is much slower, or set source.node to a node that has KVM';

const advice: Partial<Record<ProblemCode, string>> = {
  BRIDGE_MISSING: `, or the account lacks ${requiredTo.useBridges} on it. Grant that privilege, or set source.options.net0 to "virtio,bridge=<name>"`,
  CPU_UNSUPPORTED:
    ', so the VM cannot start there. Set source.options.cpu to an older type if the image supports one',
  KVM_UNAVAILABLE: `. ${kvmAdvice}`,
  TOO_FEW_CPUS: ', so the VM cannot start there. Lower source.options.cores',
};

/** Returns whether a storage holds only staging files, so that Datastore.Allocate on it endangers no disk or backup. */
export function isStagingOnly({ content }: Pick<ObservedStorage, 'content'>): boolean {
  return content.every((type) => type === 'import' || type === 'iso');
}

export function isMeantForStaging(storage: ObservedStorage): boolean {
  return storage.name === stagingStorage || isStagingOnly(storage);
}

function describeMissingContent(
  node: string,
  type: 'import' | 'iso',
  candidate: ObservedStorage | undefined,
  { importStorage }: ImageSource,
): PlacementResult {
  const name = importStorage ?? stagingStorage;
  const command = candidate
    ? buildContentCommand(candidate.name, candidate.content, [type])
    : `pvesm add dir ${name} --path /var/lib/${name}-staging --content ${name === stagingStorage ? stagingContent : 'import,iso'}`;
  const subject = importStorage ? `no active file-based storage named ${importStorage}` : 'no active storage';
  const purpose = type === 'import' ? 'the downloaded image' : 'the cloud-init seed';
  return fail(
    'IMPORT_STORAGE_MISSING',
    `Node ${node} has ${subject} with the content type "${type}", which is needed for ${purpose}`,
    [command],
  );
}

type Location = Pick<BuildPlacement, 'pool' | 'vmids'>;

/** Uses the source's pool and VMIDs, then those of the policy, and then a location that the trust rule names. */
function chooseLocation(
  source: ImageSource,
  policy: ReplicationPolicy,
  trust: TrustRule | undefined,
  rule: VmidRule | undefined,
): Location | undefined {
  const preferred = { pool: source.pool ?? policy.pool, vmids: source.vmidRange ?? policy.vmidRange };
  const pools = source.pool ? [] : (trust?.pools.filter((pool) => !/[*?]/.test(pool)) ?? []);
  const ranges = source.vmidRange
    ? []
    : (trust?.vmidRanges.filter((range) => restrictRange(range, rule)) ?? []);
  const candidates = [
    preferred,
    ...ranges.map((vmids) => ({ ...preferred, vmids })),
    ...pools.map((pool) => ({ ...preferred, pool })),
  ];
  return candidates.find(({ pool, vmids }) => {
    // The datacenter's rule can move a build out of the default range.
    const [used = vmids] = vmids ? listCopyRanges(vmids, rule) : [];
    return (
      isTrusted(trust, { vmid: 0, pool }) ||
      trust?.vmidRanges.some(({ first, last }) => used && first <= used.first && used.last <= last)
    );
  });
}

const gib = 1024 ** 3;
/** The approximate factor by which the compressed clusters of a published image grow on import. */
const expansion = 3;

function checkSpace(
  { node, disks, imports }: BuildPlacement,
  input: PlacementInput,
): PlacementResult | undefined {
  const { source, policy, observation, imageBytes = gib } = input;
  const virtualBytes = source.diskGiB * gib;
  const diskBytes = isThinStorage(disks) ? imageBytes * expansion : Math.max(virtualBytes, imageBytes);
  const use = (storage: ObservedStorage, bytes: number) => ({
    key: getStorageKey(storage),
    bytes,
    from: '',
    target: node,
  });
  const permanent = [use(imports, imageBytes), use(disks, diskBytes * (source.bootTest ? 2 : 1))];
  // These are estimates of written data, so the policy's overcommit factor does not apply.
  const storages = observation.storages.map((storage) => ({ ...storage, type: 'thick' }));
  const result = createSpaceLedger(storages, policy).reserve({ permanent, temporary: [] });
  const assumption = input.imageBytes === undefined ? '. This estimate assumes an image of 1 GiB' : '';
  return 'reason' in result ? fail(result.reason.code, result.reason.message + assumption) : undefined;
}

/**
 * Lists the privileges that a build needs, as far as its placement is known. Only the privilege to delete staging
 * files is optional.
 */
export function listBuildRequirements(
  source: ImageSource,
  { node = source.node, disks, imports, seeds, pool }: Partial<BuildPlacement>,
): PrivilegeRequirement[] {
  const boots = source.bootTest || needsCustomization(source);
  const guest = [...requiredTo.buildTemplates, ...(boots ? [requiredTo.startGuests] : [])];
  const staging = new Set([imports, seeds].flatMap((storage) => (storage ? `/storage/${storage.name}` : [])));
  const require = (path: string, privileges: readonly string[]) =>
    ({ path, privileges, purpose: 'builds', feature: 'builds', below: path === '/vms' }) as const;
  const purpose = 'deleting staging files after a build';
  return [
    pool === undefined ? require('/vms', guest) : require(`/pool/${pool}`, [...guest, requiredTo.readPools]),
    require(node === undefined ? '/nodes' : `/nodes/${node}`, requiredTo.downloadImages),
    ...(disks ? [require(`/storage/${disks.name}`, [requiredTo.allocateDisks])] : []),
    ...[...staging].flatMap((path) => [
      require(path, [requiredTo.storeStagingFiles]),
      { path, privileges: [requiredTo.manageVolumes], purpose, below: false, optional: true },
    ]),
  ];
}
