/** Judges the `problems` list by the simulator's state and the public lookups. Uses none of the product's rules. */
import { isPreviousImage } from '../../../workflows/support/previous-images.ts';
import { tampered } from '../sources/disruption.ts';
import { listNamesakeGuests } from './aliases.ts';
import { findBuild, isUnconfirmed } from './model.ts';
import {
  findImage,
  findSource,
  isChannelProblem,
  listVmids,
  namesChannel,
  readMarker,
  type HealthView,
  type Lookup,
  type Problem,
} from './view.ts';
import { describeSettings, describeGuest, firstVmids, type Guest } from './world.ts';

/** Returns whether a problem only says that a copy or an update waits for the next run. */
export function isWaiting({ kind, code, severity, subject }: Problem): boolean {
  const isAboutWork = kind === 'PENDING' || kind === 'OUTDATED' || code.startsWith('ALIAS_');
  return severity === 'INFO' && subject !== 'removals' && isAboutWork;
}

/** Lists the required lookups that fail although no problem concerns them. */
export function listSilentLookups(view: HealthView): Lookup[] {
  const open = view.problems.filter(
    (problem) => problem.severity !== 'INFO' || (isWaiting(problem) && !view.isAfterRun),
  );
  return view.lookups.filter(
    (lookup) =>
      lookup.isRequired && !lookup.served && !open.some((problem) => concerns(problem, lookup, view)),
  );
}

/** Lists the offline nodes, namesakes and lost promotions that lack their own problem. */
export function listUnreported({ guests, model, offlineNodes, problems }: HealthView): string[] {
  const count = (code: string, matches: (problem: Problem) => boolean) =>
    problems.filter((problem) => problem.code === code && matches(problem)).length;
  const isError = ({ severity }: Problem) => severity === 'ERROR';
  const offline = offlineNodes
    .filter((node) => node !== model.policy.excludedNode)
    .filter((node) => count('NODE_OFFLINE', ({ nodes }) => nodes.includes(node)) === 0);
  const namesakes = listNamesakeGuests(model, guests)
    .filter(({ node }) => !offlineNodes.includes(node))
    .filter(
      ({ clusterId, vmid }) =>
        count(
          'ALIAS_TAKEN',
          (item) => isError(item) && item.clusterId === clusterId && item.vmid === vmid,
        ) !== 1,
    );
  const isUnasked = isUnconfirmed(model, guests) && count('PROMOTIONS_UNCONFIRMED', isError) !== 1;
  return [
    ...offline.map((node) => `no problem says that ${node} is offline`),
    ...namesakes.map((guest) => `not exactly one error names the namesake ${describeGuest(guest)}`),
    ...(isUnasked ? ['not exactly one error asks to confirm the promotions'] : []),
  ];
}

/** Tells which guests a problem without a VMID can stand for, by code. */
const guestDefects: Partial<Record<string, (guest: Guest, view: HealthView) => boolean>> = {
  // A clone inherits an edit that its source received just before the request.
  MODIFIED: (guest, { model }) =>
    model.edited.has(guest.id) || guest.config['ciuser'] === tampered || guest.config['scsi0'] === undefined,
  DISK_MISSING: ({ image }) => image === undefined,
  OUTDATED: (guest, { model }) => describeSettings(guest) !== findBuild(model, guest.image)?.settings,
  UNVERIFIED: ({ id }, { model }) => model.foreign.has(id) && !model.adopted.has(id),
  UNTRUSTED: ({ id, vmid }, { model }) => model.foreign.has(id) && vmid < firstVmids.administrator,
  ORIGINAL_MISSING: (guest, { guests, model }) => {
    const source = findSource(guest, guests);
    return !source?.image || source.image !== guest.image || model.foreign.has(source.id);
  },
};

/** A problem concerns a lookup if it names the node, and either its outage, the channel or a template of the build. */
function concerns(problem: Problem, lookup: Lookup, view: HealthView): boolean {
  const { kind, code, subject, clusterId, nodes, vmid } = problem;
  const { guests } = view;
  const holdsBuild = (guest: Guest) => lookup.images.includes(findImage(guest, guests) ?? '');
  const vmids = listVmids(problem);
  const isAboutBuild = guests.some(
    (guest) =>
      guest.clusterId === clusterId &&
      holdsBuild(guest) &&
      (vmid === null
        ? guest.node === lookup.node && guestDefects[code]?.(guest, view)
        : vmids.includes(guest.vmid)),
  );
  if (isChannelProblem(problem)) {
    // A problem need not list the nodes of a cluster that has at most a previous image of a revoked or lost version.
    const isAbsent = !guests.some(
      (guest) => guest.clusterId === lookup.clusterId && holdsBuild(guest) && !isPreviousImage(guest),
    );
    const isEverywhere = clusterId === null || (isAbsent && /REVOKED|GONE/.test(code));
    return lookup.isChannel && namesChannel(problem, lookup) && (isEverywhere || nodes.includes(lookup.node));
  }
  if (code === 'PROMOTIONS_UNCONFIRMED') return lookup.name === 'stable' && lookup.images.length === 0;
  if (code.startsWith('ALIAS_'))
    return code !== 'ALIAS_TAKEN' && lookup.name === view.aliasedChannel && nodes.includes(lookup.node);
  if (subject === 'link') return isAboutBuild && clusterId !== lookup.clusterId;
  // A failed run of the source, or a full storage at either end, stands for the transfers that it prevents.
  const hasArrived = (image: string) =>
    guests.some(
      (guest) =>
        guest.clusterId === 'edge' &&
        guest.image === image &&
        // If people delete a link copy, its replicas remain, but the image must be transferred again.
        readMarker(guest)?.kind !== 'replica' &&
        !view.model.beforeRestore.has(guest.id),
    );
  if (lookup.clusterId === 'edge' && !lookup.images.every(hasArrived)) {
    if (code === 'RUN_FAILED') return clusterId === 'lab';
    const ends = ['edge1', ...guests.flatMap((guest) => (holdsBuild(guest) ? guest.node : []))];
    if (code === 'STORAGE_LOW' && ends.some((node) => nodes.includes(node)))
      return problem.severity === 'ERROR';
  }
  if (!nodes.includes(lookup.node)) return false;
  if (kind === 'UNAVAILABLE' || (subject === 'replicas' && problem.vmid === null)) return true;
  // A full storage stands for the copies that it blocks.
  if (code === 'STORAGE_LOW') return problem.severity === 'ERROR';
  return isAboutBuild && subject !== 'tags' && subject !== 'removals' && clusterId === lookup.clusterId;
}
