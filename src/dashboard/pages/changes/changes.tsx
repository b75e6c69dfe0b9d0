import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { ChangeLine } from '../../components/change-line.tsx';
import { formatDateTime, formatDay, formatTime } from '../../components/format.ts';
import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect, ClusterFilter } from '../../components/selectors.tsx';
import type { ChangeRow } from '../../live/fragments.ts';
import { useQuery } from '../../live/queries.ts';
import { changesTexts as texts } from '../../texts/changes.ts';
import { changeLabels } from '../../texts/states.ts';
import { downloadFile, exporters, type ExportFormat } from './export.ts';
import { advanceVisit, groupByDay, parseVisit, serializeVisit } from './history.ts';
import { changesDocument, collectChanges, readChangeFilter, type ChangeFilter } from './query.ts';

/** Shows the template change history, grouped by day. */
export function ChangesPage() {
  usePageTitle(texts.title);
  const [query, change] = useSearchParams();
  const [{ before }] = useState(recordVisit);
  const filter = readChangeFilter(query, before);
  const pagination = usePagination(JSON.stringify(filter));
  const variables = { ...filter, first: 50, after: pagination.after };
  const result = useQuery(changesDocument, variables, { kinds: ['changes'] });
  const isFiltered = Object.values(filter).some((value) => value !== null);
  return (
    <>
      <div class="heading">
        <h1>{texts.title}</h1>
        <div class="actions" role="group" aria-label={texts.export}>
          <ExportButton filter={filter} format="csv" />
          <ExportButton filter={filter} format="json" />
        </div>
      </div>
      <ChangeFilters query={query} lastVisit={before} isFiltered={isFiltered} change={change} />
      <QueryResult result={result}>
        {({ templateChanges: page }) =>
          page.totalCount === 0 ? (
            <p class="empty">{isFiltered ? texts.noResults : texts.none}</p>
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
    return isComplete ? [] : [{ message: texts.truncated(rows.length), field: null }];
  };
  return <ActionButton action={save}>{texts.save(format.toUpperCase())}</ActionButton>;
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
        label={texts.kind}
        value={query['kind']}
        choices={Object.entries(changeLabels)}
        change={(kind) => change({ kind })}
      />
      <ClusterFilter value={query['cluster']} change={(cluster) => change({ cluster })} />
      <label>
        {texts.vmid}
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
          {texts.sinceVisit}
        </button>
      )}
      {isFiltered && (
        <button
          type="button"
          class="plain"
          onClick={() => change({ kind: undefined, cluster: undefined, vmid: undefined, since: undefined })}
        >
          {texts.clear}
        </button>
      )}
    </search>
  );
}

function Timeline({ changes }: { changes: readonly ChangeRow[] }) {
  return groupByDay(changes).map(({ start, rows }) => (
    <section key={start} aria-labelledby={`day-${start}`}>
      <h2 id={`day-${start}`}>{formatDay(start)}</h2>
      <ol class="lines timeline">
        {rows.map((change) => (
          <li key={change.id}>
            <time dateTime={change.at}>{formatTime(Date.parse(change.at))}</time>
            <span>
              <ChangeLine change={change} />
            </span>
          </li>
        ))}
      </ol>
    </section>
  ));
}
