/** Lays out the timeline of a run. */
import type { StepRow } from '../../live/fragments.ts';
import { compareNames } from '../../texts/format.ts';
import { findRoute, type RoutedStep } from './run-model.ts';

/** The height of a row of bars and the gap between two lanes, in rem. The gap must match the stylesheet. */
export const lineHeight = 1.5;
const laneGap = 0.75;

/** The position of a step on the timeline. */
export interface Segment<Step> {
  readonly step: Step;
  /** The step's offset from the start of the timeline, as a percentage of the timeline's length. */
  readonly start: number;
  /** The step's duration, as a percentage of the timeline's length. */
  readonly length: number;
  /** Zero-based row within the node's lane. Overlapping steps are drawn on separate rows. */
  readonly line: number;
  readonly sender: string | undefined;
  /**
   * How far the nearer edge of the sender's lane is above the middle of the bar, in rem. Negative if it is below, and 0
   * without a sender. The sender's dot is drawn on that edge, where it covers no label.
   */
  readonly rise: number;
}

type TimedStep = RoutedStep & Pick<StepRow, 'finishedAt'>;

/**
 * Arranges the steps that have started into one lane, a horizontal band, per node that sends or receives. `from` and
 * `to` are epoch milliseconds, and `span` is the axis length in milliseconds.
 */
export function arrangeLanes<Step extends TimedStep>(
  steps: readonly Step[],
  { from, to, span = to - from }: { from: number; to: number; span?: number },
): { node: string; lines: number; segments: Segment<Step>[] }[] {
  const toPercent = (milliseconds: number) => (milliseconds / Math.max(1, span)) * 100;
  const started = steps
    .flatMap((step) =>
      step.startedAt === null ? [] : [{ step, begin: Date.parse(step.startedAt), ...findRoute(step) }],
    )
    .sort((a, b) => a.begin - b.begin);
  const received = Map.groupBy(started, ({ receiver }) => receiver);
  const nodes = new Set([...received.keys(), ...started.flatMap(({ sender }) => sender ?? [])]);
  const bounds = new Map<string | undefined, { top: number; bottom: number }>();
  let nextTop = 0;
  const lanes = [...nodes].sort(compareNames).map((node) => {
    /** The end time of the last step in each row of the lane. */
    const ends: number[] = [];
    const bars = (received.get(node) ?? []).map(({ step, begin, sender }) => {
      // A step may have started after the last tick of the page clock.
      const end = Math.max(begin, step.finishedAt === null ? to : Date.parse(step.finishedAt));
      const free = ends.findIndex((last) => last <= begin);
      const line = free === -1 ? ends.length : free;
      ends[line] = end;
      return {
        step,
        sender,
        line,
        start: Math.min(100, toPercent(begin - from)),
        length: toPercent(end - begin),
      };
    });
    const [top, lines] = [nextTop, Math.max(1, ends.length)];
    bounds.set(node, { top, bottom: top + lines * lineHeight });
    nextTop += lines * lineHeight + laneGap;
    return { node, top, lines, bars };
  });
  return lanes.map(({ node, top, lines, bars }) => {
    const segments = bars.map((bar) => {
      const middle = top + (bar.line + 0.5) * lineHeight;
      const lane = bounds.get(bar.sender);
      if (lane === undefined) return { ...bar, rise: 0 };
      return { ...bar, rise: middle - (lane.top < top ? lane.bottom : lane.top) };
    });
    return { node, lines, segments };
  });
}
