import { describe, expect, test } from 'vitest';
import {
  findNewestImage,
  parseChecksums,
  parseUbuntuSerial,
} from '../../../../src/features/builds/discovery/checksums.ts';

const a = 'a'.repeat(64);
const b = 'b'.repeat(64);
const file = (...lines: string[]) => ({ url: 'https://mirror.test/SUMS', text: lines.join('\r\n') });
const failure = (code: string): unknown => expect.objectContaining({ code });

describe('parseChecksums', () => {
  test('reads GNU and BSD lines, tolerates identical duplicates and prefers SHA-512', () => {
    const digests = parseChecksums(
      file(
        `# ${a}  comment`,
        `${a}  one`,
        `${a.toUpperCase()} *./one`,
        `SHA512 (two) = ${b}${b}`,
        `SHA256 (two) = ${b}`,
        `${a}${b}  three`,
        `SHA512 (short) = ${a}`,
        `${'a'.repeat(40)}  sha1`,
      ),
    );
    expect(Object.fromEntries(digests)).toEqual({
      one: `sha256:${a}`,
      two: `sha512:${b}${b}`,
      three: `sha512:${a}${b}`,
    });
  });

  test('rejects conflicting lines', () => {
    expect(() => parseChecksums(file(`${a}  x`, `SHA256 (./x) = ${b}`))).toThrow(
      failure('CHECKSUMS_INVALID'),
    );
  });

  test.each([
    '../x',
    '/x',
    'a/../../x',
    '..',
    'a\\x',
    '%2e%2e%2fx',
    'https://other.test/x',
    'file:x',
    'x?y',
    'x#y',
  ])('ignores the unsafe name %s', (name) => {
    const digests = parseChecksums(file(`${a}  ${name}`, `SHA256 (${name}) = ${a}`, `${b}  safe`));
    expect([...digests.keys()]).toEqual(['safe']);
  });
});

describe('findNewestImage', () => {
  test.each([
    ['x-*.img', ['x-1.9.img', 'x-1.10.img', 'x-2.img.xz', 'yx-3.img'], 'x-1.10.img', '1.10'],
    ['x-*.img', ['x-9-latest.img', 'x-9-20260101.img', 'x-stable.img'], 'x-9-20260101.img', '9-20260101'],
    ['x-9.*.img', ['x-9.8-20260101.img', 'x-9.8-20260101.1.img'], 'x-9.8-20260101.1.img', '9.8-20260101.1'],
    ['x-*.img', ['x-1-r9.img', 'x-1-r10.img'], 'x-1-r10.img', '1-r10'],
    ['x-*.img', ['x-1-fe01b2c.img', 'x-2-0a9d8e7.img'], 'x-2-0a9d8e7.img', '2-0a9d8e7'],
    ['x-*.img', ['x-1-rc1.img', 'x-1b.img', 'x-2.img'], 'x-2.img', '2'],
    [
      'x-*.img',
      ['x-Snapshot20260101.img', 'x-Snapshot20260102.img'],
      'x-Snapshot20260102.img',
      'Snapshot20260102',
    ],
    ['x*.img', ['x-latest.img'], 'x-latest.img', null],
    ['x-16.img', ['x-16.img'], 'x-16.img', null],
  ])('chooses the newest match of %s in %j', (pattern, names, name, version) => {
    for (const order of [names, names.toReversed()])
      expect(findNewestImage(file(...order.map((entry) => `${a}  ${entry}`)), pattern)).toMatchObject({
        name,
        version,
      });
  });

  test.each([
    ['noble-server-cloudimg-amd64.img', 'noble-server-cloudimg-s390x.img'],
    ['noble-server-cloudimg-arm64.img', 'noble-server-cloudimg-armhf.img'],
    ['noble-server-cloudimg-amd64.img', 'noble-server-cloudimg-amd64v3.img'],
    ['Rocky-9-GenericCloud-Base-9.7-20251123.2.img', 'Rocky-9-GenericCloud-LVM-9.7-20251123.2.img'],
    ['AlmaLinux-10-GenericCloud-10.2-20260526.0.img', 'AlmaLinux-10-GenericCloud-ext4-10.2-20260526.0.img'],
    ['alpine-3.24-x86.img', 'alpine-3.24-x86_64.img'],
    ['x-1.x86_64.img', 'x-2.x86_64_v2.img'],
  ])('refuses to choose between %s and %s, and lists them', (...names) => {
    const find = () => findNewestImage(file(...names.map((name) => `${a}  ${name}`)), '*.img');
    expect(find).toThrow(failure('PATTERN_AMBIGUOUS'));
    for (const name of names) expect(find).toThrow(name);
  });

  test('accepts a bare digest only for an exact file name', () => {
    const bare = file(a + b, '');
    expect(findNewestImage(bare, 'x-1.img')).toMatchObject({ name: 'x-1.img', digest: `sha512:${a}${b}` });
    expect(() => findNewestImage(bare, 'x-*.img')).toThrow(failure('CHECKSUMS_INVALID'));
  });

  test('chooses the dated name that has the digest of an alias', () => {
    const list = file(`${a}  x-1.img`, `${b}  x-2.img`, `${a}  latest.img`);
    expect(findNewestImage(list, 'x-*.img', 'latest.img').name).toBe('x-1.img');
    expect(() => findNewestImage(list, 'x-2*.img', 'latest.img')).toThrow(failure('IMAGE_NOT_FOUND'));
    expect(() => findNewestImage(list, 'x-*.img', 'missing.img')).toThrow(failure('IMAGE_NOT_FOUND'));
  });
});

test('parseUbuntuSerial reads only a dated serial', () => {
  expect(parseUbuntuSerial(file('suite=noble', 'serial=20260705.1', ''))).toBe('20260705.1');
  expect(() => parseUbuntuSerial(file('serial=20260705/../x'))).toThrow(failure('CHECKSUMS_INVALID'));
});
