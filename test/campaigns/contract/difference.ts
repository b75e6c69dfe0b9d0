import type { Exchange } from './recording.ts';

export type DifferenceKind =
  | 'status'
  | 'reason'
  | 'header'
  | 'body'
  | 'missing'
  | 'extra'
  | 'type'
  | 'text'
  | 'value';

/** A difference between a recorded and a replayed response. */
export interface Difference {
  readonly kind: DifferenceKind;
  /** Path within the response, such as `data[vmid=101].name`. */
  readonly where: string;
  /** Formatted value from the recording. Absent for `extra`. */
  readonly recorded?: string;
  /** Formatted value from the simulator. Absent for `missing`. */
  readonly replayed?: string;
}

/** Formats a difference as diff lines: `-` for the recording and `+` for the simulator. */
export function formatDifference(difference: Difference): string[] {
  const { kind, where, recorded, replayed } = difference;
  const expected = recorded === undefined ? [] : recorded.split('\n').map((line) => `  - ${line}`);
  const actual = replayed === undefined ? [] : replayed.split('\n').map((line) => `  + ${line}`);
  return [`  @ ${where} (${kind})`, ...expected, ...actual];
}

export interface ExchangeResult {
  readonly exchange: Exchange;
  /** `outside` means that the endpoint is unsupported and the simulator returned 501. */
  readonly outcome: 'matched' | 'different' | 'outside';
  readonly differences: readonly Difference[];
  /** The earlier exchange that caused the differences. */
  readonly follows?: Exchange;
}
