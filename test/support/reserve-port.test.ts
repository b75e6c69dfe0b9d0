import { expect, test } from 'vitest';
import { reservePort } from './reserve-port.ts';

test('a port is never reserved twice, even if nothing is listening on the port yet', async () => {
  const ports = [await reservePort(), ...(await Promise.all([reservePort(), reservePort()]))];
  expect(new Set(ports).size).toBe(3);
});
