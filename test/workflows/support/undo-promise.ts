/**
 * The assertion that the workflows and the people campaign share: with room and at most ten images, no automatic removal
 * takes the last copy of an image before the date shown. It knows the disks, what people did, and the public API.
 */
import { z } from 'zod';
import { clusterId, type Lab, type TemplateDisk } from './lab.ts';
import { keptMs, maxPerName } from './previous-images.ts';

interface CoveredImage {
  readonly label: string;
  /** The name or family whose images share a limit. */
  readonly name: string;
  /** Epoch milliseconds. */
  until: number;
}

const datesQuery = `{ result: keptImages(clusterId: "${clusterId}") { keptUntil copy { vmid } } }`;
const datesShape = z.array(z.object({ keptUntil: z.string().nullable(), copy: z.object({ vmid: z.int() }) }));

export class UndoPromise {
  readonly #now: () => number;
  /** A recovered image gets a second entry when its original is deleted again. */
  #images: CoveredImage[] = [];

  /** @param now - Returns epoch milliseconds. */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** Records that people have just deleted or rebuilt an original. The documented week holds even if no date is shown. */
  cover({ label, name }: Omit<CoveredImage, 'until'>): void {
    this.#images.push({ label, name, until: this.#now() + keptMs });
  }

  /** Records that people remove some templates themselves, which gives up each image that no other template has. */
  noteRemoval(vmids: readonly number[], disks: readonly TemplateDisk[]): void {
    this.#images = this.#images.filter(({ label }) => {
      const copies = disks.filter((disk) => disk.label === label);
      return copies.length === 0 || copies.some(({ vmid }) => !vmids.includes(vmid));
    });
  }

  /** Reads the dates that users are shown. An earlier date does not take back one that they have seen. */
  async readDates(query: Lab['query'], disks: readonly TemplateDisk[]): Promise<void> {
    if (this.#images.length === 0) return;
    for (const { keptUntil, copy } of await query(datesQuery, datesShape)) {
      const disk = disks.find(({ vmid }) => vmid === copy.vmid);
      const image = this.#images.findLast(({ label }) => label === disk?.label);
      if (image && keptUntil !== null) image.until = Math.max(image.until, Date.parse(keptUntil));
    }
  }

  /** Describes an image that `before` has and `after` lacks, unless its date has come or its name still has ten others. */
  findBreach(before: readonly TemplateDisk[], after: readonly TemplateDisk[]): string | undefined {
    const listHeld = (disks: readonly TemplateDisk[]) =>
      this.#images.filter(
        ({ label, until }) => this.#now() < until && disks.some((disk) => disk.label === label),
      );
    const left = listHeld(after);
    const lost = listHeld(before)
      .filter((image) => !left.includes(image))
      .find(({ name }) => left.filter((other) => other.name === name).length < maxPerName);
    return lost && `the last copy of ${lost.label} had to stay until ${new Date(lost.until).toISOString()}`;
  }
}

/** Lists the VMIDs in a `replicate remove` command, and none for any other command. */
export function listRemovedVmids(command: string): number[] {
  if (!command.startsWith('template-hub replicate remove ')) return [];
  return command.split(' ').map(Number).filter(Number.isInteger);
}
