import { expect, test } from 'vitest';
import { reservePort } from './reserve-port.ts';

test('does not reserve the same port twice, even if nothing listens on it yet', async () => {
  const ports = [await reservePort(), ...(await Promise.all([reservePort(), reservePort()]))];
  expect(new Set(ports).size).toBe(3);
});
