import { formatNumber } from '../../components/format.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import type { ClusterRow, PlacementStatus } from '../../live/fragments.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { overviewTexts, overviewTexts as texts, problemTexts } from '../../texts/overview.ts';
import { placementLabels } from '../../texts/states.ts';
import { originalsQuery, type Originals } from '../templates/originals.ts';
import {
  describeCoverage,
  findBlockerCodes,
  groupProblems,
  sumPlacements,
  type CoverageInput,
  type PlacementCount,
  type PlacementProblem,
} from './coverage.ts';

interface SummaryProps {
  readonly clusters: readonly ClusterRow[];
  readonly counts: readonly PlacementCount[];
}

/** How things are: in a sentence, in figures, and what needs attention. Reasons are asked for only where something lacks. */
export function Summary({ clusters, counts }: SummaryProps) {
  const { covered, wanted } = sumPlacements(counts);
  const lacks = covered < wanted || counts.some(({ status }) => status === 'OUTDATED');
  if (lacks) return <SummaryWithProblems clusters={clusters} counts={counts} />;
  return <Headline clusters={clusters} counts={counts} />;
}

function SummaryWithProblems(props: SummaryProps) {
  const { state, refetch } = useLiveQuery(originalsQuery);
  const { data } = state.value;
  const isWhole = data !== undefined && data.rows.length === data.total;
  return (
    <>
      <Headline {...props} blockerCodes={isWhole ? findBlockerCodes(data.rows) : undefined} />
      <QueryResult result={{ ...state.value, refetch }}>
        {(originals) => <ProblemList originals={originals} />}
      </QueryResult>
    </>
  );
}

function Headline(known: CoverageInput) {
  const { sentence, isHealthy } = describeCoverage(known);
  return (
    <>
      <h1 class="hidden">{texts.title}</h1>
      <p class={isHealthy ? 'headline good' : 'headline warn'}>
        <StateIcon state={isHealthy ? 'PRESENT' : 'ORPHANED'} /> {sentence}
      </p>
      <StatusTiles counts={sumPlacements(known.counts).counts} />
    </>
  );
}

const tileOrder = [
  'PRESENT',
  'SHARED',
  'BEING_MADE',
  'WAITING',
  'MISSING',
  'OUTDATED',
  'FAILED',
  'NOT_POSSIBLE',
  'UNKNOWN',
  'ORPHANED',
  'NOT_WANTED',
] as const satisfies readonly PlacementStatus[];

/** How many places are in each state; each leads to the templates that have such a place. */
function StatusTiles({ counts }: { counts: ReadonlyMap<PlacementStatus, number> }) {
  const states = tileOrder.filter((status) => counts.has(status));
  if (states.length === 0) return null;
  return (
    <ul class="tiles" aria-label={texts.places}>
      {states.map((status) => (
        <li key={status}>
          {/* Replicas without an original are in no row of the matrix. */}
          <a href={status === 'ORPHANED' ? '/templates?view=list' : `/templates?state=${status}`}>
            <strong>{formatNumber(counts.get(status) ?? 0)}</strong>
            <span>
              <StateIcon state={status} /> {status === 'PRESENT' ? texts.present : placementLabels[status]}
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}

/** Places that are named with a trouble; the others are counted. */
const maxNamed = 4;

/** What somebody should look at, and why it is so. */
function ProblemList({ originals: { rows, total } }: { originals: Originals }) {
  const troubles = groupProblems(rows);
  if (troubles.length === 0) return null;
  return (
    <section aria-labelledby="attention">
      <h2 id="attention">{overviewTexts.attention}</h2>
      {rows.length < total && <p class="notice">{problemTexts.cut(rows.length)}</p>}
      <ul class="lines card">
        {troubles.map((trouble) => (
          <ProblemRow key={`${trouble.clusterId} ${trouble.status} ${trouble.reason}`} trouble={trouble} />
        ))}
      </ul>
    </section>
  );
}

function ProblemRow({ trouble: { clusterId, status, reason, places } }: { trouble: PlacementProblem }) {
  const href = `/templates?state=${status}&cluster=${encodeURIComponent(clusterId)}`;
  const named = places.slice(0, maxNamed).map(({ name, node }) => problemTexts.place(name, node));
  const rest = places.length - named.length;
  return (
    <li>
      <StateIcon state={status} />{' '}
      <a href={href}>{problemTexts.places(places.length, placementLabels[status])}</a>
      {reason !== null && `: ${reason}`}{' '}
      <small>{[clusterId, ...named, ...(rest > 0 ? [problemTexts.more(rest)] : [])].join(', ')}</small>
    </li>
  );
}
