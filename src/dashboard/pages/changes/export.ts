import { stringify } from 'csv-stringify/browser/esm/sync';
import { csvOptions } from '../../../lib/csv.ts';
import type { ChangeRow } from '../../live/fragments.ts';

const columns = ['at', 'kind', 'name', 'vmid', 'clusterId', 'node', 'fromNode', 'detail', 'runId'] as const;

/** Functions that serialize changes for download, keyed by file extension. */
export const exporters = {
  csv: (changes: readonly ChangeRow[]) =>
    stringify([...changes], {
      ...csvOptions,
      columns: [...columns],
      header: true,
      record_delimiter: 'windows',
    }),
  json: (changes: readonly ChangeRow[]) =>
    `${JSON.stringify(
      changes.map((change) => Object.fromEntries(columns.map((name) => [name, change[name]]))),
      null,
      2,
    )}\n`,
} as const;

export type ExportFormat = keyof typeof exporters;
