/** Number and date formatters that use the browser locale. */
import { filesize } from 'filesize';
import prettyMs from 'pretty-ms';

export { compareNames } from '../../domain/natural-order.ts';

const integerFormat = new Intl.NumberFormat(undefined, { maximumFractionDigits: 0 });
const ageFormat = new Intl.RelativeTimeFormat(undefined, { numeric: 'auto', style: 'short' });
const dateTimeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
const dayFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'full' });
const timeFormat = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });

/** Length of each time unit in seconds, longest first. */
const units = [
  ['year', 31_557_600],
  ['month', 2_629_800],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
] as const;

export function formatNumber(value: number): string {
  return integerFormat.format(value);
}

/** Formats a count with its noun: "1 copy", "2 copies". */
export function pluralize(count: number, singular: string, plural = `${singular}s`): string {
  return `${formatNumber(count)} ${count === 1 ? singular : plural}`;
}

/** Formats a size: `8.4 GiB`. The API sends very large numbers as strings. */
export function formatBytes(value: number | string): string {
  return filesize(value, { standard: 'iec', round: 1, locale: true });
}

export function formatRate(bytesPerSecond: number): string {
  return `${formatBytes(bytesPerSecond)}/s`;
}

/** Formats a duration with at most two units: `2m 5s`. */
export function formatDuration(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1000);
  return seconds > 0 ? prettyMs(seconds * 1000, { unitCount: 2, hideYear: true }) : '0s';
}

/** Formats a relative time such as `5 min. ago`. Both arguments are in epoch milliseconds. */
export function formatAge(time: number, now: number): string {
  const seconds = (time - now) / 1000;
  const [unit, length] = units.find(([, size]) => Math.abs(seconds) >= size) ?? units[5];
  return Math.abs(seconds) < 5
    ? ageFormat.format(0, 'second')
    : ageFormat.format(Math.trunc(seconds / length), unit);
}

export function formatDateTime(time: number): string {
  return dateTimeFormat.format(time);
}

/** Formats a full date: `Friday, 18 December 2026`. */
export function formatDay(time: number): string {
  return dayFormat.format(time);
}

export function formatTime(time: number): string {
  return timeFormat.format(time);
}
