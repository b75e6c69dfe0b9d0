import { scaleUtc } from 'd3-scale';
import { Legend } from '../../components/chart.tsx';
import { useIncrementalCount } from '../../components/hooks.ts';
import { memo } from '../../components/memo.tsx';
import { Card } from '../../components/page.tsx';
import { now } from '../../live/connection.ts';
import type { RunRow, StepRow } from '../../live/fragments.ts';
import { compareNames, formatDuration, formatEnum } from '../../texts/format.ts';

/** The length of the shortest bar that has room for a name, as a percentage of the timeline's length. */
const minLabelledLength = 4;

interface StepTimelineProps {
  readonly run: Pick<RunRow, 'startedAt' | 'finishedAt'>;
  readonly steps: readonly StepRow[];
}

const legendLabels = { good: 'Done', busy: 'Running', bad: 'Failed', cancelled: 'Cancelled' };

/** Renders a Gantt chart of the steps with one lane per node. Each bar has an accessible label. */
export function StepTimeline({ run: { startedAt, finishedAt }, steps }: StepTimelineProps) {
  const started = steps.filter((step) => step.startedAt !== null);
  const shown = useIncrementalCount(started.length, 50);
  if (startedAt === null || started.length === 0) return null;
  const from = Date.parse(startedAt);
  const to = finishedAt === null ? now.value : Date.parse(finishedAt);
  const span = finishedAt === null ? roundUpSpan(to - from) : to - from;
  return (
    <Card
      title="Timeline"
      actions={<Legend items={Object.entries(legendLabels).map(([color, label]) => ({ color, label }))} />}
    >
      <ul class="strip">
        {arrangeLanes(started.slice(0, shown), { from, to, span }).map(({ node, lines, segments }) => (
          <li key={node}>
            <span>{node}</span>
            <ul style={{ blockSize: `${lines * 1.5}rem` }}>
              {segments.map((segment) => (
                <SegmentBar key={segment.step.id} {...segment} span={span} />
              ))}
            </ul>
          </li>
        ))}
        <TimeAxis duration={span} />
      </ul>
    </Card>
  );
}

/**
 * Returns the axis length of an active run, in milliseconds. The axis grows by a quarter at a time, so that the
 * bars of finished steps do not move every second.
 */
function roundUpSpan(elapsed: number): number {
  return 1.25 ** Math.ceil(Math.log(Math.max(10_000, elapsed)) / Math.log(1.25));
}

/** Renders the time since the start of the run. `duration` is in milliseconds. */
function TimeAxis({ duration }: { duration: number }) {
  const scale = scaleUtc([0, Math.max(1, duration)], [0, 100]);
  const ticks = scale
    .ticks(4)
    .map(Number)
    .filter((tick) => tick % 1000 === 0 && scale(tick) < 90);
  return (
    <li aria-hidden="true">
      <div class="time-axis">
        {ticks.map((tick) => (
          <small key={tick} style={{ insetInlineStart: `${scale(tick)}%` }}>
            {formatDuration(tick)}
          </small>
        ))}
      </div>
    </li>
  );
}

const SegmentBar = memo(function SegmentBar(props: Segment<StepRow> & { span: number }) {
  const { step, start, length, line, span } = props;
  const { name, phase } = step;
  const summary = `${name}: ${formatEnum(phase)}, started after ${formatDuration((start * span) / 100)}, took ${formatDuration((length * span) / 100)}`;
  const position = {
    insetInlineStart: `${start}%`,
    inlineSize: `${length}%`,
    insetBlockStart: `${line * 1.5}rem`,
  };
  return (
    <li class={getPhaseClass(phase)} style={position} title={summary}>
      {length >= minLabelledLength && <span aria-hidden="true">{name}</span>}
      <span class="hidden">{summary}</span>
    </li>
  );
});

function getPhaseClass(phase: StepRow['phase']): string {
  if (phase === 'DONE') return 'good';
  if (phase === 'FAILED') return 'bad';
  return phase === 'CANCELLED' ? 'cancelled' : 'busy';
}

/** The position of a step on the timeline. */
export interface Segment<Step> {
  readonly step: Step;
  /** The step's offset from the start of the timeline, as a percentage of the timeline's length. */
  readonly start: number;
  /** The step's duration, as a percentage of the timeline's length. */
  readonly length: number;
  /** Zero-based row within the node's lane. Overlapping steps are drawn on separate rows. */
  readonly line: number;
}

type TimedStep = Pick<StepRow, 'targetNode' | 'startedAt' | 'finishedAt'>;

/**
 * Arranges the steps that have started into one lane, a horizontal band, per target node. `from` and `to`
 * are epoch milliseconds, and `span` is the axis length in milliseconds.
 */
export function arrangeLanes<Step extends TimedStep>(
  steps: readonly Step[],
  { from, to, span = to - from }: { from: number; to: number; span?: number },
) {
  const all = Math.max(1, span);
  const started = steps
    .flatMap((step) => (step.startedAt === null ? [] : [{ step, begin: Date.parse(step.startedAt) }]))
    .sort((a, b) => a.begin - b.begin);
  const nodes = Map.groupBy(started, ({ step }) => step.targetNode);
  return [...nodes]
    .sort(([a], [b]) => compareNames(a, b))
    .map(([node, group]) => {
      /** The end time of the last step in each row of the timeline lane. */
      const ends: number[] = [];
      const segments = group.map(({ step, begin }) => {
        // A step may have started after the last tick of the page clock.
        const end = Math.max(begin, step.finishedAt === null ? to : Date.parse(step.finishedAt));
        const free = ends.findIndex((last) => last <= begin);
        const line = free === -1 ? ends.length : free;
        ends[line] = end;
        return {
          step,
          start: Math.min(100, ((begin - from) / all) * 100),
          length: ((end - begin) / all) * 100,
          line,
        };
      });
      return { node, lines: ends.length, segments };
    });
}
