/** Tells the shared oracle what people have done that justifies a warning, and which builds that can keep from a node. */
import type { Cause, Intent } from '../../../support/oracle/oracle.ts';
import { isPeoples, lacksBridge, listNamesakes, mayBeRevoked, type Build } from './model.ts';
import { readMarker, type HealthView } from './view.ts';
import { intendedRules, linkEndpoint, mappedDevice, secondBridge, type Guest, type Rules } from './world.ts';

/** A build that a lookup must give. */
export interface BuildIntent extends Intent {
  readonly build: Build;
  /** The channel to resolve, or the original whose nearest copy to ask for. */
  readonly selector: string | Guest;
}

type BuildCause = Cause<BuildIntent>;

/** These problems name no cause, so they excuse nothing. Each needs another cause to exist. */
const consequences: BuildCause = {
  codes: ['OUTDATED', 'CHANNEL_UNAVAILABLE', 'ALIAS_BEHIND', 'ALIAS_MISSING', 'COPIES_BLOCKED', 'RUN_FAILED'],
};

export function listCauses(view: HealthView, rules: Rules): BuildCause[] {
  const causes = [
    ...listClusterCauses(view),
    ...view.guests.flatMap((guest) => listGuestCauses(guest, view)),
    ...view.model.builds.flatMap((build) => listBuildCauses(build, view)),
    ...listInstallationCauses(view, rules),
  ];
  return [
    ...causes,
    ...(causes.length > 0 ? [consequences] : []),
    ...(view.restrictedClusters.length > 0 ? [{ codes: ['PRIVILEGE_MISSING'], mentions: ['classes'] }] : []),
  ];
}

/** Lists the nodes that a build passes on its way over the link: that of its original, and the link's endpoint. */
export function listLinkEnds({ originalId }: Build, guests: readonly Guest[]): string[] {
  return [...guests.flatMap(({ id, node }) => (id === originalId ? node : [])), linkEndpoint];
}

function when(isTrue: boolean | undefined, cause: BuildCause): BuildCause[] {
  return isTrue ? [cause] : [];
}

function listClusterCauses({ guests, volumes, offlineNodes, fullNodes }: HealthView): BuildCause[] {
  const used = new Set(
    guests.flatMap(({ config }) => Object.values(config).map((value) => value.split(',')[0])),
  );
  const hasUnusedVolume = volumes.some(({ volid }) => !used.has(volid));
  // A copy needs its source's node as well as its target.
  const touches =
    (nodes: readonly string[]): BuildCause['affects'] =>
    ({ build, origin }, node) =>
      [node, ...(origin?.nodes ?? [])].some((name) => nodes.includes(name)) ||
      guests.some((guest) => guest.id === build.originalId && nodes.includes(guest.node));
  return [
    ...when(offlineNodes.length > 0, {
      codes: ['NODE_OFFLINE', 'SOURCE_UNAVAILABLE'],
      affects: touches(offlineNodes),
    }),
    ...when(hasUnusedVolume, { codes: ['UNREFERENCED_VOLUMES'] }),
    ...when(fullNodes.length > 0, {
      codes: ['STORAGE_LOW', 'STORAGE_FULL', 'NO_SPACE', 'NO_SPACE_ON_SOURCE', 'INCOMPLETE_COPY'],
      affects: touches(fullNodes),
    }),
  ];
}

function listGuestCauses(guest: Guest, { model, offlineNodes }: HealthView): BuildCause[] {
  const { id, image, config, lock } = guest;
  const ofItsBuild: BuildCause['affects'] = ({ build }) => build.image === image;
  // Every copy in the link's target starts on the node that receives the transfers. One without a disk may be of any build.
  const isCopyOf = (build: Build) => image === undefined || build.image === image;
  const onItsNode: BuildCause['affects'] = ({ clusterId, build }, node) =>
    node === guest.node || (guest.node === linkEndpoint && clusterId === guest.clusterId && isCopyOf(build));
  const device = config['hostpci0'];
  return [
    ...when(device === mappedDevice, {
      codes: ['PRIVILEGE_MISSING'],
      mentions: ['Mapping.Use'],
      affects: ofItsBuild,
    }),
    ...when(device !== undefined && device !== mappedDevice, {
      codes: ['SOURCE_USES_HOST_DEVICES'],
      affects: ofItsBuild,
    }),
    ...when(lacksBridge(model, guest), { codes: ['BRIDGE_MISSING'], mentions: [secondBridge] }),
    ...when(lock !== undefined, {
      codes: ['STALE_LOCK', 'LEFTOVER_GUEST', 'SOURCE_LOCKED'],
      affects: onItsNode,
    }),
    // An interrupted clone is on the node of its source, but holds up a copy to another node.
    ...when(lock === 'clone' && !guest.template, {
      codes: ['STALE_LOCK'],
      mentions: [String(guest.vmid)],
      affects: ({ clusterId, build }) => clusterId === guest.clusterId && isCopyOf(build),
    }),
    // Its replicas on other nodes cannot follow a rename, which the outage does not tell.
    ...when(offlineNodes.includes(guest.node) && readMarker(guest)?.kind === 'link-copy', {
      codes: ['TAGS_NOT_APPLIED'],
      mentions: [String(guest.vmid)],
    }),
    ...when(model.edited.has(id), { codes: ['MODIFIED', 'COPY_MODIFIED'], affects: onItsNode }),
    ...when(model.damaged.has(id), {
      codes: ['DISK_MISSING', 'MODIFIED', 'COPY_MODIFIED'],
      affects: onItsNode,
    }),
    ...when(model.foreign.has(id), { codes: ['UNVERIFIED', 'UNTRUSTED', 'SOURCE_UNTRUSTED'] }),
    ...when(model.wasDatabaseReplaced && readMarker(guest)?.classId !== undefined, {
      codes: ['LEFTOVER_GUEST'],
      mentions: [String(guest.vmid)],
    }),
    ...when(model.adopted.has(id), { codes: ['ADOPTED_NOT_SELECTED'] }),
    ...when(guest.name === model.policy.alias, { codes: ['ALIAS_TAKEN'] }),
  ];
}

function listBuildCauses(build: Build, { model, guests }: HealthView): BuildCause[] {
  const affects: BuildCause['affects'] = (intent) => intent.build === build;
  const isAmbiguous =
    build.names.length > 1 || build.vmids.length > 1 || listNamesakes(model, build).length > 0;
  const isMovedAfterPromotion = build.hasMovedDisks && model.stableHistory.includes(build.image);
  const original = guests.find(({ id }) => id === build.originalId);
  const copies = guests.filter((guest) => guest.image === build.image && !isPeoples(model, guest));
  const namesake = guests.find(
    ({ id, name }) =>
      name === original?.name && listNamesakes(model, build).some(({ originalId }) => originalId === id),
  );
  return [
    ...when(namesake !== undefined && !model.policy.isMerging, {
      codes: ['SAME_NAME'],
      mentions: [original, namesake].map((guest) => `${guest?.vmid} on ${guest?.node}`),
    }),
    ...when(!original || model.abandoned.has(build.image), {
      codes: ['ORIGINAL_MISSING', 'CHANNEL_GONE', 'MAY_BE_NEWER', 'STILL_WANTED'],
      affects,
    }),
    ...when(isAmbiguous, { codes: ['FAMILY_WARNING', 'SAME_NAME_NOT_NEWER'], affects }),
    // A template that appears under an old version is removed only after an approval.
    ...when(isAmbiguous, { codes: ['RULES_CHANGED'] }),
    // The replicas of a template that was restored under a retired version are not renewed.
    ...when(isAmbiguous, { codes: ['VERSION_RETIRED'], mentions: [String(original?.vmid)] }),
    // A promoted original whose disks were moved looks like a rebuild. Its old copies stay until a forced promotion.
    ...when(isMovedAfterPromotion, { codes: ['FAMILY_WARNING'], mentions: [String(original?.vmid)] }),
    ...when(isMovedAfterPromotion && model.stable === build.image, { codes: ['STILL_WANTED'] }),
    // Until then, a node that has no old copy cannot clone the channel. The error must name the original.
    ...when(isMovedAfterPromotion && model.stable === build.image, {
      codes: ['CHANNEL_GONE'],
      mentions: [String(original?.vmid), 'moved'],
      affects: (intent, node) => intent.build === build && !copies.some((copy) => copy.node === node),
    }),
    // A revoked original whose disks were moved looks like another build of its version.
    ...when(mayBeRevoked(model, build.image), {
      codes: ['FAMILY_WARNING'],
      mentions: [String(original?.vmid)],
    }),
    ...when(mayBeRevoked(model, build.image), {
      codes: ['CHANNEL_REVOKED', 'VERSION_REVOKED', 'REVOKED_BY_OPERATOR'],
      affects,
    }),
  ];
}

function listInstallationCauses({ model, guests }: HealthView, rules: Rules): BuildCause[] {
  // Builds pile up while a blocker holds back their successors. Deleting over two at once needs an approval.
  const present = model.builds.filter(({ image }) => guests.some((guest) => guest.image === image));
  return [
    ...when(present.length - rules.keep > 2, { codes: ['MANY_BUILDS'] }),
    ...when(model.wasDatabaseReplaced, {
      codes: ['PROMOTIONS_UNCONFIRMED', 'DATABASE_RECOVERED'],
      affects: ({ selector }) => selector === 'stable',
    }),
    ...when(rules.family !== intendedRules.family, {
      codes: ['FAMILY_MISSING', 'PROMOTIONS_UNCONFIRMED'],
      affects: ({ selector }) => typeof selector === 'string',
    }),
    ...when(model.wereRulesChanged, { codes: ['RULES_CHANGED'] }),
  ];
}
