/** Runs the Python program of "Query from code" against the sample database. Needs python3. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { startHub } from '../server/start-hub.ts';
import { readBlocks } from '../support/markdown.ts';

test('the four Python calls find the templates that their filters describe', async ({ signal }) => {
  const hub = await startHub();
  onTestFinished(() => hub.close());
  const [program] = readBlocks('docs/guides/query-from-code.md', 'Python');
  const code = program?.code.replace('http://127.0.0.1:8080', hub.url) ?? '';

  const env = { PATH: process.env['PATH'] };
  const { stdout } = await promisify(execFile)('python3', ['-c', code], { env, signal });

  expect(stdout.trimEnd().split('\n')).toEqual([
    '[111, 113, 114, 203, 205, 401, 405, 901, 902, 903, 904, 905]',
    '[111, 111, 111, 112, 113, 113, 114, 115, 116, 117, 118, 119, 120, 121, 122, 123, 207, 405, 406, 901, 902, 903, 904, 905, 999999999]',
    '[201, 202, 301, 401]',
    '[401, 402]',
  ]);
});
