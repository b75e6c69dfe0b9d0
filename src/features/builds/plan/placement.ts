/** Chooses the node, storages, pool and VMIDs of a build, and lists the privileges that the build needs. */
import {
  checkNode,
  createSpaceLedger,
  createStorageMap,
  findBlocker,
  getStorageKey,
  isThinStorage,
  supportsLinkedClones,
  type ReasonCode,
  type TargetCluster,
} from '../../../guests/index.ts';
import type { ClusterFacts, GuestRequirements } from '../../../inventory/cluster-facts.ts';
import type { ClusterObservation, ObservedStorage } from '../../../inventory/observation.ts';
import type { Problem } from '../../../lib/problem.ts';
import { quoteShell } from '../../../lib/shell.ts';
import { isTrusted, type TrustRule } from '../../../lib/trust.ts';
import { parseHostRequirements } from '../../../proxmox/guests/host-requirements.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { reportOn, type PrivilegeRequirement } from '../../doctor/index.ts';
import { needsCustomization, type ImageSource } from '../../families/index.ts';
import { findNodeExclusion, type ReplicationPolicy } from '../../placements/index.ts';
import { createRecipe } from './recipe.ts';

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
}

export interface PlacementInput {
  readonly source: ImageSource;
  readonly policy: ReplicationPolicy;
  readonly observation: Pick<ClusterObservation, 'nodes' | 'storages' | 'trust'>;
  readonly facts: ClusterFacts;
  /** The size of the image file in bytes, if known. */
  readonly imageBytes?: number;
}

/** `checks` lists the host resources that the node lacks. */
type PlacementResult = { placement: BuildPlacement; checks: Problem[] } | { failure: Problem };

function fail(code: string, message: string, commands?: string[]): { failure: Problem } {
  return { failure: report.fail(code, message, commands) };
}

/** Returns the host resources that the built VM needs. */
export function getBuildRequirements(source: ImageSource): GuestRequirements {
  const options = Object.entries(createRecipe(source).options).map(
    ([key, value]) => [key, String(value)] as const,
  );
  return { needs: parseHostRequirements('qemu', Object.fromEntries(options)), disks: [] };
}

/** Returns a placement on the first suitable node or, if no node is suitable, the problem of the first node. */
export function placeBuild(input: PlacementInput): PlacementResult {
  const { source, policy, observation, facts } = input;
  const cluster = { nodes: observation.nodes, storages: createStorageMap(observation.storages), facts };
  const candidates = source.node
    ? [source.node]
    : observation.nodes.map(({ name }) => name).filter((node) => !findNodeExclusion(policy, node));
  const blockers = candidates.map((node) => findBlocker(cluster, { node, purpose: 'build' }));
  const results = candidates
    .filter((_, index) => !blockers[index])
    .map((node) => placeOnNode(node, cluster, input));
  const placed = results.filter((result) => 'placement' in result);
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
  const wanted = source.storage ?? policy.storage[node] ?? policy.storage['*'];
  const usable = storages.usable(node, 'qemu').filter(({ name }) => name === (wanted ?? name));
  const disks = usable.find(supportsLinkedClones) ?? usable[0];
  if (disks === undefined)
    return fail(
      'STORAGE_UNAVAILABLE',
      `Node ${node} has no active storage ${wanted ? `named ${wanted} ` : ''}that accepts VM disks. Correct source.storage, and check that the account has ${requiredTo.readStorages} on the storage`,
    );

  const files = storages
    .all(node)
    .filter(({ active, type }) => active && importTypes.has(type))
    .toSorted(
      (a, b) =>
        Number(isStagingOnly(b)) - Number(isStagingOnly(a)) || (b.available ?? 0) - (a.available ?? 0),
    );
  const candidates = files.filter(({ name }) => name === (source.importStorage ?? name));
  const imports = candidates.find(({ content }) => content.includes('import'));
  if (imports === undefined) return describeMissingContent(node, 'import', candidates[0], source);
  const boots = source.bootTest || needsCustomization(source);
  const seeds = boots ? [imports, ...files].find(({ content }) => content.includes('iso')) : undefined;
  if (boots && seeds === undefined) return describeMissingContent(node, 'iso', imports, source);

  const location = chooseLocation(source, policy, observation.trust);
  if (location === undefined)
    return fail(
      'SOURCE_UNTRUSTED',
      "The template would be outside the cluster's trust rule, so it could not be replicated. Set source.pool or source.vmidRange to a trusted pool or VMID range",
    );
  const placement = { node, disks, imports, seeds, ...location };
  const guest = getBuildRequirements(source);
  const { blockers, warnings } = checkNode(cluster, { node, purpose: 'build', guest });
  const olderCpus = observation.nodes
    .filter(({ name }) => name !== node && !findNodeExclusion(policy, name))
    .flatMap(({ name }) => checkNode(cluster, { node: name, purpose: 'copy', guest }).warnings)
    .filter(({ code }) => code === 'CPU_UNSUPPORTED');
  const checks = [
    ...blockers.map(({ code, message }) => report.fail(code, message + (advice[code] ?? ''))),
    ...[...warnings, ...olderCpus].map(({ code, message }) =>
      report.warn(code, message + (advice[code] ?? '')),
    ),
  ];
  return checkSpace(placement, input) ?? { placement, checks };
}

const advice: Partial<Record<ReasonCode, string>> = {
  BRIDGE_MISSING: `, or the account lacks ${requiredTo.useBridges} on it. Grant that privilege, or set source.options.net0 to "virtio,bridge=<name>"`,
  CPU_UNSUPPORTED:
    ', so the VM cannot start there. Set source.options.cpu to an older type if the image supports one',
};

/** Returns whether a storage holds only staging files, so that Datastore.Allocate on it endangers no disk or backup. */
export function isStagingOnly({ content }: Pick<ObservedStorage, 'content'>): boolean {
  return content.every((type) => type === 'import' || type === 'iso');
}

function describeMissingContent(
  node: string,
  type: 'import' | 'iso',
  candidate: ObservedStorage | undefined,
  { importStorage }: ImageSource,
): PlacementResult {
  const name = importStorage ?? 'template-hub';
  const command = candidate
    ? `pvesm set ${quoteShell(candidate.name)} --content ${quoteShell([...candidate.content, type].join(','))}`
    : `pvesm add dir ${name} --path /var/lib/${name}-staging --content import,iso`;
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
): Location | undefined {
  const preferred = { pool: source.pool ?? policy.pool, vmids: source.vmidRange ?? policy.vmidRange };
  const pools = source.pool ? [] : (trust?.pools.filter((pool) => !/[*?]/.test(pool)) ?? []);
  const ranges = source.vmidRange ? [] : (trust?.vmidRanges ?? []);
  const candidates = [
    preferred,
    ...ranges.map((vmids) => ({ ...preferred, vmids })),
    ...pools.map((pool) => ({ ...preferred, pool })),
  ];
  return candidates.find(
    ({ pool, vmids }) =>
      isTrusted(trust, { vmid: 0, pool }) ||
      trust?.vmidRanges.some(({ first, last }) => vmids && first <= vmids.first && vmids.last <= last),
  );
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
  return 'reason' in result ? fail(result.reason.code, result.reason.message) : undefined;
}

/** Returns whether a version can import disk images by URL, which Proxmox VE 8.4 introduced. */
export function supportsImport(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
  return major > 8 || (major === 8 && minor >= 4);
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
