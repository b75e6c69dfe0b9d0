import { expect, test } from 'vitest';
import {
  computePlacement,
  type PlacementRecords,
  type PlacementNode,
} from '../../../src/features/replication/placement-status.ts';

const online: PlacementNode = { name: 'b', state: 'ONLINE', lastErrorCode: null, lastErrorMessage: null };
const offline: PlacementNode = { ...online, state: 'OFFLINE' };
const unknown: PlacementNode = { ...online, state: 'UNKNOWN' };
const lost: PlacementNode = { ...unknown, lastErrorCode: 'NODE_OFFLINE', lastErrorMessage: 'off' };
const blind: PlacementNode = {
  ...online,
  lastErrorCode: 'NO_GUESTS_VISIBLE',
  lastErrorMessage: 'no privileges',
};

const original = { id: 1, vmid: 111, state: 'PRESENT', integrity: 'VERIFIED', isReplica: false } as const;
const replica = { id: 2, vmid: 201, state: 'PRESENT', integrity: 'VERIFIED', isReplica: true } as const;
const outdated = { ...replica, state: 'OUTDATED' } as const;

const cloning = { id: 7, phase: 'CLONING', vmid: 300, errorCode: null, errorMessage: null } as const;
const planned = { ...cloning, phase: 'PLANNED', vmid: null } as const;
const again = { ...planned, errorCode: 'STORAGE_LOCK_TIMEOUT', errorMessage: 'locked' } as const;
const failed = { ...planned, phase: 'FAILED', errorCode: 'STORAGE_FULL', errorMessage: 'full' } as const;
const cancelled = { ...planned, phase: 'CANCELLED' } as const;

const excluded = { status: 'EXCLUDED', reasonCode: 'EXCLUDED_NODE', reason: 'excluded' } as const;
const onDemand = { status: 'EXCLUDED', reasonCode: 'ON_DEMAND', reason: 'on demand' } as const;
const shared = { status: 'SHARED', reasonCode: 'SHARED_STORAGE', reason: 'shared' } as const;
const noSpace = { status: 'BLOCKED', reasonCode: 'NO_SPACE', reason: 'no space' } as const;
const rejected = { status: 'FAILED', reasonCode: 'PREVIOUSLY_REJECTED', reason: 'refused' } as const;
const retained = { status: 'OUTDATED', reasonCode: 'OUTDATED_KEPT', reason: 'kept' } as const;

/** Status, VMID, step ID and reason code. */
type Expected = [string, number | null, number | null, string | null];

test.each<[string, PlacementNode, Partial<PlacementRecords>, Expected]>([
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
    { guest: replica, decision: noSpace },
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
    { guest: { ...replica, integrity: 'DRIFTED' } },
    ['OUTDATED', 201, null, null],
  ],
  ['an outdated replica', online, { guest: outdated }, ['OUTDATED', 201, null, null]],
  [
    'an outdated replica that the policy retains',
    online,
    { guest: outdated, decision: retained },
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
    'a running step on a node that an earlier plan excluded',
    online,
    { step: cloning, decision: excluded },
    ['IN_PROGRESS', 300, 7, null],
  ],
  ['a queued step', online, { step: planned }, ['WAITING', null, 7, null]],
  [
    'a step that is waiting for a retry',
    online,
    { step: again },
    ['WAITING', null, 7, 'STORAGE_LOCK_TIMEOUT'],
  ],

  ['an excluded node', online, { decision: excluded }, ['EXCLUDED', null, null, 'EXCLUDED_NODE']],
  [
    'an excluded node with a failed step',
    online,
    { decision: excluded, step: failed },
    ['EXCLUDED', null, null, 'EXCLUDED_NODE'],
  ],
  [
    'an excluded node that is offline',
    offline,
    { decision: excluded },
    ['EXCLUDED', null, null, 'EXCLUDED_NODE'],
  ],
  [
    'an on-demand replica that was not requested',
    online,
    { decision: onDemand },
    ['EXCLUDED', null, null, 'ON_DEMAND'],
  ],
  [
    'an on-demand replica whose copy failed',
    online,
    { decision: onDemand, step: failed },
    ['FAILED', null, 7, 'STORAGE_FULL'],
  ],
  ['a template on shared storage', online, { decision: shared }, ['SHARED', null, null, 'SHARED_STORAGE']],

  ['an offline node', offline, {}, ['BLOCKED', null, null, 'NODE_OFFLINE']],
  [
    'an offline node without free space',
    offline,
    { decision: noSpace },
    ['BLOCKED', null, null, 'NODE_OFFLINE'],
  ],
  ['an offline node with a failed step', offline, { step: failed }, ['BLOCKED', null, 7, 'NODE_OFFLINE']],
  ['a node without free space', online, { decision: noSpace }, ['BLOCKED', null, null, 'NO_SPACE']],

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
    { decision: rejected },
    ['FAILED', null, null, 'PREVIOUSLY_REJECTED'],
  ],
  [
    'a previously rejected copy with a cancelled step',
    online,
    { decision: rejected, step: cancelled },
    ['FAILED', null, null, 'PREVIOUSLY_REJECTED'],
  ],

  ['a node in an unknown state', unknown, {}, ['UNKNOWN', null, null, 'NODE_UNKNOWN']],
  [
    'an excluded node in an unknown state',
    unknown,
    { decision: excluded },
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
  ['a cancelled step', online, { step: cancelled }, ['MISSING', null, null, null]],
  [
    'a retained outdated replica that was since deleted',
    online,
    { decision: retained },
    ['MISSING', null, null, null],
  ],
])('the placement status and reason code are correct for %s', (_name, node, records, expected) => {
  const source = { isRevoked: false, isOffered: true, isShared: false };
  const placed = computePlacement(node, { source, guest: null, step: null, decision: null, ...records });
  expect([placed.status, placed.vmid, placed.stepId, placed.reasonCode]).toEqual(expected);
  expect(placed.original).toBe(records.guest === original);
  expect(placed.templateId).toBe(records.guest?.id ?? null);
});
