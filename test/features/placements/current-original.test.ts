import { expect, test } from 'vitest';
import {
  chooseCurrentOriginal,
  getStanding,
  type Namesake,
  type Standing,
} from '../../../src/features/placements/current-original.ts';

const hour = 3_600_000;

const base: Namesake = {
  vmid: 100,
  node: 'pve1',
  name: 'noble',
  kind: 'qemu',
  tags: [],
  dataDisks: 1,
  discoveredAt: 0,
  history: 'CONVERTED',
  isTrusted: true,
  isSelected: true,
  hasMissingDisk: false,
  hasReplicas: false,
  holdsName: false,
  hasYielded: false,
};

const named = { hasReplicas: true, holdsName: true };
const yielded = { hasReplicas: true, hasYielded: true };
const beside = { discoveredAt: hour };
const together = { node: 'pve2' };
const soon = { node: 'pve2', discoveredAt: 1 };
const afterDowntime = { discoveredAt: 3 * hour, previousScanAt: hour, convertedAt: 2 * hour };
const later = { node: 'pve2', discoveredAt: 24 * hour };
const deleted = { ...later, holdsName: true, missing: 'WAITING' } as const;
const tenant = { pool: 'tenant' };
const linked = { ...tenant, clusterId: 'main', node: null };

const rebuild = { vmid: 101, node: 'pve2', isPrompt: true, nodes: ['pve1', 'pve2'] };
const lateRebuild = { ...rebuild, isPrompt: false };
const rolledBack = { ...deleted, holdsName: false };

const first: Standing[] = ['CURRENT', 'DISPLACED'];
const second: Standing[] = ['DISPLACED', 'CURRENT'];
const both: Standing[] = ['CURRENT', 'CURRENT'];
const neither: Standing[] = ['CONTESTED', 'CONTESTED'];

test.each<[string, Partial<Namesake>[], Standing[]]>([
  ['a displaced original waits for a rebuild', [yielded, { ...deleted, rebuild: lateRebuild }], second],
  ['a prompt rebuild takes the name back', [named, { ...rolledBack, rebuild }], second],
  ['a later one does not undo a rollback', [named, { ...rolledBack, rebuild: lateRebuild }], first],
  [
    'nobody waits for the rebuild of an excluded build',
    [named, { ...rolledBack, rebuild, isSelected: false }],
    first,
  ],
  [
    'or for that of a displaced one',
    [
      { missing: 'WAITING', rebuild },
      { ...named, ...later },
    ],
    second,
  ],
  [
    "a build that has inherited a pool displaces that pool's",
    [
      { ...named, ...tenant },
      { ...beside, inheritedPool: 'tenant' },
    ],
    second,
  ],
  ['a build beside the old one displaces it', [named, beside], second],
  ['so does a build on another node a day later', [named, later], second],
  ['and one that the very next scan finds', [named, soon], second],
  [
    'what the first scan finds are copies made by hand',
    [
      { ...named, builtAt: 1 },
      { ...together, builtAt: 2 },
    ],
    both,
  ],
  [
    'in a later scan, the conversions decide, even against the ctime',
    [
      { ...afterDowntime, builtAt: 2 },
      { ...afterDowntime, ...together, convertedAt: 2 * hour + 1000, builtAt: 1 },
    ],
    second,
  ],
  ['a changed copy made by hand displaces the other', [named, { ...together, changedAt: hour }], second],
  [
    'even against the ctime',
    [
      { ...named, changedAt: hour, builtAt: 1 },
      { ...together, builtAt: 2 },
    ],
    first,
  ],
  [
    'also if both were imported',
    [
      { isImported: true, changedAt: hour },
      { ...soon, ...named, isImported: true },
    ],
    first,
  ],
  [
    'the last change decides',
    [
      { ...named, changedAt: hour },
      { ...together, ...yielded, changedAt: 2 * hour },
    ],
    second,
  ],
  ['a change does not bring back an older build', [{ changedAt: 30 * hour }, { ...later, ...named }], second],
  ['nor one on the same node', [{ changedAt: hour, builtAt: 1 }, { builtAt: 2 }], second],
  [
    'nor one that lost the name before a database loss',
    [
      { ...yielded, changedAt: hour },
      { ...together, ...named },
    ],
    second,
  ],
  [
    'a new conversion does',
    [
      { ...yielded, reconvertedAt: 30 * hour },
      { ...later, ...named },
    ],
    first,
  ],
  [
    'it also ends what counted as one at an upgrade',
    [{ reconvertedAt: hour }, { ...soon, ...named, sameBuildSince: 0 }],
    first,
  ],
  ['conversions in the same second give no order', [afterDowntime, { ...afterDowntime, ...together }], both],
  [
    'or both before the previous scan',
    [
      { ...afterDowntime, convertedAt: 1 },
      { ...afterDowntime, ...together, convertedAt: 2 },
    ],
    both,
  ],
  [
    'or one is unknown',
    [afterDowntime, { ...afterDowntime, ...together, history: 'UNKNOWN', convertedAt: undefined }],
    both,
  ],
  [
    'a conversion beats a backup in the same scan',
    [afterDowntime, { ...afterDowntime, ...together, history: 'RESTORED', convertedAt: undefined }],
    first,
  ],
  [
    'an earlier build that the scans had missed displaces nothing',
    [
      { ...afterDowntime, ...named },
      { ...later, previousScanAt: 23 * hour, convertedAt: hour },
    ],
    first,
  ],
  ['originals stay one if a record says so', [named, { ...later, sameBuildSince: 0 }], both],
  ['that record does not cover a later build', [{ ...named, sameBuildSince: -hour }, soon], second],
  [
    'imported originals are copies made by hand',
    [
      { ...named, isImported: true },
      { ...later, isImported: true },
    ],
    both,
  ],
  [
    'an adopted replica is no copy made by hand',
    [
      { ...named, node: null, builtAt: 1 },
      { ...together, builtAt: 2 },
    ],
    second,
  ],
  [
    'a build displaces all copies made by hand',
    [{}, { ...together, ...named }, beside],
    ['DISPLACED', ...second],
  ],
  ['a backup displaces nothing', [named, { ...later, history: 'RESTORED' }], first],
  ['not even where there are no replicas', [{}, { ...later, history: 'RESTORED' }], first],
  ['nor does a build with fewer disks', [{ ...named, dataDisks: 2 }, later], first],
  ['nor does an excluded build', [named, { ...later, isSelected: false }], first],
  [
    'of several incumbents, the last discovered wins',
    [named, { ...later, ...named, history: 'UNKNOWN' }],
    second,
  ],
  ['then the later ctime', [{ builtAt: 1 }, { builtAt: 2 }], second],
  ['then the lowest VMID', [{}, {}], first],
  ['a damaged original stays current', [yielded, { ...later, ...named, hasMissingDisk: true }], second],
  ['an excluded original stays current', [yielded, { ...later, ...named, isSelected: false }], second],
  ['a stand-in with replicas follows a missing original at once', [yielded, deleted], first],
  ['any other waits', [{}, deleted], second],
  ['also if no node has a replica', [{}, { ...later, missing: 'WAITING' }], second],
  ['until the waiting period ends', [{}, { ...deleted, missing: 'TIMED_OUT' }], first],
  [
    'a rebuild comes first',
    [yielded, deleted, { discoveredAt: 25 * hour, history: 'UNKNOWN' }],
    ['DISPLACED', ...second],
  ],
  ['another pool does not take the name', [named, { ...later, ...tenant }], ['CURRENT', 'OTHER_POOL']],
  [
    'not even after the loss of the original and its record',
    [
      { ...deleted, missing: 'TIMED_OUT', isEstimate: true },
      { ...yielded, ...tenant },
    ],
    ['CURRENT', 'OTHER_POOL'],
  ],
  [
    'until the old replicas are removed',
    [{ missing: 'WAITING' }, { ...yielded, ...tenant }],
    ['OTHER_POOL', 'CURRENT'],
  ],
  ['without an incumbent, no pool gets the name', [{}, tenant], neither],
  ['nor with one in each pool', [named, { ...named, ...tenant }], neither],
  ["a link copy's pool contests nothing", [{}, { ...linked, ...yielded }], ['CURRENT', 'OTHER_POOL']],
  ['not even while it has the name too', [named, { ...linked, ...named }], ['CURRENT', 'OTHER_POOL']],
  ['but it stays the only incumbent', [{}, { ...linked, ...named }], ['OTHER_POOL', 'CURRENT']],
  [
    'a link copy waits for the rebuild of a deleted original without replicas',
    [{ missing: 'WAITING' }, { ...linked, ...yielded }],
    ['CURRENT', 'OTHER_POOL'],
  ],
  ['a new database learns the choice from the replicas', [yielded, { ...named, node: 'pve2' }], second],
  [
    'also against a later ctime',
    [
      { ...yielded, builtAt: 2 },
      { ...named, builtAt: 1 },
    ],
    second,
  ],
  ['a rebuild does not end a contest', [{ ...yielded, missing: 'WAITING' }, tenant], neither],
  ['also if only the displaced original has one', [yielded, { node: 'pve2' }], second],
])('%s', (_title, changes, expected) => {
  const namesakes = changes.map((change, index) => ({ ...base, vmid: 100 + index, ...change }));
  for (const order of [namesakes, namesakes.toReversed()]) {
    const current = chooseCurrentOriginal(order);
    expect(namesakes.map((item) => getStanding(item, current, order))).toEqual(expected);
  }
});
