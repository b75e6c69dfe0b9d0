import { PassThrough, Writable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { expect, it, vi } from 'vitest';
import { Secret } from '../../src/config/secret.ts';
import { createLogger } from '../../src/telemetry/logger.ts';

function capture(isTTY = false) {
  const chunks: string[] = [];
  const output = Object.assign(new PassThrough(), { isTTY });
  output.on('data', (chunk: Buffer) => chunks.push(chunk.toString()));
  return { output, read: () => chunks.join('') };
}

it('the logger writes one JSON line per event', () => {
  const { output, read } = capture();
  const logger = createLogger({ level: 'info', format: 'auto', output });
  logger.info({ clusterId: 'lab' }, 'Template replication startup');
  logger.debug('not shown');
  const lines = read().trimEnd().split('\n');
  expect(lines).toHaveLength(1);
  expect(JSON.parse(lines[0] ?? '')).toEqual({
    level: 'info',
    time: expect.stringMatching(/^\d{4}-\d\d-\d\dT/),
    clusterId: 'lab',
    msg: 'Template replication startup',
  });
});

it('the logger replaces secrets with ***', () => {
  const { output, read } = capture();
  const logger = createLogger({ level: 'info', format: 'json', output });
  logger.info(
    { password: 'hunter2', request: { headers: { authorization: 'hunter3' } }, key: new Secret('hunter4') },
    'x',
  );
  expect(read()).not.toContain('hunter');
  expect(JSON.parse(read())).toMatchObject({ password: '***', key: '***' });
});

it('the logger pretty-prints if its output is a terminal', async () => {
  const { output, read } = capture(true);
  createLogger({ level: 'info', format: 'auto', output }).info('Template replication startup');
  await new Promise((resolve) => setImmediate(resolve));
  expect(read()).toContain('Template replication startup');
  expect(() => JSON.parse(read())).toThrow(SyntaxError);
});

async function logOnTerminal(fields: object, message: string): Promise<string[]> {
  const { output, read } = capture(true);
  createLogger({ level: 'info', format: 'auto', output: Object.assign(output, { columns: 80 }) }).warn(
    fields,
    message,
  );
  await new Promise((resolve) => setImmediate(resolve));
  return stripVTControlCharacters(read()).trimEnd().split('\n');
}

it('a terminal gets the fields that have a value, without JSON or secrets', async () => {
  const fields = { run: { id: 4, code: null }, nodes: ['pve1', 'pve2'], reasons: {}, token: 'hunter2' };
  expect(await logOnTerminal(fields, 'Done')).toEqual([
    expect.stringMatching(/WARN: Done run\.id=4 nodes="pve1, pve2" token=\*\*\*$/),
  ]);
});

it('a long entry is broken between words, and indented', async () => {
  const lines = await logOnTerminal({ reason: 'no space left '.repeat(12) }, 'Copy failed');
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  expect(lines.slice(1)).toEqual([expect.stringMatching(/^ {4}\w/), expect.stringMatching(/^ {4}\w/)]);
});

it('a terminal gets the stack trace of an error', async () => {
  expect((await logOnTerminal({ err: new Error('broken') }, 'Failed')).join('\n')).toMatch(
    /^ +Error: broken\n +at /m,
  );
});

it.each(['json', 'pretty'] as const)(
  'the logger strips control characters from %s output',
  async (format) => {
    const { output, read } = capture();
    const logger = createLogger({ level: 'info', format, output });
    logger.info(
      { name: '\u001B[31mevil\u001B[0m', err: new Error('no\u0007\nsecond line') },
      'a\u001B[2J of\nb',
    );
    await new Promise((resolve) => setImmediate(resolve));
    expect(read()).toContain('evil');
    expect(read().replaceAll('\n', '')).not.toMatch(/\p{Cc}|\\u00[01]/u);
  },
);

it('the message of an error cannot add lines to its stack trace', () => {
  const { output, read } = capture();
  createLogger({ level: 'info', format: 'json', output }).error({ err: new Error('a\npveum') }, 'x');
  expect(JSON.parse(read())).toMatchObject({
    err: { stack: expect.stringMatching(/^Error: a pveum\n +at /) },
  });
});

it.each(['json', 'pretty'] as const)(
  'the logger in %s format survives an error of its output stream',
  async (format) => {
    const written: string[] = [];
    const output = new Writable({
      write: (chunk: Buffer, _encoding, done) => {
        written.push(chunk.toString());
        done(new Error('the reader is gone'));
      },
    });
    const emit = vi.spyOn(output, 'emit');
    const logger = createLogger({ level: 'info', format, output });
    logger.info('first');
    await vi.waitUntil(() => output.closed);
    logger.info('second');
    expect(written).toEqual([expect.stringContaining('first')]);
    // Emitting an error throws if nothing listens to it.
    const index = emit.mock.calls.findIndex(([event]) => event === 'error');
    expect(emit.mock.results[index]).toEqual({ type: 'return', value: true });
  },
);

it.each(['json', 'pretty'] as const)(
  'loggers in %s format add only one error listener to a shared output stream',
  (format) => {
    const output = new PassThrough();
    createLogger({ level: 'info', format, output });
    createLogger({ level: 'info', format, output });
    expect(output.listenerCount('error')).toBe(1);
  },
);
