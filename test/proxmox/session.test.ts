import { expect, it } from 'vitest';
import { AuthBackoff } from '../../src/proxmox/session.ts';

const minute = 60_000;

/** Minutes for which a credential is not sent again after it was refused for the n-th time. */
function measure(refusal: AuthBackoff, clock: { at: number }): number {
  const began = clock.at;
  refusal.recordFailure('no');
  const isSent = () => {
    try {
      refusal.check('GET', '/version');
      return true;
    } catch {
      return false;
    }
  };
  while (!isSent()) clock.at += minute;
  return (clock.at - began) / minute;
}

it('a refused credential rests for 5 minutes, doubling up to an hour, until it is taken', () => {
  const clock = { at: 0 };
  const now = { now: () => clock.at, sleep: () => Promise.resolve() };
  const refusal = new AuthBackoff(now, 'lab');
  expect(() => refusal.check('GET', '/version')).not.toThrow();
  const pauses = Array.from({ length: 6 }, () => measure(refusal, clock));
  expect(pauses).toEqual([5, 10, 20, 40, 60, 60]);
  refusal.reset();
  expect(measure(refusal, clock)).toBe(5);
});

it('several requests that are refused at once count for one, and the first says why', () => {
  const refusal = new AuthBackoff({ now: () => 0, sleep: () => Promise.resolve() }, 'lab');
  for (const reason of ['first', 'second']) refusal.recordFailure(reason);
  expect(() => refusal.check('GET', '/version')).toThrow(
    /first\. The credential was refused at 1970-01-01T00:00:00.000Z and is not sent again before 1970-01-01T00:05/,
  );
});
