import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { runCli } from '../../src/cli/program.ts';
import { bareEnvironment } from './bare-environment.ts';
import { createTestContext, type InProcessOptions } from './support.ts';

const program = join(import.meta.dirname, '..', '..', 'src', 'cli', 'main.ts');

interface TerminalOptions {
  readonly folder: string;
  /** The response to the confirmation prompt. */
  readonly typed?: string;
  readonly columns?: number;
  readonly environment?: Readonly<Record<string, string>>;
}

function spawnOnTerminal(args: readonly string[], options: TerminalOptions) {
  const { folder, columns = 80, environment = {} } = options;
  const env = { ...bareEnvironment(folder), TERM: 'xterm-256color', ...environment };
  const command = [process.execPath, program, ...args].map((word) => `'${word}'`).join(' ');
  return spawn('script', ['-qec', `stty rows 24 cols ${columns}; ${command}`, '/dev/null'], {
    cwd: folder,
    env,
  });
}

/** Runs the CLI in a pseudo-terminal and returns its output. */
export function runOnTerminal(args: readonly string[], options: TerminalOptions): Promise<string> {
  const child = spawnOnTerminal(args, options);
  let shown = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    shown += text;
    if (shown.includes(' to confirm: ') && !child.stdin.writableEnded)
      child.stdin.end(`${options.typed ?? ''}\n`);
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', () => resolve(shown));
  });
}

/** Starts the CLI in a pseudo-terminal for a dialog with several prompts. */
export function startOnTerminal(args: readonly string[], options: TerminalOptions) {
  const child = spawnOnTerminal(args, options);
  onTestFinished(() => void child.kill());
  const exitCode = new Promise<number | null>((resolve) => child.once('close', resolve));
  return { ...openDialog(child.stdin, child.stdout), exitCode };
}

/** Starts a dialog in this process, on streams that behave like an 80-column terminal. */
export function startDialogInProcess(args: readonly string[], options: InProcessOptions) {
  const { stdin, stdout, exitCode } = startInProcess(args, options);
  return { ...openDialog(stdin, stdout), exitCode };
}

/** Runs a command in this process, answers its confirmation prompt with `typed`, and returns the exit code. */
export function confirmInProcess(args: readonly string[], typed: string, options: InProcessOptions) {
  const { stdin, stdout, exitCode } = startInProcess(args, options);
  stdout.resume();
  stdin.write(`${typed}\n`);
  return exitCode;
}

function startInProcess(args: readonly string[], options: InProcessOptions) {
  const stdin = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => undefined });
  const stdout = Object.assign(new PassThrough(), { isTTY: true, columns: 80, rows: 24 });
  const shutdown = new AbortController();
  onTestFinished(() => shutdown.abort());
  const context = { ...createTestContext(options), stdin, stdout, stderr: stdout, signal: shutdown.signal };
  return { stdin, stdout, exitCode: runCli(args, context) };
}

function openDialog(keyboard: Writable, screen: Readable) {
  let shown = '';
  let offset = 0;
  screen.setEncoding('utf8').on('data', (text: string) => (shown += text));
  const readRecent = () => stripVTControlCharacters(shown.slice(offset));
  /** Waits for a text, and returns the output since the last input. */
  const waitFor = async (text: string) => {
    await expect.poll(readRecent).toContain(text);
    return readRecent();
  };
  return {
    waitFor,
    async respond(prompt: string, keys: string) {
      await waitFor(prompt);
      offset = shown.length;
      keyboard.write(keys);
    },
    output: () => stripVTControlCharacters(shown),
  };
}
