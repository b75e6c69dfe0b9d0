import { expect, test } from 'vitest';
import {
  computeNames,
  isAliasName,
  listLostNames,
  toProxmoxName,
  type NamedGuest,
} from '../../../src/features/placements/names.ts';

const replica: Omit<NamedGuest, 'vmid'> = {
  kind: 'QEMU',
  pool: null,
  name: 'v1',
  assignedName: null,
  node: 'pve1',
  isReplica: true,
  state: 'PRESENT',
  integrity: 'VERIFIED',
  versionId: null,
  onSharedStorage: false,
  creator: 'hub',
  isRevoked: false,
  aliases: [],
  isRecorded: true,
};
const holder = { assignedName: 'os' };
const next = { name: 'v2', aliases: ['os'] };
const outdated = { state: 'OUTDATED' } as const;
const orphan = { state: 'ORPHANED' } as const;
const bearer = { policyName: 'v1' };
const carrier = { ...outdated, versionId: 1 };
const linkCopy = { ...carrier, ...holder, isReplica: false, aliases: ['os'] };
const unrecorded = { ...holder, isRecorded: false };

test.each<[string, Partial<NamedGuest>[], string[], boolean?]>([
  ['a changed pattern renames', [{ policyName: 'v1-copy' }], ['v1-copy']],
  [
    'a legacy replica keeps its name',
    [
      { creator: 'legacy', policyName: 'x' },
      { creator: 'legacy', ...outdated },
    ],
    ['v1', 'v1'],
  ],
  ["a user's original is never renamed", [{ creator: 'other', ...next, isRevoked: true }], ['v2']],
  [
    'an adopted holder keeps its alias',
    [
      { creator: 'other', ...holder },
      { ...next, node: 'pve2' },
    ],
    ['os', 'os'],
  ],
  [
    'unless it is revoked',
    [
      { creator: 'other', ...holder, isRevoked: true },
      { ...next, node: 'pve2' },
    ],
    ['v1', 'os'],
  ],
  ['an alias may contain the node', [{ aliases: ['os-<node>'] }], ['os-pve1']],
  [
    'each node has one holder',
    [next, { ...next, isReplica: false }, { ...next, node: 'pve2' }],
    ['v2', 'os', 'os'],
  ],
  ['the new holder comes first', [holder, next], ['os', 'os']],
  ['the old holder follows', [holder, { ...next, ...holder }], ['v1', 'os'], true],
  [
    "a user's template of that name is no successor",
    [holder, { creator: 'other', name: 'os' }, { ...next, node: 'pve2' }],
    ['os', 'os', 'os'],
  ],
  ['a revoked holder does not wait', [{ ...holder, isRevoked: true }, next], ['revoked-100-v1', 'os'], true],
  ['a modified copy does not wait', [{ ...next, integrity: 'MODIFIED' }], ['modified-100-v2'], true],
  ['a copy with outdated settings is withdrawn', [{ integrity: 'OUTDATED' }], ['outdated-100-v1']],
  ['unless its update is on its way', [{ integrity: 'OUTDATED', isUpdating: true }], ['v1']],
  [
    'which does not save a revoked one',
    [{ integrity: 'OUTDATED', isUpdating: true, isRevoked: true }],
    ['revoked-100-v1'],
  ],
  ['an orphan takes its name back', [{ state: 'ORPHANED', assignedName: 'outdated-100-v1' }], ['v1']],
  [
    'unless a replica on its node has that name',
    [{ state: 'ORPHANED', assignedName: 'outdated-100-v1' }, { state: 'ORPHANED' }],
    ['outdated-100-v1', 'v1'],
  ],
  ['an orphan yields a name that a current replica has', [orphan, bearer], ['outdated-100-v1', 'v1'], true],
  ['but not to another orphan', [orphan, orphan], ['v1', 'v1']],
  ['or to a replica on another node', [orphan, { ...bearer, node: 'pve2' }], ['v1', 'v1']],
  ['or to a replica in another pool', [orphan, { ...bearer, pool: 'tenant' }], ['v1', 'v1']],
  ['or to a container', [orphan, { ...bearer, kind: 'LXC' }], ['v1', 'v1']],
  ['or to a damaged replica', [orphan, { ...bearer, integrity: 'DISK_MISSING' }], ['v1', 'damaged-101-v1']],
  ['or to a replica that gives the name up', [orphan, { policyName: 'v2' }], ['v1', 'v2']],
  ['an outdated copy waits for the run', [outdated], ['v1'], true],
  ['an outdated copy is withdrawn after the run', [outdated], ['outdated-100-v1']],
  ['an outdated copy is withdrawn once it is replaced', [outdated, {}], ['outdated-100-v1', 'v1'], true],
  ['an outdated link copy is served until it is replaced', [{ ...outdated, isReplica: false }], ['v1']],
  ['it keeps its alias next to a build outside its version', [linkCopy, { isReplica: false }], ['os', 'v1']],
  ['it keeps its alias next to another version', [linkCopy, { aliases: ['new'] }], ['os', 'new']],
  [
    'it leaves its alias to a build of its version',
    [linkCopy, { ...holder, aliases: ['os'] }],
    ['outdated-100-v1', 'os'],
  ],
  [
    'a repaired copy gets its name back',
    [{ assignedName: 'modified-100-v1', isRecorded: false }],
    ['v1'],
    true,
  ],
  [
    'a second alias goes to another replica',
    [{ ...holder, aliases: ['new', 'os'] }, { aliases: ['new', 'os'] }],
    ['os', 'new'],
  ],
  [
    'the old holder waits for that replica',
    [holder, { assignedName: 'new', aliases: ['os', 'new'] }],
    ['os', 'new'],
  ],
  [
    'a replica that carries a version keeps its alias',
    [{ ...carrier, ...holder, aliases: ['os'] }, {}],
    ['os', 'v1'],
  ],
  ['it takes the alias back', [{ ...carrier, assignedName: 'outdated-100-v1', aliases: ['os'] }], ['os']],
  ['without an alias, it keeps its name', [carrier], ['v1']],
  ['it leaves that name to a replacement', [carrier, {}], ['outdated-100-v1', 'v1']],
  [
    'the suffix of 0.7.0 becomes a prefix at once',
    [{ ...outdated, assignedName: 'v1-outdated-100' }],
    ['outdated-100-v1'],
    true,
  ],
  [
    'a withdrawn name gets no second prefix',
    [{ ...outdated, assignedName: 'outdated-100-v1' }],
    ['outdated-100-v1'],
  ],
  [
    'a withdrawn name is cut to 63 characters',
    [{ ...outdated, name: 'a'.repeat(63) }],
    [`outdated-100-${'a'.repeat(50)}`],
  ],
  [
    'a cut name does not end with a dot',
    [{ ...outdated, name: `${'a'.repeat(49)}.1` }],
    [`outdated-100-${'a'.repeat(49)}`],
  ],
  ['a removed alias is withdrawn', [holder], ['v1']],
  ['every holder remains after a lost database', [unrecorded, unrecorded], ['os', 'os']],
  [
    'it stays while a restored channel has no replica',
    [unrecorded, { ...next, creator: 'other' }],
    ['os', 'v2'],
  ],
  ['it stays while the successor is on another node', [unrecorded, { ...next, node: 'pve2' }], ['os', 'os']],
  ['it yields to a restored channel on its node', [unrecorded, { ...next, ...holder }], ['v1', 'os']],
  ['it takes the new alias of its confirmed channel', [{ ...unrecorded, aliases: ['new'] }], ['new']],
  ['it stays while only another channel is known', [unrecorded, { aliases: ['new'] }], ['os', 'new']],
])('%s', (_title, changes, expected, isReplicating = false) => {
  const guests = changes.map((change, index) => ({ ...replica, vmid: 100 + index, ...change }));
  const aliases = new Set(guests.flatMap((guest) => guest.aliases));
  const context = { reserved: aliases, activeAliases: aliases, isShared: () => false, isReplicating };
  const names = computeNames(guests, context);
  expect(guests.map(({ vmid }) => names.get(vmid)).map((name) => name && toProxmoxName(name))).toEqual(
    expected,
  );
});

test.each<[Partial<NamedGuest>, boolean]>([
  [outdated, false],
  [{ mustYield: true }, false],
  [{ state: 'PREVIOUS' }, false],
  [{ state: 'PREVIOUS', isRevoked: true }, true],
  [{ integrity: 'MODIFIED' }, true],
  [{ integrity: 'DISK_MISSING' }, true],
])('whether the withdrawal of %j is urgent', (change, isUrgent) => {
  const none = new Set<string>();
  const context = { reserved: none, activeAliases: none, isShared: () => false, isReplicating: false };
  const names = computeNames([{ ...replica, vmid: 100, ...change }], context);
  expect(names.get(100)).toMatchObject({ role: 'withdrawn', isUrgent });
});

test.each([
  ['an alias', [{ assignedName: 'os' }], ['os']],
  ["its original's name", [{ name: 'v1' }], ['v1']],
  ['a name of its own', [{}], []],
  ['a withdrawn name', [{ name: 'v1', assignedName: 'revoked-101-v1' }], []],
  ['an alias that another template on its node has', [{ assignedName: 'os' }, { assignedName: 'os' }], []],
])('the names that are lost with a replica that has %s', (_title, replicas, expected) => {
  const original = { vmid: 100, node: 'pve1', name: 'v1', assignedName: null, sourceVmid: null };
  const copy = { node: 'pve2', name: 'v1-replica', assignedName: null, sourceVmid: 100 };
  const copies = replicas.map((changes, index) => ({ ...copy, vmid: 101 + index, ...changes }));
  expect(listLostNames([original, ...copies], new Set([101]))).toEqual(
    expected.map((name) => ({ name, nodes: ['pve2'] })),
  );
});

test.each([
  ['revoked-2404-ubuntu', false],
  ['ubuntu-revoked-2404', false],
  ['ubuntu-copy-2404', false],
  ['ubuntu-2404-lts', true],
])('whether %s is an alias of template 2404', (name, expected) => {
  expect(isAliasName(name, 2404)).toBe(expected);
});
