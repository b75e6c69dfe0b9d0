import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startOnTerminal } from '../../terminal.ts';
import { openCluster, token } from './open-cluster.ts';

test.each([
  ['Ctrl-C', '\u0003'],
  ['Ctrl-D', '\u0004'],
])('`template-hub init` exits without saving on %s', async (_name, key) => {
  const { folder, flags } = await openCluster();
  const terminal = startOnTerminal(flags, { folder, environment: { PVE_TOKEN: token } });
  await terminal.respond('What do you want', key);
  expect(await terminal.exitCode).toBe(130);
  expect(readdirSync(folder)).toEqual([]);
});
