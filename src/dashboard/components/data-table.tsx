import {
  columnFilteringFeature,
  constructTable,
  createFilteredRowModel,
  createSortedRowModel,
  functionalUpdate,
  globalFilteringFeature,
  rowSelectionFeature,
  rowSortingFeature,
  tableFeatures,
  type ColumnDef,
  type RowData,
  type SortingState,
  type Table,
} from '@tanstack/table-core';
import { storeReactivityBindings } from '@tanstack/table-core/store-reactivity-bindings';
import { ArrowDown, ArrowUp, ChevronsUpDown } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { compareNames } from '../texts/format.ts';
import { useListControls } from './hooks.ts';
import { Pager, usePagination } from './pager.tsx';
import { useHistoryState } from './use-history-state.ts';

/** Maximum number of rows rendered at once. Lists that the server paginates must not use larger pages. */
const pageSize = 50;

const features = tableFeatures({
  coreReactivityFeature: storeReactivityBindings(),
  columnFilteringFeature,
  globalFilteringFeature,
  rowSelectionFeature,
  rowSortingFeature,
  filteredRowModel: createFilteredRowModel(),
  sortedRowModel: createSortedRowModel(),
});
type Features = typeof features;

export interface Column<Row> {
  /** Column header. Must be unique within the table. */
  readonly name: string;
  /** Returns the value to sort and filter by. Without this function, the column cannot be sorted. */
  value?(row: Row): string | number | null | undefined;
  /** Renders the cell. By default, the cell shows `value`. */
  render?(row: Row): ComponentChildren;
  /** Whether to right-align the column. On phones, the value is preceded by the column name. */
  readonly isNumeric?: boolean;
  /** Whether to hide the column on phones, where a row should fit on two lines. */
  readonly isMinor?: boolean;
  /** Whether the column contains the row's buttons. */
  readonly isActions?: boolean;
}

interface DataTableProps<Row> {
  /** Accessible name of the table. */
  readonly label: string;
  readonly rows: readonly Row[];
  /** The first column is the row header. */
  readonly columns: readonly Column<NoInfer<Row>>[];
  getKey(row: Row): string | number;
  /** Initial sort order. By default, rows appear in the order given. */
  readonly sort?: { readonly column: string; readonly isDescending?: boolean };
  /** Called when the user changes the sort order. If set, the caller sorts the rows, such as on the server. */
  changeSort?(sort: DataTableProps<Row>['sort']): void;
  /** Whether the rows are one page of a longer list. Only `changeSort` can then sort them, with the other pages. */
  readonly isPartial?: boolean;
  /** Whether a long table has a field that filters the rows by their column values. */
  readonly hasFilter?: boolean;
  /** The text that the filter starts with. */
  readonly initialFilter?: string;
  /** Controls to show above the table, such as actions for the selected rows. */
  readonly toolbar?: ComponentChildren;
  /** Content that replaces the table if there are no rows, usually an `EmptyState`. */
  readonly empty?: ComponentChildren;
  /** Adds checkboxes. "Select all" applies to the rows that match the filter. */
  readonly selection?: {
    /** Keys of the selected rows, as strings. */
    readonly keys: ReadonlySet<string>;
    change(keys: Set<string>): void;
    /** Returns the accessible name of a row's checkbox. */
    getLabel(row: Row): string;
    canSelect?(row: Row): boolean;
  };
}

/** Renders a sortable, filterable and paginated table. On phones, each row is a title above its details. */
export function DataTable<Row extends RowData>(props: DataTableProps<Row>) {
  const { label, columns, toolbar, empty, selection } = props;
  const table = useTable(props);
  const hasControls = useListControls(props.rows.length, Boolean(table.store.state.globalFilter));
  const canSort = props.isPartial ? props.changeSort !== undefined : hasControls;
  const hasFilter = hasControls && props.hasFilter;
  const { rows, page, pagination } = usePage(table, label);
  if (props.rows.length === 0 && empty) return <>{empty}</>;
  return (
    <div class="data-table">
      {(hasFilter || toolbar) && (
        <div class="toolbar">
          {hasFilter && (
            <input
              type="search"
              aria-label={`Filter ${label}`}
              placeholder="Filter…"
              value={table.store.state.globalFilter}
              onInput={({ currentTarget }) => table.setGlobalFilter(currentTarget.value)}
            />
          )}
          {toolbar}
        </div>
      )}
      <div class="scroll">
        <table class={selection ? 'list selectable' : 'list'} aria-label={label}>
          <thead>
            <tr>
              {selection && <SelectAll table={table} />}
              {columns.map((column) => (
                <ColumnHeader key={column.name} table={table} column={column} canSort={canSort} />
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={row.id}>
                {selection && (
                  <td class="select">
                    <input
                      type="checkbox"
                      aria-label={selection.getLabel(row.original)}
                      checked={row.getIsSelected()}
                      disabled={!row.getCanSelect()}
                      onChange={() => row.toggleSelected()}
                    />
                  </td>
                )}
                {columns.map((column, index) => renderCell(column, row.original, index === 0))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {rows.length === 0 && (
        <p class="no-rows" role="status">
          No results.
        </p>
      )}
      {page.totalCount > pageSize && <Pager label={label} page={page} pagination={pagination} />}
    </div>
  );
}

/** Returns the current page of the sorted and filtered rows. The cursor is a row offset. */
function usePage<Row extends RowData>(table: Table<Features, Row>, label: string) {
  const { rows } = table.getRowModel();
  const { sorting, globalFilter } = table.store.state;
  const pagination = usePagination(`${label} table`, JSON.stringify([sorting, globalFilter]));
  // A live update can remove all rows of the current page.
  const lastStart = Math.max(0, Math.ceil(rows.length / pageSize) - 1) * pageSize;
  const start = Math.min(Number(pagination.after), lastStart);
  const end = start + pageSize;
  const pageInfo = { hasNextPage: end < rows.length, endCursor: String(end) };
  return { rows: rows.slice(start, end), page: { totalCount: rows.length, pageInfo }, pagination };
}

/** Connects a TanStack table to the component's state and props. */
function useTable<Row extends RowData>({
  label,
  isPartial,
  initialFilter = '',
  rows,
  columns,
  getKey,
  sort,
  changeSort,
  selection,
}: DataTableProps<Row>): Table<Features, Row> {
  const [table] = useState(() =>
    constructTable<Features, Row>({
      features,
      data: [],
      columns: [],
      // Live updates replace the rows, which must not reset the state.
      autoResetAll: false,
      sortDescFirst: false,
      getColumnCanGlobalFilter: () => true,
    }),
  );
  const [sorting, setSorting] = useHistoryState<SortingState>(
    `${label} sorting`,
    sort ? [{ id: sort.column, desc: sort.isDescending ?? false }] : [],
  );
  const [globalFilter, setGlobalFilter] = useHistoryState(`${label} filter`, initialFilter);
  const rowSelection = Object.fromEntries([...(selection?.keys ?? [])].map((key) => [key, true] as const));
  table.setOptions((options) => ({
    ...options,
    data: [...rows],
    columns: columns.map(defineColumn),
    state: { sorting, globalFilter, rowSelection },
    getRowId: (row) => String(getKey(row)),
    enableRowSelection: ({ original }) => selection?.canSelect?.(original) ?? true,
    onGlobalFilterChange: (update) => setGlobalFilter(functionalUpdate(update, globalFilter)),
    globalFilterFn: (row, column, text: string) =>
      String(row.getValue<string | number | undefined>(column) ?? '')
        .toLowerCase()
        .includes(text.trim().toLowerCase()),
    manualSorting: changeSort !== undefined || isPartial,
    onSortingChange: (update) => {
      const next = functionalUpdate(update, sorting);
      setSorting(next);
      changeSort?.(next[0] && { column: next[0].id, isDescending: next[0].desc });
    },
    onRowSelectionChange: (update) =>
      selection?.change(new Set(Object.keys(functionalUpdate(update, rowSelection)))),
  }));
  return table;
}

function defineColumn<Row extends RowData>({ name, value }: Column<Row>): ColumnDef<Features, Row> {
  if (!value) return { id: name };
  return {
    id: name,
    accessorFn: (row) => value(row) ?? undefined,
    sortUndefined: 'last',
    sortFn: (first, second) => {
      const [left, right] = [value(first.original), value(second.original)];
      if (typeof left === 'number' && typeof right === 'number') return left - right;
      return compareNames(String(left), String(right));
    },
  };
}

function SelectAll<Row extends RowData>({ table }: { table: Table<Features, Row> }) {
  return (
    <th scope="col" class="select">
      <label>
        <input
          type="checkbox"
          checked={table.getIsAllRowsSelected()}
          indeterminate={table.getIsSomePageRowsSelected() && !table.getIsAllRowsSelected()}
          onChange={() => table.toggleAllRowsSelected()}
        />
        <span class="hidden">Select all</span>
      </label>
    </th>
  );
}

const directions = {
  asc: { name: 'ascending', Icon: ArrowUp },
  desc: { name: 'descending', Icon: ArrowDown },
  none: { name: undefined, Icon: ChevronsUpDown },
} as const;

function ColumnHeader<Row extends RowData>({
  table,
  column,
  canSort,
}: {
  table: Table<Features, Row>;
  column: Column<Row>;
  canSort: boolean;
}) {
  const model = table.getColumn(column.name);
  const { name, Icon } = directions[model?.getIsSorted() || 'none'];
  return (
    <th scope="col" class={getClassName(column)} aria-sort={canSort ? name : undefined}>
      {canSort && column.value ? (
        <button type="button" onClick={() => model?.toggleSorting()}>
          {column.name}
          <Icon />
        </button>
      ) : (
        column.name
      )}
    </th>
  );
}

function renderCell<Row>(column: Column<Row>, row: Row, isHeader: boolean) {
  const content = (column.render ?? column.value)?.(row);
  return isHeader ? (
    <th key={column.name} scope="row">
      {content}
    </th>
  ) : (
    <td key={column.name} class={getClassName(column)} data-name={column.name}>
      {content}
    </td>
  );
}

function getClassName<Row>({ isNumeric, isMinor, isActions }: Column<Row>): string {
  return [isNumeric && 'numeric', isMinor && 'minor', isActions && 'row-actions'].filter(Boolean).join(' ');
}
