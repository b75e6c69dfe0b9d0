import { filesize } from 'filesize';
import prettyMs from 'pretty-ms';
import { styled, type Text } from './text.ts';

/** `1 step`, `2 steps`. */
export function pluralize(amount: number, one: string, many = `${one}s`): string {
  return `${amount} ${amount === 1 ? one : many}`;
}

/** A word of the API (`NOT_POSSIBLE`) as people write it. */
export function formatEnum(code: string): string {
  return code.toLowerCase().replaceAll('_', ' ');
}

const successStates = new Set(['SUCCEEDED', 'DONE', 'READY', 'ONLINE']);
const errorStates = new Set(['FAILED', 'MISSING', 'OFFLINE', 'DEGRADED']);
const warningStates = new Set([
  'PARTIAL',
  'CANCELLED',
  'OUTDATED',
  'ORPHANED',
  'NOT_POSSIBLE',
  'UNKNOWN',
  'TAKING_BACK',
]);

/** A state of the API, in the colour of what it means. */
export function formatState(code: string): Text {
  const words = formatEnum(code);
  if (successStates.has(code)) return styled('green', words);
  if (errorStates.has(code)) return styled('red', words);
  return warningStates.has(code) ? styled('yellow', words) : words;
}

const secondsPerDay = 86_400;

/** A moment for people, seen from `now` (epoch milliseconds): `just now`, `5m ago`, `in 2h`; the date where it is long ago. */
export function formatRelative(time: Date, now: number): string {
  const seconds = Math.round((now - time.getTime()) / 1000);
  const distance = Math.abs(seconds);
  if (distance < 5) return seconds < 0 ? 'now' : 'just now';
  if (distance >= 30 * secondsPerDay) return time.toISOString().slice(0, 10);
  const text = prettyMs(distance * 1000, { compact: true });
  return seconds < 0 ? `in ${text}` : `${text} ago`;
}

/** Formats a size in binary units, with one decimal below 100: `1.5 GiB`, `123 MiB`. */
export function formatBytes(bytes: number | bigint): string {
  const { value, exponent } = filesize(bytes, { standard: 'iec', output: 'object' });
  return filesize(bytes, {
    standard: 'iec',
    round: exponent === 0 || Number(value) >= 100 ? 0 : 1,
    pad: true,
  });
}

/** Formats a duration with at most two units: `45s`, `3m 5s`, `2h 10m`. */
export function formatSeconds(seconds: number): string {
  const whole = Math.round(seconds);
  return whole > 0 ? prettyMs(whole * 1000, { unitCount: 2 }) : '0s';
}

/** Bytes on their way. */
export interface TransferProgress {
  readonly done: bigint;
  readonly total: bigint;
  /** Null or 0 when nothing comes just now. */
  readonly bytesPerSecond?: number | null;
}

/** `1.2 GiB of 8.0 GiB`, and of one unit `1.2 of 8.0 GiB`; empty where nothing is to be copied. */
export function formatBytesDone({ done, total }: TransferProgress): string {
  if (total === 0n) return '';
  const [amount = '', unit] = formatBytes(done).split(' ');
  const whole = formatBytes(total);
  return `${whole.endsWith(` ${unit ?? ''}`) ? amount : `${amount} ${unit ?? ''}`} of ${whole}`;
}

/** `105 MiB/s`; empty where nothing comes. */
export function formatRate({ bytesPerSecond }: TransferProgress): string {
  return bytesPerSecond ? `${formatBytes(bytesPerSecond)}/s` : '';
}

/** `1m 10s left`; empty where nobody can tell. */
export function formatTimeRemaining({ done, total, bytesPerSecond }: TransferProgress): string {
  if (!bytesPerSecond || total <= done) return '';
  return `${formatSeconds(Number(total - done) / bytesPerSecond)} left`;
}

/** `1.2 of 8.0 GiB, 105 MiB/s, 1m 10s left`; what is not known is left out. */
export function formatTransfer(transfer: TransferProgress): string {
  if (transfer.total === 0n) return '';
  return joinParts([formatBytesDone(transfer), formatRate(transfer), formatTimeRemaining(transfer)]);
}

/** Parts that are not empty, with commas between them. */
export function joinParts(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(', ');
}
