import { closeSync, fstatSync, openSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { runCli } from '../../src/cli/program.ts';
import { Secret } from '../../src/config/secret.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { createLogger, type LoggerOptions } from '../../src/telemetry/logger.ts';

afterEach(() => vi.unstubAllEnvs());

/** Captures a stream that has the descriptor of a file, and gives that file's `JOURNAL_STREAM`. */
function openStream(file = import.meta.filename) {
  const fd = openSync(file, 'r');
  onTestFinished(() => closeSync(fd));
  const { dev, ino } = fstatSync(fd, { bigint: true });
  const output = Object.assign(new PassThrough({ highWaterMark: 2 ** 20 }), { fd });
  // Without a size, Node.js 26 returns only the first chunk.
  const readLines = () => String(output.read(output.readableLength)).split('\n').slice(0, -1);
  return { output, readLines, identity: `${dev}:${ino}` };
}

function logToJournal(format: LoggerOptions['format'] = 'auto') {
  const { output, readLines, identity } = openStream();
  vi.stubEnv('JOURNAL_STREAM', identity);
  return { logger: createLogger({ level: 'trace', format, output }), readLines };
}

describe('a log entry in the journal', () => {
  it('has its priority, the message and the fields, and nothing else', () => {
    const { logger, readLines } = logToJournal();
    for (const level of ['fatal', 'error', 'warn', 'info', 'debug', 'trace'] as const)
      logger[level]({ clusterId: 'lab' }, 'Scan ended');
    expect(readLines()).toEqual(
      [2, 3, 4, 6, 7, 7].map((priority) => `<${priority}>Scan ended clusterId=lab`),
    );
  });

  it('has the priority on each line of a stack trace', () => {
    const { logger, readLines } = logToJournal();
    logger.error({ err: new Error('boom') }, 'Scan failed');
    const [first, heading, ...frames] = readLines();
    expect([first, heading]).toEqual([
      '<3>Scan failed err.type=Error err.message=boom',
      '<3>    Error: boom',
    ]);
    expect(frames.length).toBeGreaterThan(0);
    for (const frame of frames) expect(frame).toMatch(/^<3> {4}at /);
  });

  it('has no secrets', () => {
    const { logger, readLines } = logToJournal();
    logger.info({ request: { token: 'hunter2' }, key: new Secret('hunter3') }, 'Sent');
    expect(readLines()).toEqual(['<6>Sent request.token=*** key=***']);
  });

  it.for(['\n', '\r', '\0', '\u2028', '\u001B[31m\n', '\n    at '])('is not split by %j', (separator) => {
    const { logger, readLines } = logToJournal();
    const text = `<0>a${separator}<0>forged`;
    logger.warn({ [text]: text, err: new Error(text, { cause: new Error(text) }) }, text);
    const lines = readLines();
    expect(lines[0]).toMatch(/^<4><0>a.*forged/);
    for (const line of lines) expect(line).toMatch(/^<4>(?!\s*(at )?<0>forged)\P{Cc}+$/u);
  });

  it.for(['x', '€', '😀'])('fits into one record if it is a long run of %s', (character) => {
    const { logger, readLines } = logToJournal();
    logger.info(`${character.repeat(50_000)}<0>forged`);
    const [line = '', ...others] = readLines();
    expect(others).toEqual([]);
    expect(line).toMatch(/^<6>.+…$/);
    expect(Buffer.byteLength(line)).toBeLessThan(48 * 1024);
  });

  it('is JSON if that format is chosen', () => {
    const { logger, readLines } = logToJournal('json');
    logger.warn('Scan failed');
    expect(JSON.parse(readLines().join(''))).toMatchObject({ level: 'warn', msg: 'Scan failed' });
  });
});

it('a redirected log stays JSON although the process inherits JOURNAL_STREAM', () => {
  vi.stubEnv('JOURNAL_STREAM', openStream().identity);
  const { output, readLines } = openStream(import.meta.dirname);
  createLogger({ level: 'info', format: 'auto', output }).info('Scan ended');
  expect(JSON.parse(readLines().join(''))).toMatchObject({ msg: 'Scan ended' });
});

describe('a failed start', () => {
  async function serve(args: string[], variables: Record<string, string> = {}): Promise<string[]> {
    const { output, readLines, identity } = openStream();
    const code = await runCli(['serve', '--clusters', 'missing.yaml', ...args], {
      environment: { JOURNAL_STREAM: identity, ...variables },
      folder: import.meta.dirname,
      stdout: new PassThrough(),
      stderr: output,
      clock: systemClock,
      random: () => 0,
      signal: new AbortController().signal,
    });
    const lines = readLines();
    expect(code).not.toBe(0);
    expect(lines.length).toBeGreaterThan(0);
    return lines;
  }

  it('has the priority of an error on each line', async () => {
    const lines = [await serve([]), await serve(['--prot']), await serve([], { LOG_FORMAT: 'jsno' })];
    for (const line of lines.flat()) expect(line).toMatch(/^<3>./);
  });

  it('has no priority with --json, with LOG_FORMAT=json, or on another stream', async () => {
    const lines = [
      await serve(['--json']),
      await serve([], { LOG_FORMAT: 'JSON' }),
      await serve([], { JOURNAL_STREAM: '1:1' }),
    ];
    for (const line of lines.flat()) expect(line).not.toMatch(/^</);
  });
});
