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

/** Node counts above which the matrix uses compact cells or collapses each row into a summary. */
const nodeThresholds = { compact: 24, summary: 60, narrowSummary: 6 };

/** Number of matrix rows included in the initial render. */
const initialRows = 5;

interface MatrixProps {
  readonly rows: readonly TemplateRow[];
  readonly selected: ReadonlySet<string>;
  /** Selects or deselects a row. Without this callback, the user cannot select rows. */
  toggle?(row: TemplateRow): void;
}

/** Renders one grid per cluster, with a row for each original template and a column for each node. */
export function Matrix({ rows, ...rest }: MatrixProps) {
  const shown = useIncrementalCount(rows.length, initialRows);
  const clusters = Map.groupBy(rows.slice(0, shown), ({ clusterId }) => clusterId ?? '');
  const first = new Set(rows.slice(0, initialRows).map(({ id }) => id));
  const clusterData = useClusters();
  return (
    <div class="matrices">
      {[...clusters].map(([clusterId, group]) => (
        <section key={clusterId} class="cluster-matrix">
          <div class="tags">
            <h2>
              <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{clusterId}</a>
            </h2>
            {clusterData?.clusters
              .filter((cluster) => cluster.clusterId === clusterId)
              .map((cluster) => (
                <ClusterTags
                  key={clusterId}
                  cluster={cluster}
                  scanInterval={clusterData.server.scanInterval}
                />
              ))}
          </div>
          <ClusterMatrix clusterId={clusterId} rows={group} first={first} {...rest} />
        </section>
      ))}
    </div>
  );
}

interface ClusterMatrixProps extends MatrixProps {
  readonly clusterId: string;
  /** IDs of the matrix rows included in the initial render. */
  readonly first: ReadonlySet<string>;
}

function ClusterMatrix({ clusterId, rows, first, selected, toggle }: ClusterMatrixProps) {
  const table = useRef<HTMLTableElement>(null);
  const [opened, setOpened] = useState<{ row: TemplateRow; node?: string }>();
  /** The cell that receives keyboard focus (roving tabindex). The arrow keys select another cell. */
  const [active, setActive] = useState<GridPosition>({ row: 0, column: 0 });
  const isMoving = useRef(false);
  const openPlacement = useCallback((row: TemplateRow, at: GridPosition, placement?: Placement) => {
    setActive(at);
    setOpened({ row, node: placement?.node });
  }, []);
  const nodes = rows[0]?.placements.map(({ node }) => node) ?? [];
  const isCompact = nodes.length > nodeThresholds.compact;
  const summarized = nodes.length > (isNarrow.value ? nodeThresholds.narrowSummary : nodeThresholds.summary);
  const widths = measureColumns(rows, { nodes, isCompact, summarized });
  const move = (event: KeyboardEvent) => {
    const size = { rows: rows.length, columns: summarized ? 1 : nodes.length };
    const next = moveInGrid(active, { key: event.key, isControl: event.ctrlKey, size });
    if (!next) return;
    event.preventDefault();
    isMoving.current = true;
    setActive(next);
  };
  // Focus after rendering, because off-screen rows have no cells until they become active.
  useLayoutEffect(() => {
    if (!isMoving.current) return;
    isMoving.current = false;
    table.current?.querySelector<HTMLElement>(`[data-cell="${active.row}.${active.column}"]`)?.focus();
  }, [active]);
  const close = () => setOpened(undefined);
  const openedRow = opened && rows.find(({ id }) => id === opened.row.id);
  const placement = openedRow?.placements.find(({ node }) => node === opened?.node);
  return (
    <>
      <div class="scroll" tabIndex={-1}>
        <table
          ref={table}
          role="grid"
          aria-label={clusterId}
          class={`matrix ${summarized ? 'summarized' : isCompact ? 'compact' : ''}`}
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
                open={openPlacement}
              />
            ))}
          </tbody>
        </table>
      </div>
      {openedRow && placement && <PlacementSheet row={openedRow} placement={placement} onClose={close} />}
      {openedRow && !placement && (
        <Sheet title={openedRow.name} isAside onClose={close}>
          <PlacementList row={openedRow} />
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
 * Computes the table width in characters, and the percentage widths of the name and coverage columns. Node
 * columns share the remaining space. Fixed widths let the browser lay out each row independently.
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
  /** Zero-based row index. */
  readonly index: number;
  /** Whether to show a count for each state instead of a cell for each node. */
  readonly summarized: boolean;
  /** The column of the cell that the Tab key focuses. Undefined unless this is the active row. */
  readonly activeColumn: number | undefined;
  /** Whether the row is included in the initial render. */
  readonly isFirst: boolean;
  readonly isSelected: boolean;
  toggle?(row: TemplateRow): void;
  /** Opens the details of a placement, or of the whole row if no placement is given. */
  open(row: TemplateRow, at: GridPosition, placement?: Placement): void;
}

/**
 * Renders the matrix row for an original template. Cells are not rendered until the row nears the viewport or
 * receives keyboard focus.
 */
const MatrixRow = memo(function MatrixRow(props: MatrixRowProps) {
  const { row, index, summarized, activeColumn, isFirst, isSelected, toggle, open } = props;
  const { name, vmid, clusterId, placements } = row;
  const renderCached = useRenderCache();
  const rowRef = useRef<HTMLTableRowElement>(null);
  const hasCells = useHasBeenVisible(rowRef, isFirst) || activeColumn !== undefined;
  const [covered, required] = [placements.filter(isCovered).length, placements.filter(isRequired).length];
  return (
    <tr ref={rowRef} aria-selected={toggle && isSelected}>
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
            at={`${index}.0`}
            isActive={activeColumn === 0}
            open={() => open(row, { row: index, column: 0 })}
          />
        </td>
      ) : (
        hasCells &&
        placements.map((placement, column) => {
          const [at, isActive] = [`${index}.${column}`, activeColumn === column];
          return renderCached(placement, `${name} ${at} ${isActive}`, () => (
            <MatrixCell
              key={placement.node}
              name={name}
              placement={placement}
              at={at}
              isActive={isActive}
              open={() => open(row, { row: index, column }, placement)}
            />
          ));
        })
      )}
      <td class={covered < required ? 'number short' : 'number'}>{texts.figures(covered, required)}</td>
    </tr>
  );
});

interface StateCountsProps {
  readonly row: TemplateRow;
  /** Grid position as `row.column`. */
  readonly at: string;
  readonly isActive: boolean;
  open(): void;
}

/** Renders a summary cell that shows the number of nodes in each replication state for a template. */
function StateCounts({ row: { name, placements }, at, isActive, open }: StateCountsProps) {
  const counts = [...Map.groupBy(placements, getDisplayState)];
  const labels = counts
    .map(([displayState, { length }]) => `${length} ${placementLabels[displayState]}`)
    .join(', ');
  return (
    <button
      type="button"
      class="cell state-counts"
      data-cell={at}
      tabIndex={isActive ? 0 : -1}
      aria-label={texts.summarized(name, labels)}
      title={labels}
      onClick={open}
    >
      {counts.map(([displayState, { length }]) => (
        <span key={displayState} class={`state-${displayState}`}>
          <StateIcon state={displayState} /> {length}
        </span>
      ))}
    </button>
  );
}

/** A zero-based cell position. */
export interface GridPosition {
  readonly row: number;
  readonly column: number;
}

interface KeyPress {
  readonly key: string;
  /** Whether Ctrl is pressed. Ctrl+Home and Ctrl+End move to the first and last cell of the grid. */
  readonly isControl: boolean;
  readonly size: { readonly rows: number; readonly columns: number };
}

/** Returns the cell to focus after a key press (ARIA grid pattern), or undefined for unhandled keys. */
function moveInGrid(
  { row, column }: GridPosition,
  { key, isControl, size }: KeyPress,
): GridPosition | undefined {
  const last = { row: size.rows - 1, column: size.columns - 1 };
  const targets: Readonly<Record<string, GridPosition>> = {
    ArrowUp: { row: row - 1, column },
    ArrowDown: { row: row + 1, column },
    ArrowLeft: { row, column: column - 1 },
    ArrowRight: { row, column: column + 1 },
    Home: { row: isControl ? 0 : row, column: 0 },
    End: { row: isControl ? last.row : row, column: last.column },
    PageUp: { row: row - 10, column },
    PageDown: { row: row + 10, column },
  };
  const next = targets[key];
  if (!next) return undefined;
  return { row: clamp(next.row, last.row), column: clamp(next.column, last.column) };
}

function clamp(value: number, last: number): number {
  return Math.max(0, Math.min(value, last));
}

const narrow = matchMedia('(width < 45rem)');

/** Whether the viewport is narrow. The breakpoint must match the stylesheets. */
const isNarrow = signal(narrow.matches);
narrow.addEventListener('change', () => (isNarrow.value = narrow.matches));
