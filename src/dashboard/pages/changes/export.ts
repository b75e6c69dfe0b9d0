import type { ChangeRow } from '../../live/fragments.ts';

const columns = ['at', 'kind', 'name', 'vmid', 'clusterId', 'node', 'fromNode', 'detail', 'runId'] as const;

/** Changes as a file, by its ending. */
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

/** A field as RFC 4180 has it. */
function quote(value: string | number | null): string {
  const text = String(value ?? '');
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Has the browser save a text as a file. */
export function downloadFile(name: string, text: string): void {
  const url = URL.createObjectURL(new Blob([text]));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}
