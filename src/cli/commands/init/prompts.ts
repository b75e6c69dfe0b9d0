import * as clack from '@clack/prompts';
import type { z } from 'zod';
import type { ImagePresetName } from '../../../features/families/index.ts';
import { toPrintable } from '../../../telemetry/printable.ts';
import type { CliContext } from '../../context.ts';
import { InterruptedError, UsageError } from '../../errors.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks } from '../../output/writer.ts';

export type Goal = 'templates' | 'images' | 'classes';

/** How the user's tools find the template to clone. */
export type Lookup = 'vmid' | 'name' | 'unique-name' | 'tag';

export interface InitOptions {
  readonly use?: Goal[];
  readonly printCommands?: boolean;
  readonly selectBy?: Lookup;
  readonly image?: ImagePresetName[];
  readonly mirror?: string;
  readonly user?: string;
  readonly sshKey?: string[];
  readonly bridge?: string;
  readonly storage?: string;
  readonly package?: string[];
  readonly address?: string;
  readonly fingerprint?: string;
  readonly id?: string;
  readonly template?: string[];
  readonly trustedPool?: string[];
  readonly vmidRange?: string;
  readonly sharedStorage?: 'skip' | 'replicate';
  readonly yes?: boolean;
  readonly paused?: boolean;
  readonly network?: boolean;
  readonly clusters?: string;
}

export interface SetupContext extends CliContext {
  readonly options: InitOptions;
  /** Whether to prompt for missing values. Otherwise, the prompts in this module return their defaults. */
  readonly isInteractive: boolean;
}

// Without this alias, Ctrl-D closes the input and leaves the prompt unresolved.
clack.updateSettings({ aliases: { '\u0004': 'cancel' } });

interface TextPrompt<Value> {
  readonly message: string;
  readonly schema: z.ZodType<Value>;
  /** The name of the option or variable that replaces the prompt. */
  readonly option: string;
  /** The value given through the option or environment variable, if any. */
  readonly provided: string | undefined;
  readonly defaultValue?: string;
  readonly isSecret?: boolean;
}

/**
 * Parses the provided value, or prompts until the input is valid.
 *
 * @throws {UsageError} If the provided value is invalid, or an unattended setup lacks a value.
 */
export async function promptText<Value>(context: SetupContext, prompt: TextPrompt<Value>): Promise<Value> {
  const { message, schema, option, provided, defaultValue, isSecret } = prompt;
  const validate = (text: string | undefined) =>
    schema.safeParse(text || defaultValue || '').error?.issues[0]?.message;
  const read = (common: clack.CommonOptions) =>
    isSecret
      ? clack.password({ ...common, message, validate, clearOnError: true })
      : clack.text({ ...common, message, validate, defaultValue, placeholder: defaultValue });
  const text = provided ?? (context.isInteractive ? await show(context, read) : defaultValue);
  if (text === undefined)
    throw new UsageError(
      `${option} is required. Set it, or run "template-hub init" in a terminal without --yes and --paused.`,
    );
  const issue = validate(text);
  if (issue !== undefined) throw new UsageError(`${option} ${issue}`);
  return schema.parse(text);
}

/** Prompts for one of the `[value, label]` choices. The first choice is the default. */
export async function promptChoice<const Value>(
  context: SetupContext,
  message: string,
  choices: readonly [readonly [Value, string], ...(readonly [Value, string])[]],
): Promise<Value> {
  const options = choices.map(([, label], value) => ({ value, label: toPrintable(label) }));
  const index = context.isInteractive
    ? await show(context, (common) => clack.select({ ...common, message, options }))
    : 0;
  const [value] = choices[index] ?? choices[0];
  return value;
}

/** Prompts for several values. The default is `initialValues`. The labels may contain untrusted text. */
export async function promptList<Value extends string>(
  context: SetupContext,
  prompt: { message: string; labels: ReadonlyMap<Value, string>; required: boolean; initialValues?: Value[] },
): Promise<Value[]> {
  const { labels, initialValues = [] } = prompt;
  if (!context.isInteractive || labels.size === 0) return initialValues;
  const options = [...labels].map(([value, label]) => ({ value, label: toPrintable(label) }));
  const chosen = await show(context, (common) =>
    clack.multiselect<string>({ ...common, ...prompt, options }),
  );
  return [...labels.keys()].filter((value) => chosen.includes(value));
}

export function printWarnings(context: CliContext, messages: readonly string[]): void {
  writeBlocks(
    context,
    [...new Set(messages)].map((message) => createNote(styled('yellow', '!'), message)),
  );
}

/** Shows a prompt and throws if the user presses Ctrl-C, which does not raise SIGINT during a prompt. */
async function show<Value>(
  { stdin, stdout, signal }: CliContext,
  prompt: (common: clack.CommonOptions) => Promise<Value | typeof clack.CANCEL_SYMBOL>,
): Promise<Value> {
  // Prompts never remove their abort listeners, so each prompt gets its own signal.
  const result = await prompt({ input: stdin, output: stdout, signal: AbortSignal.any([signal]) });
  signal.throwIfAborted();
  if (clack.isCancel(result)) throw new InterruptedError('SIGINT');
  return result;
}
