import { inject, vi } from 'vitest';
import type { Store } from '../../src/store/store.ts';

/** Waits until a store's own writes have reached its write counters. On PostgreSQL, nothing is cached before that. */
export async function waitForOwnWrites({ revision }: Store): Promise<void> {
  const isUpToDate = () => Object.is(revision.current(), revision.current());
  await vi.waitUntil(isUpToDate, { timeout: inject('waitLimitMs'), interval: 1 });
}

/**
 * Makes a store notice all writes that other processes have committed. On PostgreSQL, notifications arrive in the order
 * of the commits, so it is enough to write something that no response depends on.
 */
export async function noticeOtherWrites(store: Store): Promise<void> {
  if (store.provider === 'postgresql') await store.prisma.lease.deleteMany({ where: { name: '' } });
}
