import { expect, test } from 'vitest';
import { assignBuilds } from '../../../../src/features/families/plan/builds.ts';
import type { BuildOriginal } from '../../../../src/features/families/plan/claims.ts';
import { findRecoveries } from '../../../../src/features/families/plan/recovery.ts';
import { computeRevocationTags } from '../../../../src/features/families/plan/tags.ts';
import type { StoredFamily } from '../../../../src/features/families/repository.ts';
import { familySchema } from '../../../../src/features/families/spec.ts';

const revokedFrom = new Date(5000);

/** Builds the original of a version. */
function original(id: number, ...tags: string[]) {
  return {
    id,
    vmid: id,
    name: `debian-${id}`,
    tags,
    clusterId: 'lab',
    sourceClusterId: null as string | null,
    sourceVmid: null as number | null,
    versionId: null,
    buildId: `build-${id}`,
    machineId: String(id).repeat(16),
    generation: null,
    ctime: id,
    builtAt: new Date(id),
    isMerged: false,
    isFromFirstScan: true,
  };
}

const revocation = { revokedFrom, revokesLater: false, unrevokedAt: null };
const [revoked = ''] = computeRevocationTags(original(1), revocation).wanted;
const stable = 'channel-stable';

/** Builds a link copy of `original(1)` that is recorded under another build ID, as that of a UEFI template can be. */
function linkCopy(changes: Partial<ReturnType<typeof original>> = {}) {
  const source = { name: 'debian-1', ctime: 1, sourceClusterId: 'lab', sourceVmid: 1 };
  return { ...original(7, stable), clusterId: 'edge', ...source, ...changes };
}

const promoted = [{ version: '1', channels: ['stable'] }];

test.each([
  ['a channel tag', 'tags', [original(1, stable), original(2)], promoted],
  ['a channel tag on two versions', 'tags', [original(1, stable), original(2, stable)], []],
  ['an original that was recorded before its link copy', 'tags', [original(1, stable), linkCopy()], promoted],
  [
    'an original that was recorded after its link copy',
    'tags',
    [linkCopy({ id: 0 }), original(1, stable)],
    promoted,
  ],
  ['a link copy of an earlier build', 'tags', [original(1, stable), linkCopy({ ctime: 0 })], []],
  ['a link copy of another original', 'tags', [original(1, stable), linkCopy({ sourceVmid: 2 })], []],
  ['a revoked original and its link copy', 'none', [original(1, revoked), linkCopy()], [{ revokedFrom }]],
  ['a channel tag in a family without channel tags', 'none', [original(1, stable)], []],
  ['the tag of the latest channel', 'tags', [original(1, 'channel-latest')], []],
  ['a revocation tag', 'none', [original(1, revoked)], [{ version: '1', revokedFrom, channels: [] }]],
  ['a revocation tag that was copied to another template', 'tags', [original(2, revoked)], []],
])('what an empty database recovers from %s', (_name, channels, originals, expected) => {
  const spec = familySchema.parse({
    name: 'debian',
    originals: { names: ['debian-*'] },
    version: { pattern: 'debian-(?<version>.+)' },
    channels,
  });
  const families = [
    { id: 1, name: 'debian', spec, fromFile: true, warnings: '[]', versions: [], channels: [] },
  ];
  const decisions = assignBuilds({ families, originals, now: 0 });
  expect(findRecoveries(families, decisions, originals)).toMatchObject(expected);
});

const namesake = { ...original(2), name: 'debian-1' };
const storedVersion = {
  id: 1,
  familyId: 1,
  name: '1',
  builds: JSON.stringify({ accepted: ['build-1'] }),
  firstSeenAt: new Date(0),
  readySince: null,
  retiredAt: null,
  keptByRules: null,
  revokedByAdmin: false,
  revokedFrom: null,
  revokesLater: false,
  revokedReason: null,
  revokedBy: null,
  unrevokedAt: null as Date | null,
};

function debian(versions: StoredFamily['versions'], channels: StoredFamily['channels'] = []): StoredFamily {
  const spec = familySchema.parse({
    name: 'debian',
    originals: { names: ['debian-*'] },
    version: { pattern: 'debian-(?<version>.+)' },
    channels: 'tags',
  });
  return { id: 1, name: 'debian', spec, fromFile: true, warnings: '[]', versions, channels };
}

test.each([
  [
    'a revoked build',
    [{ ...original(1, revoked), isFromFirstScan: false }, namesake],
    null,
    [{ version: '1', revokedFrom, builds: { accepted: ['build-1'] } }],
  ],
  ['an unrevoked build', [original(1, revoked), namesake], revokedFrom, []],
  [
    'a revoked build that is now another version',
    [{ ...original(1, revoked), name: 'debian-3' }, namesake],
    null,
    [{ version: '3' }],
  ],
])(
  'what is recovered when a newer build claims the version of %s',
  (_name, originals, unrevokedAt, expected) => {
    const families = [debian([{ ...storedVersion, unrevokedAt }])];
    const decisions = assignBuilds({ families, originals, now: 0 });
    expect(findRecoveries(families, decisions, originals)).toMatchObject(expected);
  },
);

const older = original(1, revoked);
const onlyOlder = [{ version: '1', revokedFrom, builds: { accepted: ['build-1'], machines: [] } }];
const ofNamesake = { ...storedVersion, builds: JSON.stringify({ accepted: ['build-2'] }) };
const channel = { id: 1, familyId: 1, name: 'stable', versionId: 1, movedAt: new Date(0) };

test.each([
  ['the database is empty', debian([]), [older, namesake], onlyOlder],
  ['a link copy of the namesake was scanned first', debian([ofNamesake]), [older, namesake], onlyOlder],
  ['the tag was written to another template', debian([]), [{ ...older, machineId: 'f' }, namesake], []],
  ['it has the UUID of the namesake', debian([]), [older, { ...namesake, machineId: older.machineId }], []],
  ['the namesake has a channel tag', debian([]), [older, { ...namesake, tags: [stable] }], promoted],
  ['the namesake is promoted', debian([ofNamesake], [channel]), [older, namesake], []],
  ['the namesake is already served', debian([ofNamesake]), [older, { ...namesake, versionId: 1 }], []],
  [
    'it appeared after the first scan',
    debian([ofNamesake]),
    [{ ...older, isFromFirstScan: false }, namesake],
    [],
  ],
  ['the revocation was undone', debian([{ ...ofNamesake, unrevokedAt: revokedFrom }]), [older, namesake], []],
])(
  'what is recovered from a tagged build that loses to a namesake if %s',
  (_name, family, originals, expected) => {
    const decisions = assignBuilds<BuildOriginal>({ families: [family], originals, now: 0 });
    expect(findRecoveries([family], decisions, originals)).toMatchObject(expected);
  },
);

test.each([
  ['its alias', [], true, promoted],
  ['its alias, in a new family of a known cluster', [], false, promoted],
  ['its alias, in a known family', [storedVersion], false, []],
])('what is recovered for a version whose replica has %s', (_name, versions, isFromFirstScan, expected) => {
  const stored = debian(versions);
  const family = { ...stored, spec: { ...stored.spec, aliases: { stable: 'debian', testing: 'next' } } };
  const replica = { ...original(1), id: 2, vmid: 2, assignedName: 'debian', isFromFirstScan };
  const decisions = assignBuilds({ families: [family], originals: [original(1)], now: 0 });
  expect(findRecoveries([family], decisions, [replica])).toMatchObject(expected);
});
