/**
 * The maximum rows per batch. Prisma caches a query plan for each batch size, and a batch of 1000 rows uses
 * about 100 MB of memory.
 */
const maxBatchRows = 100;

/** Splits rows into batches for bulk statements. */
export function chunk<Row>(rows: readonly Row[], size = maxBatchRows): Row[][] {
  return Array.from({ length: Math.ceil(rows.length / size) }, (_, index) =>
    rows.slice(index * size, (index + 1) * size),
  );
}
