import * as fc from 'fast-check';
import { nodeNames, original, replica, versionIds, type World } from './world.ts';

/** Returns `usual` most of the time, so that a world has a few faults and not only faults. */
function mostly<const Usual, const Others extends unknown[]>(usual: Usual, ...others: Others) {
  const rare = fc.constantFrom<Others[number][]>(...others);
  return fc.oneof({ arbitrary: fc.constant(usual), weight: 3 }, rare);
}

const version = fc.constantFrom(...versionIds);
const node = fc.constantFrom(...nodeNames);
const someVersions = fc.uniqueArray(version, { maxLength: 1 });
const plain = { noNullPrototype: true };

const originalFacts = fc.record({
  integrity: mostly('VERIFIED', 'VERIFIED', 'DISK_MISSING'),
  tags: mostly('', 'staging'),
  onSharedStorage: mostly(false, true),
});

const replicaFacts = fc.option(
  mostly(
    {},
    { integrity: 'OUTDATED' },
    { integrity: 'MODIFIED' },
    { integrity: 'DISK_MISSING' },
    { state: 'OUTDATED', buildId: 'earlier' },
  ),
  { freq: 3 },
);

const policy = fc.record(
  {
    mode: mostly('ALL_NODES', 'ON_DEMAND'),
    namePattern: fc.constantFrom('<name>-replica', '<name>'),
    sharedStorage: fc.constantFrom('replicate', 'skip'),
    outdated: mostly('replace', 'keep'),
    nodes: fc.record({ exclude: fc.uniqueArray(node, { maxLength: 1 }) }, plain),
    templates: fc.constant({ exclude: { tags: Array.of('staging') } }),
  },
  plain,
);

/** Generates worlds in which `stable` has an alias. On each node, a copy of any version may be its holder. */
export const worlds: fc.Arbitrary<World> = fc
  .record({
    originals: fc.array(originalFacts, { minLength: 3, maxLength: 3 }),
    replicas: fc.array(replicaFacts, { minLength: 9, maxLength: 9 }),
    holders: fc.array(fc.option(fc.nat(5)), { minLength: 3, maxLength: 3 }),
    alias: mostly('os', 'os-<node>'),
    hasHandMade: mostly(false, true),
    blockers: fc.uniqueArray(
      fc.record({
        version,
        node,
        kind: mostly('BLOCKED', 'FAILED', 'PENDING'),
        code: mostly('NO_SPACE', 'SOURCE_LOCKED', 'NODE_IN_MAINTENANCE'),
      }),
      { maxLength: 3, selector: (blocker) => `${blocker.version} ${blocker.node}` },
    ),
    policy,
    nodes: fc.dictionary(node, mostly('OFFLINE', 'UNKNOWN'), { maxKeys: 1, ...plain }),
    channels: fc.record({ latest: version, stable: fc.option(version, { freq: 10 }) }, plain),
    revoked: someVersions,
    retired: someVersions,
    isBuilt: fc.boolean(),
    isReplicating: fc.boolean(),
    hasConflictingGuest: mostly(false, true),
    step: fc.option(
      fc.record({
        sourceVmid: version.map((id) => id * 100),
        targetNode: node,
        phase: fc.constantFrom('PLANNED', 'CLONING', 'FAILED'),
      }),
      { nil: undefined, freq: 2 },
    ),
  })
  .map(({ originals, replicas, holders, alias, hasHandMade, hasConflictingGuest, blockers, ...rest }) => {
    const expand = (name: string | null) => alias.replace('<node>', name ?? '');
    const sources = originals.map((facts, index) =>
      original(index + 1, { ...facts, storageNames: facts.onSharedStorage ? 'nas' : 'lvm' }),
    );
    // A replica on the node of its original is on the same storage.
    const copies = replicas
      .flatMap((facts, index) => (facts ? replica(Math.floor(index / 3) + 1, (index % 3) + 1, facts) : []))
      .map((row) => ({
        ...row,
        onSharedStorage: sources.some(
          ({ vmid, node: home, onSharedStorage }) =>
            vmid === row.sourceVmid && home === row.node && onSharedStorage,
        ),
      }));
    const renamable = rest.isBuilt ? [...sources, ...copies] : copies;
    const holding = holders.map((choice, index) => {
      const local = renamable.filter((row) => row.node === nodeNames[index]);
      return choice === null ? undefined : local[choice % local.length];
    });
    const handMade = [
      original(9, { name: expand('pve1'), versionId: null }),
      replica(9, 2, { name: expand('pve1') }),
    ];
    return {
      ...rest,
      aliases: { stable: alias },
      templates: [...sources, ...copies, ...(hasHandMade ? handMade : [])].map((row) =>
        holding.some((holder) => holder?.id === row.id) ? { ...row, assignedName: expand(row.node) } : row,
      ),
      conflictingGuests: hasConflictingGuest ? [{ vmid: 950, node: 'pve3', name: expand('pve3') }] : [],
      blockers: blockers.map(({ version: id, ...blocker }) => ({
        ...blocker,
        original: sources[id - 1] ?? original(id),
      })),
    };
  });

/** Generates a function that reorders any list. */
export const shuffles = fc.array(fc.nat(), { minLength: 16, maxLength: 16 }).map(
  (ranks) =>
    <Item>(items: readonly Item[]): Item[] =>
      items
        .map((item, index) => ({ item, rank: ranks[index % ranks.length] ?? 0 }))
        .toSorted((a, b) => a.rank - b.rank)
        .map(({ item }) => item),
);
