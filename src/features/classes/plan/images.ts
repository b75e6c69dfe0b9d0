/**
 * Decides which image a request gives its students. It is the first of these that applies:
 *
 * 1. The latest publication.
 * 2. The image that the request names.
 * 3. The image of the failed run that the request finishes.
 * 4. The image that the students have, or a newer base of the same name.
 * 5. The class's registered base.
 * 6. The original, if the class has lost no base.
 *
 * If that image is gone, or several fit, the caller must choose. `bases.ts` then finds the image on each node.
 */
import { getImageKey, isKeptPair, isSameImage, type ClassImage } from '../../../domain/class-image.ts';
import { parsePublishedRevision } from '../../../inventory/lineage/publication.ts';
import { ClassError } from '../errors.ts';
import type { BaseFacts, ImageFacts } from './facts.ts';

/** An image that students can get. */
export interface ImageOffer {
  image: ClassImage;
  /** The VMID by which a request names the image. */
  vmid: number;
  /** The bases and copies that have the image. The original and a new publication need none. */
  holders: readonly BaseFacts[];
}

export interface ImageRequest {
  baseVmid?: number;
  /** Whether the request names the original as it is now. */
  refresh?: boolean;
  /** The numbers of the students who get their first VM, or a missing one. Empty for a reset. */
  missing?: readonly number[];
}

/** Why the caller must choose. Several bases before the first deployment are normal, and no `isWarning`. */
export interface OpenChoice {
  reason: string;
  isWarning: boolean;
}

/** @throws {ClassError} `INVALID_INPUT` if the caller must choose, and `SOURCE_NOT_FOUND` for a refresh without an original */
export function chooseImage(facts: ImageFacts, request: ImageRequest): ImageOffer {
  const { baseVmid, refresh, missing } = request;
  const offers = listOffers(facts);
  const published = findPublished(facts);
  if (published && baseVmid !== undefined)
    refuse('The class has a publication, which takes precedence over a chosen base template. Choose none.');
  if (published) return published;
  const found = refresh ? findOriginalOffer(facts, offers) : undefined;
  if (refresh && !found) {
    const message = `Cannot refresh from ${facts.originalName}, because it was deleted, was revoked or is not verified. Reset without a refresh.`;
    throw new ClassError('SOURCE_NOT_FOUND', message, { field: ['refreshBase'] });
  }
  if (baseVmid === undefined) {
    const result = found ?? findDefaultImage(facts, missing);
    return 'reason' in result ? refuse(`${result.reason} ${listChoices(facts, offers)}`) : result;
  }
  const named = offers.find(
    ({ vmid, holders }) => vmid === baseVmid || holders.some((holder) => holder.vmid === baseVmid),
  );
  if (!named)
    refuse(`Template ${baseVmid} is not one that these students can get. ${listChoices(facts, offers)}`);
  if (found && found !== named)
    refuse('A refresh gives the original. Choose either that or a base template.');
  return named;
}

function refuse(message: string): never {
  throw new ClassError('INVALID_INPUT', message, { field: ['baseVmid'] });
}

function listChoices(facts: ImageFacts, offers: readonly ImageOffer[]): string {
  if (offers.length === 0) return 'Nothing is left to clone. An administrator must register a base template.';
  return `Choose the one to clone: ${offers.map(({ image }) => describeImage(facts, image)).join(', ')}.`;
}

/** Returns the image of a request that names none, or why the caller must choose. */
export function findDefaultImage(
  facts: ImageFacts,
  missing: readonly number[] = [],
): ImageOffer | OpenChoice {
  if (facts.publication !== undefined)
    return (
      findPublished(facts) ??
      warn('No base template of the latest publication is left, unless you publish the class again.')
    );
  const offers = listOffers(facts);
  const images = listFollowedImages(facts, offers, missing);
  if (images.length === 0) return findFirstImage(facts, offers);
  const known = images.filter((image) => image !== undefined);
  if (known.length < images.length) return warn('It is not known which image the students have.');
  const followed = new Set<ImageOffer>();
  for (const image of known) {
    const offer = follow(image, offers, known);
    if (!offer) return warn(`The students' image, ${describeImage(facts, image)}, is no longer available.`);
    followed.add(offer);
  }
  const [only, ...others] = followed;
  return only && others.length === 0 ? only : warn('The students have different images.');
}

function warn(reason: string): OpenChoice {
  return { reason, isWarning: true };
}

/** Lists the images that a request must agree with. An entry is undefined if a student's image is not known. */
function listFollowedImages(facts: ImageFacts, offers: readonly ImageOffer[], missing: readonly number[]) {
  const { students, absent = [] } = facts;
  // Rebuilding the original is one way to repair a failed run, and a failed publication never took effect.
  const resumed = absent
    .filter(({ number }) => missing.includes(number))
    .flatMap(({ plannedImage }) => plannedImage ?? [])
    .filter((image) => 'vmid' in image || follow(image, offers, []));
  if (resumed.length > 0 && resumed.length === missing.length) return resumed;
  const present = students.filter(({ managed }) => managed).map(({ image }) => image);
  const images = present.length > 0 ? present : absent.flatMap(({ image }) => image ?? []);
  // A class with unknown images asks once: the next VM records the answer.
  const hasAnswer = images.some((image) => image && !image.isInferred);
  return [...resumed, ...images.filter((image) => image || !hasAnswer)];
}

/** Returns the offer that stands for a student's image today. `chosen` are the images of the whole class. */
function follow(image: ClassImage, offers: readonly ImageOffer[], chosen: readonly ClassImage[]) {
  const own = offers.find((offer) => isSameImage(offer.image, image));
  if (!('vmid' in image)) return own;
  // The base may have been renamed since.
  const name = own && 'name' in own.image ? own.image.name : image.name;
  const newer = offers.filter(
    ({ image: other }) => other.kind === 'BASE' && other.name === name && other.since > image.since,
  );
  // As in lookups, the newest namesake displaces an existing base only if it has a standing order.
  const newest = newer.at(-1);
  if (newest && (!own || newest.holders.some(({ hasOrder }) => hasOrder))) return newest;
  // Kept copies take the place of a lost base once someone has chosen them.
  const isChosen = (other: ClassImage) =>
    other.kind === 'BASE' || chosen.some((student) => isSameImage(student, other));
  return own ?? offers.find((offer) => isKeptPair(offer.image, image) && isChosen(offer.image));
}

/** Returns the image of a class that has no students yet. It never guesses, because the newest base may be tomorrow's exam. */
function findFirstImage(facts: ImageFacts, offers: readonly ImageOffer[]): ImageOffer | OpenChoice {
  const lost = facts.lostBase ?? offers.find(({ image }) => image.kind === 'KEPT')?.image;
  const registered = offers.filter(({ image }) => image.kind === 'BASE');
  const [only, ...others] = new Set(registered.map(({ image }) => follow(image, offers, [])));
  const isLost = facts.lostBase ? !follow(facts.lostBase, offers, []) : !only;
  if (lost && 'name' in lost && isLost)
    return warn(`The class's base template ${lost.name} (${lost.vmid}) is no longer available.`);
  if (others.length > 0) return { reason: 'The class has several base templates.', isWarning: false };
  return (
    only ??
    findOriginalOffer(facts, offers) ??
    warn(`The class's original, ${facts.originalName}, is no longer available.`)
  );
}

/** Lists what a request can name: registered bases, oldest first, then what Template Hub made, and the original last. */
export function listOffers(facts: ImageFacts): ImageOffer[] {
  const current = findOriginalImage(facts);
  const usable = facts.bases.filter(({ image, damaged }) => !damaged || image.kind === 'BASE');
  const groups = Map.groupBy(usable, ({ image }) => getImageKey(image));
  const original = current && {
    image: current,
    vmid: facts.original?.vmid ?? 0,
    holders: groups.get(getImageKey(current)) ?? [],
  };
  const others = [...groups.values()].flatMap((holders) => {
    const [first] = holders;
    if (!first || holders === original?.holders) return [];
    return { image: first.image, vmid: first.image.kind === 'BASE' ? first.image.vmid : first.vmid, holders };
  });
  const rank = ({ image }: ImageOffer) => (image.kind === 'BASE' ? image.since : Number.MAX_SAFE_INTEGER);
  return [...others.toSorted((a, b) => rank(a) - rank(b)), ...(original ? [original] : [])];
}

/** Returns the image that the original has now, unless it is unusable. A base that was made from it since has the same. */
export function findOriginalImage({ original, bases }: ImageFacts): ClassImage | undefined {
  if (!original) return undefined;
  const { generation, reopenedAt } = original;
  const made = bases.find(
    ({ image, copiedAt = 0 }) =>
      image.kind === 'ORIGINAL' && image.generation === generation && copiedAt >= (reopenedAt ?? 0),
  );
  return made?.image ?? { kind: 'ORIGINAL', generation, reopenedAt };
}

function findOriginalOffer({ original }: ImageFacts, offers: readonly ImageOffer[]): ImageOffer | undefined {
  return offers.find(({ image, vmid }) => image.kind === 'ORIGINAL' && vmid === original?.vmid);
}

/** Returns the publication in force, unless all of its bases are gone. */
export function findPublished({ publication, isPublishing, bases }: ImageFacts): ImageOffer | undefined {
  if (publication === undefined) return undefined;
  const image = { kind: 'PUBLICATION', generation: publication } as const;
  const holders = bases.filter((base) => isSameImage(base.image, image) && !base.damaged);
  return holders.length > 0 || isPublishing ? { image, vmid: holders[0]?.vmid ?? 0, holders } : undefined;
}

/** Names an image for people. If it can be chosen, the name ends with the VMID for that. */
export function describeImage(facts: ImageFacts, image: ClassImage): string {
  const offer = listOffers(facts).find((other) => isSameImage(other.image, image));
  const suffix = offer ? ` (${offer.vmid})` : '';
  const current = offer?.image ?? image;
  if (current.kind === 'BASE') return `${current.name} (${current.vmid})`;
  if (current.kind === 'KEPT') return `a kept copy of ${current.name}${suffix}`;
  if (current.kind === 'PUBLICATION') {
    const revision = `revision ${parsePublishedRevision(current.generation)}`;
    return findPublished(facts) ? revision : revision + suffix;
  }
  const isEarlier = facts.original && offer?.vmid !== facts.original.vmid;
  return `${isEarlier ? 'an earlier build of' : 'the original'} ${facts.originalName}${suffix}`;
}
