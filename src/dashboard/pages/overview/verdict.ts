import { sumCoverage, type PlacementCount } from '../../live/coverage.ts';
import { pluralize } from '../../texts/format.ts';
import type { Problem } from './problems.tsx';

export interface Verdict {
  /** Whether every node can clone its templates. */
  readonly answer: 'yes' | 'soon' | 'no' | 'unknown' | 'empty';
  /** The highest severity of the problems that nobody has acknowledged. */
  readonly state: Problem['severity'] | 'OK';
  readonly details: readonly string[];
}

const severities = ['ERROR', 'WARNING', 'INFO'] as const;

/** While one of these problems exists, even if acknowledged, the counts describe the past. */
const staleDataCodes = new Set(['SCAN_OVERDUE', 'SCANS_BEHIND', 'DATABASE_NOT_WRITABLE']);

/**
 * Decides what the first line of the home page says.
 *
 * @param isRunning - Whether a run is executing. Planned copies also wait through a pause or quiet hours.
 */
export function reachVerdict(
  counts: readonly PlacementCount[],
  problems: readonly Pick<Problem, 'code' | 'severity' | 'acknowledged'>[],
  isRunning: boolean,
): Verdict {
  const { cloneable, required, unknown } = sumCoverage(counts);
  // The counts can be a second older than the end of a run.
  const isMoving = isRunning || counts.some(({ status }) => status === 'IN_PROGRESS');
  const copying = sumCoverage(
    counts.filter(({ status }) => isMoving && (status === 'IN_PROGRESS' || status === 'WAITING')),
  );
  const lacking = required - cloneable;
  const channels = problems.filter(({ code }) => code.startsWith('CHANNEL_')).length;
  const open = problems.filter(({ acknowledged }) => !acknowledged);
  const state = severities.find((level) => open.some(({ severity }) => severity === level)) ?? 'OK';
  const isStale = problems.some(({ code }) => staleDataCodes.has(code));
  const isStuck = lacking > copying.required - copying.cloneable || channels > 0;
  const decide = (): Verdict['answer'] => {
    if (isStuck) return 'no';
    if (isStale || unknown > 0) return 'unknown';
    if (lacking > 0) return 'soon';
    return required > 0 ? 'yes' : 'empty';
  };
  const details = [
    isStale && 'The inventory may be out of date.',
    !isStale && lacking > 0 && `${pluralize(lacking, 'copy is', 'copies are')} not ready.`,
    unknown > 0 && `The state of ${pluralize(unknown, 'copy', 'copies')} is unknown.`,
    channels > 0 && `${pluralize(channels, 'channel')} cannot be cloned.`,
  ];
  return { answer: decide(), state, details: details.filter((detail) => detail !== false) };
}
