import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { bareEnvironment } from './bare-environment.ts';

const program = join(import.meta.dirname, '..', '..', 'src', 'cli', 'main.ts');

interface TerminalOptions {
  readonly folder: string;
  /** The response to the confirmation prompt. */
  readonly typed?: string;
  readonly columns?: number;
  readonly environment?: Readonly<Record<string, string>>;
}

/** Runs the CLI in a pseudo-terminal and returns its output. */
export function runOnTerminal(args: readonly string[], options: TerminalOptions): Promise<string> {
  const { folder, typed, columns = 80, environment = {} } = options;
  const env = { ...bareEnvironment(folder), TERM: 'xterm-256color', ...environment };
  const command = [process.execPath, program, ...args].map((word) => `'${word}'`).join(' ');
  const child = spawn('script', ['-qec', `stty rows 24 cols ${columns}; ${command}`, '/dev/null'], {
    cwd: folder,
    env,
  });
  let shown = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    shown += text;
    if (shown.includes(' to confirm: ') && !child.stdin.writableEnded) child.stdin.end(`${typed ?? ''}\n`);
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', () => resolve(shown));
  });
}
