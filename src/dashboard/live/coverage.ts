import { formatNumber } from '../texts/format.ts';
import type { Placement } from './fragments.ts';

/** The number of required placements (template and node pairs) with one status, as the server reports it. */
export interface PlacementCount {
  readonly status: Placement['status'];
  readonly cloneable: number;
  readonly required: number;
}

export interface Coverage {
  readonly cloneable: number;
  /** The required placements whose state is known. */
  readonly required: number;
  /** The required placements that the last scan did not reach. They may well be cloneable. */
  readonly unknown: number;
}

/** Adds up the counts or the single placements that the server reports. */
export function sumCoverage(
  items: readonly (PlacementCount | Pick<Placement, keyof PlacementCount>)[],
): Coverage {
  const total = { cloneable: 0, required: 0, unknown: 0 };
  for (const { status, cloneable, required } of items) {
    total[status === 'UNKNOWN' ? 'unknown' : 'required'] += Number(required);
    if (required) total.cloneable += Number(cloneable);
  }
  return total;
}

/** Formats coverage, as in `3 of 4`, `3 of 4, 2 unknown` or `Unknown`. Returns a dash if nothing is required. */
export function formatCoverage({ cloneable, required, unknown }: Coverage): string {
  if (required === 0) return unknown > 0 ? 'Unknown' : '–';
  const known = `${formatNumber(cloneable)} of ${formatNumber(required)}`;
  return unknown > 0 ? `${known}, ${formatNumber(unknown)} unknown` : known;
}
