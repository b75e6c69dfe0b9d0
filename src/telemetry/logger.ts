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
import { formatForJournal, isJournal } from './journal.ts';
import { toPrintable, toPrintableStack, toSingleLine } from './printable.ts';
import { describeEntry, wrapEntry } from './readable-log.ts';

export type { Logger } from 'pino';

export interface LoggerOptions {
  readonly level: LevelWithSilent;
  /** The log format. `auto` selects `pretty` on a terminal, plain text in systemd's journal, and `json` otherwise. */
  readonly format: 'auto' | 'json' | 'pretty';
  /** The stream to write logs to. Defaults to stdout. */
  readonly output?: LogOutput;
  /** Maps an expected operational error to a `HubError`, which is logged without a stack trace. */
  readonly explain?: (error: unknown) => HubError | undefined;
}

/** A writable log destination, which may be a terminal. */
export interface LogOutput extends NodeJS.WritableStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  /** Returns whether the terminal supports color, respecting NO_COLOR. */
  hasColors?(): boolean;
}

/** Property names whose values are redacted in log entries, including in objects nested up to two levels. */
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
 * Creates a logger that redacts secrets and strips control characters. Write errors, such as a full disk or a
 * broken pipe, drop the line without affecting the process.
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
  if (options.format === 'auto' && isJournal(output, process.env))
    return pino(settings, writeTo(output, toJournalEntry));
  return pino(settings, isPretty ? prettify(output) : writeTo(output, sanitizeLine));
}

function createSerializer(explain: LoggerOptions['explain']) {
  return (error: unknown) => {
    const explained = explain?.(error);
    if (explained) return { code: explained.code, message: explained.message };
    if (!(error instanceof Error)) return error;
    const serialized = stdSerializers.err(error);
    // Lines of the message could pass for stack frames.
    if (serialized.message.includes('\n    at ')) serialized.stack = toSingleLine(serialized.stack);
    return serialized;
  };
}

/** Creates a logger that discards all output. */
export function createSilentLogger(): Logger {
  return pino({ level: 'silent' });
}

function prettify(output: LogOutput): DestinationStream {
  const stream = pretty({
    colorize: output.isTTY === true && output.hasColors?.() !== false,
    translateTime: 'SYS:HH:MM:ss',
    hideObject: true,
    messageFormat: describeEntry,
    destination: createTolerantStream(output),
  });
  return { write: (line) => void stream.write(sanitizeLine(line)) };
}

function writeTo(output: LogOutput, format: (line: string) => string): DestinationStream {
  ignoreWriteErrors(output);
  return { write: (line) => void output.write(format(line)) };
}

function toJournalEntry(line: string): string {
  const entry: Record<string, unknown> = JSON.parse(line, sanitizeValue);
  return formatForJournal(describeEntry(entry), String(entry['level']));
}

/** Fits entries to the terminal. Ignores write errors, because pino-pretty stops after the first one. */
function createTolerantStream(output: LogOutput): Writable {
  ignoreWriteErrors(output);
  return new Writable({
    decodeStrings: false,
    write: (chunk: string | Buffer, _encoding, done) =>
      void output.write(wrapEntry(chunk.toString(), output.columns), () => done()),
  });
}

function ignoreWriteErrors(output: LogOutput): void {
  // Loggers may share an output, which needs the listener only once.
  output.off('error', ignoreError).on('error', ignoreError);
}

function ignoreError(): void {
  // The logger cannot report its own write failure. The next line is written as usual.
}

/** Matches escaped and unescaped control characters in JSON. */
const controlCharacters = /\\[bfnrtu]|[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069\uFEFF]/;

/** Strips control characters from the strings in a JSON log line. Stack traces keep one line per frame. */
function sanitizeLine(line: string): string {
  if (!controlCharacters.test(line)) return line;
  const cleaned: unknown = JSON.parse(line, sanitizeValue);
  return `${JSON.stringify(cleaned)}\n`;
}

function sanitizeValue(key: string, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  return key === 'stack' ? toPrintableStack(value) : toPrintable(value);
}
