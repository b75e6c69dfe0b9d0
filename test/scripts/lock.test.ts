import { expect, it } from 'vitest';
import lock from '../../package-lock.json' with { type: 'json' };

it('the lockfile disables install scripts and native builds (run `npm run lock` to fix)', () => {
  const withScripts = Object.entries(lock.packages).filter(([, found]) => 'hasInstallScript' in found);
  expect(withScripts.map(([folder]) => folder)).toEqual([]);
  expect(lock.packages['node_modules/better-sqlite3']).toMatchObject({ gypfile: false });
});

const packages = Object.entries(lock.packages).filter(([folder]) => folder !== '');

it('every locked package has a hash', () => {
  const unverified = packages.filter(
    ([, found]) => !('integrity' in found && found.integrity.startsWith('sha512-')),
  );
  expect(unverified.map(([folder]) => folder)).toEqual([]);
});

it('the lockfile names no registry, so that everyone installs from their own', () => {
  expect(packages.filter(([, found]) => 'resolved' in found).map(([folder]) => folder)).toEqual([]);
});
