import { formatDifference, type ExchangeResult } from './difference.ts';
import type { Exchange } from './recording.ts';
import type { ContractRun } from './run.ts';

/** Fraction of exchanges that must match. */
export const REQUIRED_RATIO = 0.97;

export interface Score {
  readonly matched: number;
  /** Exchanges in scope, matched or not. */
  readonly total: number;
  readonly outside: number;
  /** matched / total; 1 when nothing was in scope. */
  readonly ratio: number;
}

export function countScore(results: readonly ExchangeResult[]): Score {
  const matched = results.filter((result) => result.outcome === 'matched').length;
  const outside = results.filter((result) => result.outcome === 'outside').length;
  const total = results.length - outside;
  return { matched, total, outside, ratio: total === 0 ? 1 : matched / total };
}

/** Computes the score of each Proxmox VE version, in result order. */
export function countVersions(results: readonly ExchangeResult[]): Map<string, Score> {
  const versions = Map.groupBy(results, ({ exchange }) => exchange.pve);
  return new Map([...versions].map(([pve, own]) => [pve, countScore(own)]));
}

/** Returns whether every version reaches the required ratio. */
export function meetsThreshold(results: readonly ExchangeResult[]): boolean {
  return [...countVersions(results).values()].every(({ ratio }) => ratio >= REQUIRED_RATIO);
}

/** Formats the result lines: one per version if there are several, then the total. */
export function formatSummary({ results, unread }: ContractRun): string[] {
  const versions = [...countVersions(results)];
  const each = versions.map(([pve, score]) => `CONTRACT pve=${pve} ${formatScore(score)}`);
  const left = unread.length > 0 ? ` unread=${unread.length}` : '';
  return [...(each.length > 1 ? each : []), `CONTRACT ${formatScore(countScore(results))}${left}`];
}

/** Formats a score as `matched=578 total=579 …`. The ratio is rounded down to four decimals. */
export function formatScore(score: Score): string {
  const ratio = (Math.floor(score.ratio * 10_000) / 10_000).toFixed(4);
  return `matched=${score.matched} total=${score.total} outside=${score.outside} ratio=${ratio}`;
}

/**
 * Summarizes how many exchanges differ and how many of those have an earlier cause. Returns undefined if none
 * differ.
 */
export function describeDifferent(results: readonly ExchangeResult[]): string | undefined {
  const different = results.filter((result) => result.outcome === 'different');
  const following = different.filter((result) => result.follows !== undefined).length;
  return different.length === 0
    ? undefined
    : `${different.length} exchanges differ, ${following} of them because of an earlier one`;
}

/** Formats a differing result: its position, note, request, cause and diff. */
export function formatResult({ exchange, differences, follows }: ExchangeResult): string {
  const { note, request, pve } = exchange;
  const path = request.path.length > 120 ? `${request.path.slice(0, 117)}…` : request.path;
  const head = [`${describePosition(exchange)} (${pve}) ${note}`, `  ${request.method} ${path}`];
  const cause = follows === undefined ? [] : [`  follows from ${describePosition(follows)} ${follows.note}`];
  return [...head, ...cause, ...differences.flatMap(formatDifference)].join('\n');
}

function describePosition({ series, index }: Exchange): string {
  return `${series}:${index}`;
}
