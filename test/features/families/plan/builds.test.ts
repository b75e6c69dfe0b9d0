import { expect, test } from 'vitest';
import {
  assignBuilds,
  assignDetachedReplicas,
  hasUnpromotedBuild,
} from '../../../../src/features/families/plan/builds.ts';
import type { BuildFamily, BuildOriginal } from '../../../../src/features/families/plan/claims.ts';
import { familySchema } from '../../../../src/features/families/spec.ts';

const spec = familySchema.parse({
  name: 'debian',
  originals: { names: ['debian-*'] },
  version: { pattern: 'debian-(?<version>\\d+).*' },
});

/** Builds an original of version 1. A higher ID is a newer build. */
function original(id: number, overrides: Partial<BuildOriginal> = {}): BuildOriginal {
  const identity = { buildId: `build-${id}`, machineId: `machine-${id}`, ctime: id, builtAt: new Date(id) };
  const location = { clusterId: 'lab', sourceClusterId: null, vmid: id };
  return {
    id,
    name: 'debian-1',
    tags: [],
    versionId: null,
    isMerged: false,
    ...identity,
    ...location,
    ...overrides,
  };
}

function listMembers(originals: BuildOriginal[], promotedBuilds?: object): number[] {
  const version = {
    id: 1,
    name: '1',
    builds: JSON.stringify(promotedBuilds ?? {}),
    revokedFrom: null,
    retiredAt: null,
  };
  const channels = promotedBuilds ? [{ name: 'stable', versionId: 1 }] : [];
  return assignBuilds({ families: [{ spec, channels, versions: [version] }], originals, now: 0 })
    .flatMap(({ members }) => members.map((member) => member.original.id))
    .sort((a, b) => a - b);
}

test('original templates belong to the same version if the replication policy merges them', () => {
  expect(listMembers([original(1, { isMerged: true }), original(2)])).toEqual([1, 2]);
});

test('each cluster can have its own build of a version', () => {
  expect(listMembers([original(1), original(2, { clusterId: 'edge' })])).toEqual([1, 2]);
});

test('a promoted version does not accept a different build from another cluster', () => {
  expect(listMembers([original(1), original(2, { clusterId: 'edge' })], { accepted: ['build-1'] })).toEqual([
    1,
  ]);
});

test('a cross-cluster copy no longer belongs to a version after the original template is rebuilt', () => {
  expect(listMembers([original(1, { clusterId: 'edge', sourceClusterId: 'lab' }), original(2)])).toEqual([2]);
});

test('two templates with the same version number stay unassigned if discovered in one scan', () => {
  expect(listMembers([original(1), original(2, { name: 'debian-1-team', ctime: 1 })])).toEqual([]);
});

type Pin = 'unpinned' | 'promoted' | 'revoked';

/** Builds a family whose version 1 has accepted the build of original 1. */
function family(pin: Pin, builds: object = {}, name = '1'): BuildFamily {
  const version = {
    id: 1,
    name,
    builds: JSON.stringify({ accepted: ['build-1'], ...builds }),
    revokedFrom: pin === 'revoked' ? new Date(0) : null,
    retiredAt: null,
  };
  return {
    spec,
    channels: pin === 'promoted' ? [{ name: 'stable', versionId: 1 }] : [],
    versions: [version],
  };
}

/** Returns the members of each version as `<version>:<ID>`, and the number of conflicts. */
function assign(stored: BuildFamily, originals: BuildOriginal[], replacing?: number) {
  const decisions = assignBuilds({ families: [stored], originals, now: 60_000, replacing });
  return [
    decisions.flatMap(({ version, members }) => members.map((member) => `${version}:${member.original.id}`)),
    decisions.flatMap(({ conflicts }) => conflicts).length,
  ];
}

const [first, second] = [original(1), original(2)];
const clone = original(2, { name: 'debian-1-team', ctime: 1, builtAt: new Date(1) });
const renamed = original(1, { name: 'debian-2' });
const restored = original(2, { name: 'debian-3', machineId: 'machine-1' });
const linkCopy = original(3, {
  buildId: 'build-1',
  name: 'debian-0',
  clusterId: 'edge',
  sourceClusterId: 'lab',
});

test.each<[Pin, string, BuildOriginal[], string[], number]>([
  ['unpinned', 'a newer build has the same name', [first, second], ['1:2'], 1],
  ['unpinned', 'the original is rebuilt', [second], ['1:2'], 0],
  ['unpinned', 'the original is renamed', [renamed], ['2:1'], 0],
  ['unpinned', 'a clone inherits the version', [first, clone], ['1:1'], 1],
  ['unpinned', 'a link copy has an earlier name', [first, linkCopy], ['1:1', '1:3'], 0],
  ['promoted', 'the original is renamed', [renamed], ['1:1'], 0],
  ['promoted', 'a newer build takes the name', [{ ...first, name: 'old-debian' }, second], ['1:1'], 1],
  ['promoted', 'the original is rebuilt', [second], [], 1],
  ['promoted', 'another template has its machine ID', [restored], ['3:2'], 0],
  ['revoked', 'the original is renamed', [renamed], ['1:1'], 0],
  ['revoked', 'another template has its machine ID', [restored], ['3:2'], 0],
  ['revoked', 'only a link copy with an earlier name remains', [linkCopy], ['1:3'], 0],
  ['revoked', 'the original is rebuilt', [second], [], 1],
])('the members of a version that is %s if %s', (pin, _change, originals, ...expected) => {
  expect(assign(family(pin), originals)).toEqual(expected);
});

test('a link copy that lost its version does not return to the version in its earlier name', () => {
  const originals = [second, linkCopy];
  const decide = (stored: BuildFamily) => assignBuilds({ families: [stored], originals, now: 0 });
  const decisions = decide(family('unpinned'));
  const stored = family('unpinned', decisions[0]?.builds);
  expect(assign(stored, originals)).toEqual([['1:2'], 0]);
  expect(decide(stored)).toEqual(decisions);
  expect(assign(stored, [linkCopy])).toEqual([['1:3'], 0]);
});

test('a repeated promotion accepts a rebuild, but only if the promoted original is gone', () => {
  expect(assign(family('promoted'), [second], 1)).toEqual([['1:2'], 0]);
  expect(assign(family('promoted'), [first, second], 1)).toEqual([['1:1'], 1]);
});

test('a clone that inherited a version stays excluded after its source is deleted', () => {
  const [decision] = assignBuilds({ families: [family('unpinned')], originals: [first, clone], now: 0 });
  expect(assign(family('unpinned', decision?.builds), [clone])).toEqual([[], 1]);
});

test('a clone gets its discovery time as a version if it inherited the creation time of a version', () => {
  const stored = {
    ...family('unpinned', {}, '19700101T000000Z'),
    spec: familySchema.parse({ name: 'debian', originals: spec.originals, version: { from: 'CREATED' } }),
  };
  expect(assign(stored, [first, clone])).toEqual([['19700101T000000Z:1', '19700101T000100Z:2'], 0]);
});

test.each<[Pin, string, BuildOriginal[], number | null]>([
  ['promoted', 'ORPHANED', [], 1],
  ['promoted', 'OUTDATED', [second], 1],
  ['revoked', 'ORPHANED', [], 1],
  ['unpinned', 'ORPHANED', [], null],
  ['unpinned', 'ORPHANED', [original(1, { clusterId: 'north' })], 1],
  ['unpinned', 'ORPHANED', [original(1, { clusterId: 'edge', sourceClusterId: 'lab' })], null],
  ['unpinned', 'OUTDATED', [first], null],
  ['promoted', 'OUTDATED', [first], null],
  ['promoted', 'PRESENT', [], null],
])('a replica of a version that is %s, in state %s (case %#)', (pin, state, originals, versionId) => {
  const families = [family(pin)];
  const replica = { id: 7, clusterId: 'lab', buildId: 'build-1', state, versionId: 99 };
  const decisions = assignBuilds({ families, originals, now: 0 });
  expect(assignDetachedReplicas([replica], families, decisions)).toEqual([{ id: 7, versionId }]);
});

test.each([
  ['{"accepted":["build-1"]}', false],
  ['{"accepted":["build-0"]}', true],
  [null, false],
])('a version whose channel last had the builds %s has an unpromoted build: %s', (fromBuilds, expected) => {
  const version = { name: '1', builds: '{"accepted":["build-1"]}' };
  expect(hasUnpromotedBuild(version, [{ fromVersion: '1', fromBuilds }])).toBe(expected);
});
