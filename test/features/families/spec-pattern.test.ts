import { expect, it } from 'vitest';
import { createVersionReader, validateVersionPattern } from '../../../src/features/families/spec.ts';

it.each([
  ['debian-12.5', '12.5'],
  ['debian-12.5 ', '12.5'],
  ['my-debian-12.5', undefined],
  ['debian-', undefined],
  [`debian-${'1'.repeat(248)}`, '1'.repeat(248)],
  [`debian-${'1'.repeat(249)}`, undefined],
])('a version pattern parses the template name "%.20s" as version %.20s', (name, version) => {
  expect(createVersionReader('debian-(?<version>.*)')(name)).toBe(version);
});

it('a version pattern may contain multiple and nested quantifiers', () => {
  const pattern = String.raw`ubuntu-\d{4}-kube-(?<version>v\d+(?:\.\d+)+)`;
  expect(validateVersionPattern(pattern)).toBeUndefined();
  expect(createVersionReader(pattern)('ubuntu-2404-kube-v1.33.4')).toBe('v1.33.4');
});

it.each([
  'a-(.+)',
  '(?<version>',
  '(?=a)(?<version>.+)',
  String.raw`(?<version>.)\1`,
  'a)|(?<version>.+)(?:',
])('the invalid version pattern %s is rejected', (pattern) => {
  expect(validateVersionPattern(pattern)).toBeDefined();
  expect(createVersionReader(pattern)('aa')).toBeUndefined();
});

it('version matching does not hang on a pattern prone to catastrophic backtracking', () => {
  expect(createVersionReader(`${'.?'.repeat(60)}(?<version>!)`)('a'.repeat(28))).toBeUndefined();
});
