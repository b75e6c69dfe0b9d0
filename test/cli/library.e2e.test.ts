/** Runs the examples of docs/reference/library.md against the imported sample database. */
import { spawn } from 'node:child_process';
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startDemo } from '../support/demo.ts';
import { readBlocks } from '../support/markdown.ts';
import { findSample, legacyClusters, createTempFolder, runHubInProcess } from './support.ts';

const root = join(import.meta.dirname, '..', '..');
const temp = createTempFolder();
const examples = [
  ...readFileSync(join(root, 'docs/reference/library.md'), 'utf8').matchAll(/```ts\n([\s\S]*?)```/g),
].map(([, code = '']) => code);

beforeAll(async () => {
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify(legacyClusters));
  copyFileSync(findSample('lab_portal'), join(temp.folder, 'lab_portal.db'));
  await runHubInProcess(['import', 'lab_portal.db'], temp);
});

afterAll(() => temp.remove());

/** Runs an example in the test directory and returns its output. */
function runExample(code = '', cwd = temp.folder): Promise<string> {
  const entry = pathToFileURL(join(root, 'src', 'index.ts')).href;
  const file = join(temp.folder, 'example.ts');
  writeFileSync(file, code.replaceAll("'template-hub'", `'${entry}'`));
  const child = spawn(process.execPath, [file], { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  let printed = '';
  child.stdout.on('data', (text: Buffer) => (printed += text.toString()));
  child.stderr.on('data', (text: Buffer) => (printed += text.toString()));
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', () => resolve(printed.trim()));
  });
}

it('the query example in the library reference returns the expected row counts', async () => {
  // Templates on pve1; originals; replicas of 111 in cluster1 (including a class base); templates of class 1.
  expect(await runExample(examples[0])).toBe('12 25 3 2');
});

it('the embedded server example in the library reference serves statistics', async () => {
  expect(await runExample(examples[1])).toMatch(/total_templates: 36/);
});

it('the import example in the library reference imports a legacy database', async () => {
  expect(await runExample(examples[2])).toBe('{ clusters: 1, templates: 36, classes: 2, machines: 3 }');
});

it('the example in the README prints the copies of a template in the demo', async () => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const [example] = readBlocks('README.md', 'Library');
  expect(await runExample(example?.code, demo.folder)).toContain('ubuntu-22.04-template-replica');
});

it('every example in the library reference has a test', () => {
  expect(examples).toHaveLength(3);
});

it('the docs never suggest installing the unrelated template-hub package from npm', () => {
  const documents = [
    'README.md',
    ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).map((name) =>
      join('docs', name),
    ),
  ];
  const commands = documents
    .filter((name) => name.endsWith('.md'))
    .flatMap(
      (name) => readFileSync(join(root, name), 'utf8').match(/npm (?:install|i|add) .*template-hub.*/g) ?? [],
    );
  expect(commands.length).toBeGreaterThan(0);
  for (const command of commands) expect(command).toMatch(/^npm install (--global )?\.\.?\/template-hub/);
});
