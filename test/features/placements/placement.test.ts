import { expect, test } from 'vitest';
import {
  computePlacement,
  needsReplica,
  type PlacementFacts,
} from '../../../src/features/placements/placement.ts';
import type { SnapshotNode } from '../../../src/features/placements/snapshot.ts';

const online: SnapshotNode = { name: 'b', state: 'ONLINE', lastErrorCode: null, lastErrorMessage: null };
const offline: SnapshotNode = { ...online, state: 'OFFLINE' };
const unknown: SnapshotNode = { ...online, state: 'UNKNOWN' };
const lost: SnapshotNode = { ...unknown, lastErrorCode: 'NODE_OFFLINE', lastErrorMessage: 'off' };
const blind: SnapshotNode = {
  ...online,
  lastErrorCode: 'NO_GUESTS_VISIBLE',
  lastErrorMessage: 'no privileges',
};

const location = { node: 'b', storageNames: 'lvm', cloneStorageNames: 'lvm' };
const original = {
  ...location,
  id: 1,
  vmid: 111,
  state: 'PRESENT',
  integrity: 'VERIFIED',
  integrityDetail: null,
  isReplica: false,
} as const;
const replica = {
  ...location,
  id: 2,
  vmid: 201,
  state: 'PRESENT',
  integrity: 'VERIFIED',
  integrityDetail: null,
  isReplica: true,
} as const;
const outdated = { ...replica, state: 'OUTDATED' } as const;

const cloning = {
  id: 7,
  phase: 'CLONING',
  vmid: 300,
  errorCode: null,
  errorMessage: null,
  errorCause: null,
} as const;
const planned = { ...cloning, phase: 'PLANNED', vmid: null } as const;
const again = { ...planned, errorCode: 'STORAGE_LOCK_TIMEOUT', errorMessage: 'locked' } as const;
const failed = { ...planned, phase: 'FAILED', errorCode: 'STORAGE_FULL', errorMessage: 'full' } as const;

const excluded = { code: 'EXCLUDED_NODE', message: 'excluded' } as const;
const onDemand = { code: 'ON_DEMAND', message: 'on demand' } as const;
const shared = { code: 'SHARED_STORAGE', message: 'shared' } as const;
const noSpace = { kind: 'BLOCKED', code: 'NO_SPACE', message: 'no space' } as const;
const locked = { kind: 'BLOCKED', code: 'SOURCE_LOCKED', message: 'locked' } as const;
const lockedByTask = { ...locked, cause: { type: 'task' } } as const;
const rejected = { kind: 'FAILED', code: 'PREVIOUSLY_REJECTED', message: 'refused' } as const;

interface Records extends Partial<Pick<PlacementFacts, 'step' | 'blocker' | 'outdated' | 'findDue'>> {
  readonly guest?: PlacementFacts['replicas'][number];
  readonly exclusion?: PlacementFacts['requirement']['exclusion'];
}

/** Status, VMID, step ID and reason code. */
type Expected = [string, number | null, number | null, string | null];

test.each<[string, SnapshotNode, Records, Expected]>([
  ['the original', online, { guest: original }, ['PRESENT', 111, null, null]],
  ['the original on an offline node', offline, { guest: original }, ['PRESENT', 111, null, null]],
  ['a replica', online, { guest: replica }, ['PRESENT', 201, null, null]],
  [
    'a replica with an earlier failed step',
    online,
    { guest: replica, step: failed },
    ['PRESENT', 201, null, null],
  ],
  [
    'a replica that an earlier plan blocked',
    online,
    { guest: replica, blocker: noSpace },
    ['PRESENT', 201, null, null],
  ],
  [
    'a replica on a node in an unknown state',
    unknown,
    { guest: replica },
    ['UNKNOWN', 201, null, 'NODE_UNKNOWN'],
  ],
  [
    'a replica on a node with no visible guests',
    blind,
    { guest: replica },
    ['UNKNOWN', 201, null, 'NO_GUESTS_VISIBLE'],
  ],

  [
    'a replica that differs from its original',
    online,
    { guest: { ...replica, integrity: 'OUTDATED' } },
    ['OUTDATED', 201, null, null],
  ],
  ['an outdated replica', online, { guest: outdated }, ['OUTDATED', 201, null, null]],
  [
    'an outdated replica that the policy retains',
    online,
    { guest: outdated, outdated: 'keep' },
    ['OUTDATED', 201, null, 'OUTDATED_KEPT'],
  ],
  [
    'an outdated replica that is being replaced',
    online,
    { guest: outdated, step: cloning },
    ['IN_PROGRESS', 201, 7, null],
  ],
  [
    'an outdated replica with a queued replacement',
    online,
    { guest: outdated, step: planned },
    ['WAITING', 201, 7, null],
  ],
  [
    'an outdated replica whose replacement failed',
    online,
    { guest: outdated, step: failed },
    ['OUTDATED', 201, 7, 'STORAGE_FULL'],
  ],
  [
    'an outdated replica on a node in an unknown state',
    unknown,
    { guest: outdated },
    ['UNKNOWN', 201, null, 'NODE_UNKNOWN'],
  ],

  ['a running step', online, { step: cloning }, ['IN_PROGRESS', 300, 7, null]],
  [
    'a running step whose target node went offline',
    offline,
    { step: cloning },
    ['IN_PROGRESS', 300, 7, null],
  ],
  [
    'a running step on an excluded node',
    online,
    { step: cloning, exclusion: excluded },
    ['IN_PROGRESS', 300, 7, null],
  ],
  ['a queued step', online, { step: planned }, ['WAITING', null, 7, null]],
  [
    'a step that is waiting for a retry',
    online,
    { step: again },
    ['WAITING', null, 7, 'STORAGE_LOCK_TIMEOUT'],
  ],

  ['an excluded node', online, { exclusion: excluded }, ['EXCLUDED', null, null, 'EXCLUDED_NODE']],
  [
    'an excluded node with a failed step',
    online,
    { exclusion: excluded, step: failed },
    ['EXCLUDED', null, null, 'EXCLUDED_NODE'],
  ],
  [
    'an excluded node that is offline',
    offline,
    { exclusion: excluded },
    ['EXCLUDED', null, null, 'EXCLUDED_NODE'],
  ],
  [
    'an on-demand replica that was not requested',
    online,
    { exclusion: onDemand },
    ['EXCLUDED', null, null, 'ON_DEMAND'],
  ],
  [
    'an on-demand replica whose copy failed',
    online,
    { exclusion: onDemand, step: failed },
    ['FAILED', null, 7, 'STORAGE_FULL'],
  ],
  ['a template on shared storage', online, { exclusion: shared }, ['SHARED', null, null, 'SHARED_STORAGE']],

  ['an offline node', offline, {}, ['BLOCKED', null, null, 'NODE_OFFLINE']],
  [
    'an offline node without free space',
    offline,
    { blocker: noSpace },
    ['BLOCKED', null, null, 'NODE_OFFLINE'],
  ],
  ['an offline node with a failed step', offline, { step: failed }, ['BLOCKED', null, 7, 'NODE_OFFLINE']],
  ['a node without free space', online, { blocker: noSpace }, ['BLOCKED', null, null, 'NO_SPACE']],

  [
    'a blocked node with a guest that a failed step has left',
    online,
    { blocker: noSpace, step: { ...failed, vmid: 300 } },
    ['FAILED', 300, 7, 'STORAGE_FULL'],
  ],
  ['a failed step', online, { step: failed }, ['FAILED', null, 7, 'STORAGE_FULL']],
  [
    'a failed step without an error code',
    online,
    { step: { ...failed, errorCode: null } },
    ['FAILED', null, 7, 'STEP_FAILED'],
  ],
  [
    'a previously rejected copy',
    online,
    { blocker: rejected },
    ['FAILED', null, null, 'PREVIOUSLY_REJECTED'],
  ],

  ['a node in an unknown state', unknown, {}, ['UNKNOWN', null, null, 'NODE_UNKNOWN']],
  [
    'an excluded node in an unknown state',
    unknown,
    { exclusion: excluded },
    ['UNKNOWN', null, null, 'NODE_UNKNOWN'],
  ],
  [
    'a node that was offline before its cluster became unreachable',
    lost,
    {},
    ['UNKNOWN', null, null, 'NODE_UNKNOWN'],
  ],
  ['a node with no visible guests', blind, {}, ['UNKNOWN', null, null, 'NO_GUESTS_VISIBLE']],

  ['an empty node', online, {}, ['MISSING', null, null, null]],
  [
    'a retained outdated replica that was since deleted',
    online,
    { outdated: 'keep' },
    ['MISSING', null, null, null],
  ],
])('the placement status and reason code are correct for %s', (_name, node, records, expected) => {
  const placed = place(node, records);
  expect([placed.status, placed.vmid, placed.stepId, placed.reasonCode]).toEqual(expected);
  expect(placed.original).toBe(records.guest === original);
  expect(placed.templateId).toBe(records.guest?.id ?? null);
});

test.each<[string, Records, boolean]>([
  ['an empty node', {}, true],
  ['a replica', { guest: replica }, false],
  ['an outdated replica on an excluded node', { guest: outdated, exclusion: excluded }, false],
  ['shared storage', { exclusion: shared }, false],
  ['a copy on demand that nobody has requested', { exclusion: onDemand }, false],
  ['a running copy on demand', { exclusion: onDemand, step: cloning }, true],
  ['a blocked copy on demand', { exclusion: onDemand, blocker: noSpace }, true],
  ['a failed copy on demand', { exclusion: onDemand, step: failed }, true],
])('whether a replica is needed is correct for %s', (_name, records, expected) => {
  expect(needsReplica(place(online, records))).toBe(expected);
});

const findDue = () => ({ vmid: 111 });

test.each<[string, Records, string, boolean]>([
  ['a task', { blocker: lockedByTask, findDue }, 'WAITING', true],
  ['a task, for an outdated replica', { blocker: lockedByTask, guest: outdated, findDue }, 'WAITING', true],
  ['a task, without automatic runs', { blocker: lockedByTask }, 'MISSING', false],
  ['a task, after a failure', { blocker: lockedByTask, step: failed, findDue }, 'FAILED', false],
  ['a task, on demand', { blocker: lockedByTask, exclusion: onDemand, findDue }, 'BLOCKED', false],
  ['no task', { blocker: locked, findDue }, 'BLOCKED', false],
])('a copy whose original is locked by %s', (_name, records, status, isImminent) => {
  expect(place(online, records)).toMatchObject({ status, isImminent });
});

const drifted = { ...replica, integrity: 'OUTDATED' } as const;
const withOldFirewall = { ...drifted, integrityCode: 'NEEDS_NEW_COPY' } as const;
const damaged = { ...outdated, integrity: 'DISK_MISSING' } as const;

test.each<[string, Records, string]>([
  ['an update, although outdated replicas are kept', { guest: drifted, outdated: 'keep' }, 'PLANNED'],
  ['an update on shared storage', { guest: drifted, exclusion: shared }, 'PLANNED'],
  ['a new copy', { guest: withOldFirewall }, 'PLANNED'],
  [
    'a new copy, if outdated replicas are kept',
    { guest: withOldFirewall, outdated: 'keep' },
    'OUTDATED_KEPT',
  ],
  ['a new copy on shared storage', { guest: withOldFirewall, exclusion: shared }, 'SHARED_STORAGE'],
  ['a new copy on demand', { guest: withOldFirewall, exclusion: onDemand }, 'ON_DEMAND'],
  ['a disk, although outdated replicas are kept', { guest: damaged, outdated: 'keep' }, 'PLANNED'],
])('work is promised only if a plan would do it, for a replica that needs %s', (_name, records, code) => {
  expect(place(online, { ...records, findDue }).reasonCode).toBe(code);
});

function place(node: SnapshotNode, { guest, exclusion, ...others }: Records) {
  const isOwn = guest === original;
  return computePlacement({
    node,
    original: { ...original, node: isOwn ? node.name : 'a', isRevoked: false },
    isShared: false,
    availability: { quorate: true, nodes: [node], storages: [] },
    requirement: { replicas: isOwn ? 0 : 1, exclusion },
    outdated: 'replace',
    replicas: guest && !isOwn ? [guest] : [],
    ...others,
  });
}
