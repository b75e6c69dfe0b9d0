import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { classifyExitStatus, getTaskOutcome } from '../../src/proxmox/error-classification.ts';
import { ProxmoxError, type ProxmoxErrorCode, type Retryable } from '../../src/proxmox/errors.ts';
import { buildPath } from '../../src/proxmox/http/call.ts';
import type { TransportResponse } from '../../src/proxmox/http/transport.ts';
import {
  createTestClient,
  readRequest,
  recorded,
  toOldResponse,
  toResponse,
  type Exchange,
} from './support/recorded.ts';

/** Hand-written expectations for the recorded errors: status, message pattern, code and retry policy. */
const expectations: readonly (readonly [number, RegExp, ProxmoxErrorCode, Retryable])[] = [
  [400, /vmid: VM \d+ already exists/, 'VMID_TAKEN', 'never'],
  [400, /upid: no such task/, 'TASK_NOT_FOUND', 'unknown-outcome'],
  [400, /upid: unable to parse worker upid/, 'PARAMETER', 'never'],
  [400, /target: target is local node/, 'TARGET_IS_LOCAL', 'never'],
  [400, /nosuch: property is not defined in schema/, 'PARAMETER_UNSUPPORTED', 'never'],
  [400, /property is missing|type check|invalid format|enumeration|minimum|maximum/, 'PARAMETER', 'never'],
  [401, /./, 'UNAUTHENTICATED', 'never'],
  [403, /pool 'nopool' does not exist/, 'POOL_NOT_FOUND', 'never'],
  [403, /Permission check failed/, 'FORBIDDEN', 'never'],
  [500, /config file already exists|already exists on node/, 'VMID_TAKEN', 'never'],
  [500, /[cC]onfiguration file .*(does not exist|on node)/, 'GUEST_NOT_FOUND', 'never'],
  [500, /storage 'nosuch' does not exist/, 'STORAGE_UNAVAILABLE', 'never'],
  [500, /convert a template to a template/, 'ALREADY_TEMPLATE', 'never'],
  [500, /if VM is running|destroy failed|without --online/, 'RUNNING', 'never'],
  [500, /contains snapshots/, 'HAS_SNAPSHOTS', 'never'],
  [500, /Linked clone feature/, 'LINKED_CLONE_UNSUPPORTED', 'never'],
  [500, /not allowed for linked clones|validation error/, 'PARAMETER', 'never'],
  [500, /no such cluster node/, 'NODE_UNKNOWN', 'never'],
  [500, /uses local storage/, 'TARGET_NEEDS_SHARED', 'never'],
  [500, /snapshot 'nosnap' does not exist/, 'SNAPSHOT_NOT_FOUND', 'never'],
  [500, /can't lock file .* got timeout/, 'LOCK_TIMEOUT', 'safe'],
  [500, /VM is locked/, 'LOCKED', 'safe'],
  [500, /checksum mismatch/, 'DIGEST_MISMATCH', 'never'],
  [500, /at character offset/, 'REQUEST_REFUSED', 'never'],
  [501, /not implemented/, 'NOT_IMPLEMENTED', 'never'],
  [501, /Unexpected content/, 'REQUEST_REFUSED', 'never'],
  [506, /not implemented/, 'REQUEST_REFUSED', 'never'],
];

const failed = recorded.filter(({ response }) => response.status >= 400);

describe.each([
  ['as recorded', toResponse],
  ['in the format of older Proxmox versions', toOldResponse],
] as const)('Proxmox error responses %s', (_form, respond) => {
  test.each(failed.map((found) => [`${found.pve} ${found.note}: ${found.response.reason}`, found]))(
    'the client assigns the expected error code to the response "%s"',
    async (_name, found) => {
      const error = await replayError(found, respond(found));
      const [, , code, retryable] = getExpectation(found);
      expect(error).toMatchObject({ code, retryable, status: found.response.status, clusterId: 'lab' });
      expect(error.serverMessage).toContain(found.response.reason.trim());
      expect(error.message).toContain(error.serverMessage);
      expect(error.message).not.toContain('s3cret');
      for (const detail of Object.values(getErrors(found))) {
        for (const line of detail.trim().split('\n')) expect(error.message).toContain(line.trim());
      }
    },
  );
});

test('the recordings contain dozens of errors from both Proxmox VE 8 and 9', () => {
  expect(failed.filter(({ pve }) => pve.startsWith('8')).length).toBeGreaterThan(60);
  expect(failed.filter(({ pve }) => pve.startsWith('9')).length).toBeGreaterThan(40);
});

/** Expected codes for the recorded exit statuses. */
const exits: readonly (readonly [RegExp, ProxmoxErrorCode])[] = [
  [/^clone failed: can't lock file .*pve-storage-local/, 'STORAGE_LOCK_TIMEOUT'],
  [/cfs-lock 'storage-shared' error/, 'STORAGE_LOCK_TIMEOUT'],
  [/can't lock file '\/var\/lock\/qemu-server/, 'LOCK_TIMEOUT'],
  [/still in use by linked cloned/, 'BASE_IN_USE'],
  [/config file already exists/, 'VMID_TAKEN'],
  [/interrupted by signal/, 'INTERRUPTED'],
  [/failed: exit code 1/, 'STORAGE_FULL'],
  [/unexpected status/, 'TASK_UNEXPECTED'],
  [/VM is locked/, 'LOCKED'],
  [/already running/, 'ALREADY_RUNNING'],
  [/powerdown failed/, 'TASK_FAILED'],
];

const taskEnds = recorded.flatMap((found) => {
  const exitStatus = z.object({ data: z.object({ exitstatus: z.string() }) }).safeParse(found.response.body);
  return exitStatus.success ? [[exitStatus.data.data.exitstatus, found] as const] : [];
});

const aborted = /^migration aborted$/;

test.each(taskEnds.filter(([exitStatus]) => !aborted.test(exitStatus)))(
  'the recorded task exit status "%s" maps to the expected outcome and error code',
  (exitStatus, found) => {
    if (exitStatus === 'OK') {
      expect(getTaskOutcome(exitStatus)).toBe('ok');
      return;
    }
    expect(getTaskOutcome(exitStatus)).toBe(exitStatus === 'unexpected status' ? 'unknown' : 'failed');
    const expected = exits.find(([pattern]) => pattern.test(exitStatus))?.[1];
    expect(classifyExitStatus(exitStatus, getLog(found)).code).toBe(expected);
  },
);

test('the Proxmox client uses the task log to classify each aborted migration in the recordings', () => {
  const codes = taskEnds
    .filter(([exitStatus]) => aborted.test(exitStatus))
    .map(([exitStatus, found]) => classifyExitStatus(exitStatus, getLog(found)).code);
  expect(codes).toEqual(['BASE_IN_USE', 'TRANSFER_UNSUPPORTED']);
  expect(classifyExitStatus('migration aborted')).toEqual({ code: 'MIGRATION_ABORTED', retryable: 'safe' });
});

async function replayError(found: Exchange, response: TransportResponse): Promise<ProxmoxError> {
  const { client } = createTestClient(async () => response);
  const path = buildPath(...readRequest(found.request).parts.filter((part) => part !== ''));
  const call = client.call({ method: found.request.method, path, schema: z.unknown() });
  const error: unknown = await call.then(
    () => new Error('Expected the call to fail'),
    (thrown: unknown) => thrown,
  );
  if (error instanceof ProxmoxError) return error;
  throw error;
}

function getExpectation(found: Exchange) {
  const { status, reason } = found.response;
  const message = [reason, ...Object.entries(getErrors(found)).map((pair) => pair.join(': '))].join('\n');
  const expectation = expectations.find(
    ([expected, pattern]) => expected === status && pattern.test(message),
  );
  if (expectation) return expectation;
  throw new Error(`No expectation is defined for ${status} ${message}`);
}

function getErrors({ response }: Exchange): Record<string, string> {
  const body = z.object({ errors: z.record(z.string(), z.string()) }).safeParse(response.body);
  return body.success ? body.data.errors : {};
}

/** Returns the recorded log for a task status exchange. */
function getLog({ request }: Exchange): string[] {
  const path = request.path.replace(/status$/, 'log');
  const log = recorded.find((other) => other.request.path.split('?')[0] === path);
  const lines = z.object({ data: z.array(z.object({ t: z.string() })) }).safeParse(log?.response.body);
  return lines.success ? lines.data.data.map(({ t }) => t) : [];
}
