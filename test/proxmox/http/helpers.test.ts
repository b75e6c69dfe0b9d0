import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createLimiter } from '../../../src/lib/concurrency.ts';
import { ProxmoxError } from '../../../src/proxmox/errors.ts';
import { buildPath, encodeForm } from '../../../src/proxmox/http/call.ts';
import { redact } from '../../../src/proxmox/http/requester.ts';
import { parseEnvelope, parseErrorBody } from '../../../src/proxmox/http/response.ts';
import { computeRetryDelay } from '../../../src/proxmox/http/retry.ts';

describe('encodeForm', () => {
  test('round-trips arbitrary strings', async () => {
    const values = fc.dictionary(fc.stringMatching(/^[a-z][a-z0-9-]*$/), fc.string({ unit: 'grapheme' }));
    await fc.assert(
      fc.property(values, (parameters) => {
        expect(Object.fromEntries(new URLSearchParams(encodeForm(parameters)))).toEqual({ ...parameters });
      }),
    );
  });

  test('encodes non-string values in the format that Proxmox expects', () => {
    expect(encodeForm({ full: true, online: false, delete: ['a', 'b'], target: undefined, newid: 101 })).toBe(
      'full=1&online=0&delete=a%2Cb&newid=101',
    );
  });
});

describe('buildPath', () => {
  test('percent-encodes each segment', () => {
    expect(buildPath('nodes', 'pve1', 'tasks', 'UPID:a:b!c/d:')).toBe(
      '/nodes/pve1/tasks/UPID%3Aa%3Ab!c%2Fd%3A',
    );
  });

  test.each(['', '.', '..'])('rejects the segment "%s"', (part) => {
    expect(() => buildPath('nodes', part)).toThrow(/not a valid segment/);
  });
});

test('Proxmox error messages show UPIDs and user names without percent-encoding', () => {
  const { message } = new ProxmoxError({
    failure: { code: 'TASK_NOT_FOUND', retryable: 'never' },
    clusterId: 'lab',
    method: 'GET',
    path: buildPath('nodes', 'pve1', 'tasks', 'UPID:pve1:1:qmclone:100:root@pam:', 'status'),
    status: 500,
    serverMessage: 'no such task',
  });
  expect(message).toContain(
    'GET /nodes/pve1/tasks/UPID:pve1:1:qmclone:100:root@pam:/status: 500 no such task',
  );
});

describe('parseErrorBody', () => {
  test.each([
    [
      'prefers the message in the JSON body to the reason phrase',
      { reason: 'first line', body: '{"data":null,"message":"first line\\nsecond\\n"}' },
      'first line\nsecond',
    ],
    [
      'appends parameter errors to the message',
      { reason: 'R', body: '{"errors":{"a":"x\\n","b":"y"},"message":"M\\n"}' },
      'M a: x, b: y',
    ],
    [
      'appends parameter errors to the reason phrase',
      { reason: 'R', body: '{"errors":{"a":"x"},"data":null}' },
      'R a: x',
    ],
    [
      'returns the reason phrase if the JSON body has no message',
      { reason: 'VM is locked (backup)', body: '{"data":null}' },
      'VM is locked (backup)',
    ],
    ['returns the reason phrase if the body is empty', { reason: 'No ticket', body: '' }, 'No ticket'],
    [
      'returns a plain-text body as the message',
      { reason: 'x', body: 'for data too large\n' },
      'for data too large',
    ],
    [
      'ignores an HTML error page',
      { reason: 'Bad Gateway', body: '<html><h1>502</h1></html>' },
      'Bad Gateway',
    ],
    ['returns an empty message if the reason phrase and body are both empty', { reason: '', body: '' }, ''],
  ])('%s', (_name, response, expected) => {
    expect(parseErrorBody(response).message).toBe(expected);
  });

  test('never throws on an arbitrary body', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.string(), (reason, body) => void parseErrorBody({ reason, body })),
    );
    await fc.assert(fc.property(fc.json(), (body) => void parseErrorBody({ reason: 'R', body })));
  });
});

test('parseEnvelope accepts null data but rejects a missing data field', () => {
  expect(parseEnvelope('{"data":null}')).toEqual({ data: null });
  expect(['', '[]', '1', '{}', 'null'].map(parseEnvelope)).toEqual(Array(5).fill(undefined));
});

test('redact() masks secrets in both plain and percent-encoded form', async () => {
  const secret = fc.string({ minLength: 1 });
  await fc.assert(
    fc.property(
      secret.filter((text) => !'[secret]'.includes(text)),
      fc.string(),
      (hidden, text) => {
        const redacted = redact(`${text}${hidden}&p=${encodeURIComponent(hidden)}`, [hidden, '']);
        expect(redacted.replaceAll('[secret]', '')).not.toContain(hidden);
      },
    ),
  );
});

test('the retry delay doubles up to a maximum of 10 seconds', async () => {
  expect([1, 2, 3, 4, 5, 6, 50].map((tried) => computeRetryDelay(tried, () => 0.5))).toEqual([
    500, 1_000, 2_000, 4_000, 8_000, 10_000, 10_000,
  ]);
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 99 }),
      fc.double({ min: 0, max: 0.999, noNaN: true }),
      (tried, chance) => {
        const middle = computeRetryDelay(tried, () => 0.5);
        const pause = computeRetryDelay(tried, () => chance);
        expect(pause).toBeGreaterThanOrEqual(middle / 2 - 1);
        expect(pause).toBeLessThanOrEqual(middle * 1.5 + 1);
      },
    ),
  );
});

test('the concurrency limiter runs every task without exceeding its limit, even if some tasks fail', async () => {
  const plan = fc.array(fc.boolean(), { maxLength: 40 });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 6 }), plan, async (limit, fails) => {
      const limiter = createLimiter(limit);
      let most = 0;
      const task = async (fail: boolean) => {
        most = Math.max(most, limiter.running);
        await Promise.resolve();
        if (fail) throw new Error('failed');
      };
      const results = await Promise.allSettled(fails.map((fail) => limiter.run(() => task(fail))));
      expect(results.map(({ status }) => status === 'rejected')).toEqual(fails);
      expect(most).toBeLessThanOrEqual(limit);
      expect(limiter.running).toBe(0);
    }),
  );
});
