import { expect, test } from 'vitest';
import { readEvents } from '../../../src/dashboard/live/stream.ts';

function read(...parts: Uint8Array<ArrayBuffer>[]) {
  const stream = new ReadableStream<Uint8Array<ArrayBuffer>>({
    start: (control) => {
      for (const part of parts) control.enqueue(part);
      control.close();
    },
  });
  return Array.fromAsync(readEvents(stream));
}

test('the SSE parser handles events that span chunks and ignores comments', async () => {
  const bytes = new TextEncoder().encode(
    ':\n\nevent: next\ndata: {"name":"é"}\n\n:\n\nevent: complete\ndata:\n\n',
  );
  const expected = [
    { event: 'next', data: '{"name":"é"}' },
    { event: 'complete', data: '' },
  ];
  expect(await read(bytes)).toEqual(expected);
  expect(await read(...Array.from(bytes, (byte) => Uint8Array.of(byte)))).toEqual(expected);
});

test('the SSE parser supports CRLF line endings and multi-line data', async () => {
  const bytes = new TextEncoder().encode('event: next\r\ndata: a\r\ndata: b\r\n\r\n');
  expect(await read(bytes)).toEqual([{ event: 'next', data: 'a\nb' }]);
});
