import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createTempFolder, runHubInProcess, startHub, type RunningHub } from '../../support.ts';

const temp = createTempFolder();
const world = join(import.meta.dirname, '..', '..', '..', 'field', 'worlds', 'prot.yaml');
let simulator: RunningHub;
let server: RunningHub;
let url = '';

beforeAll(async () => {
  const args = ['--world', world, '--speed', '20', '--write-clusters', 'clusters.json'];
  simulator = startHub(['simulator', ...args], temp);
  await simulator.waitFor(/^lab {2}https:/);
  server = startHub(['serve', '--port', '0', '--json'], temp);
  url = (await server.waitFor(/^\{"url":"(.*)"\}$/))[1] ?? '';
});

afterAll(async () => {
  for (const running of [server, simulator]) {
    running.kill();
    await running.ended;
  }
  temp.remove();
});

describe('template-hub replicate run', () => {
  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)(
    'responds to %s by exiting with code %i without cancelling the run',
    async (signal, expected) => {
      expect(await runHubInProcess(['replicate', 'pause', 'lab', '--server', url], temp)).toMatchObject({
        code: 0,
      });
      const watching = startHub(['replicate', 'run', '--server', url], temp);
      await watching.waitFor(/^run \d+ is waiting: /);
      watching.kill(signal);
      const { code, stderr } = await watching.ended;
      expect(stderr).toMatch(
        /^Stopped watching run (\d+)\.\nThe server will continue the remaining steps\. See: template-hub replicate status \1\n$/,
      );
      expect(code).toBe(expected);
    },
  );

  it('can be interrupted without stopping the run on the server', async () => {
    expect(await runHubInProcess(['replicate', 'resume', 'lab', '--server', url], temp)).toMatchObject({
      code: 0,
    });
    const read = async () => {
      const { stdout } = await runHubInProcess(['replicate', 'status', '--server', url, '--json'], temp);
      return z.array(z.unknown()).parse(JSON.parse(stdout))[0];
    };
    await expect.poll(read).toMatchObject({ status: 'FINISHED', outcome: 'SUCCEEDED' });
  });
});
