import { beforeEach, describe, expect, it } from 'vitest';
import { HealthLog } from '../../src/app/health-log.ts';
import { JobEvents } from '../../src/jobs/events.ts';
import type { RunRow } from '../../src/jobs/rows.ts';
import { ManualClock } from '../support/manual-clock.ts';

let logged: string[];
let events: JobEvents;
let clock: ManualClock;

beforeEach(() => {
  logged = [];
  clock = new ManualClock(0);
  events = new JobEvents();
  const write = (level: string) => (fields: object, message: string) =>
    void logged.push(`${level} ${JSON.stringify(fields)} ${message}`);
  new HealthLog({ info: write('info'), warn: write('warn') }, clock).listen(events);
});

function scan(errorCode?: string, reached = errorCode === undefined) {
  events.emit('scan', { clusterId: 'lab', reached, templates: 0, errorCode });
}

const at = new Date(0);
const run: RunRow = {
  id: 7,
  kind: 'REPLICATION',
  clusterId: 'lab',
  trigger: 'TIMER',
  status: 'FINISHED',
  outcome: 'SUCCEEDED',
  request: '{}',
  classId: null,
  family: null,
  idempotencyKey: null,
  stepsTotal: 0,
  stepsDone: 0,
  stepsFailed: 0,
  overlapBytes: 0n,
  bytesTotal: 0n,
  bytesDone: 0n,
  bytesPerSecond: null,
  progressAt: null,
  advancedAt: null,
  requeuedAt: null,
  retryRunId: null,
  movedSteps: null,
  errorCode: null,
  errorMessage: null,
  cancelRequestedAt: null,
  createdAt: at,
  startedAt: at,
  finishedAt: at,
  updatedAt: at,
};

describe('HealthLog', () => {
  it.each([
    ['UNREACHABLE', 'Cluster scan failed; keeping the last known state'],
    ['TLS_UNTRUSTED', 'Cluster certificate is not trusted; no requests will be sent'],
    ['UNAUTHENTICATED', 'Cluster authentication failed'],
  ])('logs one warning for repeated %s scan failures and one message on recovery', async (code, message) => {
    scan();
    for (let times = 0; times < 3; times += 1) {
      scan(code);
      await clock.advance(60_000);
    }
    scan();
    scan();
    expect(logged).toEqual([
      `warn {"clusterId":"lab","code":"${code}"} ${message}`,
      `info {"clusterId":"lab","code":"${code}","seconds":180} Cluster recovered`,
    ]);
  });

  it("logs again when a cluster's error code changes", () => {
    scan('UNREACHABLE');
    scan('UNAUTHENTICATED');
    scan();
    expect(logged).toHaveLength(3);
  });

  it('logs a cluster as degraded after an incomplete scan', () => {
    scan('FORBIDDEN', true);
    expect(logged).toEqual([
      'warn {"clusterId":"lab","code":"FORBIDDEN"} Cluster is degraded; the scan was incomplete',
    ]);
  });

  it('tracks the builds of each family separately from replication', () => {
    const build = { ...run, kind: 'BUILD', family: 'debian' } as const;
    events.emit('run', { ...run, outcome: 'FAILED' });
    events.emit('run', { ...build, outcome: 'FAILED' });
    events.emit('run', { ...build, family: 'rocky' });
    events.emit('run', build);
    expect(logged).toEqual([
      expect.stringMatching(/^warn .* Run 7 /),
      expect.stringMatching(/^warn .* family debian /),
      expect.stringMatching(/^info .* family debian /),
    ]);
  });

  it('logs one warning for repeated run failures and one message on recovery', () => {
    events.emit('run', { ...run, status: 'RUNNING', outcome: null });
    events.emit('run', { ...run, outcome: 'PARTIAL' });
    events.emit('run', { ...run, outcome: 'PARTIAL' });
    events.emit('run', run);
    expect(logged).toEqual([
      'warn {"clusterId":"lab","code":"PARTIAL"} Run 7 failed or partially failed',
      'info {"clusterId":"lab","code":"PARTIAL","seconds":0} Runs on the cluster no longer fail',
    ]);
  });

  it('does not log a run failure caused by a cluster outage that was already logged', () => {
    scan('UNREACHABLE');
    events.emit('run', { ...run, outcome: 'FAILED', errorCode: 'UNREACHABLE' });
    expect(logged).toHaveLength(1);
  });
});
