import { useCallback, useMemo, useState } from 'preact/hooks';
import { useSearchParams, useTabs } from '../../components/hooks.ts';
import { useRenderCache } from '../../components/memo.tsx';
import { Card, EmptyState, PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect } from '../../components/selectors.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { formatCoverage, sumCoverage } from '../../live/coverage.ts';
import type { TemplateRow } from '../../live/fragments.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { pluralize } from '../../texts/format.ts';
import { osLabels, placementLabels } from '../../texts/states.ts';
import {
  countChoices,
  filterNames,
  getDisplayState,
  matches,
  type Filter,
  type FilterName,
} from './filter.ts';
import { Matrix } from './matrix.tsx';
import { maxOriginals, originalsQuery, type Originals } from './originals.ts';
import { mergeOrphans } from './orphans.ts';
import { describePlacement } from './placements.tsx';
import { RemoveSheet, ReplicateSheet } from './replica-sheets.tsx';
import { NoTemplates, TemplateList } from './template-list.tsx';
import { getTemplatePath } from './template-tag.tsx';
import './templates.css';

const noFilter: Filter = Object.fromEntries(['text', ...filterNames].map((name) => [name, undefined]));

const viewLabels = { matrix: 'Matrix', list: 'List', nodes: 'By node' };

/** Shows templates as a matrix, as a list or grouped by node. */
export function TemplatesPage() {
  const [query, change] = useSearchParams();
  const { state, refetch } = useLiveQuery(originalsQuery);
  const tabs = useTabs(viewLabels, 'matrix');
  const { view } = tabs;
  return (
    <>
      <PageHeader title="Templates" tabs={tabs} />
      {view === 'list' ? (
        <TemplateList />
      ) : (
        <QueryResult result={{ ...state.value, refetch }}>
          {(originals) => <Placements originals={originals} view={view} filter={query} change={change} />}
        </QueryResult>
      )}
    </>
  );
}

interface PlacementsProps {
  readonly originals: Originals;
  readonly view: string;
  readonly filter: Filter;
  change(changed: Filter): void;
}

function Placements({ originals, view, filter, change }: PlacementsProps) {
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const [dialog, setDialog] = useState<'replicate' | 'remove'>();
  const select = useCallback((rows: readonly TemplateRow[], isSelected: boolean) => {
    const ids = new Set(rows.map(({ id }) => id));
    setSelected((before) => (isSelected ? before.union(ids) : before.difference(ids)));
  }, []);
  const merged = useMemo(() => mergeOrphans(originals.rows), [originals.rows]);
  if (originals.total === 0) return <NoTemplates />;
  const shown = merged.filter((row) => matches(row, filter));
  const chosen = shown.filter(({ id }) => selected.has(id));
  const clusters = [...new Set(chosen.map(({ clusterId }) => clusterId))];
  const close = () => setDialog(undefined);
  return (
    <>
      <Filters rows={merged} filter={filter} change={change} />
      {originals.rows.length >= maxOriginals && originals.rows.length < originals.total && (
        <p class="notice">
          Showing {originals.rows.length} of {originals.total} templates. Use the List view to see all of
          them.
        </p>
      )}
      {shown.length === 0 && (
        <EmptyState
          title="No templates match the filters."
          action={
            <button type="button" onClick={() => change(noFilter)}>
              Show all templates
            </button>
          }
        />
      )}
      {view === 'matrix' ? (
        <Matrix rows={shown} selected={selected} select={canActAs('OPERATOR') ? select : undefined} />
      ) : (
        <ByNode rows={shown} />
      )}
      <Legend rows={shown} />
      {chosen.length > 0 && (
        <div class="selection" role="region" aria-label={`${pluralize(chosen.length, 'template')} selected`}>
          {pluralize(chosen.length, 'template')} selected
          <div class="actions">
            {/* A removal is limited to one cluster because it is confirmed with the cluster ID. */}
            {clusters.length === 1 && canActAs('ADMIN') && (
              <button type="button" class="danger" onClick={() => setDialog('remove')}>
                Remove replicas
              </button>
            )}
            <button type="button" class="primary" onClick={() => setDialog('replicate')}>
              Replicate
            </button>
          </div>
        </div>
      )}
      {dialog === 'replicate' && <ReplicateSheet templates={chosen} onClose={close} />}
      {dialog === 'remove' && (
        <RemoveSheet
          clusterId={clusters[0] ?? ''}
          selection={{ sourceVmids: chosen.map(({ vmid }) => vmid) }}
          onClose={close}
        />
      )}
    </>
  );
}

interface FiltersProps {
  readonly rows: readonly TemplateRow[];
  readonly filter: Filter;
  change(changed: Filter): void;
}

/** Renders the template filters, with a match count for each option. */
function Filters({ rows, filter, change }: FiltersProps) {
  const isFiltered = Boolean(filter.text) || filterNames.some((name) => filter[name]);
  const clusterNames = useClusterNames();
  const renderFacet = (name: FilterName) => {
    const labels = name === 'cluster' ? clusterNames : choiceLabels[name];
    const counts = countChoices(rows, filter, name);
    // Hide a filter that has only one option.
    if (counts.length < 2 && !filter[name]) return null;
    return (
      <FilterSelect
        key={name}
        label={filterLabels[name]}
        value={filter[name]}
        choices={counts.map(([value, count]) => [value, `${labels?.[value] ?? value} (${count})`])}
        change={(value) => change({ [name]: value })}
      />
    );
  };
  return (
    <search class="filters">
      <label>
        <span class="hidden">Name or VMID</span>
        <input
          type="search"
          id="search"
          placeholder="Name or VMID"
          value={filter.text ?? ''}
          onInput={({ currentTarget }) => change({ text: currentTarget.value })}
        />
      </label>
      {filterNames.map(renderFacet)}
      {isFiltered && (
        <button type="button" class="plain" onClick={() => change(noFilter)}>
          Clear filters
        </button>
      )}
    </search>
  );
}

/** Display labels for the options of the state and OS filters. */
const choiceLabels: Partial<Record<FilterName, Readonly<Record<string, string>>>> = {
  state: placementLabels,
  os: osLabels,
};

const filterLabels = {
  cluster: 'Cluster',
  state: 'State',
  node: 'Node',
  tag: 'Tag',
  pool: 'Pool',
  os: 'OS',
  storage: 'Storage',
} satisfies Record<FilterName, string>;

function ByNode({ rows }: { rows: readonly TemplateRow[] }) {
  const placements = rows.flatMap((row) => row.placements.map((placement) => ({ row, placement })));
  const clusterNames = useClusterNames();
  const renderCached = useRenderCache();
  const describeCoverage = (group: typeof placements) =>
    formatCoverage(sumCoverage(group.map(({ placement }) => placement)));
  const nodes = Map.groupBy(
    placements,
    ({ row, placement }) => `${clusterNames[row.clusterId ?? ''] ?? row.clusterId} / ${placement.node}`,
  );
  return (
    <div class="cards">
      {[...nodes].map(([name, group]) => (
        <Card
          key={name}
          title={name}
          actions={
            group[0]?.placement.nodeState === 'OFFLINE' ? (
              <StateTag state="OFFLINE" />
            ) : (
              <small>{describeCoverage(group)}</small>
            )
          }
        >
          <ul class="lines node-templates">
            {group.map(({ row, placement }) =>
              renderCached(placement, row.name, () => (
                <li key={row.id}>
                  <StateIcon state={getDisplayState(placement)} />{' '}
                  <a href={getTemplatePath(row)}>{row.name}</a> <small>{describePlacement(placement)}</small>
                </li>
              )),
            )}
          </ul>
        </Card>
      ))}
    </div>
  );
}

/** Explains the symbols that the rows use. */
function Legend({ rows }: { rows: readonly TemplateRow[] }) {
  const order = Object.keys(placementLabels);
  const used = new Set(rows.flatMap(({ placements }) => placements.map(getDisplayState)));
  const legendStates = [...used].sort((a, b) => order.indexOf(a) - order.indexOf(b));
  return (
    <ul class="legend" aria-label="Legend">
      {legendStates.map((displayState) => (
        <li key={displayState}>
          <StateIcon state={displayState} /> {placementLabels[displayState]}
        </li>
      ))}
    </ul>
  );
}
