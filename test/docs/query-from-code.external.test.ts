/**
 * Follows the TypeScript recipes of "Query from code" in directories outside the checkout. They install the latest
 * releases of their libraries, so they need the npm registry.
 */
import { exec } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHubWithRuns, type HubWithRuns } from '../clients/start-hub-with-runs.ts';
import { readBlocks } from '../support/markdown.ts';

let hub: HubWithRuns;
beforeAll(async () => {
  hub = await startHubWithRuns();
});
afterAll(() => hub.close());

function readCode(heading: string): string[] {
  const blocks = readBlocks('docs/guides/query-from-code.md', heading);
  return blocks.map(({ code }) => code.replaceAll('http://127.0.0.1:8080', hub.url));
}

/** Runs shell lines until one fails, and returns their output. */
async function run(lines: string, options: { cwd: string; signal: AbortSignal }): Promise<string> {
  const { stdout } = await promisify(exec)(`set -e\n${lines}`, options);
  return stdout;
}

test('GraphQL Code Generator gives our scalars types that compile and hold', async ({ signal }) => {
  using project = mkdtempDisposableSync(join(tmpdir(), 'template-hub-codegen-'));
  const [install = '', config = '', program = '', commands = ''] = readCode('GraphQL Code Generator');
  mkdirSync(join(project.path, 'src'));
  writeFileSync(join(project.path, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(project.path, 'codegen.ts'), config);
  writeFileSync(join(project.path, 'src', 'main.ts'), program);
  await hub.store.prisma.template.updateMany({ where: { vmid: 111 }, data: { diskBytes: 32n * 2n ** 30n } });

  const output = await run(`${install}\n${commands}`, { cwd: project.path, signal });

  expect(output).toMatch(/^ubuntu-22\.04-template: 32 GiB, since \d{4}-\d\d-\d\d$/m);
});

test('a copy of the typed client compiles and runs outside the repository', async ({ signal }) => {
  using project = mkdtempDisposableSync(join(tmpdir(), 'template-hub-typed-client-'));
  cpSync(join(import.meta.dirname, '..', '..', 'examples', 'typed-client'), project.path, {
    recursive: true,
    filter: (path) => !['generated', 'node_modules'].includes(basename(path)),
  });
  const [commands = ''] = readCode('gql.tada');

  const output = await run(commands, { cwd: project.path, signal });

  expect(output).toContain('111 ubuntu-22.04-template on pve1');
});
