/** Draws the shape of an inventory from a seed. The totals depend only on the size, so that seeds are comparable. */
import type { Random } from '../../src/lib/clock.ts';
import { createRandom } from '../../test/features/replication/support/random.ts';

/** The totals of each size. `templates` is approximate, and counts the main cluster's originals and replicas. */
export const sizes = {
  small: {
    nodes: [3, 3],
    templates: 30,
    families: 1,
    classes: 1,
    students: 3,
    clones: 4,
    linked: 1,
    deleted: 3,
    clients: 1,
  },
  large: {
    nodes: [12, 20],
    templates: 1600,
    families: 12,
    classes: 4,
    students: 60,
    clones: 400,
    linked: 4,
    deleted: 6,
    clients: 20,
  },
} as const;

export type Size = keyof typeof sizes;

export interface Original {
  readonly vmid: number;
  readonly name: string;
  readonly node: string;
}

export interface Family {
  readonly name: string;
  /** The oldest comes first. */
  readonly versions: readonly string[];
}

/** The objects that the cases ask about. */
export interface Subjects {
  /** An original without a family. It has clones and a class. */
  readonly template: Original;
  /** An original that was deleted, and whose replicas remain. */
  readonly deleted: Original;
  /** A node that has only a replica of `template`. */
  readonly node: string;
  readonly family: string;
  /** The newest version of `family`. */
  readonly version: string;
}

export interface Shape {
  readonly nodes: readonly string[];
  readonly originals: readonly Original[];
  readonly families: readonly Family[];
  readonly classes: readonly { readonly source: Original; readonly students: number }[];
  /** The original of each linked clone that belongs to no class. */
  readonly clones: readonly Original[];
  /** The originals that the link sends to the second cluster. */
  readonly linked: readonly Original[];
  /** The originals that are deleted after the first scan. They are enough for their removal to need approval. */
  readonly deleted: readonly Original[];
  /** The number of tokens, and of webhooks. */
  readonly clients: number;
  readonly subjects: Subjects;
}

export const mainCluster = 'main';
export const edgeCluster = 'edge';
/** The family that is built from a cloud image. */
export const builtFamily = 'debian-13';

const firstVmid = 10_000;

/** Returns the same shape for the same size and seed. */
export function drawShape(size: Size, seed: number): Shape {
  const totals = sizes[size];
  const random = createRandom(seed);
  const [fewest, most] = totals.nodes;
  const nodeCount = fewest + Math.floor(random() * (most - fewest + 1));
  const nodes = Array.from({ length: nodeCount }, (_, index) => `pve${index + 1}`);
  const count = Math.round(totals.templates / nodeCount);

  const families = split(Math.round(count * 0.4), totals.families, random).map((length, index) => ({
    name: `family${index + 1}`,
    versions: Array.from({ length }, (_, minor) => `1.${minor}.0`),
  }));
  const versioned = families.flatMap(({ name, versions }) => versions.map((version) => `${name}-${version}`));
  const originals = Array.from({ length: count }, (_, index) => ({
    vmid: firstVmid + index,
    name: versioned[index] ?? `image-${firstVmid + index}`,
    node: pick(nodes, random),
  }));
  const plain = originals.slice(versioned.length);
  const deleted = plain.slice(0, totals.deleted);
  const linked = plain.slice(totals.deleted, totals.deleted + totals.linked);
  const template = pick(plain.slice(totals.deleted), random);
  const lasting = originals.filter((original) => !deleted.includes(original));
  const pickSource = (index: number) => (index === 0 ? template : pick(lasting, random));
  const family = pick(families, random);
  return {
    nodes,
    originals,
    families,
    classes: split(totals.students, totals.classes, random).map((students, index) => ({
      source: pickSource(index),
      students,
    })),
    clones: Array.from({ length: totals.clones }, (_, index) => pickSource(index % 10)),
    linked,
    deleted,
    clients: totals.clients,
    subjects: {
      template,
      deleted: pick(deleted, random),
      node: pick(
        nodes.filter((node) => node !== template.node),
        random,
      ),
      family: family.name,
      version: `1.${family.versions.length - 1}.0`,
    },
  };
}

/** Splits a total into parts of at least 2, and returns the largest first. */
function split(total: number, count: number, random: Random): number[] {
  const draws = Array.from({ length: total - 2 * count }, () => Math.floor(random() ** 2 * count));
  const parts = Array.from({ length: count }, (_, part) => 2 + draws.filter((draw) => draw === part).length);
  return parts.toSorted((left, right) => right - left);
}

function pick<Item>(items: readonly Item[], random: Random): Item {
  const item = items[Math.floor(random() * items.length)];
  if (item === undefined) throw new RangeError('Cannot pick from an empty list');
  return item;
}
