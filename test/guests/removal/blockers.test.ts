import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findDeletionBlocker, type RemovalFacts } from '../../../src/guests/removal/blockers.ts';

function buildFacts(change: Partial<RemovalFacts> = {}): RemovalFacts {
  return {
    address: { kind: 'qemu', node: 'pve1', vmid: 10001 },
    isProtected: false,
    haManaged: false,
    jobs: [],
    removedStorages: [],
    clones: [],
    running: false,
    stop: true,
    missingPrivileges: [],
    ...change,
  };
}

describe('findDeletionBlocker', () => {
  it('finds no blocker for a running or stopped guest without dependents', () => {
    expect(findDeletionBlocker(buildFacts())).toBeUndefined();
    expect(findDeletionBlocker(buildFacts({ running: true }))).toBeUndefined();
  });

  it.each([
    ['PROTECTED', { isProtected: true }, /qm set 10001 --protection 0$/],
    ['HA_MANAGED', { haManaged: true }, /ha-manager remove vm:10001$/],
    ['REPLICATION_JOB', { jobs: ['10001-0'] }, /pvesr delete 10001-0$/],
    ['STORAGE_REMOVED', { removedStorages: ['old'], clones: [10002] }, /add storage old again/],
    ['HAS_LINKED_CLONES', { clones: [10002, 10003] }, /10002, 10003/],
    ['RUNNING', { running: true, stop: false }, /is running/],
    [
      'FORBIDDEN',
      { running: true, missingPrivileges: ['VM.PowerMgmt'] },
      /\(running\): .* VM\.PowerMgmt on \/vms\/10001/,
    ],
    ['LOCKED', { lock: { name: 'backup', held: true } }, /locked \(backup\)\.$/],
    ['LOCKED', { lock: { name: 'clone', held: false } }, /run "qm unlock 10001" on pve1\.$/],
  ] as const)('reports the blocker %s with an explanatory message', (code, change, pattern) => {
    const blocker = findDeletionBlocker(buildFacts(change));
    expect(blocker?.code).toBe(code);
    expect(blocker?.message).toMatch(pattern);
  });

  it('always blocks the deletion of a guest that has a permanent blocker', async () => {
    const facts = fc.record({
      isProtected: fc.boolean(),
      haManaged: fc.boolean(),
      jobs: fc.array(fc.constant('10001-0'), { maxLength: 1 }),
      clones: fc.array(fc.integer({ min: 100, max: 200 }), { maxLength: 2 }),
      running: fc.boolean(),
      stop: fc.boolean(),
    });
    await fc.assert(
      fc.property(facts, (change) => {
        const { isProtected, haManaged, jobs, clones } = change;
        const isHeld = isProtected || haManaged || jobs.length + clones.length > 0;
        if (isHeld) expect(findDeletionBlocker(buildFacts(change))).toBeDefined();
      }),
    );
  });

  it('suggests container-specific commands if the blocked guest is a container', () => {
    const address = { kind: 'lxc', node: 'pve1', vmid: 200 } as const;
    expect(findDeletionBlocker(buildFacts({ address, isProtected: true }))?.message).toContain('pct set 200');
    expect(findDeletionBlocker(buildFacts({ address, haManaged: true }))?.message).toContain('remove ct:200');
  });

  it('reports the protection flag if a guest is both protected and temporarily blocked', () => {
    const all = { isProtected: true, haManaged: true, lock: { name: 'backup', held: true } };
    expect(findDeletionBlocker(buildFacts({ ...all, missingPrivileges: ['VM.Allocate'] }))?.code).toBe(
      'PROTECTED',
    );
  });
});
