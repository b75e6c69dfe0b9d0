/** What users are promised about a replaced image: one copy stays for seven days, out of the way of every tool. */
import { z } from 'zod';
import { getGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import type { Guest } from './diagnosis.ts';
import { clusterId, type Lab } from './lab.ts';

/** The name of an original, and the label on its disk. */
interface Image {
  readonly name: string;
  readonly label: string;
}

export const keptMs = 7 * 24 * 3_600_000;
export const maxPerName = 10;
const vmidShape = z.object({ vmid: z.int().nullable() }).nullable();

/** Returns whether a guest is named as a previous image, and of the given original if there is one. */
export function isPreviousImage(guest: Pick<Guest, 'vmid' | 'name' | 'template'>, name?: string): boolean {
  const prefix = `previous-${guest.vmid}-`;
  return (
    guest.template && (name === undefined ? guest.name.startsWith(prefix) : guest.name === prefix + name)
  );
}

/** Describes how a tool could select a previous image, other than by its name. */
export async function findExposure(lab: Lab, copy: Guest): Promise<string | undefined> {
  const source = `{ result: nearestTemplate(clusterId: "${clusterId}", vmid: ${copy.vmid}, node: "${copy.node}") { vmid } }`;
  if ((await lab.query(source, vmidShape))?.vmid === copy.vmid) return `A lookup returns ${copy.name}`;
  const { tags } = await getGuestConfig(lab.client, copy);
  return tags.length > 0 ? `${copy.name} has the tags ${tags.join(', ')}` : undefined;
}

/** Knows which previous images may exist, and which must. */
export class PreviousImages {
  readonly #lab: Lab;
  /** An entry for each time that people have deleted or changed an original. A recovered image can have a second one. */
  readonly #givenUp: Image[] = [];
  /** The images that had replicas when things last settled. */
  #replicated: readonly Image[] = [];
  /** When each previous image was first seen, in epoch milliseconds, by its name and label. */
  readonly #seenAt = new Map<string, number>();

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  noteGivenUp(image: Image): void {
    this.#givenUp.push(image);
  }

  noteSettled(replicated: readonly Image[]): void {
    this.#replicated = replicated;
  }

  /** Says that the replicas of a name may go without being replaced. */
  abandon(name: string): void {
    this.#replicated = this.#replicated.filter((image) => image.name !== name);
  }

  /** Describes a previous image that exceeds the limits, or one that is missing after a rebuild. */
  async findDefect(guests: readonly Guest[], originals: readonly Image[]): Promise<string | undefined> {
    const kept: Image[] = [];
    const unkept = [...this.#givenUp];
    for (const copy of guests.filter((guest) => isPreviousImage(guest))) {
      const label = await this.#lab.readLabel(copy).catch(() => 'an unreadable label');
      const index = unkept.findIndex((image) => image.label === label && isPreviousImage(copy, image.name));
      if (index < 0) return `${copy.name} has ${label}, which was not replaced or has another copy`;
      kept.push(...unkept.splice(index, 1));
      const defect = this.#findOverdue(`${copy.name} with ${label}`) ?? (await findExposure(this.#lab, copy));
      if (defect !== undefined) return defect;
    }
    for (const [name, { length }] of Map.groupBy(kept, (image) => image.name))
      if (length > maxPerName) return `${name} has ${length} previous images`;
    const lost = this.#replicated
      .filter(({ name }) => originals.some((original) => original.name === name))
      .find(({ label }) => ![...originals, ...kept].some((image) => image.label === label));
    return lost && `No previous image of ${lost.name} has ${lost.label}`;
  }

  #findOverdue(copy: string): string | undefined {
    const now = this.#lab.now();
    const seenAt = this.#seenAt.get(copy) ?? now;
    this.#seenAt.set(copy, seenAt);
    return now - seenAt > keptMs ? `${copy} is left after seven days` : undefined;
  }
}
