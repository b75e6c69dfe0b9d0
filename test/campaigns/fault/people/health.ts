/** Judges the `problems` list by the simulator's state and the public lookups. Uses none of the product's rules. */
import { z } from 'zod';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import { tampered } from '../sources/disruption.ts';
import { findBuild, listNamesakes, type Model } from './model.ts';
import { alias, firstVmids, type Guest, type Location } from './world.ts';

export const problemSchema = z.object({
  kind: z.string(),
  code: z.string(),
  severity: z.string(),
  subject: z.string(),
  clusterId: z.string().nullable(),
  nodes: z.array(z.string()),
  vmid: z.int().nullable(),
  message: z.string(),
  commands: z.array(z.string()),
});

export type Problem = z.infer<typeof problemSchema>;

/** A lookup that must succeed on a node. */
export interface Lookup extends Location {
  /** The channel, or the name of a template outside the family. */
  readonly name: string;
  readonly isChannel: boolean;
  /** The images that the name may stand for. */
  readonly images: readonly string[];
  /** The guest on the node that the lookup returns, if any. */
  readonly served: Guest | undefined;
}

export interface HealthView {
  readonly guests: readonly Guest[];
  readonly model: Model;
  readonly offlineNodes: readonly string[];
  readonly fullNodes: readonly string[];
  /** The clusters in which the account has only the role for replication, which does not cover classes. */
  readonly restrictedClusters: readonly string[];
  /** The volumes in the simulator. `node` is null on shared storage. */
  readonly volumes: readonly { clusterId: string; node?: string | null; volid: string }[];
  readonly lookups: readonly Lookup[];
  readonly problems: readonly Problem[];
  /** For problems with the replicas of a template, the nodes on which `nearestTemplate` finds a replica. */
  readonly replicated: ReadonlyMap<Problem, readonly string[]>;
  /** Whether a run has just finished, so that no copy is still waiting. */
  readonly isAfterRun: boolean;
}

/** Lists the lookups that fail although no problem concerns them. */
export function listSilentLookups(view: HealthView): Lookup[] {
  const open = view.problems.filter(
    ({ kind, severity }) => severity !== 'INFO' || (kind === 'PENDING' && !view.isAfterRun),
  );
  return view.lookups.filter(
    (lookup) => !lookup.served && !open.some((problem) => concerns(problem, lookup, view)),
  );
}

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
        ? guest.node === lookup.node && guestCauses[code]?.(guest, view)
        : vmids.includes(guest.vmid)),
  );
  if (isChannelProblem(problem)) {
    // A problem need not list the nodes of a cluster that has nothing left of a revoked or lost version.
    const isAbsent = !guests.some((guest) => guest.clusterId === lookup.clusterId && holdsBuild(guest));
    const isEverywhere = clusterId === null || (isAbsent && /REVOKED|GONE/.test(code));
    return lookup.isChannel && namesChannel(problem, lookup) && (isEverywhere || nodes.includes(lookup.node));
  }
  if (subject === 'link') return isAboutBuild && clusterId !== lookup.clusterId;
  if (!nodes.includes(lookup.node)) return false;
  if (kind === 'UNAVAILABLE' || (subject === 'replicas' && problem.vmid === null)) return true;
  // A full storage stands for the copies that it blocks.
  if (code === 'STORAGE_LOW') return problem.severity === 'ERROR';
  return isAboutBuild && subject !== 'tags' && subject !== 'removals' && clusterId === lookup.clusterId;
}

/** Lists the guests that a problem names. Copies that fail for one cause are one problem, whose remedy names all. */
export function listVmids({ subject, vmid, commands }: Problem): (number | null)[] {
  const remedied = subject === 'replicas' ? /--vmid ([\d ]+)$/.exec(commands.at(-1) ?? '') : null;
  return [vmid, ...(remedied?.[1]?.split(' ').map(Number) ?? [])];
}

/** A copy without a disk has no image, so its source tells which build it stood for. */
function findImage(guest: Guest | undefined, guests: readonly Guest[]): string | undefined {
  return guest && (guest.image ?? findImage(findSource(guest, guests), guests));
}

function isChannelProblem({ code }: Problem): boolean {
  return code.startsWith('CHANNEL_');
}

function namesChannel({ subject, message }: Problem, { name }: Lookup): boolean {
  return new RegExp(`\\b${name}\\b`).test(`${subject} ${message}`);
}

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
      .filter((lookup) => lookup.served && namesChannel(problem, lookup))
      .every(({ node }) => nodes.length > 0 && !nodes.includes(node));
  if (kind === 'UNAVAILABLE') return onEveryNode((node) => offlineNodes.includes(node));
  if (subject.startsWith('storage')) return onEveryNode((node) => fullNodes.includes(node));
  if (subject === 'privileges for classes') return view.restrictedClusters.includes(problem.clusterId ?? '');
  if (code === 'UNREFERENCED_VOLUMES' && subject === 'volumes') return hasUnreferencedVolume(problem, view);
  if (code === 'FAMILY_WARNING') return hasAmbiguousOriginals(problem, view);
  if (subject === 'runs') return hasUnfinishedWork(view);
  if (code === 'COPY_MODIFIED')
    return guests.some(
      ({ id, vmid }) => view.model.edited.has(id) && problem.message.includes(`copy ${vmid} `),
    );
  // One problem stands for all the copies that a full pool keeps from a node.
  if (subject === 'replicas' && problem.vmid === null) return fullNodes.length > 0;
  // A problem with several guests names the first one in its message.
  const vmid = problem.vmid ?? Number(/\((\d+)\)/.exec(problem.message)?.[1]);
  const guest = findGuest({ ...problem, vmid }, guests);
  if (!guest) return false;
  if (subject === 'replicas') return onEveryNode((node) => !view.replicated.get(problem)?.includes(node));
  const isAffected = (item: Guest) =>
    (guestCauses[`${subject} ${code}`] ?? guestCauses[subject] ?? guestCauses[code])?.(item, view) ?? false;
  const isOnNode = (node: string) => guests.some((item) => item.node === node && isAffected(item));
  return isAffected(guest) && (problem.vmid !== null || nodes.every(isOnNode));
}

/** The causes of problems with an existing guest, by subject and code, by subject or by code. */
const guestCauses: Partial<Record<string, (guest: Guest, view: HealthView) => boolean>> = {
  // A clone inherits an edit that its source received just before the request.
  MODIFIED: (guest, { model }) =>
    model.edited.has(guest.id) || guest.config['ciuser'] === tampered || guest.config['scsi0'] === undefined,
  DISK_MISSING: ({ image }) => image === undefined,
  // Only a run compares across a link. Until then, a restored database withholds the copies that were updated later.
  DRIFTED: (guest, { model }) =>
    guest.config['ciuser'] !== findBuild(model, guest.image)?.user ||
    (model.isRestoredSinceRun === true && guest.clusterId === 'edge' && guest.config['ciuser'] !== 'admin'),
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
  TAGS_NOT_APPLIED: (guest, { guests, model, offlineNodes }) =>
    offlineNodes.includes(guest.node) ||
    guest.lock !== undefined ||
    guests.some(
      ({ id, name, clusterId }) => clusterId === guest.clusterId && name === alias && model.foreign.has(id),
    ),
  'removals REVOKED_BY_OPERATOR': (guest, { guests, model }) => {
    const build = findBuild(model, findImage(guest, guests));
    return build?.revoked === true || build?.unrevokedElsewhere === true;
  },
  // A copy that a channel still serves is kept after people have replaced or deleted its original.
  'removals STILL_WANTED': ({ id, image }, { guests, lookups, model }) => {
    const build = findBuild(model, image);
    const hasOriginal = build?.vmids.length === 1 && guests.some((guest) => guest.id === build.originalId);
    const serving = lookups.filter(({ served }) => served?.id === id);
    return serving.length === 0 || (!hasOriginal && serving.some(({ isChannel }) => isChannel));
  },
  removals: ({ id }, { lookups }) => !lookups.some(({ served }) => served?.id === id),
  link: (guest, { guests, model }) =>
    !guests.some(
      (copy) =>
        copy.clusterId !== guest.clusterId &&
        readMarker(copy)?.kind === 'link-copy' &&
        copy.template &&
        copy.image === guest.image &&
        copy.config['ciuser'] === guest.config['ciuser'] &&
        !model.foreign.has(copy.id),
    ),
};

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

function findGuest(address: Pick<Problem, 'clusterId' | 'vmid'>, guests: readonly Guest[]) {
  return guests.find(({ clusterId, vmid }) => clusterId === address.clusterId && vmid === address.vmid);
}

function readCreationTime({ config }: Guest): number {
  return Number(/ctime=(\d+)/.exec(config['meta'] ?? '')?.[1]);
}

function readMarker({ config, vmid }: Guest) {
  return parseMarker(config['description'], vmid);
}

/** Returns the guest at the VMID from which a replica or link copy was made. */
function findSource(guest: Guest, guests: readonly Guest[]): Guest | undefined {
  const marker = readMarker(guest);
  const clusterId = (marker?.kind === 'link-copy' ? marker.transfer?.from : undefined) ?? guest.clusterId;
  const source = findGuest({ clusterId, vmid: marker?.source ?? null }, guests);
  return source === guest ? undefined : source;
}
