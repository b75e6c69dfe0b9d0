/** States the cause of each problem in terms of the simulator and of what people did. */
import { tampered } from '../sources/disruption.ts';
import { hasAliasCause } from './aliases.ts';
import {
  findBuild,
  isPeoples,
  isSelected,
  listNamesakes,
  mayBeRevoked,
  rank,
  type Build,
  type Model,
} from './model.ts';
import {
  findGuest,
  findImage,
  findSource,
  isChannelProblem,
  namesChannel,
  readMarker,
  type HealthView,
  type Problem,
} from './view.ts';
import { firstVmids, hasTag, locations, type Guest } from './world.ts';

/** Lists the problems that nothing in the clusters explains. A problem of an unknown type is never explained. */
export function listStaleProblems(view: HealthView): Problem[] {
  return view.problems.filter((problem) => !hasCause(problem, view));
}

function hasCause(problem: Problem, view: HealthView): boolean {
  const { kind, code, subject, nodes } = problem;
  const { guests, lookups, offlineNodes, fullNodes } = view;
  const onEveryNode = (holds: (node: string) => boolean) => nodes.length > 0 && nodes.every(holds);
  if (isChannelProblem(problem))
    return lookups
      .filter((lookup) => lookup.isChannel && lookup.served && namesChannel(problem, lookup))
      .every(({ node }) => nodes.length > 0 && !nodes.includes(node));
  if (code.startsWith('ALIAS_')) return hasAliasCause(problem, view);
  if (code === 'PROMOTIONS_UNCONFIRMED')
    return view.model.recoveredStable !== undefined || view.model.isFamilyRenamed === true;
  if (kind === 'UNAVAILABLE') return onEveryNode((node) => offlineNodes.includes(node));
  if (subject === `storage ${view.storage}`) return onEveryNode((node) => fullNodes.includes(node));
  if (subject === 'privileges for classes') return view.restrictedClusters.includes(problem.clusterId ?? '');
  if (code === 'UNREFERENCED_VOLUMES' && subject === 'volumes') return hasUnreferencedVolume(problem, view);
  if (code === 'FAMILY_WARNING') return hasAmbiguousOriginals(problem, view);
  if (subject === 'runs') return hasUnfinishedWork(view);
  if (code === 'COPY_MODIFIED')
    return guests.some(
      ({ id, vmid }) => view.model.edited.has(id) && problem.message.includes(`copy ${vmid} `),
    );
  // One problem stands for all the copies that a full pool keeps from a node.
  if (subject === 'replicas' && problem.vmid === null)
    return spaceCodes.has(code) && namesFullPool(problem, view);
  // A problem with several guests names the first one in its message.
  const vmid = problem.vmid ?? Number(/\((\d+)\)/.exec(problem.message)?.[1]);
  const guest = findGuest({ ...problem, vmid }, guests);
  if (!guest) return false;
  if (subject === 'replicas')
    return (
      onEveryNode((node) => !view.replicated.get(problem)?.includes(node)) &&
      hasCopyCause(problem, guest, view)
    );
  if (subject === 'link') return !isTransferred(guest, view) && hasCopyCause(problem, guest, view);
  if (
    subject === 'removals' &&
    code !== 'STILL_WANTED' &&
    isServed(guest, view) &&
    code !== 'REVOKED_BY_OPERATOR'
  )
    return false;
  const isAffected = (item: Guest) =>
    (subject === 'removals' ? removalCauses : guestCauses)[code]?.(item, view) ?? false;
  const isOnNode = (node: string) => guests.some((item) => item.node === node && isAffected(item));
  return isAffected(guest) && (problem.vmid !== null || nodes.every(isOnNode));
}

const spaceCodes = new Set(['NO_SPACE', 'NO_SPACE_ON_SOURCE', 'STORAGE_FULL']);

/** Checks that the message names a pool that is full. Unless that pool is the source's, it must be on the listed nodes. */
function namesFullPool(
  { code, subject, nodes, message }: Problem,
  { fullNodes, storage }: HealthView,
): boolean {
  const words = new Set(message.match(/[\w-]+/g));
  const named = locations.flatMap(({ node }) => (words.has(node) ? node : []));
  const isTarget = code === 'NO_SPACE' && subject === 'replicas';
  const claimed = [...named, ...(isTarget || code === 'STORAGE_FULL' ? nodes : [])];
  const isFull = (node: string) => fullNodes.includes(node);
  return (
    // Proxmox's own error for a failed write names no storage.
    (words.has(storage) || code === 'STORAGE_FULL') &&
    claimed.length > 0 &&
    (isTarget ? claimed.every(isFull) : claimed.some(isFull))
  );
}

/** Checks the stated reason why a copy of `source` is missing. */
function hasCopyCause(problem: Problem, source: Guest, view: HealthView): boolean {
  const { kind, code, subject, nodes, message } = problem;
  const { model, guests, offlineNodes } = view;
  const isWanted = (node: string) => subject === 'link' || isSelected(model, source, { ...source, node });
  if (spaceCodes.has(code)) return namesFullPool(problem, view) && nodes.every(isWanted);
  switch (code) {
    // Every node has the one bridge that the templates use, and the accounts have the documented roles.
    case 'BRIDGE_MISSING':
    case 'PRIVILEGE_MISSING':
    case 'FORBIDDEN':
      return false;
    case 'SOURCE_USES_HOST_DEVICES':
      return source.config[/\bhostpci\d+/.exec(message)?.[0] ?? ''] !== undefined && nodes.every(isWanted);
    case 'SOURCE_UNAVAILABLE':
      return offlineNodes.includes(source.node);
    case 'NODE_OFFLINE':
      return nodes.length > 0 && nodes.every((node) => offlineNodes.includes(node));
    case 'SOURCE_LOCKED':
      return source.lock !== undefined;
    case 'STALE_LOCK':
    case 'LEFTOVERS':
      return guests.some(({ vmid, lock }) => lock !== undefined && message.includes(String(vmid)));
    case 'SOURCE_NOT_VERIFIED':
    case 'SOURCE_UNTRUSTED':
      return ['MODIFIED', 'DISK_MISSING', 'DRIFTED', 'UNVERIFIED'].some((key) =>
        guestCauses[key]?.(source, view),
      );
    case 'REPEATED_DISK_LOSS':
      return model.damaged.size > 1;
    // An outdated replica is reported with the reason why it is not replaced.
    case 'EXCLUDED_NODE':
    case 'EXCLUDED_TEMPLATE':
    case 'NOT_SELECTED':
      return kind === 'DRIFTED' && !nodes.some(isWanted);
    case 'VERSION_REVOKED':
      return mayBeRevoked(model, source.image);
    case 'VERSION_RETIRED':
      return hasNewerBuild(source, view);
    case 'REPLICA_OUTDATED':
      return true;
    default:
      return kind === 'PENDING'
        ? nodes.every(isWanted)
        : kind === 'FAILED' && model.events.has('copy disrupted');
  }
}

type GuestCauses = Partial<Record<string, (guest: Guest, view: HealthView) => boolean>>;

/** The causes of problems with an existing guest, by code. */
export const guestCauses: GuestCauses = {
  // A clone inherits an edit that its source received just before the request.
  MODIFIED: (guest, { model }) =>
    model.edited.has(guest.id) || guest.config['ciuser'] === tampered || guest.config['scsi0'] === undefined,
  DISK_MISSING: ({ image }) => image === undefined,
  DRIFTED: (guest, { model }) => guest.config['ciuser'] !== findBuild(model, guest.image)?.user,
  UNVERIFIED: ({ id }, { model }) => model.foreign.has(id) && !model.adopted.has(id),
  UNTRUSTED: ({ id, vmid }, { model }) => model.foreign.has(id) && vmid < firstVmids.administrator,
  ORIGINAL_MISSING: (guest, { guests, model }) => {
    const source = findSource(guest, guests);
    return !source?.image || source.image !== guest.image || model.foreign.has(source.id);
  },
  DUPLICATE_REPLICA: (guest, { guests }) =>
    guests.some(({ id, node, image }) => id !== guest.id && node === guest.node && image === guest.image),
  // Two originals are replicated separately even if they hold the same image. A replica is no namesake.
  SAME_NAME: (guest, { guests }) => {
    const originals = guests.filter(
      (item) =>
        item.clusterId === guest.clusterId &&
        item.name === guest.name &&
        item.template &&
        readMarker(item)?.kind !== 'replica',
    );
    return originals.includes(guest) && originals.length > 1;
  },
  LEFTOVER_GUEST: ({ template, lock }) => !template || lock !== undefined,
  TAGS_NOT_APPLIED: ({ node, lock }, { offlineNodes }) => offlineNodes.includes(node) || lock !== undefined,
};

/** The reasons for which a guest has not been removed yet, by code. */
const removalCauses: GuestCauses = {
  REVOKED_BY_OPERATOR: (guest, { guests, model }) => {
    const build = findBuild(model, findImage(guest, guests));
    return build?.revoked === true || build?.unrevokedElsewhere === true;
  },
  // A copy that a channel still serves is kept after people have replaced or deleted its original.
  STILL_WANTED: ({ id, image }, { guests, lookups, model }) => {
    const build = findBuild(model, image);
    const hasOriginal = build?.vmids.length === 1 && guests.some((guest) => guest.id === build.originalId);
    const serving = lookups.filter(({ served }) => served?.id === id);
    return serving.length === 0 || (!hasOriginal && serving.some(({ isChannel }) => isChannel));
  },
  IN_GRACE_PERIOD: (guest, view) =>
    readMarker(guest)?.kind !== 'replica' &&
    (hasNewerBuild(guest, view) || mayBeRevoked(view.model, findImage(guest, view.guests))),
  // After a rebuild, the copies of the former build count as outdated copies of the new one.
  HAS_REPLICAS: (guest, view) => {
    const { guests, model } = view;
    const build = findBuild(model, guest.image);
    const former = build ? listNamesakes(model, build).map(({ image }) => image) : [];
    return guests.some(
      (other) =>
        findSource(other, guests) === guest ||
        isInheritedReplica(other, guest, view) ||
        (other.clusterId === guest.clusterId &&
          !isPeoples(model, other) &&
          former.includes(other.image ?? '')),
    );
  },
  USED_BY_CLASS: (_guest, { guests }) => guests.some((other) => readMarker(other)?.classId !== undefined),
  UNVERIFIED: (guest, view) =>
    ['MODIFIED', 'DISK_MISSING', 'DRIFTED', 'UNVERIFIED'].some((key) => guestCauses[key]?.(guest, view)),
  UNKNOWN_CHANNEL_TAG: (guest, { guests, model }) =>
    (model.events.has('database replaced') || model.events.has('rules changed')) &&
    guests.some((other) => other.image === findImage(guest, guests) && hasTag(other, 'channel-stable')),
  SUCCESSOR_NOT_READY: hasNewerBuild,
  // People deleted the original, even if they restored its backup under another VMID.
  LAST_COPY: (guest, { guests, model }) =>
    (findBuild(model, guest.image)?.vmids.length ?? 0) > 1 ||
    !guests.some(
      (other) =>
        other.clusterId === guest.clusterId &&
        other !== guest &&
        other.image === guest.image &&
        isPeoples(model, other) &&
        !model.foreign.has(other.id),
    ),
  DATABASE_RECOVERED: (_guest, { model }) => model.events.has('database replaced'),
  // A replaced database and a changed alias also change the rules that Template Hub has recorded.
  RULES_CHANGED: (guest, { guests, model }) =>
    hasIrregularVersion(model, findBuild(model, findImage(guest, guests))) ||
    model.events.has('rules changed') ||
    model.events.has('database replaced'),
  MANY_BUILDS: (_guest, { model }) => model.builds.filter((build) => rank(build) > 0).length > 3,
};

/** Returns whether a replica was made from an earlier transfer of a link copy's image, which people deleted or damaged. */
function isInheritedReplica(replica: Guest, linkCopy: Guest, { guests }: HealthView): boolean {
  return (
    readMarker(linkCopy)?.kind === 'link-copy' &&
    readMarker(replica)?.kind === 'replica' &&
    replica.clusterId === linkCopy.clusterId &&
    replica.image === linkCopy.image &&
    findSource(replica, guests)?.image !== replica.image
  );
}

/** Returns whether people renamed a build, or gave it a new version that was already superseded. */
function hasIrregularVersion({ builds }: Model, build: Build | undefined): boolean {
  if (!build) return false;
  const earlier = builds.slice(0, builds.indexOf(build));
  const isNew = earlier.every(({ names }) => names.at(-1) !== build.names[0]);
  return build.names.length > 1 || (isNew && earlier.some((other) => rank(other) >= rank(build)));
}

function isServed({ id }: Guest, { lookups }: HealthView): boolean {
  return lookups.some(({ served }) => served?.id === id);
}

function hasNewerBuild(guest: Guest, { guests, model }: HealthView): boolean {
  const build = findBuild(model, findImage(guest, guests));
  // A rename gives a build a higher version, but its copies may remain under the former one.
  const oldest = rank({ names: [build?.names.at(-1) ?? guest.name] });
  return model.builds.some((other) => rank(other) > oldest);
}

function isTransferred(guest: Guest, { guests, model }: HealthView): boolean {
  return guests.some(
    (copy) =>
      copy.clusterId !== guest.clusterId &&
      readMarker(copy)?.kind === 'link-copy' &&
      copy.template &&
      copy.image === guest.image &&
      copy.config['ciuser'] === guest.config['ciuser'] &&
      !model.foreign.has(copy.id) &&
      model.beforeRestore.has(copy.id) === model.beforeRestore.has(guest.id),
  );
}

/** Checks that the volume that the remedy deletes exists on the node, and that no guest there refers to it. */
function hasUnreferencedVolume(
  { clusterId, nodes, commands }: Problem,
  { volumes, guests }: HealthView,
): boolean {
  const named = /^pvesm free '?([^\s']+)/.exec(commands[0] ?? '')?.[1];
  return volumes.some(({ volid, node, ...volume }) => {
    const isUser = (guest: Guest) =>
      guest.clusterId === clusterId &&
      guest.node === (node ?? guest.node) &&
      Object.values(guest.config).some((value) => value.split(',')[0] === volid);
    const isNamed = volid === named && volume.clusterId === clusterId && (!node || nodes.includes(node));
    return isNamed && !guests.some(isUser);
  });
}

/** Checks that the templates that a warning names exist, and that people have renamed, restored or duplicated one. */
function hasAmbiguousOriginals({ message }: Problem, { guests, model }: HealthView): boolean {
  const [, newest, older] = /^(\S+) is the most recent build.* older build (\S+) is kept/.exec(message) ?? [];
  // A lower version was built or restored after a higher one.
  if (newest !== undefined) {
    const times = (name = '') => guests.filter((guest) => guest.name === name).map(readCreationTime);
    return Math.max(...times(newest)) > Math.min(...times(older));
  }
  const named = [...message.matchAll(/\((\d+) in (\w+)\)/g)].map(([, vmid, clusterId = '']) =>
    findGuest({ clusterId, vmid: Number(vmid) }, guests),
  );
  const isAmbiguous = (guest: Guest | undefined) => {
    const build = findBuild(model, findImage(guest, guests));
    if (model.adopted.has(guest?.id ?? '')) return true;
    return build && build.names.length + build.vmids.length + listNamesakes(model, build).length > 2;
  };
  return !named.includes(undefined) && named.some(isAmbiguous);
}

/** A failed run matters while a pool is full, a lookup fails, or the cluster has another problem that a run may have met. */
function hasUnfinishedWork(view: HealthView): boolean {
  return (
    view.fullNodes.length > 0 ||
    view.lookups.some(({ served }) => !served) ||
    view.problems.some((other) => other.subject !== 'runs' && hasCause(other, view))
  );
}

function readCreationTime({ config }: Guest): number {
  return Number(/ctime=(\d+)/.exec(config['meta'] ?? '')?.[1]);
}
