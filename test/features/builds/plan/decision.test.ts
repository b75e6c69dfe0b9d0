import { expect, test } from 'vitest';
import {
  decideBuild,
  findFallbackRelease,
  type PastBuild,
} from '../../../../src/features/builds/plan/decision.ts';

const describeImage = (number: number) =>
  ({
    origin: 'mirror',
    url: `base-${number}.qcow2`,
    digest: `sha256:${number}`,
    upstreamVersion: String(number),
    publishedAt: null,
    verification: 'CHECKSUM',
    keyFingerprint: null,
    signedAt: null,
  }) as const;

const describeBuild = (id: number, image: number, revocation?: PastBuild['revocation']): PastBuild => ({
  ...describeImage(image),
  id,
  token: String(id),
  runId: id,
  clusterId: 'lab',
  family: 'base',
  version: `20260101.${id}`,
  state: 'SUCCEEDED',
  recipeHash: 'recipe',
  bootTest: 'PASSED',
  buildId: String(id),
  errorCode: null,
  errorMessage: null,
  startedAt: new Date(0),
  finishedAt: new Date(0),
  isLost: false,
  revocation,
});

test.each([
  ['a check', 9999, 'IN_EFFECT', {}, { action: 'REVOKED', version: '20260101.2' }],
  ['a check', 9999, 'SCHEDULED', {}, { action: 'UP_TO_DATE' }],
  ["an operator's force", 9999, 'IN_EFFECT', { force: true }, { code: 'IMAGE_REVOKED' }],
  ["an operator's force", 9999, 'SCHEDULED', { force: true }, { code: 'IMAGE_REVOKED' }],
  ['a new recipe', 9999, 'IN_EFFECT', { recipeHash: 'new' }, { code: 'IMAGE_REVOKED' }],
  [
    "an administrator's check",
    9999,
    'IN_EFFECT',
    { recipeHash: 'new', isAdmin: true },
    { code: 'IMAGE_REVOKED' },
  ],
  ["an administrator's force", 9999, 'IN_EFFECT', { force: true, isAdmin: true }, { action: 'BUILD' }],
  ['a check', 42, 'IN_EFFECT', {}, { action: 'BUILD' }],
  ['a check', 42, 'SCHEDULED', {}, { code: 'IMAGE_OLDER' }],
  ['a check', 41, 'IN_EFFECT', {}, { action: 'UP_TO_DATE', version: '20260101.1' }],
  ['a check', 40, 'IN_EFFECT', {}, { code: 'IMAGE_OLDER' }],
] as const)(
  '%s of image %i while the revocation of image 9999 is %s',
  (...[_name, image, revocation, request, expected]) => {
    const decision = decideBuild({
      release: { ...describeImage(image), format: 'qcow2' },
      recipeHash: 'recipe',
      clusterId: 'lab',
      now: 0,
      builds: [describeBuild(1, 41), describeBuild(2, 9999, revocation)],
      ...request,
    });
    expect(decision).toMatchObject(expected);
  },
);

test.each([
  ['corrected', { action: 'BUILD' }],
  ['faulty', { code: 'IMAGE_REVOKED' }],
])('%s settings after a rollback to a version of the same image', (recipeHash, expected) => {
  const builds = [describeBuild(1, 41), { ...describeBuild(2, 41, 'IN_EFFECT'), recipeHash: 'faulty' }];
  const release = { ...describeImage(41), format: 'qcow2' } as const;
  expect(decideBuild({ release, recipeHash, clusterId: 'lab', now: 0, builds, force: true })).toMatchObject(
    expected,
  );
});

test.each([
  [41, { unconfirmedVersion: '20260101.1' }, { code: 'DEFINITION_UNCONFIRMED' }],
  [42, { unconfirmedVersion: '20260101.1', force: true, isAdmin: true }, { code: 'DEFINITION_UNCONFIRMED' }],
  [41, { unreadNode: 'pve1' }, { action: 'UP_TO_DATE' }],
  [42, { unreadNode: 'pve1', force: true }, { code: 'NODE_UNAVAILABLE' }],
  [42, { unreadNode: 'pve1', isAdmin: true }, { action: 'BUILD' }],
])('image %i with a database that may be outdated: %o', (image, request, expected) => {
  const release = { ...describeImage(image), format: 'qcow2' } as const;
  const builds = [describeBuild(1, 41)];
  expect(
    decideBuild({ release, recipeHash: 'recipe', clusterId: 'lab', now: 0, builds, ...request }),
  ).toMatchObject(expected);
});

test.each([
  ['new settings', { recipeHash: 'new' }, {}, 'sha256:41'],
  ['a lost original', {}, { isLost: true }, 'sha256:41'],
  ['no change', {}, {}, undefined],
  ["an administrator's force", { force: true, isAdmin: true }, {}, undefined],
  ['another distribution', { recipeHash: 'new' }, { origin: 'other' }, undefined],
  ['an undated URL', { recipeHash: 'new' }, { url: 'base-42.qcow2' }, undefined],
])('the fallback after a rollback with %s', (_name, request, inUse, digest) => {
  const builds = [{ ...describeBuild(1, 41), ...inUse }, describeBuild(2, 42, 'IN_EFFECT')];
  const release = { ...describeImage(42), format: 'qcow2' } as const;
  const input = { release, recipeHash: 'recipe', clusterId: 'lab', now: 0, builds, ...request };
  expect(findFallbackRelease(input)?.digest).toBe(digest);
});

test.each([
  [1, { code: 'PREVIOUSLY_FAILED' }],
  [23, { action: 'BUILD' }],
  [-100, { action: 'BUILD' }],
])('an input that failed its boot test %i hours ago', (hours, expected) => {
  const failed = { ...describeBuild(1, 41), state: 'FAILED', errorCode: 'BOOT_TEST_FAILED' } as const;
  const release = { ...describeImage(41), format: 'qcow2' } as const;
  const now = failed.startedAt.getTime() + hours * 3_600_000;
  expect(
    decideBuild({ release, recipeHash: 'recipe', clusterId: 'lab', now, builds: [failed] }),
  ).toMatchObject(expected);
});
