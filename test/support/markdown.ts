import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { marked } from 'marked';

export interface CodeBlock {
  readonly language: string;
  readonly code: string;
}

/** Reads a file, given its path from the repository root. */
export function readPage(file: string): string {
  return readFileSync(join(import.meta.dirname, '..', '..', file), 'utf8');
}

/** Returns the code blocks of a Markdown file, or those directly under one heading. Throws if there are none. */
export function readBlocks(file: string, heading?: string): CodeBlock[] {
  const blocks: CodeBlock[] = [];
  let current = '';
  void marked.walkTokens(marked.lexer(readPage(file)), (token) => {
    if (token.type === 'heading') current = String(token.text);
    if (token.type === 'code' && (heading === undefined || heading === current))
      blocks.push({ language: String(token.lang), code: String(token.text) });
  });
  if (blocks.length === 0) throw new Error(`${file} has no code under ${heading ?? 'any heading'}`);
  return blocks;
}
