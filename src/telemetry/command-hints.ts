/** Top-level command names, used to recognize hints such as `hub scan` in messages. */
export const cliCommandNames = [
  'init',
  'serve',
  'demo',
  'simulator',
  'migrate',
  'import',
  'scan',
  'template',
  'family',
  'stats',
  'status',
  'problem',
  'removal',
  'replicate',
  'class',
  'cluster',
  'link',
  'servers',
  'webhook',
  'token',
  'secret',
  'audit',
  'backup',
  'restore',
  'db',
  'doctor',
  'config',
  'completion',
] as const;

/** Options for CLI commands suggested in messages. `ownCommand` is the CLI invocation (default: `hub`). */
export interface CommandHintOptions {
  readonly ownCommand?: string;
}

const hints = new RegExp(`(?<![\\w./-])hub(?=\\s+(?:${cliCommandNames.join('|')})\\b)`, 'g');

/**
 * Rewrites hints such as `hub scan` to match how the CLI was invoked, for example `template-hub scan`.
 * Messages are stored and transmitted with `hub`, because the invocation is known only at display time.
 */
export function rewriteCommandHints(text: string, { ownCommand = 'hub' }: CommandHintOptions): string {
  return ownCommand === 'hub' ? text : text.replaceAll(hints, ownCommand);
}
