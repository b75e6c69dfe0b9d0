import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it('npm is configured to log only errors', () => {
  const cwd = join(import.meta.dirname, '..', '..');
  const { npm_config_loglevel: _given, ...env } = process.env;
  const { stdout } = spawnSync('npm', ['config', 'get', 'loglevel'], { cwd, env, encoding: 'utf8' });
  expect(stdout.trim()).toBe('error');
});

it('`npm pack` fails and tells the user to run `npm run package` instead', () => {
  const cwd = join(import.meta.dirname, '..', '..');
  const { status, stderr } = spawnSync('npm', ['pack', '--dry-run', '--loglevel=error'], {
    cwd,
    encoding: 'utf8',
  });
  expect(status).toBe(1);
  expect(stderr).toContain('npm run package');
});
