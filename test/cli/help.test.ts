import type { Command } from 'commander';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createProcessContext } from '../../src/cli/context.ts';
import { createProgram } from '../../src/cli/program.ts';
import { createTempFolder, runHubInProcess } from './support.ts';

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

  it('lists its commands in short groups, with the everyday ones first and maintenance last', async () => {
    const { stdout } = await runHubInProcess(['--help'], { folder: '/' });
    const sections = stdout.split('\n\n').map((section) => section.match(/(?<=^ {2})[a-z]+/gm));
    const groups = sections.filter((names) => names !== null);
    expect(groups[0]).toEqual(expect.arrayContaining(['status', 'template', 'replicate']));
    expect(groups.filter(({ length }) => length < 2 || length > 8)).toEqual([]);
    expect(groups.at(-1)).toEqual(
      expect.arrayContaining(['simulator', 'servers', 'db', 'secret', 'migrate']),
    );
    expect(groups.flat().toSorted()).toEqual(
      [...all.filter(({ length }) => length === 1).flat(), 'help'].toSorted(),
    );
  });

  it.each([
    ['serve', ['template-hub demo']],
    ['template list', ['--server']],
    ['replicate plan', ['--server']],
    ['backup copy.db', []],
  ])('answers `%s` in an empty directory with the hints %j', async (command, hints) => {
    const temp = createTempFolder();
    onTestFinished(() => temp.remove());
    const { code, stderr } = await runHubInProcess(command.split(' '), temp);
    expect(code).toBe(1);
    expect(stderr.match(/template-hub demo|--server/g) ?? []).toEqual(hints);
  });

  it.each(['class edit', 'template show', 'restore', 'init'])(
    'lists the connection options of `%s` after its own',
    async (command) => {
      const { stdout } = await runHubInProcess([...command.split(' '), '--help'], { folder: '/' });
      const [own, connection] = stdout.split('\nConnection options:\n');
      expect(own).toContain('--help');
      expect(own).not.toMatch(/^ {2}--(server|plain-http|database|clusters) /m);
      expect(connection).toMatch(/^ {2}--(database|clusters) /m);
    },
  );

  it.each([
    'init',
    'serve',
    'status',
    'doctor',
    'scan',
    'config check',
    'template list',
    'template show',
    'template recover',
    'replicate plan',
    'replicate run',
    'replicate status',
    'replicate remove',
    'family show',
    'family build',
  ])('gives an example of `%s`', async (command) => {
    const { stdout } = await runHubInProcess([...command.split(' '), '--help'], { folder: '/' });
    expect(stdout).toMatch(new RegExp(`^Examples?:\\n  template-hub ${command}`, 'm'));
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
