/** The commands of the program, as texts name them after `hub`. */
export const cliCommandNames = [
  'serve',
  'demo',
  'simulator',
  'migrate',
  'import',
  'scan',
  'template',
  'family',
  'stats',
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

/** Somewhere to write to, whose reader starts the program by this name; `hub` unless told. */
export interface CommandHintOptions {
  readonly ownCommand?: string;
}

const hints = new RegExp(`(?<![\\w./-])hub(?=\\s+(?:${cliCommandNames.join('|')})\\b)`, 'g');

/**
 * Names commands as the reader has to write them. Everywhere in the program, in the store and between servers a hint says
 * `hub scan`; only where it is shown is it known whether that is `template-hub scan` or `npm run -s hub -- scan`.
 */
export function rewriteCommandHints(text: string, { ownCommand = 'hub' }: CommandHintOptions): string {
  return ownCommand === 'hub' ? text : text.replaceAll(hints, ownCommand);
}
