import { describe, expect, test } from 'vitest';
import { LockTable } from '../../../src/simulator/engine/locks.ts';
import { ManualClock } from '../../support/manual-clock.ts';

describe('the simulated lock manager', () => {
  test('grants an exclusive lock only after all shared holders release it', async () => {
    const clock = new ManualClock();
    const locks = new LockTable(clock);
    const first = await locks.acquire('a', { mode: 'shared', timeout: 1000 });
    const second = await locks.acquire('a', { mode: 'shared', timeout: 1000 });
    const events: string[] = [];
    const third = locks.acquire('a', {
      timeout: 1000,
      onWait: () => events.push('waits'),
      onGranted: () => events.push('granted'),
    });
    await clock.advance(500);
    first?.();
    await clock.advance(100);
    expect(events).toEqual(['waits']);
    second?.();
    expect(await third).toBeTypeOf('function');
    expect(events).toEqual(['waits', 'granted']);
    expect(clock.sleeping).toBe(0);
  });

  test.each(['shared', 'exclusive'] as const)(
    'lets readers pass a writer that met a %s lock',
    async (mode) => {
      const clock = new ManualClock();
      const locks = new LockTable(clock);
      const release = await locks.acquire('a', { mode, timeout: 0 });
      const requests = [
        locks.acquire('a', { mode: 'shared', timeout: 500 }),
        locks.acquire('a', { timeout: 1000 }),
        locks.acquire('a', { mode: 'shared', timeout: 500 }),
      ];
      release?.();
      await clock.advance(1000);
      expect((await Promise.all(requests)).map(Boolean)).toEqual([true, false, true]);
    },
  );

  test('returns undefined if a lock request times out', async () => {
    const clock = new ManualClock();
    const locks = new LockTable(clock);
    const holder = await locks.acquire('a', { timeout: 0 });
    const shortWait = locks.acquire('a', { timeout: 1000 });
    const longWait = locks.acquire('a', { timeout: 5000 });
    await clock.advance(1000);
    expect(await shortWait).toBeUndefined();
    holder?.();
    expect(await longWait).toBeTypeOf('function');
  });

  test('stops waiting for a lock when the abort signal fires', async () => {
    const clock = new ManualClock();
    const locks = new LockTable(clock);
    await locks.acquire('a', { timeout: 0 });
    const abort = new AbortController();
    const waiting = locks.acquire('a', { timeout: 1000, signal: abort.signal });
    abort.abort(new Error('enough'));
    await expect(waiting).rejects.toThrow('enough');
  });
});
