import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replicationPolicySchema } from '../../src/features/placements/policy/policy.ts';
import {
  findQuietEnd,
  findQuietStart,
  inQuietHours,
  toPausePolicy,
} from '../../src/features/placements/policy/timing.ts';
import { findRunWait, type RunWaitFacts } from '../../src/jobs/run-waits.ts';
import { buildRun, buildStep } from '../features/replication/support/rows.ts';

/** A Friday, 20:26 UTC. */
const now = Date.UTC(2026, 10, 27, 20, 26);
const minute = 60_000;
const plain = toPausePolicy(replicationPolicySchema.parse({}));
const quiet = replicationPolicySchema.parse({
  quietHours: [{ from: '19:00', to: '06:00' }],
  timezone: 'Europe/Vienna',
});
const queued = buildRun({ id: 21, status: 'QUEUED', startedAt: null, createdAt: new Date(now - minute) });
const running = buildRun({ id: 21 });
const ours = { name: 'here', expiresAt: now + minute, own: true };
const theirs = { name: 'hub2 (process 7)', expiresAt: now + minute, own: false };

function findWait(facts: Partial<RunWaitFacts>) {
  return findRunWait({ now, run: queued, policy: plain, configured: true, steps: [], ...facts });
}

test('a run that is not waiting has no wait reason', () => {
  expect(findWait({})).toBeUndefined();
  expect(findWait({ run: buildRun({ status: 'FINISHED' }), pause: {} })).toBeUndefined();
  expect(
    findWait({ run: buildRun({ ...queued, cancelRequestedAt: new Date(now) }), pause: {} }),
  ).toBeUndefined();
  expect(findWait({ run: running, worker: ours, steps: [buildStep({ phase: 'CLONING' })] })).toBeUndefined();
  expect(findWait({ run: running, worker: theirs })).toBeUndefined();
});

test('a paused run reports when the pause began and how to resume replication', () => {
  const since = now - 90 * minute;
  expect(findWait({ pause: { since } })).toEqual({
    reason: 'PAUSED',
    since,
    message:
      'Replication of lab has been paused since 27 Nov 2026, 18:56 UTC. To resume it, run: template-hub replicate resume lab',
  });
  expect(findWait({ pause: {} })?.message).toBe(
    'Replication of lab has been paused. To resume it, run: template-hub replicate resume lab',
  );
  expect(findWait({ policy: { ...plain, paused: true } })).toMatchObject({ reason: 'PAUSED' });
});

test('a build run reports a pause and quiet hours', () => {
  const run = buildRun({ ...queued, kind: 'BUILD', family: 'debian' });
  expect(findWait({ run, pause: {} })).toMatchObject({ reason: 'PAUSED' });
  expect(findWait({ run, policy: toPausePolicy(quiet) })).toMatchObject({ reason: 'QUIET_HOURS' });
});

test('pausing replication does not delay steps that have already started', () => {
  const step = buildStep({ phase: 'MIGRATING' });
  expect(findWait({ run: running, worker: ours, pause: {}, steps: [step] })).toBeUndefined();
  const planned = buildStep({ phase: 'PLANNED' });
  expect(findWait({ run: running, worker: ours, pause: {}, steps: [planned] })).toMatchObject({
    reason: 'PAUSED',
  });
  expect(findWait({ run: buildRun({ ...queued, kind: 'CLASS_DEPLOY' }), pause: {} })).toBeUndefined();
});

test('a run that is delayed by quiet hours reports when they end', () => {
  expect(findWait({ policy: toPausePolicy(quiet) })).toEqual({
    reason: 'QUIET_HOURS',
    since: Date.UTC(2026, 10, 27, 18),
    until: Date.UTC(2026, 10, 28, 5),
    message:
      'Cluster lab is in quiet hours until 28 Nov 2026, 06:00 Europe/Vienna, so no new copies will start',
  });
  expect(findWait({ policy: toPausePolicy({ ...quiet, quietHours: [] }) })).toBeUndefined();
});

test('a queued run reports why it is waiting', () => {
  const before = buildRun({ id: 20, startedAt: new Date(now - 5 * minute) });
  expect(findWait({ before })).toEqual({
    reason: 'OTHER_RUN',
    since: now - 5 * minute,
    message:
      'Run 20 is in progress, and cluster lab executes one run at a time; see: template-hub replicate status 20',
  });
  expect(findWait({ worker: theirs })).toEqual({
    reason: 'OTHER_SERVER',
    until: now + minute,
    message:
      'Server hub2 (process 7) is processing runs for lab. If that server has stopped, this server will take over at 27 Nov 2026, 20:27 UTC',
  });
  expect(findWait({ worker: { ...theirs, expiresAt: now } })).toBeUndefined();
  expect(findWait({ worker: ours })).toBeUndefined();
  expect(findWait({ configured: false, policy: undefined })).toMatchObject({ reason: 'NOT_CONFIGURED' });
  expect(findWait({ configured: undefined, policy: undefined })).toBeUndefined();
});

test('a run reports the wait reason NO_SERVER if the cluster lease is expired or missing', () => {
  const expiresAt = now - minute;
  expect(findWait({ run: running, worker: { ...theirs, expiresAt } })).toMatchObject({
    reason: 'NO_SERVER',
    since: expiresAt,
  });
  expect(findWait({ run: running })).toMatchObject({ reason: 'NO_SERVER', since: undefined });
});

test('a run that is waiting for a retry reports the next retry time and the last error', () => {
  const wait = { phase: 'PLANNED', errorMessage: 'VM is locked (backup)' } as const;
  const steps = [
    buildStep({ ...wait, notBefore: new Date(now + 3 * minute) }),
    buildStep({ ...wait, name: 'debian-replica', notBefore: new Date(now + minute) }),
  ];
  expect(findWait({ run: running, worker: ours, steps })).toEqual({
    reason: 'RETRY_BACKOFF',
    until: now + minute,
    message: 'debian-replica → pve2 will be retried at 27 Nov 2026, 20:27 UTC: VM is locked (backup)',
  });
  const unreached = buildRun({ ...running, errorMessage: 'No route to host' });
  expect(findWait({ run: unreached, worker: ours })).toMatchObject({
    reason: 'RETRY_BACKOFF',
    message: 'Planning will be retried: No route to host',
  });
});

test('the computed start and end of quiet hours match the configured window exactly', async () => {
  const time = fc
    .tuple(fc.nat(23), fc.nat(59))
    .map((parts) => parts.map((part) => String(part).padStart(2, '0')).join(':'));
  const hours = fc.record({ from: time, to: time }).filter(({ from, to }) => from !== to);
  const moment = fc.integer({ min: 0, max: 7 * 24 * 60 }).map((minutes) => now + minutes * minute);
  await fc.assert(
    fc.property(hours, moment, (span, at) => {
      const policy = replicationPolicySchema.parse({ quietHours: [span], timezone: 'Europe/Vienna' });
      const [start, end] = [findQuietStart(policy, at), findQuietEnd(policy, at)];
      if (!inQuietHours(policy, at)) {
        expect(start).toBeUndefined();
        return;
      }
      expect(start).toBeLessThanOrEqual(at);
      expect(end).toBeGreaterThan(at);
      expect(inQuietHours(policy, (start ?? 0) - minute)).toBe(false);
      expect(inQuietHours(policy, start ?? 0)).toBe(true);
      expect(inQuietHours(policy, end ?? 0)).toBe(false);
    }),
    { numRuns: 50 },
  );
});

test('a run waits for Proxmox if each active step waits for a lock or a silent task', () => {
  const started = Math.floor((now - 10 * minute) / 1000)
    .toString(16)
    .toUpperCase();
  const upid = `UPID:pve1:00000001:00000001:${started}:qmclone:9000:hub@pve:`;
  const silent = buildStep({ phase: 'CLONING', upid });
  const copying = buildStep({ phase: 'CLONING', upid, progressAt: new Date(now - minute) });
  const locked = buildStep({ phase: 'PREPARING', waitingFor: 'the backup of guest 100' });
  const find = (...steps: RunWaitFacts['steps']) => findWait({ run: running, worker: ours, steps });
  expect(find(silent)).toMatchObject({ reason: 'PROXMOX', since: now - 10 * minute });
  expect(find(locked, silent)).toMatchObject({ reason: 'PROXMOX' });
  expect(find(locked, copying)).toBeUndefined();
});
