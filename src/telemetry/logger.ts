import { Writable } from 'node:stream';
import {
  pino,
  stdSerializers,
  stdTimeFunctions,
  type DestinationStream,
  type LevelWithSilent,
  type Logger,
} from 'pino';
import pretty from 'pino-pretty';
import type { HubError } from '../lib/hub-error.ts';
import { rewriteCommandHints, type CommandHintOptions } from './command-hints.ts';
import { toPrintable, toPrintableLines } from './printable.ts';

export type { Logger } from 'pino';

export interface LoggerOptions {
  readonly level: LevelWithSilent;
  /** `auto` is pretty on a terminal and JSON elsewhere. */
  readonly format: 'auto' | 'json' | 'pretty';
  /** Where the lines go; default: standard output. */
  readonly output?: LogOutput;
  /** What an error means that is nobody's mistake: it is told in these words, without its stack. */
  readonly explain?: (error: unknown) => HubError | undefined;
}

/** A stream that may be a terminal. */
export interface LogOutput extends NodeJS.WritableStream, CommandHintOptions {
  readonly isTTY?: boolean;
  /** Of a terminal: whether colours are shown, which NO_COLOR forbids. */
  hasColors?(): boolean;
}

/** Keys whose values never reach a log, at the top and up to two levels below. */
const secretKeys = [
  'password',
  'token',
  'secret',
  'apiToken',
  'authorization',
  'cookie',
  'ticket',
  'csrfToken',
];
const redactedPaths = secretKeys.flatMap((key) => [key, `*.${key}`, `*.*.${key}`]);

/**
 * Makes the logger of a process: one line an event, secrets replaced by `***`, texts without control characters. What
 * cannot be written is lost, and nothing else: the disk may be full, or the reader gone.
 */
export function createLogger(options: LoggerOptions): Logger {
  const output = options.output ?? process.stdout;
  const isPretty = options.format === 'pretty' || (options.format === 'auto' && output.isTTY === true);
  const settings = {
    level: options.level,
    base: null,
    timestamp: stdTimeFunctions.isoTime,
    redact: { paths: redactedPaths, censor: '***' },
    formatters: { level: (label: string) => ({ level: label }) },
    serializers: { err: createSerializer(options.explain) },
  };
  return pino(settings, isPretty ? prettify(output) : writeTo(output));
}

function createSerializer(explain: LoggerOptions['explain']) {
  return (error: unknown) => {
    const explained = explain?.(error);
    if (explained) return { code: explained.code, message: explained.message.replaceAll('\n', ' ') };
    return error instanceof Error ? stdSerializers.err(error) : error;
  };
}

/** A logger that says nothing, for commands whose output is data. */
export function createSilentLogger(): Logger {
  return pino({ level: 'silent' });
}

function prettify(output: LogOutput): DestinationStream {
  const shown = pretty({
    colorize: output.isTTY === true && output.hasColors?.() !== false,
    translateTime: 'SYS:HH:MM:ss',
    singleLine: true,
    destination: createTolerantStream(output),
  });
  return { write: (line) => void shown.write(rewriteCommandHints(sanitizeLine(line), output)) };
}

function writeTo(output: LogOutput): DestinationStream {
  ignoreWriteErrors(output);
  return { write: (line) => void output.write(rewriteCommandHints(sanitizeLine(line), output)) };
}

/** An output for pino-pretty, which would end with the first line that cannot be written. */
function createTolerantStream(output: LogOutput): Writable {
  ignoreWriteErrors(output);
  return new Writable({
    decodeStrings: false,
    write: (chunk: string | Uint8Array, _encoding, done) => void output.write(chunk, () => done()),
  });
}

function ignoreWriteErrors(output: LogOutput): void {
  // Loggers may share an output, which needs the listener only once.
  output.off('error', ignoreError).on('error', ignoreError);
}

function ignoreError(): void {
  // The logger cannot report its own write failure. The next line is written as usual.
}

/** What a line of JSON has in it where a text holds a control character, escaped or not. */
const controlCharacters = /\\[bfnrtu]|[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069\uFEFF]/;

/** A line of the log, whose texts may come from anywhere, without control characters in them; stacks keep their lines. */
function sanitizeLine(line: string): string {
  if (!controlCharacters.test(line)) return line;
  const cleaned: unknown = JSON.parse(line, sanitizeValue);
  return `${JSON.stringify(cleaned)}\n`;
}

function sanitizeValue(key: string, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  return key === 'stack' ? toPrintableLines(value) : toPrintable(value);
}
