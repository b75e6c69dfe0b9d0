/** These commands run as processes, because a listener that is left open would keep one from exiting. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { reservePort } from '../support/reserve-port.ts';
import { createTempFolder, runHubInProcess, startHub } from './support.ts';

const failure = z.object({ error: z.object({ code: z.string(), message: z.string() }) });

test.each([
  ['serve --offline --port TAKEN', 'EADDRINUSE'],
  ['demo --port TAKEN', 'EADDRINUSE'],
  // The second cluster or the mirror takes the next port.
  ['simulator --world two-sites --port FREE', 'EADDRINUSE'],
  ['simulator --world small --port FREE', 'EADDRINUSE'],
  ['simulator --world small --port 65535', 'ERR_SOCKET_BAD_PORT'],
])('`template-hub %s` exits with %s and suggests an option that it accepts', async (command, code) => {
  const directory = createTempFolder();
  onTestFinished(() => directory.remove());
  // The reservation occupies the next port.
  const port = await reservePort();
  const args = command
    .replace('FREE', `${port}`)
    .replace('TAKEN', `${port + 1}`)
    .split(' ');
  const hub = startHub([...args, '--json'], directory);
  onTestFinished(() => hub.kill('SIGKILL'));

  const outcome = await hub.ended;

  const { error } = failure.parse(JSON.parse(outcome.stderr));
  expect([outcome.code, error.code]).toEqual([1, code]);
  const suggested = error.message.match(/--[a-z-]+/g) ?? [];
  expect(suggested).not.toHaveLength(0);
  const help = await runHubInProcess([...args, '--help'], directory);
  for (const option of suggested) expect(help.stdout).toContain(option);
});
