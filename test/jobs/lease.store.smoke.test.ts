import { afterEach, beforeEach, expect, test } from 'vitest';
import { acquireLease, LeaseLostError } from '../../src/jobs/lease.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

let environment: TestEnvironment;

beforeEach(async () => {
  environment = await createTestEnvironment({ world: buildWorld() });
});

afterEach(() => environment.close());

function acquire(owner: string) {
  const { store, clock } = environment;
  return acquireLease({ store, clock, name: 'replication/lab', owner, leaseMs: 1000 });
}

test('exactly one of several concurrent callers acquires a lease', async () => {
  const leases = await Promise.all(['a', 'b', 'c', 'd'].map((owner) => acquire(owner)));
  expect(leases.filter((lease) => lease !== undefined)).toHaveLength(1);
});

test('a lease can be taken over only after it expires', async () => {
  const first = await acquire('a');
  await environment.clock.advance(700);
  await first?.renew();
  await environment.clock.advance(700);
  expect(await acquire('b')).toBeUndefined();
  first?.assertHeld();

  await environment.clock.advance(400);
  const second = await acquire('b');
  expect(second).toBeDefined();
  expect(() => first?.assertHeld()).toThrow(LeaseLostError);
  await expect(first?.renew()).rejects.toThrow(LeaseLostError);
  const write = environment.store.transaction((database) => first?.guard(database) ?? Promise.resolve());
  await expect(write).rejects.toMatchObject({ code: 'LEASE_LOST' });
  await environment.store.transaction((database) => second?.guard(database) ?? Promise.resolve());
});

test('a released lease is available immediately', async () => {
  await (await acquire('a'))?.release();
  expect(await acquire('b')).toBeDefined();
});

test('the lease of a dead process on this host is available immediately', async () => {
  const { hostname } = await import('node:os');
  await acquire(`${hostname()}/${2 ** 22 + 1}/gone`);
  expect(await acquire('b')).toBeDefined();
});

test('another host with the same hostname cannot take over an unexpired lease', async () => {
  const { hostname } = await import('node:os');
  await acquire(`${hostname()}/${2 ** 22 + 1}/there/elsewhere`);
  expect(await acquire('b')).toBeUndefined();
});
