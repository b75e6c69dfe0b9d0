import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseCloudConfig, rereadCloudConfigs } from '../../src/lib/cloud-config.ts';

test.each([
  ['a: [0755, 0x10, 1_000, 1:30, -1.5]', { a: [0o755, 16, 1000, 90, -1.5] }],
  [
    'a: [no, On, ~, y, 08, 1e3, "no", !!str 0755]',
    { a: [false, true, null, 'y', '08', '1e3', 'no', '0755'] },
  ],
  ['a: [1.0, 2030-01-01, 12345678901234567890]', { a: ['1.0', '2030-01-01', '12345678901234567890'] }],
  [
    'a: &a [chmod, 0750, no]\nruncmd: [*a, ~]',
    { a: ['chmod', 488, false], runcmd: [['chmod', '0750', 'no'], null] },
  ],
  ['a: &a { b: no, c: 1 }\nd: { c: 2, <<: *a }', { a: { b: false, c: 1 }, d: { b: false, c: 2 } }],
  ['a: "open', undefined],
  ['a: &a [*a]', undefined],
])('the cloud-config %j is read as %j', (text, value) => {
  expect(parseCloudConfig(text)).toEqual(value);
});

test('only cloudConfig follows the rules of cloud-init, even if it is an alias', () => {
  const text = 'shared: &shared { mode: 0755 }\nfamilies: [{ name: no, cloudConfig: *shared }]';
  expect(rereadCloudConfigs(parse(text), text)).toEqual({
    shared: { mode: 755 },
    families: [{ name: 'no', cloudConfig: { mode: 0o755 } }],
  });
});
