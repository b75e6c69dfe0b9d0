import { isOption } from '../../actions/input-parsers.ts';
import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { Pager, usePagination } from '../../components/pager.tsx';
import { RunCards, RunState } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect, ClusterFilter } from '../../components/selectors.tsx';
import { Table } from '../../components/table.tsx';
import { Age, Duration } from '../../components/time.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import type { Activity } from '../../live/activity.ts';
import { runFields, type RunRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { runProgressTexts, runStateTexts, runsTexts as texts } from '../../texts/runs.ts';
import { runKindLabels, triggerLabels } from '../../texts/states.ts';

/** Lists active and finished runs. */
export function RunsPage() {
  usePageTitle(texts.title);
  const [query, change] = useSearchParams();
  const filter = readRunFilter(query);
  const { cluster, kind, status } = filter;
  return (
    <>
      <h1>{texts.title}</h1>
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
        <section aria-labelledby="active">
          <h2 id="active">{texts.active}</h2>
          <QueryResult result={{ ...activeRuns.state.value, refetch: activeRuns.refetch }}>
            {(runs) => {
              const shown = runs.filter((run) => matchesRun(run, filter));
              return shown.length === 0 ? (
                <p class="empty">{texts.noActiveRuns}</p>
              ) : (
                <RunCards runs={shown} />
              );
            }}
          </QueryResult>
        </section>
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

type FinishedRunsData = ResultOf<typeof finishedRunsDocument>;

function FinishedRuns({ cluster, kind }: Pick<RunFilter, 'cluster' | 'kind'>) {
  const pagination = usePagination(`${cluster} ${kind}`);
  const variables = { after: pagination.after, clusterId: cluster ?? null, kind: kind ?? null };
  const result = useQuery(finishedRunsDocument, variables, { kinds: ['runs'], patch: patchFinishedRuns });
  return (
    <section aria-labelledby="finished">
      <h2 id="finished">{texts.finished}</h2>
      <QueryResult result={result}>
        {({ replicationRuns: page }) =>
          page.totalCount === 0 ? (
            <p class="empty">{(cluster ?? kind) ? texts.noResults : texts.none}</p>
          ) : (
            <>
              <RunTable runs={page.nodes} />
              <Pager page={page} pagination={pagination} />
            </>
          )
        }
      </QueryResult>
    </section>
  );
}

/** Ignores progress events and requests a refetch only when a run finishes. */
function patchFinishedRuns(cached: FinishedRunsData, { runs }: Activity): FinishedRunsData | undefined {
  return runs.some(({ status }) => status === 'FINISHED') ? undefined : cached;
}

export function RunTable({ runs }: { runs: readonly RunRow[] }) {
  const { columns } = texts;
  return (
    <Table
      label={texts.finished}
      rows={runs}
      getKey={({ id }) => id}
      columns={[
        [
          columns.run,
          ({ kind, databaseId }) => (
            <span>
              <a href={`/runs/${databaseId}`}>{runKindLabels[kind]}</a>{' '}
              <small>{texts.number(databaseId)}</small>
            </span>
          ),
        ],
        [columns.cluster, ({ clusterId }) => clusterId],
        [columns.trigger, ({ trigger }) => triggerLabels[trigger]],
        [columns.started, ({ startedAt }) => <Age at={startedAt} fallback={texts.neverStarted} />],
        [
          columns.duration,
          ({ startedAt, finishedAt }) => startedAt !== null && <Duration from={startedAt} to={finishedAt} />,
        ],
        [columns.steps, runProgressTexts.steps],
        [columns.outcome, (run) => <RunState run={run} />],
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
