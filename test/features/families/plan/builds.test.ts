import { expect, test } from 'vitest';
import { assignBuilds } from '../../../../src/features/families/plan/builds.ts';
import type { BuildOriginal } from '../../../../src/features/families/plan/claims.ts';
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

test('a version that was promoted in an earlier Template Hub release keeps its original template', () => {
  expect(listMembers([original(1, { versionId: 1 }), original(2)], {})).toEqual([1]);
});
