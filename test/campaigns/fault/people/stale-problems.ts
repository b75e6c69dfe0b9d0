/** Finds problems that should not be listed: those that the simulator refutes, and those that outlast all repairs. */
import { listOfferedCommands } from '../../../support/remedies.ts';
import { listNamesakeGuests } from './aliases.ts';
import { findBuild, isPeoples, lacksBridge, listNamesakes, type Model } from './model.ts';
import { findGuest, hasAddress, readMarker, type HealthView, type Problem } from './view.ts';
import { locations, mappedDevice, type Guest } from './world.ts';

type FinalState = Pick<HealthView, 'model' | 'guests' | 'problems'>;

/** After all repairs, approvals and grace periods, lists the problems that are not about a guest that people keep. */
export function listLastingProblems(state: FinalState): Problem[] {
  const { model, guests, problems } = state;
  const kept = guests.filter((guest) => isKeptOnPurpose(guest, state));
  const ambiguous = guests.filter((guest) => hasAmbiguousVersion(guest, model));
  return problems.filter((problem) => {
    // People keep an ambiguous original only until its removal is due.
    const remaining = problem.subject === 'removals' ? kept : [...kept, ...ambiguous];
    const isAbout = problem.vmid === null ? namesGuest : hasAddress;
    return !remaining.some((guest) => isAbout(problem, guest));
  });
}

/** People keep users' guests, the namesakes of the alias, and classes with the templates of their build. */
function isKeptOnPurpose(guest: Guest, { model, guests }: FinalState): boolean {
  if (model.foreign.has(guest.id) || listNamesakeGuests(model, guests).includes(guest)) return true;
  return guests.some(
    (other) =>
      other.clusterId === guest.clusterId &&
      other.image === guest.image &&
      readMarker(other)?.classId !== undefined,
  );
}

/** Returns whether a guest is an original that people have renamed or restored, or whose name they have reused. */
function hasAmbiguousVersion(guest: Guest, model: Model): boolean {
  const build = isPeoples(model, guest) ? findBuild(model, guest.image) : undefined;
  return (
    build !== undefined &&
    (build.names.length > 1 || build.vmids.length > 1 || listNamesakes(model, build).length > 0)
  );
}

/** Returns whether a problem has a guest's VMID, either as its own or in its message. */
export function namesGuest(problem: Problem, guest: Guest): boolean {
  const isInCluster = (problem.clusterId ?? guest.clusterId) === guest.clusterId;
  return (
    hasAddress(problem, guest) || (isInCluster && new RegExp(`\\(${guest.vmid}\\b`).test(problem.message))
  );
}

/** Lists the problems that claim a physical fact that is not true in the simulator. Holds after every scan. */
export function listRefutedProblems(view: HealthView): Problem[] {
  return view.problems.filter((problem) => !isPhysicallyTrue(problem, view));
}

function isPhysicallyTrue(problem: Problem, view: HealthView): boolean {
  const { code, subject, nodes, message } = problem;
  const { guests, offlineNodes, fullNodes } = view;
  const isOnlyOn = (some: readonly string[]) =>
    nodes.length > 0 && nodes.every((node) => some.includes(node));
  if (code === 'NODE_OFFLINE') return isOnlyOn(offlineNodes);
  if (code === 'UNREFERENCED_VOLUMES') return hasUnreferencedVolume(problem, view);
  if (subject === `storage ${view.storage}`) return isOnlyOn(fullNodes);
  if (subject === 'privileges for classes') return view.restrictedClusters.includes(problem.clusterId ?? '');
  if (subject !== 'replicas' && subject !== 'link') return true;
  if (spaceCodes.has(code)) return namesFullPool(problem, view);
  // A problem with several guests names the first one in its message.
  const vmid = problem.vmid ?? Number(/\((\d+)\)/.exec(message)?.[1]);
  const source = findGuest({ ...problem, vmid }, guests);
  switch (code) {
    case 'BRIDGE_MISSING':
      return guests.some((guest) => lacksBridge(view.model, guest));
    // The accounts have the documented roles, which lack only the use of mappings.
    case 'PRIVILEGE_MISSING':
    case 'FORBIDDEN':
      return guests.some(({ config }) => config['hostpci0'] === mappedDevice);
    case 'SOURCE_USES_HOST_DEVICES':
      return source?.config[/\bhostpci\d+/.exec(message)?.[0] ?? ''] !== undefined;
    case 'SOURCE_UNAVAILABLE':
      return offlineNodes.includes(source?.node ?? '');
    case 'SOURCE_LOCKED':
      return source?.lock !== undefined;
    case 'STALE_LOCK':
    case 'LEFTOVERS':
      return guests.some((guest) => guest.lock !== undefined && message.includes(String(guest.vmid)));
    default:
      return true;
  }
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

/** Checks that the volume that the remedy deletes exists on the node, and that no guest there refers to it. */
function hasUnreferencedVolume(
  { clusterId, nodes, remedies }: Problem,
  { volumes, guests }: HealthView,
): boolean {
  const named = /^pvesm free '?([^\s']+)/.exec(listOfferedCommands({ remedies })[0] ?? '')?.[1];
  return volumes.some(({ volid, node, ...volume }) => {
    const isUser = (guest: Guest) =>
      guest.clusterId === clusterId &&
      guest.node === (node ?? guest.node) &&
      Object.values(guest.config).some((value) => value.split(',')[0] === volid);
    const isNamed = volid === named && volume.clusterId === clusterId && (!node || nodes.includes(node));
    return isNamed && !guests.some(isUser);
  });
}
