import type { ComponentChildren } from 'preact';

interface TableProps<Row> {
  /** What is listed, where no heading says so. */
  readonly label: string;
  readonly rows: readonly Row[];
  /** Name of each column and what it shows of a row; the first names the row. */
  readonly columns: readonly (readonly [name: string, show: (row: Row) => ComponentChildren])[];
  getKey(row: Row): string | number;
}

/** A list of rows; on narrow screens a card each. */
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
              {columns.map(([name, show], place) =>
                place === 0 ? (
                  <th key={name} scope="row">
                    {show(row)}
                  </th>
                ) : (
                  <td key={name} data-name={name}>
                    {show(row)}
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
