import type { Command } from 'commander';
import { defaultServerPort } from '../../../domain/defaults.ts';
import { parsePortArgument } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { UsageError } from '../../errors.ts';
import type { DemoOptions } from './runner.ts';

export function registerDemo(command: Command, context: CliContext): void {
  command
    .option('--port <number>', 'server port, or 0 for any free port', parsePortArgument, defaultServerPort)
    .option('--data-dir <path>', 'directory for demo state (default: data/demo)')
    .option('--exit-when-settled', 'replicate, restart the server, verify the replicas and exit')
    .option('--forget-database', 'delete the demo database before --exit-when-settled restarts the server')
    .option('--json', 'print the result as one line of JSON')
    .addHelpText(
      'after',
      `
--exit-when-settled uses a temporary directory unless --data-dir is set.

Examples:
  template-hub demo                             run until Ctrl-C
  template-hub demo --exit-when-settled --json  print a summary and exit
`,
    )
    .action(async (options: DemoOptions) => {
      if (options.forgetDatabase && !options.exitWhenSettled) {
        throw new UsageError('--forget-database requires --exit-when-settled');
      }
      const { runDemo } = await import('./runner.ts');
      await runDemo(options, context);
    });
}
