import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { openCluster } from '../../cli/commands/init/open-cluster.ts';
import { labToEdge } from '../../support/environment/scenario.ts';
import { logIn, pasteCommands, runShell } from '../../support/pveum.ts';
import { listTemplateNodes, openCurrent, paste } from './support.ts';

const day = 86_400;
const options = { 'token-policy': `require-privilege-separation=1,max-lifetime=${90 * day}` };
const readSecret = (output = '') => z.object({ value: z.string() }).parse(JSON.parse(output)).value;

/** Evaluates `date` as the shell would at `now`, in epoch milliseconds. */
function withDate(text: string, now: number): string {
  return text.replaceAll("$(date -d '+30 days' +%s)", String(Math.floor(now / 1000) + 30 * day));
}

test('the setup says how to change its token command, and then prints roles that work', async () => {
  const { scenario, init, clock } = await openCluster('9.3.1');
  await scenario.control({ do: 'set-options', options });
  const send = await logIn(scenario);
  const { stdout } = await init(['--yes'], { PVE_TOKEN: '' });
  expect((await pasteCommands(stdout, send)).at(-1)?.output).toContain('token policy');

  const changes = [...stdout.matchAll(/"(--(?:privsep|expire) [^"]+)"/g)].map(([, option]) => option);
  const command = `pveum user token add template-hub@pve hub ${changes.join(' ')}`;
  const { output } = await runShell(withDate(command, clock.now()), send);
  const environment = { PVE_TOKEN: `template-hub@pve!hub=${readSecret(output)}` };
  const refused = await init(['--yes'], environment);
  const outcomes = await pasteCommands(refused.stdout + refused.stderr, send);
  expect(new Set(outcomes.map(({ code }) => code))).toEqual(new Set([0]));
  expect(await init(['--yes'], environment)).toMatchObject({ code: 0 });
});

test("the link guide's commands create a token that works under a policy", async () => {
  const lab = await openCurrent('link');
  await lab.admin('DELETE', '/access/users/link@pve/token/lab', {}, 'edge');
  await lab.apply({ do: 'set-options', cluster: 'edge', options });
  const guide = await readFile(
    join(import.meta.dirname, '../../../docs/guides/cross-cluster-replication.md'),
    'utf8',
  );
  const setup = guide.slice(0, guide.indexOf('Add `links`'));
  const outcomes = await paste(lab, withDate(setup, lab.clock.now()), 'edge');
  const secret = readSecret(outcomes.findLast(({ code, output }) => code === 0 && output !== '')?.output);
  lab.configure({}, { links: [{ ...labToEdge, token: `link@pve!lab=${secret}` }] });
  await lab.run();
  expect(listTemplateNodes(lab, 'edge')).not.toEqual([]);
});
