import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { buildClusterModel } from '../../../../src/features/replication/plan/cluster-model.ts';
import { cluster, input, row, template } from './support/observed.ts';

describe('several rows of one vmid', () => {
  const rows = [
    row(201, { name: 'first' }),
    row(201, { name: 'known', isReplica: true, sourceVmid: 100 }),
    row(201, { name: 'late' }),
  ];

  it('are one template, and the row that knows a source speaks, whatever their order', () => {
    const shuffled = fc.shuffledSubarray(rows, { minLength: 3 });
    fc.assert(
      fc.property(shuffled, (some) => {
        const model = buildClusterModel(
          input(cluster(template({ vmid: 100, node: 'pve1' })), { rows: some }),
        );
        expect(model.sources.map(({ vmid }) => vmid)).toEqual([100]);
        expect([...model.replicas]).toMatchObject([['100/pve1', [{ vmid: 201, name: 'known' }]]]);
      }),
    );
  });
});

it.each([
  [null, null, 'first'],
  [null, 100, 'second'],
  [100, null, 'first'],
  [100, 102, 'first'],
])('of two rows with the sources %s and %s the %s speaks', (one, other, name) => {
  const rows = [
    row(201, { name: 'first', sourceVmid: one }),
    row(201, { name: 'second', sourceVmid: other }),
  ];
  const { sources } = buildClusterModel(input(cluster(), { rows }));
  expect(sources.map((source) => source.name)).toEqual([name]);
});

it('a row that is missing or gone is no template, and any other that was not seen is', () => {
  const rows = [row(201), row(202, { state: 'MISSING' }), row(203), row(204, { state: 'ORPHANED' })];
  const model = buildClusterModel(input({ ...cluster(), gone: [203] }, { rows }));
  expect(model.sources.map(({ vmid, seen }) => [vmid, seen])).toEqual([
    [201, undefined],
    [204, undefined],
  ]);
});

it('only copies are under way, not removals', () => {
  const step = { sourceVmid: 100, targetNode: 'pve2', vmid: 300 };
  const running = [
    { ...step, kind: 'REPLICA' },
    { ...step, kind: 'REMOVE', targetNode: 'pve3' },
  ];
  expect([...buildClusterModel(input(cluster(), { running })).running.keys()]).toEqual(['100/pve2']);
});
