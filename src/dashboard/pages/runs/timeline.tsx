import { scaleUtc } from 'd3-scale';
import { useState } from 'preact/hooks';
import { nameState } from '../../../domain/state-names.ts';
import { useIncrementalCount } from '../../components/hooks.ts';
import { Legend } from '../../components/legend.tsx';
import { memo } from '../../components/memo.tsx';
import { Card } from '../../components/page.tsx';
import { Select } from '../../components/selectors.tsx';
import { now } from '../../live/connection.ts';
import type { RunRow, StepRow } from '../../live/fragments.ts';
import { compareNames, formatDuration } from '../../texts/format.ts';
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

/** The lines of more templates than this are too tangled to follow. */
const maxTemplatesWithLines = 2;

/**
 * Renders a Gantt chart of the steps, with one lane per node, one color per template, and a line from each sender to
 * its receiver. If the run has many templates, only the selected one has lines. Each bar has an accessible label.
 */
export function StepTimeline({ run: { startedAt, finishedAt }, steps }: StepTimelineProps) {
  const [choice, choose] = useState('');
  const started = steps.filter((step) => step.startedAt !== null);
  const shown = useIncrementalCount(started.length, 50);
  if (startedAt === null || started.length === 0) return null;
  const from = Date.parse(startedAt);
  const to = finishedAt === null ? now.value : Date.parse(finishedAt);
  const span = finishedAt === null ? roundUpSpan(to - from) : to - from;
  const sources = [...new Set(steps.map(getTemplateKey))];
  const hasSenders = started.some((step) => findRoute(step).sender !== undefined);
  const isSelectable = hasSenders && sources.length > maxTemplatesWithLines;
  const selected = isSelectable && sources.includes(choice) ? choice : undefined;
  const actions = (
    <>
      <Legend items={listLegendItems(started, isSelectable ? selected !== undefined : hasSenders)} />
      {isSelectable && (
        <Select label="Show senders" value={selected} choices={listChoices(started)} change={choose} />
      )}
    </>
  );
  return (
    <Card title="Timeline" class="run-timeline" actions={actions}>
      <ul class={isSelectable ? 'strip is-selectable' : 'strip'}>
        {arrangeLanes(started.slice(0, shown), { from, to, span }).map(({ node, lines, segments }) => (
          <li key={node}>
            <span>{node}</span>
            <ul style={{ blockSize: `${lines * lineHeight}rem` }}>
              {segments.map((segment) => (
                <SegmentBar
                  key={segment.step.id}
                  {...segment}
                  span={span}
                  hue={sources.indexOf(getTemplateKey(segment.step)) % hues}
                  isSelected={getTemplateKey(segment.step) === selected}
                  isDimmed={selected !== undefined && getTemplateKey(segment.step) !== selected}
                  select={isSelectable ? choose : undefined}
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

function getTemplateKey({ sourceVmid }: StepRow): string {
  return String(sourceVmid);
}

/** Lists one dropdown option per template, under the name of its first bar. */
function listChoices(steps: readonly StepRow[]): (readonly [key: string, label: string])[] {
  const templates = [...Map.groupBy(steps, getTemplateKey)]
    .map(([key, [first]]) => [key, first?.name ?? key] as const)
    .sort(([, a], [, b]) => compareNames(a, b));
  return [['', 'Select a template'], ...templates];
}

/** Explains only what the steps show. */
function listLegendItems(steps: readonly StepRow[], hasLines: boolean) {
  const samples = new Set(steps.map(({ phase }) => `step-bar ${getPhaseClass(phase)}`));
  if (hasLines) samples.add('sender');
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

interface SegmentBarProps extends Segment<StepRow> {
  readonly span: number;
  readonly hue: number;
  readonly isSelected: boolean;
  /** Whether another template is selected. */
  readonly isDimmed: boolean;
  /** Selects a template, or none if the key is empty. Undefined if every template has its lines anyway. */
  readonly select: ((key: string) => void) | undefined;
}

const SegmentBar = memo(function SegmentBar(props: SegmentBarProps) {
  const { step, start, length, line, sender, rise, span, hue, isSelected, isDimmed, select } = props;
  const hasLine = rise !== 0 && (isSelected || select === undefined);
  const { name, phase } = step;
  const subject = sender === undefined ? name : `${name} from ${sender}`;
  const summary = `${subject}: ${nameState(phase)}, started after ${formatDuration((start * span) / 100)}, took ${formatDuration((length * span) / 100)}`;
  const position = {
    insetInlineStart: `${start}%`,
    inlineSize: `${length}%`,
    insetBlockStart: `${line * lineHeight}rem`,
  };
  // A run can have hundreds of bars, so they are not tab stops. The dropdown makes the same selection by keyboard.
  return (
    <li
      class={`step-bar ${isDimmed ? 'is-dimmed' : `hue-${hue}`} ${getPhaseClass(phase)}`}
      style={position}
      title={summary}
      onClick={() => select?.(isSelected ? '' : getTemplateKey(step))}
    >
      {hasLine && (
        <i class={rise > 0 ? 'edge down' : 'edge up'} style={{ blockSize: `${Math.abs(rise)}rem` }} />
      )}
      {!isDimmed && length >= minLabelledLength && <span aria-hidden="true">{name}</span>}
      <span class="hidden">{summary}</span>
    </li>
  );
});

function getPhaseClass(phase: StepRow['phase']): string {
  if (phase === 'DONE') return 'is-done';
  if (phase === 'FAILED') return 'is-failed';
  return phase === 'CANCELLED' ? 'is-cancelled' : 'is-running';
}
