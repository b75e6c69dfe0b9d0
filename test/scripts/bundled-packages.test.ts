import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findBundledPackages, readBundledPackages, type Packages } from '../../scripts/bundled-packages.ts';

const none = { dependencies: {}, optionalDependencies: {}, peerDependencies: {}, peerDependenciesMeta: {} };

function makeLock(entries: Record<string, object>): Packages {
  return new Map(Object.entries(entries).map(([folder, entry]) => [folder, { ...none, ...entry }]));
}

describe('the release bundle', () => {
  it('includes transitive production dependencies as Node would resolve them', () => {
    const lock = makeLock({
      '': { dependencies: { a: '1' }, devDependencies: { tool: '1' } },
      'node_modules/a': { dependencies: { b: '2' }, optionalDependencies: { absent: '1' } },
      'node_modules/a/node_modules/b': { dependencies: { c: '1' } },
      'node_modules/b': {},
      'node_modules/c': {},
      'node_modules/tool': {},
    });
    const expected = ['node_modules/a', 'node_modules/a/node_modules/b', 'node_modules/c'];
    expect([...findBundledPackages(lock).keys()]).toEqual(expected);
  });

  it('includes required peer dependencies but not optional ones', () => {
    const lock = makeLock({
      '': { dependencies: { a: '1' } },
      'node_modules/a': {
        peerDependencies: { b: '1', tool: '1' },
        peerDependenciesMeta: { tool: { optional: true } },
      },
      'node_modules/b': { dependencies: { a: '1' } },
      'node_modules/tool': {},
    });
    expect([...findBundledPackages(lock).keys()]).toEqual(['node_modules/a', 'node_modules/b']);
  });

  it('excludes build tools and contains only permissively licensed packages, except openpgp', () => {
    const shipped = readBundledPackages(join(import.meta.dirname, '..', '..'));
    expect(shipped.size).toBeGreaterThan(100);
    for (const tool of ['prisma', '@prisma/dev', 'typescript', 'vitest'])
      expect(shipped.has(`node_modules/${tool}`)).toBe(false);
    const permissive = /^\(?(?:MIT|ISC|0BSD|Apache-2\.0|BSD-[23]-Clause|BlueOak-1\.0\.0|CC0-1\.0| OR )+\)?$/;
    const others = [...shipped].filter(([, { license }]) => !permissive.test(license ?? ''));
    // docs/development/dependencies.md states the conditions of this exception.
    expect(others.map(([folder, { license }]) => [folder, license])).toEqual([
      ['node_modules/openpgp', 'LGPL-3.0+'],
    ]);
  });
});
