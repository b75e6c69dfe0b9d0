import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { planReplication } from '../../../src/features/replication/plan/planner.ts';
import { listSpaceUses } from '../../../src/guests/preconditions/source-disks.ts';
import { createSpaceLedger } from '../../../src/guests/preconditions/space.ts';
import {
  gibibyte,
  input,
  node,
  observe,
  storage,
  template,
} from '../../features/replication/plan/support/observed.ts';

interface Pool {
  total: number;
  used: number;
}

/** Plans the copy of a thin disk from pve1 to pve2. All sizes are in GiB. */
function plan(
  { size, sourcePool, targetPool }: { size: number; sourcePool: Pool; targetPool: Pool },
  {
    overcommit,
    reservePercent = 0,
    type = 'lvmthin',
  }: { reservePercent?: number; overcommit?: number; type?: string } = {},
) {
  const pool = (place: string, { total, used }: Pool) =>
    storage(`${place}/pool`, { type, total: total * gibibyte, available: (total - used) * gibibyte });
  const source = template({
    vmid: 100,
    node: 'pve1',
    config: { scsi0: `pool:base-100-disk-0,size=${size}G` },
  });
  const observation = observe({
    nodes: [node('pve1'), node('pve2')],
    storages: [pool('pve1', sourcePool), pool('pve2', targetPool)],
    templates: [source],
  });
  const planned = planReplication(input(observation, { policy: { overcommit, reservePercent } }));
  const placement = planned.placements.find((item) => item.node === 'pve2');
  return {
    method: placement?.method,
    reason: placement?.reason,
    warnings: placement?.warnings?.map(({ code }) => code),
  };
}

const big = { total: 1000, used: 0 };
const noReserve = { reservePercent: 0 };

describe.each(['lvmthin', 'zfspool'])('the reserve on %s storage', (type) => {
  const check = (source: number, target: number, overcommit?: number) =>
    plan(
      { size: 100, sourcePool: { ...big, used: source }, targetPool: { ...big, used: target } },
      { type, overcommit, reservePercent: 10 },
    ).reason;

  it.each([undefined, 2])('records the least space that unblocks a copy (overcommit: %s)', (overcommit) => {
    const cause = check(100, 890, overcommit)?.cause;
    const needed = Number(cause?.type === 'storage' && cause.neededBytes) / gibibyte;
    expect(check(100, 900 - needed, overcommit)).toBeUndefined();
    expect(check(100, 901 - needed, overcommit)?.code).toBe('NO_SPACE');
  });

  it('allows a copy that uses all of the unreserved space', () => {
    expect(check(800, 800)).toBeUndefined();
  });

  it('blocks a replica that would use reserved space', () => {
    expect(check(800, 801)).toMatchObject({
      code: 'NO_SPACE',
      message: expect.stringContaining('reservePercent'),
    });
  });

  it('blocks a temporary clone that would use reserved space', () => {
    expect(check(801, 800)?.code).toBe('NO_SPACE_ON_SOURCE');
  });

  it.each([900, 950])('blocks a copy from an empty pool if %i GiB of the target are used', (used) => {
    expect(check(0, used)?.code).toBe('NO_SPACE');
  });

  it('cannot be overcommitted', () => {
    expect(check(800, 900, 1000)?.code).toBe('NO_SPACE');
  });
});

describe('a thin disk of 200 GiB', () => {
  it('is accepted on a 100 GiB pool with a warning if the disk contains only 5 GiB of data', () => {
    const { method, warnings } = plan({
      size: 200,
      sourcePool: { total: 100, used: 5 },
      targetPool: { total: 100, used: 0 },
    });
    expect(method).toBe('LOCAL_MIGRATE');
    expect(warnings).toEqual(['OVERCOMMITTED', 'OVERCOMMITTED']);
  });

  it('fits if the target has room for all the data on the source storage', () => {
    const fits = (used: number) =>
      plan({ size: 200, sourcePool: { total: 400, used }, targetPool: { total: 100, used: 0 } }).warnings;
    expect(fits(100)).toEqual(['OVERCOMMITTED']);
    expect(fits(101)).toBeUndefined();
  });

  it('fits in a smaller pool if the overcommit factor is high enough', () => {
    const pools = { size: 200, sourcePool: { total: 1000, used: 500 }, targetPool: { total: 100, used: 0 } };
    expect(plan(pools).reason?.code).toBe('NO_SPACE');
    expect(plan(pools).reason?.message).toContain('overcommit');
    expect(plan(pools, { overcommit: 1.9 }).reason?.code).toBe('NO_SPACE');
    expect(plan(pools, { overcommit: 2 })).toMatchObject({
      method: 'LOCAL_MIGRATE',
      warnings: ['OVERCOMMITTED'],
    });
  });

  it.each([{}, { overcommit: 2 }])(
    'gets no advice to overcommit a full pool with the policy %j',
    (policy) => {
      const pools = {
        size: 200,
        sourcePool: { total: 1000, used: 500 },
        targetPool: { total: 100, used: 98 },
      };
      expect(plan(pools, policy).reason).toMatchObject({
        code: 'NO_SPACE',
        message: expect.not.stringContaining('overcommit'),
      });
    },
  );

  it('requires 200 GiB of free space if its storage does not report usage', () => {
    const route = (bytes: number, from: string) => ({
      permanent: [{ key: 'pve1/thin', from, target: 'pve1', bytes }],
      temporary: [],
    });
    const ledger = createSpaceLedger(
      [
        storage('pve1/thin', { type: 'lvmthin', total: 100, available: 100 }),
        storage('pve2/silent', { total: undefined }),
      ],
      noReserve,
    );
    expect(ledger.reserve(route(101, 'pve2/silent'))).toMatchObject({ reason: { code: 'NO_SPACE' } });
    expect(ledger.reserve(route(100, 'pve2/silent'))).toEqual({ warnings: [] });
  });

  it.each([
    ['lvmthin', true],
    ['zfspool', false],
    ['btrfs', false],
  ])('is estimated by the usage of a source on %s only if that is not compressed', (type, fits) => {
    const target = storage('pve1/thin', { type: 'lvmthin', total: 100, available: 100 });
    const source = storage('pve2/source', { type, total: 100, available: 90 });
    const permanent = [{ key: 'pve1/thin', from: 'pve2/source', target: 'pve1', bytes: 200 }];
    const result = createSpaceLedger([target, source], noReserve).reserve({ permanent, temporary: [] });
    expect('warnings' in result).toBe(fits);
  });

  it('requires 200 GiB of free space if the overcommit factor is 1', () => {
    const pools = { size: 200, sourcePool: big, targetPool: { total: 100, used: 0 } };
    expect(plan(pools, { overcommit: 1 }).reason?.code).toBe('NO_SPACE');
    expect(
      plan({ ...pools, targetPool: { total: 200, used: 0 } }, { overcommit: 1 }).warnings,
    ).toBeUndefined();
  });

  it('also needs temporary space in the source pool, where the same overcommit rules apply', () => {
    const pools = { size: 200, sourcePool: { total: 300, used: 180 }, targetPool: big };
    expect(plan(pools).reason?.code).toBe('NO_SPACE_ON_SOURCE');
    expect(plan(pools, { overcommit: 2 }).warnings).toEqual(['OVERCOMMITTED']);
  });

  it('requires 200 GiB of free space on thick-provisioned storage, regardless of the overcommit factor', () => {
    const pools = { size: 200, sourcePool: { total: 500, used: 5 }, targetPool: { total: 100, used: 0 } };
    expect(plan(pools, { type: 'zfspool', overcommit: 9 }).reason?.code).toBe('NO_SPACE');
  });
});

describe('a disk of 200 bytes on a busy storage, copied to a storage with 100 free bytes', () => {
  const sparse = { type: 'zfspool', sparse: true };
  const thick = { type: 'zfspool', sparse: false };
  const files = { type: 'dir' };
  const lvmthin = { type: 'lvmthin' };

  it.each([
    { from: sparse, to: sparse, written: 50, codes: [] },
    { from: sparse, to: sparse, written: 51, codes: ['OVERCOMMITTED'] },
    { from: sparse, to: sparse, written: 101, codes: ['NO_SPACE'] },
    { from: sparse, to: sparse, written: 101, overcommit: 9, codes: ['NO_SPACE'] },
    { from: sparse, to: sparse, written: 1, overcommit: 1, codes: ['NO_SPACE'] },
    { from: sparse, to: sparse, written: undefined, codes: ['NO_SPACE'] },
    { from: sparse, to: sparse, written: undefined, overcommit: 2, codes: ['OVERCOMMITTED'] },
    { from: sparse, to: thick, written: 1, codes: ['NO_SPACE'] },
    { from: thick, to: sparse, written: 1, codes: ['NO_SPACE'] },
    { from: sparse, to: lvmthin, written: 1, codes: ['NO_SPACE'] },
    { from: files, to: lvmthin, written: 50, codes: [] },
    { from: files, to: sparse, written: 50, codes: [] },
  ])('gives $codes for $written bytes from $from to $to', ({ from, to, written, overcommit, codes }) => {
    const source = { ...storage('pve1/a', { total: 1000, available: 500 }), ...from };
    const target = { ...storage('pve2/b', { total: 100, available: 100 }), ...to };
    const disks = [{ storage: source, size: 200, written }];
    const permanent = listSpaceUses(disks, { target: 'pve2', storage: target });
    const ledger = createSpaceLedger([source, target], { ...noReserve, overcommit });
    const result = ledger.reserve({ permanent, temporary: [] });
    expect(('reason' in result ? [result.reason] : result.warnings).map(({ code }) => code)).toEqual(codes);
  });
});

describe('the storage space ledger', () => {
  const use = fc.record({
    key: fc.constantFrom('pve1/thin', 'pve1/thick'),
    from: fc.constantFrom('pve2/thin', 'pve3/thin'),
    target: fc.constant('pve1'),
    bytes: fc.nat(400),
  });

  it('never reserves more space than a storage allows', async () => {
    const storages = [
      storage('pve1/thin', { type: 'lvmthin', total: 300, available: 200 }),
      storage('pve1/thick', { type: 'lvm', total: 300, available: 200 }),
    ];
    await fc.assert(
      fc.property(fc.array(use, { maxLength: 12 }), fc.constantFrom(1, 1.5, 4), (uses, overcommit) => {
        const ledger = createSpaceLedger(storages, { ...noReserve, overcommit });
        const taken = new Map<string, number>();
        for (const item of uses) {
          const route = { permanent: [item], temporary: [] };
          if ('warnings' in ledger.reserve(route))
            taken.set(item.key, (taken.get(item.key) ?? 0) + item.bytes);
        }
        expect(taken.get('pve1/thin') ?? 0).toBeLessThanOrEqual(200 * overcommit);
        expect(taken.get('pve1/thick') ?? 0).toBeLessThanOrEqual(200);
      }),
    );
  });

  it('by default accepts only reservations whose worst-case disk usage fits in the free space', async () => {
    const storages = [
      storage('pve1/thin', { type: 'lvmthin', total: 300, available: 200 }),
      storage('pve2/thin', { type: 'lvmthin', total: 900, available: 850 }),
      storage('pve3/thin', { type: 'lvmthin', total: 900, available: 750 }),
    ];
    const written = { 'pve2/thin': 50, 'pve3/thin': 150 };
    await fc.assert(
      fc.property(fc.array(use, { maxLength: 12 }), (uses) => {
        const ledger = createSpaceLedger(storages, noReserve);
        const taken = { 'pve2/thin': 0, 'pve3/thin': 0 };
        for (const item of uses.filter(({ key }) => key === 'pve1/thin')) {
          const route = { permanent: [item], temporary: [] };
          if ('warnings' in ledger.reserve(route)) taken[item.from] += item.bytes;
        }
        const needed =
          Math.min(taken['pve2/thin'], written['pve2/thin']) +
          Math.min(taken['pve3/thin'], written['pve3/thin']);
        expect(needed).toBeLessThanOrEqual(200);
      }),
    );
  });
});

it('computes the unreserved space as the free space minus all reservations', () => {
  const ledger = createSpaceLedger([storage('pve2/pool', { available: 100 * gibibyte })], noReserve);
  const permanent = [{ key: 'pve2/pool', bytes: 30 * gibibyte, from: 'pve1/pool', target: 'pve2' }];
  ledger.reserve({ permanent, temporary: [] });
  expect(['pve2/pool', 'pve3/pool'].map((key) => ledger.getUnreservedBytes(key))).toEqual([
    70 * gibibyte,
    undefined,
  ]);
});
