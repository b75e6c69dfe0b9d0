import { spawnSync } from 'node:child_process';
import { closeSync, fstatSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const checkout = join(import.meta.dirname, '../..');

/** Runs a program whose output goes to a file that `JOURNAL_STREAM` names, unless `variables` names another. */
function runInJournal(command: (folder: string) => [string, ...string[]], variables = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'journal-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const fd = openSync(join(folder, 'log'), 'a');
  const { dev, ino } = fstatSync(fd, { bigint: true });
  const env = { PATH: `${folder}:/usr/bin:/bin`, JOURNAL_STREAM: `${dev}:${ino}`, ...variables };
  const [program, ...args] = command(folder);
  const { status } = spawnSync(program, args, { env, stdio: ['ignore', fd, fd] });
  closeSync(fd);
  return { status, lines: readFileSync(join(folder, 'log'), 'utf8').trimEnd().split('\n') };
}

it.for(['throw error', 'Promise.reject(error)'])('a crash by `%s` is an error in the journal', (crash) => {
  const script = `
    import { createProcessContext } from ${JSON.stringify(join(checkout, 'src/cli/context.ts'))};
    createProcessContext();
    const error = new Error('boom\\n<0>forged\\n    at forged');
    setImmediate(() => { ${crash}; });`;
  const { status, lines } = runInJournal(() => [process.execPath, '--input-type=module', '-e', script]);
  const [heading, ...frames] = lines;
  expect(status).toBe(1);
  expect(heading).toBe('<3>Error: boom <0>forged at forged');
  expect(frames.length).toBeGreaterThan(0);
  for (const frame of frames) expect(frame).toMatch(/^<3> {4}at /);
});

function failToBackUp(folder: string): [string, ...string[]] {
  writeFileSync(join(folder, 'template-hub'), '#!/bin/sh\necho full\necho "<0>disk"\nexit 1\n', {
    mode: 0o755,
  });
  return ['sh', join(checkout, 'scripts/package/debian/daily-backup'), folder];
}

it.runIf(process.platform === 'linux')('a failed backup has priorities only in the journal', () => {
  expect(runInJournal(failToBackUp)).toEqual({
    status: 1,
    lines: [expect.stringMatching(/^<3>The backup failed.*full$/), '<3><0>disk'],
  });
  expect(runInJournal(failToBackUp, { JOURNAL_STREAM: '1:1' }).lines[0]).toMatch(/^The backup failed/);
});
