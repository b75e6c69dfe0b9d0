/** Formats a value as one word of a POSIX shell command. Plain words stay unquoted. */
export function quoteShell(value: string): string {
  return /^[\w.,:/+-]+$/.test(value) ? value : `'${value.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * Breaks a command into continued lines of at most `width` columns, because some terminals add line breaks to
 * copied text. Text in double quotes may gain spaces; text in single quotes is never broken.
 */
export function wrapShell(command: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of command.match(/(?:'[^']*'|\\.|\S)+/g) ?? []) {
    if (line === '') line = word;
    else if (word !== '||' && `${line} ${word} \\`.length <= width) line += ` ${word}`;
    else {
      lines.push(`${line} \\`);
      line = `  ${word}`;
    }
  }
  return [...lines, line];
}
