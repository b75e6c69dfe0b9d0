import { expect, test } from 'vitest';
import { findStall, type StallFacts } from '../../../src/features/status/stalls.ts';

const now = Date.UTC(2026, 0, 5, 12);
const ago = (minutes: number) => new Date(now - minutes * 60_000);
const run = {
  id: 7,
  clusterId: 'lab',
  status: 'RUNNING',
  createdAt: ago(600),
  startedAt: ago(500),
  advancedAt: ago(60),
} as const;
const step = { name: 'web', targetNode: 'pve2', phase: 'CLONING', notBefore: null, errorCode: null } as const;
const stalled: StallFacts = { now, run, steps: [step], wait: undefined, occupiedAt: now, policy: undefined };
const queued = { run: { ...run, status: 'QUEUED' }, steps: [], occupiedAt: ago(60).getTime() } as const;
const deferred = (minutes: number) =>
  ({ ...step, phase: 'PLANNED', errorCode: 'QUIET_HOURS', notBefore: ago(minutes) }) as const;

test('the warning says what the run waits for, and how to cancel it', () => {
  expect(findStall({ ...stalled, wait: { reason: 'PROXMOX', message: 'A lock' } })).toMatchObject({
    code: 'RUN_STALLED',
    severity: 'WARNING',
    message: expect.stringContaining('A lock'),
    remedies: [{ steps: [{ mutation: 'cancelReplicationRun', input: { id: '7' } }] }],
  });
});

test.each<[string, Partial<StallFacts>]>([
  ['an unknown cause', {}],
  ['failing attempts', { wait: { reason: 'RETRY_BACKOFF', message: '' } }],
  ['a server that has stopped', { wait: { reason: 'NO_SERVER', message: '' } }],
  ['a queue that nobody executes', queued],
  ["an hour after a link's quiet hours", { steps: [deferred(60)] }],
  ['a hung step beside a deferred one', { steps: [step, deferred(-60)] }],
])('stalled: %s', (_name, facts) => {
  expect(findStall({ ...stalled, ...facts })).toBeDefined();
});

test.each<[string, Partial<StallFacts>]>([
  ['a long run that advances', { run: { ...run, advancedAt: ago(59) } }],
  ['a pause', { ...queued, wait: { reason: 'PAUSED', message: '' } }],
  ['quiet hours', { ...queued, wait: { reason: 'QUIET_HOURS', message: '' } }],
  ['behind another run', { ...queued, wait: { reason: 'OTHER_RUN', message: '' } }],
  ['soon after another run', { ...queued, occupiedAt: ago(59).getTime() }],
  ["soon after a link's quiet hours", { steps: [deferred(59)] }],
])('not stalled: %s', (_name, facts) => {
  expect(findStall({ ...stalled, ...facts })).toBeUndefined();
});
