import type { Placement } from './fragments.ts';

/** How many placements (template and node pairs) are required, and how many of those can be cloned. */
export interface Coverage {
  readonly cloneable: number;
  readonly required: number;
}

/** Adds up the counts or the single placements that the server reports. */
export function sumCoverage(
  items: readonly (Coverage | Pick<Placement, 'cloneable' | 'required'>)[],
): Coverage {
  const counted = items.filter(({ required }) => required);
  const sum = (name: keyof Coverage) => counted.reduce((total, item) => total + Number(item[name]), 0);
  return { cloneable: sum('cloneable'), required: sum('required') };
}
