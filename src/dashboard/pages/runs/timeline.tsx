import { scaleUtc } from 'd3-scale';
import { nameState } from '../../../domain/state-names.ts';
import { useIncrementalCount } from '../../components/hooks.ts';
import { Legend } from '../../components/legend.tsx';
import { memo } from '../../components/memo.tsx';
import { Card } from '../../components/page.tsx';
import { now } from '../../live/connection.ts';
import type { RunRow, StepRow } from '../../live/fragments.ts';
import { formatDuration } from '../../texts/format.ts';
import { arrangeLanes, lineHeight, type Segment } from './lanes.ts';
import { findRoute } from './run-model.ts';

/** The length of the shortest bar that has room for a name, as a percentage of the timeline's length. */
const minLabelledLength = 4;

interface StepTimelineProps {
  readonly run: Pick<RunRow, 'startedAt' | 'finishedAt'>;
  readonly steps: readonly StepRow[];
}

const legend = [
  { label: 'Sender', sample: 'sender' },
  { label: 'Done', sample: 'step-bar is-done' },
  { label: 'Running', sample: 'step-bar is-running' },
  { label: 'Failed', sample: 'step-bar is-failed' },
  { label: 'Cancelled', sample: 'step-bar is-cancelled' },
];

/** The number of `hue-` classes in the stylesheet. Further templates repeat the colors. */
const hues = 8;

/**
 * Renders a Gantt chart of the steps, with one lane per node, one color per template, and a line from each sender to
 * its receiver. Each bar has an accessible label.
 */
export function StepTimeline({ run: { startedAt, finishedAt }, steps }: StepTimelineProps) {
  const started = steps.filter((step) => step.startedAt !== null);
  const shown = useIncrementalCount(started.length, 50);
  if (startedAt === null || started.length === 0) return null;
  const from = Date.parse(startedAt);
  const to = finishedAt === null ? now.value : Date.parse(finishedAt);
  const span = finishedAt === null ? roundUpSpan(to - from) : to - from;
  const sources = [...new Set(steps.map(({ sourceVmid }) => sourceVmid))];
  return (
    <Card title="Timeline" actions={<Legend items={listLegendItems(started)} />}>
      <ul class="strip">
        {arrangeLanes(started.slice(0, shown), { from, to, span }).map(({ node, lines, segments }) => (
          <li key={node}>
            <span>{node}</span>
            <ul style={{ blockSize: `${lines * lineHeight}rem` }}>
              {segments.map((segment) => (
                <SegmentBar
                  key={segment.step.id}
                  {...segment}
                  span={span}
                  hue={sources.indexOf(segment.step.sourceVmid) % hues}
                />
              ))}
            </ul>
          </li>
        ))}
        <TimeAxis duration={span} />
      </ul>
    </Card>
  );
}

/** Explains only what the steps show. */
function listLegendItems(steps: readonly StepRow[]) {
  const samples = new Set(steps.map(({ phase }) => `step-bar ${getPhaseClass(phase)}`));
  if (steps.some((step) => findRoute(step).sender !== undefined)) samples.add('sender');
  return legend.filter(({ sample }) => samples.has(sample));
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

const SegmentBar = memo(function SegmentBar(props: Segment<StepRow> & { span: number; hue: number }) {
  const { step, start, length, line, sender, rise, span, hue } = props;
  const { name, phase } = step;
  const subject = sender === undefined ? name : `${name} from ${sender}`;
  const summary = `${subject}: ${nameState(phase)}, started after ${formatDuration((start * span) / 100)}, took ${formatDuration((length * span) / 100)}`;
  const position = {
    insetInlineStart: `${start}%`,
    inlineSize: `${length}%`,
    insetBlockStart: `${line * lineHeight}rem`,
  };
  return (
    <li class={`step-bar hue-${hue} ${getPhaseClass(phase)}`} style={position} title={summary}>
      {rise !== 0 && (
        <i class={rise > 0 ? 'edge down' : 'edge up'} style={{ blockSize: `${Math.abs(rise)}rem` }} />
      )}
      {length >= minLabelledLength && <span aria-hidden="true">{name}</span>}
      <span class="hidden">{summary}</span>
    </li>
  );
});

function getPhaseClass(phase: StepRow['phase']): string {
  if (phase === 'DONE') return 'is-done';
  if (phase === 'FAILED') return 'is-failed';
  return phase === 'CANCELLED' ? 'is-cancelled' : 'is-running';
}
