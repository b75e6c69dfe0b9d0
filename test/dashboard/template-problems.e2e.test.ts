import { expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { createTempFolder, runHubInProcess } from '../cli/support.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { openDashboard } from './support/open-dashboard.ts';

test('each template that shares a failure shows it on its page and in `template show`, until a retry succeeds', async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', local: 2, shared: 0 })),
    speed: 200,
    config: { replicateAtStart: false },
  });
  onTestFinished(() => dashboard.close());
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const run = async (...words: string[]) =>
    (await runHubInProcess([...words, '--server', dashboard.url], temp)).stdout;
  const fault = { kind: 'refuse', status: 403, reason: 'Forbidden', method: 'POST', path: '/clone' } as const;
  await dashboard.simulator.control({ do: 'fault-on', cluster: 'lab', fault });
  await run('replicate', 'run');

  const page = await dashboard.open('/');
  const card = page.getByRole('region', { name: 'Problems' });
  for (const vmid of ['9000', '9001']) {
    expect(JSON.parse(await run('template', 'show', vmid, '--json'))).toMatchObject([
      { problems: [{ code: 'FORBIDDEN', vmids: [9000, 9001] }] },
    ]);
    expect(await run('template', 'show', vmid)).toMatch(/^pve3 +failed/m);
    await page.goto(`${dashboard.url}/templates/lab/${vmid}`);
    await card.getByRole('heading').waitFor();
    await page.getByRole('button', { name: 'on pve3: Failed' }).waitFor();
  }

  await dashboard.simulator.control({ do: 'fault-off', cluster: 'lab' });
  await run('replicate', 'run', '--retry');
  await page.getByRole('button', { name: 'on pve3: Synced' }).waitFor();
  await card.waitFor({ state: 'detached' });
  expect(dashboard.violations).toEqual([]);
});
