/** Says which image a class's students have, for its page and `class show`. */
import { getImageKey, isKeptPair, type ClassImage } from '../../../domain/class-image.ts';
import type { ImageFacts } from './facts.ts';
import { describeImage, findDefaultImage, findPublished, listOffers } from './images.ts';

export interface ImageChoice {
  baseVmid: number;
  name: string;
}

export interface ImageSummary {
  /** The image that most students have. Undefined if Template Hub has made no student VM that still exists. */
  name?: string;
  /** By VMID, the students whose image is another. */
  others: ReadonlyMap<number, string>;
  choices: ImageChoice[];
  /** Why new and reset students need a choice, unless that is normal. */
  warning?: string;
}

export function summarizeImages(facts: ImageFacts): ImageSummary {
  const students = facts.students.filter(({ managed }) => managed);
  const bases = students.flatMap(({ image }) => (image?.kind === 'BASE' ? image : []));
  const toKey = (image?: ClassImage) =>
    image && getImageKey(bases.find((base) => isKeptPair(base, image)) ?? image);
  const describe = (image?: ClassImage) => (image ? describeImage(facts, image) : 'an unknown image');
  const groups = [...Map.groupBy(students, ({ image }) => toKey(image)).values()];
  const [most, ...rest] = groups.toSorted((a, b) => b.length - a.length);
  const name = most && describe(most[0]?.image);
  // A base that was rebuilt has the name and the VMID of its predecessor.
  const describeOther = (image?: ClassImage) =>
    describe(image) === name ? `another build of ${name}` : describe(image);
  const offers = findPublished(facts) ? [] : listOffers(facts);
  const result = findDefaultImage(facts);
  return {
    name,
    others: new Map(rest.flat().map(({ vmid, image }) => [vmid, describeOther(image)])),
    choices: offers.map(({ vmid, image }) => ({ baseVmid: vmid, name: describe(image) })),
    warning: 'reason' in result && result.isWarning ? result.reason : undefined,
  };
}
