import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseRecording, readRecording, RecordingError } from './recording.ts';
import { announcedUpid, isSupported, requestedUpid } from './scope.ts';
import { findBursts, readStart, readUpidTimes, Timeline } from './timeline.ts';

const upid = (ticks: string) => `UPID:pve1:00000146:${ticks}:6B035940:qmcreate:9000:root@pam:`;
const line = (series: string, changed: object = {}) =>
  JSON.stringify({
    series,
    pve: '8.4.21',
    note: 'try',
    node: '127.0.0.1',
    seconds: 0.5,
    request: { method: 'GET', path: '/api2/json/version', headers: {}, body: null },
    response: {
      status: 200,
      reason: 'OK',
      headers: [['Connection', 'close']],
      body: { data: upid('00037FD3') },
    },
    ...changed,
  });

describe('parseRecording', () => {
  it('groups related requests into sequences', () => {
    const recording = parseRecording([line('a'), line('b'), '', line('a')].join('\n'));
    expect(
      recording.series.map((series) => [series.name, series.exchanges.map((exchange) => exchange.index)]),
    ).toEqual([
      ['a', [0, 1]],
      ['b', [0]],
    ]);
  });

  it('puts requests recorded on different Proxmox versions into separate sequences', () => {
    expect(parseRecording([line('a'), line('a', { pve: '9.2.11' })].join('\n')).series).toHaveLength(2);
  });

  it('keeps a remote migration between Proxmox versions in one sequence', () => {
    const request = { method: 'POST', path: '/nodes/pve1/qemu/100/remote_migrate', headers: {}, body: '' };
    const lines = [line('a', { request }), line('a', { pve: '9.2.11' }), line('b', { pve: '9.2.11' })];
    const { series } = parseRecording(lines.join('\n'));
    expect(series.map(({ exchanges }) => exchanges.map(({ pve }) => pve))).toEqual([
      ['8.4.21', '9.2.11'],
      ['9.2.11'],
    ]);
  });

  it('skips invalid lines and reports an error for each', () => {
    const { series, unread } = parseRecording([line('a'), '{', line('a', { seconds: 'long' })].join('\n'));
    expect(series).toHaveLength(1);
    expect(unread).toEqual([
      { row: 2, error: expect.stringMatching(/^is not JSON: /) },
      { row: 3, error: expect.stringMatching(/^is not a recorded exchange: .*seconds/) },
    ]);
  });

  it('rejects a file without valid lines and reports the first error', async () => {
    await expect(readRecording(import.meta.filename)).rejects.toThrow(
      /No line of .*recording\.scenario\.test\.ts is a recorded exchange: line 1 is not JSON/,
    );
  });

  it('rejects an unreadable file', async () => {
    await expect(readRecording('/nowhere.jsonl')).rejects.toThrow(RecordingError);
  });
});

describe('parseRecording, given a request with an auth field', () => {
  const named = (auth: string | null, changed: object = {}) =>
    JSON.stringify({
      series: 'new',
      pve: '8.4.21',
      note: 'try',
      node: 'pve1',
      seconds: 0.1,
      auth,
      request: { method: 'POST', path: '/api2/json/nodes/pve1/qemu/9000/clone', body: 'newid=101' },
      response: {
        status: 200,
        reason: 'OK',
        headers: { 'Content-Type': 'application/json;charset=UTF-8' },
        body: { data: null },
      },
      ...changed,
    });
  const read = (text: string) => parseRecording(text).series[0]?.exchanges[0];

  it.each([
    ['root@pam ticket', { kind: 'ticket', user: 'root@pam' }],
    ['root@pam!full', { kind: 'token', user: 'root@pam', id: 'full' }],
    ['jane@example.com@entra!hub', { kind: 'token', user: 'jane@example.com@entra', id: 'hub' }],
    [null, { kind: 'anonymous' }],
    ['none', { kind: 'anonymous' }],
  ])('determines the calling user from the auth field value "%s"', (auth, caller) => {
    expect(read(named(auth))?.caller).toEqual(caller);
  });

  it('normalizes the request and response headers', () => {
    const exchange = read(named('root@pam ticket'));
    expect(exchange?.request.headers).toEqual({
      'Content-Type': 'application/x-www-form-urlencoded',
      'Content-Length': '9',
    });
    expect(exchange?.response.headers).toEqual([['Content-Type', 'application/json;charset=UTF-8']]);
  });

  it('accepts a non-JSON response', () => {
    const rejected = { status: 401, reason: 'No ticket', headers: {}, body: null };
    expect(read(named('root@pam!full', { response: rejected }))?.response).toMatchObject({ raw_body: '' });
  });

  it('reports an error if the auth field does not identify a valid caller', () => {
    const { unread } = parseRecording(named('the administrator'));
    expect(unread).toEqual([
      { row: 1, error: expect.stringContaining("'the administrator' is not a valid caller") },
    ]);
  });
});

describe('isSupported', () => {
  it.each([
    ['GET', '/api2/json/cluster/resources?type=vm', true],
    ['GET', '/api2/json/nodes/pve1/qemu/', true],
    ['POST', '/api2/extjs/nodes/pve1/qemu/9000/clone', true],
    ['GET', '/api2/json', true],
    ['PUT', '/api2/json/nodes/pve1/qemu/102/resize', true],
    ['DELETE', '/api2/json/nodes/pve1/storage/local/content/local:iso/seed.iso', true],
    ['PUT', '/api2/json/nodes/pve1/qemu/102/cloudinit', false],
    ['POST', '/api2/json/nodes/pve1/qemu/102/snapshot', false],
    ['POST', '/api2/json/cluster/resources', false],
  ])('given the request %s %s, returns %s', (method, path, supported) => {
    expect(isSupported({ method, path })).toBe(supported);
  });
});

describe('UPID parsing', () => {
  it('finds the UPID in a response body or an encoded request path', () => {
    expect(announcedUpid({ data: upid('00037FD3') })).toBe(upid('00037FD3'));
    expect(announcedUpid({ data: null })).toBeUndefined();
    expect(requestedUpid(`/api2/json/nodes/pve1/tasks/${encodeURIComponent(upid('00037FD3'))}/log`)).toBe(
      upid('00037FD3'),
    );
    expect(requestedUpid('/api2/json/nodes/pve1/tasks/garbage/status')).toBeUndefined();
    expect(requestedUpid('/api2/json/nodes/pve1/tasks/%zz/status')).toBeUndefined();
  });

  it("reads the node and the task's start time from a UPID", () => {
    expect(readUpidTimes(upid('00000064'))).toEqual({
      node: 'pve1',
      sinceBoot: 1000,
      startedAt: 0x6b035940 * 1000,
    });
    expect(readUpidTimes('garbage')).toBeUndefined();
  });
});

describe('Timeline', () => {
  const [series] = parseRecording(
    ['00000064', '000000C8', '00000064']
      .map((ticks) =>
        line('a', { response: { status: 200, reason: 'OK', headers: [], body: { data: upid(ticks) } } }),
      )
      .join('\n'),
  ).series;

  it('starts at the first timestamp in the recorded requests', () => {
    expect(series && readStart(series)).toBe(0x6b035940 * 1000);
  });

  it('preserves the intervals between the start times of tasks', () => {
    const timeline = new Timeline();
    const pauses = series?.exchanges.map((exchange, index) =>
      timeline.pauseBefore(exchange, 5000 + index * 100),
    );
    expect(pauses).toEqual([0, 900, 0]);
  });
});

describe('findBursts', () => {
  it('finds the groups of concurrent requests in the recording', async () => {
    const recording = await readRecording(join(import.meta.dirname, '../../data/recorded.jsonl'));
    const found = recording.series.map((series) => [series.name, findBursts(series)]);
    expect(Object.fromEntries(found)).toMatchObject({
      rec2: [],
      rec3: [[51, 53]],
      rec4: [],
      rec6: [
        [2, 13],
        [17, 28],
      ],
      'rec2-pve9': [],
    });
  });
});
