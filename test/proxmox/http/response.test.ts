import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import {
  checkRowLimit,
  checkValueLimit,
  decodeBody,
  responseLimits,
  truncate,
} from '../../../src/proxmox/http/response.ts';

it.each([',', '{', '['])('an answer holds at most four million values: %s', (begin) => {
  const most = begin.repeat(responseLimits.values);
  expect(checkValueLimit(`${most}"""]]]}}}`)).toBeUndefined();
  expect(checkValueLimit(`${most}${begin}`)).toContain('more than 4,000,000 values');
});

it('a list has at most a hundred thousand rows, and what is no list has none', () => {
  const rows = Array.from({ length: responseLimits.rows }, () => 0);
  expect(checkRowLimit(rows)).toBeUndefined();
  expect(checkRowLimit([...rows, 0])).toContain('has 100,001 rows; Template Hub reads at most 100,000');
  expect(checkRowLimit({ length: responseLimits.rows + 1 })).toBeUndefined();
});

it('a text is cut only where it is too long, and marked', () => {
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
])('a body encoded as %s is read', async (encoding, body, expected) => {
  expect(await decodeBody(body, encoding)).toBe(expected);
});

it.each([
  ['br', Buffer.from(text), 'BROKEN', 'compressed by "br"'],
  ['gzip', Buffer.from(text), 'BROKEN', 'cannot be decompressed'],
  ['gzip', gzipSync(Buffer.alloc(responseLimits.bytes + 1)), 'ANSWER_TOO_LARGE', 'larger than 48 MiB'],
])('a body encoded as %s is refused: %#', async (encoding, body, code, message) => {
  await expect(decodeBody(body, encoding)).rejects.toMatchObject({
    code,
    phase: 'exchange',
    message: expect.stringContaining(message),
  });
});
