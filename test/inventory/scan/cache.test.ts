import { describe, expect, it } from 'vitest';
import { GuestCache } from '../../../src/inventory/scan/cache.ts';

const guest = (vmid: number) => ({ fingerprint: '[]', name: `guest ${vmid}`, tags: ['a'] });

function createCache(...vmids: number[]): GuestCache {
  const cache = new GuestCache();
  for (const vmid of vmids) cache.set(vmid, guest(vmid));
  return cache;
}

describe('GuestCache', () => {
  it('preserves entries across repeated compression', () => {
    const cache = createCache(100, 101);
    cache.pack();
    expect(cache.get(100)).toEqual(guest(100));
    cache.pack();
    cache.pack();
    expect(cache.get(101)).toEqual(guest(101));
  });

  it('can be compressed while empty', () => {
    const cache = createCache();
    cache.pack();
    expect(cache.get(100)).toBeUndefined();
    cache.set(100, guest(100));
    expect(cache.get(100)).toEqual(guest(100));
  });

  it('preserves changes made after compression', () => {
    const cache = createCache(100, 101, 102, 103);
    cache.pack();
    cache.set(104, guest(104));
    cache.pack();
    cache.delete(100);
    cache.pack();
    cache.retainOnly(new Set([102, 104, 105]));
    cache.pack();
    const left = [100, 101, 102, 103, 104, 105].filter((vmid) => cache.get(vmid) !== undefined);
    expect(left).toEqual([102, 104]);
  });
});
