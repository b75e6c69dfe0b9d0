import { formatDuration } from '../../components/format.ts';
import { now } from '../../live/connection.ts';
import type { RunRow, StepRow } from '../../live/fragments.ts';
import { timelineTexts as texts } from '../../texts/runs.ts';
import { phaseLabels } from '../../texts/states.ts';

interface StepTimelineProps {
  readonly run: Pick<RunRow, 'startedAt' | 'finishedAt'>;
  readonly steps: readonly StepRow[];
}

/** When each step was under way, a lane for each node; every stretch says in words what it shows. */
export function StepTimeline({ run: { startedAt, finishedAt }, steps }: StepTimelineProps) {
  if (startedAt === null || steps.every((step) => step.startedAt === null)) return null;
  const from = Date.parse(startedAt);
  const to = finishedAt === null ? now.value : Date.parse(finishedAt);
  return (
    <section aria-labelledby="strip">
      <h2 id="strip">{texts.title}</h2>
      <ul class="strip">
        {arrangeLanes(steps, { from, to }).map(({ node, lines, stretches }) => (
          <li key={node}>
            <span>{node}</span>
            <ul style={{ blockSize: `${lines * 1.25}rem` }}>
              {stretches.map((stretch) => (
                <SegmentBar key={stretch.step.id} stretch={stretch} from={from} to={to} />
              ))}
            </ul>
          </li>
        ))}
      </ul>
      <p class="figures">{texts.hint(formatDuration(to - from))}</p>
    </section>
  );
}

function SegmentBar({ stretch, from, to }: { stretch: Segment<StepRow>; from: number; to: number }) {
  const { step, start, length, line } = stretch;
  const { name, phase, startedAt, finishedAt } = step;
  const begin = startedAt === null ? from : Date.parse(startedAt);
  const end = finishedAt === null ? to : Date.parse(finishedAt);
  const told = texts.step(
    name,
    phaseLabels[phase],
    formatDuration(begin - from),
    formatDuration(end - begin),
  );
  const place = {
    insetInlineStart: `${start}%`,
    inlineSize: `${length}%`,
    insetBlockStart: `${line * 1.25}rem`,
  };
  return (
    <li class={getPhaseClass(phase)} style={place} title={told}>
      <span class="hidden">{told}</span>
    </li>
  );
}

function getPhaseClass(phase: StepRow['phase']): string {
  if (phase === 'DONE') return 'good';
  if (phase === 'FAILED') return 'bad';
  return phase === 'CANCELLED' ? 'cancelled' : 'busy';
}

/** A step as a strip of time shows it. */
export interface Segment<Step> {
  readonly step: Step;
  /** Where it begins, percent of the whole time. */
  readonly start: number;
  /** How long it took, percent of the whole time. */
  readonly length: number;
  /** Which line of its lane it is on, from 0: steps of a node may be under way at once. */
  readonly line: number;
}

/** What was done on a node. */
export interface Lane<Step> {
  readonly node: string;
  readonly lines: number;
  readonly stretches: readonly Segment<Step>[];
}

type TimedStep = Pick<StepRow, 'targetNode' | 'startedAt' | 'finishedAt'>;

/** Arranges the steps that were begun, a lane a node, between two times in epoch milliseconds. */
export function arrangeLanes<Step extends TimedStep>(
  steps: readonly Step[],
  { from, to }: { from: number; to: number },
): Lane<Step>[] {
  const all = Math.max(1, to - from);
  const begun = steps
    .flatMap((step) => (step.startedAt === null ? [] : [{ step, begin: Date.parse(step.startedAt) }]))
    .sort((a, b) => a.begin - b.begin);
  const nodes = Map.groupBy(begun, ({ step }) => step.targetNode);
  return [...nodes]
    .sort(([a], [b]) => a.localeCompare(b, undefined, { numeric: true }))
    .map(([node, own]) => {
      /** When each line is free again. */
      const ends: number[] = [];
      const stretches = own.map(({ step, begin }) => {
        // One that was just begun may be newer than the page's clock.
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
      return { node, lines: ends.length, stretches };
    });
}
