import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openCliSession } from '../../session.ts';
import { runHubInProcess, startHub } from '../../support.ts';

const session = openCliSession();
const world = join(import.meta.dirname, '..', '..', '..', 'data', 'worlds', 'class-privileges.yaml');
let url = '';

beforeAll(async () => {
  await session
    .start(['simulator', '--world', world, '--write-clusters', 'clusters.json'])
    .waitFor(/^lab {2}https:/);
  ({ url } = await session.serve([], { SCAN_INTERVAL: '0', REPLICATION_INTERVAL: '0' }));
});

afterAll(() => session.close());

describe('template-hub replicate run', () => {
  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)(
    'responds to %s by exiting with code %i without cancelling the run',
    async (signal, expected) => {
      expect(await runHubInProcess(['replicate', 'pause', 'lab', '--server', url], session)).toMatchObject({
        code: 0,
      });
      const watching = startHub(['replicate', 'run', '--server', url], session);
      await watching.waitFor(/^run \d+ is waiting: /);
      watching.kill(signal);
      const { code, stderr } = await watching.ended;
      expect(stderr).toMatch(
        /^Stopped watching run (\d+)\.\nThe server will continue the remaining steps\. See: template-hub replicate status \1 --server http:\S+\n$/,
      );
      expect(code).toBe(expected);
    },
  );

  it('can be interrupted without stopping the run on the server', async () => {
    expect(await runHubInProcess(['replicate', 'resume', 'lab', '--server', url], session)).toMatchObject({
      code: 0,
    });
    const read = async () => {
      const { stdout } = await runHubInProcess(['replicate', 'status', '--server', url, '--json'], session);
      return z.array(z.unknown()).parse(JSON.parse(stdout))[0];
    };
    await expect.poll(read).toMatchObject({ status: 'FINISHED', outcome: 'SUCCEEDED' });
  });
});
