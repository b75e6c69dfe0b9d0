import { expect, test } from 'vitest';
import { openScenario } from '../support/environment/scenario.ts';

test.each([
  { status: 429, path: '/migrate$', times: 4 },
  { status: 524, path: '/clone$', times: 1 },
])('a copy completes after a proxy responds to $path with HTTP $status', async (fault) => {
  const scenario = await openScenario('one-template', { tls: true });
  await scenario.control({
    do: 'fault-on',
    cluster: 'lab',
    fault: { kind: 'refuse', reason: 'Proxy error', method: 'POST', ...fault },
  });
  expect(await scenario.run()).toMatchObject({ code: 0 });
  expect(scenario.guests().filter(({ vmid }) => vmid !== 9000)).toMatchObject([{ node: 'pve2' }]);
});
