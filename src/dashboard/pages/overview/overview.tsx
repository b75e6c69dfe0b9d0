import { RefreshCw } from 'lucide-preact';
import { useEffect } from 'preact/hooks';
import { ChangeLine } from '../../components/change-line.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { Card, EmptyState } from '../../components/page.tsx';
import { RunCards } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import { changeFields, clusterFields, type ChangeRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { FirstSteps } from '../clusters/first-steps.tsx';
import { useRunHistory, StorageBars, ThroughputCard } from './charts.tsx';
import { ClusterCard } from './cluster-card.tsx';
import { problemFields, ProblemsCard } from './problems.tsx';
import { Summary, Tiles } from './summary.tsx';
import { type History, storageDocument } from './usage.ts';
import './overview.css';

const overviewDocument = graphql(
  `
    query Overview {
      clusters {
        ...ClusterRow
      }
      placementCounts {
        status
        cloneable
        required
      }
      problems {
        ...ProblemRow
      }
      server {
        nextRunAt
      }
      templateChanges(first: 8) {
        nodes {
          ...ChangeRow
        }
      }
    }
  `,
  [clusterFields, changeFields, problemFields],
);

type Overview = ResultOf<typeof overviewDocument>;

/** Shows the overall replication status, the clusters, active runs and recent changes. */
export function OverviewPage() {
  usePageTitle('Overview');
  const state = useQuery(
    overviewDocument,
    {},
    { kinds: ['clusters', 'templates', 'changes', 'classes', 'families'] },
  );
  // A run can fail without changing a template. The history is reloaded whenever a run finishes.
  const history = useRunHistory('day').result.data?.runHistory;
  useEffect(() => void state.refetch(), [history]);
  return (
    <QueryResult result={state}>
      {(overview) =>
        overview.clusters.length === 0 ? (
          <FirstSteps />
        ) : (
          <OverviewContent overview={overview} history={history} />
        )
      }
    </QueryResult>
  );
}

function OverviewContent({ overview, history }: { overview: Overview; history?: History }) {
  const { clusters, placementCounts, server, templateChanges } = overview;
  const storage = useQuery(storageDocument, {}, { kinds: ['clusters', 'templates'] });
  return (
    <>
      <Summary counts={placementCounts} problems={overview.problems} />
      <ProblemsCard clusters={clusters} problems={overview.problems} />
      <Tiles clusters={clusters} storage={storage.data} history={history} />
      <div class="grid">
        <Card title="Storage">
          <QueryResult result={storage}>{(data) => <StorageBars data={data} />}</QueryResult>
        </Card>
        <ThroughputCard />
      </div>
      <section aria-labelledby="clusters">
        <h2 id="clusters">Clusters</h2>
        <div class="grid">
          {clusters.map((cluster) => (
            <ClusterCard key={cluster.id} cluster={cluster} />
          ))}
        </div>
      </section>
      <div class="grid">
        <ActiveRuns nextRunAt={server.nextRunAt} />
        <RecentChanges changes={templateChanges.nodes} />
      </div>
    </>
  );
}

function ActiveRuns({ nextRunAt }: { nextRunAt: string | null }) {
  const { state, refetch } = activeRuns;
  return (
    <Card title="Active runs" class="active-runs">
      <QueryResult result={{ ...state.value, refetch }}>
        {(runs) =>
          runs.length > 0 ? (
            <RunCards runs={runs} />
          ) : (
            <EmptyState
              title="No active runs"
              icon={RefreshCw}
              action={
                <a class="button" href="/runs">
                  View run history
                </a>
              }
            >
              {nextRunAt !== null && (
                <small>
                  Next replication check: <Age at={nextRunAt} />
                </small>
              )}
            </EmptyState>
          )
        }
      </QueryResult>
    </Card>
  );
}

function RecentChanges({ changes }: { changes: readonly ChangeRow[] }) {
  return (
    <Card title="Recent changes" actions={<a href="/changes">All changes</a>}>
      {changes.length === 0 && <p>No changes yet.</p>}
      <ol class="lines timeline">
        {changes.map((change) => (
          <li key={change.id}>
            <Age at={change.at} />
            <span>
              <ChangeLine change={change} />
            </span>
          </li>
        ))}
      </ol>
    </Card>
  );
}
