/** Records what people did and intended. The model uses no product code and never parses a lineage marker. */
import { isPreviousImage, keptMs } from '../../../workflows/support/previous-images.ts';
import {
  describeSettings,
  alias,
  dayMs,
  excludedPrefix,
  hasTag,
  intendedRules,
  secondBridge,
  selectedTag,
  type Guest,
  type Location,
  type Policy,
  type Rules,
} from './world.ts';

/** Disk content that the administrator created. */
export interface Build {
  readonly image: string;
  /** Every name that the original has had, the current one first. */
  readonly names: [string, ...string[]];
  /** The guest ID of the original, which may have been deleted. */
  originalId: string;
  /** Every VMID that the original has had. */
  readonly vmids: number[];
  /** Whether people have moved the original's disks, after which it may count as other content. */
  hasMovedDisks?: boolean;
  /** What `describeSettings` returns for the original. */
  settings: string;
  /** The earliest time at which a grace period can have started, in epoch milliseconds. */
  graceFrom: number;
  revoked: boolean;
  /** Whether a backup or a tag may still have a revocation that people have undone. */
  wasRevoked?: boolean;
  /** Whether the revocation was undone only under a mistyped family name, so that the intended family keeps it. */
  unrevokedElsewhere?: boolean;
  /** Whether an administrator revoked the build or approved removals after its revocation. */
  discarded: boolean;
}

export interface Model {
  readonly builds: Build[];
  readonly policy: Policy;
  /** The clusters in which a copy has had the current alias. */
  readonly aliasedClusters: Set<string>;
  /** Whether the database has ever been lost or restored. */
  wasDatabaseReplaced?: boolean;
  /** Whether people have ever changed the family's rules. */
  wereRulesChanged?: boolean;
  /** IDs of finished copies whose disk people have removed. */
  readonly damaged: Set<string>;
  /** IDs of guests that are neither originals nor created by Template Hub. */
  readonly foreign: Set<string>;
  /** IDs of copies that were edited by hand. */
  readonly edited: Set<string>;
  /** IDs of edited copies whose edits an administrator gave up with `template-hub template discard-edits`. */
  readonly restored: Set<string>;
  /** IDs of the copies that existed when people replaced their original with its backup, which they may differ from. */
  readonly beforeRestore: Set<string>;
  /** Images whose original or link copy people deleted, which leaves it to them what becomes of the other copies. */
  readonly abandoned: Set<string>;
  /** IDs of guests that a printed remedy, or a conversion by the administrator, gave a new role. Users' guests remain in `foreign`. */
  readonly adopted: Set<string>;
  /**
   * The users' guests that an administrator adopted with `--as-original`, by ID. The value is the earliest time at which
   * a grace period can have started, in epoch milliseconds.
   */
  readonly adoptedOriginals: Map<string, number>;
  /** The image that `stable` was last promoted or rolled back to. */
  stable?: string;
  /** Every image that people pointed `stable` to, oldest first. */
  readonly stableHistory: string[];
  /** The image that `stable` points to in the database, which differs if a promotion was lost with a database. */
  stableInDatabase?: string;
  /** The image that `stable` points to in the database backup. */
  stableInBackup?: string;
  /** The images that `stable` may point to after the database was replaced. Cleared by a promotion. */
  recoveredStable?: (string | undefined)[];
  /** Whether removals were approved despite the warning that a restored database may lack the last promotion. */
  isPromotionWaived?: boolean;
  /** Images that stricter rules would retire at once. The intended rules apply to them until an approval. */
  readonly awaitingApproval: Set<string>;
  /** Images that existed when the database was replaced. They stay until an approval or a promotion. */
  readonly recovered: Set<string>;
  /** The original that an administrator has asked to recover, until it exists. The VMID defaults to its former one. */
  recovering?: { readonly name: string; readonly vmid: number | undefined };
  /** Whether a node of `lab` lacks the second bridge. */
  isBridgeMissing?: boolean;
  /** Source of unique numbers. */
  serial: number;
}

export function createModel(): Model {
  return {
    builds: [],
    policy: { alias },
    aliasedClusters: new Set(),
    damaged: new Set(),
    stableHistory: [],
    foreign: new Set(),
    edited: new Set(),
    restored: new Set(),
    beforeRestore: new Set(),
    abandoned: new Set(),
    adopted: new Set(),
    adoptedOriginals: new Map(),
    awaitingApproval: new Set(),
    recovered: new Set(),
    serial: 0,
  };
}

/** Records that an administrator approved the pending removals. */
export function recordApproval(model: Model): void {
  model.awaitingApproval.clear();
  model.recovered.clear();
  model.isPromotionWaived = model.recoveredStable?.some((image) => image !== model.stable) ?? false;
  for (const build of model.builds) build.discarded ||= build.revoked;
}

/** Records that a person pointed `stable` to an image. */
export function recordStable(model: Model, image: string): void {
  model.stable = model.stableInDatabase = image;
  model.recovered.clear();
  model.stableHistory.push(image);
  model.recoveredStable = undefined;
  model.isPromotionWaived = false;
}

/** Records a rollback of `stable`, unless the version has no unrevoked build that was promoted before. */
export function recordRollback(model: Model, version: string): void {
  const build = model.stableHistory
    .map((image) => findBuild(model, image))
    .findLast((item) => item?.names.some((name) => readVersion(name) === version));
  if (build && !build.revoked) recordStable(model, build.image);
}

/** Records and returns the requested original, once a template has the requested name and VMID, and the image of the deleted one. */
export function recordRecovery(model: Model, guests: readonly Guest[]): Guest | undefined {
  for (const guest of guests) {
    const { id, clusterId, vmid, name, image, template } = guest;
    const build =
      name === model.recovering?.name && clusterId === 'lab' ? findBuild(model, image) : undefined;
    const requested = model.recovering?.vmid;
    const hasVmid = requested === undefined ? build?.vmids.includes(vmid) : vmid === requested;
    if (!build || !hasVmid || !template || id === build.originalId) continue;
    build.originalId = id;
    build.vmids.push(vmid);
    // An edit that had not reached the copies is lost with the original.
    build.settings = describeSettings(guest);
    model.recovering = undefined;
    return guest;
  }
  return undefined;
}

/** Returns the version in a name such as `debian-3.0.0`, or undefined if the name is outside the family. */
export function readVersion(name: string): string | undefined {
  return /^debian-(.+)/.exec(name)?.[1];
}

/** Returns the major version, which alone orders the campaign's builds, or 0 outside the family. */
export function rank({ names }: Pick<Build, 'names'>): number {
  return Number.parseInt(readVersion(names[0]) ?? '0', 10);
}

export function findBuild({ builds }: Model, image: string | undefined): Build | undefined {
  return builds.find((build) => build.image === image);
}

/** Lists the other builds that have had one of the build's names. */
export function listNamesakes({ builds }: Model, build: Build): Build[] {
  return builds.filter((other) => other !== build && other.names.some((name) => build.names.includes(name)));
}

/** Returns whether a build is revoked, shares its version with a revoked one, or may be revoked in a restored database. */
export function mayBeRevoked(model: Model, image: string | undefined): boolean {
  const build = findBuild(model, image);
  return (build ? [build, ...listNamesakes(model, build)] : []).some(
    ({ revoked, unrevokedElsewhere, wasRevoked }) =>
      revoked || unrevokedElsewhere || (wasRevoked && model.wasDatabaseReplaced),
  );
}

/** Lists the images of the builds that have had a version. */
export function listImages({ builds }: Model, version: string | null): string[] {
  return builds
    .filter(({ names }) => names.some((name) => readVersion(name) === version))
    .map(({ image }) => image);
}

export function isTampered({ foreign, edited }: Model, { id }: Guest): boolean {
  return foreign.has(id) || edited.has(id);
}

/** Returns whether a guest of `lab` uses a bridge that one of the nodes lacks. */
export function lacksBridge({ isBridgeMissing = false }: Model, { clusterId, config }: Guest): boolean {
  return isBridgeMissing && clusterId === 'lab' && (config['net1']?.includes(secondBridge) ?? false);
}

/** Returns whether a guest belongs to people, so that Template Hub never renames it. */
export function isPeoples({ foreign, adopted, builds }: Model, { id }: Guest): boolean {
  return foreign.has(id) || adopted.has(id) || builds.some(({ originalId }) => originalId === id);
}

/** Returns the ID of the one guest that a build's tags may select: its original, or a copy adopted in its place. */
export function findTaggedId({ adopted, foreign }: Model, build: Build, guests: readonly Guest[]): string {
  const successor = guests.find(
    (guest) =>
      adopted.has(guest.id) &&
      !foreign.has(guest.id) &&
      guest.image === build.image &&
      hasTag(guest, build.image),
  );
  return successor?.id ?? build.originalId;
}

/** Returns whether the policy wants a copy of an original on a node. `edge` selects all that the link sends. */
export function isSelected({ policy }: Model, original: Guest, { clusterId, node }: Location): boolean {
  if (node === policy.excludedNode) return false;
  if (clusterId !== 'lab') return true;
  return !original.name.startsWith(excludedPrefix) && (!policy.isSelective || hasTag(original, selectedTag));
}

/** Returns whether a node must be able to clone a version, which one of `images` stands for. */
export function isRequired(
  { model, guests }: { model: Model; guests: readonly Guest[] },
  images: readonly string[],
  location: Location,
): boolean {
  const isOriginal = (guest: Guest) =>
    images.includes(guest.image ?? '') && isPeoples(model, guest) && !model.foreign.has(guest.id);
  const originals = guests.filter((guest) => guest.clusterId === 'lab' && isOriginal(guest));
  return (
    location.node !== model.policy.excludedNode &&
    originals.every((original) => isSelected(model, original, location))
  );
}

/** Returns whether the last promotion was lost with the database, and a usable template's tag still shows it. */
export function isUnconfirmed(model: Model, guests: readonly Guest[]): boolean {
  const { stable, stableInDatabase, recoveredStable } = model;
  if (!recoveredStable || stable === stableInDatabase || mayBeRevoked(model, stable)) return false;
  return guests.some(
    (guest) => guest.image === stable && hasTag(guest, 'channel-stable') && !isTampered(model, guest),
  );
}

/** Returns whether a guest could stay as a previous image: an unchanged replica, beside the originals, of an unrevoked build. */
export function isKeepable(model: Model, guest: Guest): boolean {
  const isReplica = guest.clusterId === 'lab' && !isPeoples(model, guest);
  return isReplica && !isTampered(model, guest) && !mayBeRevoked(model, guest.image);
}

interface RemovalState {
  readonly model: Model;
  readonly rules: Rules;
  readonly guests: readonly Guest[];
  readonly now: number;
}

/**
 * Returns why Template Hub must not delete a user's guest. One that was adopted as an original under a name that the
 * family selects is a version, and is retired like any other.
 */
function checkForeignRemoval(guest: Guest, { model, guests, rules, now }: RemovalState): string | undefined {
  const graceFrom = model.adoptedOriginals.get(guest.id);
  const ownRank = rank({ names: [guest.name] });
  if (graceFrom === undefined || ownRank === 0) return 'the guest belongs to a user';
  if (model.recovered.size > 0) return 'nobody has decided since the database was replaced';
  if (now < graceFrom + dayMs) return 'the grace period has not ended';
  const servable = guests.filter(
    (other) =>
      other.template &&
      other.clusterId === guest.clusterId &&
      !model.foreign.has(other.id) &&
      !isPreviousImage(other),
  );
  // `3.0.0-replica` is a prerelease of `3.0.0`.
  const successors = model.builds
    .filter((build) => rank(build) > ownRank || guest.name.startsWith(`${build.names[0]}-`))
    .filter(({ revoked, image }) => !revoked && servable.some((other) => other.image === image));
  const { keep } = model.awaitingApproval.size > 0 ? intendedRules : rules;
  return successors.length >= keep ? undefined : 'no approved rule covers the adopted guest';
}

/** Returns the reason why Template Hub must not delete a guest, or undefined if only `UndoPromise` could forbid it. */
export function checkRemoval(guest: Guest, state: RemovalState): string | undefined {
  const { model, guests, rules, now } = state;
  if (model.foreign.has(guest.id)) return checkForeignRemoval(guest, state);
  const build = findBuild(model, guest.image);
  if (!build || !guest.template) return undefined;
  const others = guests.filter(
    ({ id, template, clusterId }) =>
      template && clusterId === guest.clusterId && id !== guest.id && !model.foreign.has(id),
  );
  const isOnNode = (other: Build) =>
    others.some(({ image, node }) => image === other.image && node === guest.node);
  const isOriginal = guest.id === build.originalId;
  const hasWantedEdits = model.edited.has(guest.id) && !model.restored.has(guest.id);
  if (!isOriginal && !hasWantedEdits && isOnNode(build)) return undefined;
  if (isPreviousImage(guest) && now >= build.graceFrom + keptMs) return undefined;
  if (model.recovered.has(build.image)) return 'nobody has decided since the database was replaced';
  if (isOriginal && now < build.graceFrom + dayMs) return 'the grace period has not ended';
  if (build.discarded) return undefined;
  if (build.image === model.stable && !model.isPromotionWaived) return 'stable points to the build';
  const isInCluster = (other: Build) => others.some(({ image }) => image === other.image);
  // `outdated: replace` covers copies whose original was rebuilt, under the same name or within the family.
  const rebuilds = model.builds.filter(
    (other) =>
      other !== build &&
      rank(build) > 0 &&
      rank(other) > 0 &&
      other.vmids.some((vmid) => build.vmids.includes(vmid)),
  );
  if (!isOriginal && [...rebuilds, ...listNamesakes(model, build)].some(isInCluster)) return undefined;
  const isServable = ({ image }: Build) =>
    others.some((other) => other.image === image && !isPreviousImage(other));
  const successors = model.builds.filter(
    (other) => rank(other) > rank(build) && !other.revoked && isServable(other),
  );
  // An administrator who adopts a replica as an original, under a name that no build has, adds a version.
  const addedVersions = guests.filter(({ id, name, image }) => {
    const source = findBuild(model, image);
    const isNew = model.adopted.has(id) && model.builds.every(({ names }) => names[0] !== name);
    return isNew && rank({ names: [name] }) > rank(build) && source && successors.includes(source);
  });
  const { keep } = model.awaitingApproval.has(build.image) ? intendedRules : rules;
  const isRetired = rank(build) > 0 && successors.length + addedVersions.length >= keep;
  return isRetired ? undefined : 'no approved rule covers the build';
}
