/** Runs the commands of the README, the tutorial and the guides that continue it in an empty directory. */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { openCliSession } from '../cli/session.ts';
import { runHubInProcess } from '../cli/support.ts';
import { createLegacyDatabase } from '../features/legacy-import/support.ts';
import { readBlocks, readPage, type CodeBlock } from '../support/markdown.ts';

const tutorial = 'docs/getting-started.md';
const documentedUrl = 'http://127.0.0.1:8080';
const documentedSimulator = 'https://127.0.0.1:8006';
const documentedMirror = 'http://127.0.0.1:8008';
const serverUrl = /http:\/\/127\.0\.0\.1:\d+/;

/** `test/docs/documented-role.scenario.test.ts` runs the `pveum` commands. */
const prerequisites = /^pveum /;

function splitCommands(script: string): string[] {
  return script
    .replaceAll('\\\n', ' ')
    .replaceAll(/(^| +)#.*$/gm, '')
    .split(/\n| && /)
    .filter((command) => command !== '' && !prerequisites.test(command));
}

/** Removes what differs between two readers' terminals: line wrapping, column widths and relative times. */
function normalizeOutput(output: string): string {
  return output.replaceAll(/just now|\d+ ?\w+ ago/g, '<time>').replaceAll(/\s+/g, ' ');
}

const stateSchema = z.object({
  clusters: z.array(z.object({ guests: z.array(z.looseObject({ name: z.string() })) })),
});

/** Emulates the reader's terminal. Servers run in the background and listen on a free port. */
function openTerminal() {
  const session = openCliSession();
  const environment: Record<string, string> = {};
  const options = { ...session, environment };
  let url = '';
  let address = '';
  let fingerprint = '';
  let mirror = '';
  let shellFunctions = '';
  /** The versions that builds printed, and the VMIDs that lookups printed, in order. */
  const versions = new Set<string>();
  const resolved: string[] = [];
  onTestFinished(() => session.close());

  async function startServer(args: string[]): Promise<void> {
    const server = session.start([...args, '--port', '0'], { ...environment });
    if (args[0] === 'simulator') {
      [, address = '', fingerprint = ''] = await server.waitFor(/^alpha +(\S+) +fingerprint (\S+)/);
      [, mirror = ''] = await server.waitFor(/mirror +(\S+)/);
    } else [url] = await server.waitFor(serverUrl);
  }

  /** Runs a command in a real shell, in which curl fails on an HTTP error. */
  async function runInShell(command: string): Promise<string> {
    const script = ['curl() { command curl -sS --fail "$@"; }', shellFunctions, command]
      .join('\n')
      .replaceAll(documentedUrl, url)
      .replaceAll(documentedSimulator, address);
    return (await promisify(execFile)('bash', ['-o', 'pipefail', '-c', script])).stdout;
  }

  /** Runs a command, asserts that it succeeds, and returns its output. */
  async function run(command: string): Promise<string> {
    const [program, ...args] = command
      .replace(documentedMirror, mirror)
      .replace(/\$\(date -u \+%Y%m%d\)\.(\d)/, (_, number) => [...versions][number - 1] ?? '')
      .split(' ');
    if (program === 'export') {
      Object.assign(environment, Object.fromEntries(args.map((assignment) => assignment.split('='))));
      return '';
    }
    if (program === 'pve') {
      const response = await runInShell(command);
      // A simulated task ends before a reader has entered the next command.
      await runInShell(`curl -k ${address}/simulator/control -d '{"do":"wait-all-tasks"}'`);
      return response;
    }
    if (program === 'curl') {
      expect(command).toContain(documentedUrl);
      const stdout = await runInShell(command);
      expect(stdout).toMatch(/ubuntu-22\.04-template|"original(T|_t)emplates":/);
      return stdout;
    }
    expect(program).toBe('template-hub');
    if (/^template-hub (serve|simulator)\b/.test(command)) {
      await startServer(args);
      return '';
    }
    if (command === 'template-hub init') {
      // These options are the tutorial's responses. `test/cli/commands/init.scenario.test.ts` tests the prompts.
      args.push(
        `--address=${address}`,
        `--fingerprint=${fingerprint}`,
        '--shared-storage=replicate',
        '--yes',
      );
      environment['PVE_TOKEN'] = /hub@pve![^`]+/.exec(readPage(tutorial))?.[0] ?? '';
    }
    const { code, stdout, stderr } = await runHubInProcess(args, options);
    expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
    for (const version of stdout.match(/\b\d{8}\.\d+/g) ?? []) versions.add(version);
    if (command.startsWith('template-hub template resolve')) resolved.push(stdout);
    return stdout;
  }

  /**
   * Runs the shell blocks. A JSON block is the output of the preceding command. A text block is a part of the output
   * that the reader waits for, so that command is repeated until it prints the text.
   */
  async function follow(blocks: readonly CodeBlock[]): Promise<void> {
    let output = '';
    for (const [index, { language, code }] of blocks.entries()) {
      if (language === 'json') expect(JSON.parse(output)).toEqual(JSON.parse(code));
      else if (/^\w+\(\) \{/.test(code)) shellFunctions += `${code}\n`;
      else if (language !== 'text') {
        const commands = splitCommands(code);
        const next = blocks[index + 1];
        const repeated = next?.language === 'text' ? commands.pop() : undefined;
        for (const command of commands) output = await run(command);
        if (repeated && next) await repeatUntil(repeated, next.code);
      }
    }
  }

  /** The command may fail at first, for example while the server has not yet noticed a template. */
  async function repeatUntil(command: string, text: string): Promise<void> {
    await expect
      .poll(async () => normalizeOutput(await run(command)), { interval: 500, message: command })
      .toContain(normalizeOutput(text));
  }

  /** Lists the guests whose name contains `text`, as the simulator has them. */
  async function listGuests(text: string) {
    const { clusters } = stateSchema.parse(
      JSON.parse(await runInShell(`curl -k ${address}/simulator/state`)),
    );
    return clusters.flatMap(({ guests }) => guests).filter(({ name }) => name.includes(text));
  }

  async function readStats(clusterId: string): Promise<unknown> {
    return JSON.parse(await run(`template-hub stats --cluster ${clusterId} --json --server ${url}`));
  }

  return { folder: session.folder, run, follow, listGuests, readStats, resolved };
}

const replicated = { originalTemplates: 3, replicaTemplates: 6 };

test('the tutorial converts, edits, rebuilds and deletes a template', async () => {
  const terminal = openTerminal();
  await terminal.follow(readBlocks(tutorial));
  expect(await terminal.listGuests('web-server')).toEqual([]);
  expect(await terminal.readStats('alpha')).toMatchObject(replicated);
});

test('the guide to versions builds a cloud image and rolls it back', async () => {
  const terminal = openTerminal();
  for (const step of ['1. Start the simulator', '2. Connect the cluster', '3. Start the server'])
    await terminal.follow(readBlocks(tutorial, step));
  await terminal.follow(readBlocks('docs/guides/versions-and-channels.md', 'Try it in the simulator'));
  const [first, second, rolledBack] = terminal.resolved;
  expect(first).toMatch(/^\d+\n$/);
  expect(second).not.toBe(first);
  expect(rolledBack).toBe(first);
});

test("the README's commands connect a cluster and replicate its templates", async () => {
  const terminal = openTerminal();
  await terminal.run('template-hub simulator --world demo --speed 50');
  await terminal.follow(readBlocks('README.md', 'Connect a cluster'));
  await expect.poll(() => terminal.readStats('alpha'), { interval: 500 }).toMatchObject(replicated);
});

test("the README's import scans the portal's cluster and shows the plan, but copies nothing", async () => {
  const terminal = openTerminal();
  await terminal.run('template-hub simulator --world demo --speed 50 --write-clusters clusters.json');
  const [{ host }] = z
    .tuple([z.object({ host: z.string() })], z.unknown())
    .parse(JSON.parse(readFileSync(join(terminal.folder, 'clusters.json'), 'utf8')));
  createLegacyDatabase(
    join(terminal.folder, 'lab_portal.db'),
    `CREATE TABLE templates (id INTEGER PRIMARY KEY, name, proxmox_vmid, cluster_ip, node);
     INSERT INTO templates VALUES (1, 'ubuntu-22.04-template', 111, '${host}', 'pve1');`,
  );
  const commands = splitCommands(readBlocks('README.md', 'Import')[0]?.code ?? '');
  const before = await terminal.listGuests('');

  const outputs = [];
  for (const command of commands) outputs.push(await terminal.run(command.replace('/path/to/', '')));

  expect(outputs).toHaveLength(3);
  expect(outputs.at(-1)).toMatch(/ubuntu-22\.04-template.*pve2/);
  expect(await terminal.listGuests('')).toEqual(before);
});

test('the manual setup connects a new cluster and replicates its templates', async () => {
  const terminal = openTerminal();
  await terminal.run('template-hub simulator --world demo --speed 50 --write-clusters simulated.json');
  const [{ host, port, token }] = z
    .tuple([z.object({ host: z.string(), port: z.number(), token: z.string() })], z.unknown())
    .parse(JSON.parse(readFileSync(join(terminal.folder, 'simulated.json'), 'utf8')));
  const blocks = readBlocks('docs/installation.md', 'Manual setup');
  const example = blocks.find(({ language }) => language === 'json')?.code ?? '';
  const clusters = example
    .replace('pve1.example.org', `${host}:${port}`)
    .replace(/template-hub@[^"]+/, token);
  writeFileSync(join(terminal.folder, 'clusters.json'), clusters, { mode: 0o600 });

  // The guide starts the server in one way for the Debian package, and in another for npm.
  await terminal.follow(
    blocks.filter(({ language, code }) => language === 'sh' && !code.startsWith('systemctl')),
  );

  await expect.poll(() => terminal.readStats('lab'), { interval: 500 }).toMatchObject(replicated);
});
