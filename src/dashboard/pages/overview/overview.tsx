import { CircleAlert, CircleCheck, CircleEllipsis } from 'lucide-preact';
import { ChangeList } from '../../components/change-line.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { Card } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import type { PlacementCount } from '../../live/coverage.ts';
import { changeFields } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useLiveQuery, useQuery, type QueryState } from '../../live/queries.ts';
import { FirstSteps } from '../clusters/first-steps.tsx';
import { originalsQuery, type Originals } from '../templates/originals.ts';
import { TemplateMatrix } from '../templates/template-matrix.tsx';
import { problemFields, ProblemsCard, type Problem } from './problems.tsx';
import { StorageCard } from './storage.tsx';
import { reachVerdict } from './verdict.ts';
import './overview.css';

const overviewDocument = graphql(
  `
    query Overview {
      clusters {
        clusterId
        name
      }
      placementCounts {
        status
        cloneable
        required
      }
      problems {
        ...ProblemRow
      }
      templateChanges(first: 8) {
        nodes {
          ...ChangeRow
        }
      }
    }
  `,
  [changeFields, problemFields],
);

/** The home page: a verdict, the problems, the matrix of templates by nodes, and then storage and recent changes. */
export function OverviewPage() {
  usePageTitle('Overview');
  const { state, refetch } = useLiveQuery(originalsQuery);
  // The rest is asked for after the matrix's first answer, which a busy server would otherwise give last.
  if (!state.value.data && !state.value.error) return <p class="loading">Loading…</p>;
  return <Overview originals={{ ...state.value, refetch }} />;
}

function Overview({ originals }: { originals: QueryState<Originals> & { refetch(): Promise<void> } }) {
  const result = useQuery(
    overviewDocument,
    {},
    { kinds: ['clusters', 'templates', 'changes', 'runs', 'families'] },
  );
  const { data } = result;
  if (data?.clusters.length === 0) return <FirstSteps />;
  return (
    <>
      <div class="summary">
        <QueryResult result={result}>
          {({ clusters, placementCounts, problems }) => (
            <>
              <VerdictLine counts={placementCounts} problems={problems} />
              <ProblemsCard clusters={clusters} problems={problems} />
            </>
          )}
        </QueryResult>
      </div>
      {/* Without templates, what to say depends on whether there is a cluster. */}
      {(data || originals.data?.total !== 0) && (
        <QueryResult result={originals}>{(loaded) => <TemplateMatrix originals={loaded} />}</QueryResult>
      )}
      {data && (
        <div class="grid">
          <StorageCard />
          <Card title="Recent changes" actions={<a href="/changes">All changes</a>}>
            <ChangeList changes={data.templateChanges.nodes} />
          </Card>
        </div>
      )}
    </>
  );
}

const stateClasses = { ERROR: 'bad', WARNING: 'warn', INFO: 'busy', OK: 'good' };
const stateLabels = { OK: 'Healthy', INFO: 'Pending', WARNING: 'Warnings', ERROR: 'Errors' };

const answers = {
  yes: { text: 'Every node can clone its templates', Icon: CircleCheck },
  soon: { text: 'Copying templates to the nodes that need them', Icon: CircleEllipsis },
  no: { text: 'Not every node can clone its templates', Icon: CircleAlert },
  unknown: { text: 'It is unknown whether every node can clone its templates', Icon: CircleAlert },
  empty: { text: 'No templates found yet', Icon: CircleEllipsis },
};

function VerdictLine({
  counts,
  problems,
}: {
  counts: readonly PlacementCount[];
  problems: readonly Problem[];
}) {
  const isRunning = activeRuns.state.value.data?.some(({ status }) => status === 'RUNNING') ?? false;
  const { answer, state, details } = reachVerdict(counts, problems, isRunning);
  const { text, Icon } = answers[answer];
  const color = answer === 'yes' ? 'good' : state === 'OK' ? 'busy' : stateClasses[state];
  return (
    <header class={`verdict ${color}`}>
      <Icon />
      <h1>{text}</h1>
      <span class="details">{details.join(' ')}</span>
      <span class={`tag ${stateClasses[state]}`}>{stateLabels[state]}</span>
    </header>
  );
}
