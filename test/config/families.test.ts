import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { familySchema } from '../../src/features/families/spec.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-families-'));
afterAll(() => rmSync(folder, { recursive: true }));

function load(families: unknown, clusters: object[] = []) {
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters, families }));
  return loadConfig({ environment: {}, folder, family: familySchema }).families;
}

const family = { name: 'x', originals: { names: ['x-*'] }, version: { pattern: 'x-(?<version>.+)' } };

test('the configuration loader reads families from the clusters file', () => {
  expect(load([family])).toEqual([family]);
  expect(load(undefined)).toEqual([]);
});

test('families of different clusters may have the same alias', () => {
  const clusters = ['a', 'b'].map((id) => ({
    id,
    host: `${id}.invalid`,
    token: 'hub@pve!hub=00000000-0000-4000-8000-000000000001',
  }));
  const families = clusters.map(({ id }) => ({
    name: id,
    source: { cluster: id, image: 'debian-13' },
    aliases: { latest: 'os' },
  }));
  expect(load(families, clusters)).toEqual(families);
});

test.each([
  [{}, /clusters\.json: line 1: families: must be a list/],
  [[{ ...family, keeps: {} }], /families\[0\]\.keeps: is not recognized; did you mean "keep"/],
  [
    [{ ...family, version: { pattern: 'x' } }],
    /families\[0\]\.version\.pattern: must contain the named group/,
  ],
  [[family, family], /families\[1\]\.name: must differ/],
  [['x', 'y'].map((name) => ({ ...family, name, aliases: { stable: 'base' } })), /families\[1\]\.aliases: /],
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

test('a cloud-config has the same values as a mapping, as text and as a file', () => {
  const text = '{ ssh_pwauth: no, write_files: [{ permissions: 0755 }] }';
  const read = (value: string) => {
    const source = `{ cluster: lab, image: debian-13, cloudConfig: ${value} }`;
    const cluster = '{ id: lab, host: localhost, user: a@pve, password: b }';
    const file = join(folder, 'other.yaml');
    writeFileSync(
      file,
      `clusters: [${cluster}]\nfamilies: [{ name: x, removeOriginals: false, source: ${source} }]`,
    );
    const { families } = loadConfig({ environment: { CLUSTERS_FILE: file }, family: familySchema });
    return familySchema.parse(families?.[0]).source?.cloudConfig;
  };
  writeFileSync(join(folder, 'user-data'), `#cloud-config\n${text}`);
  for (const value of [text, `"#cloud-config\\n${text}"`, '{ file: user-data }'])
    expect(read(value)).toEqual({ ssh_pwauth: false, write_files: [{ permissions: 0o755 }] });
  expect(() => read('{ file: missing }')).toThrow('families[0].source.cloudConfig.file');
});
