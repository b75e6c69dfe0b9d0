/** Formats a value as one word of a POSIX shell command. Plain words stay unquoted. */
export function quoteShell(value: string): string {
  return /^[\w.,:/+-]+$/.test(value) ? value : `'${value.replaceAll("'", String.raw`'\''`)}'`;
}
