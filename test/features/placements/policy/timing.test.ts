import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  replicationPolicySchema,
  type ReplicationPolicyInput,
} from '../../../../src/features/placements/policy/policy.ts';
import {
  findNextCronTime,
  findNextRunTime,
  findQuietEnd,
  findQuietStart,
  inQuietHours,
} from '../../../../src/features/placements/policy/timing.ts';

const policy = (raw: ReplicationPolicyInput) => replicationPolicySchema.parse(raw);
const at = (text: string) => Date.parse(text);
const hour = 3_600_000;

describe('findNextRunTime', () => {
  const isDue = (...[timed, input]: Parameters<typeof findNextRunTime>) =>
    (findNextRunTime(timed, input) ?? Infinity) <= input.now;

  const nightly = policy({ schedule: '0 2 * * *', timezone: 'Europe/Vienna' });

  it('schedules the first run immediately', () => {
    expect(isDue(nightly, { lastStartedAt: undefined, now: 0, intervalMs: hour })).toBe(true);
  });

  it('evaluates the schedule in the configured time zone', () => {
    const lastStartedAt = at('2026-01-10T12:00:00Z');
    expect(findNextCronTime(nightly, lastStartedAt)).toBe(at('2026-01-11T01:00:00Z'));
    expect(isDue(nightly, { lastStartedAt, now: at('2026-01-11T00:59:59Z'), intervalMs: hour })).toBe(false);
    expect(isDue(nightly, { lastStartedAt, now: at('2026-01-11T01:00:00Z'), intervalMs: hour })).toBe(true);
  });

  it('schedules a single catch-up run after several missed runs', () => {
    const now = at('2026-01-20T12:00:00Z');
    expect(isDue(nightly, { lastStartedAt: at('2026-01-10T12:00:00Z'), now, intervalMs: hour })).toBe(true);
    expect(isDue(nightly, { lastStartedAt: now, now, intervalMs: hour })).toBe(false);
  });

  it('uses the interval if there is no schedule', () => {
    const plain = policy({});
    expect(findNextCronTime(plain, 0)).toBeUndefined();
    expect(isDue(plain, { lastStartedAt: 0, now: hour - 1, intervalMs: hour })).toBe(false);
    expect(isDue(plain, { lastStartedAt: 0, now: hour, intervalMs: hour })).toBe(true);
  });
});

describe('the quiet hours calculation', () => {
  const office = policy({
    quietHours: [{ from: '08:00', to: '18:00', days: [1, 2, 3, 4, 5] }],
    timezone: 'Europe/Vienna',
  });
  const night = policy({ quietHours: [{ from: '22:00', to: '06:00', days: [5] }] });
  const both = policy({ quietHours: [...night.quietHours, { from: '12:00', to: '13:00', days: [1] }] });

  it.each<[string, typeof office, string, boolean]>([
    [
      'treats Monday 08:00 as inside a weekday window of 08:00 to 18:00',
      office,
      '2026-01-12T07:00:00Z',
      true,
    ],
    [
      'treats Monday 07:59 as outside a weekday window of 08:00 to 18:00',
      office,
      '2026-01-12T06:59:59Z',
      false,
    ],
    [
      'treats Monday 18:00 as outside a weekday window of 08:00 to 18:00',
      office,
      '2026-01-12T17:00:00Z',
      false,
    ],
    ['treats Saturday as outside a weekday window', office, '2026-01-17T10:00:00Z', false],
    ['follows daylight saving time', office, '2026-07-13T06:00:00Z', true],
    ['treats Friday 23:00 as inside a Friday night window', night, '2026-01-16T23:00:00Z', true],
    ['includes the first minute of an overnight window', night, '2026-01-16T22:00:00Z', true],
    ['includes the last minute of an overnight window', night, '2026-01-17T05:59:00Z', true],
    ['excludes the end of an overnight window', night, '2026-01-17T06:00:00Z', false],
    ['excludes the morning before an overnight window', night, '2026-01-16T05:00:00Z', false],
    [
      'applies an overnight window if the policy also has a daytime window',
      both,
      '2026-01-16T23:00:00Z',
      true,
    ],
    [
      'applies a daytime window if the policy also has an overnight window',
      both,
      '2026-01-12T12:30:00Z',
      true,
    ],
    ['treats Saturday 23:00 as outside a Friday night window', night, '2026-01-17T23:00:00Z', false],
  ])('%s', (_, hours, time, quiet) => {
    expect(inQuietHours(hours, at(time))).toBe(quiet);
  });

  it('returns the exact time at which the current quiet hours end', async () => {
    const moment = fc.integer({ min: at('2026-01-01T00:00:00Z'), max: at('2026-12-31T00:00:00Z') });
    await fc.assert(
      fc.property(moment, fc.constantFrom(office, night), (now, hours) => {
        const end = findQuietEnd(hours, now);
        expect(end === undefined ? true : inQuietHours(hours, end)).toBe(false);
        if (end !== now && end !== undefined) expect(inQuietHours(hours, end - 60_000)).toBe(true);
      }),
      { numRuns: 50 },
    );
  });

  it('returns the time at which the current quiet hours started', () => {
    expect(findQuietStart(office, at('2026-01-12T11:30:20Z'))).toBe(at('2026-01-12T07:00:00Z'));
    expect(findQuietStart(office, at('2026-01-12T07:00:00Z'))).toBe(at('2026-01-12T07:00:00Z'));
    expect(findQuietStart(office, at('2026-01-12T06:59:00Z'))).toBeUndefined();
  });

  it('finds no start or end if quiet hours apply at all times', () => {
    const always = policy({ quietHours: [{ from: '00:00', to: '00:00' }] });
    expect([findQuietStart(always, 0), findQuietEnd(always, 0)]).toEqual([undefined, undefined]);
  });

  it('reports no active window if the policy has no quiet hours', () => {
    expect(inQuietHours(policy({}), 0)).toBe(false);
  });
});

it('reads each quiet period once, however many minutes the search for their end covers', () => {
  let reads = 0;
  const period = {
    get from(): string {
      reads += 1;
      return '01:00';
    },
    to: '01:01',
    days: [1],
  };
  const almostAlways = { from: '00:00', to: '00:00', days: [0, 1, 2, 3, 4, 5] };
  const quietHours = [...Array.from({ length: 100 }, () => period), almostAlways];
  const end = findQuietEnd({ quietHours, timezone: 'UTC' }, Date.parse('2027-01-03T00:00Z'));
  expect(end).toBe(Date.parse('2027-01-09T00:00Z'));
  expect(reads).toBe(100);
});
