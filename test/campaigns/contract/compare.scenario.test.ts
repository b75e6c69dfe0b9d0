import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { compareBodies } from './compare-body.ts';
import { compareResponses, type ComparableResponse } from './compare.ts';
import { formatDifference } from './difference.ts';
import type { Json } from './json.ts';

const baseResponse: ComparableResponse = {
  status: 500,
  reason: 'VM 101 is running - destroy failed',
  headers: [['Content-Type', 'application/json;charset=UTF-8']],
  body: { data: null, message: 'VM 101 is running - destroy failed\n' },
  json: true,
};

const kindsOf = (changed: Partial<ComparableResponse>) =>
  compareResponses(baseResponse, { ...baseResponse, ...changed }, {}).map((difference) => difference.kind);

describe('compareResponses', () => {
  it('ignores header order, header case and any numbers within messages', () => {
    const replayed = {
      ...baseResponse,
      reason: 'VM 102 is running - destroy failed',
      headers: [['Date', 'now'] as const, ['content-type', 'application/json;charset=UTF-8'] as const],
    };
    expect(compareResponses(baseResponse, replayed, {})).toEqual([]);
  });

  it.each<[string, Partial<ComparableResponse>, string]>([
    ['a different status', { status: 501 }, 'status'],
    ['a different reason phrase', { reason: 'VM 101 is stopped' }, 'reason'],
    ['a missing content type', { headers: [] }, 'header'],
    ['an unexpected cookie', { headers: [...baseResponse.headers, ['Set-Cookie', 'a=b']] }, 'header'],
    ['a different message', { body: { data: null, message: 'no\n' } }, 'text'],
    ['a missing key', { body: { data: null } }, 'missing'],
    ['an extra key', { body: { ...Object(baseResponse.body), errors: {} } }, 'extra'],
    ['a different type', { body: { data: {}, message: 'VM 101 is running - destroy failed\n' } }, 'type'],
    ['plain text instead of JSON', { body: 'gone', json: false }, 'body'],
  ])('reports a difference if the replayed response has %s', (_, changed, kind) => {
    expect(kindsOf(changed)).toEqual([kind]);
  });

  it('compares non-JSON bodies as text', () => {
    const text: ComparableResponse = {
      ...baseResponse,
      json: false,
      body: "upload 'Content-Type 'text/plain' not implemented",
    };
    expect(compareResponses(text, { ...text }, {})).toEqual([]);
    expect(compareResponses(text, { ...text, body: '' }, {})).toHaveLength(1);
  });
});

describe('compareBodies', () => {
  it('pairs guests by VMID regardless of order', () => {
    const guests: Json[] = [
      { vmid: 101, name: 'a' },
      { vmid: 102, name: 'b', lock: 'clone' },
    ];
    expect(compareBodies({ data: guests }, { data: guests.toReversed() })).toEqual([]);
    const [difference] = compareBodies({ data: guests }, { data: [{ vmid: 101, name: 'a' }] });
    expect(difference).toMatchObject({ kind: 'missing', where: 'data[]' });
  });

  it('reports the path of the array element that differs', () => {
    const [difference] = compareBodies(
      { data: [{ vmid: 101, name: 'a' }] },
      { data: [{ vmid: 101, name: 1 }] },
    );
    expect(difference).toMatchObject({ kind: 'type', where: 'data[vmid=101].name' });
  });

  it('pairs tasks by type, ID and user if their UPIDs differ', () => {
    const task = (upid: string, type: string) => ({ upid, type, id: '9000', user: 'root@pam', status: 'OK' });
    const recorded = [task('UPID:a', 'qmclone'), task('UPID:b', 'qmdestroy')];
    const replayed = [task('UPID:c', 'qmdestroy'), task('UPID:d', 'qmclone')];
    expect(compareBodies(recorded, replayed)).toEqual([]);
    expect(compareBodies(recorded, [task('UPID:c', 'qmdestroy')])).toHaveLength(1);
  });

  it('ignores the order of array elements that have no identifiers', () => {
    expect(compareBodies([1, 'a', { x: 1 }], [{ x: 2 }, 5, 'b'])).toEqual([]);
    expect(compareBodies([1, 'a'], ['b', 'c']).map((difference) => difference.kind)).toEqual([
      'missing',
      'extra',
    ]);
  });

  it('ignores repeated progress lines in task logs', () => {
    const log = (...lines: string[]) => lines.map((t, index) => ({ n: index + 1, t }));
    const progress = (percent: number) => `transferred ${percent} MiB of 100 MiB (${percent}.00%)`;
    expect(
      compareBodies(log(progress(2), 'TASK OK'), log(progress(2), progress(9), progress(50), 'TASK OK')),
    ).toEqual([]);
    expect(compareBodies(log('TASK OK'), log('TASK ERROR: no'))).toHaveLength(1);
  });

  it('compares values only if value comparison is enabled, and skips nondeterministic values', () => {
    const [item, other] = [
      { name: 'a', uptime: 1 },
      { name: 'b', uptime: 2 },
    ];
    expect(compareBodies(item, other)).toEqual([]);
    expect(compareBodies(item, other, { values: true }).map((difference) => difference.where)).toEqual([
      'name',
    ]);
  });

  const anyJson = fc
    .jsonValue({ maxDepth: 4 })
    .map((value) => z.json().parse(JSON.parse(JSON.stringify(value))));

  it('reports no differences between identical bodies', async () => {
    await fc.assert(fc.property(anyJson, (body) => compareBodies(body, body, { values: true }).length === 0));
  });

  it('reports an added top-level key', async () => {
    await fc.assert(
      fc.property(fc.dictionary(fc.string(), anyJson), anyJson, (body, value) => {
        const { added: _, ...rest } = body;
        const found = compareBodies(rest, { ...rest, added: value });
        expect(found).toMatchObject([{ kind: 'extra', where: 'added' }]);
      }),
    );
  });

  it('reports a value whose type changed', async () => {
    await fc.assert(
      fc.property(fc.dictionary(fc.string(), anyJson), fc.boolean(), (body, value) => {
        const found = compareBodies({ ...body, changed: 1 }, { ...body, changed: value });
        expect(found).toMatchObject([{ kind: 'type', where: 'changed' }]);
      }),
    );
  });
});

describe('formatDifference', () => {
  it('prints the recorded and replayed values as a diff', () => {
    const lines = formatDifference({
      kind: 'text',
      where: 'data.exitstatus',
      recorded: 'a\nb',
      replayed: 'c',
    });
    expect(lines).toEqual(['  @ data.exitstatus (text)', '  - a', '  - b', '  + c']);
  });
});
