import { RefreshCw } from 'lucide-preact';
import { isOption } from '../../actions/input-parsers.ts';
import { DataTable } from '../../components/data-table.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { Card, EmptyState, PageHeader } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { RunCards, RunState } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect, ClusterFilter } from '../../components/selectors.tsx';
import { Age } from '../../components/time.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import { runFields, type RunRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { ignoreRunProgress } from '../../live/patch-runs.ts';
import { useQuery } from '../../live/queries.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { nameRun, runProgressTexts, runStateTexts, runsTexts as texts } from '../../texts/runs.ts';
import { runKindLabels, triggerLabels } from '../../texts/states.ts';
import { durationColumn } from './step-table.tsx';

/** Lists active and finished runs. */
export function RunsPage() {
  const [query, change] = useSearchParams();
  const filter = readRunFilter(query);
  const { cluster, kind, status } = filter;
  return (
    <>
      <PageHeader title={texts.title} />
      <search class="filters">
        <ClusterFilter value={cluster} change={(cluster) => change({ cluster })} />
        <FilterSelect
          label={texts.filters.kind}
          value={kind}
          choices={Object.entries(runKindLabels)}
          change={(kind) => change({ kind })}
        />
        <FilterSelect
          label={texts.filters.status}
          value={status}
          choices={Object.entries(runStateTexts)}
          change={(status) => change({ status })}
        />
      </search>
      {status !== 'FINISHED' && (
        <Card title={texts.active} class="active-runs">
          <QueryResult result={{ ...activeRuns.state.value, refetch: activeRuns.refetch }}>
            {(runs) => {
              const shown = runs.filter((run) => matchesRun(run, filter));
              return shown.length === 0 ? (
                <EmptyState
                  title={texts.noActiveRuns}
                  icon={RefreshCw}
                  action={<ReplicateLink />}
                  docs="guides/replication-policies.md"
                />
              ) : (
                <RunCards runs={shown} />
              );
            }}
          </QueryResult>
        </Card>
      )}
      {(status === undefined || status === 'FINISHED') && <FinishedRuns cluster={cluster} kind={kind} />}
    </>
  );
}

const finishedRunsDocument = graphql(
  `
    query FinishedRuns($after: String, $clusterId: String, $kind: RunKind) {
      replicationRuns(status: FINISHED, first: 25, after: $after, clusterId: $clusterId, kind: $kind) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...RunRow
        }
      }
    }
  `,
  [runFields],
);

function FinishedRuns({ cluster, kind }: Pick<RunFilter, 'cluster' | 'kind'>) {
  const pagination = usePagination(`${cluster} ${kind}`);
  const variables = { after: pagination.after, clusterId: cluster ?? null, kind: kind ?? null };
  const result = useQuery(finishedRunsDocument, variables, { kinds: ['runs'], patch: ignoreRunProgress });
  return (
    <Card title={texts.finished}>
      <QueryResult result={result}>
        {({ replicationRuns: page }) =>
          page.totalCount === 0 ? (
            <EmptyState
              title={(cluster ?? kind) ? texts.noResults : texts.none}
              action={
                (cluster ?? kind) ? (
                  <a class="button" href="/runs">
                    {texts.clear}
                  </a>
                ) : (
                  <ReplicateLink />
                )
              }
            />
          ) : (
            <>
              <RunTable runs={page.nodes} />
              <Pager page={page} pagination={pagination} />
            </>
          )
        }
      </QueryResult>
    </Card>
  );
}

function ReplicateLink() {
  return (
    <a class="button" href="/templates">
      {texts.replicate}
    </a>
  );
}

export function RunTable({ runs }: { runs: readonly RunRow[] }) {
  const { columns } = texts;
  const names = useClusterNames();
  return (
    <DataTable<RunRow>
      label={texts.finished}
      rows={runs}
      getKey={({ id }) => id}
      columns={[
        {
          name: columns.run,
          value: ({ databaseId }) => databaseId,
          render: (run) => (
            <>
              <a href={`/runs/${run.databaseId}`}>{nameRun(run)}</a>{' '}
              <small>{texts.number(run.databaseId)}</small>
            </>
          ),
        },
        { name: columns.outcome, value: ({ outcome }) => outcome, render: (run) => <RunState run={run} /> },
        { name: columns.cluster, value: ({ clusterId }) => names[clusterId] ?? clusterId },
        { name: columns.trigger, value: ({ trigger }) => triggerLabels[trigger], isMinor: true },
        {
          name: columns.started,
          value: ({ startedAt }) => startedAt,
          render: ({ startedAt }) => <Age at={startedAt} fallback={texts.neverStarted} />,
        },
        {
          name: columns.steps,
          value: ({ stepsTotal }) => stepsTotal,
          render: runProgressTexts.steps,
          isMinor: true,
        },
        durationColumn,
      ]}
    />
  );
}

/** Criteria for filtering runs. A field that is not set matches every run. */
export interface RunFilter {
  readonly cluster?: string;
  readonly kind?: RunRow['kind'];
  readonly status?: RunRow['status'];
}

/** Reads the filter from URL parameters, ignoring unknown values. */
export function readRunFilter({ cluster, kind, status }: Readonly<Record<string, string>>): RunFilter {
  return {
    cluster: cluster || undefined,
    kind: isOption(runKindLabels, kind) ? kind : undefined,
    status: isOption(runStateTexts, status) ? status : undefined,
  };
}

export function matchesRun(
  run: Pick<RunRow, 'clusterId' | 'kind' | 'status'>,
  { cluster, kind, status }: RunFilter,
): boolean {
  return (
    (cluster === undefined || run.clusterId === cluster) &&
    (kind === undefined || run.kind === kind) &&
    (status === undefined || run.status === status)
  );
}
