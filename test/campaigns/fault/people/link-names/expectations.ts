/** Tells the shared oracle what people on both sides of a link mean. It follows from their steps alone. */
import type { OwnTemplate } from '../../../../support/oracle/harm.ts';
import type { Cause, Intent } from '../../../../support/oracle/oracle.ts';
import { source, target, type LinkedClusters, type Made, type Side } from './clusters.ts';

/** Each name in the source must give its image in both clusters, and each that the target owns must give the target's. */
export function listIntents(clusters: LinkedClusters): Intent[] {
  const fromSource = clusters.listMade(source, 'present').flatMap((made) => {
    const intent = toIntent(made);
    const origin = { clusterId: source.clusterId, vmids: [made.vmid] };
    return [intent, { ...intent, clusterId: target.clusterId, vmids: [], origin }];
  });
  // `listHarm` checks the names in Proxmox, where an earlier link copy may stay.
  const own = clusters
    .listMade(target, 'present')
    .filter(({ ownsName }) => ownsName)
    .map((made) => ({ ...toIntent(made), proxmoxNames: undefined }));
  return [...fromSource, ...own];
}

function toIntent({ side: { clusterId }, name, vmid, image }: Made): Intent {
  return { clusterId, name, vmids: [vmid], content: image, proxmoxNames: [name, `${name}-replica`] };
}

export function listOwnTemplates(clusters: LinkedClusters): OwnTemplate[] {
  return clusters.listMade(target, 'present', 'deleted').map(({ name, image, ownsName, rivals }) => ({
    clusterId: target.clusterId,
    name,
    content: image,
    ownsName,
    rivals,
  }));
}

export function listCauses(clusters: LinkedClusters): Cause[] {
  return [
    ...clusters.listMade(target, 'present', 'deleted').flatMap((own) => listNamesakeCauses(own, clusters)),
    ...clusters.made.flatMap((made) => listRemainCauses(made, clusters)),
    ...clusters.made.flatMap((made) => listBackupCauses(made, clusters)),
    ...clusters.made.flatMap(listUnverifiedCauses),
  ];
}

/** A backup with the notes of a copy waits until people adopt it, and a warning must say so. */
function listUnverifiedCauses({ side, name, vmid, state, hasCopyNotes }: Made): Cause[] {
  if (!hasCopyNotes || state !== 'present') return [];
  const affects: Cause['affects'] = (intent) =>
    intent.name === name && (intent.origin ?? intent).clusterId === side.clusterId;
  return [{ codes: ['UNVERIFIED'], mentions: [name, String(vmid)], affects }];
}

/** The target's own template keeps the source's image from a name. A note is enough if it may be as new as that image. */
function listNamesakeCauses(own: Made, clusters: LinkedClusters): Cause[] {
  const { name } = own;
  const original = clusters.find(source, name);
  const affects: Cause['affects'] = (intent) => intent.origin !== undefined && intent.name === name;
  const mayBeAsNew = original !== undefined && own.sitting >= original.sitting;
  // A backup's age is unknown, which justifies a warning.
  const isWanted = mayBeAsNew && own.state === 'present' && !own.isRestored;
  // People have put a backup or an old template beside another image of that name.
  const isDuplicate = own.state === 'present' && own.rivals.length > 0;
  const differs = { codes: ['LINK_NAME_DIFFERS'], mentions: [name], affects };
  const duplicate = { ...differs, codes: ['SAME_NAME_OLDER', 'SAME_NAME_NOT_NEWER'] };
  return [
    ...(mayBeAsNew ? [{ ...differs, isChoice: true }] : []),
    ...(original && !isWanted ? [differs] : []),
    ...(isDuplicate ? [duplicate] : []),
    ...(isDuplicate && mayBeAsNew ? [{ ...duplicate, isChoice: true }] : []),
  ];
}

/** The copies of a deleted template justify a warning while they exist, and may keep its name in Proxmox. */
function listRemainCauses(made: Made, clusters: LinkedClusters): Cause[] {
  const { name, image, state } = made;
  const isDeleted = state !== 'present' || clusters.deletedCopies.some((copy) => copy.image === image);
  const remains = [source, target]
    .flatMap((side) => clusters.listTemplates(side))
    .filter((guest) => guest.image === image && !guest.name.startsWith('previous-'));
  if (!isDeleted || remains.length === 0) return [];
  // The warning about the target's own template does not say that the link waits.
  const affects: Cause['affects'] = (intent) =>
    made.side === source && state !== 'present' && intent.name === name;
  return [{ codes: ['ORIGINAL_MISSING', 'SAME_NAME_NOT_NEWER'], affects }];
}

/**
 * People have deleted a template or its link copy, and a later backup has its name in that cluster. Only they know
 * whether the backup is as good, so they must decide about the remaining copies. That excuses no wrong image.
 */
function listBackupCauses(made: Made, clusters: LinkedClusters): Cause[] {
  const { name, image } = made;
  const later = clusters.made.slice(clusters.made.indexOf(made) + 1);
  const hasBackup = (side: Side) =>
    later.some((other) => other.isRestored && other.side === side && other.name === name);
  const isOriginalReplaced = made.state !== 'present' && hasBackup(made.side);
  const isLinkCopyReplaced = clusters.deletedCopies.some((copy) => copy.image === image) && hasBackup(target);
  return [
    ...(isOriginalReplaced ? [source] : []),
    ...(isOriginalReplaced || isLinkCopyReplaced ? [target] : []),
  ]
    .flatMap((side) => clusters.listTemplates(side))
    .filter((guest) => guest.image === image && !guest.name.startsWith('previous-'))
    .map((kept) => ({ codes: ['MAY_BE_NEWER'], mentions: [kept.name, kept.node] }));
}
