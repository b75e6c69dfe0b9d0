/** Parses every documented `template-hub` command with the real CLI, without running it. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { CommanderError } from 'commander';
import { marked } from 'marked';
import { afterAll, expect, test } from 'vitest';
import { createProgram } from '../../src/cli/program.ts';
import { createTempFolder, createTestContext } from '../cli/support.ts';

const root = join(import.meta.dirname, '..', '..');
const temp = createTempFolder();
afterAll(() => temp.remove());

interface DocumentedCommand {
  readonly text: string;
  /** A sentence may name a command or an option without its arguments. */
  readonly isInline: boolean;
}

/** Matches the arguments of the program where a shell would run it, up to a comment, an operator or an explanation. */
const invocation =
  /(?:^ *|\$\(|[|&] |\w=\S+ |sudo |exec template-hub )template-hub((?: (?:'[^']*'|"[^"]*"|[^\s#|&<>)])+)+)/gm;

function listCommands(markdown: string): DocumentedCommand[] {
  const found: DocumentedCommand[] = [];
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type !== 'code' && token.type !== 'codespan') return;
    const code = String(token.text)
      .replaceAll(/ *\\\n */g, ' ')
      .replaceAll('<command>', 'status')
      .replaceAll(/<[\w-]+>|\$\((?!template-hub)[^)]*\)/g, '100');
    for (const [, text = ''] of code.matchAll(invocation))
      found.push({ text: text.trim(), isInline: token.type === 'codespan' });
  });
  return found;
}

const incomplete = /^commander\.(help|missingArgument|optionMissingArgument|missingMandatoryOptionValue)$/;

/** Returns the code of the usage error that a command gives, if any. */
async function findUsageError({ text, isInline }: DocumentedCommand): Promise<string | undefined> {
  const args = (text.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? []).map((word) => word.replaceAll(/['"]/g, ''));
  const output = new PassThrough().resume();
  const streams = { stdout: output, stderr: output, signal: new AbortController().signal };
  const program = await createProgram({ ...createTestContext(temp), ...streams }, args);
  program.hook('preAction', () => {
    throw new CommanderError(0, 'parsed', 'The command must not run');
  });
  const error = await program.parseAsync(args, { from: 'user' }).catch((thrown: unknown) => thrown);
  if (!(error instanceof CommanderError)) throw error;
  return error.exitCode === 0 || (isInline && incomplete.test(error.code)) ? undefined : error.code;
}

async function listUsageErrors(commands: readonly DocumentedCommand[]): Promise<string[]> {
  const errors = await Promise.all(commands.map(findUsageError));
  return commands.flatMap(({ text }, index) => (errors[index] ? `${text}: ${errors[index]}` : []));
}

// The changelog also names the commands of earlier releases.
const pages = globSync(['*.md', '{docs,examples}/**/*.md'], { cwd: root, exclude: ['CHANGELOG.md'] })
  .map((file) => [file, listCommands(readFileSync(join(root, file), 'utf8'))] as const)
  .filter(([, commands]) => commands.length > 0);

test.each(pages)('the CLI accepts the commands in %s', async (_file, commands) => {
  expect(await listUsageErrors(commands)).toEqual([]);
});

test('the check finds unknown commands and options, and incomplete examples', async () => {
  const page =
    'Run `template-hub family shw`.\n```sh\nA=b template-hub status \\\n  --jsn\necho $(template-hub family show)\n```';
  expect(await listUsageErrors(listCommands(page))).toEqual([
    'family shw: commander.unknownCommand',
    'status --jsn: commander.unknownOption',
    'family show: commander.missingArgument',
  ]);
});
