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
    ['x*.img', ['x-latest.img'], 'x-latest.img', null],
    ['x-16.img', ['x-16.img'], 'x-16.img', null],
  ])('chooses the newest match of %s in %j', (pattern, names, name, version) => {
    for (const order of [names, names.toReversed()])
      expect(findNewestImage(file(...order.map((entry) => `${a}  ${entry}`)), pattern)).toMatchObject({
        name,
        version,
      });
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
