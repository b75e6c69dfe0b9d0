import type { ChangeRow } from '../../live/fragments.ts';

const columns = ['at', 'kind', 'name', 'vmid', 'clusterId', 'node', 'fromNode', 'detail', 'runId'] as const;

/** Functions that serialize changes for download, keyed by file extension. */
export const exporters = {
  csv: (changes: readonly ChangeRow[]) =>
    [columns.join(','), ...changes.map((change) => columns.map((name) => quote(change[name])).join(','))]
      .join('\r\n')
      .concat('\r\n'),
  json: (changes: readonly ChangeRow[]) =>
    `${JSON.stringify(
      changes.map((change) => Object.fromEntries(columns.map((name) => [name, change[name]]))),
      null,
      2,
    )}\n`,
} as const;

export type ExportFormat = keyof typeof exporters;

/** Quotes a CSV field according to RFC 4180. */
function quote(value: string | number | null): string {
  const text = String(value ?? '');
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export function downloadFile(name: string, text: string): void {
  const url = URL.createObjectURL(new Blob([text]));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}
