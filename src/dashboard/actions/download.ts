/** Saves text as a file. A CSV file gets a byte order mark, without which Excel does not read it as UTF-8. */
export function downloadFile(name: string, text: string): void {
  const url = URL.createObjectURL(new Blob([name.endsWith('.csv') ? '\u{FEFF}' : '', text]));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}
