import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { createProcessContext } from '../../src/cli/context.ts';
import { createProgram } from '../../src/cli/program.ts';
import { runHubInProcess } from './support.ts';

/** Lists the argument paths of a command and all its subcommands. */
function listCommandPaths(command: Command, before: readonly string[] = []): string[][] {
  return [
    [...before],
    ...command.commands.flatMap((child) => listCommandPaths(child, [...before, child.name()])),
  ];
}

const all = listCommandPaths(await createProgram(createProcessContext()));

describe('the CLI', () => {
  it('has more than 40 commands', () => {
    expect(all.length).toBeGreaterThan(40);
  });

  it.each(all.map((args) => [args.join(' '), args] as const))(
    'fits the help text of `template-hub %s` in 80 columns',
    async (name, args) => {
      const { code, stdout, stderr } = await runHubInProcess([...args, '--help'], { folder: '/' });
      expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
      expect(stdout).toMatch(new RegExp(`^Usage: template-hub${name === '' ? '' : ` ${name}`}\\b`));
      expect(stdout.split('\n').filter((line) => line.length > 80 || line !== line.trimEnd())).toEqual([]);
    },
  );
});
