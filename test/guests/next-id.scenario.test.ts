/** A datacenter that offers few VMIDs for new guests keeps them for people. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { token } from '../cli/commands/init/open-cluster.ts';
import { runHubInProcess } from '../cli/support.ts';
import { openScenario } from '../support/environment/scenario.ts';

test.each(['the setup', 'hand'])(
  'replicas leave the next-id range alone with a file written by %s',
  async (author) => {
    const lab = await openScenario('next-id', { tls: true, policy: null });
    if (author === 'the setup') {
      const { folder, clock } = lab;
      const { url, fingerprint } = lab.addresses[0] ?? {};
      rmSync(join(folder, 'clusters.json'));
      const args = ['init', '--yes', `--address=${url}`, `--fingerprint=${fingerprint}`];
      const outcome = await runHubInProcess(args, { folder, clock, environment: { PVE_TOKEN: token } });
      expect(outcome).toMatchObject({ code: 0 });
    }
    expect(await lab.run()).toMatchObject({ code: 0 });
    expect(lab.guests().filter(({ vmid }) => vmid >= 90_000)).toHaveLength(4);
    const { body } = await lab.simulator.handle({
      method: 'GET',
      path: '/api2/json/cluster/nextid',
      headers: { authorization: `PVEAPIToken=${token}` },
    });
    expect(JSON.parse(body)).toEqual({ data: '316' });
  },
);
