import { expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const statusSchema = z.array(z.object({ subject: z.string(), code: z.string() }));

test('scans alone compare link copies and their replicas with the original, in either order', async () => {
  const links = [{ ...labToEdge, schedule: '0 0 29 2 *' }];
  const scenario = await openScenario('link', { families: [familyOf('debian')], links });
  await scenario.run();
  const scan = async (...clusters: string[]) => {
    for (const cluster of clusters) expect((await scenario.hub('scan', '--cluster', cluster)).code).toBe(0);
    const served = [
      await scenario.resolve('debian@latest', 'edge1'),
      await scenario.resolve('debian@latest', 'edge2'),
    ];
    return served.filter((vmid) => vmid !== null).length;
  };
  expect(await scan('edge')).toBe(2);
  const { ciuser = null } = scenario.guests().find(({ vmid }) => vmid === 9000)?.config ?? {};

  await scenario.set(9000, { ciuser: 'private-user' });
  expect(await scan('edge', 'lab')).toBe(0);
  expect(await scan('edge')).toBe(0);
  const { stdout } = await scenario.hub('status', '--cluster', 'edge', '--json');
  expect(stdout).toContain('/templates/OUTDATED/');
  expect(stdout).not.toContain('private-user');

  await scenario.set(9000, { ciuser });
  expect(await scan('edge', 'lab')).toBe(2);
  expect(await scan('edge')).toBe(2);
});

test('a scan of either cluster refreshes a blocked transfer without starting it', async () => {
  const scenario = await openScenario('link', { links: [labToEdge], policy: { mode: 'ON_DEMAND' } });
  const maintain = (maintenance: boolean) =>
    scenario.apply({ do: 'set-node', cluster: 'edge', node: 'edge1', maintenance });
  const scan = async (cluster: string) => {
    await scenario.hub('scan', '--cluster', cluster);
    const problems = statusSchema.parse(JSON.parse((await scenario.hub('status', '--json')).stdout));
    return problems.filter(({ subject }) => subject === 'link').map(({ code }) => code);
  };
  await maintain(true);
  await scenario.run('--cluster', 'lab');
  expect(await scan('edge')).toEqual(['NODE_IN_MAINTENANCE']);
  await maintain(false);
  expect(await scan('edge')).toEqual(['TRANSFER_SCHEDULED']);

  await scenario.set(9000, { args: '-cpu host' });
  expect(await scan('lab')).toEqual(['OPTION_REJECTED']);
  await scenario.delete(9000);
  await scenario.add(9000, 'unrelated');
  expect(await scan('lab')).toEqual(['TRANSFER_SCHEDULED']);
  expect(scenario.state().counts.clones).toBe(0);

  await scenario.hub('link', 'pause', 'lab', 'edge');
  expect(await scan('lab')).toEqual(['PAUSED']);
  await scenario.hub('link', 'resume', 'lab', 'edge');
  expect(await scan('lab')).not.toContain('PAUSED');
});

test("an outage of a link's target holds no version back, and keeps the link's blockers", async () => {
  const scenario = await openScenario('link', { families: [familyOf('debian')], links: [labToEdge] });
  await scenario.apply({ do: 'set-node', cluster: 'edge', node: 'edge1', maintenance: true });
  await scenario.run();
  for (const node of ['edge1', 'edge2'])
    await scenario.apply({ do: 'fault-on', cluster: 'edge', fault: { kind: 'node-off', node } });
  await scenario.add(9001, 'debian-1.1.0');
  await scenario.hub('scan');
  await scenario.run('--cluster', 'lab');
  const problems = statusSchema.parse(JSON.parse((await scenario.hub('status', '--json')).stdout));
  expect.soft(problems).toContainEqual({ subject: 'link', code: 'NODE_IN_MAINTENANCE' });
  expect(await scenario.resolve('debian', 'pve1')).toBe(9001);
});
