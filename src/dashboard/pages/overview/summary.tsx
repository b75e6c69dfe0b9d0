import { formatNumber } from '../../components/format.ts';
import { StateIcon } from '../../components/state-icon.tsx';
import type { ClusterRow, PlacementStatus } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { overviewTexts as texts, problemTexts } from '../../texts/overview.ts';
import { placementLabels } from '../../texts/states.ts';
import { describeCoverage, sumPlacements, type PlacementCount } from './coverage.ts';

export const problemFields = graphql(`
  fragment ProblemRow on Problem {
    kind
    code
    severity
    subject
    clusterId
    message
    remedy
  }
`);

interface SummaryProps {
  readonly clusters: readonly ClusterRow[];
  readonly counts: readonly PlacementCount[];
  readonly problems: readonly ResultOf<typeof problemFields>[];
}

/** Renders the placement counts and the server's status summary. */
export function Summary({ clusters, counts, problems }: SummaryProps) {
  const blockers = problems.filter(
    ({ kind, code, subject }) => code === 'NODE_OFFLINE' || (kind === 'BLOCKED' && subject === 'replicas'),
  );
  const coverage = describeCoverage({
    clusters,
    counts,
    blockerCodes: new Set(blockers.map(({ code }) => code)),
  });
  const isHealthy = coverage.isHealthy && problems.length === 0;
  return (
    <>
      <h1 class="hidden">{texts.title}</h1>
      <p class={isHealthy ? 'headline good' : 'headline warn'}>
        <StateIcon state={isHealthy ? 'PRESENT' : 'ORPHANED'} />{' '}
        {coverage.isHealthy && !isHealthy ? problemTexts.count(problems.length) : coverage.sentence}
      </p>
      <StatusTiles counts={sumPlacements(counts).counts} />
      {problems.length > 0 && <ProblemList problems={problems} />}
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

const maxProblems = 10;
const severityIcons = { ERROR: 'FAILED', WARNING: 'BLOCKED', INFO: 'WAITING' } as const;

function ProblemList({ problems }: Pick<SummaryProps, 'problems'>) {
  return (
    <section aria-labelledby="attention">
      <h2 id="attention">{texts.attention}</h2>
      <ul class="lines card">
        {problems.slice(0, maxProblems).map(({ severity, clusterId, subject, message, remedy }) => (
          <li key={`${clusterId} ${message}`}>
            <StateIcon state={severityIcons[severity]} /> {message} <small>{clusterId ?? subject}</small>{' '}
            {remedy !== null && severity !== 'INFO' && <code>{remedy}</code>}
          </li>
        ))}
        {problems.length > maxProblems && <li>{problemTexts.more(problems.length - maxProblems)}</li>}
      </ul>
    </section>
  );
}
