import { createInterface } from 'node:readline/promises';
import { toSingleLine } from '../telemetry/printable.ts';
import type { CliContext } from './context.ts';
import { CommandFailed, InterruptedError, UsageError } from './errors.ts';
import { writeLine } from './output/writer.ts';
import { formatServer, type ServerOptions } from './server-flags.ts';

export interface Confirmation {
  readonly options: ServerOptions & { readonly yes?: boolean; readonly json?: boolean };
  /** The action to confirm, as a verb phrase such as `remove 4 replicas from cluster lab`. */
  readonly action: string;
  /** Names that the user can type to confirm. The prompt shows the first name. */
  readonly names: readonly string[];
}

/**
 * Prompts the user to confirm an irreversible action by typing a name, unless `--yes` is set.
 *
 * @throws {UsageError} If prompting is impossible and `--yes` is not set.
 * @throws {CommandFailed} `NOT_CONFIRMED` if the name does not match.
 */
export async function confirmByName(confirmation: Confirmation, context: CliContext): Promise<void> {
  const { stderr } = context;
  const { options } = confirmation;
  if (options.yes) return;
  const where = options.server === undefined ? '' : ` (server: ${formatServer(options.server)})`;
  const action = toSingleLine(confirmation.action + where);
  const names = confirmation.names.map(toSingleLine);
  const [name = ''] = names;
  if (!canPrompt(options, context))
    throw new UsageError(
      `This would ${action}. Cannot prompt in non-interactive mode. Pass --yes to confirm.`,
    );
  writeLine(stderr, `This will ${action}.`);
  if (names.includes(await ask(`Type "${name}" to confirm:`, options, context))) return;
  throw new CommandFailed(
    'NOT_CONFIRMED',
    'The name you typed does not match the name in the prompt. Nothing was changed.',
  );
}

/** Returns whether someone at a terminal can answer a question. */
export function canPrompt({ json }: Confirmation['options'], { stdin, stderr }: CliContext): boolean {
  return !json && stdin?.isTTY === true && stderr.isTTY === true;
}

/** Asks a yes-or-no question. The answer is no by default, with `--yes`, and if prompting is impossible. */
export async function offer(
  question: string,
  options: Confirmation['options'],
  context: CliContext,
): Promise<boolean> {
  return /^y(?:es)?$/i.test(await ask(`${question} [y/N]`, options, context));
}

/** Asks for a line of text. The answer is empty with `--yes`, and if prompting is impossible. */
export async function ask(
  question: string,
  options: Confirmation['options'],
  context: CliContext,
): Promise<string> {
  const { stdin, stderr, signal } = context;
  if (options.yes || !stdin || !canPrompt(options, context)) return '';
  const terminal = createInterface({ input: stdin, output: stderr });
  try {
    return (await terminal.question(`${question} `, { signal })).trim();
  } catch (error) {
    // In a prompt, Ctrl-C and Ctrl-D abort the question without sending a signal.
    if (signal.aborted || !(error instanceof Error) || error.name !== 'AbortError') throw error;
    writeLine(stderr);
    throw new InterruptedError('SIGINT');
  } finally {
    terminal.close();
  }
}
