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

/** Options for CLI commands suggested in messages. `ownCommand` is the CLI invocation. */
export interface CommandHintOptions {
  readonly ownCommand?: string;
}

/** Whether the sources run directly. Every installation is compiled. */
export const installation = { isCheckout: import.meta.filename.endsWith('.ts') };

const hints = new RegExp(`(?<![\\w./-])hub(?=\\s+(?:${cliCommandNames.join('|')})\\b)`, 'g');

/**
 * Rewrites hints such as `hub scan` to match how the CLI was invoked, for example `template-hub scan`.
 * Messages are written and stored with `hub`, because the invocation is known only at display time.
 */
export function rewriteCommandHints(text: string, options: CommandHintOptions = {}): string {
  // Every installation provides `template-hub`, but Debian gives the name `hub` to another program.
  const { ownCommand = installation.isCheckout ? 'hub' : 'template-hub' } = options;
  return ownCommand === 'hub' ? text : text.replaceAll(hints, ownCommand);
}

/** Names of the fields that may suggest a command. Editable text, such as a cloud-config, must stay unchanged. */
export const adviceFields =
  /^(commands?|remedy|reason|powerReason|warnings|error|message|detail)$|(Message|Detail|Error)$/;

/** Rewrites the hints in the value of such a field: a text, a list or a promise of either. */
export function rewriteAdvice(value: unknown): unknown {
  if (value instanceof Promise) return value.then(rewriteAdvice);
  if (Array.isArray(value)) return value.map(rewriteAdvice);
  return typeof value === 'string' ? rewriteCommandHints(value) : value;
}
