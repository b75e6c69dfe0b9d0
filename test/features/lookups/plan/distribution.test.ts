import { expect, test } from 'vitest';
import {
  listDistributionMembers,
  listSubstituteIds,
  toDistribution,
} from '../../../../src/features/lookups/plan/distribution.ts';
import type { CheckedTemplate } from '../../../../src/features/lookups/plan/types.ts';
import { evaluate, original } from '../../placements/world.ts';
import { template, toIds } from './templates.ts';

type Change = Partial<CheckedTemplate>;

const damaged: Change = { integrity: 'DISK_MISSING', unusableReason: 'DISK_MISSING' };
const remote = { clusterId: 'edge' };
const distribute = (rows: CheckedTemplate[]) =>
  toDistribution(listDistributionMembers(rows), ({ clusterId }) => clusterId === 'lab');

test.each<[string, number[] | null, Change, Change]>([
  ['an original with a replica', [1, 2], {}, {}],
  ['an original with an outdated replica', [1], {}, { unusableReason: 'OUTDATED' }],
  ['an original with a damaged replica', [1], {}, damaged],
  ["an original beside another cluster's replica", [1], {}, remote],
  ['a damaged original', [2], damaged, {}],
  ['a damaged original with a damaged replica', null, damaged, damaged],
  ["a damaged original beside another cluster's replica", null, damaged, remote],
  ['an untrusted original', null, { unusableReason: 'UNTRUSTED' }, {}],
  ['a damaged original that is revoked', null, { ...damaged, unusableReason: 'REVOKED' }, {}],
  ['an original outside the preferred clusters', null, remote, remote],
])('%s gives %j', (_title, expected, source, copy) => {
  const found = distribute([template(2, { isReplica: true, sourceVmid: 1, ...copy }), template(1, source)]);
  expect(found && toIds(found.instances)).toEqual(expected);
});

test('other clusters with the VMID are named by ID or address', () => {
  const rows = [template(1, remote), template(2), template(3, { clusterId: null, clusterIp: 'old.test' })];
  expect(distribute(rows)).toMatchObject({ original: { id: 2 }, otherClusters: ['edge', 'old.test'] });
});

// An original whose generation is not its build ID is an adopted replica, which is never a copy made by hand.
test.each([
  ['a merged original', [200], 'build-2', []],
  ['a displaced original', [], 'adopted', []],
  ['a merged original and a replica', [], 'build-2', [template(102, { node: 'pve2' })]],
])('a node with %s adds the substitutes %j', (_title, expected, generation, instances) => {
  const shared = { name: 'debian', versionId: null };
  const { cluster } = evaluate({
    templates: [
      original(1, { ...shared, generation: 'build-1' }),
      original(2, { ...shared, generation, node: 'pve2' }),
    ],
  });
  expect(listSubstituteIds(cluster, { original: template(100), instances, otherClusters: [] })).toEqual(
    expected,
  );
});
