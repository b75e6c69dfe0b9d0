import { ChangeLine } from '../../components/change-line.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { RunCards } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import { changeFields, clusterFields, type ChangeRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { overviewTexts as texts } from '../../texts/overview.ts';
import { ClusterCard } from './cluster-card.tsx';
import { FirstSteps } from './first-steps.tsx';
import { problemFields, Summary } from './summary.tsx';

const overviewDocument = graphql(
  `
    query Overview {
      clusters {
        ...ClusterRow
      }
      placementCounts {
        clusterId
        status
        count
      }
      problems {
        ...ProblemRow
      }
      server {
        scanInterval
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
  usePageTitle(texts.title);
  const state = useQuery(
    overviewDocument,
    {},
    { kinds: ['clusters', 'templates', 'changes', 'classes', 'families'] },
  );
  return (
    <QueryResult result={state}>
      {(overview) =>
        overview.clusters.length === 0 ? <FirstSteps /> : <OverviewContent overview={overview} />
      }
    </QueryResult>
  );
}

function OverviewContent({ overview }: { overview: Overview }) {
  const { clusters, placementCounts, server, templateChanges } = overview;
  return (
    <>
      <Summary clusters={clusters} counts={placementCounts} problems={overview.problems} />
      <section aria-labelledby="clusters">
        <h2 id="clusters">{texts.clusters}</h2>
        <div class="cards">
          {clusters.map((cluster) => (
            <ClusterCard
              key={cluster.id}
              cluster={cluster}
              counts={placementCounts.filter(({ clusterId }) => clusterId === cluster.clusterId)}
              scanInterval={server.scanInterval}
            />
          ))}
        </div>
      </section>
      <ActiveRuns nextRunAt={server.nextRunAt} />
      <RecentChanges changes={templateChanges.nodes} />
    </>
  );
}

function ActiveRuns({ nextRunAt }: { nextRunAt: string | null }) {
  const { state, refetch } = activeRuns;
  return (
    <section aria-labelledby="active">
      <h2 id="active">{texts.active}</h2>
      <QueryResult result={{ ...state.value, refetch }}>
        {(runs) =>
          runs.length > 0 ? (
            <RunCards runs={runs} />
          ) : (
            <p>
              {texts.noActiveRuns}{' '}
              {nextRunAt !== null && (
                <small>
                  {texts.nextRun}: <Age at={nextRunAt} />
                </small>
              )}
            </p>
          )
        }
      </QueryResult>
    </section>
  );
}

function RecentChanges({ changes }: { changes: readonly ChangeRow[] }) {
  return (
    <section aria-labelledby="changes">
      <h2 id="changes">{texts.changes}</h2>
      {changes.length === 0 && <p>{texts.noChanges}</p>}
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
      {changes.length > 0 && <a href="/changes">{texts.allChanges}</a>}
    </section>
  );
}
