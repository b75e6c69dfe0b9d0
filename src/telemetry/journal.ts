/** Output for systemd's journal, which makes a record of each line and reads its priority from a `<N>` prefix. */
import { fstatSync } from 'node:fs';
import { toPrintable } from './printable.ts';

/** The syslog priority of each log level. */
const priorities: Record<string, number> = { fatal: 2, error: 3, warn: 4, info: 6, debug: 7, trace: 7 };

/** The journal starts a new record after 48 KiB, whose priority the text could set. A character has up to 3 bytes. */
const maxLineLength = 16_000;

/** Returns whether a stream is the one that `JOURNAL_STREAM` names. Redirected processes inherit the variable too. */
export function isJournal(output: object, environment: NodeJS.ProcessEnv): boolean {
  if (!environment['JOURNAL_STREAM'] || !('fd' in output) || typeof output.fd !== 'number') return false;
  const { dev, ino } = fstatSync(output.fd, { bigint: true });
  return environment['JOURNAL_STREAM'] === `${dev}:${ino}`;
}

/** Gives each line the priority of a log level. Strips control characters, and truncates very long lines. */
export function formatForJournal(text: string, level: string): string {
  const lines = text.split('\n').map(toPrintable).filter(Boolean);
  return lines
    .map((line) => (line.length > maxLineLength ? `${line.slice(0, maxLineLength)}…` : line))
    .map((line) => `<${priorities[level] ?? priorities['info']}>${line}\n`)
    .join('');
}
