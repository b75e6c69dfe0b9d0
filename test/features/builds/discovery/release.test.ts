import { expect, test } from 'vitest';
import {
  findDowngrade,
  readVersionDate,
  type ImageRelease,
} from '../../../../src/features/builds/discovery/release.ts';

const current: ImageRelease = {
  origin: 'almalinux-9',
  url: 'https://mirror.test/image.qcow2',
  digest: 'sha256:current',
  format: 'qcow2',
  upstreamVersion: '9.9-20260712',
  publishedAt: null,
  verification: 'SIGNATURE',
  keyFingerprint: null,
  signedAt: new Date('2026-07-12T10:00:00Z'),
};
const earlier = new Date('2026-06-01T10:00:00Z');
const superseded = { ...current, digest: 'sha256:old', upstreamVersion: '9.8-20260601', signedAt: earlier };
const unrelated = { ...current, origin: 'rocky-9', digest: 'sha256:new', upstreamVersion: '99' };

test.each<[string, Partial<ImageRelease>, string | undefined]>([
  ['a numerically newer version', { upstreamVersion: '9.10-20260801' }, undefined],
  ['the current image with an older signature', { digest: current.digest, signedAt: earlier }, undefined],
  ['an older version', { upstreamVersion: '9.9-20260711' }, 'IMAGE_OLDER'],
  ['an older signature', { upstreamVersion: '9.9-20260713', signedAt: earlier }, 'IMAGE_OLDER'],
  ['a superseded digest', { upstreamVersion: '9.9-20260713', digest: superseded.digest }, 'IMAGE_OLDER'],
  ['the same dated version with another digest', {}, 'IMAGE_CHANGED'],
  ['an older version of another origin', { origin: 'other', upstreamVersion: '1' }, undefined],
  [
    'a superseded digest that is pinned',
    { digest: superseded.digest, verification: 'PINNED_DIGEST' },
    undefined,
  ],
])('findDowngrade classifies %s', (_name, change, code) => {
  const release = { ...current, digest: 'sha256:new', ...change };
  expect(findDowngrade(release, [superseded, current, unrelated])?.code).toBe(code);
});

test.each([null, '16.0'])('an image with the undated version %s may change', (upstreamVersion) => {
  const built = { ...current, upstreamVersion };
  expect(findDowngrade({ ...built, digest: 'sha256:new' }, [built])).toBeUndefined();
});

test.each([
  ['20260712-2537', '2026-07-12'],
  ['9.8-20260526.0', '2026-05-26'],
  ['2026.07.12', '2026-07-12'],
  ['202607121530', '2026-07-12'],
  ['20261301', undefined],
  ['1.10', undefined],
])('readVersionDate reads %s as %s', (version, day) => {
  expect(readVersionDate(version)?.toISOString().slice(0, 10)).toBe(day);
});
