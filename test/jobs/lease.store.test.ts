import { afterEach, beforeEach, expect, test } from 'vitest';
import { acquireLease, LeaseLostError } from '../../src/jobs/lease.ts';
import { createLaboratory, type Laboratory } from '../features/replication/support/laboratory.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';

let laboratory: Laboratory;

beforeEach(async () => {
  laboratory = await createLaboratory({ world: buildWorld() });
});

afterEach(() => laboratory.close());

function acquire(owner: string) {
  const { store, clock } = laboratory;
  return acquireLease({ store, clock, name: 'replication/lab', owner, leaseMs: 1000 });
}

test('exactly one of several concurrent callers acquires a lease', async () => {
  const leases = await Promise.all(['a', 'b', 'c', 'd'].map((owner) => acquire(owner)));
  expect(leases.filter((lease) => lease !== undefined)).toHaveLength(1);
});

test('a lease can be taken over only after it expires', async () => {
  const first = await acquire('a');
  await laboratory.clock.advance(700);
  await first?.renew();
  await laboratory.clock.advance(700);
  expect(await acquire('b')).toBeUndefined();
  first?.assertHeld();

  await laboratory.clock.advance(400);
  const second = await acquire('b');
  expect(second).toBeDefined();
  expect(() => first?.assertHeld()).toThrow(LeaseLostError);
  await expect(first?.renew()).rejects.toThrow(LeaseLostError);
  const write = laboratory.store.transaction((database) => first?.guard(database) ?? Promise.resolve());
  await expect(write).rejects.toMatchObject({ code: 'LEASE_LOST' });
  await laboratory.store.transaction((database) => second?.guard(database) ?? Promise.resolve());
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
