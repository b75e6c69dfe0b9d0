import { describe, expect, it } from 'vitest';
import { GuestCache } from '../../../src/inventory/scan/cache.ts';

const guest = (vmid: number) => ({ fingerprint: '[]', readAt: vmid, name: `guest ${vmid}`, tags: ['a'] });

function remember(...vmids: number[]): GuestCache {
  const memory = new GuestCache();
  for (const vmid of vmids) memory.set(vmid, guest(vmid));
  return memory;
}

describe('the guests of a cluster', () => {
  it('are the same after they were packed, once and again', () => {
    const memory = remember(100, 101);
    memory.pack();
    expect(memory.get(100)).toEqual(guest(100));
    memory.pack();
    memory.pack();
    expect(memory.get(101)).toEqual(guest(101));
  });

  it('may be packed before any was read', () => {
    const memory = remember();
    memory.pack();
    expect(memory.get(100)).toBeUndefined();
    memory.set(100, guest(100));
    expect(memory.get(100)).toEqual(guest(100));
  });

  it('keep what is changed after they were packed', () => {
    const memory = remember(100, 101, 102, 103);
    memory.pack();
    memory.set(104, guest(104));
    memory.pack();
    memory.delete(100);
    memory.pack();
    memory.retainOnly(new Set([102, 104, 105]));
    memory.pack();
    const left = [100, 101, 102, 103, 104, 105].filter((vmid) => memory.get(vmid) !== undefined);
    expect(left).toEqual([102, 104]);
  });
});
