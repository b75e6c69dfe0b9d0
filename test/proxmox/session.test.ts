import { expect, it } from 'vitest';
import { AuthBackoff } from '../../src/proxmox/session.ts';

const minute = 60_000;

/** Records a failure and returns the resulting backoff in minutes. */
function measure(backoff: AuthBackoff, clock: { at: number }): number {
  const began = clock.at;
  backoff.recordFailure('no');
  const isSent = () => {
    try {
      backoff.check('GET', '/version');
      return true;
    } catch {
      return false;
    }
  };
  while (!isSent()) clock.at += minute;
  return (clock.at - began) / minute;
}

it('AuthBackoff doubles its delay from 5 minutes up to an hour', () => {
  const clock = { at: 0 };
  const now = { now: () => clock.at, sleep: () => Promise.resolve() };
  const backoff = new AuthBackoff(now, 'lab');
  expect(() => backoff.check('GET', '/version')).not.toThrow();
  const pauses = Array.from({ length: 6 }, () => measure(backoff, clock));
  expect(pauses).toEqual([5, 10, 20, 40, 60, 60]);
  backoff.reset();
  expect(measure(backoff, clock)).toBe(5);
});

it('AuthBackoff counts concurrent authentication failures as one failure', () => {
  const backoff = new AuthBackoff({ now: () => 0, sleep: () => Promise.resolve() }, 'lab');
  for (const reason of ['first', 'second']) backoff.recordFailure(reason);
  expect(() => backoff.check('GET', '/version')).toThrow(
    /first\. The credentials were rejected at 1970-01-01T00:00:00.000Z and will not be retried before 1970-01-01T00:05/,
  );
});

it('AuthBackoff grants a requested retry at once, and the next one a minute after it failed', () => {
  const clock = { at: 0 };
  const backoff = new AuthBackoff({ now: () => clock.at, sleep: () => Promise.resolve() }, 'lab');
  const check = () => backoff.check('GET', '/version');
  expect(backoff.requestRetry()).toBe(false);
  backoff.recordFailure('no');
  expect(backoff.requestRetry()).toBe(true);
  expect(check).not.toThrow();
  backoff.recordFailure('no');
  clock.at = minute - 1;
  backoff.requestRetry();
  expect(check).toThrow(/expired/);
  clock.at = minute;
  expect(check).not.toThrow();
  expect(measure(backoff, clock)).toBe(20);
});
