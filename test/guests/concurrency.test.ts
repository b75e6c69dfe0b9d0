import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { selectFullClones, type Schedulable } from '../../src/guests/concurrency.ts';
import { propertyRuns } from '../support/property-runs.ts';

const limits = { perSource: 1, perTarget: 1, perStorage: 2, perCluster: 3 };

function copy(from: string, to: string, overrides: Partial<Schedulable> = {}): Schedulable {
  const location = { cloneSourceNode: from, targetNode: to, storages: [`${from}/local`, `${to}/local`] };
  return { guestKind: 'qemu', sourceVmid: 100, cloneSourceVmid: 100, bytes: 10, ...location, ...overrides };
}

const anyCopy = fc
  .record({
    from: fc.constantFrom('pve1', 'pve2', 'pve3', 'pve4'),
    to: fc.constantFrom('pve5', 'pve6', 'pve7', 'pve8'),
    sourceVmid: fc.integer({ min: 100, max: 104 }),
    bytes: fc.integer({ min: 1, max: 64 }),
    guestKind: fc.constantFrom('qemu' as const, 'lxc' as const),
    shared: fc.boolean(),
  })
  .map(({ from, to, sourceVmid, shared, ...overrides }) =>
    copy(from, to, {
      ...overrides,
      sourceVmid,
      cloneSourceVmid: sourceVmid,
      ...(shared && { storages: ['san'] }),
    }),
  );

const someLimits = fc.record({
  perSource: fc.integer({ min: 1, max: 3 }),
  perTarget: fc.integer({ min: 1, max: 3 }),
  perStorage: fc.integer({ min: 1, max: 4 }),
  perCluster: fc.integer({ min: 1, max: 8 }),
});

describe('selectFullClones', () => {
  it('selects the largest copy first', () => {
    const ready = [copy('pve1', 'pve2', { bytes: 5 }), copy('pve1', 'pve3', { bytes: 50 })];
    expect(selectFullClones({ ready, running: [], limits })).toEqual([ready[1]]);
  });

  it('starts with the source node that has the most pending work', () => {
    const alone = copy('pve1', 'pve4', { bytes: 12 });
    const many = ['pve3', 'pve4', 'pve5'].map((to) => copy('pve2', to));
    expect(
      selectFullClones({ ready: [alone, ...many], running: [], limits: { ...limits, perCluster: 1 } })[0]
        ?.cloneSourceNode,
    ).toBe('pve2');
  });

  it('does not run steps concurrently if they copy the same container', () => {
    const two = { ...limits, perSource: 2 };
    const containers = ['pve2', 'pve3'].map((to) => copy('pve1', to, { guestKind: 'lxc' }));
    expect(selectFullClones({ ready: containers, running: [], limits: two })).toHaveLength(1);
  });

  it.each<[string, Schedulable[], boolean]>([
    ['no copy is running', [], true],
    ['one copy shares the source node', [copy('pve1', 'pve8')], true],
    ['two copies share the source node', [copy('pve1', 'pve8'), copy('pve1', 'pve7')], false],
    ['one copy shares the target node', [copy('pve8', 'pve2')], true],
    ['two copies share the target node', [copy('pve8', 'pve2'), copy('pve7', 'pve2')], false],
    [
      'two copies share a storage',
      [7, 8].map((at) => copy(`pve${at}`, 'pve9', { storages: ['pve2/local'] })),
      false,
    ],
    ['two unrelated copies are running', [copy('pve5', 'pve6'), copy('pve7', 'pve8')], true],
    [
      'three unrelated copies are running',
      [copy('pve5', 'pve6'), copy('pve7', 'pve8'), copy('pve9', 'pve4')],
      false,
    ],
  ])('respects the concurrency limits when %s', (_, running, isSelected) => {
    const some = { perSource: 2, perTarget: 2, perStorage: 2, perCluster: 3 };
    const ready = [copy('pve1', 'pve2')];
    expect(selectFullClones({ ready, running, limits: some })).toEqual(isSelected ? ready : []);
  });

  it.each<[string, Partial<Schedulable>, Partial<Schedulable>, boolean]>([
    [
      'defers a copy while the same container is being copied',
      { guestKind: 'lxc' },
      { guestKind: 'lxc' },
      false,
    ],
    [
      'allows concurrent copies of different containers',
      { guestKind: 'lxc' },
      { guestKind: 'lxc', cloneSourceVmid: 101 },
      true,
    ],
    ['allows concurrent copies of the same VM', {}, {}, true],
  ])('%s', (_, step, other, isSelected) => {
    const wide = { perSource: 9, perTarget: 9, perStorage: 9, perCluster: 9 };
    const chosen = selectFullClones({
      ready: [copy('pve1', 'pve2', step)],
      running: [copy('pve1', 'pve3', other)],
      limits: wide,
    });
    expect(chosen).toHaveLength(isSelected ? 1 : 0);
  });

  it('counts running steps toward every concurrency limit', async () => {
    await fc.assert(
      fc.property(fc.array(anyCopy, { maxLength: 20 }), someLimits, (ready, some) => {
        const running = selectFullClones({ ready: ready.slice(0, 5), running: [], limits: some });
        const chosen = selectFullClones({ ready: ready.slice(5), running, limits: some });
        const all = [...running, ...chosen];
        const most = (keys: string[]) =>
          Math.max(
            0,
            ...Map.groupBy(keys, (key) => key)
              .values()
              .map((item) => item.length),
          );
        expect(all.length).toBeLessThanOrEqual(some.perCluster);
        expect(most(all.map(({ cloneSourceNode }) => cloneSourceNode))).toBeLessThanOrEqual(some.perSource);
        expect(most(all.map(({ targetNode }) => targetNode))).toBeLessThanOrEqual(some.perTarget);
        expect(most(all.flatMap(({ storages }) => storages))).toBeLessThanOrEqual(some.perStorage);
      }),
    );
  });

  it('eventually selects every step', async () => {
    await fc.assert(
      fc.property(fc.array(anyCopy, { maxLength: 20 }), someLimits, (steps, some) => {
        let ready = steps;
        while (ready.length > 0) {
          const chosen = selectFullClones({ ready, running: [], limits: some });
          expect(chosen.length).toBeGreaterThan(0);
          ready = ready.filter((step) => !chosen.includes(step));
        }
      }),
    );
  });

  it('does not depend on the order of its input', async () => {
    // As in a plan, each (source, node) pair is unique.
    const selector = ({ sourceVmid, targetNode }: Schedulable) => `${sourceVmid}/${targetNode}`;
    const shuffled = fc
      .uniqueArray(anyCopy, { maxLength: 12, selector })
      .chain((steps) =>
        fc.tuple(
          fc.constant(steps),
          fc.shuffledSubarray(steps, { minLength: steps.length, maxLength: steps.length }),
        ),
      );
    await fc.assert(
      fc.property(shuffled, ([steps, others]) => {
        const choose = (ready: readonly Schedulable[]) => selectFullClones({ ready, running: [], limits });
        expect(choose(others)).toEqual(choose(steps));
      }),
      { numRuns: propertyRuns(500) },
    );
  });
});
