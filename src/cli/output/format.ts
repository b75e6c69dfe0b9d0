import { filesize } from 'filesize';
import prettyMs from 'pretty-ms';
import { nameState, nameTemplateState } from '../../domain/state-names.ts';
import { styled, type Text } from './text.ts';

/** Formats a count with its noun: `1 step`, `2 steps`. */
export function pluralize(amount: number, singular: string, plural = `${singular}s`): string {
  return `${amount} ${amount === 1 ? singular : plural}`;
}

/** Formats an enum value for display: `ROLLING_BACK` becomes `rolling back`. */
export function formatEnum(code: string): string {
  return code.toLowerCase().replaceAll('_', ' ');
}

const successStates = new Set(['SUCCEEDED', 'DONE', 'READY', 'ONLINE']);
const errorStates = new Set(['FAILED', 'MISSING', 'OFFLINE', 'NODE_OFFLINE', 'DEGRADED']);
const warningStates = new Set([
  'PARTIAL',
  'CANCELLED',
  'OUTDATED',
  'ORPHANED',
  'DISPLACED',
  'UNVERIFIED',
  'UNTRUSTED',
  'DISK_MISSING',
  'MODIFIED',
  'BLOCKED',
  'UNKNOWN',
  'ROLLING_BACK',
]);

/** Formats a state, colored by severity. */
export function formatState(code: string, label = formatEnum(code)): Text {
  if (successStates.has(code)) return styled('green', label);
  if (errorStates.has(code)) return styled('red', label);
  return warningStates.has(code) ? styled('yellow', label) : label;
}

/** Returns the result of `nameState` in lower case. */
export function getStateLabel(code: string): string {
  return nameState(code).toLowerCase();
}

/** Returns the result of `nameTemplateState` in lower case. */
export function getTemplateStateLabel(code: string, template?: { readonly isBaseCopy: boolean }): string {
  return nameTemplateState(code, template).toLowerCase();
}

export function formatPlacementStatus(code: string): Text {
  return formatState(code, getStateLabel(code));
}

const secondsPerDay = 86_400;

/**
 * Formats a time relative to `now` (epoch milliseconds), such as `5m ago`. A time that is 30 or more days
 * away is formatted as a date.
 */
export function formatRelative(time: Date, now: number): string {
  const seconds = Math.round((now - time.getTime()) / 1000);
  const distance = Math.abs(seconds);
  if (distance < 5) return seconds < 0 ? 'now' : 'just now';
  if (distance >= 30 * secondsPerDay) return time.toISOString().slice(0, 10);
  const text = prettyMs(distance * 1000, { compact: true });
  return seconds < 0 ? `in ${text}` : `${text} ago`;
}

/** Formats a size in binary units: `1.5 GiB`, `123 MiB`. Values below 100 have one decimal place. */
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

/** Progress of a transfer, in bytes. */
export interface TransferProgress {
  readonly done: bigint;
  readonly total: bigint;
  /** The transfer rate, which is null or 0 while no data is being transferred. */
  readonly bytesPerSecond?: number | null;
}

/** Formats progress such as `1.2 of 8.0 GiB`. Returns an empty string if there is nothing to copy. */
export function formatBytesDone({ done, total }: TransferProgress): string {
  if (total === 0n) return '';
  const [amount = '', unit] = formatBytes(done).split(' ');
  const whole = formatBytes(total);
  return `${whole.endsWith(` ${unit ?? ''}`) ? amount : `${amount} ${unit ?? ''}`} of ${whole}`;
}

/** Formats a rate such as `105 MiB/s`. Returns an empty string if the transfer is idle. */
export function formatRate({ bytesPerSecond }: TransferProgress): string {
  return bytesPerSecond ? `${formatBytes(bytesPerSecond)}/s` : '';
}

/** Formats the remaining time, such as `1m 10s left`. Returns an empty string if there is no estimate. */
export function formatTimeRemaining({ done, total, bytesPerSecond }: TransferProgress): string {
  if (!bytesPerSecond || total <= done) return '';
  return `${formatSeconds(Number(total - done) / bytesPerSecond)} left`;
}

/** Formats a summary such as `1.2 of 8.0 GiB, 105 MiB/s, 1m 10s left`, omitting unknown parts. */
export function formatTransfer(transfer: TransferProgress): string {
  if (transfer.total === 0n) return '';
  return joinParts([formatBytesDone(transfer), formatRate(transfer), formatTimeRemaining(transfer)]);
}

export function joinParts(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(', ');
}

/** Formats a step's target node, including the cluster for cross-cluster transfers. */
export function formatStepTarget(step: {
  readonly targetNode: string;
  readonly remoteClusterId: string | null;
  readonly remoteNode: string | null;
}): string {
  const { targetNode, remoteClusterId, remoteNode } = step;
  if (remoteClusterId === null) return targetNode;
  return remoteNode === null ? remoteClusterId : `${remoteNode} (${remoteClusterId})`;
}

/** Formats a template's name with the node that it is copied to or built on. */
export function formatStepRoute(step: { kind?: string; name: string; targetNode: string }): string {
  return `${step.name} ${step.kind === 'BUILD' ? 'on' : '→'} ${step.targetNode}`;
}
