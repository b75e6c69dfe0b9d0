import { expect, test } from 'vitest';
import {
  describeChangeGroup,
  groupChanges,
  type RecentChange,
} from '../../../../src/dashboard/pages/overview/change-groups.ts';

type Change = Partial<RecentChange> & Pick<RecentChange, 'kind'>;

const originalRow = { role: 'ORIGINAL', pool: null, integrity: 'VERIFIED', source: null } as const;
const replicaRow = {
  ...originalRow,
  role: 'REPLICA',
  source: { id: 'web', name: 'web', vmid: 100 },
} as const;
const replica = { name: 'copy', vmid: 900, node: 'pve2', changed: replicaRow };
const step = { kind: 'REPLICA', sourceVmid: 100, removalCause: null } as const;
const copied: Change = { ...replica, kind: 'REPLICATED', vmid: 901, runId: 1, step };
const outdated: Change = { ...replica, kind: 'OUTDATED', changed: null };
const replaced: Change = {
  ...outdated,
  kind: 'REMOVED',
  runId: 1,
  step: { ...step, kind: 'REMOVE', removalCause: 'REPLACED' },
};
const missing: Change = { kind: 'MISSING' };
const successor: Change = { kind: 'DISCOVERED', vmid: 101 };
const successorCopied: Change = { ...copied, step: { ...step, sourceVmid: 101 } };

/** Returns the lines for scans and runs that are a minute apart. Both are sorted oldest first. */
function summarize(...occasions: Change[][]): string[] {
  const defaults = { name: 'web', vmid: 100, clusterId: 'lab', node: 'pve1', changed: originalRow };
  const unset = { id: '', fromNode: null, detail: null, runId: null, template: null, step: null };
  const changes = occasions.flatMap((occasion, minute) =>
    occasion.map((change) => ({
      ...defaults,
      ...unset,
      at: new Date(minute * 60_000).toISOString(),
      ...change,
    })),
  );
  return groupChanges(changes.toReversed())
    .map((group) => `${group.name} ${describeChangeGroup(group)}`)
    .toReversed();
}

test.each<[string, Change[][]]>([
  ['between two scans', [[{ kind: 'REBUILT' }, outdated], [copied]]],
  ['after a deletion', [[missing], [{ kind: 'REAPPEARED' }, { kind: 'REBUILT' }, outdated], [copied]]],
  [
    'under a new VMID',
    [[missing, { ...outdated, kind: 'ORPHANED' }], [successor, outdated], [successorCopied]],
  ],
  ['with the same generation', [[missing], [{ kind: 'REAPPEARED' }, outdated], [copied]]],
  ['before the deletion', [[successor], [successorCopied], [missing]]],
])('a rebuild %s is one line', (_name, occasions) => {
  expect(summarize(...occasions, [replaced])).toEqual(['web rebuilt, and copied to pve2']);
});

test.each<[string, Partial<RecentChange>]>([
  ['has another name', { name: 'db' }],
  ['is in another pool', { changed: { ...originalRow, pool: 'tenant' } }],
  ['is in another cluster', { clusterId: 'edge' }],
  ['comes much later', { at: '1970-02-01T00:00:00.000Z' }],
])('a new template is no rebuild if it %s', (_name, overrides) => {
  expect(summarize([missing], [{ ...successor, ...overrides }])).toHaveLength(2);
});

test('the expiry of a previous image is no event', () => {
  expect(summarize([{ ...replaced, step: { ...step, kind: 'REMOVE', removalCause: 'EXPIRED' } }])).toEqual(
    [],
  );
});

test('a template that comes and goes was not rebuilt', () => {
  expect(summarize([{ kind: 'DISCOVERED' }], [missing])).toEqual([
    'web is new on pve1',
    'web deleted from pve1',
  ]);
});

test('an edit names only the replicas that have followed', () => {
  const edited: Change = { ...replica, kind: 'OUTDATED', detail: 'memory' };
  const behind: Change = {
    ...edited,
    vmid: 902,
    node: 'pve3',
    changed: { ...replicaRow, integrity: 'OUTDATED' },
  };
  expect(summarize([behind])).toEqual(['web edited']);
  expect(summarize([edited, behind])).toEqual(['web edited, and updated on pve2']);
  expect(summarize([{ ...edited, changed: null }], [copied, replaced])).toEqual([
    'web edited, and copied to pve2',
  ]);
});

test('class bases are not copies of the original', () => {
  const base: Change = {
    ...copied,
    step: { ...step, kind: 'CLASS_BASE' },
    changed: { ...replicaRow, role: 'CLASS_BASE' },
  };
  expect(summarize([{ kind: 'REBUILT' }], [base], [{ ...base, vmid: 902, node: 'pve1' }])).toEqual([
    'web rebuilt',
    'web used for a class on pve1, pve2',
  ]);
});

test('a lost replica is told under its original, unless another replica has taken its VMID', () => {
  const lost = { ...replica, ...missing };
  expect(summarize([lost], [copied])).toEqual(['web lost its replica on pve2, and was copied to pve2']);
  expect(summarize([{ ...lost, name: 'other', vmid: 901 }], [copied])).toEqual([
    'other deleted from pve2',
    'web copied to pve2',
  ]);
});

test('a replica is not lost if a scan misses it during its removal', () => {
  const lost = { ...outdated, ...missing };
  const removed: Change = { ...replaced, step: { ...step, kind: 'REMOVE', removalCause: 'REQUESTED' } };
  expect(summarize([lost], [removed])).toEqual(['copy removed from pve2']);
  const [earlierLoss] = summarize([lost], [{ ...copied, vmid: 900 }], [removed]);
  expect(earlierLoss).toBe('web lost its replica on pve2, and was copied to pve2');
});

test('a removal is listed unless the replica was replaced', () => {
  const removed: Change = { ...replaced, step: { ...step, kind: 'REMOVE', removalCause: 'REQUESTED' } };
  expect(summarize([removed], [{ ...removed, vmid: 902, node: 'pve3' }])).toEqual([
    'copy removed from pve2, pve3',
  ]);
});

test('a replica that a scan discovered during its run is listed only as a copy', () => {
  expect(summarize([{ ...replica, kind: 'DISCOVERED', vmid: 901 }], [copied])).toEqual([
    'web copied to pve2',
  ]);
});

test('a copy in a later run does not make the earlier copies look new', () => {
  const toNewNode = { ...copied, vmid: 903, node: 'pve6', runId: 2 };
  expect(
    summarize([{ kind: 'DISCOVERED' }], [copied], [{ ...copied, vmid: 902, node: 'pve3' }], [toNewNode]),
  ).toEqual(['web is new on pve1, and was copied to pve2, pve3', 'web copied to pve6']);
});

test('more than three nodes are counted', () => {
  const copies = [2, 3, 4, 5].map((index) => ({ ...copied, vmid: 900 + index, node: `pve${index}` }));
  expect(summarize(copies)).toEqual(['web copied to 4 nodes']);
});

test('a recovery after a deletion is not a rebuild', () => {
  const recovered: Change = { kind: 'RECOVERED', step: { ...step, kind: 'RECOVER', sourceVmid: 900 } };
  expect(summarize([missing], [recovered], [copied])).toEqual([
    'web deleted from pve1',
    'web recovered, and copied to pve2',
  ]);
});
