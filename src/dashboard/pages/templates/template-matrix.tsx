import { useCallback, useMemo, useState } from 'preact/hooks';
import { placementLabels } from '../../../domain/state-names.ts';
import { useListControls, useSearchParams } from '../../components/hooks.ts';
import { memo } from '../../components/memo.tsx';
import { EmptyState } from '../../components/page.tsx';
import { FilterSelect } from '../../components/selectors.tsx';
import type { TemplateRow } from '../../live/fragments.ts';
import { canActAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { pluralize } from '../../texts/format.ts';
import { osLabels } from '../../texts/states.ts';
import {
  countChoices,
  filterNames,
  hasReplicas,
  lacksCopies,
  matches,
  type Filter,
  type FilterName,
} from './filter.ts';
import { Matrix } from './matrix.tsx';
import { maxOriginals, type Originals } from './originals.ts';
import { mergeOrphans } from './orphans.ts';
import { RemoveSheet, ReplicateSheet } from './replica-sheets.tsx';
import { NoTemplates } from './template-list.tsx';
import './templates.css';

const noFilter: Filter = Object.fromEntries(['text', ...filterNames].map((name) => [name, undefined]));

/** Shows the originals by node, with filters, a legend and actions for the selected rows. */
export const TemplateMatrix = memo(function TemplateMatrix({ originals }: { originals: Originals }) {
  const [filter, change] = useSearchParams();
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const [dialog, setDialog] = useState<'replicate' | 'remove'>();
  const select = useCallback((rows: readonly TemplateRow[], isSelected: boolean) => {
    const ids = new Set(rows.map(({ id }) => id));
    setSelected((before) => (isSelected ? before.union(ids) : before.difference(ids)));
  }, []);
  const merged = useMemo(() => mergeOrphans(originals.rows), [originals.rows]);
  const hasControls = useListControls(merged.length, isFiltered(filter));
  if (originals.total === 0) return <NoTemplates />;
  const shown = merged.filter((row) => matches(row, filter));
  const chosen = shown.filter(({ id }) => selected.has(id));
  const clusters = [...new Set(chosen.map(({ clusterId }) => clusterId))];
  const close = () => setDialog(undefined);
  return (
    <>
      {hasControls && <Filters rows={merged} filter={filter} change={change} />}
      {originals.rows.length >= maxOriginals && originals.rows.length < originals.total && (
        <p class="notice">
          Showing {originals.rows.length} of {originals.total} templates.{' '}
          <a href="/templates">List all templates</a>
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
      <Matrix rows={shown} selected={selected} select={canActAs('OPERATOR') ? select : undefined} />
      {chosen.length > 0 && (
        <div class="selection" role="region" aria-label={`${pluralize(chosen.length, 'template')} selected`}>
          {pluralize(chosen.length, 'template')} selected
          <div class="actions">
            {/* A removal is limited to one cluster because it is confirmed with the cluster ID. */}
            {clusters.length === 1 && canActAs('ADMIN') && chosen.some(hasReplicas) && (
              <button type="button" class="danger" onClick={() => setDialog('remove')}>
                Remove replicas
              </button>
            )}
            {chosen.some(lacksCopies) && (
              <button type="button" class="primary" onClick={() => setDialog('replicate')}>
                Replicate
              </button>
            )}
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
});

function isFiltered(filter: Filter): boolean {
  return Boolean(filter.text) || filterNames.some((name) => filter[name]);
}

interface FiltersProps {
  readonly rows: readonly TemplateRow[];
  readonly filter: Filter;
  change(changed: Filter): void;
}

/** Renders the template filters, with a match count for each option. */
function Filters({ rows, filter, change }: FiltersProps) {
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
      {isFiltered(filter) && (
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
