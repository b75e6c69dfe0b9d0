import { expect, it } from 'vitest';
import lock from '../../package-lock.json' with { type: 'json' };

it('the lockfile disables install scripts and native builds (run `npm run lock` to fix)', () => {
  const withScripts = Object.entries(lock.packages).filter(([, found]) => 'hasInstallScript' in found);
  expect(withScripts.map(([folder]) => folder)).toEqual([]);
  expect(lock.packages['node_modules/better-sqlite3']).toMatchObject({ gypfile: false });
});
