/**
 * `npm run -s package:check-npm -- <tarball | git | file.tgz>`: installs the npm package in a project outside the
 * checkout, and uses it as the documentation describes. `tarball` packs the checkout first, and `git` installs its last
 * commit from a git URL. Prints `NPM ok` on success. It needs PostgreSQL and an npm registry.
 */
import assert from 'node:assert/strict';
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { z } from 'zod';
import manifest from '../../../package.json' with { type: 'json' };
import { checkout, packTarball } from '../../../scripts/package/application.ts';
import { run } from '../../../scripts/package/programs.ts';
import { sbomSchema } from '../../../scripts/package/sbom.ts';
import { readBlocks } from '../../support/markdown.ts';
import { startPostgres } from '../../support/postgres.ts';
import { findFreePort, withProcess, type ServerCommand } from './server.ts';

const maxInstalledMegabytes = 150;
const source = z.string('Pass "tarball", "git" or the path of a tarball.').parse(process.argv[2]);

const scratch = mkdtempSync(join(tmpdir(), 'hub-npm-'));
const project = join(scratch, 'project');
const modules = join(project, 'node_modules');
const installed = join(modules, 'template-hub');
const command = join(modules, '.bin', 'template-hub');
/** The project's programs inherit no settings. */
const inProject = (settings: NodeJS.ProcessEnv = {}) => ({
  cwd: project,
  env: { PATH: process.env['PATH'], ...settings },
});
const npmInstall = (...args: string[]) =>
  run('npm', ['install', '--prefer-offline', '--no-audit', '--strict-allow-scripts', ...args], {
    cwd: project,
  });

try {
  const specifier = await step('source', findSpecifier);
  await step('installation', () => install(specifier));
  await step('contents', checkContents);
  await step('credits', checkCredits);
  await step('manual', checkManual);
  if (source !== 'git') await step('global installation', () => checkGlobalInstallation(specifier));
  await step('demo', () => run(command, ['demo', '--exit-when-settled'], inProject()));
  await step('types', checkTypes);
  await step('documented programs', runDocumentedPrograms);
  await step('SQLite', () => checkDatabase('file:hub.db'));
  await step('PostgreSQL', checkPostgresql);
  process.stdout.write('NPM ok\n');
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

async function step<Result>(name: string, check: () => Result): Promise<Awaited<Result>> {
  const start = performance.now();
  const result = await check();
  process.stderr.write(`npm: ${name} ok in ${Math.round((performance.now() - start) / 1000)} s\n`);
  return result;
}

function findSpecifier(): string {
  if (source === 'git') return `git+${pathToFileURL(checkout).href}`;
  return source === 'tarball' ? packTarball(scratch) : resolve(source);
}

function install(specifier: string): void {
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), JSON.stringify({ private: true, type: 'module' }));
  npmInstall(specifier);
}

function checkContents(): void {
  const megabytes = Number.parseInt(run('du', ['-sm', modules]));
  process.stderr.write(`npm: node_modules has ${megabytes} MB\n`);
  assert.ok(megabytes <= maxInstalledMegabytes);
  assert.doesNotMatch(readFileSync(join(project, 'package-lock.json'), 'utf8'), /hasInstallScript/);
  // With a binding.gyp, `npm ci` runs node-gyp although the package has no install script.
  assert.deepEqual(globSync(['**/binding.gyp', '**/graphql/package.json'], { cwd: modules }), []);
  assert.deepEqual(globSync('dist/prebuilds/win32*', { cwd: installed }), []);
  const listMigrations = (cwd: string) => globSync('prisma/*/migrations/**', { cwd }).toSorted();
  assert.deepEqual(listMigrations(installed), listMigrations(checkout));
}

function checkCredits(): void {
  const read = (file: string) => readFileSync(join(installed, 'dist/bundle', file), 'utf8');
  const [server = '', graphiql = ''] = read('licenses.md').split(
    '# Licenses of the packages inside GraphiQL',
  );
  assert.deepEqual(server.match(/(?<=^## graphql )\S+/gm), [manifest.devDependencies.graphql]);
  for (const name of ['react', 'monaco-editor']) assert.ok(graphiql.includes(`\n## ${name} `), name);
  const listed = new Set(
    sbomSchema.parse(JSON.parse(read('sbom.cdx.json'))).components.map(({ name }) => name),
  );
  for (const name of ['@prisma/client', 'preact', 'react', 'monaco-editor'])
    assert.ok(listed.has(name), name);
  assert.ok(!listed.has('vitest'));
}

function checkManual(): void {
  const read = (file: string) => readFileSync(join(installed, file), 'utf8');
  const links = read('README.md').matchAll(/(?:\]\(|\bsrc(?:set)?=")(?!https?:)([^#)"]+)/g);
  const inMessages = globSync('dist/bundle/*.cjs', { cwd: installed }).flatMap(
    (file) => read(file).match(/(?<![\w/.-])docs\/[\w/-]+\.md/g) ?? [],
  );
  const committed = run('git', ['ls-files', 'docs', 'examples', ':!*.gitignore'], { cwd: checkout }).split(
    '\n',
  );
  const paths = [...links.map(([, path = '']) => path), ...inMessages, ...committed];
  assert.deepEqual(
    paths.filter((path) => !existsSync(join(installed, path))),
    [],
  );
  const schema = createRequire(join(project, 'index.js')).resolve('template-hub/schema.graphql');
  assert.match(readFileSync(schema, 'utf8'), /^type Query /m);
}

function checkGlobalInstallation(tarball: string): void {
  const prefix = join(scratch, 'global');
  // npm does not create a prefix.
  mkdirSync(join(prefix, 'lib'), { recursive: true });
  npmInstall('--global', '--prefix', prefix, tarball);
  assert.ok(run(join(prefix, 'bin', 'template-hub'), ['--version'], inProject()).includes(manifest.version));
}

/** Saves the examples of the library's reference in the project, and returns their names. */
function writeDocumentedPrograms(): string[] {
  const examples = readBlocks('docs/reference/library.md').filter(({ language }) => language === 'ts');
  assert.notEqual(examples.length, 0);
  return examples.map(({ code }, index) => {
    const name = `example-${index}.ts`;
    writeFileSync(join(project, name), code);
    return name;
  });
}

/** Also checks the package's own declarations, because `skipLibCheck` would turn what they cannot resolve into `any`. */
function checkTypes(): void {
  const program = readFileSync(join(import.meta.dirname, 'program.ts'), 'utf8');
  writeFileSync(join(project, 'program.ts'), program.replace('../../../src/index.ts', 'template-hub'));
  const options = ['--noEmit', '--strict', '--module', 'nodenext', '--skipLibCheck', 'false'];
  const compiler = join(checkout, 'node_modules', '.bin', 'tsc');
  run(compiler, [...options, 'program.ts', ...writeDocumentedPrograms()], inProject());
}

function runDocumentedPrograms(): void {
  cpSync(join(checkout, 'test/data/lab_portal.db'), join(project, 'lab_portal.db'));
  for (const name of writeDocumentedPrograms())
    assert.notEqual(run(process.execPath, [name], inProject()), '');
}

async function checkPostgresql(): Promise<void> {
  const postgres = await startPostgres();
  try {
    await checkDatabase(await postgres.createDatabase('hub'));
  } finally {
    await postgres.stop();
  }
}

/** Creates the tables with the command, replicates a new simulated cluster with the library, and serves the result. */
async function checkDatabase(url: string): Promise<void> {
  const clustersFile = join(mkdtempSync(join(scratch, 'cluster-')), 'clusters.json');
  const options = inProject({ CLUSTERS_FILE: clustersFile, DATABASE_URL: url });
  const world = join(import.meta.dirname, 'world.yaml');
  const args = ['simulator', `--world=${world}`, '--speed=50', `--write-clusters=${clustersFile}`];
  await withProcess(
    { program: command, args, ...inProject() },
    () => assert.ok(existsSync(clustersFile)),
    async () => {
      run(command, ['migrate', '--scan-only'], options);
      run(process.execPath, ['program.ts'], options);
      await checkServer(options);
    },
  );
}

async function checkServer(options: Pick<ServerCommand, 'cwd' | 'env'>): Promise<void> {
  const port = await findFreePort();
  const get = async (path: string) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`);
    assert.equal(response.status, 200, path);
    return response.text();
  };
  await withProcess(
    { program: command, args: ['serve', '--offline', `--port=${port}`], ...options },
    () => get('/readyz'),
    async () => {
      const [script] = /assets\/[^"]+\.js/.exec(await get('/')) ?? [];
      assert.match(await get(`/${script}`), /Template Hub/);
      await get('/graphiql');
      z.object({ replica_templates: z.int().positive() }).parse(
        JSON.parse(await get('/api/templates/stats')),
      );
    },
  );
}
