import { filesize } from 'filesize';
import prettyMs from 'pretty-ms';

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
export interface Transfer {
  readonly done: bigint;
  readonly total: bigint;
  /** Null or 0 when nothing comes just now. */
  readonly bytesPerSecond?: number | null;
}

/** `1.2 GiB of 8.0 GiB`, and of one unit `1.2 of 8.0 GiB`; empty where nothing is to be copied. */
export function formatShare({ done, total }: Transfer): string {
  if (total === 0n) return '';
  const [amount = '', unit] = formatBytes(done).split(' ');
  const whole = formatBytes(total);
  return `${whole.endsWith(` ${unit ?? ''}`) ? amount : `${amount} ${unit ?? ''}`} of ${whole}`;
}

/** `105 MiB/s`; empty where nothing comes. */
export function formatPace({ bytesPerSecond }: Transfer): string {
  return bytesPerSecond ? `${formatBytes(bytesPerSecond)}/s` : '';
}

/** `1m 10s left`; empty where nobody can tell. */
export function formatLeft({ done, total, bytesPerSecond }: Transfer): string {
  if (!bytesPerSecond || total <= done) return '';
  return `${formatSeconds(Number(total - done) / bytesPerSecond)} left`;
}

/** `1.2 of 8.0 GiB, 105 MiB/s, 1m 10s left`; what is not known is left out. */
export function formatTransfer(transfer: Transfer): string {
  if (transfer.total === 0n) return '';
  return joinParts([formatShare(transfer), formatPace(transfer), formatLeft(transfer)]);
}

/** Parts that are not empty, with commas between them. */
export function joinParts(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(', ');
}
