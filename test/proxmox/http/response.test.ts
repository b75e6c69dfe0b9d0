import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import {
  checkRowLimit,
  checkValueLimit,
  decodeBody,
  responseLimits,
  truncate,
} from '../../../src/proxmox/http/response.ts';

it.each([',', '{', '['])(
  'each "%s" character in a response counts toward the limit on JSON values',
  (begin) => {
    const most = begin.repeat(responseLimits.values);
    expect(checkValueLimit(`${most}"""]]]}}}`)).toBeUndefined();
    expect(checkValueLimit(`${most}${begin}`)).toContain('4,000,000 values');
  },
);

it('checkRowLimit rejects an array with more than 100,000 rows and ignores non-arrays', () => {
  const rows = Array.from({ length: responseLimits.rows }, () => 0);
  expect(checkRowLimit(rows)).toBeUndefined();
  expect(checkRowLimit([...rows, 0])).toContain('100,001 rows, which exceeds the limit of 100,000');
  expect(checkRowLimit({ length: responseLimits.rows + 1 })).toBeUndefined();
});

it('truncate() shortens a string and appends an ellipsis only if the string exceeds the limit', () => {
  expect([truncate('abc', 3), truncate('abcd', 3), truncate('x'.repeat(2001)).length]).toEqual([
    'abc',
    'abc…',
    2001,
  ]);
});

const text = '{"data":"ü"}';

it.each([
  [undefined, Buffer.from(text), text],
  ['identity', Buffer.from(text), text],
  ['gzip', gzipSync(text), text],
  ['x-gzip', gzipSync(text), text],
  ['gzip', Buffer.alloc(0), ''],
  ['br', Buffer.alloc(0), ''],
])(
  'the Proxmox client decodes a response body whose Content-Encoding is %s',
  async (encoding, body, expected) => {
    expect(await decodeBody(body, encoding)).toBe(expected);
  },
);

it.each([
  ['br', Buffer.from(text), 'BROKEN', 'unsupported encoding "br"'],
  ['gzip', Buffer.from(text), 'BROKEN', 'cannot be decompressed'],
  ['gzip', gzipSync(Buffer.alloc(responseLimits.bytes + 1)), 'RESPONSE_TOO_LARGE', '48 MiB'],
])(
  'decodeBody rejects an unusable body with the encoding %s (case %#)',
  async (encoding, body, code, message) => {
    await expect(decodeBody(body, encoding)).rejects.toMatchObject({
      code,
      phase: 'exchange',
      message: expect.stringContaining(message),
    });
  },
);
