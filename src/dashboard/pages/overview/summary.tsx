import { formatNumber } from '../../components/format.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import type { ClusterRow, PlacementStatus } from '../../live/fragments.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { overviewTexts as texts, problemTexts } from '../../texts/overview.ts';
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

/** Renders the replication summary. Per-node details are fetched only if there are problems to list. */
export function Summary({ clusters, counts }: SummaryProps) {
  const { covered, required } = sumPlacements(counts);
  const hasGaps = covered < required || counts.some(({ status }) => status === 'OUTDATED');
  if (hasGaps) return <SummaryWithProblems clusters={clusters} counts={counts} />;
  return <Headline clusters={clusters} counts={counts} />;
}

function SummaryWithProblems(props: SummaryProps) {
  const { state, refetch } = useLiveQuery(originalsQuery);
  const { data } = state.value;
  const isComplete = data !== undefined && data.rows.length === data.total;
  return (
    <>
      <Headline {...props} blockerCodes={isComplete ? findBlockerCodes(data.rows) : undefined} />
      <QueryResult result={{ ...state.value, refetch }}>
        {(originals) => <ProblemList originals={originals} />}
      </QueryResult>
    </>
  );
}

function Headline(input: CoverageInput) {
  const { sentence, isHealthy } = describeCoverage(input);
  return (
    <>
      <h1 class="hidden">{texts.title}</h1>
      <p class={isHealthy ? 'headline good' : 'headline warn'}>
        <StateIcon state={isHealthy ? 'PRESENT' : 'ORPHANED'} /> {sentence}
      </p>
      <StatusTiles counts={sumPlacements(input.counts).counts} />
    </>
  );
}

const tileOrder = [
  'PRESENT',
  'SHARED',
  'IN_PROGRESS',
  'WAITING',
  'MISSING',
  'OUTDATED',
  'FAILED',
  'BLOCKED',
  'UNKNOWN',
  'ORPHANED',
  'EXCLUDED',
] as const satisfies readonly PlacementStatus[];

/** Shows a tile for each status, with the number of placements and a link to the matching templates. */
function StatusTiles({ counts }: { counts: ReadonlyMap<PlacementStatus, number> }) {
  const states = tileOrder.filter((status) => counts.has(status));
  if (states.length === 0) return null;
  return (
    <ul class="tiles" aria-label={texts.placements}>
      {states.map((status) => (
        <li key={status}>
          {/* Orphaned replicas do not appear in the matrix. */}
          <a href={status === 'ORPHANED' ? '/templates?view=list' : `/templates?state=${status}`}>
            <strong>{formatNumber(counts.get(status) ?? 0)}</strong>
            <span>
              <StateIcon state={status} /> {placementLabels[status]}
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}

/** Maximum number of affected template and node pairs to list for each problem. */
const maxNamed = 4;

function ProblemList({ originals: { rows, total } }: { originals: Originals }) {
  const problems = groupProblems(rows);
  if (problems.length === 0) return null;
  return (
    <section aria-labelledby="attention">
      <h2 id="attention">{texts.attention}</h2>
      {rows.length < total && <p class="notice">{problemTexts.truncated(rows.length)}</p>}
      <ul class="lines card">
        {problems.map((problem) => (
          <ProblemRow key={`${problem.clusterId} ${problem.status} ${problem.reason}`} problem={problem} />
        ))}
      </ul>
    </section>
  );
}

function ProblemRow({ problem: { clusterId, status, reason, placements } }: { problem: PlacementProblem }) {
  const href = `/templates?state=${status}&cluster=${encodeURIComponent(clusterId)}`;
  const named = placements.slice(0, maxNamed).map(({ name, node }) => problemTexts.placement(name, node));
  const rest = placements.length - named.length;
  return (
    <li>
      <StateIcon state={status} />{' '}
      <a href={href}>{problemTexts.placements(placements.length, placementLabels[status])}</a>
      {reason !== null && `: ${reason}`}{' '}
      <small>{[clusterId, ...named, ...(rest > 0 ? [problemTexts.more(rest)] : [])].join(', ')}</small>
    </li>
  );
}
