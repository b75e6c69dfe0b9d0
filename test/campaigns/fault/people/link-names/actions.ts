/** What people do to templates on both sides of a link. A step that finds no template does nothing. */
import * as fc from 'fast-check';
import { source, target, type LinkedClusters, type Side } from './clusters.ts';

type LinkAction = (clusters: LinkedClusters, name: string, otherName: string) => Promise<void>;

/** The step after this one is followed by minutes instead of hours. */
export const hurry = 'link-hurry';
/** Makes all templates containers. */
export const containers = 'link-containers';

/** So few names meet often. */
const names = ['ubuntu', 'db', 'web'];

function findFreeName(clusters: LinkedClusters, side: Side, name: string): string {
  const oldName = `${name}-old`;
  return clusters.find(side, oldName) ? findFreeName(clusters, side, oldName) : oldName;
}

/** Renames a cluster's own template with that name, if it has one. */
async function setAside(clusters: LinkedClusters, side: Side, name: string): Promise<void> {
  const holder = clusters.find(side, name);
  if (holder) await clusters.rename(holder, findFreeName(clusters, side, name));
}

function listActions(side: Side): Record<string, LinkAction> {
  const otherSide = side === source ? target : source;
  const build = async (clusters: LinkedClusters, name: string, keepsVmid = false) => {
    const old = clusters.find(side, name);
    if (old) await clusters.delete(old);
    await clusters.add(side, name, { vmid: keepsVmid ? old?.vmid : undefined });
  };
  const copy: LinkAction = async (clusters, name) => {
    const original = clusters.find(side, name);
    const from = original && clusters.findGuest(original);
    if (!from) return;
    await setAside(clusters, otherSide, name);
    await clusters.add(otherSide, name, { from, isRestored: true });
  };
  return {
    /** Makes a template, or rebuilds it under a new VMID. */
    build: (clusters, name) => build(clusters, name),
    'build-in-place': (clusters, name) => build(clusters, name, true),
    /** Restores a backup in the other cluster. */
    copy,
    'build-and-copy': async (clusters, name) => {
      await build(clusters, name);
      await copy(clusters, name, name);
    },
    /** The template that has the new name becomes `<name>-old`. */
    rename: async (clusters, name, newName) => {
      const made = clusters.find(side, name);
      if (!made) return;
      await setAside(clusters, side, newName);
      await clusters.rename(made, newName);
    },
    swap: async (clusters, name, otherName) => {
      const [first, second] = [clusters.find(side, name), clusters.find(side, otherName)];
      if (!first || !second) return;
      await clusters.rename(first, otherName);
      await clusters.rename(second, name);
    },
    /** Undoes a `rename`: `<name>-old` gets its name back. */
    'roll-back': async (clusters, name) => {
      const [good, bad] = [clusters.find(side, `${name}-old`), clusters.find(side, name)];
      if (!good) return;
      if (bad) await clusters.rename(bad, good.name);
      await clusters.rename(good, name);
    },
    delete: async (clusters, name) => {
      const made = clusters.find(side, name);
      if (made) await clusters.delete(made);
    },
  };
}

const targetActions: Record<string, LinkAction> = {
  ...listActions(target),
  /** Removes the replicas of a deleted template. */
  'remove-replicas': async (clusters, name) => {
    for (const made of clusters.listMade(target, 'deleted'))
      if (made.name === name) await clusters.purge(target, made);
  },
  /** Makes a changed clone of a link copy, with its name and notes. */
  'clone-link-copy': async (clusters, name) => {
    const from = clusters.findLinkCopy(name);
    if (from && !clusters.find(target, name)) await clusters.add(target, name, { from });
  },
  'rename-link-copy': async (clusters, name) => {
    const copy = clusters.findLinkCopy(name);
    if (copy) await clusters.renameGuest(copy, `renamed-${copy.vmid}`);
  },
  'delete-link-copy': async (clusters, name) => {
    const copy = clusters.findLinkCopy(name);
    if (!copy) return;
    clusters.deletedCopies.push(copy);
    await clusters.deleteGuest(copy);
  },
};

/** A step has the form `source-build:ubuntu` or `target-swap:ubuntu:db`. */
export const linkActions = new Map<string, LinkAction>([
  ...Object.entries(listActions(source)).map(([verb, action]) => [`source-${verb}`, action] as const),
  ...Object.entries(targetActions).map(([verb, action]) => [`target-${verb}`, action] as const),
]);

/** Relative frequencies. All other steps have the weight 1. */
const weights: Readonly<Record<string, number>> = {
  'source-build': 3,
  'source-rename': 4,
  'source-swap': 3,
  'source-roll-back': 2,
  'target-build': 3,
  'target-rename': 2,
  'target-delete': 4,
};

export function isLinkStep(step: string): boolean {
  return /^(?:source|target|link)-/.test(step);
}

/** Generates the steps of each run. The first three give the others something to act on. */
export async function generateLinkSteps({ runs, seed }: { runs: number; seed: number }): Promise<string[][]> {
  const pair = fc.shuffledSubarray(names, { minLength: 2, maxLength: 2 });
  const verbs = [...linkActions.keys()].map((verb) => ({
    arbitrary: fc.constant(verb),
    weight: weights[verb] ?? 1,
  }));
  const step = fc
    .tuple(fc.oneof(...verbs), pair, fc.nat(2))
    .map(([verb, [name, otherName], pace]) => [
      ...(pace === 0 ? [hurry] : []),
      [verb, name, ...(/-(?:rename|swap)$/.test(verb) ? [otherName] : [])].join(':'),
    ]);
  const steps = fc.tuple(fc.constantFrom(...names), fc.array(step, { minLength: 8, maxLength: 12 }));
  const samples = await fc.sample(fc.noBias(steps), { numRuns: runs, seed });
  return samples.map(([ownName, rest], index) => [
    ...(index % 3 === 2 ? [containers] : []),
    `target-build:${ownName}`,
    hurry,
    'source-build:ubuntu',
    'source-build:db',
    ...rest.flat(),
  ]);
}
