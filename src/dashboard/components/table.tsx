import type { ComponentChildren } from 'preact';

interface TableProps<Row> {
  /** Accessible name of the table. */
  readonly label: string;
  readonly rows: readonly Row[];
  /** Header and cell renderer of each column. The first column is the row header. */
  readonly columns: readonly (readonly [name: string, render: (row: Row) => ComponentChildren])[];
  getKey(row: Row): string | number;
}

/** Renders a table whose rows become cards on narrow screens. */
export function Table<Row>({ label, rows, columns, getKey }: TableProps<Row>) {
  return (
    <div class="scroll">
      <table class="list" aria-label={label}>
        <thead>
          <tr>
            {columns.map(([name]) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={getKey(row)}>
              {columns.map(([name, render], index) =>
                index === 0 ? (
                  <th key={name} scope="row">
                    {render(row)}
                  </th>
                ) : (
                  <td key={name} data-name={name}>
                    {render(row)}
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
