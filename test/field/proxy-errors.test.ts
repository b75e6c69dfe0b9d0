import { expect, test } from 'vitest';
import { openScenario } from './support/scenario.ts';

test.each([
  { status: 429, path: '/migrate$', times: 4 },
  { status: 524, path: '/clone$', times: 1 },
])('a copy completes after a proxy responds to $path with HTTP $status', async (fault) => {
  const field = await openScenario('one');
  await field.control({
    do: 'fault-on',
    cluster: 'lab',
    fault: { kind: 'refuse', reason: 'Proxy error', method: 'POST', ...fault },
  });
  expect(await field.run()).toMatchObject({ code: 0 });
  expect(field.guests().filter(({ vmid }) => vmid !== 9000)).toMatchObject([{ node: 'pve2' }]);
});
