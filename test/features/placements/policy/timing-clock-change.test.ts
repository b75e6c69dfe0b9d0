import { expect, it } from 'vitest';
import { findNextRunTime, findNextScanTime } from '../../../../src/features/placements/policy/timing.ts';

const [minute, day] = [60_000, 86_400_000];
const now = 100 * day;

it.each([
  [now - 5 * minute, true],
  [now - 5 * minute + 1, false],
  [now, false],
  // Another server's clock is a little ahead.
  [now + minute, false],
  // The clock was set back.
  [now + minute + 1, true],
  [now + day, true],
])(
  'a scan is due only if the scan interval has elapsed or the system clock was set back (last scan at %i ms)',
  (last, expected) => {
    expect(findNextScanTime({ last, now, intervalMs: 5 * minute }) <= now).toBe(expected);
  },
);

it.each([
  [{}, now + day, true],
  [{}, now - minute, false],
  [{ schedule: '0 3 * * *', timezone: 'UTC' }, now + day, true],
  [{ schedule: '0 3 * * *', timezone: 'UTC' }, now - 1, false],
])(
  'a run is due ahead of schedule only if the system clock was set back (policy: %j)',
  (policy, lastStartedAt, expected) => {
    const next = findNextRunTime(
      { timezone: 'UTC', ...policy },
      { lastStartedAt, now, intervalMs: 30 * minute },
    );
    expect(next !== undefined && next <= now).toBe(expected);
  },
);
