import { expect, test } from 'vitest';
import { reservePort } from './reserve-port.ts';

test('does not return a reserved port again while it is unused', async () => {
  const ports = [await reservePort(), ...(await Promise.all([reservePort(), reservePort()]))];
  expect(new Set(ports).size).toBe(3);
});
