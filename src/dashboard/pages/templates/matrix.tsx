import { signal } from '@preact/signals';
import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ClusterTags } from '../../components/cluster-tags.tsx';
import { useHasBeenVisible, useIncrementalCount } from '../../components/hooks.ts';
import { memo, useRenderCache } from '../../components/memo.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import type { Placement, TemplateRow } from '../../live/fragments.ts';
import { useClusters } from '../../live/use-clusters.ts';
import { placementLabels } from '../../texts/states.ts';
import { templatesTexts as texts } from '../../texts/templates.ts';
import { isCovered, isRequired, getDisplayState } from './filter.ts';
import { MatrixCell, PlacementList, PlacementSheet } from './placements.tsx';

/** Nodes of a cluster from which cells get narrow, and from which a row is told in figures; on narrow screens sooner. */
const nodeThresholds = { nodes: 24, tooManyNodes: 60, onNarrowScreens: 6 };

/** Rows that are drawn in one go. */
const initialRows = 5;

interface MatrixProps {
  readonly rows: readonly TemplateRow[];
  readonly selected: ReadonlySet<string>;
  /** Selects a row or takes it back; absent where nothing can be done with a selection. */
  toggle?(row: TemplateRow): void;
}

/** Originals and nodes, a table for each cluster: nodes of other clusters have nothing to do with them. */
export function Matrix({ rows, ...rest }: MatrixProps) {
  const shown = useIncrementalCount(rows.length, initialRows);
  const clusters = Map.groupBy(rows.slice(0, shown), ({ clusterId }) => clusterId ?? '');
  const first = new Set(rows.slice(0, initialRows).map(({ id }) => id));
  const known = useClusters();
  return (
    <div class="matrices">
      {[...clusters].map(([clusterId, own]) => (
        <section key={clusterId} class="cluster-matrix">
          <div class="tags">
            <h2>
              <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{clusterId}</a>
            </h2>
            {known?.clusters
              .filter((cluster) => cluster.clusterId === clusterId)
              .map((cluster) => (
                <ClusterTags key={clusterId} cluster={cluster} scanInterval={known.server.scanInterval} />
              ))}
          </div>
          <ClusterMatrix clusterId={clusterId} rows={own} first={first} {...rest} />
        </section>
      ))}
    </div>
  );
}

interface ClusterMatrixProps extends MatrixProps {
  readonly clusterId: string;
  /** Ids of the rows that are drawn at once. */
  readonly first: ReadonlySet<string>;
}

function ClusterMatrix({ clusterId, rows, first, selected, toggle }: ClusterMatrixProps) {
  const table = useRef<HTMLTableElement>(null);
  const [opened, setOpened] = useState<{ row: TemplateRow; node?: string }>();
  /** The one place that Tab leads to; arrows lead on from there. */
  const [active, setActive] = useState<GridPosition>({ row: 0, column: 0 });
  const isMoving = useRef(false);
  const openPlace = useCallback((row: TemplateRow, at: GridPosition, place?: Placement) => {
    setActive(at);
    setOpened({ row, node: place?.node });
  }, []);
  const nodes = rows[0]?.placements.map(({ node }) => node) ?? [];
  const isCompact = nodes.length > nodeThresholds.nodes;
  const summarized =
    nodes.length > (isNarrow.value ? nodeThresholds.onNarrowScreens : nodeThresholds.tooManyNodes);
  const widths = measureColumns(rows, { nodes, isCompact, summarized });
  const move = (event: KeyboardEvent) => {
    const size = { rows: rows.length, columns: summarized ? 1 : nodes.length };
    const next = moveInGrid(active, { key: event.key, isControl: event.ctrlKey, size });
    if (!next) return;
    event.preventDefault();
    isMoving.current = true;
    setActive(next);
  };
  // Only then is the place there for certain: rows out of sight have none.
  useLayoutEffect(() => {
    if (!isMoving.current) return;
    isMoving.current = false;
    table.current?.querySelector<HTMLElement>(`[data-place="${active.row}.${active.column}"]`)?.focus();
  }, [active]);
  const close = () => setOpened(undefined);
  const openedNow = opened && rows.find(({ id }) => id === opened.row.id);
  const place = openedNow?.placements.find(({ node }) => node === opened?.node);
  return (
    <>
      <div class="scroll" tabIndex={-1}>
        <table
          ref={table}
          role="grid"
          aria-label={clusterId}
          class={`matrix ${summarized ? 'figured' : isCompact ? 'compact' : ''}`}
          onKeyDown={move}
          style={widths}
        >
          <thead>
            <tr>
              <th scope="col">{texts.template}</th>
              {(summarized ? [texts.onNodes(nodes.length)] : nodes).map((node) => (
                <th key={node} scope="col">
                  {node}
                </th>
              ))}
              <th scope="col" title={texts.coveredHint}>
                {texts.covered}
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row, index) => (
              <MatrixRow
                key={row.id}
                row={row}
                index={index}
                summarized={summarized}
                activeColumn={active.row === index ? active.column : undefined}
                isFirst={first.has(row.id)}
                isSelected={selected.has(row.id)}
                toggle={toggle}
                open={openPlace}
              />
            ))}
          </tbody>
        </table>
      </div>
      {openedNow && place && <PlacementSheet row={openedNow} placement={place} onClose={close} />}
      {openedNow && !place && (
        <Sheet title={openedNow.name} isAside onClose={close}>
          <PlacementList row={openedNow} />
        </Sheet>
      )}
    </>
  );
}

interface Columns {
  readonly nodes: readonly string[];
  readonly isCompact: boolean;
  readonly summarized: boolean;
}

/**
 * How wide the table is, in characters, and which shares of it the outer columns have: the browser then draws each row by
 * itself. Nodes share the rest.
 */
function measureColumns(rows: readonly TemplateRow[], { nodes, isCompact, summarized }: Columns) {
  const longest = (texts: readonly string[]) => Math.max(0, ...texts.map(({ length }) => length));
  const name = Math.min(longest(rows.map((row) => row.name)) + 12, 40);
  const node = isCompact ? 3.5 : Math.max(longest(nodes) + 1.5, 6);
  const covered = 10;
  const all = name + (summarized ? 40 : nodes.length * node) + covered;
  const share = (width: number) => `${(100 * width) / all}%`;
  return { inlineSize: `${all}ch`, '--name': share(name), '--covered': share(covered) };
}

interface MatrixRowProps {
  readonly row: TemplateRow;
  /** Which row of the grid it is, from 0. */
  readonly index: number;
  /** So many nodes for the width of the page that each would be too narrow: told in figures. */
  readonly summarized: boolean;
  /** The column that Tab leads to; undefined in all rows but one. */
  readonly activeColumn: number | undefined;
  /** Whether it is among the first, which are drawn at once. */
  readonly isFirst: boolean;
  readonly isSelected: boolean;
  toggle?(row: TemplateRow): void;
  /** Tells of a place, or of all where none is named. */
  open(row: TemplateRow, at: GridPosition, place?: Placement): void;
}

/**
 * An original: its name, what is the case on each node, and how far it is. Drawn again only when it changed; the places
 * are not there before the row came near to what is in sight, or the keyboard leads to them.
 */
const MatrixRow = memo(function MatrixRow(props: MatrixRowProps) {
  const { row, index, summarized, activeColumn, isFirst, isSelected, toggle, open } = props;
  const { name, vmid, clusterId, placements } = row;
  const keep = useRenderCache();
  const itself = useRef<HTMLTableRowElement>(null);
  const hasPlaces = useHasBeenVisible(itself, isFirst) || activeColumn !== undefined;
  const [covered, wanted] = [placements.filter(isCovered).length, placements.filter(isRequired).length];
  return (
    <tr ref={itself} aria-selected={toggle && isSelected}>
      <th scope="row">
        {toggle && (
          <input
            type="checkbox"
            checked={isSelected}
            onChange={() => toggle(row)}
            aria-label={texts.select(name)}
          />
        )}
        <a href={`/templates/${encodeURIComponent(clusterId ?? '')}/${vmid}`}>{name}</a> <small>{vmid}</small>
      </th>
      {summarized ? (
        <td>
          <StateCounts
            row={row}
            place={`${index}.0`}
            isActive={activeColumn === 0}
            open={() => open(row, { row: index, column: 0 })}
          />
        </td>
      ) : (
        hasPlaces &&
        placements.map((place, column) => {
          const [at, isActive] = [`${index}.${column}`, activeColumn === column];
          return keep(place, `${name} ${at} ${isActive}`, () => (
            <MatrixCell
              key={place.node}
              name={name}
              placement={place}
              at={at}
              isActive={isActive}
              open={() => open(row, { row: index, column }, place)}
            />
          ));
        })
      )}
      <td class={covered < wanted ? 'number short' : 'number'}>{texts.figures(covered, wanted)}</td>
    </tr>
  );
});

interface StateCountsProps {
  readonly row: TemplateRow;
  /** Which place of the grid it is. */
  readonly place: string;
  readonly isActive: boolean;
  open(): void;
}

/** How many nodes are in each state. */
function StateCounts({ row: { name, placements }, place, isActive, open }: StateCountsProps) {
  const looks = [...Map.groupBy(placements, getDisplayState)].map(([look, { length }]) => ({ look, length }));
  const words = looks.map(({ look, length }) => `${length} ${placementLabels[look]}`).join(', ');
  return (
    <button
      type="button"
      class="place in-figures"
      data-place={place}
      tabIndex={isActive ? 0 : -1}
      aria-label={texts.summarized(name, words)}
      title={words}
      onClick={open}
    >
      {looks.map(({ look, length }) => (
        <span key={look} class={`look-${look}`}>
          <StateIcon state={look} /> {length}
        </span>
      ))}
    </button>
  );
}

/** A place of a grid, from 0. */
export interface GridPosition {
  readonly row: number;
  readonly column: number;
}

interface KeyPress {
  readonly key: string;
  /** Whether the control key was held: Home and End then lead to the first and the last place of all. */
  readonly isControl: boolean;
  readonly size: { readonly rows: number; readonly columns: number };
}

/** Where a key leads in a grid, as the ARIA practices have it; undefined for keys that lead nowhere. */
function moveInGrid(
  { row, column }: GridPosition,
  { key, isControl, size }: KeyPress,
): GridPosition | undefined {
  const last = { row: size.rows - 1, column: size.columns - 1 };
  const places: Readonly<Record<string, GridPosition>> = {
    ArrowUp: { row: row - 1, column },
    ArrowDown: { row: row + 1, column },
    ArrowLeft: { row, column: column - 1 },
    ArrowRight: { row, column: column + 1 },
    Home: { row: isControl ? 0 : row, column: 0 },
    End: { row: isControl ? last.row : row, column: last.column },
    PageUp: { row: row - 10, column },
    PageDown: { row: row + 10, column },
  };
  const next = places[key];
  if (!next) return undefined;
  return { row: clamp(next.row, last.row), column: clamp(next.column, last.column) };
}

function clamp(value: number, last: number): number {
  return Math.max(0, Math.min(value, last));
}

const narrow = matchMedia('(width < 45rem)');

/** Whether the page is too narrow for wide tables; the styles know the same width. */
const isNarrow = signal(narrow.matches);
narrow.addEventListener('change', () => (isNarrow.value = narrow.matches));
