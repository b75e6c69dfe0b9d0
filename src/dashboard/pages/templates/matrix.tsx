import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { getDisplayState } from '../../../domain/display-state.ts';
import { placementLabels } from '../../../domain/state-names.ts';
import { useHasBeenVisible, useIncrementalCount, useWidth } from '../../components/hooks.ts';
import { memo, useRenderCache } from '../../components/memo.tsx';
import { Menu } from '../../components/menu.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import type { Placement, TemplateRow } from '../../live/fragments.ts';
import { canActAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { formatBytes, pluralize } from '../../texts/format.ts';
import { listOtherNames, useAliases, type FamilyAliases } from './aliases.ts';
import { chooseLayout } from './matrix-layout.ts';
import { MatrixCell, PlacementList, PlacementSheet } from './placements.tsx';
import { RemoveSheet } from './replica-sheets.tsx';
import { getTemplatePath, TemplateTag } from './template-tag.tsx';

/** Number of matrix rows included in the initial render. */
const initialRows = 5;

interface MatrixProps {
  readonly rows: readonly TemplateRow[];
  readonly selected: ReadonlySet<string>;
  /** Selects or deselects rows. Without this callback, the user cannot select rows. */
  select?(rows: readonly TemplateRow[], isSelected: boolean): void;
}

/** Renders one grid per cluster, with a row for each original, existing or deleted, and a column for each node. */
export function Matrix({ rows, ...rest }: MatrixProps) {
  const shown = useIncrementalCount(rows.length, initialRows);
  const clusters = Map.groupBy(rows.slice(0, shown), ({ clusterId }) => clusterId ?? '');
  const first = new Set(rows.slice(0, initialRows).map(({ id }) => id));
  const shared = measureRows(rows);
  const clusterNames = useClusterNames();
  const aliases = useAliases();
  return (
    <div class="matrices">
      {[...clusters].map(([clusterId, group]) => (
        <section key={clusterId} class="cluster-matrix">
          <div class="tags">
            <h2>
              <a href={`/clusters/${encodeURIComponent(clusterId)}`}>
                {clusterNames[clusterId] ?? clusterId}
              </a>
            </h2>
            <Legend rows={group} />
            {canActAs('ADMIN') && clusterId !== '' && <RemovalMenu clusterId={clusterId} />}
          </div>
          <ClusterMatrix
            clusterId={clusterId}
            rows={group}
            first={first}
            aliases={aliases}
            shared={shared}
            {...rest}
          />
        </section>
      ))}
    </div>
  );
}

/** Renders one template's row of the matrix, without the actions that apply to its whole cluster. */
export function SingleRowMatrix({ row }: { row: TemplateRow }) {
  const aliases = useAliases();
  const rows = [row];
  return (
    <div class="matrices">
      <section class="cluster-matrix">
        <div class="tags">
          <h2>Nodes</h2>
          <Legend rows={rows} />
        </div>
        <ClusterMatrix
          clusterId={row.clusterId ?? ''}
          rows={rows}
          first={new Set([row.id])}
          aliases={aliases}
          shared={measureRows(rows)}
          selected={new Set()}
        />
      </section>
    </div>
  );
}

function measureRows(rows: readonly TemplateRow[]): ClusterMatrixProps['shared'] {
  return {
    nodeNames: [...Map.groupBy(rows, ({ clusterId }) => clusterId).values()].map(listNodes),
    nameWidth: measureNames(rows),
    hasChannels: rows.some(({ channels }) => channels.length > 0),
  };
}

function listNodes(rows: readonly TemplateRow[]): string[] {
  return rows[0]?.placements.map(({ node }) => node) ?? [];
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

/**
 * Offers the removal of all replicas in a cluster, or of those that its policy excludes. A cluster without replicas
 * needs the menu too, because the previews list what else stays, such as previous images and class VMs.
 */
function RemovalMenu({ clusterId }: { clusterId: string }) {
  const [selection, open] = useState<{ excluded: true } | { all: true }>();
  const items = [
    { label: 'Remove excluded replicas', isDestructive: true, select: () => open({ excluded: true }) },
    { label: 'Remove all replicas', isDestructive: true, select: () => open({ all: true }) },
  ];
  return (
    <div class="actions">
      <Menu label={`Actions for ${clusterId}`} items={items} />
      {selection && (
        <RemoveSheet clusterId={clusterId} selection={selection} onClose={() => open(undefined)} />
      )}
    </div>
  );
}

interface ClusterMatrixProps extends MatrixProps {
  readonly aliases: FamilyAliases;
  readonly clusterId: string;
  /** IDs of the matrix rows included in the initial render. */
  readonly first: ReadonlySet<string>;
  /** The measures of all clusters together, which align their columns. */
  readonly shared: { nodeNames: string[][]; nameWidth: number; hasChannels: boolean };
}

function ClusterMatrix({ clusterId, rows, first, aliases, shared, selected, select }: ClusterMatrixProps) {
  const table = useRef<HTMLTableElement>(null);
  const [opened, setOpened] = useState<{ row: TemplateRow; node?: string }>();
  /** The cell that receives keyboard focus (roving tabindex). The arrow keys select another cell. */
  const [active, setActive] = useState<GridPosition>({ row: 0, column: 0 });
  const isMoving = useRef(false);
  const openPlacement = useCallback((row: TemplateRow, at: GridPosition, placement?: Placement) => {
    setActive(at);
    setOpened({ row, node: placement?.node });
  }, []);
  const nodes = listNodes(rows);
  const { nodeNames, nameWidth, hasChannels } = shared;
  const width = useWidth(table) ?? Infinity;
  const { isStacked, columns, nodesWidth, spareColumns } = chooseLayout(nodes, nodeNames, width);
  const summarized = columns === 'summarized';
  const size = { rows: rows.length, columns: summarized ? 1 : nodes.length };
  // A filter or a narrower window can remove the cell that was active, and the Tab key must still reach the grid.
  const tabStop = { row: clamp(active.row, size.rows - 1), column: clamp(active.column, size.columns - 1) };
  const move = (event: KeyboardEvent) => {
    const next = moveInGrid(tabStop, { key: event.key, isControl: event.ctrlKey, size });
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
      <table
        ref={table}
        role="grid"
        aria-label={clusterId}
        class={`matrix ${columns} ${isStacked ? 'stacked' : ''} ${hasChannels ? '' : 'without-channels'}`}
        onKeyDown={move}
        style={{ '--name': `${nameWidth}rem`, '--nodes': `${nodesWidth}rem`, '--spare': spareColumns }}
      >
        <MatrixHead
          nodes={summarized ? [`On ${pluralize(nodes.length, 'node')}`] : nodes}
          rows={rows}
          selected={selected}
          select={select}
        />
        <tbody>
          {rows.map((row, index) => (
            <MatrixRow
              key={row.id}
              row={row}
              index={index}
              summarized={summarized}
              activeColumn={tabStop.row === index ? tabStop.column : undefined}
              isFirst={first.has(row.id)}
              isSelected={selected.has(row.id)}
              alias={listOtherNames(aliases, row).join(', ')}
              select={select}
              open={openPlacement}
            />
          ))}
        </tbody>
      </table>
      {openedRow && placement && <PlacementSheet row={openedRow} placement={placement} onClose={close} />}
      {openedRow && !placement && (
        <Sheet title={openedRow.name} layout="aside" onClose={close}>
          <PlacementList row={openedRow} />
        </Sheet>
      )}
    </>
  );
}

const detailLabels = { size: 'Size', channel: 'Channel' };

function MatrixHead({ nodes, rows, selected, select }: MatrixProps & { nodes: readonly string[] }) {
  const originals = rows.filter(({ isReplica }) => !isReplica);
  const isAllSelected = originals.length > 0 && originals.every(({ id }) => selected.has(id));
  const states = new Map(rows[0]?.placements.map(({ node, nodeState }) => [node, nodeState]));
  return (
    <thead>
      <tr>
        <th scope="col">
          {select && (
            <input
              type="checkbox"
              aria-label="Select all"
              checked={isAllSelected}
              onChange={() => select(originals, !isAllSelected)}
            />
          )}
          Template
        </th>
        {Object.entries(detailLabels).map(([key, name]) => (
          <th key={key} scope="col" class={`detail detail-${key}`}>
            {name}
          </th>
        ))}
        {nodes.map((node) => (
          <th key={node} scope="col" class="node">
            {node} {states.get(node) === 'OFFLINE' && <small>{placementLabels.OFFLINE}</small>}
          </th>
        ))}
      </tr>
    </thead>
  );
}

/** The width of the badge "Displaced", in characters of a name. */
const badgeLength = 10;

/**
 * Returns the preferred width of the name column in rem, including the checkbox and the VMID. Fixed widths let the
 * browser lay out each row independently.
 */
function measureNames(rows: readonly TemplateRow[]): number {
  const characters = Math.max(
    0,
    ...rows.map(({ name, displacedByVmid }) => name.length + (displacedByVmid === null ? 0 : badgeLength)),
  );
  return Math.min(characters / 2 + 8, 24);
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
  /** Comma-separated names, other than its own, under which the template can be cloned. */
  readonly alias: string;
  readonly select: MatrixProps['select'];
  /** Opens the details of a placement, or of the whole row if no placement is given. */
  open(row: TemplateRow, at: GridPosition, placement?: Placement): void;
}

/**
 * Renders the matrix row for an original template. Cells are not rendered until the row nears the viewport or
 * receives keyboard focus.
 */
const MatrixRow = memo(function MatrixRow(props: MatrixRowProps) {
  const { row, index, summarized, activeColumn, isFirst, isSelected, alias, select, open } = props;
  const { name, vmid, diskBytes, placements } = row;
  const channels = row.channels.map((channel) => channel.name).join(', ');
  const renderCached = useRenderCache();
  const rowRef = useRef<HTMLTableRowElement>(null);
  const hasCells = useHasBeenVisible(rowRef, isFirst) || activeColumn !== undefined;
  return (
    <tr
      ref={rowRef}
      class={row.displacedByVmid === null ? undefined : 'displaced'}
      aria-selected={select && isSelected}
    >
      <th scope="row">
        {select && (
          <input
            type="checkbox"
            checked={isSelected}
            disabled={row.isReplica}
            onChange={() => select([row], !isSelected)}
            aria-label={`Select ${name}`}
          />
        )}
        <div>
          {/* The columns show the state of the nodes, and of orphaned replicas. */}
          {!row.isReplica && <TemplateTag template={{ ...row, clusterNode: null }} isQuiet />}
          <a href={getTemplatePath(row)}>{name}</a> <small>{vmid}</small>
          {alias && (
            <small class="clone-name">
              Name to clone: <code>{alias}</code>
            </small>
          )}
        </div>
      </th>
      <td class="detail detail-size">{diskBytes !== null && formatBytes(diskBytes)}</td>
      <td class="detail detail-channel" title={channels}>
        {channels}
      </td>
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
  const counts = [...Map.groupBy(placements, getDisplayState)].sort(([a], [b]) => a.localeCompare(b));
  const labels = counts
    .map(([displayState, { length }]) => `${length} ${placementLabels[displayState]}`)
    .join(', ');
  return (
    <button
      type="button"
      class="cell state-counts"
      data-cell={at}
      tabIndex={isActive ? 0 : -1}
      aria-label={`${name}: ${labels}`}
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
