import { expect, test } from 'vitest';
import { reservePort } from './reserve-port.ts';

test('reservePort never returns the same port twice, even if nothing is listening on that port yet', async () => {
  const ports = [await reservePort(), ...(await Promise.all([reservePort(), reservePort()]))];
  expect(new Set(ports).size).toBe(3);
});
