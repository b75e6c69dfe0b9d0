/** Closed pipes, full disks and invalid databases must not produce stack traces. */
import { mkdirSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTempFolder, runHub, runHubInProcess, startHub } from '../support.ts';

const temp = createTempFolder();
const stack = /^ +at .*:\d+/m;

beforeAll(() => {
  mkdirSync(join(temp.folder, 'a-folder'));
  writeFileSync(
    join(temp.folder, 'text.txt'),
    'nothing but text, and more than a hundred bytes of it: '.repeat(4),
  );
});

afterAll(() => temp.remove());

async function isServed(url: string): Promise<boolean> {
  return (await fetch(`${url}/health`)).ok && (await fetch(`${url}/api/templates`)).ok;
}

describe('a server', () => {
  it.each(['json', 'pretty'])(
    'keeps serving after its log pipe is closed (log format: %s)',
    async (format) => {
      const environment = { LOG_FORMAT: format, LOG_LEVEL: 'debug' };
      const server = startHub(['serve', '--offline', '--port', '0'], { ...temp, environment });
      const [, url = ''] = await server.waitFor(/url(?:":"|=)(http:[^"\s]+)/);
      server.stopReading();
      for (let round = 0; round < 5; round += 1) expect(await isServed(url)).toBe(true);
      server.kill();
      expect(await server.ended).toMatchObject({ code: 0, stderr: '' });
    },
  );

  it('warns once and keeps serving if the log cannot be written', async () => {
    const port = 18_000 + (process.pid % 1000);
    const full = openSync('/dev/full', 'w');
    const server = startHub(['serve', '--offline', '--port', String(port)], { ...temp, stdout: full });
    await expect.poll(() => isServed(`http://127.0.0.1:${port}`).catch(() => false)).toBe(true);
    server.kill();
    const { stderr } = await server.ended;
    expect(stderr).toMatch(/^Cannot write output: ENOSPC.*Continuing without it\.\n$/);
  });
});

describe('a command', () => {
  it('exits quietly if its output pipe is closed', async () => {
    const command = startHub(['completion', 'bash'], temp);
    command.stopReading();
    expect(await command.ended).toMatchObject({ code: 0, stderr: '' });
  });

  it('fails with an error if its output cannot be written', async () => {
    const outcome = await runHub(['completion', 'bash'], { ...temp, stdout: openSync('/dev/full', 'w') });
    expect(outcome.code).toBe(1);
    expect(outcome.stderr).toMatch(/^Cannot write output: ENOSPC/);
  });

  it.each([
    ['a directory', 'file:./a-folder', /a-folder cannot be opened: the path is a directory\.\n/],
    ['a text file', 'file:./text.txt', /text\.txt cannot be opened: the file is not a SQLite database\.\n/],
    ['a missing file', 'file:./typo.db', /^The database .*typo\.db does not exist\.\n/],
    ['an unknown scheme', 'mysql://hub:hunter2@db/x', /DATABASE_URL: must be file:<path>/],
    [
      'an unreachable PostgreSQL server',
      'postgresql://hub:hunter2@127.0.0.1:1/x',
      /x at 127\.0\.0\.1:1 cannot be opened/,
    ],
  ])('explains the error if DATABASE_URL refers to %s', async (_name, database, message) => {
    const { code, stderr } = await runHubInProcess(['stats'], {
      ...temp,
      environment: { DATABASE_URL: database },
    });
    expect(code).toBe(1);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(stack);
    expect(stderr).not.toContain('hunter2');
  });
});
