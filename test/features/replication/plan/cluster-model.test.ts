import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { buildClusterModel } from '../../../../src/features/replication/plan/cluster-model.ts';
import { cluster, input, row, template } from './support/observed.ts';

describe('multiple rows with the same VMID', () => {
  const rows = [
    row(201, { name: 'first' }),
    row(201, { name: 'known', isReplica: true, sourceVmid: 100 }),
    row(201, { name: 'late' }),
  ];

  it('are merged into one template regardless of their order', async () => {
    const shuffled = fc.shuffledSubarray(rows, { minLength: 3 });
    await fc.assert(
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
])(
  'if two rows for one template have the source VMIDs %s and %s, the cluster model uses the %s row',
  (first, second, name) => {
    const rows = [
      row(201, { name: 'first', sourceVmid: first }),
      row(201, { name: 'second', sourceVmid: second }),
    ];
    const { sources } = buildClusterModel(input(cluster(), { rows }));
    expect(sources.map((source) => source.name)).toEqual([name]);
  },
);

it('the cluster model keeps a template that is merely absent from a scan', () => {
  const rows = [row(201), row(202, { state: 'MISSING' }), row(203), row(204, { state: 'ORPHANED' })];
  const model = buildClusterModel(input({ ...cluster(), gone: [203] }, { rows }));
  expect(model.sources.map(({ vmid, observed }) => [vmid, observed])).toEqual([
    [201, undefined],
    [204, undefined],
  ]);
});

it('the cluster model does not count removal steps as copies in progress', () => {
  const step = { sourceVmid: 100, targetNode: 'pve2', vmid: 300 };
  const running = [
    { ...step, kind: 'REPLICA' },
    { ...step, kind: 'REMOVE', targetNode: 'pve3' },
  ] as const;
  expect([...buildClusterModel(input(cluster(), { running })).running.keys()]).toEqual(['100/pve2']);
});
