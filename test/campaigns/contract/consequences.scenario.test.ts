import { describe, expect, it } from 'vitest';
import { markConsequences } from './consequences.ts';
import type { Difference, ExchangeResult } from './difference.ts';
import type { Json } from './json.ts';

const upid = 'UPID:pve1:00000146:00037FD3:6B035940:qmclone:9000:root@pam:';

interface RequestSpec {
  readonly request: string;
  readonly body?: string;
  readonly data?: Json;
  /** Paths that differ. Omit for a matching exchange. */
  readonly where?: readonly string[];
}

function createResult(
  { request, body, data = null, where = [] }: RequestSpec,
  index: number,
): ExchangeResult {
  const [method = 'GET', path = '/'] = request.split(' ');
  const differences = where.map((position): Difference => ({ kind: 'text', where: position }));
  return {
    exchange: {
      series: 's',
      pve: '8.4.21',
      note: 'try',
      node: 'pve1',
      seconds: 0,
      index,
      request: { method, path: `/api2/json${path}`, headers: {}, body: body ?? null },
      response: { status: 200, reason: 'OK', headers: [], body: { data } },
    },
    outcome: where.length > 0 ? 'different' : 'matched',
    differences,
  };
}

const follow = (...requested: readonly RequestSpec[]) =>
  markConsequences(requested.map(createResult)).map((result) => result.follows?.index);

const clone = { request: 'POST /nodes/pve1/qemu/9000/clone', body: 'newid=101', data: upid };
const status = { request: `GET /nodes/pve1/tasks/${encodeURIComponent(upid)}/status` };
const log = { request: `GET /nodes/pve1/tasks/${encodeURIComponent(upid)}/log` };
const config = (vmid: number) => ({ request: `GET /nodes/pve1/qemu/${vmid}/config` });

describe('markConsequences', () => {
  it('treats a response mismatch as independent if no related request had a mismatch before it', () => {
    expect(
      follow({ ...clone, where: ['reason'] }, { ...config(102), where: ['data.name'] }, { ...config(101) }),
    ).toEqual([undefined, undefined, undefined]);
  });

  it('attributes a mismatch in a task to the mismatched request that started the task', () => {
    expect(
      follow(
        { ...clone, where: ['reason'] },
        { ...status, where: ['data.exitstatus'] },
        { ...log, where: ['data log lines'] },
        { ...config(101), where: ['status'] },
      ),
    ).toEqual([undefined, 0, 0, 0]);
  });

  it('attributes mismatches in a cloned guest to an earlier mismatch in its clone task', () => {
    expect(
      follow(
        clone,
        { ...status, where: ['data.exitstatus'] },
        { ...config(101), where: ['status'] },
        { ...config(9000), where: ['data.name'] },
      ),
    ).toEqual([undefined, undefined, 1, undefined]);
  });

  it('attributes a mismatch in the guest list to earlier mismatches for the same guests', () => {
    const list = { request: 'GET /cluster/resources?type=vm' };
    const cause = { ...clone, where: ['reason'] };
    expect(follow(cause, { ...list, where: ['data[id=qemu/101].name'] })).toEqual([undefined, 0]);
    expect(follow(cause, { ...list, where: ['data[vmid=101].name', 'data[vmid=1010].name'] })).toEqual([
      undefined,
      undefined,
    ]);
  });

  it('attributes a repeated mismatch to its earlier occurrence', () => {
    const query = { ...config(101), where: ['data.name'] };
    expect(follow(query, query, { ...query, where: ['data.cores'] })).toEqual([undefined, 0, undefined]);
  });
});
