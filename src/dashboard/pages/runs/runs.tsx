import { RefreshCw } from 'lucide-preact';
import { Checkbox } from '../../actions/fields.tsx';
import { isOption } from '../../actions/input-parsers.ts';
import { DataTable } from '../../components/data-table.tsx';
import { useListControls, useSearchParams } from '../../components/hooks.ts';
import { Card, EmptyState, PageHeader } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { RunCards, RunState } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect, ClusterFilter } from '../../components/selectors.tsx';
import { createAgeColumn } from '../../components/time.tsx';
import { activeRuns, activeRunsDocument } from '../../live/active-runs.ts';
import { runFields, type RunRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useOfferedQuery } from '../../live/page-query.ts';
import { ignoreRunProgress } from '../../live/patch-runs.ts';
import { useQuery } from '../../live/queries.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { formatSteps, nameRun, runKindLabels, runStateLabels, triggerLabels } from '../../texts/states.ts';
import { durationColumn } from './step-table.tsx';

/** Lists active and finished runs. */
export function RunsPage() {
  const [query, change] = useSearchParams();
  const filter = readRunFilter(query);
  const { cluster, kind, status } = filter;
  const includeIdle = Boolean(query['idle']);
  const hasHistory = status === undefined || status === 'FINISHED';
  const history = useHistory({ cluster, kind, includeIdle });
  useOfferedQuery(hasHistory ? finishedRunsDocument : activeRunsDocument, history.variables);
  const isFiltered = (cluster ?? kind ?? status) !== undefined;
  const hasControls = useListControls(history.result.data?.replicationRuns.totalCount, isFiltered);
  return (
    <>
      <PageHeader title="Runs" />
      <search class="filters">
        {hasControls && (
          <>
            <ClusterFilter value={cluster} change={(cluster) => change({ cluster })} />
            <FilterSelect
              label="Type"
              value={kind}
              choices={Object.entries(runKindLabels)}
              change={(kind) => change({ kind })}
            />
            <FilterSelect
              label="State"
              value={status}
              choices={Object.entries(runStateLabels)}
              change={(status) => change({ status })}
            />
          </>
        )}
        <Checkbox
          label="Show idle runs"
          value={includeIdle}
          change={(isShown) => change({ idle: isShown ? 'yes' : undefined })}
        />
      </search>
      <QueryResult result={{ ...activeRuns.state.value, refetch: activeRuns.refetch }}>
        {(runs) => {
          const shown = runs.filter((run) => matchesRun(run, filter));
          if (shown.length === 0)
            return !hasHistory && <EmptyState title="No runs match the filters." icon={RefreshCw} />;
          return (
            <Card title="Active runs" class="active-runs">
              <RunCards runs={shown} />
            </Card>
          );
        }}
      </QueryResult>
      {hasHistory && <FinishedRuns cluster={cluster} kind={kind} includeIdle={includeIdle} {...history} />}
    </>
  );
}

const finishedRunsDocument = graphql(
  `
    query FinishedRuns($after: String, $clusterId: String, $kind: RunKind, $includeIdle: Boolean) {
      replicationRuns(
        status: FINISHED
        first: 25
        after: $after
        clusterId: $clusterId
        kind: $kind
        includeIdle: $includeIdle
      ) {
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

type HistoryFilter = RunFilter & { readonly includeIdle: boolean };

function useHistory({ cluster, kind, includeIdle }: HistoryFilter) {
  const pagination = usePagination('Runs', `${cluster} ${kind} ${includeIdle}`);
  const variables = { after: pagination.after, clusterId: cluster ?? null, kind: kind ?? null, includeIdle };
  const result = useQuery(finishedRunsDocument, variables, { kinds: ['runs'], patch: ignoreRunProgress });
  return { pagination, variables, result };
}

function FinishedRuns(props: HistoryFilter & ReturnType<typeof useHistory>) {
  const { cluster, kind, includeIdle, pagination, result } = props;
  return (
    <Card title="History">
      <QueryResult result={result}>
        {({ replicationRuns: page }) =>
          page.totalCount === 0 ? (
            <EmptyState
              title={(cluster ?? kind) ? 'No runs match the filters.' : 'No finished runs to show'}
              action={
                (cluster ?? kind) ? (
                  <a class="button" href="/runs">
                    Clear filters
                  </a>
                ) : (
                  <a class="button" href="/">
                    Choose templates to replicate
                  </a>
                )
              }
            >
              {!includeIdle && 'Automatic runs that had nothing to do are hidden.'}
            </EmptyState>
          ) : (
            <>
              <RunTable runs={page.nodes} isPartial={page.totalCount > page.nodes.length} />
              <Pager page={page} pagination={pagination} />
            </>
          )
        }
      </QueryResult>
    </Card>
  );
}

export function RunTable({ runs, isPartial }: { runs: readonly RunRow[]; isPartial?: boolean }) {
  const names = useClusterNames();
  return (
    <DataTable
      label="History"
      rows={runs}
      isPartial={isPartial}
      getKey={({ id }) => id}
      columns={[
        {
          name: 'Run',
          value: ({ databaseId }) => databaseId,
          render: (run) => (
            <>
              <a href={`/runs/${run.databaseId}`}>{nameRun(run)}</a> <small>run&nbsp;{run.databaseId}</small>
            </>
          ),
        },
        { name: 'Outcome', value: ({ outcome }) => outcome, render: renderOutcome },
        { name: 'Cluster', value: ({ clusterId }) => names[clusterId] ?? clusterId },
        { name: 'Trigger', value: ({ trigger }) => triggerLabels[trigger], isMinor: true },
        createAgeColumn('Started', 'startedAt', 'Never'),
        durationColumn,
      ]}
    />
  );
}

/** Adds the step counts only if they say more than the outcome. */
function renderOutcome(run: RunRow) {
  return (
    <>
      <RunState run={run} /> {run.stepsDone < run.stepsTotal && <small>{formatSteps(run)}</small>}
    </>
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
    status: isOption(runStateLabels, status) ? status : undefined,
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
