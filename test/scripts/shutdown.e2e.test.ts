/** Process managers send SIGTERM to npm, which must also stop the server that the script started. */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';

const root = join(import.meta.dirname, '..', '..');
const folder = mkdtempSync(join(tmpdir(), 'hub-scripts-'));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Runs an npm script until it prints its URL, then sends SIGTERM. Returns the URL. */
async function endScript(args: readonly string[], environment: Record<string, string>): Promise<string> {
  const child = spawn('npm', ['run', '-s', ...args], {
    cwd: root,
    env: { ...process.env, ...environment },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise((resolve) => child.once('close', resolve));
  const url = await new Promise<string>((resolve, reject) => {
    let text = '';
    child.stdout.setEncoding('utf8').on('data', (part: string) => {
      text += part;
      const found = /http:\/\/127\.0\.0\.1:\d+/.exec(text)?.[0];
      if (found) resolve(found);
    });
    child.once('close', () => reject(new Error(`The script exited before printing a URL: ${text}`)));
  });
  expect((await fetch(`${url}/health`)).ok).toBe(true);
  child.kill('SIGTERM');
  await ended;
  return url;
}

const isReachable = (url: string) =>
  fetch(`${url}/health`).then(
    () => true,
    () => false,
  );

describe('sending SIGTERM to npm', () => {
  it.each([
    ['stops the demo during replication', ['demo', '--', '--port', '0', '--data-dir', folder], {}],
    [
      'stops the server',
      ['start', '--', '--offline', '--port', '0'],
      { DATABASE_URL: `file:${join(folder, 'hub.db')}` },
    ],
  ])('%s', async (_what, args, environment) => {
    const url = await endScript(args, environment);
    await expect.poll(() => isReachable(url)).toBe(false);
  });
});
