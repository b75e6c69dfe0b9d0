import { CircleAlert, CircleArrowDown, CircleCheck, Clock, Info, TriangleAlert } from 'lucide-preact';
import { ProgressBar } from '../../components/progress.tsx';
import { now } from '../../live/connection.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { formatDuration } from '../../texts/format.ts';

export const headlineFields = graphql(`
  fragment HeadlineRow on Headline {
    state
    text
    percent
    estimatedEndAt
    startsAt
  }
`);

/** The color class and icon of each state of the headline, and of each severity of a problem. */
export const appearances = {
  ERROR: { color: 'bad', Icon: CircleAlert },
  WARNING: { color: 'warn', Icon: TriangleAlert },
  COPYING: { color: 'busy', Icon: CircleArrowDown },
  PLANNED: { color: 'neutral', Icon: Clock },
  INFO: { color: 'neutral', Icon: Info },
  OK: { color: 'good', Icon: CircleCheck },
};

/** Renders the server's one-sentence status. `computeHeadline` in `features/status` chooses the sentence. */
export function Headline({
  state,
  text,
  percent,
  estimatedEndAt,
  startsAt,
}: ResultOf<typeof headlineFields>) {
  const { color, Icon } = appearances[state];
  return (
    <header class={`headline ${color}`}>
      <Icon />
      <h1>{text}</h1>
      {percent !== null && (
        <div class="details">
          <ProgressBar percent={percent} label={text} />
          <span class="remaining">
            {estimatedEndAt !== null && `${formatDuration(Date.parse(estimatedEndAt) - now.value)} left`}
          </span>
        </div>
      )}
      {startsAt !== null && <div class="details">{describeStart(Date.parse(startsAt) - now.value)}</div>}
    </header>
  );
}

function describeStart(waitMs: number): string {
  return waitMs > 0 ? `Starts by itself in ${formatDuration(waitMs)}` : 'Starts by itself soon';
}
