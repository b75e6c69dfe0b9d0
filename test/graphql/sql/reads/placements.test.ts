import { expect, test } from 'vitest';
import {
  computePlacement,
  type PlacementRecords,
  type PlacementNode,
} from '../../../../src/graphql/sql/reads/placements.ts';

const online: PlacementNode = { name: 'b', state: 'ONLINE', lastErrorCode: null, lastErrorMessage: null };
const offline: PlacementNode = { ...online, state: 'OFFLINE' };
const unknown: PlacementNode = { ...online, state: 'UNKNOWN' };
const lost: PlacementNode = { ...unknown, lastErrorCode: 'NODE_OFFLINE', lastErrorMessage: 'off' };
const blind: PlacementNode = { ...online, lastErrorCode: 'NO_GUESTS_VISIBLE', lastErrorMessage: 'no rights' };
const former: PlacementNode = { ...unknown, lastErrorCode: 'NODE_NOT_A_MEMBER', lastErrorMessage: 'left' };

const original = { id: 1, vmid: 111, state: 'PRESENT', isReplica: false } as const;
const replica = { id: 2, vmid: 201, state: 'PRESENT', isReplica: true } as const;
const outdated = { ...replica, state: 'OUTDATED' } as const;

const cloning = { id: 7, phase: 'CLONING', vmid: 300, errorCode: null, errorMessage: null } as const;
const planned = { ...cloning, phase: 'PLANNED', vmid: null } as const;
const again = { ...planned, errorCode: 'STORAGE_LOCK_TIMEOUT', errorMessage: 'locked' } as const;
const failed = { ...planned, phase: 'FAILED', errorCode: 'STORAGE_FULL', errorMessage: 'full' } as const;
const cancelled = { ...planned, phase: 'CANCELLED' } as const;

const unwanted = { status: 'NOT_WANTED', reasonCode: 'EXCLUDED_NODE', reason: 'excluded' } as const;
const onDemand = { status: 'NOT_WANTED', reasonCode: 'ON_DEMAND', reason: 'on demand' } as const;
const shared = { status: 'SHARED', reasonCode: 'SHARED_STORAGE', reason: 'shared' } as const;
const noRoom = { status: 'NOT_POSSIBLE', reasonCode: 'NO_SPACE', reason: 'no room' } as const;
const refused = { status: 'FAILED', reasonCode: 'REFUSED_BEFORE', reason: 'refused' } as const;
const kept = { status: 'OUTDATED', reasonCode: 'OUTDATED_KEPT', reason: 'kept' } as const;

/** Status, VMID, row of the step, and why. */
type Expected = [string, number | null, number | null, string | null];

test.each<[string, PlacementNode, Partial<PlacementRecords>, Expected]>([
  ['the original', online, { guest: original }, ['PRESENT', 111, null, null]],
  ['the original on a node that is off', offline, { guest: original }, ['PRESENT', 111, null, null]],
  ['a replica', online, { guest: replica }, ['PRESENT', 201, null, null]],
  ['… after a try that failed', online, { guest: replica, step: failed }, ['PRESENT', 201, null, null]],
  [
    '… which a plan had no room for',
    online,
    { guest: replica, verdict: noRoom },
    ['PRESENT', 201, null, null],
  ],
  ['… on a node nobody knows of', unknown, { guest: replica }, ['UNKNOWN', 201, null, 'NODE_UNKNOWN']],
  ['… that is not seen any more', blind, { guest: replica }, ['UNKNOWN', 201, null, 'NO_GUESTS_VISIBLE']],
  ['… on a node that left', former, { guest: replica }, ['UNKNOWN', 201, null, 'NODE_NOT_A_MEMBER']],

  ['an outdated replica', online, { guest: outdated }, ['OUTDATED', 201, null, null]],
  ['… that stays', online, { guest: outdated, verdict: kept }, ['OUTDATED', 201, null, 'OUTDATED_KEPT']],
  ['… that is replaced', online, { guest: outdated, step: cloning }, ['BEING_MADE', 201, 7, null]],
  ['… that is to be replaced', online, { guest: outdated, step: planned }, ['WAITING', 201, 7, null]],
  [
    '… whose successor failed',
    online,
    { guest: outdated, step: failed },
    ['OUTDATED', 201, 7, 'STORAGE_FULL'],
  ],
  ['… on a node nobody knows of', unknown, { guest: outdated }, ['UNKNOWN', 201, null, 'NODE_UNKNOWN']],

  ['a step under way', online, { step: cloning }, ['BEING_MADE', 300, 7, null]],
  ['… to a node that is off by now', offline, { step: cloning }, ['BEING_MADE', 300, 7, null]],
  [
    '… that an older plan did not want',
    online,
    { step: cloning, verdict: unwanted },
    ['BEING_MADE', 300, 7, null],
  ],
  ['a step that was not begun', online, { step: planned }, ['WAITING', null, 7, null]],
  ['… and is tried again', online, { step: again }, ['WAITING', null, 7, 'STORAGE_LOCK_TIMEOUT']],

  ['a policy that wants none', online, { verdict: unwanted }, ['NOT_WANTED', null, null, 'EXCLUDED_NODE']],
  ['… by now', online, { verdict: unwanted, step: failed }, ['NOT_WANTED', null, null, 'EXCLUDED_NODE']],
  ['… on a node that is off', offline, { verdict: unwanted }, ['NOT_WANTED', null, null, 'EXCLUDED_NODE']],
  ['… unless somebody asks', online, { verdict: onDemand }, ['NOT_WANTED', null, null, 'ON_DEMAND']],
  ['… and somebody did', online, { verdict: onDemand, step: failed }, ['FAILED', null, 7, 'STORAGE_FULL']],
  ['shared storage', online, { verdict: shared }, ['SHARED', null, null, 'SHARED_STORAGE']],

  ['a node that is off', offline, {}, ['NOT_POSSIBLE', null, null, 'NODE_OFFLINE']],
  [
    '… since a plan found no room',
    offline,
    { verdict: noRoom },
    ['NOT_POSSIBLE', null, null, 'NODE_OFFLINE'],
  ],
  ['… since a copy failed', offline, { step: failed }, ['NOT_POSSIBLE', null, 7, 'NODE_OFFLINE']],
  ['no room', online, { verdict: noRoom }, ['NOT_POSSIBLE', null, null, 'NO_SPACE']],
  ['a node that left', former, { verdict: noRoom }, ['NOT_POSSIBLE', null, null, 'NODE_NOT_A_MEMBER']],

  ['a step that failed', online, { step: failed }, ['FAILED', null, 7, 'STORAGE_FULL']],
  [
    '… for no known reason',
    online,
    { step: { ...failed, errorCode: null } },
    ['FAILED', null, 7, 'STEP_FAILED'],
  ],
  ['a copy that was refused', online, { verdict: refused }, ['FAILED', null, null, 'REFUSED_BEFORE']],
  [
    '… and taken back',
    online,
    { verdict: refused, step: cancelled },
    ['FAILED', null, null, 'REFUSED_BEFORE'],
  ],

  ['a node nobody knows of', unknown, {}, ['UNKNOWN', null, null, 'NODE_UNKNOWN']],
  ['… whatever a plan said', unknown, { verdict: unwanted }, ['UNKNOWN', null, null, 'NODE_UNKNOWN']],
  ['a node that was off when its cluster last answered', lost, {}, ['UNKNOWN', null, null, 'NODE_UNKNOWN']],
  ['a node of which nothing is seen', blind, {}, ['UNKNOWN', null, null, 'NO_GUESTS_VISIBLE']],

  ['nothing', online, {}, ['MISSING', null, null, null]],
  ['… since a step was cancelled', online, { step: cancelled }, ['MISSING', null, null, null]],
  ['… since an outdated one went that was to stay', online, { verdict: kept }, ['MISSING', null, null, null]],
])('%s', (_name, node, known, wanted) => {
  const placed = computePlacement(node, { guest: null, step: null, verdict: null, ...known });
  expect([placed.status, placed.vmid, placed.stepId, placed.reasonCode]).toEqual(wanted);
  expect(placed.original).toBe(known.guest === original);
  expect(placed.templateId).toBe(known.guest?.id ?? null);
});
