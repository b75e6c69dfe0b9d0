import { afterAll, expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { createTempFolder, runHub } from './support.ts';

const temp = createTempFolder();

afterAll(() => temp.remove());

it('`template-hub --version` prints the package version', async () => {
  expect(await runHub(['--version'], temp)).toMatchObject({ code: 0, stdout: `${manifest.version}\n` });
});

it('an unknown command sets the exit code of the process', async () => {
  expect(await runHub(['frob'], temp)).toMatchObject({ code: 2, stdout: '' });
});
