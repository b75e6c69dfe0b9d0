import { Download, History } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { downloadFile } from '../../actions/download.ts';
import { ChangedTemplate, useClusterLabel } from '../../components/change-line.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { useListControls, useSearchParams } from '../../components/hooks.ts';
import { Card, EmptyState, PageHeader } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect, ClusterFilter } from '../../components/selectors.tsx';
import type { ChangeRow } from '../../live/fragments.ts';
import { succeeded } from '../../live/outcome.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { formatDateTime, formatDay, formatTime, pluralize } from '../../texts/format.ts';
import { changeLabels } from '../../texts/states.ts';
import { exporters, type ExportFormat } from './export.ts';
import { advanceVisit, groupByDay, parseVisit, serializeVisit } from './history.ts';
import {
  changesDocument,
  collectChanges,
  invalidVmid,
  readChangeFilter,
  type ChangeFilter,
} from './query.ts';
import './changes.css';

/** Shows the template change history, grouped by day. */
export function ChangesPage() {
  const [query, change] = useSearchParams();
  const [{ before }] = useState(recordVisit);
  const filter = readChangeFilter(query, before);
  const pagination = usePagination('Activity', JSON.stringify(filter));
  const variables = { ...filter, first: 50, after: pagination.after };
  const result = usePageQuery(changesDocument, variables, { kinds: ['changes'] });
  const isFiltered = Object.values(filter).some((value) => value !== null);
  const hasControls = useListControls(result.data?.templateChanges.totalCount, isFiltered);
  return (
    <>
      <PageHeader
        title="Activity"
        description="The history of every template and replica."
        actions={
          <>
            <ExportButton filter={filter} format="csv" />
            <ExportButton filter={filter} format="json" />
          </>
        }
      />
      {hasControls && (
        <ChangeFilters query={query} lastVisit={before} isFiltered={isFiltered} change={change} />
      )}
      <QueryResult result={result}>
        {({ templateChanges: page }) =>
          page.totalCount === 0 ? (
            <EmptyState
              icon={History}
              title={
                isFiltered ? 'No changes match the filters' : 'No template changes have been recorded yet'
              }
              docs="concepts.md"
              action={
                <a class="button" href={isFiltered ? '/changes' : '/clusters'}>
                  {isFiltered ? 'Show all activity' : 'View clusters'}
                </a>
              }
            >
              {filter.vmid === invalidVmid && 'A VMID is a number from 100 to 999999999.'}
            </EmptyState>
          ) : (
            <>
              <Timeline changes={page.nodes} />
              <Pager page={page} pagination={pagination} />
            </>
          )
        }
      </QueryResult>
    </>
  );
}

/** Records this visit in local storage for the "Since my last visit" filter. */
function recordVisit() {
  const storageKey = 'template-hub-visit';
  const visit = advanceVisit(parseVisit(localStorage.getItem(storageKey)), Date.now());
  localStorage.setItem(storageKey, serializeVisit(visit));
  return visit;
}

function ExportButton({ filter, format }: { filter: ChangeFilter; format: ExportFormat }) {
  const save = async () => {
    const { rows, isComplete } = await collectChanges(filter);
    downloadFile(`template-changes.${format}`, exporters[format](rows));
    const message = `Only the latest ${pluralize(rows.length, 'change')} were exported. Narrow the filters to export older changes.`;
    return { ...succeeded, warnings: isComplete ? [] : [message] };
  };
  return (
    <ActionButton action={save}>
      <Download />
      Export {format.toUpperCase()}
    </ActionButton>
  );
}

interface ChangeFiltersProps {
  /** URL query parameters. */
  readonly query: Readonly<Record<string, string>>;
  /** The time when the user last visited the changes page, in epoch milliseconds, if they have. */
  readonly lastVisit: number | undefined;
  readonly isFiltered: boolean;
  change(changed: Record<string, string | undefined>): void;
}

function ChangeFilters({ query, lastVisit, isFiltered, change }: ChangeFiltersProps) {
  const isSinceVisit = query['since'] === 'visit';
  return (
    <search class="filters">
      <FilterSelect
        label="Type"
        value={query['kind']}
        choices={Object.entries(changeLabels)}
        change={(kind) => change({ kind })}
      />
      <ClusterFilter value={query['cluster']} change={(cluster) => change({ cluster })} />
      <label>
        VMID
        <input
          type="search"
          inputMode="numeric"
          size={8}
          value={query['vmid'] ?? ''}
          onInput={({ currentTarget }) => change({ vmid: currentTarget.value })}
        />
      </label>
      {lastVisit !== undefined && (
        <button
          type="button"
          aria-pressed={isSinceVisit}
          title={formatDateTime(lastVisit)}
          onClick={() => change({ since: isSinceVisit ? undefined : 'visit' })}
        >
          Since my last visit
        </button>
      )}
      {isFiltered && (
        <button
          type="button"
          class="plain"
          onClick={() => change({ kind: undefined, cluster: undefined, vmid: undefined, since: undefined })}
        >
          Clear filters
        </button>
      )}
    </search>
  );
}

function Timeline({ changes }: { changes: readonly ChangeRow[] }) {
  const labelCluster = useClusterLabel();
  return groupByDay(changes).map(({ start, rows }) => (
    <Card key={start} title={formatDay(start)} class="activity">
      <DataTable
        label={formatDay(start)}
        rows={rows}
        getKey={({ id }) => id}
        columns={[
          { name: 'Template', render: renderTemplate },
          { name: 'Change', render: renderChange },
          {
            name: 'Node',
            render: ({ fromNode, node, clusterId }) => (
              <>
                {[fromNode, node].filter(Boolean).join(' → ')} <small>{labelCluster(clusterId)}</small>
              </>
            ),
          },
          { name: 'Time', render: ({ at }) => <time dateTime={at}>{formatTime(Date.parse(at))}</time> },
        ]}
      />
    </Card>
  ));
}

function renderTemplate(change: ChangeRow) {
  return (
    <>
      <ChangedTemplate change={change} /> <small>{change.vmid}</small>
    </>
  );
}

function renderChange({ kind, detail, runId }: ChangeRow) {
  return (
    <>
      <span class="tag">{changeLabels[kind]}</span>{' '}
      <small class="minor">
        {runId !== null && <a href={`/runs/${runId}`}>Run {runId}</a>}
        {runId !== null && detail !== null && ' · '}
        {detail}
      </small>
    </>
  );
}
