import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { familySchema } from '../../src/features/families/spec.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-families-'));
afterAll(() => rmSync(folder, { recursive: true }));

function load(families: unknown) {
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters: [], families }));
  return loadConfig({ environment: {}, folder, family: familySchema }).families;
}

const family = { name: 'x', originals: { names: ['x-*'] }, version: { pattern: 'x-(?<version>.+)' } };

test('the configuration loader reads families from the clusters file', () => {
  expect(load([family])).toEqual([family]);
  expect(load(undefined)).toEqual([]);
});

test.each([
  [{}, /clusters\.json: families: must be a list/],
  [[{ ...family, keeps: {} }], /families\[0\]\.keeps: is not recognized; did you mean "keep"/],
  [
    [{ ...family, version: { pattern: 'x' } }],
    /families\[0\]\.version\.pattern: must contain the named group/,
  ],
  [[family, family], /families\[1\]\.name: duplicate family name x/],
])('the configuration loader rejects the invalid family configuration %j', (families, message) => {
  const output = (() => {
    try {
      return JSON.stringify(load(families));
    } catch (error) {
      if (error instanceof ConfigError) return error.message;
      throw error;
    }
  })();
  expect(output).toMatch(message);
});
