import { describe, expect, test } from 'vitest';
import { isProxmoxError } from '../../../src/proxmox/errors.ts';
import type { TransportResponse } from '../../../src/proxmox/http/transport.ts';
import {
  waitForTask,
  type TaskProgress,
  type TaskResult,
  type WaitForTaskOptions,
} from '../../../src/proxmox/tasks/polling.ts';
import { drive } from '../../support/manual-clock.ts';
import { createTestClient } from '../support/recorded.ts';

const upid = 'UPID:pve1:0035D677:03AB00C3:66DC5987:qmclone:9000:hub@pve!t:';
const running = status({ status: 'running' });
const noSuchTask = errorResponse(400, 'Parameter verification failed.', { errors: { upid: 'no such task' } });
const nodeDown = errorResponse(595, 'No route to host');

describe('waitForTask', () => {
  test.each([
    ['OK', { outcome: 'ok', failure: undefined }],
    ['WARNINGS: 2', { outcome: 'warnings', failure: undefined }],
    ['VM is locked (backup)', { outcome: 'failed', failure: { code: 'LOCKED', retryable: 'safe' } }],
    ['unrecognized error', { outcome: 'failed', failure: { code: 'TASK_FAILED', retryable: 'never' } }],
    [
      'unexpected status',
      { outcome: 'unknown', failure: { code: 'TASK_UNEXPECTED', retryable: 'unknown-outcome' } },
    ],
  ])('derives the outcome and error code from the exit status "%s"', async (exitStatus, expected) => {
    const { result } = await run([running, running, ended(exitStatus)], ['one', 'two']);
    expect(result).toMatchObject({ upid, exitStatus, logTail: ['one', 'two'], ...expected });
  });

  test('reports an unknown outcome if the exit status is missing', async () => {
    const { result } = await run([status({ status: 'stopped' })]);
    expect(result).toMatchObject({ outcome: 'unknown', exitStatus: 'unexpected status' });
  });

  test('reads the failure reason from the log', async () => {
    const log = [
      'create full clone',
      'qemu-img: error while writing: No space left on device',
      'TASK ERROR: clone failed',
    ];
    const { result } = await run([ended("clone failed: copy failed: command '…' failed: exit code 1")], log);
    expect(result.failure).toEqual({ code: 'STORAGE_FULL', retryable: 'never' });
  });

  test('keeps the MIGRATION_PROBLEMS error code even if the log has a more specific reason', async () => {
    const { result } = await run([ended('migration problems')], ['ERROR: No space left on device']);
    expect(result.failure).toEqual({ code: 'MIGRATION_PROBLEMS', retryable: 'unknown-outcome' });
  });

  test('polls quickly at first, then slows to once every 5 seconds', async () => {
    const { pauses } = await run([...Array<TransportResponse>(20).fill(running), ended('OK')]);
    expect(pauses.slice(0, 3)).toEqual([250, 375, 563]);
    expect(Math.max(...pauses)).toBe(5_000);
    expect(pauses.slice(-3)).toEqual([5_000, 5_000, 5_000]);
  });

  test('reports each progress update once', async () => {
    const log = [
      'create full clone of drive scsi0 (local:9000/base-9000-disk-0.qcow2)',
      'transferred 0.0 B of 10.0 GiB (0.00%)',
      'transferred 1.2 GiB of 10.0 GiB (12.00%)',
      'transferred 10.0 GiB of 10.0 GiB (100.00%)',
    ];
    const { progress } = await run([running, running, running, running, running, ended('OK')], log, {
      growing: true,
    });
    expect(progress.map(({ percent }) => percent)).toEqual([0, 12, 100]);
    expect(progress[1]).toEqual({ transferred: Math.round(1.2 * 2 ** 30), total: 10 * 2 ** 30, percent: 12 });
  });

  test('retains only the last lines of a long task log', async () => {
    const log = Array.from({ length: 1_203 }, (_, index) => `line ${index + 1}`);
    const { result } = await run([ended('OK')], log);
    expect(result.logTail).toHaveLength(40);
    expect(result.logTail.at(-1)).toBe('line 1203');
  });
});

describe('waitForTask', () => {
  test('keeps polling if a new task is not found yet', async () => {
    const { result } = await run([noSuchTask, noSuchTask, running, ended('OK')]);
    expect(result.outcome).toBe('ok');
  });

  test('keeps polling through temporary node outages', async () => {
    const silent = Array<TransportResponse>(30).fill(nodeDown);
    const reasons: string[] = [];
    const onUnreachable = (reason: string) => void reasons.push(reason);
    const statuses = [running, ...silent, running, ...silent, ended('OK')];
    const { result } = await run(statuses, [], { onUnreachable });
    expect(result.outcome).toBe('ok');
    expect(reasons).toEqual(['No route to host', 'No route to host']);
  });

  test('calls onUnreachable even if the node is already unreachable on the first poll', async () => {
    const reasons: string[] = [];
    const onUnreachable = (reason: string) => void reasons.push(reason);
    expect((await run([nodeDown, ended('OK')], [], { onUnreachable })).result.outcome).toBe('ok');
    expect(reasons).toEqual(['No route to host']);
  });

  test('reads the log of a failed task again if the response is cut', async () => {
    const log = ["ERROR: can't migrate to 'pve2': missing mapped devices hostpci0"];
    const { result } = await run([ended('migration aborted')], log, { cutReads: 3 });
    expect(result.failure).toEqual({ code: 'LOCAL_DEVICE', retryable: 'never' });
  });

  test('stops trying to read the log of a failed task', async () => {
    const { result } = await run([ended('migration aborted')], null);
    expect(result).toMatchObject({ outcome: 'failed', logTail: [] });
  });

  test("returns the task's outcome even if the log cannot be read", async () => {
    const { result } = await run([running, ended('OK')], null);
    expect(result).toMatchObject({ outcome: 'ok', logTail: [] });
  });
});

describe('waitForTask', () => {
  test('reports an unknown outcome if the task is never found', async () => {
    const { result } = await run([noSuchTask]);
    expect(result).toMatchObject({
      outcome: 'unknown',
      exitStatus: 'no such task',
      failure: { code: 'TASK_NOT_FOUND' },
    });
  });

  test('reports an unknown outcome if a running task disappears', async () => {
    const { result, pauses } = await run([running, noSuchTask]);
    expect(result.outcome).toBe('unknown');
    expect(pauses).toHaveLength(1);
  });

  test('reports an unknown outcome if the node stays unreachable', async () => {
    const { result } = await run([running, nodeDown], [], { unreachableTimeoutMs: 60_000 });
    expect(result).toMatchObject({
      outcome: 'unknown',
      failure: { code: 'NODE_UNREACHABLE', retryable: 'unknown-outcome' },
    });
    expect(result.exitStatus).toContain('No route to host');
  });
});

test('waitForTask stops polling and throws if a status request fails with a permanent error', async () => {
  const forbidden = errorResponse(403, 'Permission check failed (/nodes/pve1, Sys.Audit)');
  const error = await run([running, forbidden]).catch((thrown: unknown) => thrown);
  expect(isProxmoxError(error, 'FORBIDDEN')).toBe(true);
});

test('waitForTask stops polling when its signal is aborted', async () => {
  const controller = new AbortController();
  const waiting = run([running, running], [], { signal: controller.signal });
  controller.abort(new Error('enough'));
  await expect(waiting).rejects.toThrow('enough');
});

test.each([
  ['logs its end', ['TASK OK'], 0, 'OK', 2],
  ['is killed', [], 0, 'unexpected status', 2],
  ['ends during a short outage', ['TASK OK'], 3, 'OK', 4],
])('the status of a long copy is not needed until it %s', async (...[, end, failures, exitStatus, count]) => {
  // With one line per poll, this takes longer than a node may be unreachable.
  const copy = Array.from({ length: 200 }, (_, index) => `${index + 1} bytes copied`);
  let reads = 0;
  let failed = 0;
  const { client, clock, requests } = createTestClient(async ({ path }) => {
    if (reads === copy.length && failed++ < failures) return nodeDown;
    if (path.includes('/status')) return reads < copy.length ? running : ended(exitStatus);
    return logResponse(path, [...copy, ...end].slice(0, ++reads));
  });
  let polls = 0;
  const options = {
    upid,
    onProgress: () => undefined,
    onPoll: async () => {
      polls += 1;
    },
  };

  expect(await drive(clock, waitForTask(client, options))).toMatchObject({ exitStatus });
  expect(requests.filter(({ path }) => path.includes('/status'))).toHaveLength(count);
  expect(polls).toBe(copy.length + failures);
});

type RunOptions = Pick<WaitForTaskOptions, 'signal' | 'unreachableTimeoutMs' | 'onUnreachable'> & {
  growing?: boolean;
  cutReads?: number;
};

/**
 * Runs `waitForTask` on a manual clock. The last status repeats indefinitely; a growing log gains one line
 * per poll.
 */
async function run(
  statuses: readonly TransportResponse[],
  log: readonly string[] | null = [],
  options: RunOptions = {},
) {
  const { growing, cutReads = 0, ...rest } = options;
  let polls = 0;
  let reads = 0;
  const { client, clock } = createTestClient(async ({ path }) => {
    if (path.includes('/status')) return statuses[Math.min(polls++, statuses.length - 1)] ?? running;
    if (reads++ < cutReads) return { ...ok([]), body: '{"data":[' };
    return logResponse(path, growing ? (log?.slice(0, polls) ?? null) : log);
  });
  const progress: TaskProgress[] = [];
  let result: TaskResult | undefined;
  const waiting = waitForTask(client, { upid, onProgress: (step) => progress.push(step), ...rest }).then(
    (end) => {
      result = end;
      return end;
    },
  );
  const pauses: number[] = [];
  const failed = waiting.then(
    () => false,
    () => true,
  );
  for (;;) {
    await clock.advance(0);
    const before = clock.now();
    if (!(await clock.advanceToNext())) break;
    pauses.push(clock.now() - before);
  }
  if (await failed) await waiting;
  if (result === undefined) throw new Error('Polling stopped without a result');
  return { result, progress, pauses };
}

function logResponse(path: string, log: readonly string[] | null): TransportResponse {
  if (log === null) return errorResponse(500, 'no log');
  const query = new URL(path, 'https://any').searchParams;
  const start = Number(query.get('start') ?? 0);
  const lines = log.slice(start, start + Number(query.get('limit')));
  const rows = lines.map((t, index) => ({ n: start + index + 1, t }));
  return ok(rows.length === 0 && start === 0 ? [{ n: 1, t: 'no content' }] : rows);
}

function ended(exitStatus: string): TransportResponse {
  return status({ status: 'stopped', exitstatus: exitStatus });
}

function status(rest: object): TransportResponse {
  return ok({
    upid,
    node: 'pve1',
    type: 'qmclone',
    id: '9000',
    user: 'hub@pve',
    starttime: '1725716871',
    ...rest,
  });
}

function ok(data: unknown): TransportResponse {
  return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
}

function errorResponse(code: number, reason: string, body?: object): TransportResponse {
  return { status: code, reason, body: body ? JSON.stringify({ data: null, ...body }) : '' };
}
