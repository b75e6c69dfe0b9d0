/** Prisma makes a plan for each number of rows and keeps it: a thousand at once cost it a hundred megabytes. */
const maxBatchRows = 100;

/** Rows in the portions that they are inserted in. */
export function chunk<Row>(rows: readonly Row[]): Row[][] {
  return Array.from({ length: Math.ceil(rows.length / maxBatchRows) }, (_, index) =>
    rows.slice(index * maxBatchRows, (index + 1) * maxBatchRows),
  );
}
