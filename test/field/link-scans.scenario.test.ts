import { expect, test } from 'vitest';
import { familyOf, labToEdge, openScenario } from './support/scenario.ts';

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
  expect(stdout).toContain('DRIFTED');
  expect(stdout).not.toContain('private-user');

  await scenario.set(9000, { ciuser });
  expect(await scan('edge', 'lab')).toBe(2);
  expect(await scan('edge')).toBe(2);
});
